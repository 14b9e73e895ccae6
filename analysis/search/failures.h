#pragma once
// The kinds of failure that a search tries, and the faults that each stands for.

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/judge/thresholds.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"
#include "scenarios/model/places.h"

namespace chokepoint::sim {

// Values of Candidate.kind.
namespace kinds {
inline constexpr std::string_view kPlace = "place";
inline constexpr std::string_view kComponent = "component";
inline constexpr std::string_view kStandby = "standby";
inline constexpr std::string_view kControlPlane = "control plane";
inline constexpr std::string_view kMember = "member";
inline constexpr std::string_view kSoftware = "software";
inline constexpr std::string_view kFault = "fault";
// Impairments.
inline constexpr std::string_view kReplica = "replica";
inline constexpr std::string_view kRack = "rack";
inline constexpr std::string_view kRestart = "restart";
inline constexpr std::string_view kHang = "hang";
inline constexpr std::string_view kSlow = "slow";  // within all timeouts
inline constexpr std::string_view kErrors = "errors";
inline constexpr std::string_view kCutOff = "cut off";
inline constexpr std::string_view kBadVersion = "bad version";
inline constexpr std::string_view kEmpty = "empty";
inline constexpr std::string_view kSurge = "surge";
inline constexpr std::string_view kLying = "lying";
inline constexpr std::string_view kExploit = "exploit";
inline constexpr std::string_view kAbsentTeam = "absent team";
// Gray failures: the target passes its health checks.
inline constexpr std::string_view kSlowReplica = "slow replica";
inline constexpr std::string_view kFailingReplica = "failing replica";
inline constexpr std::string_view kSlowZone = "slow zone";
inline constexpr std::string_view kFailingZone = "failing zone";
// All copies of a component's data are destroyed.
inline constexpr std::string_view kDestroyed = "destroyed";
// No failure at all: see calm.h.
inline constexpr std::string_view kNothing = "nothing";
}  // namespace kinds

// A surge multiplies the peak of demand by this.
inline constexpr double kSurgeFactor = 2;

// Failures that happen together.
using Failures = std::vector<v1::Candidate>;

v1::Candidate candidate(std::string_view kind, const std::string& name);

// Its whole target is down.
bool is_crash(const v1::Candidate& failure);
// It is neither a crash nor a fault of the scenario.
bool is_impairment(const v1::Candidate& failure);

// The component that the target is, or is a part of; otherwise empty.
std::string owner_of(const v1::Scenario& scenario, const std::string& target);

// The names of the largest group of the component's replicas that share a rack.
std::vector<std::string> replicas_in_one_rack(const v1::Scenario& scenario,
                                              const std::string& name);

// For a member (council/ann): all members of that name. For any other target: itself.
std::vector<std::string> seats_of(const v1::Scenario& scenario, const std::string& target);

// Attackers wait for all timelocks. Then they ask for everything: each minute for an hour, and
// each hour for a day.
v1::Fault persistent_robbery(const v1::Scenario& scenario, const std::string& name);

// Whether the failure has no end of its own, so that an experiment must stop it.
bool is_open_ended(const v1::Scenario& scenario, const v1::Candidate& failure);

// The faults, by name, that make these failures happen for so many seconds, or for good. Faults of
// the scenario keep their own duration. A lie comes with an attempt to rob all funds. Failures
// whose target the scenario does not have are skipped.
std::map<std::string, v1::Fault> faults_of(const v1::Scenario& scenario, const Failures& failures,
                                           std::optional<double> lasts = kFailureLasts);

}  // namespace chokepoint::sim
