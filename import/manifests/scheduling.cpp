#include "import/manifests/scheduling.h"

#include <algorithm>
#include <utility>

#include "base/boolean.h"
#include "import/lines/locator.h"
#include "import/manifests/kubernetes.h"
#include "import/names/words.h"

namespace chokepoint::import::manifests {

using kubernetes::kHostLabel;
using kubernetes::Object;
using kubernetes::Selector;

namespace {

constexpr const char* kRequired = "requiredDuringSchedulingIgnoredDuringExecution";
constexpr const char* kPreferred = "preferredDuringSchedulingIgnoredDuringExecution";
constexpr std::size_t kMaxTerms = 256;

std::string zone_of(const Object& object) {
  const std::string zone = kubernetes::label_value(object.labels, kubernetes::kZoneLabel);
  const std::string region =
      kubernetes::label_value(object.labels, "topology.kubernetes.io/region");
  if (zone.empty()) return {};
  return (region.empty() ? "" : plain_name(region) + "/") + plain_name(zone);
}

bool is_unready(const Object* object) {
  return std::ranges::any_of(at(object->json, {"status", "conditions"}), [](const Json& one) {
    return text(at(one, "type")) == "Ready" && text(at(one, "status")) != "True";
  });
}

bool is_primary_pod(const Object* pod) {
  return std::ranges::any_of(pod->labels, [](const auto& label) {
    return words::has_word(label.first, {"role"}) &&
           words::is_one_of(label.second, {"primary", "master", "leader"});
  });
}

std::vector<PodLocation> observed_pods(const Unit& unit, const kubernetes::Objects& objects) {
  std::vector<const Object*> pods = unit.workload.pods;
  if (!std::ranges::all_of(pods, is_unready)) std::erase_if(pods, is_unready);
  std::ranges::stable_partition(pods, is_primary_pod);
  std::vector<PodLocation> locations;
  for (const Object* pod : pods) {
    const std::string name = text(at(pod->spec(), "nodeName"));
    const Object* node = objects.find("Node", name);
    if (!name.empty()) locations.push_back({zone_of(node ? *node : *pod), plain_name(name)});
  }
  return locations;
}

// A node must also match one of these terms.
void restrict_nodes(const Json& terms, PodSet& set) {
  if (terms.empty()) return;
  if (set.node_terms.empty()) set.node_terms.emplace_back();
  for (const Selector& old : std::exchange(set.node_terms, {})) {
    for (const Json& term : terms) {
      if (set.node_terms.size() == kMaxTerms) return;
      auto& both = set.node_terms.emplace_back(Selector::read(term)).requirements;
      both.insert(both.end(), old.requirements.begin(), old.requirements.end());
    }
  }
}

// A later rule is a stricter one.
void add_zone_lines(Lines lines, PodSet& set) {
  add_lines(lines, set.zone_lines);
  set.zone_lines = std::move(lines);
}

// Some operators have `nodeSelector` inside `affinity`, or `nodeAffinity` outside it.
void add_node_rules(const Unit& unit, PodSet& set) {
  const Json& pod = *unit.workload.pod;
  const auto add_lines_of = [&](const Json& rule) {
    const std::string written = rule.dump(-1, ' ', false, Json::error_handler_t::replace);
    if (written.contains("/zone\"") || written.contains(kHostLabel))
      add_zone_lines(rule_lines(unit.object(), rule, {}, "limits the nodes of its pods"), set);
  };
  for (const Json* rules : {&pod, &at(pod, "affinity")}) {
    const Json& selector = at(*rules, "nodeSelector");
    if (!selector.empty()) restrict_nodes(Json::array({selector}), set);
    restrict_nodes(at(*rules, {"nodeAffinity", kRequired, "nodeSelectorTerms"}), set);
    add_lines_of(selector);
    add_lines_of(at(*rules, {"nodeAffinity", kRequired}));
    if (selector.contains(kHostLabel)) set.spread = ZoneSpread::single_zone;
  }
  if (const std::string node = text(at(pod, "nodeName")); !node.empty()) {
    restrict_nodes(Json::array({Json::object({{kHostLabel, node}})}), set);
    add_zone_lines(rule_lines(unit.object(), pod, {"nodeName"}), set);
    set.spread = ZoneSpread::single_zone;
  }
}

bool is_by_zone(const Json& rule) {
  const std::string key = text(at(rule, "topologyKey")) + text(at(rule, "antiAffinityTopologyKey"));
  return kubernetes::canonical_label(key) == kubernetes::kZoneLabel;
}

// A rule whose selector misses the pod's own labels does not keep its replicas apart.
bool spreads_itself(const Json& rule, const Unit& unit) {
  return is_by_zone(rule) &&
         (unit.row != nullptr ||
          Selector::read(at(rule, "labelSelector")).matches(unit.workload.labels));
}

void add_spread_rules(const Unit& unit, PodSet& set) {
  const Json& pod = *unit.workload.pod;
  const auto spread = [&](const Json& rule, ZoneSpread how, int zones) {
    if (how > set.spread) {
      set.zone_lines =
          rule_lines(unit.object(), rule,
                     {rule.contains("topologyKey") ? "topologyKey" : "antiAffinityTopologyKey"},
                     how == ZoneSpread::required ? "its pods must be in several zones"
                                                 : "its pods prefer several zones");
    }
    set.spread = std::max(set.spread, how);
    set.min_zones = std::max(set.min_zones, zones);
  };
  for (const Json& rule : at(pod, "topologySpreadConstraints")) {
    if (!spreads_itself(rule, unit)) continue;
    const bool is_soft = text(at(rule, "whenUnsatisfiable")) == "ScheduleAnyway" ||
                         number(at(rule, "maxSkew"), 1) >= std::max(2, set.replicas);
    spread(rule, is_soft ? ZoneSpread::preferred : ZoneSpread::required,
           replica_count(at(rule, "minDomains"), 0));
  }
  const Json& affinity = at(pod, "affinity");
  if (is_by_zone(affinity)) spread(affinity, ZoneSpread::preferred, 0);
  for (const Json& rule : at(affinity, {"podAntiAffinity", kRequired})) {
    if (spreads_itself(rule, unit)) spread(rule, ZoneSpread::required, set.replicas);
  }
  for (const Json& rule : at(affinity, {"podAntiAffinity", kPreferred})) {
    if (spreads_itself(at(rule, "podAffinityTerm"), unit))
      spread(at(rule, "podAffinityTerm"), ZoneSpread::preferred, 0);
  }
  if (unit.row != nullptr && unit.row->contains("zones") && set.replicas > 1 &&
      set.spread == ZoneSpread::unspecified && at(pod, "topologySpreadConstraints").empty()) {
    set.spread = ZoneSpread::preferred;
    set.zone_lines = {home_of(unit.object())};
    set.zone_lines.front().meaning = "its operator prefers several zones";
  }
}

void add_pod_affinity(const Unit& unit, const Units& units, PodSet& set) {
  for (const Json& rule : at(*unit.workload.pod, {"affinity", "podAffinity", kRequired})) {
    if (!is_by_zone(rule) && text(at(rule, "topologyKey")) != kHostLabel) continue;
    const auto others =
        units.select(Selector::read(at(rule, "labelSelector")), unit.object().space);
    if (others.size() != 1) continue;
    add_node_rules(*others[0], set);
    if (others[0] != &unit && others[0]->replicas != 1) continue;
    set.spread = ZoneSpread::single_zone;
    add_zone_lines(rule_lines(unit.object(), rule, {"topologyKey"}, "keeps its pods together"),
                   set);
  }
}

void add_claim(const Json& claim, const kubernetes::Objects& objects, PodSet& set) {
  if (const Object* volume = objects.find("PersistentVolume", text(at(claim, "volumeName")))) {
    restrict_nodes(at(volume->spec(), {"nodeAffinity", "required", "nodeSelectorTerms"}), set);
  }
  if (const Object* storage = objects.find("StorageClass", text(at(claim, "storageClassName")))) {
    restrict_nodes(at(storage->json, "allowedTopologies"), set);
  }
}

void add_volume_rules(const Unit& unit, const kubernetes::Objects& objects, PodSet& set) {
  for (const Json& claim : at(unit.object().spec(), "volumeClaimTemplates")) {
    set.has_volume = true;
    const std::string name = text(at(claim, {"metadata", "name"})) + "-" + unit.object().name;
    const Object* bound = objects.find("PersistentVolumeClaim", name + "-0", unit.object().space);
    add_claim(bound && set.replicas == 1 ? bound->spec() : at(claim, "spec"), objects, set);
  }
  for (const Json& volume : at(*unit.workload.pod, "volumes")) {
    const std::string name = text(at(volume, {"persistentVolumeClaim", "claimName"}));
    set.has_volume |= !name.empty();
    const Object* claim = objects.find("PersistentVolumeClaim", name, unit.object().space);
    if (claim == nullptr) continue;
    add_claim(claim->spec(), objects, set);
    // Only one node can mount it.
    const auto is_for_many = [](const Json& mode) { return text(mode).ends_with("Many"); };
    if (std::ranges::none_of(at(claim->spec(), "accessModes"), is_for_many)) {
      add_zone_lines(rule_lines(unit.object(), volume, {"persistentVolumeClaim", "claimName"},
                                "only one node can mount this volume"),
                     set);
      set.spread = ZoneSpread::single_zone;
    }
  }
}

}  // namespace

PodSet pod_set_of(const Unit& unit, const Units& units) {
  PodSet set{.replicas = std::max(1, unit.replicas),
             .is_on_every_node = unit.object().kind == "DaemonSet",
             .has_volume = unit.row != nullptr,
             .observed = observed_pods(unit, units.objects())};
  add_spread_rules(unit, set);
  add_node_rules(unit, set);
  add_pod_affinity(unit, units, set);
  add_volume_rules(unit, units.objects(), set);
  if (!set.observed.empty()) set.zone_lines = {home_of(unit.object())};
  if (set.zone_lines.empty()) set.zone_lines = lines_without_rule(unit, "zones");
  return set;
}

Lines lines_without_rule(const Unit& unit, const std::string& places) {
  const Json& pod = *unit.workload.pod;
  const std::string meaning = "no rule spreads its pods over " + places;
  Line home = home_of(unit.object());
  // Files that were not read may have a rule.
  if (!unit.object().annotation(kUnknownReplicas).empty() ||
      unit.workload.labels.contains(kPartLabel))
    return {home};
  for (const char* key : {"topologySpreadConstraints", "affinity"}) {
    Lines lines = rule_lines(unit.object(), pod, {key}, meaning);
    if (!lines.front().is_default && !lines.front().setting.empty()) return lines;
  }
  home.meaning = meaning;
  return {home};
}

std::vector<NodeGroup> node_groups_of(const kubernetes::Objects& objects) {
  std::vector<NodeGroup> groups;
  for (const Object* node : objects.of("Node")) {
    const bool is_reserved = std::ranges::any_of(at(node->spec(), "taints"), [](const Json& taint) {
      return text(at(taint, "key")).starts_with("node-role.kubernetes.io/");
    });
    if (zone_of(*node).empty() || is_reserved || is_unready(node) ||
        parse_boolean(text(at(node->spec(), "unschedulable"))) == true) {
      continue;
    }
    groups.push_back({{zone_of(*node)}, node->labels, 1});
    groups.back().labels.try_emplace(kHostLabel, node->name);
  }
  return groups;
}

}  // namespace chokepoint::import::manifests
