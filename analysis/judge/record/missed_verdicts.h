#pragma once
// What a run missed, as a sentence.

#include <string>

#include "chokepoint/v1/record.pb.h"

namespace chokepoint::findings {

// Whether the verdict comes from the `slo` of a capability, and not from `expect`.
bool is_objective(const v1::Verdict& verdict, const v1::RunRecord& record);

// It is an entry of `expect`, and no part of an `slo`.
bool is_expectation(const v1::Verdict& verdict, const v1::RunRecord& record);

// Whether an objective is missed although its `value` meets the limit. Then show `observed`.
bool is_missed_within_limit(const v1::Verdict& verdict, const v1::RunRecord& record);

// "short-outage: expected at most 10 s, observed 52 s".
std::string missed_expectation(const v1::Verdict& verdict, const v1::RunRecord& record);

}  // namespace chokepoint::findings
