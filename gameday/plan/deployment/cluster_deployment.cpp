#include "gameday/plan/deployment/cluster_deployment.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <utility>

#include "base/sorted.h"
#include "gameday/plan/baseline/copies.h"
#include "gameday/plan/faults/actions.h"
#include "infra/kubernetes/cluster_state.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/products.h"
#include "scenarios/model/topology.h"

namespace chokepoint::controller {
namespace {

// Only the components of this scenario count: agents serve all scenarios.
void add_choices(const google::protobuf::Map<std::string, std::string>& configured,
                 const v1::Scenario& scenario, ClusterChoices::ByName& choices) {
  for (const auto& [component, value] : configured) {
    if (scenario.components().contains(component)) choices.try_emplace(component, value);
  }
}

template <class Strings>
void set_workloads(const ComponentPods::PodList& pods, Strings& workloads) {
  std::set<std::string> names;
  for (const v1::ClusterPod* pod : pods) names.insert(pod->workload());
  workloads.Assign(names.begin(), names.end());
}

class ClusterDerivation {
 public:
  ClusterDerivation(const v1::Scenario& scenario, const v1::AgentsReply& offered,
                    const ClusterChoices& choices, const ComponentPods& found)
      : scenario_(scenario),
        cluster_(offered.cluster()),
        choices_(choices),
        found_(found),
        offered_(offered) {}

  ClusterDeployment derive() {
    offer_nodes();
    for (const auto& [component, pods] : found_.all()) offer_pods(component, pods);
    DerivedDeployment derived = derive_deployment(scenario_, offered_);
    v1::Deployment& deployment = derived.deployment;
    deployment.mutable_cluster()->set_nodes(cluster_.may_change_nodes());
    deployment.mutable_cluster()->set_has_own_controller(!cluster_.controller_node().empty());
    for (auto& [place, binding] : *deployment.mutable_places()) {
      if (nodes_of_.contains(place)) binding.set_nodes(nodes_of_.at(place));
    }
    for (const auto& [component, pods] : found_.all()) {
      set_workloads(pods, *(*deployment.mutable_components())[component].mutable_workloads());
      note_fewer_pods(component, pods, derived.differences);
    }
    for (const auto& [component, file] : found_.files())
      bind_file(component, file, (*deployment.mutable_components())[component]);
    bind_probes(deployment);
    return {.derived = std::move(derived), .warnings = std::move(warnings_)};
  }

 private:
  // The place with the name of the node, or else of its zone, and that name.
  std::pair<std::string, std::string> place_of(const v1::ClusterNode& node) const {
    for (const std::string& name : {node.name(), node.zone()}) {
      for (const std::string& place : sorted_names(scenario_.places())) {
        if (!name.empty() && name_key(name) == name_key(place.substr(place.rfind('/') + 1)))
          return {place, name};
      }
    }
    return {};
  }

  // Agents of nodes that have left the cluster are dropped.
  void offer_nodes() {
    auto& agents = *offered_.mutable_agents();
    agents.erase(std::remove_if(agents.begin(), agents.end(),
                                [](const v1::AgentStatus& agent) {
                                  return agent.hello().agent() == kClusterAgent ||
                                         (agent.hello().has_pods() && !agent.is_connected());
                                }),
                 agents.end());
    std::map<std::string, v1::Hello*> by_name;
    for (v1::AgentStatus& agent : agents) by_name[agent.hello().agent()] = agent.mutable_hello();
    std::set<std::string> unknown_zones;
    for (const v1::ClusterNode& node : cluster_.nodes()) {
      const auto [place, name] = place_of(node);
      if (place.empty() && !node.zone().empty()) unknown_zones.insert(node.zone());
      const auto hello = by_name.find(node.agent());
      if (hello == by_name.end()) continue;
      // All agents of the chart list the same commands, and one of them runs them.
      const auto is_dropped = [is_first = hellos_.empty()](const v1::OfferedTarget& offer) {
        return !is_first || !offer.has_command();
      };
      hellos_[node.name()] = hello->second;
      auto& offers = *hello->second->mutable_offers();
      offers.erase(std::remove_if(offers.begin(), offers.end(), is_dropped), offers.end());
      hello->second->clear_targets();
      if (place.empty()) continue;
      hello->second->add_places(place);
      nodes_of_[place] = name;
    }
    if (unknown_zones.empty() || scenario_.places().empty()) return;
    warnings_.push_back(
        fmt::format("The cluster has nodes in {}, which the scenario does not have.",
                    fmt::join(unknown_zones, ", ")));
  }

  void offer_pods(const std::string& component, const ComponentPods::PodList& pods) {
    const std::optional<std::uint32_t> port = found_.main_port(component);
    std::set<std::string> without_agent;
    for (const v1::ClusterPod* pod : pods) {
      const auto hello = hellos_.find(pod->node());
      if (hello == hellos_.end()) {
        without_agent.insert(pod->node());
        continue;
      }
      const PodAddress whole{pod->namespace_(), pod->name()};
      const auto offer = [&](const char* kind, const PodAddress& address) -> v1::OfferedTarget& {
        v1::OfferedTarget& one = *hello->second->add_offers();
        one.set_kind(kind);
        one.set_name(address.name());
        one.set_component(component);
        one.set_container(whole.name());
        return one;
      };
      offer("containers", whole).set_is_pause_only(true);
      if (pod->uses_host_network() || pod->address().empty()) continue;
      offer("interfaces", whole).add_addresses(pod->address());
      if (port) offer("services", {.space = whole.space, .pod = whole.pod, .port = port});
      for (const std::string& callee : needed_by(scenario_.components().at(component))) {
        if (!scenario_.components().contains(callee)) continue;
        for (const ServerAddress& server : found_.addresses_of(callee, *pod)) {
          v1::OfferedTarget& call =
              offer("services", {whole.space, whole.pod, server.host, server.port});
          call.set_component(callee);
          call.set_is_remote(true);
        }
      }
    }
    if (without_agent.empty()) return;
    warnings_.push_back(fmt::format(
        "No agent is connected on {}, so faults spare the pods of {} there. See `chokepoint check "
        "--cluster`.",
        fmt::join(without_agent, ", "), component));
  }

  void note_fewer_pods(const std::string& component, const ComponentPods::PodList& pods,
                       std::vector<Difference>& differences) const {
    const v1::Component& spec = scenario_.components().at(component);
    const auto& replicas = spec.replicas();
    if (pods.size() >= replicas.least() || spec.has_standby() || !spec.members().empty()) return;
    const bool is_group = replicas.is_fixed_group() || replicas.most() > replicas.least();
    differences.push_back(
        {.text = fmt::format("The cluster runs {} of the {} replicas of {}.", pods.size(),
                             replicas.least(), component),
         .overrides = {fmt::format("components.{}.replicas={}{}", component, pods.size(),
                                   is_group ? fmt::format("..{}", replicas.most()) : "")}});
  }

  void bind_file(const std::string& component, const ComponentPods::ConfigFile& file,
                 v1::ComponentBinding& binding) const {
    binding.set_config_map(file.key);
    set_workloads(file.readers, *binding.mutable_readers());
    if (scenario_.components().at(component).called()) return;
    v1::FileBinding& bound = *binding.add_files();
    bound.set_agent(kClusterAgent);
    bound.set_file(PodAddress{.space = kEachPod,
                              .pod = kEachPod,
                              .container = file.mount.container(),
                              .path = file.mount.path()}
                       .name());
  }

  // Of the component nearest to the users.
  std::optional<ServerAddress> first_service(const std::string& capability) const {
    std::deque<std::string> open;
    for (const v1::Need& need : scenario_.capabilities().at(capability).needs())
      open.push_back(need.name());
    for (std::set<std::string> seen; !open.empty(); open.pop_front()) {
      const std::string& name = open.front();
      if (!seen.insert(name).second || !scenario_.components().contains(name)) continue;
      if (found_.all().contains(name)) return found_.service_of(name);
      for (const std::string& next : needed_to_run(scenario_.components().at(name)))
        open.push_back(next);
    }
    return std::nullopt;
  }

  void bind_probes(v1::Deployment& deployment) {
    auto& probes = *deployment.mutable_probes();
    for (const std::string& name : sorted_names(scenario_.capabilities())) {
      std::string url = choices_.probes.contains(name) ? choices_.probes.at(name) : "";
      const bool needs_default =
          url.empty() && !probes.contains(name) && deployment.cluster().has_own_controller();
      if (const auto service = needs_default ? first_service(name) : std::nullopt) {
        url = fmt::format("http://{}/", service->text());
        warnings_.push_back(fmt::format(
            "The probe of {0} asks for {1}. For a path that users take, add --probe {0}=URL.", name,
            url));
      }
      if (url.empty()) continue;
      probes[name].set_url(url);
      probes[name].set_every(kDerivedProbeInterval);
    }
  }

  const v1::Scenario& scenario_;
  const v1::ClusterState& cluster_;
  const ClusterChoices& choices_;
  const ComponentPods& found_;
  v1::AgentsReply offered_;                   // as if each agent had offered the pods of its node
  std::map<std::string, v1::Hello*> hellos_;  // by node; they point into `offered_`
  std::map<std::string, std::string> nodes_of_;  // the name of the zone or node, by place
  std::vector<std::string> warnings_;
};

}  // namespace

Result<ClusterDeployment> derive_cluster_deployment(const v1::Scenario& scenario,
                                                    const v1::AgentsReply& offered,
                                                    ClusterChoices choices) {
  for (const v1::AgentStatus& agent : offered.agents()) {
    if (!agent.is_connected()) continue;
    add_choices(agent.hello().pods().targets(), scenario, choices.targets);
    add_choices(agent.hello().pods().calls(), scenario, choices.calls);
  }
  for (const auto& [name, component] : scenario.components()) {
    if (std::string address = seen_address(scenario, name); !address.empty())
      choices.calls.try_emplace(name, std::move(address));
  }
  const Result<ComponentPods> found = ComponentPods::find(scenario, offered.cluster(), choices);
  if (!found) return found.error();
  return ClusterDerivation(scenario, offered, choices, *found).derive();
}

bool has_interchangeable_pods(const std::string& component, const v1::Deployment& deployment) {
  const auto bound = deployment.components().find(component);
  return bound != deployment.components().end() &&
         std::ranges::any_of(bound->second.workloads(), [](const std::string& one) {
           return kubernetes::ObjectPath(one).middle == "deployment";
         });
}

void put_busy_pods_first(const v1::Baseline& baseline, const v1::Scenario& scenario,
                         v1::Deployment& deployment) {
  for (const v1::ComponentBaseline& measured : baseline.components()) {
    const std::string& name = measured.component();
    const auto kills_first = [&](const auto& fault) {
      return std::ranges::contains(fault.second.down().of(), name + "/0");
    };
    const auto is_busy = [](const v1::CopyBaseline& copy) {
      return copy.caller().empty() && copy.reach() == v1::REACH_REACHED;
    };
    if (has_interchangeable_pods(name, deployment) &&
        std::ranges::any_of(scenario.faults(), kills_first) &&
        std::ranges::any_of(measured.copies(), is_busy))
      bind_primary(measured, deployment.mutable_components()->at(name));
  }
}

std::vector<std::string> places_to_leave(const v1::GameDayPlan& plan,
                                         const v1::ClusterState& cluster) {
  v1::PodChoice cut;
  for (const v1::PlannedInjection& planned : plan.injections()) {
    const std::optional<v1::ClusterFault> fault = cluster_fault(planned);
    if (fault && fault->whole_nodes()) cut.MergeFrom(fault->pods());
  }
  const bool holds_controller = std::ranges::any_of(cluster.nodes(), [&](const auto& node) {
    return node.name() == cluster.controller_node() && kubernetes::is_in_places(node, cut);
  });
  if (!holds_controller) return {};
  return {cut.places().begin(), cut.places().end()};
}

}  // namespace chokepoint::controller
