// The command line of chokepoint year.
#include "cli/commands/commands.h"
#include "cli/commands/shared_options.h"
#include "cli/commands/year.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {

Subcommand add_year(CLI::App& app) {
  const auto parsed = std::make_shared<YearArguments>();
  YearArguments& arguments = *parsed;
  const auto flags = std::make_shared<OutputFlags>();
  CLI::App* command = app.add_subcommand(
      "year", "Print the risk register: availability, yearly loss, and its causes");
  command->formatter(
      with_examples("  chokepoint year first\n"
                    "  chokepoint year first --against design-review\n"
                    "  chokepoint year first --variant base --variant standby\n"
                    "  chokepoint year first --set faults.payment-down.every=30d\n",
                    {"--against", "--all", "--variant", "--set", "--seeds", "--json"}));
  add_common(*command, arguments.file, arguments.overrides, arguments.seed, flags->is_json);
  CLI::Option* against = add_against(*command, arguments.against);
  against->description(
      "Count these bad days instead of the file's faults (design-review, if no fault has 'every')");
  command->add_flag("--all", arguments.shows_all, "List every risk");
  command
      ->add_option("--variant", arguments.variants,
                   "Variant to simulate; repeatable (base; with its own faults, all variants too)")
      ->type_name("NAME")
      ->allow_extra_args(false);
  command
      ->add_option("--seeds", arguments.seeds,
                   "Amount of simulation; more narrows the confidence interval (5)")
      ->check(CLI::Range(1, 1000))
      ->excludes(against);
  return {command, [parsed, flags](const Io& io) {
            parsed->output = flags->output();
            return year(*parsed, io);
          }};
}

}  // namespace chokepoint::cli
