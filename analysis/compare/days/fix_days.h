#pragma once
// Finds the changes with which a design holds on more of its bad days.

#include <functional>
#include <string>
#include <vector>

#include "analysis/compare/days/day.h"
#include "analysis/play/event.h"
#include "base/result.h"
#include "chokepoint/v1/bad_days.pb.h"

namespace chokepoint::sim {

struct FixedDays {
  std::vector<std::string> overrides = {};  // empty if no remedy helps
  v1::DaysFix report = {};
};

// No change can be left out, and none gives another day a worse verdict. Deterministic. Errors:
// unavailable (a run has died) and timed_out (cancelled). `on_news` is optional. It gets the days
// that do not hold, at first by their first runs, and the changes so far.
Result<FixedDays> fix_days(const Design& design, const std::vector<Day>& days, Effort effort,
                           const std::function<void(const v1::DaysFix&)>& on_news = {});

}  // namespace chokepoint::sim
