#include "gameday/export/objects.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <set>

#include "base/sorted.h"
#include "gameday/export/reach.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/places.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/replicas.h"

namespace chokepoint::controller {

void Objects::assume(std::string sentence) {
  if (std::find(assumed.begin(), assumed.end(), sentence) == assumed.end()) {
    assumed.push_back(std::move(sentence));
  }
}

void Objects::leave_out(const Occurrence& occurrence, const Error& reason) {
  std::string line = fmt::format("{} ({}): {}; {}", occurrence.fault, words_of(occurrence),
                                 reason.message, reason.hint);
  if (std::find(left_out.begin(), left_out.end(), line) == left_out.end()) {
    left_out.push_back(std::move(line));
  }
}

std::string whole_duration(double seconds) {
  const auto milliseconds = std::max(1L, std::lround(seconds * 1000));
  struct Unit {
    long size;
    const char* name;
  };
  for (const Unit unit : {Unit{3'600'000, "h"}, {60'000, "m"}, {1000, "s"}}) {
    if (milliseconds % unit.size == 0)
      return fmt::format("{}{}", milliseconds / unit.size, unit.name);
  }
  return fmt::format("{}ms", milliseconds);
}

std::string words_of(const Occurrence& occurrence) {
  const google::protobuf::EnumDescriptor* states = v1::State_descriptor();
  std::string state = states->FindValueByNumber(occurrence.state)->name().substr(sizeof("STATE"));
  std::transform(state.begin(), state.end(), state.begin(),
                 [](char c) { return c == '_' ? c : static_cast<char>(c | 0x20); });
  const std::string share =
      occurrence.share < 1
          ? format_quantity(std::round(occurrence.share * 1000) / 1000, v1::UNIT_RATIO) + " of "
          : "";
  return fmt::format("{}: {}{}", state, share, occurrence.target);
}

Callers callers_of(const std::string& component, const v1::Scenario& scenario) {
  std::set<std::string> callers;
  bool has_users = false;
  std::vector<std::string> callees = {component};  // and the direct choices that lead to it
  for (std::size_t i = 0; i < callees.size(); ++i) {
    const std::string callee = callees[i];
    for (const auto& [name, spec] : scenario.components()) {
      if (is_direct_choice(spec) &&
          std::ranges::count(spec.one_of(), callee, &v1::Choice::name) > 0) {
        if (std::ranges::count(callees, name) == 0) callees.push_back(name);
      } else if (std::ranges::count(needed_by(spec), callee) > 0) {
        callers.insert(name);
      }
    }
    for (const auto& [name, capability] : scenario.capabilities()) {
      for (const v1::Need& need : capability.needs()) has_users |= need.name() == callee;
    }
  }
  return {.components = {callers.begin(), callers.end()}, .users = has_users};
}

std::vector<std::string> zones_in(const std::string& place, const v1::Scenario& scenario) {
  std::vector<std::string> zones;
  for (const std::string& name : sorted_names(scenario.places())) {
    if (is_within(name, place)) zones.push_back(name);
  }
  return zones;
}

std::vector<std::string> components_of(const Named& named, const v1::Scenario& scenario) {
  if (named.kind != Kind::software) return {named.whole};
  std::vector<std::string> all;
  for (const std::string& name : sorted_names(scenario.components())) {
    const v1::Component& component = scenario.components().at(name);
    if (component.software() == named.whole && component.called()) all.push_back(name);
  }
  return all;
}

bool is_external(const std::string& component, const v1::Scenario& scenario) {
  const auto found = scenario.components().find(component);
  return found != scenario.components().end() && found->second.external();
}

Error cannot(std::string why, std::string instead) {
  return {.message = std::move(why), .hint = std::move(instead)};
}

Status check_any_tool(const Occurrence& occurrence, const v1::Scenario& scenario) {
  if (occurrence.named.kind == Kind::team) {
    return cannot("no tool keeps people away", "ask them not to help");
  }
  if (components_of(occurrence.named, scenario).empty()) {
    return cannot("nothing that runs it gets requests", "only simulate it");
  }
  switch (occurrence.state) {
    case v1::STATE_HOT:
      return cannot("no tool switches off cooling",
                    "the other faults switch off what gets too hot");
    case v1::STATE_BUSY:
      return cannot("no chaos tool sends requests", "send them with a load generator");
    case v1::STATE_LYING:
      return cannot("no tool changes answers", "use an agent of Chokepoint: `gameday plan`");
    case v1::STATE_NODE_DOWN:
      return cannot("the scenario does not say which machine it is", "write the node as a place");
    case v1::STATE_NODE_DRAIN:
      return cannot("no chaos tool drains nodes in turn", "use kubectl drain");
    case v1::STATE_NEW_VERSION:
      return cannot("no chaos tool starts a release", "use kubectl rollout restart");
    case v1::STATE_DESTROYED:
      return cannot("no tool can revert the destruction of data",
                    "rehearse the restore on a copy, and state its time in the runbook");
    case v1::STATE_ROBBED:
      return cannot("a staging system holds no money", "only simulate it");
    default:
      break;
  }
  const Named& named = occurrence.named;
  if (named.kind == Kind::place) return check_has_replicas(occurrence.target, scenario);
  if (named.kind == Kind::need) {
    if (!is_external(named.whole, scenario)) return check_gets_requests(named.part, scenario);
    return cannot("its caller runs elsewhere", "write the fault for " + named.part);
  }
  const bool is_called =
      named.kind == Kind::component && scenario.components().at(named.whole).called();
  return is_called ? check_gets_requests(named.whole, scenario) : Ok{};
}

}  // namespace chokepoint::controller
