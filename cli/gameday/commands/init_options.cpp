// The command line of chokepoint init.
#include "cli/commands/commands.h"
#include "cli/gameday/commands/init.h"
#include "cli/gameday/commands/probe_options.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {

Subcommand add_init(CLI::App& app) {
  const auto parsed = std::make_shared<InitArguments>();
  InitArguments& arguments = *parsed;
  CLI::App* command = app.add_subcommand("init", "Write the set-up files for game days");
  command->formatter(
      with_examples("  chokepoint init --local --probe buy=http://127.0.0.1/buy\n"
                    "  chokepoint init --host a=zone-a --host b=zone-b \\\n"
                    "    --controller 10.0.0.7 --probe buy=http://shop.staging/buy\n"
                    "  chokepoint init            # once the hosts are enrolled\n"
                    "  chokepoint init shop.yaml  # for your own scenario, on this host\n",
                    {"--local", "--host", "--cluster", "--controller", "--probe", "--send",
                     "--target", "--calls", "--out"}));
  const auto repeatable = [&](const char* name, std::vector<std::string>& values, const char* form,
                              const std::string& about) {
    return command->add_option(name, values, about + "; repeatable")
        ->type_name(form)
        ->allow_extra_args(false);
  };
  CLI::Option* file =
      command->add_option("FILE", arguments.file, "Scenario (agents watch staging, and draft one)");
  CLI::Option* host =
      repeatable("--host", arguments.hosts, "NAME=PLACE", "Write a bundle for the agent of a host");
  CLI::Option* cluster = command
                             ->add_option("--cluster", arguments.cluster,
                                          "Watch through the Helm chart; for a scenario: the "
                                          "output of `kubectl get ... -o json`")
                             ->type_name("[FILE]")
                             ->expected(0, 1)
                             ->excludes(host);
  CLI::Option* controller =
      command
          ->add_option("--controller", arguments.controller,
                       "Address at which agents reach the controller (this machine, port 7443)")
          ->type_name("HOST[:PORT]");
  CLI::Option* probe =
      repeatable("--probe", arguments.probes, "CAPABILITY=URL", "Request that tests a capability");
  add_probe_details(*command, arguments.probe_details);
  CLI::Option* radius =
      command
          ->add_option("--blast-radius", arguments.blast_radius,
                       "Maximum number of agents with faults at once (enough for one place)")
          ->check(CLI::PositiveNumber);
  CLI::Option* renew =
      command
          ->add_flag("--renew", arguments.is_renewal,
                     "In an existing folder: renew its certificates, and add or renew each --host")
          ->excludes(cluster, controller, probe, radius);
  command->add_flag("--local", arguments.is_local, "Watch this host, with an agent of its own")
      ->excludes(file, host, cluster, renew);
  command->add_option("--watch", arguments.watch_s, "How long agents watch (10)")
      ->type_name("SECONDS")
      ->check(CLI::Range(1, 600))
      ->excludes(file, host, renew);
  command
      ->add_option("--chart-namespace", arguments.chart_namespace,
                   "With --cluster: namespace of the controller (chokepoint)")
      ->type_name("NAME")
      ->needs(cluster)
      ->excludes(file);
  command->add_option("--namespace", arguments.in_namespace, "Look only in this namespace")
      ->type_name("NAME")
      ->needs(cluster);
  command
      ->add_flag("--whole-nodes", arguments.cuts_whole_nodes,
                 "Let a lost zone cut off its nodes, not only its pods")
      ->needs(cluster);
  repeatable("--target", arguments.targets, "COMPONENT=CHOICE",
             "Process, container or workload of a component, by name or port")
      ->excludes(host, renew);
  repeatable("--file", arguments.additions.files, "COMPONENT=PATH",
             "File of a configuration component on this host")
      ->excludes(host, cluster, renew);
  repeatable("--reload", arguments.additions.reloads, "COMPONENT=READER[:SIGNAL]",
             "Component that reloads this file on a signal (HUP)")
      ->excludes(host, cluster, renew);
  repeatable("--calls", arguments.additions.calls, "COMPONENT=HOST:PORT",
             "Address of a remote component that this host or its pods call")
      ->excludes(host, renew);
  repeatable("--http", arguments.additions.http, "COMPONENT",
             "Allow HTTP faults on this component's port")
      ->excludes(host, cluster, renew);
  repeatable("--stale", arguments.additions.stale, "COMPONENT",
             "Allow stale answers there too, for 'lying'")
      ->excludes(host, cluster, renew);
  command->add_option("--out", arguments.folder, "Folder for the files (gameday)")
      ->type_name("FOLDER");
  return {command, [parsed, cluster](const Io& io) {
            parsed->is_in_cluster = cluster->count() > 0 && parsed->cluster.empty();
            return init(*parsed, io);
          }};
}

}  // namespace chokepoint::cli
