#include "cli/app.h"

#include <spdlog/sinks/stdout_color_sinks.h>
#include <spdlog/spdlog.h>

#include <CLI/CLI.hpp>

#include "base/daemon/log.h"
#include "cli/commands/calibrate.h"
#include "cli/commands/check.h"
#include "cli/commands/compare.h"
#include "cli/commands/explain.h"
#include "cli/commands/export.h"
#include "cli/commands/gameday_options.h"
#include "cli/commands/import.h"
#include "cli/commands/init.h"
#include "cli/commands/new.h"
#include "cli/commands/pki_options.h"
#include "cli/commands/report.h"
#include "cli/commands/run.h"
#include "cli/commands/schema.h"
#include "cli/commands/search.h"
#include "cli/commands/studio.h"
#include "cli/commands/sweep_options.h"
#include "cli/commands/upgrade.h"
#include "cli/commands/year.h"
#include "cli/terminal/complete.h"
#include "cli/terminal/fail.h"
#include "cli/terminal/help.h"
#include "cli/terminal/hidden_alias.h"
#include "cli/terminal/signals.h"

namespace chokepoint::cli {
namespace {

// The arguments of all commands, filled in by CLI11.
struct Request {
  CheckArguments check;
  RunArguments run;
  CompareArguments compare;
  CalibrateArguments calibrate;
  SearchArguments search;
  YearArguments year;
  ReportArguments report;
  StudioArguments studio;
  ExplainArguments explain;
  ExportArguments export_faults;
  NewArguments new_scenario;
  ImportArguments import;
  InitArguments init;
  UpgradeArguments upgrade;
  SweepRequest sweep;
  GameDayRequest gameday;
  PkiArguments pki;
  bool is_json = false;
  bool is_detailed = false;
  bool is_quiet = false;
};

void add_check(CLI::App& app, CheckArguments& arguments) {
  CLI::App* command = app.add_subcommand("check", "Check scenarios and report every error");
  command->formatter(
      with_examples("  chokepoint check outage.yaml\n"
                    "  chokepoint check scenarios/library/*/*.yaml\n"
                    "  generate | chokepoint check -\n"));
  command->add_option("FILE", arguments.files, "Scenarios; - is standard input")->required();
  command->add_option("--deployment", arguments.deployment,
                      "Check this deployment against each scenario");
  command->add_flag("--falsify", arguments.is_falsified,
                    "Simulate the changes in 'falsified_by': each must make its expectation fail");
  command->add_flag("--json", arguments.is_json, "Print all errors and remarks as JSON");
}

void add_details(CLI::App& command, bool& is_detailed) {
  command.add_flag("--details", is_detailed, "Show events, measures and expectations in tables");
}

void add_run(CLI::App& app, Request& request) {
  CLI::App* command = app.add_subcommand("run", "Simulate a scenario and show the result");
  command->formatter(
      with_examples("  chokepoint run shop.yaml --fault zone-lost\n"
                    "  chokepoint run shop.yaml --fault zone-lost --variant three-zones\n"
                    "  chokepoint run shop.yaml --fault zone-lost --set faults.zone-lost.for=1h\n"
                    "  chokepoint run shop.yaml --fault zone-lost --json | jq .measures\n"));
  RunArguments& arguments = request.run;
  add_common(*command, arguments.file, arguments.overrides, arguments.seed, request.is_json);
  command->add_option("--variant", arguments.variant, "Variant to simulate (base)")
      ->type_name("NAME");
  command
      ->add_option("--fault-seed", arguments.fault_seed,
                   "Seed for placements and failures (--seed)")
      ->type_name("SEED")
      ->check(CLI::NonNegativeNumber);
  add_hidden_alias(*command, "--circumstances-of", "--fault-seed");
  add_faults(*command, arguments.faults);
  add_details(*command, request.is_detailed);
  command->add_flag("--at-random", arguments.at_random,
                    "Faults with 'every' happen at random times, again and again");
  CLI::Option* seeds = command->add_option("--seeds", arguments.seeds,
                                           "Number of runs, each with the next seed (1)");
  seeds->check(CLI::Range(1, 100000));
  command->add_flag("--exact", arguments.exact,
                    "Simulate each request by itself; slow, for checks of the simulator");
  command->add_option("--out", arguments.folder, "Also write record and tables there")
      ->type_name("FOLDER")
      ->excludes(seeds);
}

void add_compare(CLI::App& app, Request& request) {
  CLI::App* command =
      app.add_subcommand("compare", "Compare designs, or a prediction with a game day");
  command->formatter(
      with_examples("  chokepoint compare shop.yaml --fault zone-lost\n"
                    "  chokepoint compare shop.yaml --variant base --variant three-zones\n"
                    "  chokepoint compare plan.json records/first\n"));
  CompareArguments& arguments = request.compare;
  add_common(*command, arguments.file, arguments.overrides, arguments.seed, request.is_json);
  add_faults(*command, arguments.faults);
  add_details(*command, request.is_detailed);
  command->add_option("GAMEDAY", arguments.game_day,
                      "Record or folder of a game day; FILE is then a plan, a simulated run's "
                      "record, or a folder with one of them");
  command
      ->add_option("--variant", arguments.variants,
                   "Variants to compare; the first is the baseline (base and all variants)")
      ->type_name("NAME")
      ->allow_extra_args(false);
}

void add_calibrate(CLI::App& app, Request& request) {
  CLI::App* command =
      app.add_subcommand("calibrate", "Fit scenario parameters to recorded game days");
  command->formatter(
      with_examples("  chokepoint calibrate zone-loss.yaml records/first \\\n"
                    "    --free components.book.quorum.election.to=1s..6s \\\n"
                    "    --out calibrated.yaml\n"));
  CalibrateArguments& arguments = request.calibrate;
  command->add_option("SCENARIO", arguments.file, "The scenario")->required();
  command->add_option("GAMEDAY", arguments.game_days, "Records or folders of game days")
      ->required();
  command->add_option("--free", arguments.free, "Parameter to fit, with its range; repeatable")
      ->type_name("PATH=FROM..TO")
      ->required()
      ->allow_extra_args(false);
  command
      ->add_option("--variant", arguments.variant, "Variant to copy (that of the records, or base)")
      ->type_name("NAME");
  command->add_option("--name", arguments.name, "Name of the new variant (calibrated)");
  command->add_option("--seed", arguments.seed, "First random seed (1)")
      ->check(CLI::Range(0, 1000000000));
  command->add_option("--seeds", arguments.seeds, "Runs per parameter set (10)")
      ->check(CLI::Range(1, 1000));
  command->add_option("--out", arguments.out, "File for the scenario with the new variant")
      ->type_name("FILE");
  command->add_flag("--json", request.is_json, "Print only the result, as JSON");
}

void add_search(CLI::App& app, Request& request) {
  CLI::App* command = app.add_subcommand(
      "search", "Find the smallest sets of failures that take a capability down");
  command->formatter(
      with_examples("  chokepoint search shop.yaml\n"
                    "  chokepoint search shop.yaml --variant base --variant three-zones\n"
                    "  chokepoint search shop.yaml --capability buy --max-failures 3\n"));
  SearchArguments& arguments = request.search;
  add_common(*command, arguments.file, arguments.overrides, arguments.seed, request.is_json);
  command->add_option("--variant", arguments.variants, "Variant to search; repeatable (base)")
      ->type_name("NAME")
      ->allow_extra_args(false);
  command
      ->add_option("--capability", arguments.capabilities, "Capability to search; repeatable (all)")
      ->type_name("NAME")
      ->allow_extra_args(false);
  command->add_option("--without", arguments.without, "Failure to exclude; repeatable")
      ->type_name("NAME")
      ->allow_extra_args(false);
  command->add_option("--max-failures", arguments.max_failures, "Maximum failures per set (2)")
      ->check(CLI::Range(1, 8));
  command->add_option("--min-outage", arguments.min_outage, "Ignore outages up to this long (1min)")
      ->type_name("DURATION");
  command->add_option("--seeds", arguments.seeds, "Runs per set (1)")->check(CLI::Range(1, 1000));
  command
      ->add_option("--max-runs", arguments.max_runs,
                   "Maximum number of simulated runs (fewer for larger designs)")
      ->check(CLI::PositiveNumber);
  add_hidden_alias(*command, "--most", "--max-failures");
  add_hidden_alias(*command, "--let-pass", "--min-outage");
  add_hidden_alias(*command, "--most-runs", "--max-runs");
}

void add_year(CLI::App& app, Request& request) {
  CLI::App* command = app.add_subcommand(
      "year", "Estimate availability, error budget and cost per year, with their causes");
  command->formatter(
      with_examples("  chokepoint year shop.yaml\n"
                    "  chokepoint year shop.yaml --variant base --variant two-providers\n"
                    "  chokepoint year shop.yaml --set faults.payment-down.every=30d\n"));
  YearArguments& arguments = request.year;
  add_common(*command, arguments.file, arguments.overrides, arguments.seed, request.is_json);
  command
      ->add_option("--variant", arguments.variants, "Variant; repeatable (base and all variants)")
      ->type_name("NAME")
      ->allow_extra_args(false);
  command->add_option("--seeds", arguments.seeds, "Runs per fault (5)")->check(CLI::Range(1, 1000));
}

void add_report(CLI::App& app, ReportArguments& arguments) {
  CLI::App* command = app.add_subcommand("report", "Write a page that explains results to others");
  command->formatter(
      with_examples("  chokepoint report shop.yaml -o shop.html\n"
                    "  chokepoint report shop.yaml --fault zone-lost\n"
                    "  chokepoint report records/first runs/late search.json\n"));
  command
      ->add_option("WHAT", arguments.inputs,
                   "Scenarios to simulate; folders of runs, game days and sweeps; output of --json")
      ->required();
  command->add_option("-o,--out", arguments.out, "The page (report.html)")->type_name("FILE");
  command->add_option("--title", arguments.title, "Title (the name of the scenario)");
  command
      ->add_option("--variant", arguments.variants,
                   "Variant to simulate; repeatable (base and all variants)")
      ->type_name("NAME")
      ->allow_extra_args(false);
  command->add_option("--seed", arguments.seed, "Random seed (1)")->check(CLI::NonNegativeNumber);
  add_faults(*command, arguments.faults);
}

void add_studio(CLI::App& app, StudioArguments& arguments) {
  CLI::App* command =
      app.add_subcommand("studio", "Edit a scenario in the browser and see at once what it does");
  command->formatter(with_examples("  chokepoint studio shop.yaml\n"));
  command->add_option("FILE", arguments.file, "The scenario")->required();
  command->add_option("--port", arguments.port, "Port on this machine (a free one)")
      ->check(CLI::Range(1, 65535));
}

void add_export(CLI::App& app, ExportArguments& arguments) {
  CLI::App* command =
      app.add_subcommand("export", "Write the faults for Chaos Mesh, AWS FIS or Istio");
  command->formatter(with_examples(
      "  chokepoint export shop.yaml --fault payment-slow --as istio\n"
      "  kubectl get deploy,sts,svc,cm,hpa,ing,pods,nodes -A -o json > cluster.json\n"
      "  chokepoint export shop.yaml --as chaos-mesh --cluster cluster.json -o faults.yaml\n"
      "  chokepoint export shop.yaml --as aws-fis --name zone-a=eu-west-1a\n"));
  using controller::ChaosTool;
  controller::ExportOptions& options = arguments.options;
  command->add_option("FILE", arguments.file, "Scenario; - is standard input")->required();
  command->add_option("--as", options.tool, "chaos-mesh, aws-fis or istio")
      ->type_name("TOOL")
      ->required()
      ->transform(CLI::CheckedTransformer(
                      std::map<std::string, ChaosTool>{{"chaos-mesh", ChaosTool::chaos_mesh},
                                                       {"aws-fis", ChaosTool::aws_fis},
                                                       {"istio", ChaosTool::istio}})
                      .description(""));
  add_faults(*command, arguments.faults);
  command->add_option("--variant", arguments.variant, "Variant (base)")->type_name("NAME");
  add_overrides(*command, arguments.overrides);
  add_seed(*command, arguments.seed);
  command
      ->add_option("--cluster", arguments.cluster,
                   "Output of `kubectl get ... -o json`: it has labels, namespaces and ports")
      ->type_name("FILE");
  command
      ->add_option("--name", arguments.names,
                   "Name of a component or place there, if it is another one; repeatable")
      ->type_name("NAME=THERE[:PORT]")
      ->allow_extra_args(false);
  command
      ->add_option("--label", options.label,
                   "Label or tag that contains the name of the component (app)")
      ->type_name("KEY");
  command->add_option("--namespace", options.in, "Namespace of the pods")->type_name("NAME");
  command->add_option("--role", options.role, "For AWS FIS: role of the experiment")
      ->type_name("ARN");
  command->add_option("-o,--out", arguments.out, "Write to this file")->type_name("FILE");
}

void add_init(CLI::App& app, InitArguments& arguments) {
  CLI::App* command = app.add_subcommand("init", "Draft the files of a first game day");
  command->formatter(
      with_examples("  chokepoint init shop.yaml                     # on a staging host\n"
                    "  kubectl get deploy,sts,svc,cm,hpa,ing,pods,nodes -A -o json > cluster.json\n"
                    "  chokepoint init shop.yaml --cluster cluster.json\n"));
  command->add_option("FILE", arguments.file, "Scenario")->required();
  command
      ->add_option(
          "--cluster", arguments.cluster,
          "Find the components in this output of `kubectl get ... -o json`, not on this host")
      ->type_name("FILE");
  command->add_option("--namespace", arguments.in_namespace, "Look only in this namespace")
      ->type_name("NAME")
      ->needs("--cluster");
  command
      ->add_option("--target", arguments.targets,
                   "Choose where several things match a component; repeatable")
      ->type_name("COMPONENT=CHOICE")
      ->allow_extra_args(false);
  command->add_option("--out", arguments.folder, "Write the files there (gameday)")
      ->type_name("FOLDER");
}

void add_explain(CLI::App& app, ExplainArguments& arguments) {
  CLI::App* command =
      app.add_subcommand("explain", "Explain a field or a measure, and its value in a file");
  command->formatter(
      with_examples("  chokepoint explain components.web.timeout\n"
                    "  chokepoint explain shop.yaml components.web\n"
                    "  chokepoint explain --all > reference.md\n"));
  command->add_option("WORDS", arguments.words, "[FILE] PATH")->expected(0, 2);
  command->add_flag("--all", arguments.is_all, "Print the whole reference, in Markdown");
}

void add_schema(CLI::App& app) {
  CLI::App* command =
      app.add_subcommand("schema", "Print the JSON Schema of scenarios, for editors");
  command->formatter(with_examples("  chokepoint schema > scenario.schema.json\n"));
}

void add_new(CLI::App& app, NewArguments& arguments) {
  CLI::App* command = app.add_subcommand("new", "Write a commented scenario to start from");
  command->formatter(
      with_examples("  chokepoint new outage.yaml\n"
                    "  chokepoint new | less\n"));
  command->add_option("FILE", arguments.file, "New file; without it, the scenario is printed");
}

void add_import(CLI::App& app, ImportArguments& arguments) {
  CLI::App* command =
      app.add_subcommand("import", "Draft a scenario from traces, manifests, metrics or a diagram");
  command->formatter(
      with_examples("  echo 'users -> web -> postgres' | chokepoint import - --out shop.yaml\n"
                    "  chokepoint import traces.json --out shop.yaml\n"
                    "  kubectl get deploy,sts,svc,cm,hpa,ing,pods,nodes -A -o json | \\\n"
                    "    chokepoint import traces.json - --out shop.yaml\n"
                    "  docker compose config | chokepoint import -\n"));
  command
      ->add_option(
          "FILES", arguments.files,
          "Traces (OTLP, Jaeger, Zipkin), Kubernetes objects, a Compose file, service graphs, "
          "diagrams; - is standard input")
      ->required();
  command
      ->add_option("-o,--out", arguments.out,
                   "File for the scenario; an earlier draft is updated and keeps your changes")
      ->type_name("FILE");
  command->add_option("--name", arguments.name, "Name of the scenario (that of the file)");
}

void add_upgrade(CLI::App& app, UpgradeArguments& arguments) {
  CLI::App* command = app.add_subcommand("upgrade", "Convert a file or results of version 0.1");
  command->formatter(with_examples("  chokepoint upgrade old/shop.yaml --out shop.yaml\n"));
  command
      ->add_option("OLD", arguments.input, "Scenario, sweep, deployment, configuration or result")
      ->required();
  command->add_option("-o,--out", arguments.out, "New file or folder")
      ->type_name("NEW")
      ->required();
  command->add_option("--scenario", arguments.scenario, "Old scenario of a deployment or sweep")
      ->type_name("FILE");
}

// The title for all commands since the last group.
void group(CLI::App& app, const std::string& title) {
  const std::string none = CLI::App().get_group();
  for (CLI::App* command : app.get_subcommands([](CLI::App*) { return true; })) {
    if (command->get_group() == none) command->group(title);
  }
}

void describe(CLI::App& app, Request& request) {
  app.formatter(
      with_examples("  chokepoint new shop.yaml       write a scenario to start from\n"
                    "  chokepoint run shop.yaml       see what its faults do to users\n"
                    "  chokepoint search shop.yaml    find its single points of failure\n"
                    "  chokepoint studio shop.yaml    change it in a browser\n"));
  app.set_version_flag("--version", "chokepoint " CHOKEPOINT_VERSION);
  app.set_help_all_flag("--help-all", "Help for all commands");
  app.add_flag("-q,--quiet", request.is_quiet, "Print only results and errors");
  app.require_subcommand(1);
  app.fallthrough();  // --quiet may also follow the command
  add_new(app, request.new_scenario);
  add_import(app, request.import);
  add_check(app, request.check);
  add_explain(app, request.explain);
  add_schema(app);
  add_upgrade(app, request.upgrade);
  group(app, "Scenarios");
  add_run(app, request);
  add_search(app, request);
  add_year(app, request);
  add_compare(app, request);
  add_sweep(app, request.sweep, request.is_json);
  add_studio(app, request.studio);
  add_report(app, request.report);
  group(app, "Simulations");
  add_init(app, request.init);
  add_gameday(app, request.gameday, request.is_json);
  add_calibrate(app, request);
  add_export(app, request.export_faults);
  add_pki(app, request.pki);
  group(app, "Game days");
  app.footer(
      "Exit codes: 0 met, 1 missed, 2 invalid input, 3 aborted, 4 not reverted, 130 interrupted.");
}

void set_up_log(const Request& request, const Io& io) {
  const auto mode =
      colour_for(io.err) == Colour::always ? spdlog::color_mode::always : spdlog::color_mode::never;
  const auto logger = std::make_shared<spdlog::logger>(
      "chokepoint", std::make_shared<spdlog::sinks::stderr_color_sink_mt>(mode));
  logger->set_level(request.is_quiet ? spdlog::level::err : spdlog::level::info);
  spdlog::set_default_logger(logger);
  set_log_pattern("%^%l%$: %v");
}

Exit dispatch(const CLI::App& app, Request& request, const Io& io) {
  const Output output = request.is_json ? Output::json : Output::text;
  request.calibrate.output = output;
  const bool is_detailed = request.is_detailed && !request.is_json;
  request.run.output = request.compare.output = is_detailed ? Output::details : output;
  request.search.output = request.year.output = output;
  const CLI::App& command = *app.get_subcommands().front();
  const std::string name = command.get_name();
  if (name == "check") return check(request.check, io);
  if (name == "run") return run(request.run, io);
  if (name == "compare") return compare(request.compare, io);
  if (name == "calibrate") return calibrate(request.calibrate, io);
  if (name == "search") return search(request.search, io);
  if (name == "year") return year(request.year, io);
  if (name == "report") return report(request.report, io);
  if (name == "studio") return studio(request.studio, io);
  if (name == "explain") return explain(request.explain, io);
  if (name == "export") return export_faults(request.export_faults, io);
  if (name == "init") return init(request.init, io);
  if (name == "schema") return schema(io);
  if (name == "import") return import_system(request.import, io);
  if (name == "upgrade") return upgrade_files(request.upgrade, io);
  if (name == "pki") return pki(request.pki, io);
  if (name == "sweep") return run_sweep(command, request.sweep, output, io);
  if (name == "gameday") return run_gameday(command, request.gameday, output, io);
  return new_scenario(request.new_scenario, io);
}

// CLI11 throws for help, for the version and for every mistake; here that becomes an exit code.
Exit refuse(const CLI::App& app, const CLI::ParseError& error, const Io& io) {
  const bool is_asked_for = error.get_exit_code() == static_cast<int>(CLI::ExitCodes::Success);
  if (!is_asked_for) return fail(io, usage_error(app, error));
  std::ostringstream text;
  std::ostringstream none;
  app.exit(error, text, none);
  if (Status printed = print(io.out, text.str()); !printed) return fail(io, printed.error());
  return Exit::met;
}

Exit offer(const CLI::App& app, const std::vector<std::string>& words, const Io& io) {
  std::string text;
  for (const Offer& offer : complete(app, words, io)) {
    text += fmt::format("{}\t{}\n", offer.word, offer.about);
  }
  if (Status printed = print(io.out, text); !printed) return fail(io, printed.error());
  return Exit::met;
}

}  // namespace

int run_app(int argc, const char* const* argv, const Io& io) {
  handle_signals();
  CLI::App app(
      "Predicts outages: which single point of failure takes the system down, for how long, and "
      "which change would help.",
      "chokepoint");
  Request request;
  describe(app, request);
  // Asked by the shell, not by people; the words after it are not for this command.
  if (argc > 1 && std::string_view(argv[1]) == "complete") {
    return static_cast<int>(offer(app, {argv + 2, argv + argc}, io));
  }
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return static_cast<int>(refuse(app, error, io));
  }
  set_up_log(request, io);
  return static_cast<int>(dispatch(app, request, io));
}

}  // namespace chokepoint::cli
