// The command line of chokepoint gameday.
#include <fmt/format.h>

#include <cstdlib>
#include <utility>

#include "cli/commands/commands.h"
#include "cli/commands/shared_options.h"
#include "cli/gameday/commands/gameday.h"
#include "cli/gameday/commands/gameday_accept.h"
#include "cli/gameday/commands/gameday_measure.h"
#include "cli/gameday/commands/gameday_plan.h"
#include "cli/gameday/commands/gameday_run.h"
#include "cli/gameday/commands/gameday_series.h"
#include "cli/gameday/commands/probe_options.h"
#include "cli/terminal/fail.h"
#include "cli/terminal/help.h"
#include "scenarios/model/quantity.h"

namespace chokepoint::cli {
namespace {

struct GameDayRequest {
  GameDayRunArguments run;   // `plan` uses its plan
  MeasureArguments measure;  // it gets the plan of `run`
  AcceptArguments accept;
  std::string budget = "5min";
  std::string pace = "1x";
  std::string duration;
  std::string fail_on = "both";
  bool is_as_written = false;
  SessionOptions session;
  GameDayArguments others;
};

void add_controller(CLI::App& command, SessionOptions& session) {
  v1::ControllerAddress& address = session.controller;
  address.set_address("127.0.0.1:7443");
  command
      .add_option("--setup", session.folder,
                  "Folder from `init`, with the controller's address and certificates (gameday)")
      ->type_name("FOLDER");
  CLI::Option* cluster = command.add_flag("--cluster", session.is_in_cluster,
                                          "Reach the controller of the Helm chart through kubectl");
  command
      .add_option("--chart-namespace", session.chart_namespace,
                  "With --cluster: namespace of the controller (chokepoint)")
      ->type_name("NAME")
      ->needs(cluster);
  // CLI11 would apply the variable even when another subcommand gets the flag.
  const auto option = [&](const char* name, const char* variable, const char* about,
                          std::string* value) {
    if (const char* set = std::getenv(variable); set != nullptr) *value = set;
    command.add_option(name, *value, fmt::format("{}; or ${}", about, variable));
  };
  option("--controller", "CHOKEPOINT_CONTROLLER", "Host and port (127.0.0.1:7443)",
         address.mutable_address());
  option("--authority", "CHOKEPOINT_AUTHORITY", "CA certificate (PEM)",
         address.mutable_authority());
  option("--certificate", "CHOKEPOINT_CERTIFICATE", "Client certificate (PEM)",
         address.mutable_certificate());
  option("--key", "CHOKEPOINT_KEY", "Client private key (PEM)", address.mutable_key());
}

// The flags that say what the staging system is, and how it is guarded.
void add_staging(CLI::App& command, GameDayRequest& request) {
  GameDayPlanArguments& arguments = request.run.plan;
  const auto repeated = [&](const char* name, std::vector<std::string>& values, const char* type,
                            const char* about) {
    return command.add_option(name, values, about)->type_name(type)->allow_extra_args(false);
  };
  command.add_option("--deployment", arguments.deployment,
                     "Deployment file: maps scenario names to hosts (derived from the agents)");
  repeated("--check", arguments.request.checks.aborting, "NAME",
           "Abort when this probe of the controller fails, such as a Prometheus query; repeatable");
  repeated("--invariant", arguments.request.checks.invariants, "NAME",
           "The system FAILS if this probe of the controller fails, also after the recovery");
  SessionOptions& session = request.session;
  add_controller(command, session);
  CLI::Option* local = command
                           .add_flag("--local", session.is_local,
                                     "Start a controller and an agent for this host alone")
                           ->excludes("--cluster");
  repeated("--probe", session.probes, "CAPABILITY=URL",
           "Request that tests a capability; repeatable");
  add_probe_details(command, session.probe_details);
  repeated("--target", session.targets, "COMPONENT=CHOICE",
           "With --local: container, process or port of a component; in a cluster: its workload");
  repeated("--file", session.files, "COMPONENT=PATH",
           "With --local: file of a configuration component; in a cluster: CONFIGMAP/KEY");
  repeated("--reload", session.reloads, "COMPONENT=READER[:SIGNAL]",
           "With --local: component that reloads this file on a signal (HUP)")
      ->needs(local);
  repeated("--calls", session.calls, "COMPONENT=HOST:PORT",
           "With --local or in a cluster: address of an external component");
  repeated("--http", session.http, "COMPONENT", "With --local: this component speaks HTTP/1")
      ->needs(local);
}

// The flags that `plan` and `run` share.
void add_planning(CLI::App& command, GameDayRequest& request, bool& is_json) {
  GameDayPlanArguments& arguments = request.run.plan;
  add_common(command, arguments.file, arguments.request.overrides, arguments.request.seed, is_json);
  add_faults(command, arguments.request.faults);
  command.get_option("--fault")->description(
      "Inject this fault, besides the scheduled ones; repeatable");
  command
      .add_option("--finding", arguments.request.finding,
                  "Play the finding of `search` with this id or number; by default until its rto "
                  "has passed")
      ->type_name("ID")
      ->check([](const std::string& id) { return id.empty() ? "needs an id or number" : ""; });
  add_day(command, arguments.against, arguments.day);
  command
      .add_option("--for", request.duration,
                  "Let the faults last this long; they keep their order and overlaps")
      ->type_name("DURATION");
  command
      .add_option("--variant", arguments.request.variant, "Variant or switch to simulate (base)")
      ->type_name("NAME");
  command.add_option("--pace", request.pace, "Pace; 60x plays one scenario minute per second (1x)");
  command.add_option("--seeds", arguments.request.seeds, "Number of runs for the prediction (10)")
      ->check(CLI::Range(1, 1000));
  command.add_flag("--delete-emptydir-data", arguments.request.deletes_local_data,
                   "In a cluster: also remove pods with local data that the fault does not name");
  add_staging(command, request);
}

void add_plan(CLI::App& gameday, GameDayRequest& request, bool& is_json) {
  CLI::App* command =
      gameday.add_subcommand("plan", "Simulate and list the planned faults; inject nothing");
  command->formatter(with_examples(
      "  chokepoint gameday plan shop.yaml --fault power-cut --for 1min --out plan.json\n"
      "  chokepoint gameday plan shop.yaml --deployment staging.yaml --out plan.json\n",
      {"--fault", "--for", "--variant", "--set", "--deployment", "--out", "--json"}));
  add_planning(*command, request, is_json);
  command->add_flag("--alone", request.run.plan.request.plays_only_chosen,
                    "Leave out the scheduled faults that you did not choose, as `run` does");
  command
      ->add_option("--out", request.run.plan.out,
                   "Also write the plan to this file, for `gameday start`")
      ->type_name("FILE");
}

void add_play(CLI::App& gameday, GameDayRequest& request, bool& is_json) {
  CLI::App* command =
      gameday.add_subcommand("run", "Check, plan and play a game day, and write its results");
  command->formatter(with_examples(
      "  chokepoint gameday run shop.yaml --fault zone-a --for 1min --dry-run\n"
      "  chokepoint gameday run shop.yaml --fault db --local --probe "
      "buy=http://127.0.0.1:8080/buy\n"
      "  chokepoint gameday run shop.yaml --against design-review --junit result.xml\n",
      {"--fault", "--for", "--against", "--dry-run", "--variant", "--local", "--probe",
       "--fail-on"}));
  add_planning(*command, request, is_json);
  command->get_option("--fault")->description(
      "What to inject: a fault of the file, a place or component that is lost, a bad day, or the "
      "number of a finding; repeatable (the scheduled faults)");
  GameDayRunArguments& arguments = request.run;
  command->add_option("--out", arguments.folder, "Folder for the results (records/DATE-FAULT)")
      ->type_name("FOLDER");
  command
      ->add_option("--junit", arguments.junit, "Also write the verdicts to this file, as JUnit XML")
      ->type_name("FILE");
  command
      ->add_option(
          "--fail-on", request.fail_on,
          "Verdicts that set exit code 1 (both: objectives and prediction; worse: regressions)")
      ->check(CLI::IsMember({"objectives", "prediction", "both", "system", "worse"}));
  command->add_flag("--as-written", request.is_as_written,
                    "Do not correct the scenario with measurements of the healthy system");
  command->add_flag("--dry-run", arguments.is_dry_run, "Check and plan; inject nothing");
  CLI::Option* day = command->get_option("--day");
  CLI::Option* against = command->get_option("--against")->excludes("--fault", "--finding");
  against->description("File of bad days; without --day, play all of them as a series");
  against->remove_needs(day);
  command
      ->add_flag("--resume", arguments.resumes,
                 "Continue the last unfinished series, or that of --out")
      ->needs(against)
      ->excludes(day);
  command
      ->add_option("--markdown", arguments.markdown,
                   "Also write the table of a series to this file")
      ->type_name("FILE")
      ->needs(against)
      ->excludes(day);
  const auto for_series = [&](const char* name, const char* type, std::string& value,
                              const char* about) {
    command->add_option(name, value, about)->type_name(type)->needs(against)->excludes(day);
  };
  for_series("--baseline", "FILE", arguments.baseline,
             "Accepted results that a series is compared with (SETUP/baselines/SCENARIO.yaml)");
  for_series("--release", "NAME", arguments.release,
             "Release under test, for the trend, the chat and the metrics");
  for_series("--link", "URL", arguments.link,
             "Where the chat sends people for the results (the path of the report)");
}

void add_accept(CLI::App& gameday, AcceptArguments& arguments) {
  CLI::App* command = gameday.add_subcommand(
      "accept", "Accept what got worse in a series, so that it no longer fails a job");
  command->formatter(with_examples(
      "  chokepoint gameday accept results\n"
      "  chokepoint gameday accept results --day db-slow --baseline baseline.yaml\n"));
  command->add_option("FOLDER", arguments.folder, "Results of a series")->required();
  command->add_option("--day", arguments.days, "Accept only this day; repeatable")
      ->type_name("NAME")
      ->allow_extra_args(false);
  command
      ->add_option("--baseline", arguments.baseline,
                   "File to change (the one that the series used)")
      ->type_name("FILE");
}

void add_measure(CLI::App& gameday, GameDayRequest& request, bool& is_json) {
  CLI::App* command = gameday.add_subcommand(
      "measure", "Play short faults, and write what they show into the scenario");
  command->formatter(with_examples(
      "  chokepoint gameday measure shop.yaml --dry-run\n"
      "  chokepoint gameday measure shop.yaml --local --probe buy=http://127.0.0.1:8080/buy\n",
      {"--dry-run", "--only", "--budget", "--for", "--name", "--out", "--local", "--probe"}));
  MeasureArguments& arguments = request.measure;
  command->add_option("FILE", request.run.plan.file, "Scenario, or files to import")->required();
  command->add_option("--budget", request.budget, "Limit for all faults together (5min)")
      ->type_name("DURATION");
  command
      ->add_option("--for", request.duration,
                   "Longest loss of a copy (5 s more than the rto; 20s to 1min)")
      ->type_name("DURATION");
  command->add_option("--only", arguments.components, "Measure only this component; repeatable")
      ->type_name("COMPONENT")
      ->allow_extra_args(false);
  command
      ->add_option("--variant", request.run.plan.request.variant,
                   "Variant that describes staging (base)")
      ->type_name("NAME");
  command->add_option("--name", arguments.name, "Variant that gets the values (measured)")
      ->type_name("NAME");
  command->add_option("--out", arguments.out, "Write the scenario to this file (FILE)")
      ->type_name("FILE");
  command
      ->add_option("--records", arguments.folder,
                   "Folder for the observations (records/DATE-measure)")
      ->type_name("FOLDER");
  command->add_flag("--dry-run", arguments.is_dry_run, "Show the plan; inject nothing");
  command->add_flag("--json", is_json, "Print the result as JSON");
  add_staging(*command, request);
}

Result<double> duration_of(const char* flag, const std::string& text) {
  const Result<Number> duration = parse_quantity(text, v1::UNIT_DURATION);
  if (duration && duration->value > 0) return duration->value;
  return Error{.message = fmt::format("{} must be a duration above 0, not '{}'", flag, text),
               .hint = fmt::format("write it with its unit: {} 1min", flag)};
}

Status read_pairs(const char* flag, const std::vector<std::string>& values,
                  controller::ClusterChoices::ByName& pairs) {
  for (const std::string& value : values) {
    const std::size_t equals = value.find('=');
    if (equals == std::string::npos || equals == 0 || equals + 1 == value.size())
      return Error{.message = fmt::format("{} '{}' must be NAME=VALUE", flag, value)};
    pairs[value.substr(0, equals)] = value.substr(equals + 1);
  }
  return Ok{};
}

// With --local, and for the probes of a folder's controller, the session reads these flags.
Status read_cluster_choices(const SessionOptions& session, controller::ClusterChoices& choices) {
  if (session.is_local) return Ok{};
  Status read = read_pairs("--target", session.targets, choices.targets);
  if (read) read = read_pairs("--calls", session.calls, choices.calls);
  if (read) read = read_pairs("--file", session.files, choices.files);
  if (read && session.is_in_cluster) read = read_pairs("--probe", session.probes, choices.probes);
  return read;
}

Status read_planning_flags(GameDayRequest& request) {
  GameDayPlanArguments& arguments = request.run.plan;
  if (Status read = read_cluster_choices(request.session, arguments.request.in_cluster); !read)
    return read;
  const Result<double> pace = pace_of(request.pace);
  if (!pace) return pace.error();
  arguments.request.pace = *pace;
  arguments.request.corrects = !request.is_as_written;
  arguments.session = request.session;
  arguments.session.scenario_file = arguments.file;
  if (request.duration.empty()) return Ok{};
  const Result<double> duration = duration_of("--for", request.duration);
  if (!duration) return duration.error();
  arguments.request.duration = *duration;
  return Ok{};
}

Exit run_measure(GameDayRequest& request, const Io& io) {
  if (Status read = read_planning_flags(request); !read) return fail(io, read.error());
  const Result<double> budget = duration_of("--budget", request.budget);
  if (!budget) return fail(io, budget.error());
  MeasureArguments& arguments = request.measure;
  arguments.plan = request.run.plan;
  arguments.budget_s = *budget;
  arguments.longest_s = std::exchange(arguments.plan.request.duration, std::nullopt);
  arguments.plan.request.corrects = false;
  return gameday_measure(arguments, io);
}

bool names_controller(const CLI::App& command, const v1::ControllerAddress& address) {
  return command.count("--controller") > 0 || std::getenv("CHOKEPOINT_CONTROLLER") != nullptr ||
         !address.authority().empty() || !address.certificate().empty();
}

Exit run_gameday(const CLI::App& gameday, GameDayRequest& request, Output output, const Io& io) {
  const CLI::App& command = *gameday.get_subcommands().front();
  const std::string& name = command.get_name();
  if (name == "accept") return gameday_accept(request.accept, io);
  request.session.has_explicit_controller = names_controller(command, request.session.controller);
  request.session.has_explicit_folder = command.count("--setup") > 0;
  request.others.session = request.session;
  request.run.plan.output = request.others.output = output;
  if (name == "plan" || name == "run") {
    if (Status read = read_planning_flags(request); !read) return fail(io, read.error());
    if (Status read = resolve_fault_flag(request.run.plan, io); !read)
      return fail(io, read.error());
    if (const Errors errors = add_faults_of_day(request.run.plan, io); !errors.empty())
      return fail(io, errors);
    if (name == "plan") return gameday_plan(request.run.plan, io);
    request.run.plan.request.plays_only_chosen = true;
    if (request.fail_on == "objectives") request.run.fail_on = FailOn::objectives;
    if (request.fail_on == "prediction") request.run.fail_on = FailOn::prediction;
    if (request.fail_on == "system") request.run.fail_on = FailOn::system;
    const bool is_series = !request.run.plan.against.empty() && request.run.plan.day.empty();
    if (request.fail_on == "worse") request.run.fail_on = FailOn::worse;
    if (request.run.fail_on == FailOn::worse && !is_series)
      return fail(io,
                  Error{.message = "--fail-on worse compares a series with its accepted baseline",
                        .hint = "pass --against FILE without --day, or use --fail-on system"});
    return is_series ? gameday_series(request.run, io) : gameday_run(request.run, io);
  }
  if (name == "measure") return run_measure(request, io);
  if (name == "start") return gameday_start(request.others, io);
  if (name == "watch") return gameday_watch(request.others, io);
  if (name == "abort") return gameday_abort(request.others, io);
  if (name == "stop") return gameday_stop(request.others, io);
  if (name == "lift") return gameday_lift(request.others, io);
  if (name == "list") return gameday_list(request.others, io);
  if (name == "show") return gameday_show(request.others, io);
  if (name == "page") return gameday_page(request.others, io);
  return gameday_agents(request.others, io);
}

}  // namespace

Subcommand add_gameday(CLI::App& app) {
  const auto parsed = std::make_shared<GameDayRequest>();
  GameDayRequest& request = *parsed;
  const auto flags = std::make_shared<OutputFlags>();
  bool& is_json = flags->is_json;
  CLI::App* gameday =
      app.add_subcommand("gameday", "Inject faults into a staging system, and test the prediction");
  gameday->require_subcommand(1);
  gameday->formatter(with_examples(
      "  chokepoint gameday measure shop.yaml\n"
      "  chokepoint gameday run shop.yaml --fault power-cut\n"
      "  chokepoint gameday plan shop.yaml --deployment staging.yaml --out plan.json\n"
      "  chokepoint gameday start plan.json --out records/first\n"
      "  chokepoint gameday list\n"));
  add_measure(*gameday, request, is_json);
  add_play(*gameday, request, is_json);
  add_plan(*gameday, request, is_json);
  add_accept(*gameday, request.accept);
  GameDayArguments& arguments = request.others;
  const auto add = [&](const char* name, const char* about, const char* example = "") {
    CLI::App* command = gameday->add_subcommand(name, about);
    command->formatter(with_examples(
        fmt::format("  chokepoint gameday {}{}\n", name, example),
        {"--out", "--detach", "--reason", "--details", "--json", "--setup", "--cluster"}));
    add_controller(*command, request.session);
    command->add_flag("--json", is_json, "Print only the controller's answer, as JSON");
    return command;
  };
  const auto add_id = [&](CLI::App* command) {
    command->add_option("ID", arguments.id, "Game day ID from `gameday list`")->required();
    return command;
  };
  const auto add_out = [&](CLI::App* command) {
    command
        ->add_option("--out", arguments.folder,
                     "Also write the record, tables and plan to this folder")
        ->type_name("FOLDER");
  };
  CLI::App* start = add("start", "Start a planned game day, and follow it to the end",
                        " plan.json --out records/first");
  start->add_option("PLAN", arguments.plan, "Plan file from `gameday plan --out`")->required();
  start->add_flag("--detach", arguments.is_detached, "Print the ID and exit without waiting");
  add_out(start);
  add_out(add_id(add("watch", "Follow a game day to the end", " ID")));
  CLI::App* abort =
      add_id(add("abort", "Abort a game day and revert its faults", " ID --reason 'wrong zone'"));
  abort->add_option("--reason", arguments.reason, "Reason, for the record");
  CLI::App* stop = add("stop", "Abort all game days, and block new ones until `lift`",
                       " --reason 'real incident'");
  stop->add_option("--reason", arguments.reason, "Reason, for the record");
  add("lift", "Allow game days again after `stop`");
  add("list", "List all game days and their results");
  add_out(add_id(
      add("show", "Show the verdict of a game day, what it hit, and what users saw", " ID")));
  gameday->get_subcommand("show")->get_option("ID")->description(
      "Game day ID from `gameday list`, or the path of its results folder");
  add("agents", "List agents and their allowed targets");
  add("page", "Print a one-time link to the controller's live page, with your rights");
  for (const char* name : {"run", "plan", "start", "watch", "abort", "show"}) {
    gameday->get_subcommand(name)->add_flag("--details", flags->is_detailed,
                                            "Leave nothing out, and add the prediction's tables");
  }
  return {gameday, [gameday, parsed, flags](const Io& io) {
            return run_gameday(*gameday, *parsed, flags->output(), io);
          }};
}

}  // namespace chokepoint::cli
