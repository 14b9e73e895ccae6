// The cluster's DNS, ingress controllers and mesh gateways in a plan.
//
// A lost place takes their pods with its nodes, and their Services keep using those pods for the
// grace period of a node. So each part becomes a component with a replica where each pod runs now,
// and the capabilities need it if their probes pass it. A DNS query goes to a pod at random, and
// one lookup makes several queries. The lookups of applications are unknown, and are not simulated.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/sorted.h"
#include "gameday/plan/faults/actions.h"
#include "gameday/plan/faults/bindings.h"
#include "gameday/plan/faults/differences.h"
#include "gameday/plan/faults/reduce.h"
#include "infra/kubernetes/cluster_state.h"
#include "infra/kubernetes/platform.h"
#include "infra/kubernetes/pod_settings.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/origins.h"
#include "scenarios/model/places.h"
#include "scenarios/model/pod_address.h"
#include "scenarios/model/products.h"
#include "scenarios/text/field_writer.h"

namespace chokepoint::controller {
namespace {

// The defaults of resolv.conf, for one attempt and for both.
constexpr const char* kAttemptPatience = "timeout: 5s, retries: 1";
constexpr const char* kQueryPatience = "timeout: 10s";
// The measured response times already include the time of an added part.
constexpr const char* kAddsNoTime = "takes: 0s, startup: 0s";

std::string platform_origin(const std::string& component) {
  return fmt::format("origins.{}={{type: {}}}", component, kPlannedPlatformOrigin);
}

bool is_cluster_dns(const v1::PlatformPart& part) {
  return part.role() == v1::PlatformPart::ROLE_DNS;
}

// What the faults of a run do to the nodes of a cluster.
struct NodeFaults {
  std::set<std::string> lost_places;  // of the scenario, with their whole nodes
  std::set<std::string> lost;         // the nodes of those places
  std::set<std::string> disrupted;    // drained, or lost as the node of a component
  std::set<std::string> only_pods;    // the fault hits their pods in the allowed namespaces
};

NodeFaults node_faults_of(const StagedRun& run, const v1::ClusterState& cluster) {
  NodeFaults faults;
  for (const v1::PlannedInjection& planned :
       reduce(run.record, run.scenario, run.deployment, 1).injections) {
    const std::optional<v1::ClusterFault> fault = cluster_fault(planned);
    if (!fault) continue;
    const bool is_place = fault->whole_nodes() && planned.state() != v1::STATE_NODE_DOWN;
    if (is_place) faults.lost_places.insert(planned.target());
    const auto is_drained = [&](const v1::ClusterNode& node) {
      return fault->has_drain() && std::ranges::any_of(cluster.pods(), [&](const auto& pod) {
               return pod.node() == node.name() &&
                      std::ranges::contains(fault->pods().workloads(), pod.workload());
             });
    };
    for (const v1::ClusterNode& node : cluster.nodes()) {
      if (is_drained(node)) faults.disrupted.insert(node.name());
      if (!kubernetes::is_in_places(node, fault->pods())) continue;
      if (!fault->whole_nodes()) {
        faults.only_pods.insert(node.name());
      } else if (node.can_be_cut_off() && !node.is_control_plane()) {
        (is_place ? faults.lost : faults.disrupted).insert(node.name());
      }
    }
  }
  return faults;
}

class PlatformCheck {
 public:
  PlatformCheck(const StagedRun& run, const v1::ClusterState& cluster)
      : run_(run), cluster_(cluster), faults_(node_faults_of(run, cluster)) {}

  std::vector<Difference> differences() const {
    std::vector<Difference> found;
    if (!cluster_.platform_problem().empty() &&
        !(faults_.lost.empty() && faults_.disrupted.empty())) {
      found.push_back(
          {.text = fmt::format("The fault may hit the cluster's DNS or ingress, which the "
                               "controller cannot see: {}.",
                               cluster_.platform_problem()),
           .advice = run_.deployment.cluster().has_own_controller()
                         ? "Install the chart with --set platform=true."
                         : ""});
    }
    for (const v1::PlatformPart& part : cluster_.platform()) {
      const std::vector<std::string> described = components_of(part);
      // Faults and placement treat it like any component.
      if (std::ranges::any_of(described, [&](const auto& name) { return has_pods(name); }))
        continue;
      if (auto lost = in_lost_places(part, described)) found.push_back(*std::move(lost));
      std::set<std::string> nodes = faults_.disrupted;
      if (std::ranges::contains(cluster_.namespaces(),
                                kubernetes::ObjectPath(part.service()).space))
        nodes.insert(faults_.only_pods.begin(), faults_.only_pods.end());
      if (std::string text = hit_text(part, nodes); !text.empty())
        found.push_back({.text = std::move(text)});
    }
    return found;
  }

 private:
  bool has_pods(const std::string& component) const {
    const auto bound = run_.deployment.components().find(component);
    return bound != run_.deployment.components().end() && !bound->second.workloads().empty();
  }

  // The components of the scenario that stand for the part.
  std::vector<std::string> components_of(const v1::PlatformPart& part) const {
    std::set<std::string> keys = {name_key(part.name()),
                                  name_key(kubernetes::ObjectPath(part.service()).middle)};
    if (is_cluster_dns(part)) keys.insert(name_key("coredns"));
    std::vector<std::string> names = sorted_names(run_.scenario.components());
    std::erase_if(names, [&](const std::string& name) { return !keys.contains(name_key(name)); });
    return names;
  }

  // Empty if it has no pod on these nodes.
  static std::string hit_text(const v1::PlatformPart& part, const std::set<std::string>& nodes) {
    const auto hit = std::ranges::count_if(
        part.nodes(), [&](const std::string& node) { return nodes.contains(node); });
    if (hit == 0) return "";
    return fmt::format("The fault also hits {} of {} pod{} of {} ({}).", hit, part.nodes_size(),
                       part.nodes_size() == 1 ? "" : "s", part.name(), part.service());
  }

  bool is_lost(const std::string& place) const {
    return std::ranges::any_of(
        faults_.lost_places, [&](const std::string& lost) { return places_overlap(lost, place); });
  }

  // The place of each pod. One that the fault spares, as on a node of the control plane, needs a
  // place that stays. Empty if there is none.
  std::vector<std::string> places_of(const v1::PlatformPart& part) const {
    std::vector<std::string> staying = sorted_names(run_.deployment.places());
    std::erase_if(staying, [&](const std::string& place) { return is_lost(place); });
    std::vector<std::string> places;
    for (const std::string& name : part.nodes()) {
      const auto node = std::ranges::find(cluster_.nodes(), name, &v1::ClusterNode::name);
      std::string place =
          node == cluster_.nodes().end() ? "" : place_of_agent(node->agent(), run_.deployment);
      if (place.empty() || (is_lost(place) && !faults_.lost.contains(name))) {
        if (staying.empty()) return {};
        place = staying.front();
      }
      places.push_back(std::move(place));
    }
    std::ranges::sort(places);
    return places;
  }

  // All components are in one cluster, so what the scenario says of one holds for the part too.
  std::string node_grace() const {
    const auto* field = v1::HealthCheck::descriptor()->FindFieldByName("node_grace");
    for (const std::string& name : sorted_names(run_.scenario.components())) {
      const v1::HealthCheck& check = run_.scenario.components().at(name).health_check();
      if (check.has_node_grace())
        return FieldWriter(run_.scenario.currency()).field(check, field).line();
    }
    return cluster_.node_grace();
  }

  // The host is empty if it is unknown.
  v1::ProbedHost host_of(const std::string& capability) const {
    const v1::Probe& probe = run_.deployment.probes().at(capability);
    if (probe.url().empty()) {
      const auto known =
          cluster_.probed_hosts().find(probe.request().empty() ? capability : probe.request());
      return known == cluster_.probed_hosts().end() ? v1::ProbedHost() : known->second;
    }
    v1::ProbedHost probed;
    probed.set_keeps_connection(probe.url().starts_with("ws"));
    for (const std::string& text : kubernetes::servers_in(probe.url())) {
      const std::string host = ServerAddress::parse(text).value_or(ServerAddress()).host;
      if (const v1::ClusterService* service = kubernetes::find_service(cluster_, host, ""))
        probed.set_host(kubernetes::probed_host(*service, probe.url().starts_with("https:")));
    }
    return probed;
  }

  // How often one test passes the part. A name outside the cluster can lead into it only through a
  // gateway, so it is taken to lead to the only one.
  int passes(const v1::ProbedHost& probed, const v1::PlatformPart& part) const {
    if (probed.host().empty()) return 0;
    if (is_cluster_dns(part)) {
      const bool asks = !cluster_.controller_node().empty() && !probed.keeps_connection();
      return asks ? kubernetes::dns_queries(probed.host(), cluster_) : 0;
    }
    const bool is_only_gateway =
        cluster_.platform_size() - std::ranges::count_if(cluster_.platform(), is_cluster_dns) == 1;
    const bool enters =
        is_only_gateway && probed.is_http() && kubernetes::is_outside_name(probed.host(), cluster_);
    return enters || kubernetes::is_host_of(probed.host(), part) ? 1 : 0;
  }

  // By capability, unless the scenario already says that its requests call the part.
  std::map<std::string, int> unstated_calls(const v1::PlatformPart& part,
                                            const std::string& component) const {
    std::map<std::string, int> calls;
    for (const std::string& capability : sorted_names(run_.deployment.probes())) {
      const bool is_stated =
          is_cluster_dns(part)
              ? std::ranges::contains(run_.scenario.capabilities().at(capability).needs(),
                                      component, &v1::Need::name)
              : needed_for(capability, run_.scenario).contains(component);
      const int count = passes(host_of(capability), part);
      if (count > 0 && !is_stated) calls[capability] = count;
    }
    return calls;
  }

  void move(const std::string& name, const std::vector<std::string>& places,
            std::vector<std::string>& overrides) const {
    const v1::Component& spec = run_.scenario.components().at(name);
    const std::string path = "components." + name;
    overrides.push_back(fmt::format("{}.in=[{}]", path, fmt::join(places, ", ")));
    overrides.push_back(fmt::format("{}.replicas={}", path, places.size()));
    if (spec.one_place()) overrides.push_back(path + ".one_place=false");
    if (spec.called() && !spec.health_check().disabled() && !spec.health_check().has_node_grace())
      overrides.push_back(fmt::format("{}.health_check.node_grace={}", path, node_grace()));
  }

  // A capability cannot repeat a call, and the repeated calls of one need stay with their replica.
  // So a lookup and a query are components too.
  static void add_calls(const v1::PlatformPart& part, const std::string& component,
                        const std::map<std::string, int>& calls,
                        std::vector<std::string>& overrides) {
    const std::string needed = is_cluster_dns(part) ? part.name() + "-lookup" : component;
    std::vector<std::string> counts;
    counts.reserve(calls.size());
    for (const auto& [capability, count] : calls)
      counts.push_back(fmt::format("{}: {}x", capability, count));
    if (is_cluster_dns(part)) {
      const std::string query = part.name() + "-query";
      const auto add = [&](const std::string& name, const std::string& callee,
                           const std::string& settings) {
        overrides.push_back(fmt::format("components.{}={{replicas: 1, {}, needs: {{{}: {{{}}}}}}}",
                                        name, kAddsNoTime, callee, settings));
        overrides.push_back(platform_origin(name));
      };
      add(query, component, kAttemptPatience);
      add(needed, query,
          fmt::format("only_for: {{{}}}, {}", fmt::join(counts, ", "), kQueryPatience));
    }
    for (const auto& [capability, count] : calls)
      overrides.push_back(fmt::format("capabilities.{}.needs.{}={{}}", capability, needed));
  }

  std::optional<Difference> in_lost_places(const v1::PlatformPart& part,
                                           const std::vector<std::string>& described) const {
    Difference difference{.text = hit_text(part, faults_.lost)};
    const bool is_hit = !difference.text.empty();
    const auto may_be_lost = [&](const std::string& name) {
      return std::ranges::any_of(run_.scenario.components().at(name).in(),
                                 [&](const std::string& place) { return is_lost(place); });
    };
    if (!is_hit && std::ranges::none_of(described, may_be_lost)) return std::nullopt;
    if (!is_hit) difference.text = fmt::format("The fault hits no pod of {}.", part.name());
    const std::vector<std::string> places = places_of(part);
    if (places.empty()) return difference;
    for (const std::string& name : described) move(name, places, difference.overrides);
    if (!is_hit) return difference;

    // A component with a `ttl` gets no calls, so it cannot stand for the lookups of the probes.
    const auto called = std::ranges::find_if(
        described, [&](const auto& name) { return run_.scenario.components().at(name).called(); });
    const std::string added = described.empty() ? part.name() : part.name() + "-pods";
    const std::string& component = called == described.end() ? added : *called;
    const std::map<std::string, int> calls = unstated_calls(part, component);
    if (calls.empty()) {
      if (described.empty()) {
        difference.advice = is_cluster_dns(part) ? "No probe looks up a name, but applications may."
                                                 : "No probe is known to pass it, but users may.";
      }
      return difference;
    }
    if (called == described.end()) {
      difference.overrides.push_back(fmt::format(
          "components.{}={{in: [{}], replicas: {}, {}, health_check: {{node_grace: {}}}}}", added,
          fmt::join(places, ", "), places.size(), kAddsNoTime, node_grace()));
      difference.overrides.push_back(platform_origin(added));
    }
    add_calls(part, component, calls, difference.overrides);
    difference.text += fmt::format(" The tests of {} {}.", fmt::join(sorted_names(calls), " and "),
                                   is_cluster_dns(part) ? "look up a name there" : "pass it");
    return difference;
  }

  const StagedRun& run_;
  const v1::ClusterState& cluster_;
  const NodeFaults faults_;
};

}  // namespace

std::vector<Difference> platform_differences(const StagedRun& run,
                                             const v1::ClusterState& cluster) {
  return PlatformCheck(run, cluster).differences();
}

}  // namespace chokepoint::controller
