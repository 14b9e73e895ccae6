// The command line of chokepoint report.
#include "cli/commands/commands.h"
#include "cli/commands/report.h"
#include "cli/commands/shared_options.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {

Subcommand add_report(CLI::App& app) {
  const auto parsed = std::make_shared<ReportArguments>();
  ReportArguments& arguments = *parsed;
  CLI::App* command =
      app.add_subcommand("report", "Write an HTML report of a design or of stored results");
  command->formatter(
      with_examples("  chokepoint report .\n"
                    "  chokepoint report shop.yaml -o shop.html\n"
                    "  chokepoint report shop.yaml --fault power-cut\n"
                    "  chokepoint report shop.yaml --year --outages\n"
                    "  chokepoint report records/first runs/late search.json\n",
                    {"--out", "--title", "--variant", "--fault", "--against", "--remedies",
                     "--year", "--outages"}));
  command
      ->add_option("WHAT", arguments.inputs,
                   "Scenarios; files or folders to import; folders of runs, game days and sweeps; "
                   "output of --json")
      ->required();
  command->add_option("-o,--out", arguments.out, "File for the report (report.html)")
      ->type_name("FILE");
  command->add_option("--title", arguments.title,
                      "Heading of the page; further lines are its introduction");
  command
      ->add_option("--variant", arguments.variants,
                   "Variant to simulate; repeatable (base and all variants)")
      ->type_name("NAME")
      ->allow_extra_args(false);
  command->add_option("--seed", arguments.seed, "Random seed (1)")->check(CLI::NonNegativeNumber);
  command->add_flag("--year", arguments.has_year, "Add the expected year of recurring faults");
  command->add_flag("--outages", arguments.has_outages, "Add replays of real outages");
  command->add_flag("--remedies", arguments.prices_remedies,
                    "Show the best remedy for each large risk of the register");
  add_faults(*command, arguments.faults);
  command
      ->add_flag("--all-reviews", arguments.reviews_all,
                 "With --against, review each design and not only the first")
      ->needs(add_against(*command, arguments.against));
  command->add_flag("--details", arguments.seeks_all_limits,
                    "Find the limits of all assumed and open values");
  return {command, [parsed](const Io& io) { return report(*parsed, io); }};
}

}  // namespace chokepoint::cli
