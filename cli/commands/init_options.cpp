// The command line of chokepoint init.
#include "cli/commands/commands.h"
#include "cli/commands/init.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {

Subcommand add_init(CLI::App& app) {
  const auto parsed = std::make_shared<InitArguments>();
  InitArguments& arguments = *parsed;
  CLI::App* command = app.add_subcommand("init", "Draft the files of a first game day");
  command->formatter(
      with_examples("  chokepoint init shop.yaml                     # on a staging host\n"
                    "  kubectl get deploy,sts,svc,cm,hpa,ing,pods,nodes -A -o json > cluster.json\n"
                    "  chokepoint init shop.yaml --cluster cluster.json\n"));
  command->add_option("FILE", arguments.file, "Scenario")->required();
  command
      ->add_option(
          "--cluster", arguments.cluster,
          "Find the components in this output of `kubectl get ... -o json`, not on this host")
      ->type_name("FILE");
  command->add_option("--namespace", arguments.in_namespace, "Look only in this namespace")
      ->type_name("NAME")
      ->needs("--cluster");
  command
      ->add_option("--target", arguments.targets,
                   "Choose where several things match a component; repeatable")
      ->type_name("COMPONENT=CHOICE")
      ->allow_extra_args(false);
  command->add_option("--out", arguments.folder, "Write the files there (gameday)")
      ->type_name("FOLDER");
  return {command, [parsed](const Io& io) { return init(*parsed, io); }};
}

}  // namespace chokepoint::cli
