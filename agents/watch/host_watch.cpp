#include "agents/watch/host_watch.h"

#include <poll.h>

#include <algorithm>
#include <chrono>
#include <thread>
#include <utility>

#include "agents/faults/timed_rules.h"
#include "agents/system/network_scope.h"
#include "agents/system/socket_diag.h"
#include "agents/watch/host_view.h"
#include "infra/discovery/interfaces.h"

namespace chokepoint::agents {
namespace {

constexpr std::size_t kMostServersOfProgram = 256;

// The first process with a socket owns it, and systemd holds those of the services that it starts.
std::vector<std::int32_t> processes_with_init_last() {
  std::vector<std::int32_t> all = discovery::process_ids();
  std::ranges::stable_partition(all, [](std::int32_t pid) { return pid != 1; });
  return all;
}

}  // namespace

HostWatch::HostWatch(const v1::AgentConfig& config, const std::vector<std::string>& pods)
    : config_(config), programs_(config, pods) {
  if (Result<ConnectTrace> trace = ConnectTrace::open()) {
    trace_ = *std::move(trace);
  } else {
    gaps_.insert("short connections and DNS were not seen: " + trace.error().message);
  }
  find_owners(processes_with_init_last());
  read_tables(true);
}

void HostWatch::wait(int descriptor, double seconds) {
  using Clock = std::chrono::steady_clock;
  // Limits the wake-ups under a flood. The first connection after a pause is read at once, while
  // its process still runs.
  constexpr std::chrono::milliseconds kPause(5);
  std::vector<pollfd> events = {{.fd = descriptor, .events = POLLIN, .revents = 0}};
  if (trace_) trace_->watch(events);
  const auto end = Clock::now() + std::chrono::duration<double>(seconds);
  while (true) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - Clock::now()).count();
    if (left <= 0) return;
    ::poll(events.data(), events.size(), static_cast<int>(left));
    if (events.front().revents != 0) return;
    read_trace();
    std::this_thread::sleep_for(kPause);
  }
}

void HostWatch::end_period() {
  read_trace();
  const std::set<std::int32_t> connecting = std::exchange(connecting_, {});
  find_owners(trace_ ? std::vector(connecting.begin(), connecting.end())
                     : processes_with_init_last());
  read_tables(false);
  ++period_;
}

v1::HostView HostWatch::view() {
  v1::HostView view = view_of(programs_, config_, period_);
  for (const std::string& gap : gaps_) view.add_gaps(gap);
  return view;
}

void HostWatch::find_owners(const std::vector<std::int32_t>& processes) {
  for (const std::int32_t pid : processes) {
    for (const std::uint64_t inode : sockets_of({pid})) owners_.try_emplace(inode, pid);
  }
}

Program* HostWatch::owner_of(std::uint64_t inode) {
  const auto owner = owners_.find(inode);
  return owner == owners_.end() ? nullptr : programs_.of(owner->second);
}

void HostWatch::read_trace() {
  if (!trace_) return;
  trace_->read([&](std::int32_t pid, const Endpoint& server) {
    Program* const caller = programs_.of(pid);
    if (caller == nullptr) return;
    connecting_.insert(pid);
    add_activity(*caller, server, 1);
  });
}

void HostWatch::read_tables(bool is_first) {
  for (const auto& [name, pid] : programs_.networks()) {
    const NetworkScope scope(open_network_of(pid));
    if (!scope.is_entered()) {
      gaps_.insert("the network of a container could not be entered");
      continue;
    }
    ended_[name].read([&](const TcpConnection& one) { add_ended(name, one); });
    read_network(pid, is_first);

    if (!is_first || name == programs_.own_network()) continue;
    const std::vector<discovery::HostInterface> interfaces = discovery::host_interfaces();
    for (Program& program : programs_.all()) {
      if (program.network != name) continue;
      for (const discovery::HostInterface& interface : interfaces)
        program.seen.mutable_addresses()->Add(interface.addresses.begin(),
                                              interface.addresses.end());
    }
  }
}

// The thread is in the network namespace of the process.
void HostWatch::read_network(std::int32_t pid, bool is_first) {
  std::vector<bool> is_listening(1U << 16U);
  const auto add_listener = [&](const InetSocket& socket) {
    if (Program* const server = owner_of(socket.inode)) server->listeners.insert(socket.local);
  };
  Status listed = each_tcp_listener([&](const TcpConnection& listener) {
    is_listening[listener.socket.local.port] = true;
    add_listener(listener.socket);
  });
  if (listed) {
    listed = each_tcp_connection([&](const TcpConnection& connection) {
      if (is_listening[connection.socket.local.port]) return;  // it was accepted here
      Program* const caller = owner_of(connection.socket.inode);
      if (caller == nullptr) return;
      const std::uint32_t before =
          std::exchange(open_[connection.cookie], {.caller = caller, .sent = connection.sent}).sent;
      add_activity(*caller, connection.socket.remote, is_first ? 0 : connection.sent - before);
    });
  }
  if (!listed) gaps_.insert(listed.error().message);
  if (!is_first) return;
  for (const InetSocket& socket : udp_sockets(std::to_string(pid))) {
    if (socket.is_listener() && socket.local.port == kDnsPort) add_listener(socket);
  }
  for (const UnixServerSocket& socket : unix_server_sockets()) {
    Program* const server = owner_of(socket.inode);
    if (server == nullptr) continue;
    server->seen.set_has_unix_listener(true);
    Program* const client = owner_of(socket.client);
    if (client != nullptr && client != server) client->unix_servers.insert(server);
  }
}

// A pool may close a connection that has carried many calls since the last look. If it was also
// opened since, its caller is among those that have connected to its server.
void HostWatch::add_ended(const std::string& network, const TcpConnection& connection) {
  const Endpoint& server = connection.socket.remote;
  if (const auto open = open_.extract(connection.cookie))
    return add_activity(*open.mapped().caller, server, connection.sent - open.mapped().sent);
  if (connection.sent < 2) return;  // its opening has counted as one call
  std::vector<Program*> callers;
  for (Program& program : programs_.all()) {
    const auto call = program.calls.find(server);
    if (call != program.calls.end() && call->second.size() > period_ && program.network == network)
      callers.push_back(&program);
  }
  for (Program* caller : callers)
    add_activity(*caller, server, (connection.sent - 1) / callers.size());
}

void HostWatch::add_activity(Program& caller, const Endpoint& server, std::uint64_t amount) const {
  if (caller.calls.size() >= kMostServersOfProgram && !caller.calls.contains(server)) return;
  std::vector<std::uint64_t>& activity = caller.calls[server];
  activity.resize(period_ + 1);
  activity.back() += amount;
}

}  // namespace chokepoint::agents
