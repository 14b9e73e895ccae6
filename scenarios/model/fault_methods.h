#pragma once
// The agents' faults that a scenario's fault can name in `with`. Each is played by
// gameday/plan/faults/methods.cpp.

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "chokepoint/v1/fault.pb.h"
#include "chokepoint/v1/rule.pb.h"

namespace chokepoint {

struct FaultMethod {
  std::string_view name;
  v1::Fault::StateCase state;
  std::optional<v1::Unit> unit = {};  // of its `by`; absent: it has none
  std::string_view size = {};         // what `by` says, with an example
  bool is_on_calls = false;           // it acts on connections, so it can hit a single need
  bool reads_http = false;
};

inline constexpr std::string_view kSizeOfDelay = "the delay: 'by: 2s'";
inline constexpr std::string_view kSizeOfBandwidth = "the rate that is left: 'by: 1Mbit/s'";

inline constexpr std::array kFaultMethods = {
    FaultMethod{"connection_reset", v1::Fault::kFailing, {}, {}, true},
    FaultMethod{"response_loss", v1::Fault::kFailing, {}, {}, true, true},
    FaultMethod{"http_delay", v1::Fault::kSlow, v1::UNIT_DURATION, kSizeOfDelay, true, true},
    FaultMethod{"stream_delay", v1::Fault::kSlow, v1::UNIT_DURATION, kSizeOfDelay, true},
    FaultMethod{"file_denied", v1::Fault::kDown},
    FaultMethod{"cpu_load", v1::Fault::kStarved, v1::UNIT_NONE, "the cores to use up: 'by: 2'"},
    FaultMethod{"memory_load", v1::Fault::kStarved, v1::UNIT_BYTES,
                "the memory to use up: 'by: 1GB'"},
    FaultMethod{"memory_limit", v1::Fault::kStarved, v1::UNIT_BYTES, "the limit: 'by: 256MB'"},
    FaultMethod{"disk_fill", v1::Fault::kStarved},
    FaultMethod{"stream_bandwidth", v1::Fault::kStarved, v1::UNIT_BANDWIDTH, kSizeOfBandwidth,
                true},
    FaultMethod{"packet_bandwidth", v1::Fault::kStarved, v1::UNIT_BANDWIDTH, kSizeOfBandwidth},
};

// Null if the fault names none.
inline const FaultMethod* method_of(const v1::Fault& fault) {
  const auto* found = std::ranges::find(kFaultMethods, fault.with(), &FaultMethod::name);
  return found == kFaultMethods.end() ? nullptr : found;
}

inline bool loses_answers(const v1::Fault& fault) { return fault.with() == "response_loss"; }
inline bool resets_connections(const v1::Fault& fault) {
  return fault.with() == "connection_reset";
}
inline bool denies_file(const v1::Fault& fault) { return fault.with() == "file_denied"; }

// The component that executes the calls of a component or a need: `db` for `db` and for `web/db`.
inline std::string callee_of_target(const std::string& target) {
  return target.substr(target.rfind('/') + 1);
}

// Why a run with a `starved` fault cannot hold.
inline std::string unsimulated_text(const std::string& name, const v1::Fault& fault) {
  return "The simulator has no model of " + fault.with() + ". Play " + name +
         " with `chokepoint gameday run`.";
}

}  // namespace chokepoint
