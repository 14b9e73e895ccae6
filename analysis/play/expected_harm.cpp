// An outage costs the mean demand, whenever it begins; one run at the lowest demand shows that.
// An overload depends on the hour, so it is played at starts that are stratified by the requests
// during the event. The strata are narrow near the peak, where the harm changes fastest.

#include "analysis/play/expected_harm.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <optional>
#include <vector>

#include "analysis/design/failures/staged_faults.h"
#include "analysis/judge/judgement.h"
#include "analysis/judge/record/thresholds.h"
#include "analysis/play/experiment/draws.h"
#include "analysis/play/harm_ranges.h"
#include "base/sorted.h"
#include "scenarios/model/defects.h"
#include "sim/random/stream.h"
#include "sim/users/demand.h"
#include "sim/world/curve.h"

namespace chokepoint::sim {
namespace {

using v1::HarmRange;

// Shares of all requests, from the busiest start down. The run at the peak stands for the first.
constexpr std::array kStrata = {1. / 64, 3. / 64, 1. / 16, 1. / 8, 1. / 8,
                                1. / 8,  1. / 8,  1. / 8,  1. / 8, 1. / 8};

bool are_near(double one, double other, double error = 0) {
  constexpr double kTolerance = .1;
  return std::abs(one - other) <=
         std::max(kTolerance * std::max(one, other), kStandardErrors * error);
}

class DemandCycle {
 public:
  // Keeps references to its arguments.
  DemandCycle(const Job& job, const v1::RunRecord& record, const Usual& usual, CaseRunner& runner)
      : job_(job), usual_(usual), runner_(runner), begins_(record.horizon_s()) {
    double ends = 0;
    for (const v1::Interval& interval : record.intervals()) {
      if (interval.scope() != "fault" ||
          is_standing_defect(job.scenario.faults().at(interval.subject())))
        continue;
      begins_ = std::min(begins_, interval.from_s());
      ends = std::max(ends, interval.to_s());
    }
    length_ = std::max(kDefaultRto, ends - begins_);
    choose_dates();
  }

  void follow(const v1::TargetHarm& at_peak, v1::TargetHarm& mean) {
    const std::optional<v1::TargetHarm> lowest = harm_at(dates_.back());
    if (!lowest) return;
    const auto is_alike = [&](const HarmRange& range) {
      const HarmRange low = range_like(*lowest, range);
      return !is_about_requests(range) ||
             are_near(range.value(), low.value(), std::hypot(range.error(), low.error()));
    };
    std::vector<v1::TargetHarm> harms = {at_peak};
    if (!std::ranges::all_of(at_peak.ranges(), is_alike)) {
      while (harms.size() + 1 < dates_.size()) {
        const bool is_over = std::ranges::none_of(harms.back().ranges(), is_about_requests);
        harms.push_back(is_over ? *lowest : harm_at(dates_[harms.size()]).value_or(harms.back()));
      }
      harms.push_back(*lowest);
    }
    for (HarmRange& range : *mean.mutable_ranges()) {
      if (!is_about_requests(range)) continue;
      const HarmRange peak = range_like(at_peak, range);
      if (peak.value() <= 0) {
        range.clear_demand();
      } else if (!is_alike(peak)) {
        range.set_demand(mean_of_strata(harms, peak) / peak.value());
      } else {
        // A long fault can meet the same peak from any start. Other harm moves with the start.
        const double low = demand_of(range_like(*lowest, peak));
        range.set_demand(are_near(demand_of(peak), low) ? (demand_of(peak) + low) / 2 : 1);
      }
    }
  }

 private:
  double requests_from(double date) const {
    double sum = 0;
    for (const std::string& name : sorted_names(job_.scenario.users())) {
      const v1::Users& users = job_.scenario.users().at(name);
      sum += users.rate() * integral_of(users.demand(), date, date + length_);
    }
    return sum;
  }

  void choose_dates() {
    constexpr int kCandidates = 2048;
    std::vector<std::pair<double, double>> starts;  // the requests, and the date
    double all = 0;
    for (int index = 0; index < kCandidates; ++index) {
      const double date = kWarmUp + std::round(demand_.period() * index / kCandidates);
      all += starts.emplace_back(requests_from(date), date).first;
    }
    std::ranges::sort(starts, std::greater<>());
    auto start = starts.begin();
    double passed = 0;
    double edge = 0;
    for (const double share : kStrata) {
      while (start + 1 != starts.end() && passed + start->first < (edge + (share / 2)) * all)
        passed += (start++)->first;
      dates_.push_back(start->second);
      edge += share;
    }
    dates_.front() = job_.options.demand_from + begins_;
  }

  // Absent if the run dies.
  std::optional<v1::TargetHarm> harm_at(double date) {
    Job job = job_;
    const double earlier = std::max(0.0, begins_ - kWarmUp);
    for (auto& [name, fault] : *job.scenario.mutable_faults()) {
      if (fault.has_at() && !is_standing_defect(fault)) fault.set_at(fault.at() - earlier);
    }
    if (job.scenario.has_horizon()) job.scenario.set_horizon(job.scenario.horizon() - earlier);
    job.options.demand_from = date - (begins_ - earlier);
    job.options.samples_components = false;
    Result<v1::RunRecord> run = runner_.run_one(job);
    if (!run) return std::nullopt;
    *run->mutable_design() = job.scenario;
    run->set_demand_from_s(job.options.demand_from);
    Usual usual;
    if (std::ranges::any_of(usual_.failed_shares, [](const auto& one) { return one.second > 0; })) {
      if (const auto calm = runner_.run_one(without_faults(job, run->horizon_s())))
        usual = usual_of(job.scenario, *calm);
    }
    return harm_of_run(*run, judgement_of(job.scenario, *run, usual));
  }

  // In seconds of the mean demand. The requests of the capability are a control variate.
  double mean_of_strata(const std::vector<v1::TargetHarm>& harms, const HarmRange& like) const {
    double lost = 0;
    double requests = 0;
    for (std::size_t index = 0; index < harms.size(); ++index) {
      const double date = dates_[index];
      if (requests_from(date) <= 0) continue;
      const double weight = kStrata[index] / requests_from(date);
      const HarmRange range = range_like(harms[index], like);
      lost += weight * range.value() * demand_of(range);
      requests += weight * demand_.rate(like.capability(), date, date + length_);
    }
    return requests > 0 ? lost * demand_.usual_rate(like.capability()) / requests : like.value();
  }

  const Job& job_;
  const Usual& usual_;
  CaseRunner& runner_;
  const Demand demand_{job_.scenario};
  double begins_;
  double length_ = 0;
  std::vector<double> dates_;  // of the start, by stratum
};

}  // namespace

double excess_length(const v1::RunRecord& record) {
  double excess = 0;
  for (const v1::Interval& interval : record.intervals()) {
    if (interval.scope() != "fault") continue;
    const v1::Fault& fault = record.design().faults().at(interval.subject());
    if (fault.has_at() && is_drawn(fault.for_()) && !fault.has_until())
      excess += interval.to_s() - interval.from_s() - fault.fades_over() - mean_of(fault.for_());
  }
  return excess;
}

void correct_for_lengths(std::span<const v1::TargetHarm> runs, std::span<const double> excesses,
                         v1::TargetHarm& mean) {
  const double excess =
      std::accumulate(excesses.begin(), excesses.end(), 0.0) / static_cast<double>(runs.size());
  double variance = 0;
  for (const double one : excesses) variance += std::pow(one - excess, 2);
  for (HarmRange& range : *mean.mutable_ranges()) {
    if (variance <= 0 || (!is_about_requests(range) && range.kind() != HarmRange::KIND_WAITING))
      continue;
    double covariance = 0;
    for (std::size_t run = 0; run < runs.size(); ++run)
      covariance += (excesses[run] - excess) * range_like(runs[run], range).value();
    const double slope = std::clamp(covariance / variance, 0.0, 1.0);
    double squares = 0;
    for (std::size_t run = 0; run < runs.size(); ++run) {
      squares += std::pow(
          range_like(runs[run], range).value() - range.value() - (slope * (excesses[run] - excess)),
          2);
    }
    range.set_value(std::max(0.0, range.value() - (slope * excess)));
    range.set_error(std::sqrt(squares) / static_cast<double>(runs.size() - 1));
    range.set_least(std::max(0.0, range.value() - (2 * range.error())));
    range.set_most(range.value() + (2 * range.error()));
  }
}

void follow_demand(const Job& job, const v1::RunRecord& record, const v1::TargetHarm& first,
                   const Usual& usual, CaseRunner& runner, v1::TargetHarm& mean) {
  if (!Demand(job.scenario).is_constant() && std::ranges::any_of(mean.ranges(), is_about_requests))
    DemandCycle(job, record, usual, runner).follow(first, mean);
}

}  // namespace chokepoint::sim
