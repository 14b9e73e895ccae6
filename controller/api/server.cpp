#include "controller/api/server.h"

#include <fmt/format.h>
#include <grpcpp/ext/proto_server_reflection_plugin.h>
#include <grpcpp/grpcpp.h>
#include <grpcpp/health_check_service_interface.h>
#include <spdlog/spdlog.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>

#include "base/sorted.h"
#include "controller/api/agent_link_service.h"
#include "controller/api/game_days_service.h"
#include "controller/gate/grpc_gate.h"
#include "controller/identity/verifier.h"
#include "controller/probes/asker.h"
#include "controller/probes/command_run.h"
#include "controller/run/webhook.h"
#include "infra/rpc/credentials.h"
#include "scenarios/loader/config_rules.h"
#include "scenarios/loader/trusted_file.h"

namespace chokepoint::controller {
namespace {

constexpr int kLargestMessage = 32 << 20;
constexpr int kPingMs = 10'000;       // a network that was cut is noticed so soon
constexpr int kNoPongMs = 5'000;      //
constexpr int kAgentsPingMs = 5'000;  // no more often; theirs is every ten seconds
// Who is not believed can still begin calls, and each may hold a message of the largest size.
constexpr int kMostCalls = 16;  // at once, on one connection
constexpr std::size_t kMostMemory = 1UL << 30;

constexpr rlim_t kFilesPerConnection = 5;  // it needs three, and others need some, too
constexpr rlim_t kMostConnections = 10'000;

std::size_t most_connections() {
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) != 0) return kMostConnections;
  return std::clamp<rlim_t>(files.rlim_cur / kFilesPerConnection, 1, kMostConnections);
}

// A missing program or file is no error yet: it can be installed later.
template <class T>
Status check_entry(const std::string& entry, const Result<T>& result) {
  if (result || result.error().code == Code::not_found) return Ok{};
  return Error{.code = result.error().code,
               .message = fmt::format("{}: {}", entry, result.error().message),
               .hint = result.error().hint};
}

Status check_command_entry(const std::string& entry,
                           const google::protobuf::RepeatedPtrField<std::string>& command) {
  if (Status trusted = check_trusted_command(command); !trusted) return trusted;
  return check_entry(entry, check_command(command));
}

}  // namespace

Status check_config(const v1::ControllerConfig& config) {
  if (Status right = check_config_rules(config); !right) return right;
  for (const std::string& path :
       {config.authority(), config.certificate(), config.key(), config.revoked()}) {
    if (Status trusted = check_trusted(path); !trusted) return trusted;
  }
  for (const std::string& name : sorted_names(config.probes())) {
    const v1::ProbeRequest& request = config.probes().at(name);
    for (const v1::CommandProbe* probe : {&request.command(), &request.writes().write().command(),
                                          &request.writes().read().command()}) {
      if (Status trusted = check_trusted_command(probe->command()); !trusted) return trusted;
    }
    const auto asker = make_asker(config.probes().at(name), 1);
    if (Status right = check_entry(fmt::format("probe '{}'", name), asker); !right) return right;
  }
  for (const std::string& name : sorted_names(config.primaries())) {
    const Status right = check_command_entry(fmt::format("primary '{}'", name),
                                             config.primaries().at(name).command());
    if (!right) return right;
  }
  if (config.has_load()) {
    if (Status right = check_command_entry("load", config.load().command()); !right) return right;
  }
  if (config.has_webhook()) return check_entry("webhook", check_webhook(config.webhook()));
  return Ok{};
}

struct Server::Parts {
  Parts(const v1::ControllerConfig& config, Store& store, Registry& registry, GameDays& game_days,
        std::unique_ptr<Verifier> verifier)
      : authorizer(store, std::move(verifier)),
        agents(callers, authorizer, registry),
        people(callers, authorizer, game_days, sessions, config.http()) {}
  ConnectedCallers callers;
  Authorizer authorizer;
  PageSessions sessions;
  AgentLinkService agents;
  GameDaysService people;
  std::unique_ptr<ServerTls> tls;
  std::unique_ptr<grpc::experimental::ExternalConnectionAcceptor> acceptor;
  std::unique_ptr<grpc::Server> server;
  std::unique_ptr<GrpcGate> gate;
};

Result<std::unique_ptr<Server>> Server::start(const v1::ControllerConfig& config, Store& store,
                                              Registry& registry, GameDays& game_days,
                                              const std::function<Status(Server&)>& prepare) {
  if (Status right = check_config(config); !right) return right.error();
  std::unique_ptr<Verifier> verifier;
  if (!config.authority().empty()) {
    auto opened = Verifier::open(config.authority(), config.revoked());
    if (!opened) return opened.error();
    verifier = *std::move(opened);
    if (config.roles_in_dns_names()) verifier->read_roles_in_dns_names();
  } else {
    spdlog::warn("no certificates: root and user {} of this host have full access", ::geteuid());
  }
  auto tls = ServerTls::open(config);
  if (!tls) return tls.error();
  auto listener =
      Listener::open({.address = config.listen(), .tls = tls->get(), .most = most_connections()});
  if (!listener) return listener.error();

  auto parts = std::make_unique<Parts>(config, store, registry, game_days, std::move(verifier));
  parts->tls = *std::move(tls);
  grpc::EnableDefaultHealthCheckService(true);
  grpc::reflection::InitProtoReflectionServerBuilderPlugin();
  grpc::ServerBuilder builder;
  parts->acceptor = builder.experimental().AddExternalConnectionAcceptor(
      grpc::ServerBuilder::experimental_type::ExternalConnectionType::FROM_FD,
      grpc::InsecureServerCredentials());
  builder.RegisterService(&parts->agents);
  builder.RegisterService(&parts->people);
  builder.SetMaxReceiveMessageSize(kLargestMessage);
  builder.SetResourceQuota(grpc::ResourceQuota("controller").Resize(kMostMemory));
  builder.AddChannelArgument(GRPC_ARG_MAX_CONCURRENT_STREAMS, kMostCalls);
  builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIME_MS, kPingMs);
  builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, kNoPongMs);
  builder.AddChannelArgument(GRPC_ARG_HTTP2_MIN_RECV_PING_INTERVAL_WITHOUT_DATA_MS, kAgentsPingMs);
  parts->server = builder.BuildAndStart();
  if (!parts->server) {
    return Error{.code = Code::unavailable, .message = "gRPC cannot start"};
  }
  Parts& started = *parts;
  std::unique_ptr<Server> server(new Server(std::move(parts)));
  if (Status prepared = prepare ? prepare(*server) : Status(Ok{}); !prepared)
    return prepared.error();
  started.gate = std::make_unique<GrpcGate>(
      *std::move(listener), started.callers,
      [&authorizer = started.authorizer](const Caller& caller) {
        return authorizer.identify(caller);
      },
      [&acceptor = *started.acceptor](int socket) {
        grpc::experimental::ExternalConnectionAcceptor::NewConnectionParameters connection;
        connection.fd = socket;
        acceptor.HandleNewConnection(&connection);
      },
      config.has_cluster() ? kMostOfOneAgentName : kMostOfOneName);
  return server;
}

Server::Server(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}

Server::~Server() {
  parts_->people.end();
  parts_->server->Shutdown(std::chrono::system_clock::now() + std::chrono::seconds(2));
}

int Server::port() const { return parts_->gate->port(); }
Authorizer& Server::authorizer() { return parts_->authorizer; }
PageSessions& Server::sessions() { return parts_->sessions; }

}  // namespace chokepoint::controller
