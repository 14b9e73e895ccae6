#include "cli/gameday/commands/discover.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "base/atomic_file.h"
#include "base/escape.h"
#include "base/secrets.h"
#include "base/shell.h"
#include "cli/commands/import.h"
#include "cli/gameday/remote/controller_client.h"
#include "cli/render/json.h"
#include "cli/render/table.h"
#include "cli/terminal/fail.h"
#include "cli/terminal/signals.h"
#include "gameday/discovery/drift.h"
#include "gameday/setup/init_seen.h"
#include "scenarios/loader/format_version.h"
#include "scenarios/loader/load.h"
#include "scenarios/loader/text_file.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;

constexpr double kDriftWatch = 5;  // seconds

// With a `scenario`, only its capabilities are probed. Otherwise each request of the controller is.
// In a cluster, flags name further URLs.
v1::DiscoverRequest watch_request(const v1::AgentsReply& offered, const SessionOptions& options,
                                  const v1::Scenario* scenario, double seconds) {
  v1::DiscoverRequest request;
  request.set_watch(seconds);
  auto& probes = *request.mutable_probes();
  for (const std::string& name : offered.probes()) {
    if (scenario == nullptr || scenario->capabilities().contains(name)) probes[name];
  }
  if (!options.is_in_cluster) return request;
  for (const std::string& flag : options.probes)
    probes[flag.substr(0, flag.find('='))].set_url(flag.substr(flag.find('=') + 1));
  return request;
}

Result<v1::Topology> watch_staging(ControllerClient& client, const v1::DiscoverRequest& request,
                                   const Io& io) {
  (void)print(io.err, fmt::format("watching staging for about {:g} s\n", request.watch()));
  return client.discover(request, is_interrupted);
}

Result<SessionOptions> session_for(const InitArguments& arguments) {
  SessionOptions options{.folder = arguments.folder,
                         .is_local = arguments.is_local,
                         .is_in_cluster = arguments.is_in_cluster,
                         .probes = arguments.probes,
                         .probe_details = arguments.probe_details};
  if (!arguments.chart_namespace.empty()) options.chart_namespace = arguments.chart_namespace;
  if (options.is_local || options.is_in_cluster || has_certificates(options.folder)) return options;
  return Error{.message = "init needs a scenario, or agents that describe the system",
               .hint =
                   "for this host, add --local; for Kubernetes, add --cluster; for several "
                   "hosts, first add --host NAME=PLACE for each"};
}

bool exists_already(const fs::path& path) {
  std::error_code error;
  return fs::exists(fs::symlink_status(path, error));
}

std::string seen_table(const v1::Topology& topology, const Io& io) {
  Table table({Align::left, Align::right, Align::left, Align::left});
  table.add(
      {{"component", Tone::dim}, {"replicas", Tone::dim}, {"in", Tone::dim}, {"calls", Tone::dim}});
  for (const v1::SeenComponent& component : topology.components()) {
    std::set<std::string> places = {component.address()};
    for (const v1::SeenReplica& replica : component.replicas()) places.insert(replica.place());
    places.erase("");
    std::vector<std::string> callees;
    for (const v1::SeenCall& call : topology.calls()) {
      if (call.caller() == component.name()) callees.push_back(call.callee());
    }
    table.add({{component.name()},
               {component.replicas().empty() ? "" : std::to_string(component.replicas_size())},
               {escape_line(fmt::to_string(fmt::join(places, ", ")))},
               {fmt::to_string(fmt::join(callees, ", "))}});
  }
  return "\n" + table.text(screen_for(io.out)) + "\n";
}

class SeenDrafts {
 public:
  SeenDrafts(const InitArguments& arguments, const Io& io) : arguments_(arguments), io_(io) {}

  Status write_topology(v1::Topology topology) const {
    topology.set_format_version(kFormatVersion);
    std::error_code error;
    fs::create_directories(arguments_.folder, error);
    const std::string text = nlohmann::ordered_json::parse(message_json(topology)).dump(2) + "\n";
    return write_file(path(controller::kTopologyFile), text);
  }

  Status write_local_configs(const v1::Topology& topology, const v1::Scenario& outline) {
    const auto probes = parse_probes(arguments_.probes, arguments_.probe_details, outline);
    if (!probes) return probes.error();
    Yaml lines = Yaml::block();
    for (const auto& [name, request] : *probes) lines.add(name, request);
    const Result<std::string> agent =
        controller::seen_agent_draft(topology, discovery::running_here());
    if (!agent) return agent.error();
    Status written = write_new(kAgentFile, *agent);
    if (!written) return written;
    return write_new(kControllerFile,
                     controller::local_controller_draft(arguments_.blast_radius, lines.lines(2)));
  }

  Exit write_scenario() const {
    return import_system({.files = {path(controller::kTopologyFile)},
                          .out = path(controller::kSeenScenarioFile),
                          .is_for_init = true},
                         io_);
  }

  Status write_days(const v1::Topology& topology) {
    const std::string file = path(controller::kSeenScenarioFile);
    const Result<std::string> text = read_text_file(file);
    if (!text) return text.error();
    const LoadResult loaded = load_scenario_text(*text, file);
    if (!loaded.errors.empty()) return loaded.errors.front();
    return write_new(controller::kFirstDaysFile,
                     controller::first_days_draft(loaded.scenario, topology));
  }

  std::string summary() const {
    std::string flags = arguments_.is_local ? " --local" : "";
    if (arguments_.is_in_cluster) {
      flags = " --cluster";
      if (!arguments_.chart_namespace.empty())
        flags += " --chart-namespace " + shell_quoted(arguments_.chart_namespace);
    } else if (arguments_.folder != InitArguments().folder) {
      flags += " --setup " + shell_quoted(arguments_.folder);
    }
    bool hides_secret = false;
    const auto add_flag = [&](std::string_view name, const std::string& value) {
      const std::string shown = mask_secrets(value);
      hides_secret |= shown != value;
      flags += fmt::format(" --{} {}", name, shell_quoted(shown));
    };
    if (!std::ranges::contains(written_, kControllerFile)) {
      for (const std::string& probe : arguments_.probes) add_flag("probe", probe);
      for (const ProbeFlag& flag : kProbeFlags) {
        for (const std::string& text : arguments_.probe_details.*flag.values)
          add_flag(flag.name, text);
      }
    }
    return fmt::format(
        "\nwrote {} to {}{}\n"
        "Give each capability in {} its objectives, such as\n"
        "  slo: {{target: 99.9%, rto: 15s, p95: 1s}}\n"
        "Then read the plan, and leave out --dry-run to play it:\n"
        "  chokepoint gameday run {} --against {}{} --dry-run\n{}",
        fmt::join(written_, ", "), arguments_.folder,
        kept_.empty() ? "" : fmt::format("; kept {}", fmt::join(kept_, ", ")),
        controller::kSeenScenarioFile, shell_quoted(path(controller::kSeenScenarioFile)),
        shell_quoted(path(controller::kFirstDaysFile)), flags,
        hides_secret ? "The asterisks hide what may be a secret. Type it again.\n" : "");
  }

 private:
  std::string path(const char* name) const { return fs::path(arguments_.folder) / name; }

  Status write_new(const char* name, const std::string& text) {
    const bool is_kept = exists_already(path(name));
    (is_kept ? kept_ : written_).emplace_back(name);
    return is_kept ? Status(Ok{}) : write_file(path(name), text, {.mode = 0644});
  }

  const InitArguments& arguments_;
  const Io& io_;
  std::vector<std::string> written_ = {controller::kTopologyFile, controller::kSeenScenarioFile};
  std::vector<std::string> kept_;
};

// The session ends before the import's simulations fork.
Result<v1::Topology> watch_for_init(const InitArguments& arguments, const v1::Scenario& outline,
                                    const Io& io) {
  const Result<SessionOptions> options = session_for(arguments);
  if (!options) return options.error();
  const DeferredInterruptions deferred;
  const Result<ControllerSession> session = ControllerSession::open(*options, outline, io);
  if (!session) return session.error();
  const auto client = ControllerClient::dial(session->address());
  const Result<v1::AgentsReply> offered = client ? (*client)->agents() : client.error();
  if (!offered) return offered.error();
  const v1::DiscoverRequest request = watch_request(*offered, *options, nullptr, arguments.watch_s);
  if (request.probes().empty()) {
    return Error{.message = "the agents need a request for each thing that users do",
                 .hint = "add --probe JOURNEY=URL"};
  }
  Result<v1::Topology> topology = watch_staging(**client, request, io);
  if (!topology || !topology->journeys().empty()) return topology;
  return Error{.code = Code::not_found,
               .message = "no watched program answers a probe",
               .hint = topology->gaps().empty()
                           ? "check that the probes lead to a host with an agent"
                           : escape_line(topology->gaps(0))};
}

}  // namespace

Exit init_from_staging(const InitArguments& arguments, const v1::Scenario& outline, const Io& io) {
  const Result<v1::Topology> topology = watch_for_init(arguments, outline, io);
  if (!topology) return fail(io, topology.error());
  SeenDrafts drafts(arguments, io);
  Status done = print(io.out, seen_table(*topology, io));
  if (done) done = drafts.write_topology(*topology);
  if (done && arguments.is_local) done = drafts.write_local_configs(*topology, outline);
  if (!done) return fail(io, done.error());
  if (const Exit imported = drafts.write_scenario(); imported != Exit::met) return imported;
  done = drafts.write_days(*topology);
  if (done) done = print(io.out, drafts.summary());
  return done ? Exit::met : fail(io, done.error());
}

std::vector<v1::Drift> watch_for_drift(const ControllerSession& session,
                                       const SessionOptions& options, const v1::Scenario& scenario,
                                       const Io& io) {
  const auto client = ControllerClient::dial(session.address());
  const Result<v1::AgentsReply> offered = client ? (*client)->agents() : client.error();
  const auto allows = [](const v1::AgentStatus& agent) { return agent.hello().discovery(); };
  if (!offered || std::ranges::none_of(offered->agents(), allows)) return {};
  const v1::DiscoverRequest request = watch_request(*offered, options, &scenario, kDriftWatch);
  if (request.probes().empty()) return {};
  const Result<v1::Topology> topology = watch_staging(**client, request, io);
  if (topology) return controller::drift_of(scenario, *topology);
  if (!is_interrupted())
    spdlog::warn("staging was not compared with the scenario: {}",
                 escape_line(topology.error().message));
  return {};
}

}  // namespace chokepoint::cli
