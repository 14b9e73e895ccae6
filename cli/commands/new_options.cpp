// The command line of chokepoint new.
#include "cli/commands/commands.h"
#include "cli/commands/new.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {

Subcommand add_new(CLI::App& app) {
  const auto parsed = std::make_shared<NewArguments>();
  NewArguments& arguments = *parsed;
  CLI::App* command = app.add_subcommand("new", "Write a commented scenario to start from");
  command->formatter(
      with_examples("  chokepoint new shop.yaml\n"
                    "  chokepoint new venue.yaml --from exchange\n"
                    "  chokepoint new | less\n"));
  command->add_option("FILE", arguments.file, "New file; without it, the scenario is printed");
  command
      ->add_option("--from", arguments.from,
                   "Start from a web shop, an exchange or a bridge (shop)")
      ->type_name("KIND")
      ->check(CLI::IsMember({"shop", "exchange", "bridge"}));
  return {command, [parsed](const Io& io) { return new_scenario(*parsed, io); }};
}

}  // namespace chokepoint::cli
