#include "agents/faults/spared_connections.h"

#include <algorithm>
#include <set>

#include "agents/system/socket_diag.h"

namespace chokepoint::agents {

namespace {

// Whether the service has answered the last request, and nothing has passed for `quiet_ms`. One
// that went on sending long after it serves a stream, such as a WebSocket.
bool is_between_requests(const TcpConnection& connection, bool is_callers_end,
                         std::uint32_t quiet_ms) {
  constexpr std::uint32_t kLongestAnswerMs = 2000;
  const std::uint32_t asked = is_callers_end ? connection.sent_ms_ago : connection.received_ms_ago;
  const std::uint32_t answered =
      is_callers_end ? connection.received_ms_ago : connection.sent_ms_ago;
  const bool awaits_first_answer = is_callers_end ? connection.sent > 0 && connection.received == 0
                                                  : connection.received > 0 && connection.sent == 0;
  return !connection.has_queued_data && !awaits_first_answer && answered >= quiet_ms &&
         answered <= asked && asked - answered < kLongestAnswerMs;
}

}  // namespace

// Watches the service's end of each connection, or for a remote service the caller's.
void SparedConnections::start(const Route& route) {
  is_remote_ = !route.remote.empty();
  closes_idle_ = route.closes_idle;
  for (const InetSocket& socket : tcp_sockets()) {
    const Endpoint& service = is_remote_ ? socket.remote : socket.local;
    if (socket.state == InetSocket::established && service.port == route.port &&
        (!is_remote_ || std::ranges::contains(route.remote, service.host))) {
      undecided_[{socket.local, socket.remote}] = std::nullopt;
    }
  }
  if (undecided_.empty()) return;
  // A second list, because the first one may have only one end of a new connection.
  const std::vector<InetSocket> later = tcp_sockets();
  const Inodes of_proxy = sockets_of({route.proxy});
  std::set<Endpoint> proxied_callers;
  for (const InetSocket& socket : later) {
    if (socket.local.port == route.proxy_port) proxied_callers.insert(socket.remote);
    if (of_proxy.contains(socket.inode)) proxied_callers.insert(socket.local);
  }
  std::erase_if(undecided_, [&](const auto& one) {
    return proxied_callers.contains(is_remote_ ? one.first.first : one.first.second);
  });
}

void SparedConnections::look() {
  // A busy connection is never quiet for long. It gets about a second before it counts.
  constexpr int kPatientLooks = 5;
  constexpr int kLooksToClose = 12;
  constexpr std::uint32_t kQuietMs = 20;
  if (undecided_.empty()) return;
  ++looks_;
  const auto before = std::exchange(undecided_, {});
  const Result<std::vector<TcpConnection>> connections = tcp_connections();
  if (!connections) {
    count_ += before.size();
    return;
  }
  for (const TcpConnection& connection : *connections) {
    const auto known = before.find({connection.socket.local, connection.socket.remote});
    if (known == before.end()) continue;
    const std::uint32_t segments = is_remote_ ? connection.sent : connection.received;
    const std::uint32_t quiet_ms = looks_ <= kPatientLooks ? kQuietMs : 0;
    if (closes_idle_ && is_between_requests(connection, is_remote_, quiet_ms) &&
        reset_connection(connection))
      continue;
    if (known->second.value_or(segments) == segments || (closes_idle_ && looks_ < kLooksToClose)) {
      undecided_[known->first] = segments;
    } else {
      ++count_;
    }
  }
}

}  // namespace chokepoint::agents
