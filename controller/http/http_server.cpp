#include "controller/http/http_server.h"

#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>

#include "controller/gate/listener.h"
#include "controller/http/exchange.h"
#include "controller/http/routes.h"
#include "infra/rpc/credentials.h"

namespace chokepoint::controller {
namespace {

constexpr std::size_t kThreads = 4;  // for answers; connections need none
constexpr std::size_t kMostPageConnections = 256;

}  // namespace

struct HttpServer::Parts {
  std::unique_ptr<ServerTls> tls;
  std::unique_ptr<Routes> routes;
  std::unique_ptr<Listener> listener;
  boost::asio::thread_pool workers{kThreads};  // ends before the connections that it works for
};

Result<std::unique_ptr<HttpServer>> HttpServer::start(const ServedController& served) {
  const std::string& address = served.config.http();
  auto parts = std::make_unique<Parts>();
  if (!is_loopback(address)) {
    auto tls = ServerTls::open(served.config);
    if (!tls) return tls.error();
    parts->tls = *std::move(tls);
  }
  auto listener = Listener::open({.address = address,
                                  .tls = parts->tls.get(),
                                  .protocol = "http/1.1",
                                  .most = kMostPageConnections});
  if (!listener) return listener.error();
  parts->listener = *std::move(listener);
  parts->routes = std::make_unique<Routes>(
      served, parts->tls.get(), address.substr(0, address.rfind(':')), parts->listener->port());
  parts->listener->serve([parts = parts.get()](const std::shared_ptr<Connection>& connection) {
    exchange(
        connection, [parts](const Request& request) { return parts->routes->answer(request); },
        [parts](std::function<void()> work) {
          boost::asio::post(parts->workers, std::move(work));
        });
  });
  return std::unique_ptr<HttpServer>(new HttpServer(std::move(parts)));
}

HttpServer::HttpServer(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}

HttpServer::~HttpServer() { parts_->listener->stop(); }

int HttpServer::port() const { return parts_->listener->port(); }

}  // namespace chokepoint::controller
