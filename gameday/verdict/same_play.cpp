#include "gameday/verdict/same_play.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <iterator>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "gameday/plan/service/service_samples.h"
#include "gameday/verdict/observation.h"

namespace chokepoint::controller {
namespace {

// An agent, what it did, and how many of the faults were to begin earlier.
using Deeds = std::set<std::tuple<std::string, std::string, std::size_t>>;

// When each fault was to begin or end, counted from the first. A record without extents has only
// the time that was played.
std::vector<double> planned_edges(const v1::RunRecord& record) {
  std::vector<double> edges;
  for (const v1::FaultExtent& extent : record.game_day().extents()) {
    if (extent.to_s() > extent.from_s())
      edges.insert(edges.end(), {extent.from_s(), extent.to_s()});
  }
  if (edges.empty()) return {0, fault_period_of(record).length_s()};
  std::ranges::sort(edges);
  const double first_s = edges.front();
  for (double& edge : edges) edge -= first_s;
  return edges;
}

std::string component_of(const v1::InjectionImpact& one) {
  return one.target().substr(0, one.target().find('/'));
}

// A search chooses the size of a file, and a cluster gives new names to its pods.
std::string lasting_action(const v1::RunRecord& record, const v1::InjectionImpact& one) {
  const auto& limits = record.game_day().size_limits();
  if (std::ranges::contains(limits, component_of(one), &v1::SizeLimit::component))
    return one.action().substr(0, one.action().find(" by "));
  constexpr std::string_view kPod = "the pod ";
  std::string action = one.action();
  if (const std::size_t at = action.find(kPod); at != std::string::npos) {
    const std::size_t name = at + kPod.size();
    std::size_t end = action.find(' ', name);
    while (end != std::string::npos && action.compare(end, 5, " and ") == 0)
      end = action.find(' ', end + 5);
    action.replace(name, end - name, one.target());
  }
  return action;
}

Deeds deeds_of(const v1::RunRecord& record) {
  Deeds deeds;
  for (const v1::InjectionImpact& one : record.game_day().impacts()) {
    if (one.action().empty()) continue;
    const auto& extents = record.game_day().extents();
    const auto own = std::ranges::find(extents, one.cause(), &v1::FaultExtent::fault);
    std::set<double> earlier;
    for (const v1::FaultExtent& other : extents) {
      if (own != extents.end() && other.from_s() < own->from_s()) earlier.insert(other.from_s());
    }
    deeds.emplace(one.agent(), lasting_action(record, one), earlier.size());
  }
  return deeds;
}

// For records that name no actions.
std::set<std::string> definitions_of_faults(const v1::RunRecord& record) {
  std::set<std::string> all;
  for (const std::string& fault : record.game_day().faults()) {
    all.insert(fault);
    for (const std::string& change : record.overrides()) {
      if (change.starts_with("faults." + fault + "={")) all.insert(change);
    }
  }
  return all;
}

bool is_beginning_of(const v1::RunRecord& cut, const v1::RunRecord& other) {
  const auto aims = [](const v1::RunRecord& record) {
    std::multiset<std::pair<int, std::string>> all;
    for (const v1::FaultExtent& extent : record.game_day().extents()) {
      for (const std::string& target : extent.targets()) all.emplace(extent.state(), target);
    }
    return all;
  };
  return !is_whole(cut) && aims(cut) == aims(other) &&
         std::ranges::includes(deeds_of(other), deeds_of(cut));
}

// What the faults did on this agent to the component, or to a whole place.
std::set<std::string> actions_on(const v1::RunRecord& record, const std::string& component,
                                 const std::string& agent) {
  const auto& components = record.game_day().baseline().components();
  std::set<std::string> actions;
  for (const v1::InjectionImpact& one : record.game_day().impacts()) {
    const std::string hit = component_of(one);
    if (one.agent() == agent &&
        (hit == component ||
         !std::ranges::contains(components, hit, &v1::ComponentBaseline::component)))
      actions.insert(lasting_action(record, one));
  }
  return actions;
}

std::string moved_primary(const v1::RunRecord& before, const v1::RunRecord& after) {
  const auto& earlier = before.game_day().baseline().components();
  for (const v1::ComponentBaseline& now : after.game_day().baseline().components()) {
    const std::string& name = now.component();
    const auto old = std::ranges::find(earlier, name, &v1::ComponentBaseline::component);
    if (old == earlier.end() || old->primary().empty() || now.primary().empty() ||
        old->primary() == now.primary())
      continue;
    if (actions_on(before, name, old->primary()) != actions_on(after, name, now.primary()))
      return fmt::format("the primary of {} is on {}, and was on {}", name, now.primary(),
                         old->primary());
  }
  return "";
}

std::string first_other_deed(const Deeds& deeds, const Deeds& others) {
  Deeds own;
  std::ranges::set_difference(deeds, others, std::inserter(own, own.end()));
  return own.empty()
             ? ""
             : fmt::format("on {}, {}", std::get<0>(*own.begin()), std::get<1>(*own.begin()));
}

}  // namespace

bool is_same_play(const v1::RunRecord& one, const v1::RunRecord& other) {
  if (one.scenario() != other.scenario() || pace_of(one) != pace_of(other) ||
      one.game_day().deployment() != other.game_day().deployment())
    return false;
  const Deeds deeds = deeds_of(one);
  const Deeds others = deeds_of(other);
  if (deeds.empty() || others.empty())
    return definitions_of_faults(one) == definitions_of_faults(other);
  return deeds == others || is_beginning_of(one, other) || is_beginning_of(other, one);
}

std::optional<double> planned_alike_until(const v1::RunRecord& one, const v1::RunRecord& other) {
  const std::vector<double> edges = planned_edges(one);
  const std::vector<double> others = planned_edges(other);
  const auto [edge, its] = std::ranges::mismatch(edges, others, [&](double own, double theirs) {
    return std::abs(own - theirs) < pace_of(one);
  });
  if (edge == edges.end()) return its == others.end() ? std::nullopt : std::optional(*its);
  return its == others.end() ? *edge : std::min(*edge, *its);
}

std::string obstacle_to_comparing(const v1::RunRecord& before, const v1::RunRecord& after) {
  if (is_same_play(before, after)) return moved_primary(before, after);
  const std::string now = first_other_deed(deeds_of(after), deeds_of(before));
  const std::string old = first_other_deed(deeds_of(before), deeds_of(after));
  if (now.empty() && old.empty()) return "the faults, the pace or the deployment have changed";
  return fmt::format("the injections differ ({}{}{})", now.empty() ? "" : "now " + now,
                     now.empty() || old.empty() ? "" : "; ", old.empty() ? "" : "last time " + old);
}

}  // namespace chokepoint::controller
