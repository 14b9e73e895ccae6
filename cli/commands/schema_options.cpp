// The command line of chokepoint schema.
#include "cli/commands/commands.h"
#include "cli/commands/schema.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {

Subcommand add_schema(CLI::App& app) {
  CLI::App* command =
      app.add_subcommand("schema", "Print the JSON Schema of scenarios, for editors");
  command->formatter(with_examples("  chokepoint schema > scenario.schema.json\n"));
  return {command, schema};
}

}  // namespace chokepoint::cli
