#pragma once
// The judged cases of one event, as they pass from a child process or from the cache.

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/play/event.h"
#include "base/result.h"
#include "chokepoint/v1/bad_days.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::sim {

struct Verdicts {
  struct Case {
    std::size_t index = 0;      // among the cases of the event
    v1::RunRecord record = {};  // without its design
    std::string seed_warning = {};
  };
  std::vector<Case> cases = {};  // in the order of Played::cases
  bool is_repeatable = true;     // false: a run has died, perhaps by a limit of this machine
  std::vector<v1::TargetHarm> harms = {};  // see Played
};

// All that decides them.
std::string key_of_verdicts(const std::vector<EventCase>& cases, const Effort& effort);

std::string encode_verdicts(const Result<Verdicts>& verdicts);
Result<Verdicts> decode_verdicts(std::string bytes);

}  // namespace chokepoint::sim
