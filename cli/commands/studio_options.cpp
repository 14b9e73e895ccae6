// The command line of chokepoint studio.
#include "cli/commands/commands.h"
#include "cli/commands/studio.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {

Subcommand add_studio(CLI::App& app) {
  const auto parsed = std::make_shared<StudioArguments>();
  StudioArguments& arguments = *parsed;
  CLI::App* command =
      app.add_subcommand("studio", "Edit a scenario in the browser, next to its results");
  command->formatter(with_examples(
      "  chokepoint studio shop.yaml\n  chokepoint studio may-2026\n  chokepoint studio .\n"));
  command->add_option("FILE", arguments.file,
                      "Scenario, new .yaml file, name in the library, or file or folder to import");
  command->add_option("--port", arguments.port, "Port on this machine (a free one)")
      ->check(CLI::Range(1, 65535));
  return {command, [parsed](const Io& io) { return studio(*parsed, io); }};
}

}  // namespace chokepoint::cli
