#pragma once
// Values of Origin.type that name no format, and the place that an origin names.

#include <string_view>

#include "chokepoint/v1/provenance.pb.h"

namespace chokepoint {

// The files define it and lead requests to it, but give it no replicas. It is no component.
inline constexpr std::string_view kStoppedOrigin = "stopped";

// Values of SourceLine.of that name no field. The name of a component follows the last two.
inline constexpr const char* kCompleteCallsLine = "all_needs";  // the owner's list is complete
inline constexpr const char* kOpenProfileLine = "profiles";  // no file turns its Compose profile on
inline constexpr const char* kDeniedCallLine = "denies.";
inline constexpr const char* kReplicaOfLine = "replicates.";

// The file in which the owner of a repository confirms and denies calls.
inline constexpr std::string_view kCallListName = "chokepoint.calls";

// `calibrate` took a value from game days. `resource` is the change, as for --set.
inline constexpr std::string_view kGameDayOrigin = "game day";

// The same for a trial of `gameday measure`. A baseline does not correct such a value.
inline constexpr std::string_view kTrialOrigin = "trial";

// Agents saw it run, or saw calls to the address in `resource`. No fault may hit a cluster's
// platform.
inline constexpr std::string_view kSeenProgramOrigin = "staging/program";
inline constexpr std::string_view kSeenAddressOrigin = "staging/address";
inline constexpr std::string_view kSeenPlatformOrigin = "staging/platform";

// A plan has added this part of the platform to its prediction.
inline constexpr std::string_view kPlannedPlatformOrigin = "staging/plan";

inline bool is_from_staging(const v1::Origin& origin) {
  return origin.type() == kGameDayOrigin || origin.type() == kTrialOrigin;
}

// The definition alone, without the lines of its values.
inline v1::Origin location_of(v1::Origin origin) {
  origin.clear_lines();
  return origin;
}

}  // namespace chokepoint
