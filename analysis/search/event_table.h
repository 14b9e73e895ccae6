#pragma once
// The table that opens a review: holds, fails or unknown, for each kind of event.

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "analysis/search/breaking_load.h"
#include "analysis/search/doubts.h"
#include "analysis/search/exposure.h"
#include "analysis/search/failure_space.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// All that a search has learnt.
struct SearchEvidence {
  const FailureSpace& space;
  const v1::SearchRun& baseline;
  const TrialResults& results;
  const std::vector<Evidence>& harmful;
  const Doubts& doubts;
  const std::set<std::size_t>& untried;     // single failures that needed a run and got none
  const std::optional<BreakingLoad>& load;  // empty without users
};

// Fills `events` and `summary`. Needs the findings.
void add_event_table(const SearchEvidence& found, v1::SearchReport& report);

// Null if the report has no such row.
const v1::EventVerdict* row_of(const v1::SearchReport& report, std::string_view event);

// For SearchReport.summary.
std::string table_summary(const v1::Scenario& design, const v1::SearchReport& report);

}  // namespace chokepoint::sim
