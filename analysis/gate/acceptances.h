#pragma once
// Applies the risks that a team accepts, in its scenario or in comments in its own files.

#include <chrono>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// Gives findings and changes their `acceptance`. If the report has a baseline, that lists the
// acceptances that have expired or match nothing. `earlier` is the search of the baseline.
void apply_acceptances(const v1::Scenario& design, const std::vector<v1::Acceptance>& comments,
                       std::chrono::sys_days today, const v1::SearchReport& earlier,
                       v1::SearchReport& report,
                       const std::vector<v1::Acceptance>& earlier_comments = {});

// In UTC.
std::chrono::sys_days current_day();

}  // namespace chokepoint::sim
