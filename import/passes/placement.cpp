#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <vector>

#include "import/lines/locator.h"
#include "import/names/words.h"
#include "import/passes/graph.h"
#include "import/passes/passes.h"

namespace chokepoint::import::passes {
namespace {

using PlaceList = std::vector<std::string>;  // a place for each replica

constexpr const char* kFirstZone = "zone-1";  // the draft writes it when no file names a zone
constexpr int kMaxInventedZones = 6;

struct Location {
  PlaceList places = {};
  bool is_one_of = false;  // all replicas are in one of the places
  Witness witness = Witness::configured;
  std::uint64_t samples = 0;
};

std::string last_part(const std::string& path) { return path.substr(path.rfind('/') + 1); }

// A node label may call a zone anything, such as `rack-1` or `region-a`.
bool has_usual_zone_name(const std::string& path) {
  static const RE2 usual(
      R"(([a-z]+-[a-z]+-?\d+/)?(zone-\w+|[a-z]+-[a-z]*(east|west|north|south|central)-?\d+-?[a-f]))");
  return RE2::FullMatch(path, usual);
}

bool has_standby_replicas(const Component& component) {
  const Replication replication = component.runtime.replication;
  return component.runtime.is_known && is_store(component) && least_replicas(component) > 1 &&
         ((replication == Replication::primary && component.runtime.is_joined) ||
          replication == Replication::failover);
}

// {} stands for the names of components.
const char* zone_question(const Component& component) {
  return component.runtime.pods.empty()
             ? "Which zones hold {}? State 'in'."
             : "Which zones hold {}? Import `kubectl get nodes,pods -A -o json` too.";
}

// The loss of a zone that no file names is a question, not a finding.
void ask_about_zones(Facts& facts, const NameSet& zones, const std::string& text) {
  const bool has_pods = std::ranges::any_of(
      facts.components, [](const auto& one) { return !one.second.runtime.pods.empty(); });
  facts.assumptions.push_back(
      {.text = text,
       .about = {zones.begin(), zones.end()},
       .topic = v1::TOPIC_PLACEMENT,
       .if_wrong = v1::IF_WRONG_BETTER,
       .question = has_pods ? "In which zones do the pods run? Import `kubectl get nodes,pods -A "
                              "-o json` too."
                            : "Does all of it run in one zone? If not, state 'places' and 'in'."});
}

class Scheduler {
 public:
  explicit Scheduler(Facts& facts) : facts_(facts), foreign_places_(facts.places) {
    for (const std::string& place : facts.places) paths_.try_emplace(last_part(place), place);
    for (const NodeGroup& group : facts.node_groups) {
      for (const std::string& place : group.places) zones_.insert(zone_path(place));
      for (const auto& [key, value] : group.labels) known_labels_.insert(key);
    }
  }

  void run() {
    collect_zones();
    for (auto& [name, component] : facts_.components) find_shared_node(name, component);
    for (auto& [name, component] : facts_.components) {
      if (component.runtime.is_known && !component.fields.contains("in")) place(name, component);
    }
    declare_places();
    for (const auto& [text, remark] : remarks_)
      ask_about(facts_, remark.subjects, remark.assumption);
  }

 private:
  // Components with the same text share one assumption.
  void remark(const std::string& name, const Assumption& assumption) {
    remarks_.try_emplace(assumption.text, Remark{assumption}).first->second.subjects.insert(name);
  }
  void note(const std::string& name, const std::string& text) {
    remark(name, {.text = text, .topic = v1::TOPIC_REMARK});
  }
  void assume_zones(const std::string& name, const std::string& text, v1::IfWrong if_wrong) {
    remark(name, {.text = text,
                  .topic = v1::TOPIC_PLACEMENT,
                  .if_wrong = if_wrong,
                  .question = zone_question(facts_.components.at(name))});
  }

  // The same zone may be us-east-1a, us-east-1/us-east-1a and aws/us-east-1/us-east-1a.
  std::string zone_path(const std::string& zone) {
    if (zone.empty()) return kFirstZone;
    if (foreign_places_.contains(zone)) return zone;
    return paths_.try_emplace(last_part(zone), zone).first->second;
  }

  // Without nodes, the cluster has the zones that pods name, and as many as they spread over.
  void collect_zones() {
    int wanted = 1;
    NameSet named;
    for (const auto& [name, component] : facts_.components) {
      for (const PodSet& set : component.runtime.pods) {
        for (const PodLocation& pod : set.observed) {
          if (pod.zone.empty()) invented_.insert(kFirstZone);
          zones_.insert(zone_path(pod.zone));
          nodes_[zone_path(pod.zone)].insert(pod.node);
        }
        named.merge(named_zones(set));
        if (set.spread != ZoneSpread::preferred && set.spread != ZoneSpread::required) continue;
        const int usual = component.fields.contains("quorum") ? 3 : 2;
        wanted = std::max(wanted, std::min(std::max(usual, set.min_zones), set.replicas));
      }
    }
    are_zones_known_ = !zones_.empty();
    if (are_zones_known_) return;
    for (const std::string& zone : named) zones_.insert(zone_path(zone));
    for (int i = 1; std::ssize(zones_) < std::min(wanted, kMaxInventedZones); ++i) {
      const std::string zone = fmt::format("zone-{}", i);
      if (zones_.insert(zone).second) invented_.insert(zone);
    }
    is_implicit_ = foreign_places_.empty() && named.empty() && zones_.size() <= 2;
  }

  // Nodes become places where one of them can stop a component that has several replicas.
  void find_shared_node(const std::string& name, const Component& component) {
    std::map<std::pair<std::string, std::string>, int> pods;
    int total = 0;
    for (const PodSet& set : component.runtime.pods) {
      for (const PodLocation& pod : set.observed) {
        ++pods[{zone_path(pod.zone), pod.node}];
        ++total;
        if (!pod.zone.empty()) continue;
        split_.insert(kFirstZone);
        assume_zones(name, "nodes whose zone is unknown are assumed to share zone-1. They run",
                     v1::IF_WRONG_BETTER);
      }
    }
    for (const auto& [where, count] : pods) {
      const auto& [zone, node] = where;
      if (!is_fatal_share(component, count, total)) continue;
      note(name, "the node " + node + " alone can stop these, although they have several replicas");
      if (nodes_[zone].size() > 1 && !foreign_places_.contains(zone)) split_.insert(zone);
    }
  }

  // Labels that no node is known to have cannot be checked.
  bool admits(const PodSet& set, kubernetes::Labels labels, const std::string& zone) const {
    labels.try_emplace(kubernetes::kZoneLabel, last_part(zone));
    return set.node_terms.empty() || std::ranges::any_of(set.node_terms, [&](const auto& term) {
             return std::ranges::all_of(term.requirements, [&](const auto& rule) {
               return rule.matches(labels) ||
                      (rule.key != kubernetes::kZoneLabel && !known_labels_.contains(rule.key));
             });
           });
  }

  // Nodes by zone; 0 where their number is unknown.
  std::map<std::string, int> eligible_nodes(const PodSet& set) {
    std::map<std::string, int> nodes;
    for (const NodeGroup& group : facts_.node_groups) {
      const auto zones = static_cast<int>(group.places.size());
      int index = 0;
      for (const std::string& zone : group.places) {
        const int count = (group.nodes + zones - ++index) / zones;
        if (admits(set, group.labels, zone)) nodes[zone_path(zone)] += count;
      }
    }
    for (const std::string& zone : zones_) {
      if (facts_.node_groups.empty() && admits(set, {}, zone)) nodes[zone] = 0;
    }
    if (!nodes.empty()) return nodes;
    for (const std::string& zone : named_zones(set)) nodes[zone_path(zone)] = 0;
    return nodes;
  }

  Location observe(const PodSet& set) {
    Location location{.samples = set.observed.size()};
    for (const PodLocation& pod : set.observed) {
      const std::string zone = zone_path(pod.zone);
      location.places.push_back(split_.contains(zone) ? zone + "/" + pod.node : zone);
    }
    return location;
  }

  Location predict(const std::string& name, const PodSet& set) {
    PlaceList zones;
    PlaceList nodes;
    for (const auto& [zone, count] : eligible_nodes(set)) {
      zones.push_back(zone);
      nodes.insert(nodes.end(), std::clamp(count, 0, kMaxCounted), zone);
    }
    if (zones.empty()) {
      assume_zones(name, "no known node matches their selectors, so their zone is unknown",
                   v1::IF_WRONG_EITHER);
      return {{zones_.begin(), zones_.end()}, true, Witness::assumed};
    }
    if (set.is_on_every_node && !nodes.empty()) return {nodes};
    const bool is_invented =
        std::ranges::any_of(zones, [&](const auto& zone) { return invented_.contains(zone); });
    const bool is_evident = !is_invented && (are_zones_known_ || !named_zones(set).empty());
    Location location{zones, false, is_evident ? Witness::configured : Witness::assumed};
    const bool is_unspread = set.spread == ZoneSpread::unspecified && !are_zones_known_;
    if (set.replicas == 1 || zones.size() == 1 || nodes.size() == 1 || is_unspread ||
        set.spread == ZoneSpread::single_zone) {
      if (set.replicas > 1 && is_unspread && !is_evident) {
        assume_zones(name, "nothing spreads their pods, so they are assumed to be in one zone",
                     v1::IF_WRONG_BETTER);
      }
      location.is_one_of = zones.size() > 1;
      if (!location.is_one_of) location.places.assign(set.replicas, zones.front());
      return location;
    }
    location.places.clear();
    for (int i = 0; i < set.replicas; ++i) location.places.push_back(zones[i % zones.size()]);
    if (set.spread != ZoneSpread::required) {
      assume_zones(name, "assumed to be spread over zones, although no rule enforces it",
                   v1::IF_WRONG_WORSE);
    }
    if (set.spread != ZoneSpread::required || set.replicas % zones.size() != 0) {
      location.witness = Witness::assumed;
    }
    if (is_invented) {
      location.witness = set.spread == ZoneSpread::required ? Witness::hinted : Witness::assumed;
      assume_zones(
          name, fmt::format("the files contain no nodes; {} zones are assumed for", zones.size()),
          v1::IF_WRONG_WORSE);
    }
    return location;
  }

  Location locate(const std::string& name, const Component& component) {
    const std::vector<PodSet>& sets = component.runtime.pods;
    if (sets.empty()) return {{zones_.begin(), zones_.end()}, true, Witness::assumed};  // one host
    Location all;
    for (const PodSet& set : sets) {
      Location one = set.observed.empty() ? predict(name, set) : observe(set);
      if (sets.size() == 1) return one;
      if (one.is_one_of) {
        one = {PlaceList(set.replicas, one.places.front()), false, Witness::assumed};
      }
      all.places.insert(all.places.end(), one.places.begin(), one.places.end());
      all.witness = std::min(all.witness, one.witness);
      all.samples += one.samples;
    }
    return all;
  }

  void add_standby(const std::string& name, Component& component, Location& location) {
    const bool is_automatic = component.runtime.replication == Replication::failover;
    PlaceList others = location.places;
    if (!location.is_one_of && others.size() > 1) {
      location.places.resize(1);
      // The replica that would take over after the loss of the primary's place.
      const auto elsewhere = std::ranges::find_if(
          others, [&](const std::string& place) { return place != others.front(); });
      others = {elsewhere == others.end() ? others.front() : *elsewhere};
    }
    used_.insert(others.begin(), others.end());
    component.fields["replicas"].value = ReplicaCount{1};
    Standby standby{.in = written_places(others)};
    if (is_automatic) standby.takeover = "takes: 10s";
    component.fields["standby"] = {std::move(standby)};
    component.fields["standby"].lines = component.fields["replicas"].lines;
    if (!is_automatic)
      return note(name, "no file shows an automatic failover, so a team must promote a replica of");
    remark(name,
           {.text = "a replica is assumed to take over automatically in",
            .topic = v1::TOPIC_REPLICAS,
            .if_wrong = v1::IF_WRONG_WORSE,
            .question = "Does a replica of {} take over within seconds? A game day shows it."});
  }

  // Members that do not run still count for the majority.
  static void correct_counts(Component& component, const Location& location) {
    const std::vector<PodSet>& sets = component.runtime.pods;
    if (sets.size() != 1) return;
    const PodSet& set = sets.front();
    if (set.missing > 0 && component.fields.contains("quorum")) {
      const int majority = (set.replicas + set.missing) / 2 + 1;
      component.fields["quorum"].value = std::to_string(std::min(majority, set.replicas));
    }
    if (set.is_on_every_node && set.replicas == 1 && !location.is_one_of) {
      component.fields["replicas"].value = ReplicaCount{static_cast<int>(location.places.size())};
    }
  }

  void place(const std::string& name, Component& component) {
    Location location = locate(name, component);
    correct_counts(component, location);
    if (is_implicit_ && location.is_one_of) location = {{kFirstZone}};
    if (has_standby_replicas(component)) add_standby(name, component, location);
    const NameSet distinct(location.places.begin(), location.places.end());
    const bool is_spread = distinct.size() > 1 && !location.is_one_of;
    Lines lines;
    for (const PodSet& set : component.runtime.pods) add_lines(lines, set.zone_lines);
    if (is_implicit_ && !is_spread && !(used_.size() > 1 && component.fields.contains("standby"))) {
      if (least_replicas(component) > 1 || component.fields.contains("standby"))
        component.omitted["in"] = lines;
      return;
    }
    used_.insert(distinct.begin(), distinct.end());
    // The simulator fills a list of places in turn, as `predict` does.
    const bool is_in_turn = location.samples == 0 && component.runtime.pods.size() == 1 &&
                            !component.runtime.pods.front().is_on_every_node;
    if (is_in_turn) location.places.assign(distinct.begin(), distinct.end());
    component.fields["in"] = {written_places(location.places), location.witness, location.samples,
                              lines};
    if (location.is_one_of && distinct.size() > 1 && least_replicas(component) > 1) {
      component.fields["one_place"] = {.value = "true", .lines = lines};
    }
    if (is_spread && component.runtime.node_loss_check) {
      component.fields["health_check"] = {*component.runtime.node_loss_check};
      note(name,
           "pods of a lost node get requests until Kubernetes detects the loss. Its default "
           "node-monitor-grace-period gives the node_grace of");
    }
    const auto is_movable = [](const PodSet& set) {
      return !set.has_volume && set.node_terms.empty();
    };
    if (!is_spread && zones_.size() > 1 && !is_store(component) &&
        !component.runtime.pods.empty() &&
        std::ranges::all_of(component.runtime.pods, is_movable)) {
      note(name,
           "Kubernetes may move pods out of a lost zone after about 6min, if there is room. "
           "This is not simulated for");
    }
  }

  void declare_places() {
    if (is_implicit_ || used_.empty()) return;
    for (const std::string& place : used_) {
      if (split_.contains(place)) continue;
      if (facts_.places.insert(place).second && invented_.contains(place)) {
        facts_.assumed_places.insert(place);
      }
    }
    for (const std::string& zone : zones_) {
      const bool is_declared = facts_.places.contains(zone) || split_.contains(zone);
      if (is_declared && !foreign_places_.contains(zone) && !has_usual_zone_name(zone))
        facts_.stated_zones.insert(zone);
    }
    NameSet unnamed;
    for (const std::string& zone : invented_) {
      if (facts_.assumed_places.contains(zone)) unnamed.insert(zone);
    }
    if (!unnamed.empty())
      ask_about_zones(facts_, unnamed, "no file names " + words::name_list(unnamed));
    for (const std::string& zone : split_) {
      for (const std::string& node : nodes_[zone]) facts_.places.insert(zone + "/" + node);
    }
    for (const auto& [name, component] : facts_.components) {
      const Fields& fields = component.fields;
      if (!fields.contains("in") && !fields.contains("service") && !fields.contains("one_of") &&
          field_value(component, "type") != "external") {
        assume_zones(name, "no file says where these run, so no loss of a place affects them",
                     v1::IF_WRONG_WORSE);
      }
    }
  }

  Facts& facts_;
  const NameSet foreign_places_;              // of other sources
  std::map<std::string, std::string> paths_;  // of zones, by their name
  std::map<std::string, NameSet> nodes_;      // that have pods, by zone
  NameSet zones_;
  NameSet invented_;
  NameSet split_;  // zones whose nodes are places
  NameSet used_;
  NameSet known_labels_;
  bool are_zones_known_ = false;
  bool is_implicit_ = false;  // the draft's own zone-1 and zone-2 suffice
  struct Remark {
    Assumption assumption = {};
    NameSet subjects = {};
  };
  std::map<std::string, Remark> remarks_;  // by text
};

// Traces show only the instances that they met.
bool has_stated_replicas(const Component& component) {
  const auto replicas = component.fields.find("replicas");
  if (replicas == component.fields.end()) return false;
  const Fact& fact = replicas->second;
  const bool is_guess = fact.witness == Witness::assumed
                            ? component.runtime.is_known
                            : fact.witness == Witness::hinted && fact.samples > 0;
  return least_replicas(component) > 1 || component.runtime.is_joined || !is_guess;
}

}  // namespace

bool is_fatal_share(const Component& component, int lost, int all) {
  return lost >= std::max(2, component.fields.contains("quorum") ? (all + 1) / 2 : all);
}

NameSet named_zones(const PodSet& set) {
  NameSet zones;
  for (const kubernetes::Selector& term : set.node_terms) {
    for (const kubernetes::Requirement& rule : term.requirements) {
      if (rule.key != kubernetes::kZoneLabel || rule.is_negated) continue;
      for (const std::string& zone : rule.values) zones.insert(plain_name(zone));
    }
  }
  return zones;
}

void place_replicas(Facts& facts) { Scheduler(facts).run(); }

void report_defaults(Facts& facts) {
  bool uses_default_zone = false;
  bool has_definitions = false;
  NameSet private_peers;
  std::vector<std::string> uncounted;
  for (const std::string& name : reached_by_users(facts)) {
    const Component& component = facts.components.at(name);
    const Fields& fields = component.fields;
    has_definitions |= component.runtime.is_known || fields.contains("service");
    if (field_value(component, "type") == "external") {
      if (fields.at("type").witness == Witness::assumed && component.work.count() > 0 &&
          !component.origin.is_known())
        private_peers.insert(name);
      continue;
    }
    if (fields.contains("one_of")) continue;
    const bool is_outside = fields.contains("external");
    // A managed service needs no count, and a placeholder has its own assumption.
    if (is_outside &&
        (!is_store(component) || fields.contains("service") || component.runtime.is_placeholder))
      continue;
    uses_default_zone |= !is_outside && facts.places.empty() && !fields.contains("in");
    if (!has_stated_replicas(component) && !is_dispensable(component)) uncounted.push_back(name);
  }
  if (uses_default_zone) {
    ask_about_zones(
        facts, {kFirstZone},
        fmt::format("no file names a zone; components without 'in' are assumed to share {}",
                    kFirstZone));
  }
  ask_about(facts, private_peers,
            {.text = "only the spans of their callers show these, so their replicas are unknown",
             .topic = v1::TOPIC_REPLICAS,
             .if_wrong = v1::IF_WRONG_BETTER,
             .question = "What keeps {} available? No file defines it: import its files too."});
  if (uncounted.empty()) return;
  facts.assumptions.push_back(
      {.text = "where no file gives the number of replicas, one is assumed",
       .about = uncounted,
       .topic = v1::TOPIC_REPLICAS,
       .if_wrong = v1::IF_WRONG_BETTER,
       .question = fmt::format("{}How many replicas are there of {}? State 'replicas'.",
                               has_definitions ? "" : "Diagrams and traces do not state replicas. ",
                               words::name_list({uncounted.begin(), uncounted.end()}, 3))});
}

}  // namespace chokepoint::import::passes
