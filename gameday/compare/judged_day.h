#pragma once
// Hands a game day to the judge of simulated runs.

#include <optional>
#include <string>
#include <string_view>

#include "analysis/judge/observed_run.h"
#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "gameday/compare/prediction.h"

namespace chokepoint::controller {

// A limit of a capability's `slo`, as opposed to an expectation.
struct StatedObjective {
  std::string_view kind;  // rto, p95 or rpo
  std::string capability;
};
std::optional<StatedObjective> stated_objective(const v1::PlannedObjective& objective,
                                                const Prediction& prediction);

// Failed tests, as the length of a full outage that fails as many. A lower bound.
double failed_tests_s(const Prediction& prediction, const v1::RunRecord& record,
                      const std::string& capability);

// Null if the capability's probe writes no numbered values.
const v1::WriteCheck* write_check_of(const v1::RunRecord& record, const std::string& capability);

// The harm that the probes saw. The prediction supplies only objectives, probes and times.
sim::ObservedJudgement observed_harm(const Prediction& prediction, const v1::RunRecord& record,
                                     bool is_whole);

}  // namespace chokepoint::controller
