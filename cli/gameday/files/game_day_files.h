#pragma once
// The files that game days and runs leave: plan.json and record.json, by their names or by the
// folder that they are in.

#include <set>
#include <string>

#include "base/result.h"
#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/measurement.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "gameday/verdict/comparison.h"
#include "scenarios/loader/load.h"

namespace chokepoint::cli {

// Of a plan. Errors: cannot be read (as read_text_file), is no plan (Code::invalid_input).
Result<v1::GameDayPlan> plan_in(const std::string& path);
// The same as it was written, so that its hash fits. It refuses one that no controller can start.
Result<v1::GameDayPlan> plan_to_start_in(const std::string& path);

// A record, or the record.json of a folder. Errors as above.
Result<v1::RunRecord> record_in(const std::string& path);

// A measurement.json. Errors as above.
Result<v1::Measurement> measurement_in(const std::string& file);

struct Predicted {
  controller::Prediction prediction;
  // By the scenario's file; empty if there is none any more, or another.
  controller::NeededComponents needed;
  v1::ResultBands range_bands = {};
  // Those that a game day of this design can have: of the played part, or of the whole scenario.
  std::set<std::string> digests = {};
};

// A plan, the record of a simulated run, or a folder with one of them: a plan is preferred, so that
// the folder of a game day names what was predicted of it. Errors as above; a game day's record
// (Code::invalid_input) predicts nothing.
Result<Predicted> predicted_in(const std::string& path);

// The design that the plan was made of, as its file has it now.
LoadResult design_of(const v1::GameDayPlan& plan);

// The plan's prediction. It includes the needs of that design, if the design is still the same.
Predicted predicted_by(v1::GameDayPlan plan);

}  // namespace chokepoint::cli
