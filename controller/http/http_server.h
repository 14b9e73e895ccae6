#pragma once
// The live page of a controller, and its data for other programs.
//
//   GET  /                          the live page
//   GET  /healthz /readyz           200 while the controller runs; while it can also write
//   GET  /metrics                   Prometheus metrics
//   GET  /api/v1/live               Live: what happens now
//   GET  /api/v1/game-days          ListReply
//   GET  /api/v1/game-days/ID       ShowReply
//   POST /api/v1/session            opens a session and returns its secret
//   POST /api/v1/stop               as `chokepoint gameday stop`; the body is the reason
//
// On the loopback interface it uses plain HTTP, and on any other address TLS. Everything below /api
// needs a link or a certificate; access.h says who can do what.
//
// Each connection carries one request. The server reads all of it before anybody answers, so slow
// callers only occupy a connection, and the listener closes these when it needs room.

#include <memory>

#include "chokepoint/v1/controller.pb.h"
#include "controller/api/authorizer.h"
#include "controller/http/metrics.h"
#include "controller/identity/page_sessions.h"
#include "controller/run/game_days.h"

namespace chokepoint::controller {

// What the server shows and changes. Outlives it.
struct ServedController {
  const v1::ControllerConfig& config;
  Store& store;
  Registry& registry;
  GameDays& game_days;
  Metrics& metrics;
  Authorizer& authorizer;
  PageSessions& sessions;
};

class HttpServer {
 public:
  // Listens when it returns. Errors: unavailable when the address is in use; those of the
  // certificates.
  static Result<std::unique_ptr<HttpServer>> start(const ServedController& served);
  ~HttpServer();

  int port() const;

 private:
  struct Parts;
  explicit HttpServer(std::unique_ptr<Parts> parts);
  std::unique_ptr<Parts> parts_;
};

}  // namespace chokepoint::controller
