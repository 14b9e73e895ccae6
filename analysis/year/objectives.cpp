#include "analysis/year/objectives.h"

#include <algorithm>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "analysis/year/totals.h"

namespace chokepoint::sim {
namespace {

struct RecoveryObjective {
  const char* name;
  double limit;
  bool CapabilityLoss::*is_missed;
  double CapabilityLoss::*observed;
};

void add_recovery_objective(const RecoveryObjective& objective, std::size_t index,
                            const YearEstimate& year, v1::YearOfCapability& result) {
  v1::MissedObjective missed;
  std::pair<bool, double> main_cause;  // single faults rank above overlaps
  for (const Term& term : year.terms) {
    const double times = term.per_year([&](const TermSample& sample) {
      return sample.capabilities[index].*objective.is_missed ? 1.0 : 0.0;
    });
    if (times <= 0) continue;
    missed.set_times(missed.times() + times);
    for (const TermSample& sample : term.samples()) {
      const CapabilityLoss& loss = sample.capabilities[index];
      // A restore from a backup of unknown age misses the `rpo` without a value.
      const double observed = objective.observed == nullptr ? 0 : loss.*objective.observed;
      if (!(loss.*objective.is_missed) || observed <= std::max(objective.limit, missed.worst_s()))
        continue;
      missed.set_worst_s(observed);
      const bool is_of_shard =
          objective.observed == &CapabilityLoss::longest_outage && loss.user_share > 0;
      is_of_shard ? missed.set_user_share(loss.user_share) : missed.clear_user_share();
    }
    const std::pair cause(term.set().size() == 1, times);
    if (cause <= main_cause) continue;
    main_cause = cause;
    const std::vector<std::string> faults = faults_of(term, year);
    missed.mutable_faults()->Assign(faults.begin(), faults.end());
  }
  if (!missed.has_times()) return;
  missed.set_objective(objective.name);
  missed.set_limit_s(objective.limit);
  missed.set_needs_overlap(!main_cause.first);
  *result.add_missed_objectives() = std::move(missed);
}

}  // namespace

void add_missed_objectives(const v1::Slo& slo, std::size_t index, const YearEstimate& year,
                           const Background& background, v1::YearOfCapability& result) {
  if (background.is_slow(result.capability())) {
    v1::MissedObjective& missed = *result.add_missed_objectives();
    missed.set_objective("p95");
    missed.set_limit_s(slo.p95());
  } else {
    add_recovery_objective({"p95", slo.p95(), &CapabilityLoss::misses_p95, nullptr}, index, year,
                           result);
  }
  add_recovery_objective(
      {"rto", slo.rto(), &CapabilityLoss::misses_rto, &CapabilityLoss::longest_outage}, index, year,
      result);
  add_recovery_objective(
      {"rpo", slo.rpo(), &CapabilityLoss::misses_rpo, &CapabilityLoss::lost_writes}, index, year,
      result);
}

void add_fault_judgements(const YearEstimate& year, v1::YearOfDesign& design) {
  std::map<std::vector<std::string>, v1::Judgement> by_faults;
  for (const Term& term : year.terms) {
    if (term.set().size() == 1 && term.judgement().answer() != v1::ANSWER_UNSPECIFIED)
      keep_worse(term.judgement(), by_faults[faults_of(term, year)]);
  }
  for (auto& [faults, judgement] : by_faults) {
    judgement.mutable_faults()->Assign(faults.begin(), faults.end());
    *design.add_judgements() = std::move(judgement);
  }
}

void add_lost_writes(const YearEstimate& year, v1::YearOfDesign& design) {
  std::map<std::vector<std::string>, v1::YearOfLostWrites> by_faults;
  for (const Term& term : year.terms) {
    const double lost = term.per_year(&TermSample::lost_writes);
    if (lost <= 0) continue;
    design.set_lost_writes_s(design.lost_writes_s() + lost);
    v1::YearOfLostWrites& row = by_faults[faults_of(term, year)];
    row.set_lost_writes_s(row.lost_writes_s() + lost);
    row.set_times(row.times() + term.per_year([](const TermSample& sample) {
      return sample.lost_writes > 0 ? 1.0 : 0.0;
    }));
    for (const TermSample& sample : term.samples()) {
      if (sample.lost_writes > 0)
        row.set_worst_s(std::max(row.worst_s(), sample.course.lost_writes));
    }
  }
  for (auto& [faults, row] : by_faults) {
    row.mutable_faults()->Add(faults.begin(), faults.end());
    *design.add_lost_writes() = std::move(row);
  }
  std::ranges::stable_sort(*design.mutable_lost_writes(), std::greater<>(),
                           &v1::YearOfLostWrites::lost_writes_s);
}

}  // namespace chokepoint::sim
