#include "analysis/design/trust/counts.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "analysis/design/failures/control_graph.h"
#include "analysis/design/trust/attack_path.h"
#include "analysis/design/trust/fewest_variables.h"
#include "scenarios/model/places.h"
#include "scenarios/model/signers.h"

namespace chokepoint::sim {
namespace {

using VariableSet = std::vector<ControlGraph::Id>;

// Which variables a set may use.
enum class Reach { keys, known, unresolved_too };

std::string_view kind_of_loss(TrustTarget::Kind kind) {
  if (kind == TrustTarget::Kind::key) return kinds::kMember;
  if (kind == TrustTarget::Kind::software) return kinds::kSoftware;
  return kind == TrustTarget::Kind::place ? kinds::kPlace : kinds::kComponent;
}

class CompromiseCounter {
 public:
  CompromiseCounter(const v1::Scenario& scenario, const std::vector<std::string>& without)
      : scenario_(scenario), graph_(scenario) {
    for (const std::string& name : without) {
      for (const std::string& seat : seats_of(scenario, name)) without_.insert(seat);
    }
    for (const auto& [name, spec] : scenario.components()) {
      for (const v1::Party& member : spec.members()) members_.insert(member.name());
    }
  }

  TrustCounts count() {
    for (const std::string& vault : guarded_vaults(scenario_)) add_vault(vault);
    std::ranges::stable_sort(paths_, {}, [](const Path& one) { return one.set.size(); });
    std::vector<Path*> leads;  // one for each attack
    for (Path& path : paths_) {
      const auto lead =
          std::ranges::find_if(leads, [&](const Path* one) { return covers(*one, path); });
      if (lead == leads.end()) {
        leads.push_back(&path);
        counts_.attacks.push_back(attack_for(path));
      } else {
        join(path, **lead, counts_.attacks[static_cast<std::size_t>(lead - leads.begin())]);
      }
    }
    // The largest vault names the theft. Without amounts, the main one tends to have the shortest
    // name.
    for (Attack& attack : counts_.attacks) {
      std::ranges::stable_sort(*attack.theft.mutable_vaults(), {}, [this](const std::string& name) {
        return std::pair(-scenario_.components().at(name).funds().amount(), name.size());
      });
    }
    return std::move(counts_);
  }

 private:
  // A smallest set for one vault.
  struct Path {
    std::string vault;
    ControlGraph::Id root;  // with any notice
    VariableSet set;
    unsigned at_least;
    double notice;
    std::vector<VariableSet> others = {};
    ControlGraph::Id past_teams = ThresholdFormula::kFalse;  // if it is the set for that formula
  };

  bool is_allowed(ControlGraph::Id variable, Reach reach) const {
    const TrustTarget& target = graph_.target(variable);
    if (without_.contains(target.name)) return false;
    if (reach == Reach::keys)
      return target.kind == TrustTarget::Kind::key ||
             (target.kind == TrustTarget::Kind::component && members_.contains(target.name));
    return reach == Reach::unresolved_too || target.kind != TrustTarget::Kind::unresolved;
  }

  // Infinity if the set does not make the root true.
  double time_of(ControlGraph::Id root, const VariableSet& set) const {
    return graph_.formula().true_from(graph_.formula().below(root), set)[root];
  }

  // Searches that allow the same variables share their result.
  const FewestVariables& fewest(ControlGraph::Id root, Reach reach) {
    VariableSet allowed = graph_.formula().below(root);
    std::erase_if(allowed, [&](ControlGraph::Id id) {
      return !graph_.formula().node(id).is_variable || !is_allowed(id, reach);
    });
    const auto [entry, is_new] = solved_.try_emplace({root, allowed});
    if (!is_new) return entry->second;
    entry->second = fewest_variables(graph_.formula(), root, [&](ControlGraph::Id id) {
      return std::ranges::binary_search(allowed, id);
    });
    narrow_places(root, allowed, entry->second.set);
    return entry->second;
  }

  // Replaces each place by the innermost one that does as much.
  void narrow_places(ControlGraph::Id root, const VariableSet& allowed, VariableSet& set) const {
    for (ControlGraph::Id& variable : set) {
      if (graph_.target(variable).kind != TrustTarget::Kind::place) continue;
      for (const ControlGraph::Id other : allowed) {
        const TrustTarget& inner = graph_.target(other);
        if (inner.kind != TrustTarget::Kind::place ||
            !is_within(inner.name, graph_.target(variable).name))
          continue;
        const ControlGraph::Id outer = std::exchange(variable, other);
        if (!std::isfinite(time_of(root, set))) variable = outer;
      }
    }
    std::ranges::sort(set);
  }

  // Without its failures. Absent if no set has the effect.
  std::optional<v1::SmallestSet> bounds_of(ControlGraph::Id root, Reach reach = Reach::known) {
    const FewestVariables& known = fewest(root, reach);
    const FewestVariables& any = fewest(root, reach == Reach::keys ? reach : Reach::unresolved_too);
    if (any.set.empty()) return std::nullopt;
    v1::SmallestSet bounds;
    bounds.set_at_least(static_cast<unsigned>(any.at_least));
    if (!known.set.empty()) bounds.set_at_most(static_cast<unsigned>(known.set.size()));
    bounds.set_is_limited(known.at_least < known.set.size() || any.at_least < any.set.size());
    return bounds;
  }

  v1::SmallestSet with_attack(v1::SmallestSet bounds, const std::string& vault,
                              ControlGraph::Id root, const VariableSet& set) const {
    if (set.empty()) return bounds;
    for (const v1::Candidate& one : trace_attack(graph_, vault, root, set).failures)
      *bounds.add_failures() = one;
    return bounds;
  }

  // The single compromises that make `within` true. First come those that silence nobody, and of
  // these the ones farthest from the funds, whose path shows the others.
  std::vector<VariableSet> single_ways(const std::string& vault, ControlGraph::Id root,
                                       ControlGraph::Id within) const {
    constexpr std::size_t kMostWays = 12;
    const VariableSet nodes = graph_.formula().below(within);
    std::vector<std::tuple<double, std::size_t, int, bool, ControlGraph::Id>> ways;
    for (const ControlGraph::Id id : nodes) {
      if (ways.size() == kMostWays) break;
      if (!graph_.formula().node(id).is_variable || !is_allowed(id, Reach::known) ||
          !std::isfinite(graph_.formula().true_from(nodes, {id})[within]))
        continue;
      const Attack attack = trace_attack(graph_, vault, root, {id});
      const TrustTarget& target = graph_.target(id);
      // A place says nothing new if a place in it has the same effect.
      const auto is_inside = [&](const auto& way) {
        const TrustTarget& other = graph_.target(std::get<4>(way));
        return other.kind == target.kind && is_within(other.name, target.name);
      };
      if (target.kind == TrustTarget::Kind::place && std::ranges::any_of(ways, is_inside)) continue;
      ways.emplace_back(attack.theft.notice_s(), attack.failures.size(), -attack.theft.path_size(),
                        target.kind == TrustTarget::Kind::place, id);
    }
    std::ranges::sort(ways);
    std::vector<VariableSet> sets;
    sets.reserve(ways.size());
    for (const auto& way : ways) sets.push_back({std::get<4>(way)});
    return sets;
  }

  // The smallest set, and the larger ones that give less and less notice.
  std::vector<Path> paths_to(const std::string& vault,
                             const std::function<ControlGraph::Id(double)>& root_within) {
    constexpr double kLessNotice = 1e-3;  // seconds
    const ControlGraph::Id root = root_within(ControlGraph::kAnyNotice);
    std::vector<Path> paths;
    for (double notice = ControlGraph::kAnyNotice; notice >= 0;) {
      const ControlGraph::Id within = root_within(notice);
      Path path{vault, root, fewest(within, Reach::known).set,
                static_cast<unsigned>(fewest(within, Reach::unresolved_too).at_least), 0};
      if (path.set.empty()) break;
      if (path.set.size() == 1) {
        path.others = single_ways(vault, root, within);
        path.set = path.others.front();
        path.others.erase(path.others.begin());
      }
      path.notice = time_of(root, path.set);
      notice = path.notice - kLessNotice;
      if (!paths.empty() && paths.back().set.size() >= path.set.size()) {
        path.at_least = std::min(path.at_least, paths.back().at_least);
        paths.pop_back();
      }
      paths.push_back(std::move(path));
    }
    return paths;
  }

  void add_path_past_teams(const std::string& vault, ControlGraph::Id root) {
    const ControlGraph::Id unstopped = graph_.theft(vault, ControlGraph::kPastTeams);
    const VariableSet& set = fewest(unstopped, Reach::known).set;
    const auto is_known = [&](const Path& one) {
      return one.vault == vault && one.set.size() <= set.size() &&
             std::isfinite(time_of(unstopped, one.set));
    };
    if (set.empty() || std::ranges::any_of(paths_, is_known)) return;
    paths_.push_back(
        {.vault = vault,
         .root = root,
         .set = set,
         .at_least = static_cast<unsigned>(fewest(unstopped, Reach::unresolved_too).at_least),
         .notice = time_of(root, set),
         .past_teams = unstopped});
  }

  void add_thefts(const std::string& vault, v1::VaultCount& count) {
    const ControlGraph::Id root = graph_.theft(vault);
    const std::optional<v1::SmallestSet> bounds = bounds_of(root);
    if (!bounds) return;
    std::vector<Path> paths =
        paths_to(vault, [&](double notice) { return graph_.theft(vault, notice); });
    *count.mutable_theft() =
        with_attack(*bounds, vault, root, paths.empty() ? VariableSet() : paths.front().set);
    if (paths.empty()) return;
    count.set_notice_s(paths.front().notice);
    if (const auto keys = bounds_of(root, Reach::keys)) {
      const VariableSet& set = fewest(root, Reach::keys).set;
      const auto is_key = [this](ControlGraph::Id id) { return is_allowed(id, Reach::keys); };
      const bool is_same = std::ranges::all_of(paths.front().set, is_key);
      *count.mutable_keys() = with_attack(*keys, vault, root, is_same ? paths.front().set : set);
      if (!is_same && set.size() > 1) paths.front().others.push_back(set);
    }
    const auto instant = count.notice_s() > 0 ? bounds_of(graph_.theft(vault, 0)) : std::nullopt;
    if (instant) {
      *count.mutable_instant_theft() = with_attack(
          *instant, vault, root, paths.back().notice > 0 ? VariableSet() : paths.back().set);
    }
    paths_.insert(paths_.end(), paths.begin(), paths.end());
    add_path_past_teams(vault, root);
    const v1::Funds& funds = scenario_.components().at(vault).funds();
    const bool is_limited = funds.has_limits() || funds.has_breaker() || funds.has_monitor();
    if (!is_limited || funds.released_by().empty()) return;
    for (Path& path :
         paths_to(vault, [&](double notice) { return graph_.takeover(vault, notice); }))
      paths_.push_back(std::move(path));
  }

  void add_vault(const std::string& vault) {
    const v1::Funds& funds = scenario_.components().at(vault).funds();
    v1::VaultCount& count = counts_.vaults.emplace_back();
    count.set_vault(vault);
    if (funds.has_min_compromises()) count.set_min_compromises(funds.min_compromises());
    count.set_honest_delay_s(approval_delay(scenario_, funds.released_by()));
    add_thefts(vault, count);
    const ControlGraph::Id pause = graph_.pause(vault);
    if (const auto bounds = bounds_of(pause))
      *count.mutable_pause() = with_attack(*bounds, vault, pause, fewest(pause, Reach::known).set);
    const ControlGraph::Id freeze = graph_.freeze(vault);
    if (const auto bounds = bounds_of(freeze)) {
      *count.mutable_freeze() = *bounds;
      for (const ControlGraph::Id id : fewest(freeze, Reach::known).set) {
        const TrustTarget& target = graph_.target(id);
        *count.mutable_freeze()->add_failures() = candidate(kind_of_loss(target.kind), target.name);
      }
    }
    add_questions(vault, count);
  }

  // Those that give the smallest conceivable set come first.
  void add_questions(const std::string& vault, v1::VaultCount& count) {
    const ControlGraph::Id root = graph_.theft(vault);
    for (const VariableSet& nodes :
         {fewest(root, Reach::unresolved_too).set, graph_.formula().below(root)}) {
      for (const ControlGraph::Id id : nodes) {
        if (!graph_.formula().node(id).is_variable ||
            graph_.target(id).kind != TrustTarget::Kind::unresolved)
          continue;
        const std::string& question = graph_.question_about(graph_.target(id).name);
        if (!std::ranges::contains(count.questions(), question)) count.add_questions(question);
      }
    }
  }

  // The lead's set is as good for the other vault as that vault's own.
  bool covers(const Path& lead, const Path& path) const {
    const auto objective = [this](const Path& one) {
      return scenario_.components().at(one.vault).funds().min_compromises();
    };
    if (path.past_teams != ThresholdFormula::kFalse &&
        !std::isfinite(time_of(path.past_teams, lead.set)))
      return false;
    return lead.set.size() == path.set.size() && lead.notice == path.notice &&
           objective(lead) == objective(path) && time_of(path.root, lead.set) == path.notice;
  }

  Attack attack_for(const Path& path) const {
    Attack attack = trace_attack(graph_, path.vault, path.root, path.set);
    attack.theft.set_at_least(path.at_least);
    attack.evades_teams = path.past_teams != ThresholdFormula::kFalse;
    for (const VariableSet& set : path.others)
      attack.others.push_back(trace_attack(graph_, path.vault, path.root, set).failures);
    return attack;
  }

  void join(const Path& path, Path& lead, Attack& attack) const {
    for (auto index = std::ssize(lead.others); index-- > 0;) {
      if (std::isfinite(time_of(path.root, *(lead.others.begin() + index)))) continue;
      lead.others.erase(lead.others.begin() + index);
      attack.others.erase(attack.others.begin() + index);
    }
    const Attack more = trace_attack(graph_, path.vault, path.root, lead.set);
    if (!std::ranges::contains(attack.theft.vaults(), path.vault))
      attack.theft.add_vaults(path.vault);
    attack.theft.set_at_least(std::min(attack.theft.at_least(), path.at_least));
    attack.evades_teams = attack.evades_teams && path.past_teams != ThresholdFormula::kFalse;
    attack.takes_control = attack.takes_control && more.takes_control;
    attack.lying_members.insert(more.lying_members.begin(), more.lying_members.end());
    for (const std::string& name : more.theft.path()) {
      if (!std::ranges::contains(attack.theft.path(), name)) attack.theft.add_path(name);
    }
    for (const v1::Candidate& one : more.failures) {
      if (one.kind() == kinds::kMember &&
          !std::ranges::contains(attack.failures, one.name(), &v1::Candidate::name))
        attack.failures.insert(attack.failures.begin(), one);
    }
  }

  const v1::Scenario& scenario_;
  ControlGraph graph_;
  std::set<std::string> without_;  // with all seats of a member
  std::set<std::string> members_;  // names in all components
  std::map<std::pair<ControlGraph::Id, VariableSet>, FewestVariables> solved_;
  std::vector<Path> paths_;
  TrustCounts counts_;
};

}  // namespace

TrustCounts count_compromises(const v1::Scenario& scenario,
                              const std::vector<std::string>& without) {
  if (guarded_vaults(scenario).empty()) return {};
  return CompromiseCounter(scenario, without).count();
}

std::map<std::string, unsigned> lying_members(const v1::Scenario& scenario, const v1::Theft& theft,
                                              const Failures& failures) {
  const std::string& vault = theft.vaults(0);
  ControlGraph graph(scenario, vault);
  const ControlGraph::Id root = graph.theft(vault);
  std::set<std::string> targets;
  for (const v1::Candidate& one : failures) {
    if (one.kind() != kinds::kLying) continue;
    for (const std::string& seat : seats_of(scenario, one.name())) targets.insert(seat);
  }
  VariableSet set = graph.formula().below(root);
  std::erase_if(set, [&](ControlGraph::Id id) {
    return !graph.formula().node(id).is_variable || !targets.contains(graph.target(id).name);
  });
  return trace_attack(graph, vault, root, set).lying_members;
}

unsigned compromises_in(const Failures& failures) {
  return static_cast<unsigned>(std::ranges::count(failures, kinds::kLying, &v1::Candidate::kind));
}

unsigned demanded_compromises(const v1::Scenario& scenario, const v1::Theft& theft) {
  return scenario.components().at(theft.vaults(0)).funds().min_compromises();
}

}  // namespace chokepoint::sim
