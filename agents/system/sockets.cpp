#include "agents/system/sockets.h"

#include <dirent.h>
#include <fmt/format.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <memory>
#include <sstream>
#include <string_view>

#include "agents/system/process.h"

namespace chokepoint::agents {
namespace {

// The address as /proc/net/tcp and tcp6 have it: words of 32 bits in the machine's own order.
Network host_of(const std::string& digits) {
  constexpr std::size_t kWord = 8;  // digits
  Network host{.is_v6 = digits.size() > 2 * kWord, .address = {}, .prefix = 0};
  host.prefix = host.is_v6 ? 128 : 32;
  for (std::size_t at = 0; at + kWord <= digits.find(':'); at += kWord) {
    const auto word =
        static_cast<std::uint32_t>(std::strtoul(digits.substr(at, kWord).c_str(), nullptr, 16));
    std::memcpy(host.address.data() + at / 2, &word, sizeof word);
  }
  return host;
}

std::uint16_t port_in(const std::string& digits) {
  return static_cast<std::uint16_t>(
      std::strtoul(digits.c_str() + digits.find(':') + 1, nullptr, 16));
}

std::vector<InetSocket> read_sockets(const std::string& process, std::string_view protocol) {
  std::vector<InetSocket> sockets;
  for (const char* const version : {"", "6"}) {
    std::ifstream file(fmt::format("/proc/{}/net/{}{}", process, protocol, version));
    std::string line;
    std::getline(file, line);  // the headings
    while (std::getline(file, line)) {
      std::istringstream fields(line);
      std::string skipped;
      std::string local;
      std::string remote;
      InetSocket socket;
      fields >> skipped >> local >> remote >> std::hex >> socket.state >> std::dec >> skipped >>
          skipped >> skipped >> socket.user >> skipped >> socket.inode;
      if (!fields) continue;
      socket.is_udp = protocol == "udp";
      socket.local = {host_of(local).unmapped(), port_in(local)};
      socket.remote = {host_of(remote).unmapped(), port_in(remote)};
      sockets.push_back(socket);
    }
  }
  return sockets;
}

}  // namespace

std::vector<InetSocket> tcp_sockets(const std::string& process) {
  return read_sockets(process, "tcp");
}

std::vector<InetSocket> udp_sockets(const std::string& process) {
  return read_sockets(process, "udp");
}

// A busy host has tens of thousands, so this builds no path for each.
Inodes sockets_of(const std::vector<std::int32_t>& processes) {
  constexpr std::string_view kSocket = "socket:[";
  Inodes inodes;
  for (const std::int32_t pid : processes) {
    const std::unique_ptr<DIR, int (*)(DIR*)> folder(
        ::opendir(fmt::format("/proc/{}/fd", pid).c_str()), ::closedir);
    while (const dirent* file = folder ? ::readdir(folder.get()) : nullptr) {
      std::array<char, 32> target{};
      if (::readlinkat(::dirfd(folder.get()), file->d_name, target.data(), target.size() - 1) > 0 &&
          std::strncmp(target.data(), kSocket.data(), kSocket.size()) == 0)
        inodes.insert(std::strtoull(target.data() + kSocket.size(), nullptr, 10));
    }
  }
  return inodes;
}

std::vector<InetSocket> listeners_of(const v1::ProcessIdentity& root) {
  const Inodes own = sockets_of(pids_of_family(root));
  std::vector<InetSocket> sockets = tcp_sockets(std::to_string(root.pid()));
  std::erase_if(sockets, [&](const InetSocket& socket) {
    return socket.state != InetSocket::listening || !own.contains(socket.inode);
  });
  return sockets;
}

}  // namespace chokepoint::agents
