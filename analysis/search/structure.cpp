#include "analysis/search/structure.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "base/sorted.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/placement.h"
#include "scenarios/model/work_limits.h"
#include "sim/components/features/standby.h"
#include "sim/components/order.h"
#include "sim/limits.h"

namespace chokepoint::sim {
namespace {

// Whether so many of them can agree.
bool agree(const v1::Quorum& quorum, double on, double all) {
  if (!quorum.has_need()) return 2 * on > all;
  const bool is_share = quorum.need().unit() == v1::UNIT_RATIO;
  return on > 0 && on >= quorum.need().value() * (is_share ? all : 1) - kRounding;
}

// Share of a queue's parts that take messages. A part that has lost its leader gets another one
// only with a control plane.
double taking(const v1::Queue& queue, const std::vector<bool>& on, bool has_control_plane) {
  const std::size_t copies = std::min<std::size_t>(queue.copies(), on.size());
  double taking = 0;
  for (std::size_t part = 0; part < on.size(); ++part) {
    std::size_t left = 0;
    for (std::size_t copy = 0; copy < copies; ++copy) left += on[(part + copy) % on.size()] ? 1 : 0;
    const bool is_led = on[part] || (has_control_plane && left > 0);
    taking += is_led && left >= std::min<std::size_t>(queue.in_sync(), copies) ? 1 : 0;
  }
  return taking / static_cast<double>(on.size());
}

// It keeps working, or comes back, in any of its places.
bool moves(const v1::Component& spec) {
  return is_regional(spec) || (spec.replicas().is_fixed_group() && !spec.has_quorum() &&
                               !spec.has_queue() && !spec.one_place());
}

}  // namespace

bool Structure::Part::is_lost(const Failed& failed) const {
  return std::ranges::any_of(lost_with, [&](std::size_t candidate) { return failed[candidate]; });
}

double Structure::own_level(const Node& node, const Failed& failed, const Levels& levels) const {
  if (node.whole.is_lost(failed)) return 0;
  if (!node.choices.empty()) {
    double best = 0;
    for (const std::size_t choice : node.choices) best = std::max(best, levels[choice].gives);
    return best;
  }
  if (!node.members.empty()) {
    double on = 0;
    double all = 0;
    for (const Member& member : node.members) {
      const bool is_on = !member.itself.is_lost(failed) &&
                         std::ranges::all_of(member.needs, [&](std::size_t need) {
                           return levels[need].works > 0;
                         });
      if (member.spec->required() && !is_on) return 0;
      if (member.spec->required()) continue;
      const double weight = member.spec->has_share() ? member.spec->share() : 1;
      all += weight;
      on += is_on ? weight : 0;
    }
    const bool is_enough =
        node.spec->quorum().shrinks() ? on > 0 : agree(node.spec->quorum(), on, all);
    return is_enough || all <= 0 ? 1 : 0;
  }
  const auto is_on = [&](const Part& replica) { return !replica.is_lost(failed); };
  if (node.spec->has_queue()) {
    std::vector<bool> on;
    std::ranges::transform(node.replicas, std::back_inserter(on), is_on);
    return taking(node.spec->queue(), on, !node.control_plane.is_lost(failed));
  }
  const auto on = static_cast<double>(std::ranges::count_if(node.replicas, is_on));
  const bool works = node.spec->has_quorum()
                         ? agree(node.spec->quorum(), on, static_cast<double>(node.replicas.size()))
                         : on > 0;
  return works ? 1 : 0;
}

Structure::Level Structure::level(const Node& node, const Failed& failed,
                                  const Levels& levels) const {
  double works = own_level(node, failed, levels);
  if (node.spec->has_standby()) {
    const bool has_copy =
        std::ranges::any_of(node.standby, [&](const Part& part) { return !part.is_lost(failed); });
    if (works <= 0 && node.spec->standby().automatic()) works = has_copy ? 1 : 0;
    if (node.spec->standby().sync() && !node.spec->standby().optional() && !has_copy) {
      works = std::min(works, 1 - writes_of(*node.spec));
    }
  }
  if (node.owner && levels[*node.owner].works <= 0) works = 0;
  if (node.spec->has_queue()) return {works, works};  // it delivers later
  const double needs = met(node.needs, levels);
  const bool is_passed_by = works <= 0 && node.spec->fail_open();
  return {std::min(works, needs), is_passed_by ? needs : std::min(works, needs)};
}

double Structure::met(const std::vector<Link>& needs, const Levels& levels) const {
  double least = 1;
  for (const Link& need : needs) {
    double works = levels[need.to].gives;
    if (need.spec->has_within()) works = std::min(works, met(nodes_[need.to].needs, levels));
    if (need.spec->has_share()) works = works >= need.spec->share() - kRounding ? 1 : 0;
    least = std::min(least, 1 - std::min(1.0, need.spec->calls()) * (1 - works));
  }
  return least;
}

bool Structure::is_down(const Failed& failed) const {
  Levels levels;
  for (const Node& node : nodes_) levels.push_back(level(node, failed, levels));
  return met(needs_, levels) <= .5;
}

bool Structure::is_down(const Indices& failed) const {
  Failed all(touching_.size());
  for (const std::size_t candidate : failed) all[candidate] = true;
  return is_down(all);
}

// Candidates that keep it up although all others fail; without any one of them, it would be down.
Indices Structure::enough(Failed failed, const std::function<void()>& on_step) const {
  Indices kept;
  for (std::size_t candidate = 0; candidate < failed.size(); ++candidate) {
    if (failed[candidate] || !touching_[candidate]) continue;
    on_step();
    failed[candidate] = true;
    if (!is_down(failed)) continue;
    failed[candidate] = false;
    kept.push_back(candidate);
  }
  return kept;
}

// Whatever else takes it down as well must hit one of those that are enough, so no others are
// tried.
Result<std::vector<Indices>> Structure::minimal_cuts(std::size_t most,
                                                     const OnProgress& progress) const {
  const auto steps_per_set =
      static_cast<double>(nodes_.size()) * static_cast<double>(std::ranges::count(touching_, true));
  std::vector<Indices> cuts;
  std::set<Indices> harmless = {{}};  // of the size before
  for (std::size_t size = 1; size <= most; ++size) {
    std::set<Indices> tried;
    std::set<Indices> next;
    const std::string subject = fmt::format("a search for sets of {} needs", size);
    const std::string hint =
        size > 1
            ? fmt::format("use --max-failures {}, or exclude failures with --without", size - 1)
            : "exclude failures with --without";
    const double steps = static_cast<double>(harmless.size()) * steps_per_set;
    if (steps > kMaxSearchSteps) {
      return Error{.message = over_limit(subject, steps, "steps", kMaxSearchSteps), .hint = hint};
    }
    std::size_t examined = 0;
    for (const Indices& set : harmless) {
      if (const auto sets = static_cast<double>(tried.size()); sets > kMaxSearchSets) {
        return Error{.message = over_limit(subject + " at least", sets, "sets", kMaxSearchSets),
                     .hint = hint};
      }
      const auto report = [&, done = examined++] {
        if (progress) progress({.done = done, .total = harmless.size(), .unit = "sets"});
      };
      Failed failed(touching_.size());
      for (const std::size_t candidate : set) failed[candidate] = true;
      for (const std::size_t candidate : enough(failed, report)) {
        report();
        Indices larger = set;
        larger.insert(std::ranges::upper_bound(larger, candidate), candidate);
        const bool is_known = std::ranges::any_of(cuts, [&](const Indices& cut) {
          return cut.size() < size && std::ranges::includes(larger, cut);
        });
        if (is_known || !tried.insert(larger).second) continue;
        if (is_down(larger)) {
          cuts.push_back(std::move(larger));
        } else {
          next.insert(std::move(larger));
        }
      }
    }
    harmless = std::move(next);
  }
  std::ranges::stable_sort(cuts, [](const Indices& a, const Indices& b) {
    return a.size() != b.size() ? a.size() < b.size() : a < b;
  });
  return cuts;
}

class Structure::Builder {
 public:
  Builder(Structure& made, const v1::Scenario& scenario, const std::string& capability,
          const std::vector<v1::Candidate>& candidates)
      : made_(made), scenario_(scenario), capability_(capability) {
    for (std::size_t i = 0; i < candidates.size(); ++i) {
      if (candidates[i].kind() != "fault") candidates_[candidates[i].name()] = i;
    }
    made.touching_.resize(candidates.size());
  }

  void build() {
    const std::set<std::string> needed = needed_for(capability_, scenario_);
    for (const std::string& name : in_order_of_needs(scenario_)) {
      if (!needed.contains(name)) continue;
      Node node = make(name, scenario_.components().at(name));
      nodes_[name] = made_.nodes_.size();
      made_.nodes_.push_back(std::move(node));
    }
    made_.needs_ = links(scenario_.capabilities().at(capability_).needs());
    touch_neighbours(needed);
  }

 private:
  // Others that need the same may overload it when they fail, as caches do.
  void touch_neighbours(std::set<std::string> shared) {
    for (const std::string& name : in_order_of_needs(scenario_)) {
      const v1::Component& spec = scenario_.components().at(name);
      const auto is_shared = [&](const v1::Need& need) { return shared.contains(need.name()); };
      if (shared.contains(name) || std::ranges::none_of(spec.needs(), is_shared)) continue;
      shared.insert(name);
      part({name, spec.software()});
      for (const std::string& place : places_of_replicas(spec)) part_at(place);
    }
  }

  Node make(const std::string& name, const v1::Component& spec) {
    Node node{.spec = &spec, .whole = part({name, spec.software()})};
    for (const std::string& place : places_of_replicas(spec)) {
      node.replicas.push_back(part_at(place));
    }
    if (is_in_unknown_place(spec) && !moves(spec)) {  // any of its places may be the one
      Part anywhere;
      for (const Part& place : node.replicas)
        anywhere.lost_with.insert(anywhere.lost_with.end(), place.lost_with.begin(),
                                  place.lost_with.end());
      node.replicas.assign(spec.replicas().least(), anywhere);
    }
    for (const std::string& written : spec.standby().in()) {
      for (const std::string& place : with_racks(written)) {
        node.standby.push_back(part_at(place, {name + "/standby", spec.software()}));
      }
    }
    node.control_plane = part({name + "/control-plane"});
    for (const v1::Party& party : spec.members()) node.members.push_back(member(name, party));
    for (const v1::Choice& choice : spec.one_of()) node.choices.push_back(nodes_.at(choice.name()));
    node.needs = links(spec.needs());
    const auto owner = nodes_.find(spec.funds().released_by());
    if (owner != nodes_.end()) node.owner = owner->second;
    return node;
  }

  Member member(const std::string& of, const v1::Party& party) {
    Member made{.itself = part({of + "/" + party.name(), party.software()}), .spec = &party};
    if (party.in_size() == 1) {
      const Part there = part_at(party.in(0));
      made.itself.lost_with.insert(made.itself.lost_with.end(), there.lost_with.begin(),
                                   there.lost_with.end());
    }
    for (const std::string& name : {party.name(), party.needs()}) {
      if (nodes_.contains(name)) made.needs.push_back(nodes_.at(name));
    }
    return made;
  }

  // Of those without which requests for the capability fail.
  std::vector<Link> links(const google::protobuf::RepeatedPtrField<v1::Need>& needs) const {
    std::vector<Link> links;
    for (const v1::Need& need : needs) {
      if (is_for(need, capability_) && !need.optional())
        links.push_back({nodes_.at(need.name()), &need});
    }
    return links;
  }

  Part part(const std::vector<std::string>& names) {
    Part made;
    for (const std::string& name : names) {
      const auto found = candidates_.find(name);
      if (found == candidates_.end()) continue;
      made.lost_with.push_back(found->second);
      made_.touching_[found->second] = true;
    }
    return made;
  }

  // Lost with the place and with each that it is in.
  Part part_at(const std::string& place, std::vector<std::string> names = {}) {
    for (std::size_t end = place.size(); end != std::string::npos && end > 0;
         end = place.rfind('/', end - 1)) {
      names.push_back(place.substr(0, end));
    }
    return part(names);
  }

  // Places with racks of their own, at or below this one.
  std::vector<std::string> with_racks(const std::string& written) const {
    std::vector<std::string> found;
    for (const std::string& place : sorted_names(scenario_.places())) {
      const bool is_there = place == written || place.starts_with(written + "/");
      if (is_there && scenario_.places().at(place).racks() > 0) found.push_back(place);
    }
    return found;
  }

  // Empty: nowhere.
  std::vector<std::string> places_of_replicas(const v1::Component& spec) const {
    std::vector<std::vector<std::string>> ways;
    for (const std::string& written : spec.in()) ways.push_back(with_racks(written));
    if (!ways.empty() && (moves(spec) || is_in_unknown_place(spec))) {
      std::vector<std::string> all;
      for (const auto& way : ways) all.insert(all.end(), way.begin(), way.end());
      return all;
    }
    std::vector<std::string> places(spec.replicas().least());
    for (std::size_t number = 0; number < places.size() && !ways.empty(); ++number) {
      places[number] = in_turn(ways, number);
    }
    return places;
  }

  Structure& made_;
  const v1::Scenario& scenario_;
  const std::string& capability_;
  std::map<std::string, std::size_t> candidates_;  // by name
  std::map<std::string, std::size_t> nodes_;       // by component
};

Structure::Structure(const v1::Scenario& scenario, const std::string& capability,
                     const std::vector<v1::Candidate>& candidates) {
  Builder(*this, scenario, capability, candidates).build();
}

}  // namespace chokepoint::sim
