#pragma once
// Runs in which no fault happened. They do not show that a design meets its objectives.

#include <string>
#include <vector>

#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::findings {

// False for a game day, whose verdicts say themselves what was exercised.
bool has_no_fault(const v1::RunRecord& record);

// Whether this is an objective that the run meets without having simulated a fault.
bool is_untested(const v1::Verdict& verdict, const v1::RunRecord& record);

// The faults with neither `at` nor `when`, sorted. A run has them only on request.
std::vector<std::string> untimed_faults(const v1::Scenario& design);

// "No fault was simulated. Choose one: zone-lost, payment-down."
std::string no_fault_text(const v1::RunRecord& record, const std::string& designs = "");

// Empty if `--fault` would not change a run.
std::vector<std::string> fault_choices(const v1::Scenario& design);

}  // namespace chokepoint::findings
