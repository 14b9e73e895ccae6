#pragma once
// What was predicted of a design, by a plan or by simulated runs.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "gameday/verdict/optional_needs.h"

namespace chokepoint::controller {

struct Prediction {
  std::string scenario;
  std::string variant;
  std::vector<std::string> overrides;
  std::string digest;
  std::uint32_t runs = 0;
  std::vector<v1::Band> bands;
  std::vector<v1::DownWindow> windows;
  std::vector<v1::ServiceLevel> levels;
  double horizon_s = 0;
  // The rest is known only from a plan. One that names no fault lists no objectives.
  std::optional<std::vector<v1::PlannedObjective>> objectives;
  std::map<std::string, v1::Probe> probes;
  std::vector<v1::PlannedInjection> injections;
  std::optional<v1::WrittenPrediction> as_written = {};
  std::vector<v1::Correction> corrections = {};
  v1::Deployment deployment = {};
  // Known only from the scenario's file, which a plan does not contain.
  std::vector<OptionalNeed> optional_needs = {};
  bool is_absent = false;                   // see lacks_prediction
  std::optional<bool> has_duplicates = {};  // absent if no fault can cause any

  // Null if no run has the measure.
  const v1::Band* band(const std::string& capability, std::string_view measure) const;
  std::vector<v1::DownWindow> windows_of(const std::string& capability) const;
  std::vector<v1::ServiceLevel> levels_of(const std::string& capability) const;
};

Prediction prediction_of(const v1::GameDayPlan& plan);
// The prediction without the plan's corrections; absent when none changed the scenario.
std::optional<Prediction> uncorrected(const Prediction& prediction);
// The records, at least one, are of one design; they differ in their seeds.
Prediction prediction_of(const std::vector<v1::RunRecord>& records);

// Whether the game day carried out what was predicted. Errors (Code::invalid_input): the record is
// no game day's; the scenario, the variant, the overrides or, with the same names, the contents of
// the scenario are others.
Status check_same_design(const Prediction& prediction, const v1::RunRecord& game_day);

}  // namespace chokepoint::controller
