#pragma once
// Designs that have played the same faults, in words: one row for each design.

#include <string>
#include <vector>

#include "chokepoint/v1/bad_days.pb.h"
#include "chokepoint/v1/briefing.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::briefing {

// `table` is the result of sim::compare_runs for the records.
v1::Briefing runs_briefing(const std::vector<v1::RunRecord>& records, const v1::DesignTable& table);

// Names the designs whose run has no fault, and the faults to choose from; may be empty.
std::string no_fault_notice(const std::vector<v1::RunRecord>& records);

}  // namespace chokepoint::briefing
