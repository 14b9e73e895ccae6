#include "cli/gameday/local/session.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <functional>
#include <optional>
#include <thread>

#include "base/address.h"
#include "base/atomic_file.h"
#include "base/descriptor.h"
#include "base/shell.h"
#include "cli/gameday/local/configs.h"
#include "cli/gameday/local/probes.h"
#include "cli/gameday/local/process.h"
#include "cli/gameday/local/setup_folder.h"
#include "cli/gameday/remote/controller_client.h"
#include "cli/terminal/fail.h"
#include "cli/terminal/signals.h"
#include "gameday/plan/deployment/component_pods.h"
#include "gameday/plan/states.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;
using SessionClock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kPollInterval(50);
constexpr std::chrono::seconds kStartTimeout(40);
// An agent without a controller tries again after at most 1.5 s; the rest is for its handshake.
constexpr std::chrono::seconds kReconnectInterval(5);

// Creates a folder that only this user can enter, and locks it.
Result<Descriptor> lock_private_folder(const fs::path& path) {
  std::error_code error;
  fs::create_directories(path.parent_path(), error);
  if (::mkdir(path.c_str(), S_IRWXU) != 0 && errno != EEXIST) {
    return system_error(errno, "create", path);
  }
  Descriptor folder(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
  struct stat status = {};
  if (!folder.is_open() || ::fstat(folder.number(), &status) != 0) {
    return system_error(errno, "open", path);
  }
  if (status.st_uid != ::geteuid() || (status.st_mode & (S_IWGRP | S_IWOTH)) != 0) {
    return Error{.code = Code::denied,
                 .message = fmt::format("another user can change '{}'", path.string()),
                 .hint = "run the command as its owner, or choose another --setup"};
  }
  if (::flock(folder.number(), LOCK_EX | LOCK_NB) != 0) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("another game day uses '{}'", path.string()),
                 .hint = "wait until it has ended"};
  }
  const Status ignored = write_file(path / ".gitignore", "*\n");
  if (!ignored) return ignored.error();
  return folder;
}

struct AgentWait {
  std::set<std::string> names;  // empty: any one agent
  bool is_new_controller = false;
  std::function<Status()> check_processes;
  std::string hint;
};

// `nodes` stands for all agents nodes/NODE of a cluster. Their number is unknown, so a new
// controller waits until each has had the time to connect.
Status wait_for_agents(const v1::ControllerAddress& address, const AgentWait& wait, const Io& io) {
  const auto client = ControllerClient::dial(address);
  if (!client) return client.error();
  const SessionClock::time_point begin = SessionClock::now();
  bool has_announced = wait.names.empty();
  while (!is_interrupted()) {
    if (Status running = wait.check_processes(); !running) return running;
    const Result<v1::AgentsReply> reply = (*client)->agents();
    if (!reply) return reply.error();
    std::set<std::string> missing = wait.names;
    bool has_agent = false;
    bool has_nodes = false;
    for (const v1::AgentStatus& agent : reply->agents()) {
      if (!agent.is_connected()) continue;
      const std::string& name = agent.hello().agent();
      missing.erase(name.substr(0, name.find('/')));
      has_agent = true;
      has_nodes = has_nodes || name.contains('/');
    }
    const SessionClock::duration waited = SessionClock::now() - begin;
    const bool may_grow = has_nodes && wait.is_new_controller && waited < kReconnectInterval;
    if (has_agent && missing.empty() && !may_grow) return Ok{};
    if (waited > kStartTimeout) {
      return Error{.code = Code::unavailable,
                   .message = missing.empty() ? "no agent has connected"
                                              : fmt::format("these agents have not connected: {}",
                                                            fmt::join(missing, ", ")),
                   .hint = wait.hint};
    }
    if (!missing.empty() && !std::exchange(has_announced, true)) {
      (void)print(io.err, fmt::format("waiting for agents: {}\n", fmt::join(missing, ", ")));
    }
    std::this_thread::sleep_for(has_announced && !wait.names.empty() ? 10 * kPollInterval
                                                                     : kPollInterval);
  }
  return Error{.code = Code::unavailable, .message = "interrupted"};
}

Error probes_need_own_controller() {
  return {.message = "--probe cannot change a controller that runs already",
          .hint = "write the request under 'probes' in its configuration, or add --local"};
}

// A controller on this host needs no TLS, and can use the port of the folder's controller.
bool answers_only_without_tls(const v1::ControllerAddress& plain,
                              const v1::ControllerAddress& secured) {
  const Result<Endpoint> endpoint = parse_endpoint(plain.address());
  return is_loopback(plain.address()) && endpoint && accepts_connections(*endpoint) &&
         !ControllerClient::dial(secured) && ControllerClient::dial(plain);
}

Result<v1::ControllerAddress> explicit_controller(const SessionOptions& options) {
  const v1::ControllerAddress& given = options.controller;
  if (names_certificates(given) || !has_certificates(options.folder)) return given;
  const Result<SetupFolder> setup = read_setup_folder(options.folder);
  if (!setup && options.has_explicit_folder) return setup.error();
  if (!setup) return given;
  const std::optional<Endpoint> own = own_controller_at(*setup, given.address());
  if (!own && !options.has_explicit_folder) return given;
  v1::ControllerAddress secured = setup->client;
  secured.set_address(own ? own->text() : given.address());
  return answers_only_without_tls(given, secured) ? given : secured;
}

Result<v1::ControllerAddress> running_controller(const SessionOptions& options) {
  if (options.has_explicit_controller) return explicit_controller(options);
  const std::string& folder = options.folder;
  if (!has_certificates(folder)) return options.controller;
  const Result<SetupFolder> setup = read_setup_folder(folder);
  if (!setup) return setup.error();
  if (std::optional<v1::ControllerAddress> address = find_controller(*setup)) return *address;
  return Error{
      .code = Code::unavailable,
      .message = "no controller answers at " + setup->endpoint.text(),
      .hint = fmt::format("a stored day needs none: `gameday show records/NAME`; otherwise start "
                          "it: cd {} && chokepoint-controller run --config {}",
                          shell_quoted(folder), kControllerFile)};
}

// Agents dial again soon after the controller has started. A node that stays without one is no
// reason to refuse: the plan and the result name it.
Status wait_for_nodes(const v1::ControllerAddress& address) {
  constexpr std::chrono::seconds kToDial(15);
  const auto client = ControllerClient::dial(address);
  if (!client) return client.error();
  const SessionClock::time_point deadline = SessionClock::now() + kToDial;
  while (!is_interrupted() && SessionClock::now() < deadline) {
    const Result<v1::AgentsReply> reply = (*client)->agents(true);
    if (!reply) return reply.error();
    if (!std::ranges::contains(reply->cluster().nodes(), "", &v1::ClusterNode::agent)) break;
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
  return Ok{};
}

// A controller that moves would abort its game days, and forget a stop.
Status check_idle(const v1::ControllerAddress& address) {
  const auto client = ControllerClient::dial(address);
  const Result<v1::ListReply> all = client ? (*client)->list() : client.error();
  if (!all) return all.error();
  if (const auto allowed = (*client)->may_continue({}); !allowed) return allowed.error();
  for (const v1::GameDayStatus& one : all->game_days()) {
    const bool is_over =
        controller::is_final(one.state()) && one.state() != v1::GAME_DAY_STATE_NOT_REVERTED;
    if (is_over || one.state() == v1::GAME_DAY_STATE_PLANNED) continue;
    return Error{.code = Code::conflict,
                 .message = fmt::format("the controller must move, but {} is not over", one.id()),
                 .hint = "wait until it has ended"};
  }
  return Ok{};
}

}  // namespace

struct ControllerSession::Started {
  Started(fs::path path, Descriptor locked, const Io& streams)
      : folder(std::move(path)), lock(std::move(locked)), io(streams) {}

  // The controller first: it aborts the game day, and needs the agent to verify the reverts.
  // NOLINTNEXTLINE(bugprone-exception-escape): error() throws only for a result without an error
  ~Started() {
    for (std::optional<ManagedProcess>* process : {&controller, &agent}) {
      if (!process->has_value()) continue;
      if (const Status stopped = (*process)->stop(); !stopped) fail(io, stopped.error());
    }
  }

  // Whether the agent's journal is empty at last. A dead agent has left that to us.
  Status end_agent(ManagedProcess& own) {
    if (controller) (void)controller->stop();  // the agent knows better what is left
    if (Status stopped = own.stop(); !stopped || own.exit_code() == 0) return stopped;
    Result<ManagedProcess> revert = ManagedProcess::start({.program = "chokepoint-agent",
                                                           .config = folder / "agent.yaml",
                                                           .working_folder = ".",
                                                           .log = folder / "revert.log",
                                                           .command = "revert"});
    if (!revert) return revert.error();
    const Status reverted = revert->wait();
    return !reverted || revert->exit_code() == 0 ? reverted : revert->check_running();
  }

  // `role` is "controller" or "agent".
  Status start(std::optional<ManagedProcess>& process, const std::string& role,
               const std::string& config, const fs::path& working_folder) const {
    const fs::path file = folder / (role + ".yaml");
    if (Status written = write_file(file, config, {.mode = 0600}); !written) return written;
    Result<ManagedProcess> started = ManagedProcess::start({.program = "chokepoint-" + role,
                                                            .config = file,
                                                            .working_folder = working_folder,
                                                            .log = folder / (role + ".log")});
    if (!started) return started.error();
    process.emplace(*std::move(started));
    return Ok{};
  }

  Status start_controller(const std::string& config, const fs::path& working_folder,
                          const Endpoint& endpoint) {
    if (Status started = start(controller, "controller", config, working_folder); !started) {
      return started;
    }
    const SessionClock::time_point deadline = SessionClock::now() + kStartTimeout;
    while (!accepts_connections(endpoint)) {
      if (Status running = check_processes(); !running) return running;
      if (SessionClock::now() > deadline) {
        return Error{.code = Code::timed_out,
                     .message = "the controller does not listen on " + endpoint.text(),
                     .hint = "its log is " + (folder / "controller.log").string()};
      }
      std::this_thread::sleep_for(kPollInterval);
    }
    return Ok{};
  }

  // The copies of the configurations have the user's secrets. A revert needs only the journal.
  void forget_configs() const {
    std::error_code ignored;
    fs::remove(folder / "controller.yaml", ignored);
    if (!agent) return;
    const Yaml bare =
        Yaml::map({{"agent", "local"}, {"state", fs::absolute(folder / "journal").string()}});
    (void)write_file(folder / "agent.yaml", bare.lines(), {.mode = 0600});
  }

  Status check_processes() {
    for (std::optional<ManagedProcess>* process : {&controller, &agent}) {
      if (!process->has_value()) continue;
      if (Status running = (*process)->check_running(); !running) return running;
    }
    return Ok{};
  }

  fs::path folder;  // of the generated configurations and the logs
  Descriptor lock;
  Io io;
  std::optional<ManagedProcess> controller;
  std::optional<ManagedProcess> agent;
};

ControllerSession::ControllerSession(v1::ControllerAddress address,
                                     std::unique_ptr<Started> started)
    : address_(std::move(address)), started_(std::move(started)) {}
ControllerSession::ControllerSession(ControllerSession&&) noexcept = default;
ControllerSession& ControllerSession::operator=(ControllerSession&&) noexcept = default;
ControllerSession::~ControllerSession() = default;

Exit ControllerSession::close(Exit exit) {
  const std::unique_ptr<Started> started = std::move(started_);
  if (!started || !started->agent) return exit;
  if (const Status clean = started->end_agent(*started->agent); !clean) {
    fail(started->io, clean.error());
    return Exit::not_reverted;
  }
  if (exit != Exit::not_reverted) return exit;
  (void)print(started->io.err, "the agent has ended since, and has left no fault active\n");
  return is_interrupted() ? Exit::interrupted : Exit::aborted;
}

Result<ControllerSession> ControllerSession::open(const SessionOptions& options,
                                                  const v1::Scenario& scenario, const Io& io) {
  if (options.is_local) return open_local(options, scenario, io);
  if (options.is_in_cluster) {
    if (const auto probes = parse_probes(options.probes, scenario); !probes) return probes.error();
    if (!options.probe_details.empty()) {
      return Error{.message = "in a cluster, flags give a probe only its URL",
                   .hint = "write the whole request under 'probes' in the values of the chart"};
    }
    Result<ControllerSession> session = attach(options);
    const Status ready = session ? wait_for_nodes(session->address()) : session.error();
    if (!ready) return ready.error();
    return session;
  }
  if (!options.has_explicit_controller && has_certificates(options.folder)) {
    return open_folder(options, scenario, io);
  }
  const bool has_choices =
      !options.targets.empty() || !options.files.empty() || !options.calls.empty();
  if (has_choices && !options.has_explicit_controller) return controller::choices_need_cluster();
  if (options.changes_probes()) return probes_need_own_controller();
  const Result<Endpoint> usual = parse_endpoint(options.controller.address());
  if (!options.has_explicit_controller && usual && !accepts_connections(*usual)) {
    return Error{.code = Code::unavailable,
                 .message = "no controller answers at " + usual->text(),
                 .hint = fmt::format("for this host alone, add --local; for Kubernetes, add "
                                     "--cluster; for several hosts, first "
                                     "run: chokepoint init {} --host NAME=PLACE",
                                     shell_quoted(options.scenario_file))};
  }
  return attach(options);
}

Result<ControllerSession> ControllerSession::open_local(const SessionOptions& options,
                                                        const v1::Scenario& scenario,
                                                        const Io& io) {
  const fs::path folder = fs::path(options.folder) / "local";
  const Result<Endpoint> endpoint = free_loopback_endpoint();
  if (!endpoint) return endpoint.error();
  const Result<std::string> config =
      local_controller_config(options, scenario, *endpoint, fs::absolute(folder / "state"));
  if (!config) return config.error();
  const Result<LocalAgent> agent =
      local_agent_config(options, scenario, *config, *endpoint, fs::absolute(folder / "journal"));
  if (!agent) return agent.error();
  Result<Descriptor> lock = lock_private_folder(folder);
  if (!lock) return lock.error();
  (void)print(io.err, agent->summary);

  auto started = std::make_unique<Started>(folder, *std::move(lock), io);
  const fs::path working_folder = has_certificates(options.folder) ? options.folder : ".";
  Status ready = started->start_controller(*config, working_folder, *endpoint);
  if (ready) ready = started->start(started->agent, "agent", agent->config, ".");
  v1::ControllerAddress address;
  address.set_address(endpoint->text());
  if (ready) {
    ready = wait_for_agents(address,
                            {.names = {},
                             .is_new_controller = true,
                             .check_processes = [&] { return started->check_processes(); },
                             .hint = "its log is " + (folder / "agent.log").string()},
                            io);
  }
  started->forget_configs();
  if (!ready) return ready.error();
  return ControllerSession(std::move(address), std::move(started));
}

Result<ControllerSession> ControllerSession::find_or_start(const SetupFolder& setup,
                                                           const SessionOptions& options,
                                                           const v1::Scenario& scenario,
                                                           const Io& io) {
  if (std::optional<v1::ControllerAddress> address = find_controller(setup)) {
    if (options.changes_probes()) return probes_need_own_controller();
    return ControllerSession(*std::move(address), nullptr);
  }
  const Result<std::string> config = folder_controller_config(options, scenario);
  if (!config) return config.error();
  const fs::path folder = fs::path(options.folder) / "run";
  Result<Descriptor> lock = lock_private_folder(folder);
  if (!lock) return lock.error();
  auto started = std::make_unique<Started>(folder, *std::move(lock), io);
  const Status listens = started->start_controller(*config, options.folder, setup.here);
  started->forget_configs();
  if (!listens) return listens.error();
  (void)print(io.err, fmt::format("started the controller at {}\n", setup.endpoint.text()));
  v1::ControllerAddress address = setup.client;
  address.set_address(setup.here.text());
  return ControllerSession(std::move(address), std::move(started));
}

Result<ControllerSession> ControllerSession::open_folder(const SessionOptions& options,
                                                         const v1::Scenario& scenario,
                                                         const Io& io) {
  const Result<SetupFolder> setup = read_setup_folder(options.folder);
  if (!setup) return setup.error();
  Result<ControllerSession> session = find_or_start(*setup, options, scenario, io);
  if (!session) return session;
  Started* const started = session->started_.get();
  const Status ready = wait_for_agents(
      session->address(),
      {.names = setup->agents,
       .is_new_controller = started != nullptr,
       .check_processes = [&] { return started ? started->check_processes() : Status(Ok{}); },
       .hint = fmt::format("each agent must run and reach {}; to remove a host: chokepoint pki "
                           "revoke NAME --folder {}",
                           setup->endpoint.text(),
                           shell_quoted((fs::path(options.folder) / kPkiFolder).string()))},
      io);
  if (!ready) return ready.error();
  return session;
}

Result<ControllerSession> ControllerSession::attach_or_start(const SessionOptions& options,
                                                             const Io& io) {
  if (options.is_in_cluster || options.has_explicit_controller || !has_certificates(options.folder))
    return attach(options);
  const Result<SetupFolder> setup = read_setup_folder(options.folder);
  std::error_code error;
  if (!setup || !fs::exists(setup->state, error)) return attach(options);
  return find_or_start(*setup, options, v1::Scenario(), io);
}

Result<ControllerSession> ControllerSession::attach(const SessionOptions& options) {
  if (!options.is_in_cluster) {
    Result<v1::ControllerAddress> address = running_controller(options);
    if (!address) return address.error();
    return ControllerSession(*std::move(address), nullptr);
  }
  Result<std::unique_ptr<ClusterLink>> link = ClusterLink::open(options.chart_namespace);
  if (!link) return link.error();
  ControllerSession session((*link)->address(), nullptr);
  session.link_ = *std::move(link);
  return session;
}

Status ControllerSession::move_controller(const std::vector<std::string>& places,
                                          const v1::ClusterState& cluster, const Io& io) {
  if (link_ == nullptr) {
    return Error{.message = "the controller runs on a node that the fault cuts off",
                 .hint = "add --cluster, so that the command can move it"};
  }
  if (Status idle = check_idle(address_); !idle) return idle;
  (void)print(io.err, fmt::format("moving the controller out of {}\n", fmt::join(places, " and ")));
  if (Status moved = link_->move_out_of(places, cluster); !moved) return moved;
  address_ = link_->address();
  return wait_for_nodes(address_);
}

}  // namespace chokepoint::cli
