#pragma once
// The kinds of failure that a search tries. Each is one row of the table in kinds.cpp.

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// The values of Candidate.kind that other code names. A new row needs none.
namespace kinds {
inline constexpr std::string_view kPlace = "place";
inline constexpr std::string_view kComponent = "component";
inline constexpr std::string_view kStandby = "standby";
inline constexpr std::string_view kControlPlane = "control plane";
inline constexpr std::string_view kMember = "member";
inline constexpr std::string_view kSoftware = "software";
inline constexpr std::string_view kFault = "fault";
inline constexpr std::string_view kReplica = "replica";
inline constexpr std::string_view kRack = "rack";
inline constexpr std::string_view kRestart = "restart";
inline constexpr std::string_view kHang = "hang";
inline constexpr std::string_view kSlow = "slow";
inline constexpr std::string_view kBriefSlowdown = "brief slowdown";
inline constexpr std::string_view kErrors = "errors";
inline constexpr std::string_view kCutOff = "cut off";
inline constexpr std::string_view kBadVersion = "bad version";
inline constexpr std::string_view kEmpty = "empty";
inline constexpr std::string_view kSurge = "surge";
inline constexpr std::string_view kLying = "lying";
inline constexpr std::string_view kExploit = "exploit";
inline constexpr std::string_view kAbsentTeam = "absent team";
inline constexpr std::string_view kSlowReplica = "slow replica";
inline constexpr std::string_view kFailingReplica = "failing replica";
inline constexpr std::string_view kSlowZone = "slow zone";
inline constexpr std::string_view kFailingZone = "failing zone";
inline constexpr std::string_view kSlowAlternative = "slow alternative";
inline constexpr std::string_view kFailingAlternative = "failing alternative";
inline constexpr std::string_view kNode = "node";
inline constexpr std::string_view kDrain = "drain";
inline constexpr std::string_view kRelease = "release";
inline constexpr std::string_view kDestroyed = "destroyed";
inline constexpr std::string_view kNothing = "nothing";
}  // namespace kinds

// Values of EventVerdict.event.
namespace events {
inline constexpr std::string_view kNothing = "nothing";
inline constexpr std::string_view kMachine = "machine";
inline constexpr std::string_view kDrain = "drain";
inline constexpr std::string_view kZone = "zone";
inline constexpr std::string_view kRegion = "region";
inline constexpr std::string_view kNetwork = "network";
inline constexpr std::string_view kGray = "gray";
inline constexpr std::string_view kDependency = "dependency";
inline constexpr std::string_view kRelease = "release";
inline constexpr std::string_view kData = "data";
inline constexpr std::string_view kTraffic = "traffic";
inline constexpr std::string_view kTheft = "theft";
inline constexpr std::string_view kExploit = "exploit";
inline constexpr std::string_view kFault = "fault";
}  // namespace events

// A surge multiplies the peak of demand by this.
inline constexpr double kSurgeFactor = 2;

enum class FailureGroup : std::uint8_t {
  crash,       // its whole target is down
  impairment,  // anything else that a search makes up
  gray,        // an impairment that passes health checks
  disruption,  // an impairment that a scheduler brings about
  written,     // a fault of the scenario
};

class Dependencies;

// A component that some capability depends on.
struct TargetSite {
  const v1::Scenario& design;
  const Dependencies& dependencies;
  const std::string& name;
  const v1::Component& spec;
  bool is_risky_when_slow = false;  // see slowdowns.h
};

struct FailureKind {
  std::string_view id;
  FailureGroup group = FailureGroup::impairment;
  v1::State state = v1::STATE_DOWN;
  // event_of refines it for places and single machines.
  std::string_view event = events::kDependency;
  // Its title is the subject, in which {} stands for the target, and the verb.
  std::string_view subject = "{}";
  std::string_view verb = "is down";
  // Calls to the target wait, instead of failing at once.
  bool is_silent = false;
  // It takes away as much as the crash of its target.
  bool is_like_crash = false;
  // Only a whole component can be its target.
  bool needs_component = false;
  // It is also tried for each place.
  bool hits_places = false;
  // Its targets in one component. Null where candidates.cpp or the end of impairments.cpp lists
  // them for the whole design.
  std::vector<std::string> (*targets)(const TargetSite&) = nullptr;
  // Completes a fault that has the state and the target.
  void (*shape)(const v1::Scenario&, const v1::Candidate&, v1::Fault&) = nullptr;
};

// In the order in which a search lists the failures of one component.
std::span<const FailureKind> failure_kinds();

// An unknown kind, as a newer result may have, gets the defaults of a row.
const FailureKind& kind_of(std::string_view id);
inline const FailureKind& kind_of(const v1::Candidate& failure) { return kind_of(failure.kind()); }

}  // namespace chokepoint::sim
