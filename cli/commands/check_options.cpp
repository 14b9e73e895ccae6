// The command line of chokepoint check.
#include "cli/commands/check.h"
#include "cli/commands/commands.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {

Subcommand add_check(CLI::App& app) {
  const auto parsed = std::make_shared<CheckArguments>();
  CheckArguments& arguments = *parsed;
  CLI::App* command = app.add_subcommand("check", "Check files and report every error");
  command->formatter(
      with_examples("  chokepoint check shop.yaml\n"
                    "  chokepoint check shop.yaml --deployment staging.yaml\n"
                    "  chokepoint check gameday/*.yaml\n"
                    "  generate | chokepoint check -\n"));
  command
      ->add_option(
          "FILE", arguments.files,
          "Scenarios, deployments, configurations, sweeps, bundles or plans; - is standard input")
      ->required();
  command->add_option("--deployment", arguments.deployment,
                      "Check this deployment against each scenario");
  command->add_flag("--falsify", arguments.is_falsified,
                    "Simulate the changes in 'falsified_by': each must make its expectation fail");
  command->add_flag("--json", arguments.is_json, "Print all errors and warnings as JSON");
  return {command, [parsed](const Io& io) { return check(*parsed, io); }};
}

}  // namespace chokepoint::cli
