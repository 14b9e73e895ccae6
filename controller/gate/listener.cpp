#include "controller/gate/listener.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <deque>
#include <thread>
#include <utility>

#include "controller/gate/asio_connection.h"
#include "infra/rpc/socket_owner.h"

namespace chokepoint::controller {
namespace {

using Clock = std::chrono::steady_clock;
using ErrorCode = boost::system::error_code;
using Tcp = asio::ip::tcp;

constexpr std::chrono::seconds kToBegin(10);  // until the first request, with the handshake
constexpr std::chrono::milliseconds kBetweenSweeps(500);
constexpr std::chrono::milliseconds kToFreeFiles(50);
constexpr std::chrono::seconds kToEnd(1);

Result<Tcp::endpoint> endpoint_of(asio::io_context& io, const std::string& address) {
  const std::size_t colon = address.rfind(':');
  std::string host = address.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  ErrorCode error;
  const auto found =
      Tcp::resolver(io).resolve(host, colon == std::string::npos ? "" : address.substr(colon + 1),
                                Tcp::resolver::passive | Tcp::resolver::numeric_service, error);
  if (!error && colon != std::string::npos && !found.empty()) return found.begin()->endpoint();
  return Error{
      .code = Code::unavailable,
      .message = fmt::format("cannot listen on {}: it is no address of this host", address),
      .hint = "write host and port, for example 127.0.0.1:7443"};
}

std::string text_of(const Tcp::endpoint& endpoint) {
  const std::string host = endpoint.address().to_string();
  return endpoint.address().is_v6() ? fmt::format("[{}]:{}", host, endpoint.port())
                                    : fmt::format("{}:{}", host, endpoint.port());
}

}  // namespace

struct Listener::Parts {
  explicit Parts(const ListenerOptions& chosen)
      : options(chosen), tls(asio::ssl::context::tls_server), acceptor(io), sweeper(io) {
    if (options.tls != nullptr) options.tls->set_up(*tls.native_handle(), options.protocol);
  }

  struct Young {
    Clock::time_point since;
    std::weak_ptr<AsioConnection> connection;
  };

  void accept();
  void take(Tcp::socket socket);
  void sweep();
  // Closes the oldest connection that nobody has kept. False if there is none.
  bool make_room();

  const ListenerOptions options;
  asio::io_context io;
  asio::ssl::context tls;
  Tcp::acceptor acceptor;
  asio::steady_timer sweeper;
  std::function<void(const std::shared_ptr<Connection>&)> arrived;
  std::deque<Young> young;  // the oldest first
  std::shared_ptr<std::atomic<std::size_t>> open = std::make_shared<std::atomic<std::size_t>>(0);
  std::thread thread;
};

Result<std::unique_ptr<Listener>> Listener::open(const ListenerOptions& options) {
  auto parts = std::make_unique<Parts>(options);
  const auto endpoint = endpoint_of(parts->io, options.address);
  if (!endpoint) return endpoint.error();
  ErrorCode error;
  Tcp::acceptor& acceptor = parts->acceptor;
  acceptor.open(endpoint->protocol(), error);
  if (!error) acceptor.set_option(Tcp::acceptor::reuse_address(true), error);
  if (!error && endpoint->address().is_v6() && endpoint->address().is_unspecified()) {
    acceptor.set_option(asio::ip::v6_only(false), error);
  }
  if (!error) acceptor.bind(*endpoint, error);
  if (!error) acceptor.listen(asio::socket_base::max_listen_connections, error);
  if (!error) acceptor.non_blocking(true, error);
  if (error) {
    return Error{
        .code = Code::unavailable,
        .message = fmt::format("cannot listen on {}: {}", options.address, error.message()),
        .hint = "end the program that listens there, or change the configuration"};
  }
  return std::unique_ptr<Listener>(new Listener(std::move(parts)));
}

Listener::Listener(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}

Listener::~Listener() { stop(); }

void Listener::stop() {
  if (!parts_->thread.joinable()) return;
  asio::post(parts_->io, [parts = parts_.get()] {
    ErrorCode ignored;
    parts->acceptor.close(ignored);
    for (const Parts::Young& one : parts->young) {
      if (const auto connection = one.connection.lock()) connection->close();
    }
  });
  const Clock::time_point until = Clock::now() + kToEnd;
  while (*parts_->open > 0 && Clock::now() < until) {
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  parts_->io.stop();
  parts_->thread.join();
}

int Listener::port() const { return parts_->acceptor.local_endpoint().port(); }

void Listener::serve(std::function<void(const std::shared_ptr<Connection>&)> arrived) {
  parts_->arrived = std::move(arrived);
  parts_->accept();
  parts_->sweep();
  parts_->thread = std::thread([parts = parts_.get()] { parts->io.run(); });
}

// Waits for a caller first: without free files, the kernel refuses even when nobody calls.
void Listener::Parts::accept() {
  acceptor.async_wait(Tcp::acceptor::wait_read, [this](const ErrorCode& /*error*/) {
    if (!acceptor.is_open()) return;
    ErrorCode error;
    Tcp::socket socket(io);
    acceptor.accept(socket, error);
    if (!error) take(std::move(socket));
    if (!error || error == asio::error::would_block) return accept();
    // Mostly too many open files. What the kernel cannot accept now waits in its queue.
    spdlog::warn("cannot accept a connection on {}: {}", options.address, error.message());
    make_room();
    const auto pause = std::make_shared<asio::steady_timer>(io, kToFreeFiles);
    pause->async_wait([this, pause](const ErrorCode& /*error*/) { accept(); });
  });
}

void Listener::Parts::take(Tcp::socket socket) {
  if (*open >= options.most && !make_room()) return;  // closes the socket
  ErrorCode ignored;
  Caller caller{.address = text_of(socket.remote_endpoint(ignored))};
  if (options.tls == nullptr) caller.user = user_of_peer(socket.native_handle());
  socket.set_option(Tcp::no_delay(true), ignored);
  const auto connection = std::make_shared<AsioConnection>(
      std::move(socket), std::move(caller), options.tls == nullptr ? nullptr : &tls, open);
  young.push_back({.since = Clock::now(), .connection = connection});
  connection->handshake([this, connection](bool is_good) {
    if (is_good) arrived(connection);
  });
}

void Listener::Parts::sweep() {
  while (!young.empty()) {
    const auto connection = young.front().connection.lock();
    const bool is_settled = connection == nullptr || connection->is_kept();
    if (!is_settled && Clock::now() - young.front().since < kToBegin) break;
    if (!is_settled) connection->close();
    young.pop_front();
  }
  if (!acceptor.is_open()) return;
  sweeper.expires_after(kBetweenSweeps);
  sweeper.async_wait([this](const ErrorCode& /*error*/) { sweep(); });
}

bool Listener::Parts::make_room() {
  while (!young.empty()) {
    const auto connection = young.front().connection.lock();
    young.pop_front();
    if (connection == nullptr || connection->is_kept()) continue;
    connection->close();
    return true;
  }
  return false;
}

}  // namespace chokepoint::controller
