#include "gameday/setup/init.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <vector>

#include "base/escape.h"
#include "base/shell.h"
#include "base/sorted.h"
#include "gameday/plan/deployment/complete_deployment.h"
#include "gameday/setup/init_cluster.h"
#include "gameday/setup/init_drafts.h"
#include "gameday/setup/running.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/replicas.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::controller {
namespace {

using discovery::Found;

// Components that requests of this capability reach and that run on hosts of the team, first the
// ones that users ask.
std::vector<std::string> own_components(const std::string& capability,
                                        const v1::Scenario& scenario) {
  std::vector<std::string> names;
  const auto add = [&](const std::string& name) {
    const v1::Component& component = scenario.components().at(name);
    if (component.called() && !component.external() && !is_direct_choice(component)) {
      names.push_back(name);
    }
  };
  for (const v1::Need& need : scenario.capabilities().at(capability).needs()) add(need.name());
  for (const std::string& name : needed_for(capability, scenario)) add(name);
  return names;
}

// Without the services that no capability needs, unless --target names them.
discovery::Expected needed_components(const InitInput& input) {
  discovery::Expected expected = discovery::expected_in("", input.scenario);
  for (const std::string& name : sorted_names(expected)) {
    const bool is_named = std::ranges::any_of(
        input.arguments.targets, [&](const auto& one) { return one.starts_with(name + "="); });
    if (expected.at(name).kind() == "service" && !is_named &&
        std::ranges::count(input.components, name) == 0) {
      expected.erase(name);
    }
  }
  return expected;
}

// The first component with a known port, or else the first one.
const std::string& first_fault_target(const InitInput& input, const Found& found) {
  const auto running = std::ranges::find_if(input.components, [&](const std::string& name) {
    return found.contains(name) && found.at(name).port != 0;
  });
  return running == input.components.end() ? input.components.front() : *running;
}

std::string probe_lines(const InitInput& input, const Found& found) {
  Yaml probes = Yaml::block();
  for (const std::string& name : sorted_names(input.scenario.capabilities())) {
    if (input.probes.contains(name)) {
      probes.add(name, input.probes.at(name));
      continue;
    }
    const std::vector<std::string> components = own_components(name, input.scenario);
    const auto nearest = std::ranges::find_if(
        components, [&](const std::string& component) { return found.contains(component); });
    const std::string url = nearest == components.end() ? "" : found.at(*nearest).url;
    probes.add(name, Yaml::map({{"http", url.empty() ? "http://127.0.0.1:8080/" : url}})
                         .comment(url.empty() ? "FILL IN: a URL" : "FILL IN: the path"));
  }
  return probes.lines(2);
}

Yaml host_bindings(const Found& found, const v1::Scenario& scenario) {
  Yaml components = Yaml::block();
  for (const auto& [component, running] : found) {
    const auto replicas =
        static_cast<std::size_t>(scenario.components().at(component).replicas().most());
    std::vector<Yaml> members;
    do {
      const std::string name = discovery::replica_name(component, members.size());
      Yaml member = Yaml::non_empty(
          {{"agent", "first-host"},
           {"service", running.port == 0 ? "" : name},
           {running.is_pause_only ? "pause" : "process", running.section.empty() ? "" : name}});
      if (running.is_whole && running.port != 0) member.add("all_ports", true);
      members.push_back(std::move(member));
    } while (members.size() < std::min(replicas, running.containers.size()));
    components.add(component, Yaml::map({{"members", Yaml::list(members)}}));
  }
  return Yaml::block({{"components", components}});
}

std::string deployment_draft(const v1::Scenario& scenario, Yaml bindings) {
  const std::vector<std::string> capabilities = sorted_names(scenario.capabilities());
  for (const std::string& name : capabilities) bindings["probes"][name] = Yaml::map();
  bindings["probes"].comment("requests of the controller's configuration, repeated twice a second");
  bindings.add(
      "guards",
      Yaml::map({{"never_down", Yaml::list(capabilities)}}).comment("abort if one of them fails"));
  return "# Maps names of the scenario to the staging system.\ndeployment: staging\n" +
         bindings.lines();
}

std::string guards_draft(const v1::Scenario& scenario) {
  const Yaml guards =
      Yaml::map({{"never_down", Yaml::list(sorted_names(scenario.capabilities()))}});
  return fmt::format("guards: {} # abort if one of them fails\n", guards.line());
}

std::string snapshot_draft(const v1::Scenario& scenario, v1::Deployment snapshot) {
  snapshot.clear_guards();
  const std::string text = complete_deployment({}, snapshot, {}, scenario).text;
  // Without its first line, which allows commands to replace the file.
  return "# The pods of one moment, for plans without a cluster. A game day with this file cannot "
         "hold.\n" +
         text.substr(std::min(text.find('\n') + 1, text.size())) + guards_draft(scenario);
}

std::string found_lines(const Found& found) {
  std::string text = found.empty() ? "nothing runs here under the name of a component\n" : "";
  for (const auto& [name, running] : found) {
    text += fmt::format("found {}: {}\n", name, escape_line(running.what));
  }
  return text;
}

// The command that plays the drafted game day.
std::string first_run(const std::string& folder, const char* deployment = "deployment.yaml") {
  return fmt::format(
      "chokepoint gameday run {0}/first.yaml --deployment {0}/{2}{1}", shell_quoted(folder),
      folder == InitArguments().folder ? "" : " --setup " + shell_quoted(folder), deployment);
}

Result<Found> find_pods(const InitInput& input, const std::string& cluster_text) {
  const InitArguments& arguments = input.arguments;
  const Result<Candidates> candidates =
      running_in_cluster(cluster_text, arguments.cluster, arguments.in_namespace);
  if (!candidates) return candidates.error();
  Result<Found> found =
      discovery::choose_targets(needed_components(input), *candidates, arguments.targets);
  if (!found && found.error().code == Code::conflict && arguments.in_namespace.empty()) {
    Error ambiguous = found.error();
    ambiguous.hint =
        "choose with --namespace NAME or --target COMPONENT=CHOICE; nothing was written";
    return ambiguous;
  }
  if (!found || !found->empty()) return found;
  return Error{
      .message = arguments.cluster + " contains no running pod of the scenario's components",
      .hint =
          "write it again while they run: "
          "kubectl get deploy,sts,ds,svc,cm,hpa,pdb,ing,pods,nodes,pv,pvc -A -o json"};
}

}  // namespace

Result<Drafts> init_this_host(const InitInput& input, const discovery::Candidates& running) {
  const InitArguments& arguments = input.arguments;
  if (!arguments.controller.empty()) {
    return Error{.message = "--controller needs --host or --cluster",
                 .hint = "on one host, the controller listens on the loopback interface"};
  }
  const discovery::Expected expected = needed_components(input);
  const Result<Found> found = discovery::choose_targets(expected, running, arguments.targets);
  if (!found) return found.error();
  const std::string& component = first_fault_target(input, *found);
  Found drafted = *found;
  if (Running& first = drafted[component]; first.port == 0) {
    first.port = 8080;  // to be filled in
    first.what.clear();
  }
  std::string warnings;
  const Result<std::string> targets =
      discovery::draft_targets(expected, drafted, arguments.additions, &warnings);
  if (!targets) return targets.error();
  const std::string agent = local_agent_draft(*targets);
  const std::string config =
      local_controller_draft(arguments.blast_radius, probe_lines(input, drafted));
  Drafts made;
  made.files = {
      {"first.yaml", first_scenario_draft(arguments.file, input.text, component)},
      {"deployment.yaml", deployment_draft(input.scenario, host_bindings(drafted, input.scenario))},
      {kControllerFile, config},
      {kAgentFile, agent}};
  made.summary = fmt::format(
      "{0}wrote first.yaml, deployment.yaml, controller.yaml and agent.yaml to {1}\n\n"
      "Copy the folder to a staging host that runs {2}. Replace any value marked FILL IN. Then run "
      "there, as root:\n"
      "  {3} --local\n"
      "Or leave out --local, and keep these two running:\n"
      "  chokepoint-controller run --config {4}/controller.yaml\n"
      "  chokepoint-agent run --config {4}/agent.yaml\n",
      found_lines(*found) + warnings, arguments.folder, component, first_run(arguments.folder),
      shell_quoted(arguments.folder));
  return made;
}

Result<Drafts> init_for_cluster(const InitInput& input, const std::string& cluster_text,
                                const ControllerLocation& location) {
  const InitArguments& arguments = input.arguments;
  const Result<Found> found = find_pods(input, cluster_text);
  if (!found) return found.error();
  const Result<ClusterDrafts> drafts =
      cluster_drafts(input, cluster_text, *found, location.address);
  if (!drafts) return drafts.error();
  constexpr std::uint32_t kAllNodes = 5000;
  const std::string config = fmt::format(
      "{}blast_radius: {} # nodes with faults at the same time\ncluster: {} # asked through "
      "kubectl\n{}",
      tls_controller_draft(location),
      arguments.blast_radius > 0 ? arguments.blast_radius : kAllNodes, drafts->access.line(),
      controller_draft_end(probe_lines(input, *found)));
  Drafts made;
  made.files = {{"first.yaml", first_scenario_draft(arguments.file, input.text,
                                                    first_fault_target(input, *found))},
                {"guards.yaml", guards_draft(input.scenario)},
                {"deployment.yaml", snapshot_draft(input.scenario, drafts->snapshot)},
                {kControllerFile, config},
                {kAgentFile, drafts->agent}};
  made.agents = {kNodeAgents};
  std::string said = found_lines(*found);
  for (const std::string& note : drafts->notes) said += note + "\n";
  made.summary = fmt::format(
      "{0}wrote first.yaml, guards.yaml, deployment.yaml, controller.yaml and agent.yaml to {1}\n"
      "wrote certificates for a controller at {2}\n{7}\n"
      "Replace any value marked FILL IN. The nodes must reach port {3} of this machine. Then run:\n"
      "  kubectl apply -f {4}/agent.yaml\n"
      "  kubectl -n chokepoint create secret generic chokepoint-agent --from-file={4}/pki/ca.pem "
      "--from-file=agent.pem={4}/pki/{5}.pem --from-file=agent.key={4}/pki/{5}.key\n"
      "  {6}\n"
      "If the nodes cannot reach this machine, use the Helm chart: chokepoint check --cluster\n",
      said, arguments.folder, fmt::join(location.hosts, " or "), location.port,
      shell_quoted(arguments.folder), kNodeAgents, first_run(arguments.folder, "guards.yaml"),
      listen_note(location));
  return made;
}

Result<std::vector<std::string>> components_to_stage(const v1::Scenario& scenario) {
  std::vector<std::string> components;
  for (const std::string& capability : sorted_names(scenario.capabilities())) {
    for (const std::string& name : own_components(capability, scenario)) {
      components.push_back(name);
    }
  }
  if (components.empty()) {
    return Error{.message = "no capability needs a component on your own hosts",
                 .hint = "write under 'capabilities' what users can do, and what that needs"};
  }
  return components;
}

}  // namespace chokepoint::controller
