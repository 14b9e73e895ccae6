#include "analysis/year/totals.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <map>
#include <set>

#include "analysis/register/journeys.h"
#include "analysis/year/objectives.h"
#include "analysis/year/windows.h"

namespace chokepoint::sim {
namespace {

// The interval is never narrower: packets and skipped time make each run about this inexact.
constexpr double kRunError = 0.01;

// It only gives back what the terms of its subsets have subtracted too often.
bool is_correction(const Term& term, const YearEstimate& year, std::size_t index) {
  return term.set().size() > 2 && std::ranges::any_of(year.terms, [&](const Term& part) {
           return std::ranges::includes(term.set(), part.set()) &&
                  part.failed(index).value < -term.failed(index).value;
         });
}

// One row for each set of faults that loses more than noise.
std::vector<v1::YearOfFault> cause_rows(const YearEstimate& year, std::size_t index, double total) {
  std::map<std::vector<std::string>, v1::YearOfFault> by_faults;
  for (const Term& term : year.terms) {
    const SampleMean& failed = term.failed(index);
    const double noise = term.set().size() == 1 ? 0 : std::min(failed.error, 2 * kRunError * total);
    if (failed.value <= noise || is_correction(term, year, index)) continue;
    v1::YearOfFault& row = by_faults[faults_of(term, year)];
    if (row.times() <= 0) row.set_times(term.times());
    row.set_lost_s(row.lost_s() + std::max(0.0, term.lost(index).value));
    row.set_failed(row.failed() + failed.value);
    for (const TermSample& sample : term.samples()) {
      const CapabilityLoss& loss = sample.capabilities[index];
      if (loss.longest_outage <= row.longest_outage_s()) continue;
      row.set_longest_outage_s(loss.longest_outage);
      loss.user_share > 0 ? row.set_user_share(loss.user_share) : row.clear_user_share();
    }
  }
  std::vector<v1::YearOfFault> rows;
  for (auto& [faults, row] : by_faults) {
    row.mutable_faults()->Add(faults.begin(), faults.end());
    row.set_lost_each_s(row.lost_s() / row.times());
    rows.push_back(row);
  }
  return rows;
}

// What overlapping faults would count twice is taken from all rows alike, so that they add up.
void scale_rows(std::vector<v1::YearOfFault>& rows, double lost, double failed) {
  double lost_sum = 0;
  double failed_sum = 0;
  for (const v1::YearOfFault& row : rows) {
    lost_sum += row.lost_s();
    failed_sum += row.failed();
  }
  for (v1::YearOfFault& row : rows) {
    if (lost_sum > 0) row.set_lost_s(row.lost_s() * lost / lost_sum);
    row.set_failed(row.failed() * failed / failed_sum);
  }
}

// The sampled losses of a term, scaled to its rate and mean. One that misses `rto` or `rpo` is too
// much for any window.
std::vector<Loss> window_losses(const Term& term, std::size_t index, double windows) {
  double weights = 0;
  double lost = 0;
  for (const TermSample& sample : term.samples()) {
    weights += sample.weight * sample.course.likelihood;
    lost += sample.weight * std::max(0.0, sample.capabilities[index].lost);
  }
  const double scale =
      lost > 0 ? std::max(0.0, term.lost(index).value) / term.times() * weights / lost : 0;
  std::vector<Loss> losses;
  for (const TermSample& sample : term.samples()) {
    if (sample.weight <= 0) continue;
    const CapabilityLoss& loss = sample.capabilities[index];
    losses.push_back(
        {.per_window = term.times() / windows * sample.weight * sample.course.likelihood / weights,
         .size = loss.misses_recovery
                     ? std::numeric_limits<double>::infinity()
                     : scale * std::max(0.0, loss.lost) / sample.course.likelihood});
  }
  return losses;
}

// A loss counts for the window in which it begins. The least that a scheduled incident loses comes
// regularly; all else comes at random.
double share_of_windows_missed(const YearEstimate& year, std::size_t index, double windows,
                               double budget) {
  constexpr std::uint32_t kWindowsTried = 128;
  std::vector<Loss> random;
  std::vector<Loss> regular;
  for (const Term& term : year.terms) {
    const std::vector<Loss> losses = window_losses(term, index, windows);
    double least = 0;
    if (year.sources[term.set().front()].is_scheduled()) {
      least = std::ranges::min(losses, {}, &Loss::size).size;
      regular.push_back({.per_window = term.times() / windows, .size = least});
    }
    for (const Loss& loss : losses) {
      if (loss.size > least)
        random.push_back({.per_window = loss.per_window, .size = loss.size - least});
    }
  }
  std::map<double, double>
      budgets;  // that the regular losses leave, with their share of the windows
  for (SamplePoint window; window.index < kWindowsTried; ++window.index) {
    double left = budget;
    for (std::size_t i = 0; i < regular.size(); ++i) {
      const double count = std::floor(regular[i].per_window + window.uniform(std::to_string(i)));
      if (count > 0) left -= count * regular[i].size;
    }
    budgets[left] += 1.0 / kWindowsTried;
  }
  double missed = 0;
  for (const auto& [left, share] : budgets) missed += share * chance_over_budget(random, left);
  return missed;
}

// Overlaps that were not simulated may stop all requests, or stop the same requests twice.
void set_interval(v1::YearOfCapability& result, const YearEstimate& year, double sum,
                  double error) {
  double load = 0;
  for (const FaultSource& source : year.sources) load += source.load();
  // If any k faults stop a capability, an overlap of k + 1 has been counted k times too often.
  double order = 1;
  for (const Term& term : year.terms)
    order = std::max(order, static_cast<double>(term.set().size()));
  const double twice = std::min(order * year.remaining_overlap, load * sum);
  result.set_lost_low_s(std::clamp(sum - error - twice, 0.0, result.lost_s()));
  result.set_lost_high_s(std::clamp(sum + error + year.remaining_overlap, result.lost_s(), kYear));
}

}  // namespace

std::vector<std::string> faults_of(const Term& term, const YearEstimate& year) {
  std::set<std::string> names;
  for (const std::size_t source : term.set())
    names.insert(year.sources[source].faults.begin(), year.sources[source].faults.end());
  return {names.begin(), names.end()};
}

v1::YearOfCapability year_of_capability(const v1::Scenario& scenario, const std::string& name,
                                        std::size_t index, const YearEstimate& year,
                                        const Background& background) {
  const v1::Capability& spec = scenario.capabilities().at(name);
  const double rate = Demand(scenario).usual_rate(name);
  const double anyway = rate > 0 ? std::min(kYear, background.failed(name, 0, kYear) / rate) : 0;
  const SampleMean total = total_lost(year.terms, index);
  const double lost = std::clamp(total.value, 0.0, kYear - anyway);
  double failed = lost;
  for (const Term& term : year.terms) failed += term.failed(index).value - term.lost(index).value;
  failed = std::max(failed, lost);

  std::vector<v1::YearOfFault> rows = cause_rows(year, index, lost);
  scale_rows(rows, lost, failed * rate);
  if (anyway > 0) {
    rows.emplace_back().set_lost_s(anyway);
    rows.back().set_failed(anyway * rate);
  }
  std::ranges::stable_sort(rows, std::greater<>(), &v1::YearOfFault::lost_s);

  v1::YearOfCapability result;
  result.set_capability(name);
  result.mutable_faults()->Add(rows.begin(), rows.end());
  result.set_lost_s(std::min(kYear, lost + anyway));
  result.set_availability(1 - result.lost_s() / kYear);
  result.set_rate(journeys_of(scenario).at(name).rate);
  result.set_value(spec.value());
  result.set_value_lost((failed + anyway) * result.rate() * spec.value());
  result.set_value_is(spec.value_is());
  set_interval(result, year, total.value + anyway,
               std::hypot(total.error, anyway * background.relative_error(name),
                          kRunError * result.lost_s()));
  if (!spec.has_slo()) return result;
  add_missed_objectives(spec.slo(), index, year, background, result);
  const double windows = kYear / spec.slo().over();
  result.set_budget_s((1 - spec.slo().target()) * kYear);
  result.set_window_s(spec.slo().over());
  const double budget = (result.budget_s() - anyway) / windows;
  result.set_windows_missed(
      windows *
      (background.is_slow(name) ? 1 : share_of_windows_missed(year, index, windows, budget)));
  return result;
}

}  // namespace chokepoint::sim
