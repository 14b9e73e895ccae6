#include "cli/commands/init_cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "base/shell.h"
#include "scenarios/loader/document_writer.h"

namespace chokepoint {
std::string_view agent_manifest();  // embedded
}

namespace chokepoint::cli {
namespace {

// The configuration of the agents names one pod of a node `web`, and the next one `web-2`.
std::string target_name(const std::string& component, std::ptrdiff_t number) {
  return number == 1 ? component : fmt::format("{}-{}", component, number);
}

std::ptrdiff_t pods_of_busiest_node(const Running& running) {
  std::ptrdiff_t most = 1;
  for (const std::string& node : running.nodes) {
    most = std::max(most, std::ranges::count(running.nodes, node));
  }
  return most;
}

}  // namespace

std::string cluster_agent_draft(const std::map<std::string, Running>& found) {
  std::string containers = "    containers:\n";
  std::string interfaces = "    interfaces:\n";
  std::string services = "    services:\n";
  for (const auto& [component, running] : found) {
    for (std::ptrdiff_t number = 1; number <= pods_of_busiest_node(running); ++number) {
      const std::string name = target_name(component, number);
      const std::string which = number == 1 ? "" : fmt::format(", number: {}", number);
      containers += fmt::format("      {}: {{pod: {{{}{}}}}}\n", name, running.target, which);
      interfaces +=
          fmt::format("      {0}: {{interface: eth0, peers: [0.0.0.0/0], container: {0}}}\n", name);
      services += fmt::format("      {0}: {{port: {1}, container: {0}}}\n", name, running.port);
    }
  }
  std::string text(agent_manifest());
  const std::size_t begin = text.find("    containers:\n");
  return text.replace(begin, text.find("    controller:\n") - begin,
                      containers + interfaces + services);
}

std::string cluster_members(const std::string& component, const Running& running) {
  std::string members;
  for (auto node = running.nodes.begin(); node != running.nodes.end(); ++node) {
    std::string agent = *node;
    std::ranges::replace(agent, '.', '-');  // as the agent does
    members +=
        fmt::format("{0}{{agent: {1}, service: {2}, interface: {2}}}", members.empty() ? "" : ", ",
                    yaml_scalar("nodes/" + agent),
                    target_name(component, std::count(running.nodes.begin(), node + 1, *node)));
  }
  return members;
}

std::string cluster_steps(const std::string& folder) {
  return fmt::format(
      "Replace what is marked FILL IN. ADDRESS is where the nodes reach this machine. Then run, as "
      "root:\n"
      "  chokepoint pki init\n"
      "  chokepoint pki issue controller staging --address ADDRESS\n"
      "  chokepoint pki issue agent nodes\n"
      "  chokepoint pki issue operator you\n"
      "  chokepoint-controller run --config {0}/controller.yaml\n"
      "  kubectl apply -f {0}/agent.yaml\n"
      "  kubectl -n chokepoint create secret generic chokepoint-agent --from-file=pki/ca.pem "
      "--from-file=agent.pem=pki/nodes.pem --from-file=agent.key=pki/nodes.key\n"
      "  chokepoint gameday plan {0}/first.yaml --deployment {0}/deployment.yaml --out plan.json\n"
      "  chokepoint gameday start plan.json --controller ADDRESS:7443 --authority pki/ca.pem "
      "--certificate pki/you.pem --key pki/you.key\n",
      shell_quoted(folder));
}

}  // namespace chokepoint::cli
