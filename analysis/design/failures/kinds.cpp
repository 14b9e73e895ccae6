// To add a kind of failure, add its row here and its case to
// tests/analysis/design/failures/kinds_test.cpp.
#include "analysis/design/failures/kinds.h"

#include <algorithm>
#include <array>
#include <cstdint>

#include "analysis/design/failures/data_stores.h"
#include "analysis/design/failures/dependencies.h"
#include "analysis/design/failures/failures.h"
#include "analysis/design/failures/gray_failures.h"
#include "analysis/design/failures/impairments.h"
#include "analysis/design/failures/redundancy.h"
#include "analysis/design/failures/slowdowns.h"
#include "analysis/design/failures/staged_faults.h"
#include "analysis/design/failures/target_kinds.h"
#include "scenarios/model/placement.h"
#include "scenarios/model/replicas.h"
#include "scenarios/model/scheduling.h"
#include "scenarios/model/single_replicas.h"
#include "scenarios/model/standbys.h"
#include "sim/random/stream.h"

namespace chokepoint::sim {
namespace {

using Targets = std::vector<std::string>;

Targets itself_if(bool applies, const TargetSite& site) {
  return applies ? Targets{site.name} : Targets{};
}

Targets itself_and_sync_standby(const TargetSite& site) {
  Targets targets = {site.name};
  for (const v1::Standby* standby : standbys_of(site.spec)) {
    if (standby->sync()) targets.push_back(standby_target(site.name, *standby));
  }
  return targets;
}

// Replicas are alike, except that any of a quorum may be the leader.
Targets distinct_replicas(const TargetSite& site) {
  constexpr double kQuickElection = 5;  // seconds
  const v1::Component& spec = site.spec;
  // The loss of the only replica is the crash of its component.
  if (!has_replicas(spec) || (spec.replicas().most() == 1 && !replaces_replicas(spec))) return {};
  const bool leader_matters = mean_of(spec.quorum().election()) > kQuickElection;
  const std::uint32_t all = spec.replicas().least();
  Targets replicas;
  for (std::uint32_t number = 0; number < (leader_matters ? all : std::min(1U, all)); ++number)
    replicas.push_back(site.name + "/" + std::to_string(number));
  return replicas;
}

// Without a described rollout, a bad version is the crash of all replicas.
Targets if_rolled_out(const TargetSite& site) { return itself_if(is_rolled_out(site.spec), site); }

bool has_scheduled_replicas(const v1::Component& spec) {
  return spec.replicas().least() > 0 && is_scheduled(spec);
}

// The loss of a node with nothing but one replica, which waits for it, is the crash of that
// replica.
Targets if_node_differs(const TargetSite& site) {
  const v1::Component& spec = site.spec;
  const auto matters = [&](const std::string& one) { return site.dependencies.matters(one); };
  return itself_if(has_scheduled_replicas(spec) &&
                       (spec.replicas().least() > 1 || spec.has_standby() ||
                        spec.scheduling().has_moves_after() ||
                        std::ranges::count_if(on_same_node(site.design, site.name), matters) > 1),
                   site);
}

void set_amount(v1::Fault& fault, double value, v1::Unit unit) {
  fault.mutable_by()->set_value(value);
  fault.mutable_by()->set_unit(unit);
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

void shape_hang(const v1::Scenario& design, const v1::Candidate& failure, v1::Fault& fault) {
  set_amount(fault, hang_delay(design), v1::UNIT_DURATION);
  if (hangs_unnoticed(design, failure.name())) fault.set_gray(true);
}

void shape_slowdown(const v1::Scenario& design, const v1::Candidate& failure, v1::Fault& fault) {
  set_amount(fault, unnoticed_delay(design, failure.name()), v1::UNIT_DURATION);
}

void shape_brief_slowdown(const v1::Scenario& /*design*/, const v1::Candidate& /*failure*/,
                          v1::Fault& fault) {
  set_amount(fault, kBriefSlowdownFactor, v1::UNIT_RATIO);
  set_duration(fault, kBriefSlowdownLasts);
}

void shape_rack(const v1::Scenario& design, const v1::Candidate& failure, v1::Fault& fault) {
  const Targets replicas = replicas_in_one_rack(design, failure.name());
  fault.mutable_down()->mutable_of()->Assign(replicas.begin(), replicas.end());
}

void shape_restart(const v1::Scenario& /*design*/, const v1::Candidate& /*failure*/,
                   v1::Fault& fault) {
  set_duration(fault, 1);
}

void shape_surge(const v1::Scenario& /*design*/, const v1::Candidate& /*failure*/,
                 v1::Fault& fault) {
  set_amount(fault, kSurgeFactor, v1::UNIT_RATIO);
}

void shape_exploit(const v1::Scenario& design, const v1::Candidate& failure, v1::Fault& fault) {
  fault = persistent_robbery(design, failure.name());
  // A vulnerability needs no approval.
  if (design.components().at(failure.name()).has_funds()) fault.mutable_how()->mutable_found_in();
}

void shape_lie(const v1::Scenario& design, const v1::Candidate& failure, v1::Fault& fault) {
  const Targets seats = seats_of(design, failure.name());
  fault.mutable_lying()->mutable_of()->Assign(seats.begin(), seats.end());
}

void shape_data_loss(const v1::Scenario& design, const v1::Candidate& failure, v1::Fault& fault) {
  for (const std::string& mirror : mirrors_of(design, failure.name()))
    fault.mutable_destroyed()->add_of(mirror);
}

void shape_gray(const v1::Scenario& design, const v1::Candidate& failure, v1::Fault& fault) {
  fault = gray_fault(design, failure);
}

void shape_written(const v1::Scenario& design, const v1::Candidate& failure, v1::Fault& fault) {
  fault = design.faults().at(failure.name());
}

using enum FailureGroup;

constexpr std::array kFailureKinds = std::to_array<FailureKind>({
    {.id = kinds::kPlace, .group = crash, .event = events::kZone, .verb = "is lost"},
    {.id = kinds::kComponent, .group = crash},
    {.id = kinds::kStandby, .group = crash, .event = events::kMachine},
    {.id = kinds::kControlPlane, .group = crash},
    {.id = kinds::kMember, .group = crash},
    {.id = kinds::kSoftware, .group = crash, .verb = "crashes everywhere"},
    {.id = kinds::kFault,
     .group = written,
     .event = events::kFault,
     .subject = "the fault {}",
     .verb = "happens",
     .shape = shape_written},
    {.id = kinds::kReplica,
     .event = events::kMachine,
     .subject = "one replica of {}",
     .verb = "is lost",
     .targets = distinct_replicas},
    {.id = kinds::kRack,
     .event = events::kMachine,
     .subject = "one rack of {}",
     .verb = "is lost",
     .needs_component = true,
     .targets =
         [](const TargetSite& site) {
           return itself_if(replicas_in_one_rack(site.design, site.name).size() > 1, site);
         },
     .shape = shape_rack},
    {.id = kinds::kHang,
     .state = v1::STATE_SLOW,
     .verb = "hangs",
     .is_silent = true,
     .is_like_crash = true,
     .hits_places = true,
     .targets = itself_and_sync_standby,
     .shape = shape_hang},
    {.id = kinds::kErrors,
     .state = v1::STATE_FAILING,
     .verb = "returns errors",
     .is_like_crash = true,
     .targets = itself_and_sync_standby},
    {.id = kinds::kCutOff,
     .state = v1::STATE_CUT_OFF,
     .verb = "is cut off",
     .is_silent = true,
     .is_like_crash = true,
     .hits_places = true,
     .targets = itself_and_sync_standby},
    {.id = kinds::kBadVersion,
     .state = v1::STATE_BAD_VERSION,
     .event = events::kRelease,
     .verb = "gets a bad version",
     .targets = if_rolled_out},
    {.id = kinds::kEmpty,
     .state = v1::STATE_EMPTY,
     .verb = "loses its content",
     .targets = [](const TargetSite& site) { return itself_if(site.spec.hits() > 0, site); }},
    // It is tried alone, and while a need for its start is down.
    {.id = kinds::kRestart,
     .verb = "restarts",
     .targets =
         [](const TargetSite& site) { return itself_if(!startup_needs(site.spec).empty(), site); },
     .shape = shape_restart},
    // Attackers take funds without approval, or borrow against worthless collateral.
    {.id = kinds::kExploit,
     .state = v1::STATE_ROBBED,
     .event = events::kExploit,
     .verb = "is exploited",
     .needs_component = true,
     .targets =
         [](const TargetSite& site) {
           return itself_if(site.spec.funds().amount() > 0 || site.spec.has_lending(), site);
         },
     .shape = shape_exploit},
    {.id = kinds::kSlow,
     .state = v1::STATE_SLOW,
     .verb = "is slow within its timeouts",
     .is_silent = true,
     .needs_component = true,
     .targets = [](const TargetSite& site) { return itself_if(site.is_risky_when_slow, site); },
     .shape = shape_slowdown},
    {.id = kinds::kBriefSlowdown,
     .state = v1::STATE_SLOW,
     .verb = "is ten times slower for 30 s",
     .needs_component = true,
     .targets =
         [](const TargetSite& site) {
           return itself_if(may_stay_overloaded(site.design, site.dependencies, site.name), site);
         },
     .shape = shape_brief_slowdown},
    {.id = kinds::kNode,
     .group = disruption,
     .state = v1::STATE_NODE_DOWN,
     .event = events::kMachine,
     .subject = "a node of {}",
     .verb = "is lost",
     .targets = if_node_differs},
    {.id = kinds::kDrain,
     .group = disruption,
     .state = v1::STATE_NODE_DRAIN,
     .event = events::kDrain,
     .subject = "a node of {}",
     .verb = "is drained",
     .targets =
         [](const TargetSite& site) {
           return itself_if(
               has_scheduled_replicas(site.spec) && !is_compose_service(site.design, site.name),
               site);
         }},
    {.id = kinds::kRelease,
     .group = disruption,
     .state = v1::STATE_NEW_VERSION,
     .event = events::kRelease,
     .verb = "gets a new version",
     .targets =
         [](const TargetSite& site) {
           return itself_if(site.spec.replicas().least() > 0 && describes_release(site.spec), site);
         }},
    {.id = kinds::kFailingZone,
     .group = gray,
     .state = v1::STATE_FAILING,
     .event = events::kGray,
     .verb = "returns errors",
     .shape = shape_gray},
    {.id = kinds::kSlowZone,
     .group = gray,
     .state = v1::STATE_SLOW,
     .event = events::kGray,
     .verb = "is slow",
     .is_silent = true,
     .shape = shape_gray},
    {.id = kinds::kFailingReplica,
     .group = gray,
     .state = v1::STATE_FAILING,
     .event = events::kGray,
     .verb = "returns errors",
     .shape = shape_gray},
    {.id = kinds::kSlowReplica,
     .group = gray,
     .state = v1::STATE_SLOW,
     .event = events::kGray,
     .verb = "is slow",
     .is_silent = true,
     .shape = shape_gray},
    {.id = kinds::kFailingAlternative,
     .group = gray,
     .state = v1::STATE_FAILING,
     .event = events::kGray,
     .verb = "returns errors",
     .needs_component = true,
     .shape = shape_gray},
    {.id = kinds::kSlowAlternative,
     .group = gray,
     .state = v1::STATE_SLOW,
     .event = events::kGray,
     .verb = "is slow",
     .is_silent = true,
     .needs_component = true,
     .shape = shape_gray},
    {.id = kinds::kLying,
     .state = v1::STATE_LYING,
     .event = events::kTheft,
     .verb = "is compromised",
     .shape = shape_lie},
    {.id = kinds::kSurge,
     .state = v1::STATE_BUSY,
     .event = events::kTraffic,
     .subject = "the peak load of {}",
     .verb = "doubles",
     .shape = shape_surge},
    // All copies of a component's data are destroyed.
    {.id = kinds::kDestroyed,
     .state = v1::STATE_DESTROYED,
     .event = events::kData,
     .verb = "loses its data",
     .needs_component = true,
     .shape = shape_data_loss},
    // A team does not act during a theft.
    {.id = kinds::kAbsentTeam},
    // The design misses an objective although nothing fails.
    {.id = kinds::kNothing, .event = events::kNothing, .verb = "fails"},
});

}  // namespace

std::span<const FailureKind> failure_kinds() { return kFailureKinds; }

const FailureKind& kind_of(std::string_view id) {
  static constexpr FailureKind kUnknown = {.id = ""};
  const auto* found = std::ranges::find(kFailureKinds, id, &FailureKind::id);
  return found == kFailureKinds.end() ? kUnknown : *found;
}

}  // namespace chokepoint::sim
