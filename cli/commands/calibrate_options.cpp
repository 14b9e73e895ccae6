// The command line of chokepoint calibrate.
#include "cli/commands/calibrate.h"
#include "cli/commands/commands.h"
#include "cli/commands/shared_options.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {

Subcommand add_calibrate(CLI::App& app) {
  const auto parsed = std::make_shared<CalibrateArguments>();
  CalibrateArguments& arguments = *parsed;
  const auto flags = std::make_shared<OutputFlags>();
  CLI::App* command =
      app.add_subcommand("calibrate", "Fit scenario parameters to recorded game days");
  command->formatter(
      with_examples("  chokepoint calibrate shop.yaml records --out shop.yaml\n"
                    "  chokepoint calibrate zone-loss.yaml records/first \\\n"
                    "    --free components.book.quorum.election.to=1s..6s \\\n"
                    "    --out calibrated.yaml\n"));
  command->add_option("SCENARIO", arguments.file, "The scenario")->required();
  command->add_option("GAMEDAY", arguments.game_days, "Records or folders of game days")
      ->required();
  command->add_option("--free", arguments.free, "Parameter to fit, with its range; repeatable")
      ->type_name("PATH=FROM..TO")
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
  command->add_flag("--json", flags->is_json, "Print only the result, as JSON");
  return {command, [parsed, flags](const Io& io) {
            parsed->output = flags->output();
            return calibrate(*parsed, io);
          }};
}

}  // namespace chokepoint::cli
