// The command line of chokepoint upgrade.
#include "cli/commands/commands.h"
#include "cli/commands/upgrade.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {

Subcommand add_upgrade(CLI::App& app) {
  const auto parsed = std::make_shared<UpgradeArguments>();
  UpgradeArguments& arguments = *parsed;
  CLI::App* command =
      app.add_subcommand("upgrade", "Convert a file or a results folder of version 0.1");
  command->formatter(with_examples("  chokepoint upgrade old/shop.yaml --out shop.yaml\n"));
  command
      ->add_option("OLD", arguments.input, "Scenario, sweep, deployment, configuration or result")
      ->required();
  command->add_option("-o,--out", arguments.out, "New file or folder")
      ->type_name("NEW")
      ->required();
  command->add_option("--scenario", arguments.scenario, "Old scenario of a deployment or sweep")
      ->type_name("FILE");
  return {command, [parsed](const Io& io) { return upgrade_files(*parsed, io); }};
}

}  // namespace chokepoint::cli
