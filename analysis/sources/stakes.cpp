#include "analysis/sources/stakes.h"

#include <algorithm>
#include <functional>
#include <queue>
#include <tuple>
#include <utility>

#include "analysis/sources/stated_copies.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/reachable.h"

namespace chokepoint::sim {
namespace {

// Each cost of a call exceeds any sum of those before it, so the cheapest way is the surest.
constexpr int kPlainCall = 1;
constexpr int kStartupCall = 1 << 7;
constexpr int kGuessedCall = 1 << 14;
constexpr int kQueuedCall = 1 << 21;
constexpr int kNoCall = -1;

bool is_unconfirmed_call(const v1::Scenario& design, const std::string& caller,
                         const std::string& callee) {
  return is_guessed_field(design, caller, "needs." + callee) ||
         may_be_better(design, caller + "/" + callee, v1::TOPIC_CALLS);
}

// No file says whether callers answer without a cache.
bool may_be_bypassed(const v1::Scenario& design, const std::string& name) {
  return design.components().at(name).fail_open() || is_guessed_field(design, name, "fail_open");
}

std::vector<std::string> required_by(const v1::Component& spec) {
  std::vector<std::string> names = needed_to_run(spec);
  for (const v1::Need& need : spec.needs()) {
    if (need.optional()) std::erase(names, need.name());
  }
  return names;
}

}  // namespace

Stakes::Stakes(const v1::Scenario& design) : design_(design) {
  if (!is_judged_by_files(design)) return;
  for (const auto& [name, spec] : design.components()) {
    if (asks_for_copies(design, name)) redundant_.insert(name);
    for (const std::string& callee : needed_by(spec)) callers_[callee].insert(name);
  }
  const auto only_forwards = [&](const std::string& name) {
    return has_node_per_zone(design.components().at(name));
  };
  if (std::ranges::all_of(redundant_, only_forwards)) redundant_.clear();
  routed_ = reached_by_users("");
}

const Stake& Stakes::of(const std::string& component) const {
  const auto known = stakes_.find(component);
  return known != stakes_.end() ? known->second : stakes_[component] = find(component);
}

bool Stakes::are_bystanders(const std::vector<std::string>& components) const {
  return !redundant_.empty() && !components.empty() &&
         std::ranges::all_of(components, [this](const std::string& name) {
           return design_.components().contains(name) && !redundant_.contains(name) &&
                  of(name).effect == LossEffect::none;
         });
}

std::set<std::string> Stakes::reached_by_users(const std::string& without) const {
  std::vector<std::string> entries;
  for (const auto& [name, users] : design_.users()) {
    for (const v1::Use& use : users.uses()) {
      for (const v1::Need& need : design_.capabilities().at(use.name()).needs())
        entries.push_back(need.name());
    }
  }
  const std::vector<std::string> names =
      reachable(design_, entries, [&](const std::string& name, const v1::Component& spec) {
        return name == without || spec.has_queue() ? std::vector<std::string>() : required_by(spec);
      });
  return {names.begin(), names.end()};
}

int Stakes::cost_of_call(const std::string& caller, const std::string& callee) const {
  const v1::Component& spec = design_.components().at(caller);
  const auto need = std::ranges::find(spec.needs(), callee, &v1::Need::name);
  if (need == spec.needs().end()) return spec.one_of_size() == 1 ? kPlainCall : kNoCall;
  const bool is_for_start = is_only_for_startup(*need);
  // A router that loses one backend still serves the others.
  if (need->optional() || (!need->only_for().empty() && !is_for_start)) return kNoCall;
  const bool is_guess =
      is_unconfirmed_call(design_, caller, callee) || may_be_bypassed(design_, callee);
  const int cost = is_for_start ? kStartupCall : spec.has_queue() ? kQueuedCall : kPlainCall;
  return cost + (is_guess ? kGuessedCall : 0);
}

Stakes::Ways Stakes::ways_to(const std::string& component) const {
  Ways ways = {{component, {}}};
  using Reached = std::pair<int, std::string>;
  std::priority_queue<Reached, std::vector<Reached>, std::greater<>> open;
  for (open.emplace(0, component); !open.empty();) {
    const auto [cost, callee] = open.top();
    open.pop();
    const auto callers = callers_.find(callee);
    // Whatever cannot start keeps running, so its callers notice nothing.
    if (callers == callers_.end() || cost % kGuessedCall >= kStartupCall) continue;
    for (const std::string& caller : callers->second) {
      const int more = cost_of_call(caller, callee);
      const auto known = ways.find(caller);
      if (more == kNoCall || (known != ways.end() && known->second.cost <= cost + more)) continue;
      ways[caller] = {cost + more, callee};
      open.emplace(cost + more, caller);
    }
  }
  ways.erase(component);
  return ways;
}

void Stakes::note_guess(const std::string& caller, const std::string& callee, Stake& stake) const {
  const bool is_unconfirmed = is_unconfirmed_call(design_, caller, callee);
  if (stake.is_guess() || (!is_unconfirmed && !may_be_bypassed(design_, callee))) return;
  stake.guessed_caller = caller;
  stake.guessed_callee = callee;
  stake.may_be_optional = !is_unconfirmed;
}

void Stakes::add_stopped(const std::string& component, Stake& stake) const {
  const auto effect_of = [](int cost) {
    if (cost >= kQueuedCall) return LossEffect::delays;
    return cost % kGuessedCall >= kStartupCall ? LossEffect::blocks_start : LossEffect::stops;
  };
  const auto is_guess = [](int cost) { return cost % kQueuedCall >= kGuessedCall; };
  const Ways ways = ways_to(component);
  std::vector<std::pair<int, std::string>> hit;
  for (const auto& [name, way] : ways) {
    if (redundant_.contains(name)) hit.emplace_back(way.cost, name);
    // A provider's front says little, unless it calls the component itself.
    const bool is_telling =
        !design_.components().at(name).external() ||
        (way.next == component && design_.components().at(component).type() != "service");
    if (effect_of(way.cost) == LossEffect::stops && is_telling)
      (is_guess(way.cost) ? stake.maybe_needed_by : stake.needed_by).push_back(name);
  }
  if (hit.empty()) return;
  // Where several are equally near, the one that users reach leads.
  std::ranges::sort(hit, {}, [this](const auto& one) {
    return std::tuple(one.first, !routed_.contains(one.second), one.second);
  });
  const int nearest = hit.front().first;
  stake.effect = effect_of(nearest);
  for (const auto& [cost, name] : hit) {
    if (effect_of(cost) == stake.effect && is_guess(cost) == is_guess(nearest))
      stake.redundant.push_back(name);
  }
  for (stake.path = {stake.redundant.front()}; stake.path.back() != component;) {
    const std::string& next = ways.at(stake.path.back()).next;
    note_guess(stake.path.back(), next, stake);
    stake.path.push_back(next);
  }
}

void Stakes::add_cut_off(const std::string& component, Stake& stake) const {
  if (!routed_.contains(component)) return;
  const std::set<std::string> still_reached = reached_by_users(component);
  std::map<std::string, std::string> callers;
  std::vector<std::string> behind = {component};
  for (std::size_t next = 0; next < behind.size(); ++next) {
    const std::string caller = behind[next];
    for (const std::string& callee : required_by(design_.components().at(caller))) {
      if (!routed_.contains(callee) || still_reached.contains(callee) ||
          !callers.try_emplace(callee, caller).second)
        continue;
      behind.push_back(callee);
      const v1::Component& spec = design_.components().at(callee);
      if (redundant_.contains(callee) && !spec.external() && spec.called())
        stake.redundant.push_back(callee);
    }
  }
  if (stake.redundant.empty()) return;
  stake.effect = LossEffect::cuts_off;
  for (stake.path = {stake.redundant.front()}; stake.path.back() != component;) {
    const std::string& caller = callers.at(stake.path.back());
    if (is_unconfirmed_call(design_, caller, stake.path.back()))
      note_guess(caller, stake.path.back(), stake);
    stake.path.push_back(caller);
  }
}

// A queue is the likeliest source of a worker's jobs, and then a cache, and then a database.
void Stakes::add_delayed(const std::string& component, Stake& stake) const {
  std::vector<std::string> stores = required_by(design_.components().at(component));
  const auto rank = [this](const std::string& name) {
    const std::string& type = design_.components().at(name).type();
    return type == "queue" ? 0 : type == "cache" ? 1 : type == "database" ? 2 : 3;
  };
  std::erase_if(stores, [&](const std::string& name) { return rank(name) == 3; });
  std::ranges::stable_sort(stores, {}, rank);
  for (const std::string& store : stores) {
    for (const std::string& caller : callers_.at(store)) {
      if (!redundant_.contains(caller) || caller == component) continue;
      stake.is_connected = true;
      if (!stake.is_worker || stake.effect != LossEffect::none || !routed_.contains(caller))
        continue;
      stake.effect = LossEffect::delays;
      stake.redundant = {caller};
      stake.path = {caller, store, component};
    }
  }
}

Stake Stakes::find(const std::string& component) const {
  const auto runs_it = [&](const auto& entry) {
    return std::ranges::count(entry.second.needs(), component, &v1::Need::name) > 0;
  };
  const auto is_redundant = [this](const std::string& name) { return redundant_.contains(name); };
  Stake stake;
  const v1::Component& spec = design_.components().at(component);
  stake.is_worker = !routed_.contains(component) && spec.type() == "service" &&
                    std::ranges::any_of(design_.capabilities(), runs_it);
  add_stopped(component, stake);
  if (stake.effect == LossEffect::none || stake.is_guess()) {
    Stake in_front;
    add_cut_off(component, in_front);
    if (in_front.effect != LossEffect::none &&
        (stake.effect == LossEffect::none || !in_front.is_guess())) {
      in_front.needed_by = std::move(stake.needed_by);
      in_front.maybe_needed_by = std::move(stake.maybe_needed_by);
      stake = std::move(in_front);
    }
  }
  add_delayed(component, stake);
  const auto callers = callers_.find(component);
  stake.is_connected |=
      stake.effect != LossEffect::none || std::ranges::any_of(needed_by(spec), is_redundant) ||
      (callers != callers_.end() && std::ranges::any_of(callers->second, is_redundant));
  return stake;
}

}  // namespace chokepoint::sim
