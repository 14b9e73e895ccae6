// The command line of chokepoint calibrate.
#include "cli/commands/commands.h"
#include "cli/commands/shared_options.h"
#include "cli/gameday/commands/calibrate.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {

Subcommand add_calibrate(CLI::App& app) {
  const auto parsed = std::make_shared<CalibrateArguments>();
  CalibrateArguments& arguments = *parsed;
  const auto flags = std::make_shared<OutputFlags>();
  CLI::App* command =
      app.add_subcommand("calibrate", "Correct a scenario with what game days measured");
  command->formatter(
      with_examples("  chokepoint calibrate shop.yaml records --out shop.yaml\n"
                    "  chokepoint calibrate zone-loss.yaml records/first \\\n"
                    "    --free components.book.quorum.election.to=1s..6s \\\n"
                    "    --out calibrated.yaml\n",
                    {"--out", "--variant", "--name", "--free", "--json"}));
  command->add_option("SCENARIO", arguments.file, "Scenario that the game days played")->required();
  command
      ->add_option("GAMEDAY", arguments.game_days, "Game days and measurements, or folders of them")
      ->required();
  command
      ->add_option("--free", arguments.free, "Fit only this field, within this range; repeatable")
      ->type_name("PATH=FROM..TO")
      ->allow_extra_args(false);
  command->add_option("--variant", arguments.variant, "Design that learns (the latest learned one)")
      ->type_name("NAME");
  command->add_option("--name", arguments.name, "Name of the new variant (calibrated)");
  command->add_option("--seed", arguments.seed, "First random seed (1)")
      ->check(CLI::Range(0, 1000000000));
  command
      ->add_option("--seeds", arguments.seeds, "Runs before an observation counts as missed (10)")
      ->check(CLI::Range(1, 1000));
  command->add_option("--max-runs", arguments.most_runs, "Work limit of the search, in runs (3000)")
      ->check(CLI::Range(1, 100000000));
  command
      ->add_option("--out", arguments.out,
                   "File for the scenario with the new variant; it can be SCENARIO")
      ->type_name("FILE");
  command->add_flag("--json", flags->is_json, "Print only the result, as JSON");
  return {command, [parsed, flags](const Io& io) {
            parsed->output = flags->output();
            return calibrate(*parsed, io);
          }};
}

}  // namespace chokepoint::cli
