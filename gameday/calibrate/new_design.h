#pragma once
// The variant that holds what a calibration found.

#include <string>
#include <string_view>
#include <vector>

#include "gameday/calibrate/calibrate.h"
#include "scenarios/loader/new_variant.h"

namespace chokepoint::controller {

struct NewDesign {
  const Calibrated& calibrated;
  const Calibrating& calibrating;
  std::string name;  // of the new variant
  std::string of;    // the design that it is a copy of; "" for the base
  const Runs& runs;  // of that design, with the best values
  std::size_t design =
      0;  // its number among those of the records; another one if no record is of it
  // The records' files or folders, in their order.
  std::vector<std::string> files = {};
};

// The change that records where the value of another change comes from.
std::string origin_change(const std::string& change, std::string_view type,
                          const std::string& file);

// Whether the value at this path comes from staging.
bool is_measured(const v1::Scenario& design, const std::string& path);

// Whether a trial has measured the value of this change, or of this path.
bool is_from_trial(const v1::Scenario& design, std::string_view change);

// What a baseline has corrected, in the latest game day of a variant that has one.
struct MeasuredValues {
  std::size_t record = 0;
  std::vector<std::string> changes = {};  // without those that `fitted` replaces
  std::vector<std::string> texts = {};    // of all its corrections
};
MeasuredValues measured_values(const std::vector<v1::RunRecord>& records,
                               const std::string& variant, const std::vector<std::string>& fitted);

// The overrides of a record, without the corrections that would hide one of these parameters.
std::vector<std::string> overrides_for_fit(const v1::RunRecord& record,
                                           const std::vector<std::string>& parameters);

// The values that were measured or fitted, each with its origin; an expectation for each
// capability's outage, from the least to the most of what was simulated and seen; and the
// expectations of the design itself, which now rest on calibration where they hold in every run,
// and are left out, with a comment, where they do not. The comment says which game days it was
// calibrated on.
NewVariant variant_of(const NewDesign& made);

}  // namespace chokepoint::controller
