// The command line of chokepoint gameday.
#include <fmt/format.h>

#include <cstdlib>

#include "cli/commands/commands.h"
#include "cli/commands/gameday.h"
#include "cli/commands/gameday_plan.h"
#include "cli/commands/shared_options.h"
#include "cli/terminal/fail.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {
namespace {

struct GameDayRequest {
  GameDayPlanArguments plan;
  std::string pace = "1x";
  GameDayArguments others;
};

void add_controller(CLI::App& command, v1::ControllerAddress& address) {
  address.set_address("127.0.0.1:7443");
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

void add_plan(CLI::App& gameday, GameDayRequest& request, bool& is_json) {
  CLI::App* command =
      gameday.add_subcommand("plan", "Simulate and list the planned faults; inject nothing");
  command->formatter(
      with_examples("  chokepoint gameday plan scenarios/library/gamedays/zone-loss.yaml \\\n"
                    "    --deployment scenarios/deployments/mini-exchange.yaml --out plan.json\n"));
  GameDayPlanArguments& arguments = request.plan;
  add_common(*command, arguments.file, arguments.overrides, arguments.seed, is_json);
  add_faults(*command, arguments.faults);
  command
      ->add_option("--deployment", arguments.deployment,
                   "Deployment file: maps scenario names to hosts")
      ->required();
  command->add_option("--variant", arguments.variant, "Variant to simulate (base)")
      ->type_name("NAME");
  command->add_option("--pace", request.pace,
                      "Pace; 60x plays one scenario minute per second (1x)");
  command->add_option("--seeds", arguments.seeds, "Number of runs for the prediction (10)")
      ->check(CLI::Range(1, 1000));
  command
      ->add_option("--out", arguments.out, "Also write the plan to this file, for `gameday start`")
      ->type_name("FILE");
}

Exit run_gameday(const CLI::App& gameday, GameDayRequest& request, Output output, const Io& io) {
  const std::string name = gameday.get_subcommands().front()->get_name();
  request.plan.output = request.others.output = output;
  if (name == "plan") {
    const Result<double> pace = pace_of(request.pace);
    if (!pace) return fail(io, pace.error());
    request.plan.pace = *pace;
    return gameday_plan(request.plan, io);
  }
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
  CLI::App* gameday = app.add_subcommand("gameday", "Play a scenario on a staging system");
  gameday->require_subcommand(1);
  gameday->formatter(with_examples(
      "  chokepoint gameday plan outage.yaml --deployment staging.yaml --out plan.json\n"
      "  chokepoint gameday start plan.json --out records/first\n"
      "  chokepoint gameday list\n"));
  add_plan(*gameday, request, is_json);
  GameDayArguments& arguments = request.others;
  const auto add = [&](const char* name, const char* about) {
    CLI::App* command = gameday->add_subcommand(name, about);
    add_controller(*command, arguments.controller);
    command->add_flag("--json", is_json, "Print only the controller's answer, as JSON");
    return command;
  };
  const auto add_id = [&](CLI::App* command) {
    command->add_option("ID", arguments.id, "Game day ID from `gameday list`")->required();
    return command;
  };
  const auto add_out = [&](CLI::App* command) {
    command->add_option("--out", arguments.folder, "Also write record, tables and plan there")
        ->type_name("FOLDER");
  };
  CLI::App* start = add("start", "Start a game day and follow it to the end");
  start->add_option("PLAN", arguments.plan, "Plan file from `gameday plan --out`")->required();
  start->add_flag("--detach", arguments.is_detached, "Print the ID and exit without waiting");
  add_out(start);
  add_out(add_id(add("watch", "Follow a game day to the end")));
  CLI::App* abort = add_id(add("abort", "Abort a game day and revert its faults"));
  abort->add_option("--reason", arguments.reason, "Reason, for the record");
  CLI::App* stop = add("stop", "Abort all game days and block new ones");
  stop->add_option("--reason", arguments.reason, "Reason, for the record");
  add("lift", "Allow game days again after `stop`");
  add("list", "List all game days and their results");
  add_out(add_id(add("show", "Compare a game day with its prediction")));
  add("agents", "List agents and their allowed targets");
  add("page", "Print a link that opens the controller's live page with your rights, once");
  return {gameday, [gameday, parsed, flags](const Io& io) {
            return run_gameday(*gameday, *parsed, flags->output(), io);
          }};
}

}  // namespace chokepoint::cli
