#include "agents/faults/process_ports.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "agents/faults/spare_controller.h"
#include "agents/faults/target_process.h"
#include "agents/faults/timed_rules.h"
#include "agents/system/process.h"
#include "agents/system/socket_diag.h"

namespace chokepoint::agents {
namespace {

std::string_view protocol_of(const InetSocket& socket) { return socket.is_udp ? "udp" : "tcp"; }

bool takes_packets_of(const InetSocket& listener, const InetSocket& connection) {
  const Network& bound = listener.local.host;
  const Network& host = connection.local.host;
  return listener.is_udp == connection.is_udp && listener.local.port == connection.local.port &&
         (bound == host || (bound.is_wildcard() && (bound.is_v6 || !host.is_v6)));
}

bool any_takes_packets_of(const std::vector<InetSocket>& listeners, const InetSocket& connection) {
  return std::ranges::any_of(listeners, [&](const InetSocket& listener) {
    return takes_packets_of(listener, connection);
  });
}

// Rules for to_ports and from_ports.
void add_port_rules(std::set<std::string>& rules, const std::string& table,
                    const InetSocket& listener, std::string_view only, std::string_view verdict) {
  for (const char side : {'d', 's'}) {
    rules.insert(fmt::format("add rule inet {} {}_ports {}{}{} {}port {} {}\n", table,
                             side == 'd' ? "to" : "from", only,
                             match_bound_address(listener.local.host, side), protocol_of(listener),
                             side, listener.local.port, verdict));
  }
}

// Its elements are: protocol, local address and port, remote address and port.
std::string connection_rules(char local, char remote) {
  std::string text;
  for (const char* const version : {"ip", "ip6"}) {
    text += fmt::format(
        "  meta l4proto . {0} {1}addr . th {1}port . {0} {2}addr . th {2}port @open_{0} "
        "goto affected\n",
        version, local, remote);
  }
  return text;
}

}  // namespace

std::string match_bound_address(const Network& host, char side) {
  if (host.is_wildcard()) return host.is_v6 ? "" : "meta nfproto ipv4 ";
  return fmt::format("{} {}addr {} ", host.is_v6 ? "ip6" : "ip", side, host.some_host());
}

Result<ProcessPorts> ProcessPorts::find(const v1::AgentConfig& config, const std::string& service) {
  const v1::ServiceTarget& target = config.services().at(service);
  if (target.process().empty()) {
    return Error{
        .code = Code::denied,
        .message = fmt::format("this agent may block only port {} of {}", target.port(), service),
        .hint =
            "for 'all_ports', name the service's 'process' in the agent's configuration; "
            "nothing was changed"};
  }
  const Result<v1::ProcessIdentity> process = foreign_process(config, target.process());
  if (!process) return process.error();
  std::error_code error;
  if (!std::filesystem::equivalent(fmt::format("/proc/{}/ns/net", process->pid()),
                                   "/proc/self/ns/net", error)) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("the process {} is not in the network of the service {}",
                                        target.process(), service),
                 .hint = "correct the service's 'process' or 'container'; nothing was changed"};
  }
  ProcessPorts ports;
  ports.name_ = target.process();
  ports.process_ = *process;
  ports.controller_ = controller_endpoints(config, target.container());
  ports.ports_left_alone_ = ports_left_alone(config, target.container());
  for (const InetSocket& listener : ports.survey().listeners) {
    if (!listener.is_udp) ports.first_listeners_.insert(listener.local);
  }
  return ports;
}

bool ProcessPorts::is_spared(const InetSocket& socket) const {
  const std::string peer = socket.remote.host.some_host();
  const auto is_spared_end = [&](const Endpoint& end) {
    return ports_left_alone_.contains(end.port) || std::ranges::contains(controller_, end);
  };
  return is_spared_end(socket.local) || is_spared_end(socket.remote) || peer == kMetadata4 ||
         peer == kMetadata6;
}

ProcessPorts::Sockets ProcessPorts::survey() const {
  Sockets sockets;
  if (state_of(process_) == ProcessState::gone) return sockets;
  const Inodes inodes = sockets_of(pids_of_family(process_));
  std::vector<InetSocket> all = tcp_sockets();
  std::ranges::copy(udp_sockets(), std::back_inserter(all));
  std::set<std::pair<Endpoint, Endpoint>> own_ends;
  for (const InetSocket& socket : all) {
    if (!inodes.contains(socket.inode) || is_spared(socket)) continue;
    if (socket.is_listener()) sockets.listeners.push_back(socket);
    own_ends.emplace(socket.local, socket.remote);
  }
  for (const InetSocket& socket : all) {
    const auto has_port = [&](const InetSocket& own) {
      return own.is_udp == socket.is_udp && own.local.port == socket.local.port;
    };
    if (socket.is_listener() && !inodes.contains(socket.inode) &&
        std::ranges::any_of(sockets.listeners, has_port)) {
      sockets.neighbours.push_back(socket);
    }
  }
  for (const InetSocket& socket : all) {
    if (socket.is_listener() || is_spared(socket)) continue;
    if (own_ends.contains({socket.remote, socket.local})) continue;  // within the family
    const bool is_unaccepted = socket.inode == 0 &&
                               any_takes_packets_of(sockets.listeners, socket) &&
                               !any_takes_packets_of(sockets.neighbours, socket);
    if (inodes.contains(socket.inode) || is_unaccepted) sockets.connections.push_back(socket);
  }
  return sockets;
}

std::string ProcessPorts::text(std::uint32_t service_port) const {
  std::set<std::pair<bool, std::uint32_t>> ports = {{false, service_port}};
  for (const InetSocket& one : survey().listeners) ports.emplace(one.is_udp, one.local.port);
  std::vector<std::string> texts;
  texts.reserve(ports.size());
  for (const auto& [is_udp, port] : ports) {
    texts.push_back(fmt::format("{}{}", port, is_udp ? "/udp" : ""));
  }
  return fmt::format("all ports ({}) and connections of {}", fmt::join(texts, ", "), name_);
}

std::string ProcessPorts::declarations() const {
  return fmt::format(
      " set open_ip {{\n"
      "  type inet_proto . ipv4_addr . inet_service . ipv4_addr . inet_service;\n }}\n"
      " set open_ip6 {{\n"
      "  type inet_proto . ipv6_addr . inet_service . ipv6_addr . inet_service;\n }}\n"
      " chain to_ports {{\n }}\n"
      " chain from_ports {{\n }}\n"
      " chain to_connections {{\n{} }}\n"
      " chain from_connections {{\n{} }}\n",
      connection_rules('d', 's'), connection_rules('s', 'd'));
}

std::string ProcessPorts::changes(const std::string& table) {
  const Sockets sockets = survey();
  std::string commands = fmt::format(
      "flush set inet {0} open_ip\nflush set inet {0} open_ip6\n"
      "flush chain inet {0} to_ports\nflush chain inet {0} from_ports\n",
      table);
  std::set<std::string> spared;
  for (const auto& [chain, peer] : {std::pair("to_ports", 's'), std::pair("from_ports", 'd')}) {
    const std::string rule = fmt::format("add rule inet {} {}", table, chain);
    spared.insert(fmt::format(
        "{0} th {1}port {{ {2} }} return\n{0} ip {1}addr {3} return\n{0} ip6 {1}addr {4} return\n",
        rule, peer, fmt::join(ports_left_alone_, ", "), kMetadata4, kMetadata6));
  }
  for (const InetSocket& other : sockets.neighbours) {
    add_port_rules(spared, table, other, other.local.host.is_v6 ? "meta nfproto ipv6 " : "",
                   "return");
  }
  std::set<std::string> blocked;
  for (const InetSocket& listener : sockets.listeners) {
    add_port_rules(blocked, table, listener, "", "goto affected");
  }
  for (const Endpoint& first : first_listeners_) {
    add_port_rules(blocked, table, {.local = first, .remote = {}}, "", "goto affected");
  }
  for (const InetSocket& one : sockets.connections) {
    if (any_takes_packets_of(sockets.listeners, one)) continue;
    blocked.insert(fmt::format("add element inet {} open_{} {{ {} . {} . {} . {} . {} }}\n", table,
                               one.local.host.is_v6 ? "ip6" : "ip", protocol_of(one),
                               one.local.host.some_host(), one.local.port,
                               one.remote.host.some_host(), one.remote.port));
  }
  commands += fmt::format("{}{}", fmt::join(spared, ""), fmt::join(blocked, ""));
  return std::exchange(commands_, commands) == commands ? "" : commands;
}

std::uint64_t ProcessPorts::reset_connections(const std::vector<Network>& peers) const {
  std::set<std::pair<Endpoint, Endpoint>> chosen;
  for (const InetSocket& one : survey().connections) {
    const auto has_peer = [&](const Network& network) { return network.contains(one.remote.host); };
    if (!one.is_udp && std::ranges::any_of(peers, has_peer)) chosen.emplace(one.local, one.remote);
  }
  if (chosen.empty()) return 0;
  const Result<std::vector<TcpConnection>> all = tcp_connections();
  if (!all) return 0;
  std::uint64_t count = 0;
  for (const TcpConnection& one : *all) {
    if (chosen.contains({one.socket.local, one.socket.remote}) && reset_connection(one)) ++count;
  }
  return count;
}

}  // namespace chokepoint::agents
