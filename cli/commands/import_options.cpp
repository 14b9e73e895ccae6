// The command line of chokepoint import.
#include "cli/commands/commands.h"
#include "cli/commands/import.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {

Subcommand add_import(CLI::App& app) {
  const auto parsed = std::make_shared<ImportArguments>();
  ImportArguments& arguments = *parsed;
  CLI::App* command =
      app.add_subcommand("import", "Draft a scenario from a repository, traces or a diagram");
  command->formatter(with_examples(
      "  chokepoint import . --out shop.yaml\n"
      "  echo 'users -> web -> postgres' | chokepoint import - --out shop.yaml\n"
      "  chokepoint import deploy/ state.json --out shop.yaml\n"
      "  chokepoint import traces.json --out shop.yaml\n"
      "  kubectl get deploy,sts,ds,svc,cm,hpa,pdb,ing,pods,nodes,pv,pvc -A -o json | \\\n"
      "    chokepoint import traces.json - --out shop.yaml\n"
      "  docker compose config | chokepoint import -\n",
      {"--out", "--name", "--unit", "--values", "--var-file", "--var"}));
  command
      ->add_option("FILES", arguments.files,
                   "Files or folders: Terraform, CloudFormation, Kubernetes, Helm, Kustomize, "
                   "Compose, traces, metrics, diagrams, Hyperlane or L2BEAT; - is standard input")
      ->required();
  command
      ->add_option("-o,--out", arguments.out,
                   "File for the scenario; an earlier draft is updated and keeps your changes")
      ->type_name("FILE");
  command->add_option("--name", arguments.name, "Name of the scenario (that of the file)");
  return {command, [parsed](const Io& io) { return import_system(*parsed, io); }};
}

}  // namespace chokepoint::cli
