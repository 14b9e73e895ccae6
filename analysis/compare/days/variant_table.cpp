#include "analysis/compare/days/variant_table.h"

#include <cstddef>

#include "analysis/compare/days/day.h"
#include "analysis/compare/days/same_faults.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/judgement.h"
#include "sim/places/open_targets.h"
#include "sim/world/states.h"

namespace chokepoint::sim {

void VariantTable::add_design(const v1::RunRecord& run) {
  builder_.add_design(run.variant().empty() ? "base" : run.variant(), file_, run.variant(),
                      run.design());
  builder_.set_response_times(static_cast<int>(designs_.size()), response_times_before_faults(run));
  designs_.push_back(run.design());
}

void VariantTable::add_calm(const std::vector<Calm>& designs) {
  builder_.add_calm(designs);
  builder_.set_has_all_days();
  has_calm_runs_ = true;
}

void VariantTable::add(const std::string& day, int design, const v1::RunRecord& run,
                       const std::vector<v1::TargetHarm>& harms, bool is_added) {
  const auto& faults = designs_[static_cast<std::size_t>(design)].faults();
  v1::BadDay written;
  written.set_name(day);
  written.set_title(day);
  if (has_calm_runs_) set_frequency(faults.at(day), written);
  std::vector<std::string> choices;
  for (const std::string& name : run.judgement().faults()) {
    if (!faults.contains(name)) continue;
    const v1::Fault& fault = *written.add_phases() = faults.at(name);
    if (open_target_of(fault).empty()) continue;
    const auto& hit = state_of(run.design().faults().at(name)).of->of();
    choices.insert(choices.end(), hit.begin(), hit.end());
  }
  if (!rows_.contains(day)) {
    Row& added = rows_[day] = {builder_.add_day(written), run, is_added, written.every()};
    added.first.clear_samples();
  }
  const Row& row = rows_.at(day);
  const DesignTableBuilder::Position at{row.number, design};
  // How much more often this design meets the fault.
  const double factor = row.every > 0 && written.has_every() ? row.every / written.every() : 1;
  std::vector<v1::TargetHarm> weighted = harms;
  for (v1::TargetHarm& harm : weighted) harm.set_weight(harm.weight() * factor);
  builder_.set_run(at, run, choices.empty() ? "" : short_list(choices), weighted);
  if (row.is_added) {
    builder_.discount(at, "Not all designs meet this fault.");
  } else if (!has_same_faults(run, row.first)) {
    builder_.discount(at, "This design changes the faults, so it meets another event.");
  } else if (const std::string why = why_not_comparable(run, row.first);
             !why.empty() && !builder_.is_discounted(at)) {
    builder_.discount(at, "It gains nothing, because " + why + ".");
  }
}

}  // namespace chokepoint::sim
