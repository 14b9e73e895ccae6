#pragma once
// Doubts as questions that would settle them.

#include <string>

#include "analysis/design/failures/failures.h"
#include "chokepoint/v1/cause.pb.h"
#include "chokepoint/v1/judge.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// `failures` and `harm` are those of the outcome that has the doubt; both may be empty.
std::string question_of(const v1::Scenario& design, const v1::Doubt& doubt,
                        const Failures& failures = {}, const v1::Harm& harm = {});

// The field whose value would settle the doubt: "backup". Empty if none would.
std::string missing_field(const v1::Doubt& doubt);

// The reason of a judgement, followed by what its `doubt` leaves open.
std::string doubted_reason(const v1::Scenario& design, const v1::Judgement& judgement);

}  // namespace chokepoint::sim
