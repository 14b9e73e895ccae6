#pragma once
// Values of Origin.type that name no format.

#include <string_view>

namespace chokepoint {

// The files define it and lead requests to it, but give it no replicas. It is no component.
inline constexpr std::string_view kStoppedOrigin = "stopped";

// `calibrate` took a value from game days. `resource` is the change, as for --set.
inline constexpr std::string_view kGameDayOrigin = "game day";

}  // namespace chokepoint
