#include "analysis/design/failures/gray_failures.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <vector>

#include "analysis/design/failures/staged_faults.h"
#include "scenarios/model/any_target.h"
#include "scenarios/model/standbys.h"
#include "scenarios/model/zones.h"
#include "sim/random/stream.h"

namespace chokepoint::sim {
namespace {

constexpr double kJustBelow = .9;

bool is_one_of_several_zones(const v1::Scenario& scenario, const std::string& place) {
  const std::vector<std::string> zones = occupied_zones(scenario);
  return zones.size() > 1 && std::ranges::binary_search(zones, equal_zone(scenario, place));
}

bool can_be_gray(const v1::Component& spec) {
  const bool grows = spec.replicas().most() > 1 && spec.has_capacity();
  if (is_resolver(spec)) return false;
  if (spec.has_standby()) return spec.called() && has_replicas(spec);
  return runs_on_machines(spec) && (spec.replicas().least() > 1 || grows);
}

// It sends requests to the alternative while nothing fails, and its checks can end that.
bool may_switch_from(const v1::Component& spec, const std::string& alternative) {
  if (spec.one_of_size() < 2 || spec.health_check().disabled() || spec.shard_size() == 1)
    return false;
  if (!spec.one_of(0).has_share() && !spec.has_shard_size())
    return spec.one_of(0).name() == alternative;
  return std::ranges::contains(spec.one_of(), alternative, &v1::Choice::name);
}

std::set<std::string> replaceable_alternatives(const v1::Scenario& scenario) {
  std::set<std::string> names;
  for (const auto& [name, spec] : scenario.components()) {
    for (const v1::Choice& choice : spec.one_of()) {
      if (may_switch_from(spec, choice.name())) names.insert(choice.name());
    }
  }
  return names;
}

std::vector<std::string> choosers_of(const v1::Scenario& scenario, const std::string& alternative) {
  std::vector<std::string> names;
  for (const auto& [name, spec] : scenario.components()) {
    if (may_switch_from(spec, alternative)) names.push_back(name);
  }
  std::ranges::sort(names);
  return names;
}

// The longest timeout of the checks that ask something in the zone. So a zone is cured only when
// all its checks are quick.
double check_limit_in(const v1::Scenario& scenario, const std::string& zone) {
  const auto is_there = [&](const std::string& place) { return places_overlap(place, zone); };
  double limit = 0;
  for (const auto& [name, spec] : scenario.components()) {
    const bool is_inside = std::ranges::any_of(spec.in(), is_there) ||
                           std::ranges::any_of(standby_places(spec), is_there);
    if ((is_inside && can_be_gray(spec)) || !spec.one_of().empty() || !spec.members().empty())
      limit = std::max(limit, spec.health_check().timeout());
  }
  return limit;
}

}  // namespace

std::string equal_zone(const v1::Scenario& scenario, const std::string& place) {
  const std::vector<std::string> racks = places_with_racks(scenario, place);
  if (racks.empty()) return "";
  const std::string zone = zone_of(scenario, racks.front()).path;
  return places_with_racks(scenario, zone) == racks ? zone : "";
}

bool is_gray_zone(const v1::Candidate& failure) {
  return failure.kind() == kinds::kSlowZone || failure.kind() == kinds::kFailingZone;
}

bool is_gray_alternative(const v1::Candidate& failure) {
  return failure.kind() == kinds::kSlowAlternative || failure.kind() == kinds::kFailingAlternative;
}

bool is_gray_delay(const v1::Candidate& failure) {
  return is_gray(failure) && kind_of(failure).state == v1::STATE_SLOW;
}

bool is_gray(const v1::Candidate& failure) { return kind_of(failure).group == FailureGroup::gray; }

GrayRole gray_role(const v1::Component& spec) {
  if (spec.has_quorum()) return GrayRole::leader;
  const bool is_primary = spec.writes() > 0 || (spec.has_standby() && spec.replicas().most() == 1);
  return is_primary ? GrayRole::primary : GrayRole::replica;
}

GrayRole gray_role(const v1::Scenario& scenario, const v1::Candidate& failure) {
  if (is_gray_zone(failure)) return GrayRole::zone;
  if (is_gray_alternative(failure)) return GrayRole::alternative;
  if (find_standby(scenario, failure.name()) != nullptr) return GrayRole::standby;
  return gray_role(scenario.components().at(owner_of(scenario, failure.name())));
}

Failures gray_twins(const v1::Scenario& scenario, const Failures& crashes) {
  const std::set<std::string> alternatives = replaceable_alternatives(scenario);
  Failures twins;
  for (const v1::Candidate& crash : crashes) {
    const std::string& name = crash.name();
    const auto add = [&](std::string_view failing, std::string_view slow,
                         const std::string& target) {
      twins.insert(twins.end(), {candidate(failing, target), candidate(slow, target)});
    };
    if (crash.kind() == kinds::kPlace && is_one_of_several_zones(scenario, name) &&
        check_limit_in(scenario, name) > 0)
      add(kinds::kFailingZone, kinds::kSlowZone, name);
    if (crash.kind() != kinds::kComponent) continue;
    if (const v1::Component& spec = scenario.components().at(name); can_be_gray(spec)) {
      add(kinds::kFailingReplica, kinds::kSlowReplica, name + "/0");
      for (const v1::Standby* one : standbys_of(spec)) {
        if (one->sync())
          twins.push_back(candidate(kinds::kSlowReplica, standby_target(name, *one)));
      }
    }
    if (alternatives.contains(name)) add(kinds::kFailingAlternative, kinds::kSlowAlternative, name);
  }
  return twins;
}

std::vector<std::string> checkers_of(const v1::Scenario& scenario, const v1::Candidate& failure) {
  std::vector<std::string> names;
  if (is_gray_alternative(failure)) names = choosers_of(scenario, failure.name());
  // In another design than that of the failure, nothing may choose it.
  if (names.empty()) names = {owner_of(scenario, failure.name())};
  return names;
}

double check_limit(const v1::Scenario& scenario, const v1::Candidate& failure) {
  if (is_gray_zone(failure)) return check_limit_in(scenario, failure.name());
  double limit = 0;
  for (const std::string& name : checkers_of(scenario, failure)) {
    const v1::Component& spec = scenario.components().at(name);
    const double timeout = spec.health_check().timeout();
    limit = std::max(
        limit, spec.has_quorum() ? std::min(timeout, least_of(spec.quorum().election())) : timeout);
  }
  return limit;
}

double gray_delay(const v1::Scenario& scenario, const v1::Candidate& failure) {
  return kJustBelow * check_limit(scenario, failure);
}

v1::Fault gray_fault(const v1::Scenario& scenario, const v1::Candidate& failure) {
  const GrayRole role = gray_role(scenario, failure);
  // Nobody knows which replica leads, and the leader serves all requests.
  const std::string target =
      role == GrayRole::leader ? owner_of(scenario, failure.name()) : failure.name();
  v1::Fault fault = make_fault(kind_of(failure).state, target);
  // A slow network delays heartbeats too, so a quorum moves its leader out of a slow zone.
  fault.set_gray(failure.kind() != kinds::kSlowZone);
  if (!is_gray_delay(failure)) return fault;
  const double directions = role == GrayRole::zone ? 2 : 1;
  fault.mutable_by()->set_value(gray_delay(scenario, failure) / directions);
  fault.mutable_by()->set_unit(v1::UNIT_DURATION);
  return fault;
}

}  // namespace chokepoint::sim
