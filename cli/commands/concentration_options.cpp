// The command line of chokepoint concentration.
#include "cli/commands/commands.h"
#include "cli/commands/concentration.h"
#include "cli/commands/shared_options.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {

Subcommand add_concentration(CLI::App& app) {
  const auto parsed = std::make_shared<ConcentrationArguments>();
  ConcentrationArguments& arguments = *parsed;
  CLI::App* command =
      app.add_subcommand("concentration", "Show how many of your systems depend on each provider");
  command->formatter(
      with_examples("  chokepoint concentration many-venues\n"
                    "  chokepoint concentration many-venues --provider cloud-a\n"
                    "  chokepoint concentration services/*.yaml ../shop --out concentration.html\n",
                    {"--provider", "--by", "--variant", "--all", "--out", "--csv", "--json"}));
  command
      ->add_option("FILE", arguments.inputs,
                   "Scenarios, names from the library, or folders of systems")
      ->required();
  command->add_option("--by", arguments.by, "What counts as a system (capability for one FILE)")
      ->check(CLI::IsMember({"capability", "file"}));
  command->add_option("--variant", arguments.variant, "Variant of each design that has it (base)")
      ->type_name("NAME");
  add_overrides(*command, arguments.overrides);
  add_seed(*command, arguments.seed);
  CLI::Option* provider =
      command->add_option("--provider", arguments.provider, "Show what it does to each system")
          ->type_name("NAME");
  command->add_flag("--all", arguments.shows_all, "Show all providers, or all commands of one");
  CLI::Option* json = command->add_flag("--json", arguments.is_json, "Print the result as JSON")
                          ->excludes(provider);
  command->add_flag("--csv", arguments.is_csv, "Print one row for each provider and system")
      ->excludes(provider, json);
  command
      ->add_option("-o,--out", arguments.out,
                   "Also write a page with the matrix, or a .csv or .json file")
      ->type_name("FILE");
  return {command, [parsed](const Io& io) { return concentration(*parsed, io); }};
}

}  // namespace chokepoint::cli
