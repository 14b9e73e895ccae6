#pragma once
// The last step of the migration in scenarios/upgrade/results, which cannot call the judge itself.

#include <google/protobuf/message.h>

namespace chokepoint::sim {

// Adds what a result of an earlier release lacks, and what follows from its figures: the judgement
// of a run, the overview of a review, and the register of a year.
void complete_stored_result(google::protobuf::Message& result);

}  // namespace chokepoint::sim
