#include "gameday/learn/rules/learn.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/sorted.h"
#include "gameday/learn/new_design.h"
#include "scenarios/model/need_graph.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/origins.h"
#include "scenarios/model/replicas.h"

namespace chokepoint::controller {
namespace {

// "[zone-a, zone-b]", or with counts where they differ. Empty unless each copy has a place.
std::string places_text(const std::vector<StagedCopy>& copies) {
  std::map<std::string, int> counts;
  for (const StagedCopy& copy : copies) ++counts[copy.place];
  if (counts.empty() || counts.contains("")) return "";
  const bool is_even = std::ranges::all_of(
      counts, [&](const auto& one) { return one.second == counts.begin()->second; });
  std::vector<std::string> parts;
  parts.reserve(counts.size());
  for (const auto& [place, count] : counts)
    parts.push_back(is_even ? place : fmt::format("{}: {}", place, count));
  return is_even ? fmt::format("[{}]", fmt::join(parts, ", "))
                 : fmt::format("{{{}}}", fmt::join(parts, ", "));
}

}  // namespace

std::vector<const PlayedTrial*> Lessons::of(const std::string& component,
                                            v1::Trial::Kind kind) const {
  return of(component, [&](const v1::Trial& trial) { return trial.kind() == kind; });
}

std::vector<const PlayedTrial*> Lessons::of(
    const std::string& component, const std::function<bool(const v1::Trial&)>& is_wanted) const {
  std::vector<const PlayedTrial*> found;
  for (const PlayedTrial& one : played) {
    if (one.trial().component() == component && is_wanted(one.trial())) found.push_back(&one);
  }
  return found;
}

void learn(const Lessons& lessons, MeasuredModel& model) {
  for (const auto step :
       {learn_layout, learn_quorums, learn_needs, learn_retries, learn_waits, learn_retried_errors,
        learn_pools, learn_fallbacks, learn_losses, learn_capacity})
    step(lessons, model);
}

void learn_layout(const Lessons& lessons, MeasuredModel& model) {
  for (const std::string& name : sorted_names(model.scenario().components())) {
    const std::vector<StagedCopy> copies = lessons.staging.copies_of(name);
    const v1::Component spec = model.spec(name);
    if (copies.empty() || !has_replicas(spec) || spec.has_standby()) continue;
    const std::string path = "components." + name;
    std::vector<std::pair<std::string, std::string>> values;
    // A scenario with more replicas may describe production.
    const bool is_fixed =
        spec.replicas().least() == spec.replicas().most() && !spec.replicas().is_fixed_group();
    if (model.is_default(name + ".replicas") || is_measured(model.scenario(), path + ".replicas") ||
        (is_fixed && copies.size() > spec.replicas().least()))
      values.emplace_back(path + ".replicas", std::to_string(copies.size()));
    const bool are_all = !values.empty() || copies.size() == spec.replicas().least();
    if (const std::string places = places_text(copies);
        are_all && (spec.in().empty() || is_measured(model.scenario(), path + ".in")) &&
        !places.empty())
      values.emplace_back(path + ".in", places);
    if (!values.empty())
      model.set(values, {.text = "The agents offer these copies.", .is_counted = true});
  }
}

Evidence evidence_of(const std::vector<const PlayedTrial*>& trials, std::string text) {
  Evidence evidence{.text = std::move(text)};
  for (const PlayedTrial* one : trials) evidence.game_days.push_back(one->day.id());
  return evidence;
}

std::vector<std::string> callers_first(const v1::Scenario& scenario) {
  const NeedGraph graph(scenario);
  std::vector<std::string> names;
  for (const NeedGraph::Vertex& vertex : graph.vertices) names.push_back(vertex.name);
  std::ranges::reverse(names);
  return names;
}

std::vector<std::string> callers_of(const std::string& callee, const Lessons& lessons,
                                    const v1::Scenario& scenario) {
  std::set<std::string> callers;
  for (const auto& [capability, probe] : lessons.staging.deployment().probes()) {
    for (const std::string& name : needed_for(capability, scenario)) {
      const v1::Component& spec = scenario.components().at(name);
      const auto need = std::ranges::find(spec.needs(), callee, &v1::Need::name);
      if (need != spec.needs().end() && is_for(*need, capability) && !spec.has_queue() &&
          !need->has_share() && !only_reads_queue(*need)) {
        callers.insert(name);
      }
    }
  }
  return {callers.begin(), callers.end()};
}

std::vector<std::string> capabilities_through(const std::string& caller, const std::string& callee,
                                              const Lessons& lessons,
                                              const v1::Scenario& scenario) {
  std::vector<std::string> found = sorted_names(lessons.staging.deployment().probes());
  std::erase_if(found, [&](const std::string& capability) {
    const std::set<std::string> passed = needed_for(capability, scenario);
    return std::ranges::any_of(callers_of(callee, lessons, scenario), [&](const std::string& one) {
      const bool is_used = passed.contains(one) &&
                           is_for(need_of(scenario.components().at(one), callee), capability);
      return is_used != (one == caller);
    });
  });
  return found;
}

std::string only_caller_of(const std::string& callee, const Lessons& lessons,
                           const v1::Scenario& scenario) {
  const std::vector<std::string> callers = callers_of(callee, lessons, scenario);
  return callers.size() == 1 ? callers.front() : "";
}

bool is_required(const std::string& component, const Lessons& lessons,
                 const v1::Scenario& scenario) {
  return std::ranges::any_of(lessons.staging.deployment().probes(), [&](const auto& probe) {
    return std::ranges::contains(required_by(scenario, probe.first), component);
  });
}

}  // namespace chokepoint::controller
