// The command line of chokepoint export.
#include "cli/commands/commands.h"
#include "cli/commands/shared_options.h"
#include "cli/gameday/commands/export.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {

Subcommand add_export(CLI::App& app) {
  const auto parsed = std::make_shared<ExportArguments>();
  ExportArguments& arguments = *parsed;
  CLI::App* command =
      app.add_subcommand("export", "Write the faults for Chaos Mesh, AWS FIS or Istio");
  command->formatter(with_examples(
      "  chokepoint export shop.yaml --fault payment-slow --as istio --name "
      "payment=pay.example.com\n"
      "  kubectl get deploy,sts,ds,svc,cm,hpa,pdb,ing,pods,nodes,pv,pvc -A -o json \\\n"
      "    > cluster.json\n"
      "  chokepoint export shop.yaml --as chaos-mesh --cluster cluster.json -o faults.yaml\n"
      "  chokepoint export shop.yaml --as aws-fis --name zone-a=eu-west-1a\n",
      {"--as", "--fault", "--variant", "--cluster", "--name", "--namespace", "--out"}));
  using controller::ChaosTool;
  controller::ExportOptions& options = arguments.options;
  command->add_option("FILE", arguments.file, "Scenario; - is standard input")->required();
  command->add_option("--as", options.tool, "chaos-mesh, aws-fis or istio")
      ->type_name("TOOL")
      ->required()
      ->transform(CLI::CheckedTransformer(
                      std::map<std::string, ChaosTool>{{"chaos-mesh", ChaosTool::chaos_mesh},
                                                       {"aws-fis", ChaosTool::aws_fis},
                                                       {"istio", ChaosTool::istio}})
                      .description(""));
  add_faults(*command, arguments.faults);
  command->get_option("--fault")->description(
      "Export only this fault; repeatable (the scheduled faults)");
  command->add_option("--variant", arguments.variant, "Variant to simulate (base)")
      ->type_name("NAME");
  add_overrides(*command, arguments.overrides);
  add_seed(*command, arguments.seed);
  command
      ->add_option(
          "--cluster", arguments.cluster,
          "Read labels, namespaces and ports from this output of `kubectl get ... -o json`")
      ->type_name("FILE");
  command
      ->add_option("--name", arguments.names,
                   "Real name of a component, replica or place, if it differs; repeatable")
      ->type_name("NAME=REAL[:PORT]")
      ->allow_extra_args(false);
  command
      ->add_option("--label", options.label,
                   "Label or tag that contains the name of the component (app)")
      ->type_name("KEY");
  command->add_option("--namespace", options.in, "Namespace of the pods")->type_name("NAME");
  command->add_option("--role", options.role, "For AWS FIS: role of the experiment")
      ->type_name("ARN");
  command
      ->add_option("--gateway", options.gateway,
                   "For Istio: gateway and host that users call, or 'mesh' if they have a sidecar")
      ->type_name("GATEWAY=HOST");
  command->add_option("-o,--out", arguments.out, "Write to this file")->type_name("FILE");
  return {command, [parsed](const Io& io) { return export_faults(*parsed, io); }};
}

}  // namespace chokepoint::cli
