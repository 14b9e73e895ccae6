#pragma once
// One thing that was seen in staging: the healthy system, a trial or a game day. Each knows how to
// repeat itself in the simulator, and how to compare the result.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "chokepoint/v1/baseline.pb.h"
#include "chokepoint/v1/measurement.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::controller {

// Of one design; they differ in their seeds, or in the values of its ranges.
using Runs = std::vector<v1::RunRecord>;

// An observed figure of a capability beside its simulated band.
struct Residual {
  std::string capability = {};
  std::string measure = {};
  bool is_met = true;
  // In tolerances: the distance from the band, the signed one from its median, and its width.
  double outside = 0;
  double offset = 0;
  double spread = 0;
  std::string text = {};  // for readers

  bool operator==(const Residual&) const = default;
};

// The measure of a residual that has only a verdict. Any harmful change would meet it.
inline constexpr const char* kVerdictMeasure = "verdict";

// The figures of a game day or a run, beside the band of other runs.
std::vector<Residual> compare_figures(const v1::RunRecord& day, const Runs& runs);

// A figure whose measurement allows anything from `least` to `most`.
struct Estimate {
  double value = 0;
  double least = 0;
  double most = 0;
};
// The median with its confidence interval of about 95 %. Needs at least one value.
Estimate median_estimate(std::vector<double> values);
// Without the names and the text. Needs at least one simulated value.
Residual residual_of(const Estimate& observed, std::vector<double> simulated, double tolerance);
// "2 s in staging, and 1 s to 1.2 s in the simulation".
std::string contrast_text(double observed, const std::vector<double>& simulated, v1::Unit unit);

struct Observation {
  enum class Source : std::uint8_t { healthy, trial, game_day };

  Source source = Source::game_day;
  std::string id = {};
  std::string title = {};
  std::string file = {};
  // The design that it was played on, unless that is the one that learns.
  std::optional<std::string> other_variant = {};
  // The faults and circumstances of that day, as for --set.
  std::vector<std::string> overrides = {};
  std::optional<std::uint64_t> fault_seed = {};
  // Whether the prediction that was made before it was met. Absent if there was none.
  std::optional<bool> was_met = {};
  bool is_cut_short = false;   // a guard or the user ended the game day
  v1::Baseline baseline = {};  // only of the healthy system
  // Turns a design into the scenario that repeats it. False if the design lacks its target.
  std::function<bool(v1::Scenario&)> stage = {};
  // Compares runs of that scenario with it.
  std::function<std::vector<Residual>(const v1::Scenario&, const Runs&)> compare = {};
};

// Absent if too few requests were timed.
std::optional<Observation> healthy_observation(const v1::Baseline& baseline);
// The stored baseline, or else the response times before the faults.
v1::Baseline baseline_in(const v1::RunRecord& record);
v1::Baseline baseline_in(const v1::Measurement& measurement);

// Only the played part counts. The corrections of its plan are left out, except for moved copies
// and load.
Observation game_day_observation(const v1::RunRecord& record);

// Those of its played trials that the simulator can repeat.
std::vector<Observation> trial_observations(const v1::Measurement& measurement);

}  // namespace chokepoint::controller
