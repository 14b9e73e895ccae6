#pragma once
// A Connection over Asio. Only the listener includes this.

#include <utility>
// With GCC, Asio 1.74 needs that header first.
#include <array>
#include <atomic>
#include <boost/asio.hpp>
#include <boost/asio/ssl.hpp>
#include <optional>

#include "controller/gate/connection.h"

namespace chokepoint::controller {

namespace asio = boost::asio;

class AsioConnection final : public Connection {
 public:
  using Socket = asio::generic::stream_protocol::socket;
  using Count = std::shared_ptr<std::atomic<std::size_t>>;

  // Counts itself in `open` while it exists. `tls` is null for a plain connection.
  AsioConnection(Socket socket, Caller caller, asio::ssl::context* tls, Count open);
  ~AsioConnection() override { --*open_; }

  // False if the caller does not speak TLS, or hung up.
  void handshake(std::function<void(bool)> then);

  void receive(std::function<void(std::string_view)> then) override;
  void send(std::string_view text, std::function<void(bool)> then) override;
  void finish() override;
  void close() override;
  std::shared_ptr<Connection> adopt(int socket) override;
  void after(std::chrono::steady_clock::duration delay, std::function<void()> then) override;
  void post(std::function<void()> then) override;

 private:
  std::shared_ptr<AsioConnection> self() {
    return std::static_pointer_cast<AsioConnection>(shared_from_this());
  }
  void drain();

  Socket socket_;
  std::optional<asio::ssl::stream<Socket&>> tls_;
  std::array<char, 8192> buffer_{};
  const Count open_;
};

}  // namespace chokepoint::controller
