#include "agents/watch/connect_trace.h"

#include <fmt/format.h>
#include <linux/perf_event.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <cstdlib>
#include <string>
#include <string_view>

#include "agents/system/failure.h"
#include "agents/system/netfilter_socket.h"
#include "agents/system/replace_file.h"

namespace chokepoint::agents {
namespace {

// 64 kB hold about 600 records.
std::size_t ring_bytes() { return (1 + 16) * static_cast<std::size_t>(::sysconf(_SC_PAGESIZE)); }

// A mount that no other process sees, and that ends with the descriptor.
Descriptor mount_tracefs() {
  const Descriptor context(::fsopen("tracefs", FSOPEN_CLOEXEC));
  if (!context.is_open() ||
      ::fsconfig(context.number(), FSCONFIG_CMD_CREATE, nullptr, nullptr, 0) != 0)
    return {};
  return Descriptor(::fsmount(context.number(), FSMOUNT_CLOEXEC, MOUNT_ATTR_RDONLY));
}

// The number after `label` in the format of a tracepoint, from `field` on. 0 if there is none.
std::size_t number_in_format(const std::string& format, const std::string& field,
                             std::string_view label) {
  const std::size_t at = format.find(label, format.find(field));
  return at == std::string::npos ? 0 : std::strtoul(&format[at + label.size()], nullptr, 10);
}

// Records may wrap around the end of the ring.
std::string take_records(perf_event_mmap_page& ring) {
  const std::uint64_t head = std::atomic_ref(ring.data_head).load(std::memory_order_acquire);
  const char* const data = reinterpret_cast<const char*>(&ring) + ring.data_offset;
  const std::uint64_t size = head - ring.data_tail;
  const std::uint64_t begin = ring.data_tail % ring.data_size;
  std::string records(data + begin, std::min<std::uint64_t>(size, ring.data_size - begin));
  records.append(data, size - records.size());
  std::atomic_ref(ring.data_tail).store(head, std::memory_order_release);
  return records;
}

}  // namespace

void ConnectTrace::Unmap::operator()(void* memory) const { ::munmap(memory, ring_bytes()); }

Result<ConnectTrace> ConnectTrace::open() {
  const Descriptor tracefs = mount_tracefs();
  if (!tracefs.is_open()) return system_error("cannot read the kernel's tracepoints");
  ConnectTrace trace;
  // A socket enters SYN_SENT inside connect(), so the record has the caller's PID.
  const Status tcp = trace.add(tracefs, "sock/inet_sock_set_state", "daddr_v6", "newstate == 2");
  if (!tcp) return tcp.error();
  // UDP has no such state, but a query needs a route. The kernel may lack IPv6.
  constexpr const char* kQueries = "proto == 17 && dport == 53 && iif == 1";
  (void)trace.add(tracefs, "fib/fib_table_lookup", "dst", kQueries);
  (void)trace.add(tracefs, "fib6/fib6_table_lookup", "dst", kQueries);
  return trace;
}

Status ConnectTrace::add(const Descriptor& tracefs, const char* name, const char* address,
                         const char* filter) {
  const Result<std::string> format =
      read_whole(fmt::format("/proc/self/fd/{}/events/{}/format", tracefs.number(), name));
  if (!format) return format.error();
  const std::string field = fmt::format(" {}[", address);
  perf_event_attr attributes{};
  attributes.size = sizeof attributes;
  attributes.type = PERF_TYPE_TRACEPOINT;
  attributes.config = number_in_format(*format, "ID", ": ");
  attributes.sample_period = 1;
  attributes.sample_type = PERF_SAMPLE_TID | PERF_SAMPLE_RAW;
  attributes.wakeup_events = 1;
  attributes.disabled = 1;
  layouts_[static_cast<std::uint16_t>(attributes.config)] = {
      .port = number_in_format(*format, " dport;", "offset:"),
      .address = number_in_format(*format, field, "offset:"),
      .address_size = number_in_format(*format, field, "size:")};
  const auto failure = [&] { return system_error(fmt::format("cannot trace {}", name)); };
  for (int processor = 0; processor < ::sysconf(_SC_NPROCESSORS_CONF); ++processor) {
    const auto event = static_cast<int>(
        ::syscall(SYS_perf_event_open, &attributes, -1, processor, -1, PERF_FLAG_FD_CLOEXEC));
    if (event < 0 && errno == ENODEV) continue;  // the processor is offline
    if (event < 0) return failure();
    events_.emplace_back(event);
    if (const auto ring = rings_.find(processor); ring != rings_.end()) {
      if (::ioctl(event, PERF_EVENT_IOC_SET_OUTPUT, ring->second.event) != 0) return failure();
    } else {
      void* memory = ::mmap(nullptr, ring_bytes(), PROT_READ | PROT_WRITE, MAP_SHARED, event, 0);
      if (memory == MAP_FAILED) return failure();
      rings_[processor] = {.event = event, .memory = std::unique_ptr<void, Unmap>(memory)};
    }
    if (::ioctl(event, PERF_EVENT_IOC_SET_FILTER, filter) != 0 ||
        ::ioctl(event, PERF_EVENT_IOC_ENABLE, 0) != 0)
      return failure();
  }
  return Ok{};
}

void ConnectTrace::watch(std::vector<pollfd>& events) const {
  for (const auto& [processor, ring] : rings_)
    events.push_back({.fd = ring.event, .events = POLLIN, .revents = 0});
}

// A sample has a header, the PID, the ID of the thread, a size, and the tracepoint's record.
void ConnectTrace::read(const std::function<void(std::int32_t, const Endpoint&)>& take) {
  constexpr std::size_t kRecordBegins = sizeof(perf_event_header) + (3 * sizeof(std::uint32_t));
  for (const auto& [processor, ring] : rings_) {
    const std::string records =
        take_records(*static_cast<perf_event_mmap_page*>(ring.memory.get()));
    for (std::string_view rest = records; !rest.empty();) {
      const auto header = from_raw_bytes<perf_event_header>(rest);
      const std::string_view sample = rest.substr(0, std::max<std::size_t>(header.size, 1));
      rest.remove_prefix(sample.size());
      if (header.type != PERF_RECORD_SAMPLE) continue;
      const std::string_view record = sample.substr(kRecordBegins);
      const Layout& layout = layouts_.at(from_raw_bytes<std::uint16_t>(record));
      Network host;
      host.is_v6 = layout.address_size == host.address.size();
      host.prefix = host.is_v6 ? 128 : 32;
      record.copy(reinterpret_cast<char*>(host.address.data()), host.prefix / 8, layout.address);
      take(from_raw_bytes<std::int32_t>(sample.substr(sizeof header)),
           {.host = host.unmapped(),
            .port = from_raw_bytes<std::uint16_t>(record.substr(layout.port))});
    }
  }
}

}  // namespace chokepoint::agents
