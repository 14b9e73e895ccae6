// The command line of chokepoint check.
#include "cli/commands/check.h"
#include "cli/commands/commands.h"
#include "cli/gameday/cluster/cluster_link.h"
#include "cli/gameday/commands/check_cluster.h"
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
                    "  chokepoint check --cluster --namespace staging\n"
                    "  generate | chokepoint check -\n",
                    {"--deployment", "--falsify", "--json", "--cluster", "--namespace"}));
  CLI::Option* files = command->add_option(
      "FILE", arguments.files,
      "Scenarios, deployments, configurations, sweeps, bundles or plans; - is standard input");
  command->add_option("--deployment", arguments.deployment,
                      "Check this deployment against each scenario");
  command->add_flag("--falsify", arguments.is_falsified,
                    "Simulate the changes in 'falsified_by': each must make its expectation fail");
  command->add_flag("--json", arguments.is_json, "Print all errors and warnings as JSON");
  CLI::Option* cluster =
      command
          ->add_flag("--cluster", arguments.checks_cluster,
                     "Instead of files: what cannot work in the cluster of kubectl")
          ->excludes(files, "--deployment", "--falsify", "--json");
  command
      ->add_option("--namespace", arguments.namespaces,
                   "With --cluster: namespace for faults; repeatable")
      ->type_name("NAME")
      ->allow_extra_args(false)
      ->needs(cluster);
  arguments.chart_namespace = kChartNamespace;
  command
      ->add_option("--chart-namespace", arguments.chart_namespace,
                   "With --cluster: namespace of the controller (chokepoint)")
      ->type_name("NAME")
      ->needs(cluster);
  command->callback([parsed] {
    if (!parsed->checks_cluster && parsed->files.empty()) throw CLI::RequiredError("FILE");
  });
  return {command, [parsed](const Io& io) {
            return parsed->checks_cluster ? check_cluster(*parsed, io) : check(*parsed, io);
          }};
}

}  // namespace chokepoint::cli
