// To add a failure, put its kind and fault here, its targets into impairments.cpp, its words into
// titles.cpp, its row of the review into events.cpp, and its weight into exposure.cpp. doubts.cpp
// decides when its answer is unknown.
#include "analysis/search/failures.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "analysis/experiment/experiment.h"
#include "analysis/search/data_stores.h"
#include "analysis/search/dependencies.h"
#include "analysis/search/disruptions.h"
#include "analysis/search/gray_failures.h"
#include "analysis/search/slowdowns.h"
#include "base/sorted.h"
#include "scenarios/model/names.h"
#include "scenarios/model/placement.h"
#include "scenarios/model/replicas.h"
#include "scenarios/model/single_replicas.h"
#include "sim/components/order.h"

namespace chokepoint::sim {
namespace {

v1::State state_of_kind(std::string_view kind) {
  if (is_disruption(kind)) return state_of_disruption(kind);
  if (kind == kinds::kHang || kind == kinds::kSlow) return v1::STATE_SLOW;
  if (kind == kinds::kErrors) return v1::STATE_FAILING;
  if (kind == kinds::kCutOff) return v1::STATE_CUT_OFF;
  if (kind == kinds::kBadVersion) return v1::STATE_BAD_VERSION;
  if (kind == kinds::kEmpty) return v1::STATE_EMPTY;
  if (kind == kinds::kSurge) return v1::STATE_BUSY;
  if (kind == kinds::kLying) return v1::STATE_LYING;
  if (kind == kinds::kDestroyed) return v1::STATE_DESTROYED;
  return v1::STATE_DOWN;
}

// Twice as long as anybody waits, and at least a minute.
double hang_delay(const v1::Scenario& scenario) {
  double longest = 30;
  for (const auto& [name, users] : scenario.users()) longest = std::max(longest, users.patience());
  for (const auto& [name, spec] : scenario.components()) {
    longest = std::max({longest, spec.timeout(), spec.health_check().timeout()});
    for (const v1::Need& need : spec.needs()) longest = std::max(longest, need.timeout());
  }
  return 2 * longest;
}

// Health checks that remove hanging replicas make calls fail at once. Where waiting calls can fill
// memory or get replicas ejected, or where callers would bypass it, the worse hang is one that the
// checks miss.
bool hangs_unnoticed(const v1::Scenario& scenario, const std::string& name) {
  const auto& components = scenario.components();
  const auto is_hurt = [](const auto& one) {
    return (mechanisms_of(one.second) & mechanisms::kFeedback) != 0;
  };
  const auto found = components.find(name);
  if (found == components.end()) return false;
  const v1::Component& spec = found->second;
  if (spec.has_standby() || spec.replicas().most() < 2) return false;
  if (is_bypassed_by_replica(spec)) return true;
  if (!balances_requests(spec) || std::ranges::none_of(components, is_hurt)) return false;
  const Dependencies dependencies(scenario);
  return dependencies.matters(name) &&
         (dependencies.upstream(name) & (mechanisms::kFeedback | mechanisms::kFailover)) ==
             mechanisms::kFeedback;
}

v1::Fault fault_for(const v1::Scenario& scenario, const v1::Candidate& failure) {
  constexpr double kRestartSeconds = 1;
  const std::string& kind = failure.kind();
  if (kind == kinds::kFault) return scenario.faults().at(failure.name());
  if (is_gray(failure)) return gray_fault(scenario, failure);
  if (kind == kinds::kExploit) {
    v1::Fault robbery = persistent_robbery(scenario, failure.name());
    // A vulnerability needs no approval.
    if (scenario.components().at(failure.name()).has_funds())
      robbery.mutable_how()->mutable_found_in();
    return robbery;
  }
  v1::Fault fault = make_fault(state_of_kind(kind), failure.name());
  if (kind == kinds::kRack) {
    const std::vector<std::string> replicas = replicas_in_one_rack(scenario, failure.name());
    fault.mutable_down()->mutable_of()->Assign(replicas.begin(), replicas.end());
  } else if (kind == kinds::kHang) {
    fault.mutable_by()->set_value(hang_delay(scenario));
    fault.mutable_by()->set_unit(v1::UNIT_DURATION);
    if (hangs_unnoticed(scenario, failure.name())) fault.set_gray(true);
  } else if (kind == kinds::kSlow) {
    fault.mutable_by()->set_value(unnoticed_delay(scenario, failure.name()));
    fault.mutable_by()->set_unit(v1::UNIT_DURATION);
  } else if (kind == kinds::kSurge) {
    fault.mutable_by()->set_value(kSurgeFactor);
    fault.mutable_by()->set_unit(v1::UNIT_RATIO);
  } else if (kind == kinds::kDestroyed) {
    for (const std::string& mirror : mirrors_of(scenario, failure.name()))
      fault.mutable_destroyed()->add_of(mirror);
  } else if (kind == kinds::kLying) {
    const std::vector<std::string> seats = seats_of(scenario, failure.name());
    fault.mutable_lying()->mutable_of()->Assign(seats.begin(), seats.end());
  } else if (kind == kinds::kRestart) {
    set_duration(fault, kRestartSeconds);
  }
  return fault;
}

bool has_no_end(const v1::Fault& fault) { return !fault.has_for_() && !fault.has_empty(); }

bool has_target(const v1::Scenario& scenario, const v1::Candidate& failure) {
  if (failure.kind() == kinds::kNothing) return false;
  if (failure.kind() == kinds::kFault) return scenario.faults().contains(failure.name());
  if (scenario.components().contains(failure.name())) return true;
  if (failure.kind() == kinds::kRack || failure.kind() == kinds::kExploit ||
      failure.kind() == kinds::kDestroyed || failure.kind() == kinds::kSlow) {
    return false;
  }
  return Names(scenario).find(failure.name()).has_value();
}

}  // namespace

v1::Candidate candidate(std::string_view kind, const std::string& name) {
  v1::Candidate made;
  made.set_kind(std::string(kind));
  made.set_name(name);
  return made;
}

bool is_crash(const v1::Candidate& failure) {
  const std::string& kind = failure.kind();
  return kind == kinds::kPlace || kind == kinds::kComponent || kind == kinds::kStandby ||
         kind == kinds::kControlPlane || kind == kinds::kMember || kind == kinds::kSoftware;
}

bool is_impairment(const v1::Candidate& failure) {
  return !is_crash(failure) && failure.kind() != kinds::kFault;
}

std::string owner_of(const v1::Scenario& scenario, const std::string& target) {
  const std::string whole = target.substr(0, target.find('/'));
  return scenario.components().contains(whole) ? whole : "";
}

std::vector<std::string> replicas_in_one_rack(const v1::Scenario& scenario,
                                              const std::string& name) {
  const v1::Component& spec = scenario.components().at(name);
  if (spec.in().empty() || !has_replicas(spec)) return {};
  std::vector<std::vector<std::string>> ways;
  for (const std::string& place : spec.in()) ways.push_back(places_with_racks(scenario, place));
  if (is_in_unknown_place(spec)) ways = {{ways.front().front()}};
  std::map<std::string, std::size_t> placed;
  std::map<std::string, std::vector<std::string>> in_first_rack;
  for (std::uint32_t number = 0; number < spec.replicas().least(); ++number) {
    const std::string& place = in_turn(ways, number);
    if (rack_index(spec, placed[place]++, scenario.places().at(place).racks()) > 0) continue;
    in_first_rack[place].push_back(name + "/" + std::to_string(number));
  }
  std::vector<std::string> largest;
  for (const auto& [place, replicas] : in_first_rack) {
    if (replicas.size() > largest.size()) largest = replicas;
  }
  return largest;
}

// Attackers wait for timelocks, and try for a day to get past limits.
v1::Fault persistent_robbery(const v1::Scenario& scenario, const std::string& name) {
  constexpr double kHourSeconds = 3600;
  v1::Fault fault = make_fault(v1::STATE_ROBBED, name);
  const auto withdraw = [&](double after) {
    v1::Withdrawal& withdrawal = *fault.mutable_how()->add_withdrawals();
    withdrawal.set_after(after);
    withdrawal.set_parts(1);
    withdrawal.set_share(1);
  };
  withdraw(0);
  double lasts = kFailureLasts;
  if (scenario.components().at(name).funds().has_limits()) {
    for (int minute = 1; minute < 60; ++minute) withdraw(minute * 60.0);
    for (int hour = 1; hour < 24; ++hour) withdraw(hour * kHourSeconds);
    lasts = 24 * kHourSeconds;
  }
  double timelocks = 0;
  for (const std::string& other : sorted_names(scenario.components()))
    timelocks += scenario.components().at(other).timelock();
  // They may take control later than they get their first release.
  if (timelocks > 0 && !scenario.components().at(name).funds().controlled_by().empty()) {
    withdraw(timelocks + 1);
    lasts += timelocks;  // withdrawals count from that first release
  }
  set_duration(fault, lasts + timelocks);
  return fault;
}

std::vector<std::string> seats_of(const v1::Scenario& scenario, const std::string& target) {
  const std::string owner = owner_of(scenario, target);
  if (owner.empty() || owner == target) return {target};
  const std::string party = target.substr(owner.size() + 1);
  std::vector<std::string> seats;
  for (const auto& [name, spec] : scenario.components()) {
    if (std::ranges::count(spec.members(), party, &v1::Party::name) > 0)
      seats.push_back(name + "/" + party);
  }
  std::ranges::sort(seats);
  return seats.empty() ? std::vector{target} : seats;
}

bool is_open_ended(const v1::Scenario& scenario, const v1::Candidate& failure) {
  return has_target(scenario, failure) && has_no_end(fault_for(scenario, failure));
}

std::map<std::string, v1::Fault> faults_of(const v1::Scenario& scenario, const Failures& failures,
                                           std::optional<double> lasts) {
  std::map<std::string, v1::Fault> faults;
  for (const v1::Candidate& failure : failures) {
    if (!has_target(scenario, failure)) continue;
    if (is_disruption(failure.kind()) && !describes_disruption(scenario, failure)) continue;
    v1::Fault fault = fault_for(scenario, failure);
    fault.clear_at();
    if (lasts && has_no_end(fault)) set_duration(fault, *lasts);
    const std::string prefix = is_crash(failure) ? "down " : failure.kind() + " ";
    faults[(failure.kind() == kinds::kFault ? "" : prefix) + failure.name()] = std::move(fault);
    if (failure.kind() != kinds::kLying) continue;
    for (const auto& [name, spec] : scenario.components()) {
      const v1::Funds& funds = spec.funds();
      if (funds.amount() <= 0 || (funds.released_by().empty() && funds.controlled_by().empty()))
        continue;
      faults["theft from " + name] = persistent_robbery(scenario, name);
    }
  }
  return faults;
}

}  // namespace chokepoint::sim
