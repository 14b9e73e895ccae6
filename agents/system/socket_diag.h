#pragma once
// Open connections, as the kernel's sock_diag shows them in this thread's network namespace.

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "agents/system/sockets.h"
#include "base/descriptor.h"
#include "base/result.h"

namespace chokepoint::agents {

struct TcpConnection {
  InetSocket socket;
  // Segments with data.
  std::uint32_t received = 0;
  std::uint32_t sent = 0;
  // Since the last of them, in the kernel's ticks of a few milliseconds.
  std::uint32_t received_ms_ago = 0;
  std::uint32_t sent_ms_ago = 0;
  bool has_queued_data = false;  // unread, or not acknowledged
  std::uint64_t cookie = 0;      // the kernel never gives it to another socket
  std::string handle;            // names this very socket to the kernel
};

// Also those that are being opened, or are closed at one end. Errors: unavailable without the
// kernel's module tcp_diag.
Result<std::vector<TcpConnection>> tcp_connections();

// The same one at a time, in little memory.
using VisitConnection = std::function<void(const TcpConnection&)>;
Status each_tcp_connection(const VisitConnection& visit);
Status each_tcp_listener(const VisitConnection& visit);

// Hears of the TCP sockets that end in this thread's network namespace. Without CAP_NET_ADMIN, it
// hears nothing.
class EndedConnections {
 public:
  EndedConnections();

  // Those since the last call, without inodes. Of many thousands, only the first. Never waits.
  void read(const VisitConnection& visit) const;

 private:
  Descriptor socket_;
};

// A listening Unix socket, or one that it has accepted.
struct UnixServerSocket {
  std::uint64_t inode = 0;
  std::uint64_t client = 0;  // the inode of the other end; 0 for a listener
};
std::vector<UnixServerSocket> unix_server_sockets();

// The peer gets a reset, and the owner ECONNABORTED. False if it has ended, without CAP_NET_ADMIN,
// and in a kernel without CONFIG_INET_DIAG_DESTROY.
bool reset_connection(const TcpConnection& connection);

}  // namespace chokepoint::agents
