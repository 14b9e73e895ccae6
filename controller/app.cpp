#include "controller/app.h"

#include <fmt/format.h>
#include <signal.h>
#include <spdlog/spdlog.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <CLI/CLI.hpp>

#include "base/daemon/log.h"
#include "base/escape.h"
#include "base/exit.h"
#include "controller/api/authorizer.h"
#include "controller/api/server.h"
#include "controller/cluster/clean_up.h"
#include "controller/http/http_server.h"
#include "controller/probes/known_secrets.h"
#include "scenarios/loader/load_message.h"
#include "scenarios/loader/trusted_file.h"

namespace chokepoint::controller {
namespace {

Exit report(const Error& error) {
  fmt::print(stderr, "error: {}\n", escape_line(error.message));
  if (!error.hint.empty()) fmt::print(stderr, " hint: {}\n", escape_line(error.hint));
  return exit_of(error.code);
}

Result<v1::ControllerConfig> config_in(const std::string& path) {
  v1::ControllerConfig config;
  const Errors errors = load_message(path, config, "begin with 'controller: its-name'");
  if (!errors.empty()) {
    fmt::print(stderr, "{}", format_errors(errors));
    return Error{.message = fmt::format("{} must be the configuration of a controller", path)};
  }
  if (Status trusted = check_trusted(path); !trusted) return trusted.error();
  return config;
}

// SIGINT, SIGTERM and SIGHUP, taken by whoever waits for them; blocked in every thread.
sigset_t ending_signals() {
  sigset_t signals;
  sigemptyset(&signals);
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) sigaddset(&signals, signal);
  return signals;
}

// Each agent has a connection of its own, and a shell allows no more than 1024.
void allow_connections() {
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) != 0) return;
  files.rlim_cur = files.rlim_max;
  (void)::setrlimit(RLIMIT_NOFILE, &files);
}

Exit run(const std::string& path) {
  ::umask(S_IRWXG | S_IRWXO);  // plans and the audit log are for nobody else
  const sigset_t signals = ending_signals();
  ::pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  ::signal(SIGPIPE, SIG_IGN);
  allow_connections();
  const Result<v1::ControllerConfig> config = config_in(path);
  if (!config) return report(config.error());
  remember_secrets(*config);
  if (Status right = check_config(*config); !right) return report(right.error());
  log_to_standard_error("chokepoint-controller");

  const auto store = Store::open(config->state());
  if (!store) return report(store.error());
  Registry registry;
  Metrics metrics;
  const auto game_days = GameDays::open(
      *config, **store, registry, [&](const v1::GameDayNote& note) { metrics.observe(note); });
  if (!game_days) return report(game_days.error());
  std::unique_ptr<Server> server;
  std::unique_ptr<HttpServer> http;  // uses the server, so it ends first
  // A client that gets an answer over gRPC may rely on HTTP too.
  const auto start_http = [&](Server& api) -> Status {
    if (config->http().empty()) return Ok{};
    auto opened = HttpServer::start({.config = *config,
                                     .store = **store,
                                     .registry = registry,
                                     .game_days = **game_days,
                                     .metrics = metrics,
                                     .authorizer = api.authorizer(),
                                     .sessions = api.sessions()});
    if (!opened) return opened.error();
    http = *std::move(opened);
    return Ok{};
  };
  auto started = Server::start(*config, **store, registry, **game_days, start_http);
  if (!started) return report(started.error());
  server = *std::move(started);
  spdlog::info("controller {} listens on {}{}", config->controller(), config->listen(),
               config->http().empty() ? "" : ", http on " + config->http());

  int signal = 0;
  ::sigwait(&signals, &signal);
  spdlog::info("ending");
  return (*game_days)->end() ? Exit::met : Exit::not_reverted;
}

Exit print_audit(const std::string& path) {
  const Result<v1::ControllerConfig> config = config_in(path);
  if (!config) return report(config.error());
  const Result<AuditTrail> trail = Store::read_audit(config->state());
  if (!trail) return report(trail.error());
  fmt::print("{}", jsonl_of(*trail));
  if (trail->is_whole) return Exit::met;
  return report(
      {.code = Code::not_reverted,
       .message = "the hashes do not match: somebody changed or removed entries of the audit log"});
}

Exit clean_up(const std::string& path, Changes which, const std::string& controller) {
  const Result<v1::ControllerConfig> config = config_in(path);
  if (!config) return report(config.error());
  const Result<std::vector<std::string>> lines = clean_up_cluster(*config, which, controller);
  if (!lines) return report(lines.error());
  for (const std::string& line : *lines) fmt::print("{}\n", escape_line(line));
  return Exit::met;
}

}  // namespace

int main_of(int argc, char** argv) {
  CLI::App app(
      "Runs game days: tells agents which faults to inject, probes the staging system, reverts "
      "all\n"
      "faults, and records what happened.",
      "chokepoint-controller");
  app.set_version_flag("--version", "chokepoint-controller " CHOKEPOINT_VERSION);
  app.set_help_all_flag("--help-all", "Print the help of all commands and exit");
  app.footer(
      "Exit codes: 0 all faults are reverted, 2 invalid input or refused, 3 a resource is\n"
      "unavailable, 4 a fault may still be active, or the audit log was changed.");
  app.require_subcommand(1);
  std::string config = "/etc/chokepoint/controller.yaml";
  CLI::App* run_command =
      app.add_subcommand("run", "Serve agents and operators until a signal stops the controller");
  CLI::App* audit_command = app.add_subcommand(
      "audit", "Print the audit log as JSON lines, and check the hashes that link its entries");
  CLI::App* clean_command = app.add_subcommand(
      "clean-up", "Revert the cordons and ConfigMaps of a cluster whose faults should be over");
  std::string controller;
  bool reverts_all = false;
  clean_command->add_flag("--all", reverts_all, "Also revert those whose deadline has not passed");
  clean_command->add_option("--end", controller, "First end this controller")
      ->type_name("NAMESPACE/DEPLOYMENT");
  for (CLI::App* command : {run_command, audit_command, clean_command}) {
    command->add_option("--config", config, "Configuration of the controller")
        ->capture_default_str();
  }
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    const int code = app.exit(error);
    return code == 0 ? 0 : static_cast<int>(Exit::invalid);
  }
  if (*clean_command)
    return static_cast<int>(
        clean_up(config, reverts_all ? Changes::all : Changes::expired, controller));
  return static_cast<int>(*run_command ? run(config) : print_audit(config));
}

}  // namespace chokepoint::controller
