#include "gameday/plan/faults/cluster_faults.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "base/sorted.h"
#include "gameday/plan/faults/actions.h"
#include "gameday/plan/faults/bindings.h"
#include "gameday/plan/faults/methods.h"
#include "gameday/plan/faults/schedule.h"
#include "infra/kubernetes/cluster_state.h"
#include "scenarios/model/fault_methods.h"
#include "scenarios/model/places.h"
#include "scenarios/model/pod_address.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {
namespace {

constexpr const char* kNoPods = "no pod of the allowed namespaces has its name";
constexpr const char* kNoAddress = "the settings of its callers do not show its address";
constexpr const char* kNoConfigMap = "no pod mounts exactly one file of a ConfigMap with its name";
constexpr const char* kSeveralFiles = "its pods mount no key of a ConfigMap, or several";
constexpr const char* kNotMounted = "its pods do not mount that ConfigMap";
constexpr const char* kNoZone = "no node with an agent is in a zone of that name";
constexpr const char* kNoNodes = "the controller may not change nodes";
constexpr const char* kNoChart = "the controller runs outside the cluster";
constexpr const char* kAllowNodes = "install the chart with --set nodes=true";

constexpr std::array<std::pair<const char*, const char*>, 8> kClusterHints = {{
    {kSeveralFiles, "name one with --file COMPONENT=CONFIGMAP/KEY"},
    {kNotMounted, "name another with --file COMPONENT=CONFIGMAP/KEY"},
    {kNoPods, "name its workload with --target COMPONENT=NAME, or allow its namespace"},
    {kNoAddress, "name it with --calls COMPONENT=HOST:PORT"},
    {kNoConfigMap, "name it with --file COMPONENT=CONFIGMAP/KEY"},
    {kNoZone, "name the places of the scenario like the zones of the nodes"},
    {kNoNodes, kAllowNodes},
    {kNoChart, "nothing would revert the fault if it died; install the Helm chart"},
}};

Primitives refused_because(const char* why) { return {.why_none = why}; }

std::string each_pod(std::optional<std::uint32_t> port = {}) {
  return PodAddress{.space = kEachPod, .pod = kEachPod, .port = port}.name();
}

template <class Names>
std::string choice_of(const char* field, const Names& names) {
  std::vector<std::string> quoted;
  for (const std::string& name : names) quoted.push_back(in_quotes(name));
  return fmt::format("pods: {{{}: [{}]}}\n", field, fmt::join(quoted, ", "));
}

// The agents' own limit for each pod is cut down to the duration of the whole fault.
BoundFault in_each(const std::string& choice, std::string_view body) {
  body = body.substr(0, body.find('\n'));
  return {kClusterAgent, fmt::format("{}each: {{duration: 1h, {}}}\n", choice, body)};
}

std::string node_of_agent(const std::string& agent) { return agent.substr(agent.find('/') + 1); }

class ClusterPrimitives {
 public:
  ClusterPrimitives(const v1::Injection& injection, const Named& named,
                    const v1::Scenario& scenario, const v1::Deployment& deployment)
      : injection_(injection),
        named_(named),
        scenario_(scenario),
        deployment_(deployment),
        binding_(binding_of(named.whole)) {}

  std::optional<Primitives> make() const {
    if (denies_file(written())) return denied_file();
    switch (injection_.state()) {
      case v1::STATE_NODE_DOWN:
      case v1::STATE_NODE_DRAIN:
      case v1::STATE_NEW_VERSION:
        return disruption();
      case v1::STATE_BAD_VERSION:
        return bloat();
      case v1::STATE_STARVED:
        if (!binding_.workloads().empty() && !method_of(written())->is_on_calls)
          return refused_because("agents starve a pod only with stream_bandwidth");
        if (!method_of(written())->is_on_calls) return std::nullopt;
        break;
      case v1::STATE_DOWN:
      case v1::STATE_CUT_OFF:
      case v1::STATE_SLOW:
      case v1::STATE_FAILING:
        break;
      default:
        return std::nullopt;
    }
    if (named_.kind == Kind::place) return on_place();
    if (named_.kind == Kind::need) return on_calls({named_.whole}, named_.part);
    if (named_.kind == Kind::software) return on_software();
    if (named_.kind != Kind::component) return on_one_pod();
    if (!binding_.workloads().empty() && scenario_.components().at(named_.whole).called())
      return in_pods(choice_of("workloads", binding_.workloads()));
    // A member that no pod stands for is on a host with an agent of its own.
    if (!binding_.members().empty() && !PodAddress::parse(binding_.members(0).service()))
      return std::nullopt;
    return on_calls(sorted_names(deployment_.components()), named_.whole);
  }

 private:
  const v1::ComponentBinding& binding_of(const std::string& component) const {
    const auto bound = deployment_.components().find(component);
    return bound == deployment_.components().end() ? v1::ComponentBinding::default_instance()
                                                   : bound->second;
  }

  const v1::Fault& written() const { return fault_behind(injection_, scenario_); }

  // Each reader's own copy is covered, so the ConfigMap stays as it is.
  std::optional<Primitives> denied_file() const {
    if (binding_.readers().empty() || binding_.files().empty()) return std::nullopt;
    return Primitives{.faults = {in_each(choice_of("workloads", binding_.readers()),
                                         denied_file_fault(binding_.files(0).file()))}};
  }

  std::string data_consent() const {
    return deployment_.cluster().deletes_local_data() ? "deletes_local_data: true\n" : "";
  }

  // A bad version of a configuration names all its readers, and that of a program only its own.
  std::string other_readers() const {
    std::vector<std::string> others;
    for (const std::string& reader : binding_.readers()) {
      if (!binding_.workloads().empty() && !std::ranges::contains(binding_.workloads(), reader))
        others.push_back(in_quotes(reader));
    }
    return others.empty() ? "" : fmt::format(", other_readers: [{}]", fmt::join(others, ", "));
  }

  std::optional<Primitives> in_pods(const std::string& choice) const {
    v1::MemberBinding any;
    any.set_pause(each_pod());
    any.set_interface(each_pod());
    // Errors on a port for metrics would count as traffic, although no user gets one.
    const auto main =
        PodAddress::parse(binding_.members().empty() ? "" : binding_.members(0).service());
    const bool is_proxied = injection_.state() == v1::STATE_FAILING || written().has_with();
    any.set_service(each_pod(main && is_proxied ? main->port : 0));
    Primitives made = member_faults(injection_, scenario_, any);
    if (made.faults.empty()) return refused_because("agents slow a pod by a time, not by a factor");
    for (BoundFault& one : made.faults) one = in_each(choice, one.body);
    return made;
  }

  std::optional<Primitives> on_software() const {
    std::set<std::string> workloads;
    for (const auto& [name, spec] : scenario_.components()) {
      const auto& own = binding_of(name).workloads();
      if (spec.software() == named_.whole) workloads.insert(own.begin(), own.end());
    }
    return workloads.empty() ? std::nullopt : in_pods(choice_of("workloads", workloads));
  }

  std::optional<Primitives> on_one_pod() const {
    const std::vector<v1::MemberBinding> members = members_of(named_, scenario_, deployment_);
    const auto pod =
        members.empty() ? std::nullopt : PodAddress::parse(process_to_pause(members[0]));
    if (!pod) return std::nullopt;
    const std::string choice = choice_of("names", std::array{pod->space + "/" + pod->pod});
    if (injection_.state() != v1::STATE_DOWN) return in_pods(choice);
    return Primitives{.faults = {{kClusterAgent, choice + "kill: {}\n"}}};
  }

  Primitives on_calls(const std::vector<std::string>& callers, const std::string& callee) const {
    std::map<std::string, std::set<std::string>> by_target;  // the workloads that call it
    for (const std::string& caller : callers) {
      const v1::ComponentBinding& binding = binding_of(caller);
      for (const v1::MemberBinding& member : binding.members()) {
        auto call =
            PodAddress::parse(member.calls().contains(callee) ? member.calls().at(callee) : "");
        if (!call || binding.workloads().empty()) continue;
        call->space = call->pod = kEachPod;
        by_target[call->name()].insert(binding.workloads().begin(), binding.workloads().end());
      }
    }
    if (by_target.empty()) {
      const bool is_elsewhere =
          named_.kind == Kind::need || scenario_.components().at(callee).external();
      return refused_because(is_elsewhere ? kNoAddress : kNoPods);
    }
    Primitives made;
    for (const auto& [target, workloads] : by_target) {
      const std::string body = service_fault(injection_, scenario_, target);
      if (body.empty()) return refused_because("agents delay calls by a time, not by a factor");
      made.faults.push_back(in_each(choice_of("workloads", workloads), body));
    }
    made.spares_process =
        named_.kind == Kind::component &&
        (injection_.state() == v1::STATE_DOWN || injection_.state() == v1::STATE_CUT_OFF);
    return made;
  }

  template <class Names>
  Primitives cut_off(const Names& places) const {
    BoundFault fault = in_each(choice_of("places", places), packet_fault("", {each_pod()}).body);
    if (deployment_.cluster().nodes()) fault.body += "whole_nodes: true\n" + data_consent();
    return {.faults = {fault}};
  }

  std::optional<Primitives> on_place() const {
    if (injection_.state() == v1::STATE_FAILING) return std::nullopt;
    std::set<std::string> places;
    for (const auto& [name, binding] : deployment_.places()) {
      if (is_within(name, injection_.target()) && !binding.nodes().empty())
        places.insert(binding.nodes());
    }
    if (places.empty()) return refused_because(kNoZone);
    if (injection_.state() != v1::STATE_SLOW && injection_.towards().empty())
      return cut_off(places);
    Primitives made = on_network(injection_, deployment_);
    if (made.faults.empty()) return made;
    PacketScope scope = made.faults.front().packets;
    scope.interface = each_pod();
    return Primitives{
        .faults = {in_each(choice_of("places", places), packet_fault("", scope).body)}};
  }

  Primitives disruption() const {
    if (binding_.workloads().empty() || binding_.members().empty()) return refused_because(kNoPods);
    if (injection_.state() == v1::STATE_NODE_DOWN) {
      std::map<std::string, int> pods;  // by node
      for (const v1::MemberBinding& member : binding_.members())
        ++pods[node_of_agent(member.agent())];
      const auto fullest =
          std::ranges::max_element(pods, {}, [](const auto& one) { return one.second; });
      return cut_off(std::array{fullest->first});
    }
    const bool drains = injection_.state() == v1::STATE_NODE_DRAIN;
    if (drains && !deployment_.cluster().has_own_controller()) return refused_because(kNoChart);
    if (drains && !deployment_.cluster().nodes()) return refused_because(kNoNodes);
    return {.faults = {
                {kClusterAgent, choice_of("workloads", binding_.workloads()) +
                                    (drains ? "drain: {}\n" + data_consent() : "restart: {}\n")}}};
  }

  // A controller outside the cluster lets the agents cover the file, which they revert themselves.
  std::optional<Primitives> bloat() const {
    if (binding_.config_map().empty())
      return binding_.files().empty()
                 ? std::optional(
                       refused_because(binding_.workloads().empty() ? kNoConfigMap : kSeveralFiles))
                 : std::nullopt;
    const bool is_read = std::ranges::find_first_of(binding_.workloads(), binding_.readers()) !=
                         binding_.workloads().end();
    if (binding_.readers().empty() || (!binding_.workloads().empty() && !is_read))
      return refused_because(kNotMounted);
    const std::string choice = choice_of("workloads", binding_.readers());
    const std::uint32_t entries = binding_.files().empty() ? 0 : binding_.files(0).entries();
    const std::string size = entries > 0 ? fmt::format(", entries: {}", entries) : "";
    if (deployment_.cluster().has_own_controller()) {
      return Primitives{
          .faults = {{kClusterAgent, fmt::format("{}bloat: {{key: {}{}{}}}\n{}", choice,
                                                 in_quotes(binding_.config_map()), size,
                                                 other_readers(), data_consent())}}};
    }
    if (binding_.files().empty()) return refused_because(kNoChart);
    return Primitives{
        .faults = {in_each(
            choice, fmt::format("config_bloat: {{file: {}{}}}", in_quotes(binding_.files(0).file()),
                                size.empty() ? ", bytes: 1MB" : size))}};
  }

  const v1::Injection& injection_;
  const Named& named_;
  const v1::Scenario& scenario_;
  const v1::Deployment& deployment_;
  const v1::ComponentBinding& binding_;  // of the target's component; empty without one
};

// The simulator detects a lost node later than failing pods.
Difference spared_nodes(const v1::PlannedInjection& planned, const StagedRun& run) {
  Difference difference{
      .text = fmt::format("Only the pods of {} are cut off. Their nodes stay up, so Services drop "
                          "them sooner than after a real loss.",
                          planned.state() == v1::STATE_NODE_DOWN ? "the node" : planned.target()),
      .advice = run.deployment.cluster().has_own_controller()
                    ? fmt::format("To take the nodes too, {}.", kAllowNodes)
                    : "To take the nodes too, draft the files with `init --whole-nodes`.",
      .milder_faults = {planned.cause()}};
  for (const std::string& name : sorted_names(run.scenario.components())) {
    if (run.scenario.components().at(name).health_check().has_node_grace())
      difference.overrides.push_back(
          fmt::format("components.{}.health_check.node_grace=null", name));
  }
  return difference;
}

// The simulator takes the node of a component to be its own, unless the scenario names it.
std::optional<Difference> neighbours_hit(const v1::ClusterFault& fault,
                                         const v1::PlannedInjection& planned,
                                         const StagedRun& run) {
  const auto& bindings = run.deployment.components();
  if (!bindings.contains(planned.target())) return std::nullopt;
  std::set<std::string> nodes(fault.pods().places().begin(), fault.pods().places().end());
  for (const v1::MemberBinding& member : bindings.at(planned.target()).members()) {
    if (fault.has_drain()) nodes.insert(node_of_agent(member.agent()));
  }
  const auto named_node = [&](const std::string& name) {
    return run.scenario.components().at(name).scheduling().node();
  };
  std::vector<std::string> others;
  for (const std::string& name : sorted_names(run.scenario.components())) {
    const bool is_predicted =
        name == planned.target() ||
        (!named_node(name).empty() && named_node(name) == named_node(planned.target()));
    const auto is_there = [&](const v1::MemberBinding& member) {
      return nodes.contains(node_of_agent(member.agent()));
    };
    if (!is_predicted && bindings.contains(name) && !bindings.at(name).workloads().empty() &&
        std::ranges::any_of(bindings.at(name).members(), is_there))
      others.push_back(name);
  }
  if (others.empty()) return std::nullopt;
  return Difference{.text =
                        fmt::format("The fault also hits pods of {}, which share nodes with {}.",
                                    fmt::join(others, " and "), planned.target())};
}

std::optional<Difference> replaced_at_once(const v1::PlannedInjection& planned,
                                           const StagedRun& run) {
  constexpr double kKillTakes = 1;  // seconds
  const v1::Fault& fault = run.scenario.faults().at(planned.cause());
  if (fault.has_for_() && longest_of(fault.for_()) <= kKillTakes) return std::nullopt;
  return Difference{.text = "Kubernetes replaces a killed pod at once, so it does not stay down.",
                    .overrides = {fmt::format("faults.{}.for=1s", planned.cause())},
                    .advice =
                        "To judge the kill alone, give the fault `for: 1s`; to keep the pod away, "
                        "play 'cut_off'.",
                    .milder_faults = {planned.cause()},
                    .spares_only_restart = true};
}

}  // namespace

std::optional<Primitives> cluster_primitives(const v1::Injection& injection, const Named& named,
                                             const v1::Scenario& scenario,
                                             const v1::Deployment& deployment) {
  return ClusterPrimitives(injection, named, scenario, deployment).make();
}

std::string cluster_hint(std::string_view message) {
  for (const auto& [reason, hint] : kClusterHints) {
    if (message.contains(reason)) return hint;
  }
  return "";
}

bool ends_by_itself(const v1::ClusterFault& fault) {
  return fault.has_kill() || fault.has_drain() || fault.has_restart();
}

bool hits_copy(const v1::ClusterFault& fault, const v1::ComponentBaseline& component,
               const v1::CopyBaseline& copy, const v1::Deployment& deployment) {
  const auto counted = PodAddress::parse(copy.target().service() + copy.target().process());
  if (!counted) return false;
  const PodAddress hit = PodAddress::parse(target_name(fault.each())).value_or(PodAddress());
  if (counted->host != hit.host || (!hit.host.empty() && counted->port != hit.port)) return false;
  const v1::PodChoice& choice = fault.pods();
  if (!choice.names().empty())
    return std::ranges::contains(choice.names(), counted->space + "/" + counted->pod);
  if (!choice.places().empty()) {
    const auto place = deployment.places().find(place_of_agent(copy.agent(), deployment));
    v1::ClusterNode node;
    node.set_name(node_of_agent(copy.agent()));
    if (place != deployment.places().end()) node.set_zone(place->second.nodes());
    return kubernetes::is_in_places(node, choice);
  }
  // The calls to an external component are counted without the name of their caller.
  const auto owner =
      deployment.components().find(copy.caller().empty() ? component.component() : copy.caller());
  if (owner == deployment.components().end() || owner->second.workloads().empty())
    return !hit.host.empty();
  return std::ranges::find_first_of(owner->second.workloads(), choice.workloads()) !=
         owner->second.workloads().end();
}

std::vector<Difference> cluster_differences(const StagedRun& run,
                                            const std::vector<v1::PlannedInjection>& injections) {
  std::vector<Difference> found;
  std::set<std::string> only_kills;
  std::set<std::string> others;
  for (const v1::PlannedInjection& planned : injections) {
    const std::optional<v1::ClusterFault> fault = cluster_fault(planned);
    (fault && fault->has_kill() ? only_kills : others).insert(planned.cause());
    const v1::PrimitiveFault each = primitive_fault(planned);
    const bool is_total_loss = each.has_packet_loss() && each.packet_loss().share() >= 1;
    if (!fault && PodAddress::parse(target_name(each))) {
      found.push_back({.text = "The fault hits only the pods that run now, and spares their nodes.",
                       .advice = "Name a whole zone or a component.",
                       .milder_faults = {planned.cause()}});
    } else if (fault &&
               (!each.packet_loss().peers().empty() || !each.packet_delay().peers().empty())) {
      found.push_back({.text = fmt::format("The fault in {} affects only its traffic with the pods "
                                           "of the scenario that run now.",
                                           planned.target()),
                       .milder_faults = {planned.cause()}});
    } else if (fault && is_total_loss && !fault->pods().places().empty() && !fault->whole_nodes()) {
      found.push_back(spared_nodes(planned, run));
    }
    if (fault && (fault->has_drain() || planned.state() == v1::STATE_NODE_DOWN)) {
      if (auto difference = neighbours_hit(*fault, planned, run))
        found.push_back(*std::move(difference));
    }
  }
  for (const v1::PlannedInjection& planned : injections) {
    if (only_kills.erase(planned.cause()) == 0 || !run.scenario.faults().contains(planned.cause()))
      continue;
    if (std::optional<Difference> difference = replaced_at_once(planned, run)) {
      if (others.contains(planned.cause())) difference->overrides.clear();
      found.push_back(*std::move(difference));
    }
  }
  return found;
}

}  // namespace chokepoint::controller
