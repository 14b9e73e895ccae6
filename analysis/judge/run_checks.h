#pragma once
// The measures of a judged run beside their limits, for its own screen and for its cell in a table.

#include <string>
#include <vector>

#include "analysis/judge/harm_words.h"
#include "chokepoint/v1/findings.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::sim {

// Keeps a reference to the design.
HarmScope scope_of_run(const v1::Scenario& design, const v1::RunRecord& record);

// The harm that the judgement lets pass, the largest first: downtime or added latency for each
// capability that it does not name, and then waiting work and lost writes. An unharmed capability
// has an empty value.
std::vector<Check> tolerated_checks(const v1::RunRecord& record, const v1::RunFindings& found);

// What the reason says beyond the harm: chance, an open question, or a miss without any fault.
std::string remark_of(const v1::Judgement& judgement);

}  // namespace chokepoint::sim
