#pragma once
// A fault of each kind, and the targets that only some of them need.
#include <sys/mount.h>

#include <optional>

#include "agents/system/wait.h"
#include "tests/agents/host.h"
#include "tests/agents/server.h"
#include "tests/patience.h"

namespace chokepoint::agents {

inline const std::vector<std::string>& every_fault() {
  static const std::vector<std::string> all = {
      "process_pause: {process: sleeper}",
      "process_stop: {process: sleeper}",
      "config_bloat: {file: features, entries: 1000}",
      "file_denied: {file: features}",
      "packet_loss: {interface: loop}",
      "packet_reject: {interface: loop}",
      "packet_delay: {interface: loop, delay: 5ms}",
      "packet_bandwidth: {interface: loop, rate: 1MB/s}",
      "service_delay: {service: direct, delay: 5ms}",
      "service_block: {service: provider}",
      "service_block: {service: whole, action: reject, all_ports: true}",
      "service_block: {service: whole, all_ports: true, share: 10%}",
      "stream_delay: {service: direct, delay: 5ms}",
      "stream_bandwidth: {service: direct, rate: 1MB/s}",
      "connection_reset: {service: direct}",
      "http_delay: {service: pages, delay: 5ms}",
      "http_abort: {service: pages}",
      "response_loss: {service: pages}",
      "rpc_answer: {service: pages, false_result: poor}",
      "dns_answer: {service: names, answer: fail}",
      "cpu_load: {share: 10%}",
      "memory_load: {bytes: 1MB}",
      "disk_fill: {folder: data}",
      "cgroup_freeze: {cgroup: orders}",
      "cpu_limit: {cgroup: orders, cores: 50%}",
      "memory_limit: {cgroup: orders, bytes: 64MB}",
      "command: {command: switch}",
  };
  return all;
}

inline std::string kind_of(const std::string& fault) { return fault.substr(0, fault.find(':')); }

// What the name of a parameterized test ends with.
constexpr auto name_of_fault = [](const auto& fault) {
  const auto has = [&](const char* field) { return fault.param.find(field) != std::string::npos; };
  const bool is_block = kind_of(fault.param) == "service_block";
  return kind_of(fault.param) + (has("all_ports") ? "_of_all_ports" : "") +
         (is_block && has("share") ? "_in_part" : "");
};

// Services and a control group, for as long as they live.
struct Targets {
  explicit Targets(const std::string& kind)
      : group(kind == "cgroup_freeze" ? "freezer"
              : kind == "cpu_limit"   ? "cpu"
                                      : "memory") {}

  const Cgroup group;
  const Server direct{7700, repeat};
  const Server pages{7702, [](const std::string& /*said*/) { return page("{}"); }};
};

// A file system of its own for the host's folder `data`.
class Disk {
 public:
  explicit Disk(const Host& host) : folder_(host.folder() / "data") {
    fs::create_directory(folder_);
    is_there_ = ::unshare(CLONE_NEWNS) == 0 &&
                ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) == 0 &&
                ::mount("practice", folder_.c_str(), "tmpfs", 0, "size=16m") == 0;
  }
  ~Disk() {
    if (is_there_) ::umount2(folder_.c_str(), MNT_DETACH);
  }
  Disk(const Disk&) = delete;
  Disk& operator=(const Disk&) = delete;

 private:
  fs::path folder_;
  bool is_there_ = false;
};

// How many tables of ours the packet filter has. One that a process owns goes a moment after it.
inline std::size_t tables() {
  Result<std::string> listing = std::string();
  wait_until(
      [&] {
        listing = list_tables();
        return !listing || listing->find("chokepoint_") == std::string::npos;
      },
      kHangSeconds);
  std::size_t found = 0;
  if (!listing) return 1;
  for (std::size_t at = listing->find("chokepoint_"); at != std::string::npos;
       at = listing->find("chokepoint_", at + 1)) {
    ++found;
  }
  return found;
}

}  // namespace chokepoint::agents
