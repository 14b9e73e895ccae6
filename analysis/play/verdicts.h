#pragma once
// The judged cases of one event, as they pass from a child process or from the cache.

#include <string>
#include <vector>

#include "analysis/play/event.h"
#include "base/result.h"
#include "chokepoint/v1/verdicts.pb.h"

namespace chokepoint::sim {

// All that decides them, without their limits.
std::string key_of_verdicts(const std::vector<EventCase>& cases, const Effort& effort);

std::string encode_verdicts(const Result<v1::EventVerdicts>& verdicts);
Result<v1::EventVerdicts> decode_verdicts(const std::string& bytes);

}  // namespace chokepoint::sim
