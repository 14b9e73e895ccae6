#include "analysis/year/year.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <set>
#include <string>
#include <vector>

#include "analysis/year/dates.h"
#include "analysis/year/windows.h"
#include "base/sorted.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/work_limits.h"
#include "sim/random/stream.h"
#include "sim/results/objectives.h"
#include "sim/run.h"
#include "sim/world/states.h"

namespace chokepoint::sim {
namespace {

constexpr double kBegins = 600;  // when the faults do; all is steady by then
constexpr double kNoise = 1e-3;  // share of the shorter of two faults: less is chance
constexpr double kExact = .01;   // of the lost time: pairs that add less than this are left out

using FaultSet = std::vector<std::string>;  // names

// What a run with some faults says.
struct Outcome {
  struct OfCapability {
    double failed = 0;         // requests, without those that fail anyway
    double lost = 0;           // the same, if no fault made users busy
    double failed_before = 0;  // the faults
    double longest_outage = 0;
    bool misses_recovery = false;  // an outage or a loss of data is larger than acceptable
    bool is_slow_before = false;   // the faults: answers take longer than the objective
  };
  std::map<std::string, OfCapability> capabilities = {};
  double lasts = 0;  // the first of the faults, seconds
};
using Failed = double Outcome::OfCapability::*;

// Only these faults happen, at one time, and whatever they set off.
v1::Scenario with_only(const v1::Scenario& scenario, const FaultSet& names) {
  v1::Scenario changed = scenario;
  changed.clear_expect();
  changed.clear_horizon();
  for (auto& [name, fault] : *changed.mutable_faults()) {
    if (fault.has_when()) continue;
    fault.clear_at();
    if (std::ranges::find(names, name) != names.end()) fault.set_at(kBegins);
    fault.clear_every();
    fault.set_chance(1);  // times() counts it
  }
  return changed;
}

double lasts(const v1::RunRecord& record, const std::string& fault) {
  double from = kBegins;
  double to = record.horizon_s();
  for (const v1::Event& event : record.events()) {
    if (event.kind() != v1::EVENT_KIND_FAULT || event.subject() != fault) continue;
    (event.text() == "injected" ? from : to) = event.at_s();
  }
  return to - from;
}

// Of the faults that come at random, half last longer.
double usual_length(const v1::Scenario& scenario) {
  std::vector<double> lengths;
  for (const auto& [name, fault] : scenario.faults()) {
    if (fault.has_every()) lengths.push_back(mean_of(fault.for_()) + fault.fades_over());
  }
  std::ranges::sort(lengths);
  return lengths.empty() ? 0 : lengths[lengths.size() / 2];
}

// What users depend on, and no fault of a year hits: not by its name, nor by its place or software.
std::vector<std::string> not_counted(const v1::Scenario& scenario) {
  std::set<std::string> hit;
  for (const auto& [name, fault] : scenario.faults()) {
    const bool happens = fault.has_every() || fault.has_when();
    if (happens) hit.insert(state_of(fault).of->of().begin(), state_of(fault).of->of().end());
  }
  const auto is_in = [&](const std::string& place) {
    return std::ranges::any_of(hit, [&](const std::string& one) {
      return place == one || place.starts_with(one + "/") || one.starts_with(place + "/");
    });
  };
  std::set<std::string> names;
  for (const auto& [capability, spec] : scenario.capabilities()) {
    for (const std::string& name : needed_for(capability, scenario)) {
      const v1::Component& component = scenario.components().at(name);
      const bool does_the_work = component.one_of().empty() && component.members().empty();
      const bool is_hit = hit.contains(name) || hit.contains(component.software()) ||
                          std::ranges::any_of(component.in(), is_in);
      if (does_the_work && !is_hit) names.insert(name);
    }
  }
  return {names.begin(), names.end()};
}

// Where demand changes, the loss depends on the date, so that it takes more of them.
std::size_t runs_of(const Demand& demand, const YearOptions& options) {
  constexpr std::size_t kDates = 4;  // for each seed
  return options.seeds * (demand.is_constant() ? 1 : kDates);
}

class Year {
 public:
  Year(const v1::Scenario& scenario, const YearOptions& options)
      : scenario_(scenario),
        options_(options),
        demand_(scenario),
        dates_(dates_of(demand_, sorted_names(scenario.capabilities()), usual_length(scenario),
                        runs_of(demand_, options), options.progress)) {
    std::vector<std::string> names;
    for (const std::string& name : sorted_names(scenario.faults())) {
      if (scenario.faults().at(name).has_every()) names.push_back(name);
    }
    for (const std::string& name : names) sets_.push_back({name});
  }

  Result<v1::YearOfDesign> go() {
    if (sets_.empty()) {
      return Error{.code = Code::invalid_input,
                   .message = "no fault says how often it happens",
                   .hint =
                       "add one, for example 'payment-down: {every: 60d, for: 45min, down: "
                       "payment}'"};
    }
    if (const auto faults = static_cast<double>(sets_.size()); faults > kMaxYearFaults) {
      return Error{
          .message = over_limit("the year has", faults, "faults with 'every'", kMaxYearFaults),
          .hint = "merge faults that have the same effect"};
    }
    if (Status done = simulate(sets_); !done) return done.error();
    const std::vector<FaultSet> pairs = pairs_that_meet();
    if (Status done = simulate(pairs); !done) return done.error();
    sets_.insert(sets_.end(), pairs.begin(), pairs.end());
    v1::YearOfDesign design;
    for (const auto& [name, component] : scenario_.components()) {
      design.set_price(design.price() + component.price().per_year());
    }
    for (const std::string& name : sorted_names(scenario_.capabilities())) {
      *design.add_capabilities() = capability(name);
    }
    for (const std::string& name : not_counted(scenario_)) design.add_not_counted(name);
    return design;
  }

 private:
  // Without those that overlap so rarely that all of them together change little.
  std::vector<FaultSet> pairs_that_meet() const {
    double least = kYear;  // lost time, of the capabilities that lose any
    for (const std::string& name : sorted_names(scenario_.capabilities())) {
      if (const double lost = capability(name).lost_s(); lost > 0) least = std::min(least, lost);
    }
    std::vector<std::pair<double, FaultSet>> pairs;  // with the most that each can add
    for (auto one = sets_.begin(); one != sets_.end(); ++one) {
      for (auto other = std::next(one); other != sets_.end(); ++other) {
        const double most = overlap(one->front(), other->front()) * surge(*one) * surge(*other);
        pairs.push_back({most, {one->front(), other->front()}});
      }
    }
    std::ranges::sort(pairs);
    std::vector<FaultSet> enough;
    double left_out = 0;
    for (const auto& [most, pair] : pairs) {
      left_out += most;
      if (left_out > std::max(1., kExact * least)) enough.push_back(pair);
    }
    return enough;
  }

  // Of the capability that most users turn to then.
  double surge(const FaultSet& set) const {
    double most = 1;
    for (const auto& [name, spec] : scenario_.capabilities()) {
      double times = 1;
      for (const std::string& fault : set) {
        times *= demand_.surge(name, scenario_.faults().at(fault));
      }
      most = std::max(most, times);
    }
    return most;
  }

  // Seconds in a year.
  double overlap(const std::string& one, const std::string& other) const {
    return times(one) * mean_length(one) * times(other) * mean_length(other) / kYear;
  }

  Status simulate(const std::vector<FaultSet>& sets) {
    const std::size_t runs_each =
        !sets.empty() && sets.front().size() == 1 ? dates_.size() : options_.seeds;
    if (const auto runs = static_cast<double>(sets.size() * runs_each); runs > kMaxYearRuns) {
      return Error{.message = over_limit("the year needs", runs, "runs", kMaxYearRuns),
                   .hint = "lower --seeds, or merge faults that have the same effect"};
    }
    std::vector<std::pair<FaultSet, std::size_t>> turns;
    for (const auto& set : sets) {
      // Pairs matter less: fewer dates will do, spread as evenly.
      const std::size_t step = set.size() == 1 ? 1 : dates_.size() / options_.seeds;
      for (std::size_t turn = step / 2; turn < dates_.size(); turn += step) {
        turns.emplace_back(set, turn);
      }
    }
    const auto job_at = [&](std::size_t index) {
      const auto& [set, turn] = turns[index];
      return Job{.scenario = with_only(scenario_, set),
                 .options = {.seed = options_.first_seed + turn % options_.seeds,
                             .demand_from = dates_[turn].at}};
    };
    const auto keep = [&](std::size_t index, const v1::RunRecord& record) -> Status {
      const auto& [set, turn] = turns[index];
      outcomes_[set][turn] = outcome_of(record, set);
      return Ok{};
    };
    return run_each(turns.size(), options_.workers, job_at, keep, options_.progress);
  }

  Outcome outcome_of(const v1::RunRecord& record, const FaultSet& set) const {
    Outcome outcome{.lasts = lasts(record, set.front())};
    for (const v1::Measure& measure : record.measures()) {
      if (measure.scope() != "capability") continue;
      Outcome::OfCapability& seen = outcome.capabilities[measure.subject()];
      if (measure.name() == "failed") seen.failed = measure.value();
      if (measure.name() == "longest_outage") seen.longest_outage = measure.value();
    }
    for (auto& [name, seen] : outcome.capabilities) {
      const std::set<std::string> objectives = {objective_name("rto", name),
                                                objective_name("rpo", name)};
      seen.misses_recovery = std::ranges::any_of(record.verdicts(), [&](const auto& verdict) {
        return !verdict.met() && objectives.contains(verdict.name());
      });
    }
    for (const v1::Column& column : record.samples().columns()) {
      if (column.scope() != "capability") continue;
      Outcome::OfCapability& seen = outcome.capabilities[column.subject()];
      const auto samples = static_cast<int>(kBegins / record.samples().step_s());
      if (column.metric() == "response_p95_s") {
        const v1::Slo& slo = scenario_.capabilities().at(column.subject()).slo();
        seen.is_slow_before = slo.has_p95() && column.values(samples - 1) > slo.p95();
      }
      if (column.metric() != "failed") continue;
      for (int sample = 0; sample < std::min(samples, column.values_size()); ++sample) {
        seen.failed_before += column.values(sample);
      }
      const double anyway = seen.failed_before * record.horizon_s() / kBegins;
      seen.failed -= anyway;
      seen.lost = seen.failed;
      for (const std::string& fault : set) {
        const double surge = demand_.surge(column.subject(), scenario_.faults().at(fault));
        const double ends = kBegins + lasts(record, fault);
        for (int sample = samples; surge > 1 && sample < column.values_size(); ++sample) {
          if (sample * record.samples().step_s() >= ends) break;
          seen.lost -= column.values(sample) * (1 - 1 / surge);
        }
      }
    }
    return outcome;
  }

  double times(const std::string& fault) const {
    const v1::Fault& spec = scenario_.faults().at(fault);
    return spec.chance() * kYear / spec.every();
  }

  v1::YearOfCapability capability(const std::string& name) const {
    v1::YearOfCapability year;
    year.set_capability(name);
    if (const double lost = without_faults(name); lost > 0) {
      year.set_lost_s(lost);
      v1::YearOfFault& anyway = *year.add_faults();
      anyway.set_lost_s(lost);
      anyway.set_failed(lost * demand_.usual_rate(name));
    }
    for (const auto& set : sets_) {
      v1::YearOfFault spent = set.size() == 1 ? alone(set, name) : together(set, name);
      if (spent.failed() <= 0) continue;
      for (const std::string& fault : set) spent.add_faults(fault);
      year.set_lost_s(year.lost_s() + spent.lost_s());
      *year.add_faults() = std::move(spent);
    }
    std::ranges::stable_sort(*year.mutable_faults(),
                             [](const auto& a, const auto& b) { return a.lost_s() > b.lost_s(); });
    year.set_availability(std::max(0.0, 1 - year.lost_s() / kYear));
    const v1::Capability& spec = scenario_.capabilities().at(name);
    if (spec.has_slo()) compare(year, spec.slo());
    double failed = 0;
    for (const v1::YearOfFault& spent : year.faults()) failed += spent.failed();
    year.set_value_lost(failed * spec.value());
    return year;
  }

  // With the objectives: over the year, and window by window. A loss counts for the window in which
  // it begins. One that misses the objective for outages or for data is too much alone.
  void compare(v1::YearOfCapability& year, const v1::Slo& slo) const {
    const double allowed = 1 - slo.target();
    const double windows = kYear / slo.over();
    double budget = allowed * slo.over();
    std::vector<Loss> losses;
    for (const v1::YearOfFault& spent : year.faults()) {
      if (spent.faults().empty()) {
        budget -= spent.lost_s() / windows;  // each day loses the same
      } else if (spent.faults_size() > 1) {
        losses.push_back({.per_window = spent.times() / windows, .size = spent.lost_each_s()});
      } else {
        const std::vector<double> each =
            by_date({spent.faults(0)}, year.capability(), &Outcome::OfCapability::lost);
        auto run = outcomes_.at({spent.faults(0)}).begin();
        for (const double lost : each) {
          const bool is_too_much =
              (run++)->second.capabilities.at(year.capability()).misses_recovery;
          losses.push_back(
              {.per_window = spent.times() / windows / static_cast<double>(each.size()),
               .size = is_too_much ? INFINITY : std::max(0.0, lost)});
        }
      }
    }
    year.set_budget_s(allowed * kYear);
    year.set_window_s(slo.over());
    year.set_windows_missed(
        is_always_slow(year.capability()) ? windows : windows * chance_over_budget(losses, budget));
  }

  bool is_always_slow(const std::string& capability) const {
    return std::ranges::all_of(outcomes_, [&](const auto& of_set) {
      return std::ranges::all_of(of_set.second, [&](const auto& run) {
        return run.second.capabilities.at(capability).is_slow_before;
      });
    });
  }

  // What is lost at each of the dates, seconds of usual demand; their mean is lost_each_s.
  std::vector<double> by_date(const FaultSet& set, const std::string& capability,
                              Failed what) const {
    const double length = std::max(1.0, mean_length(set.front()));
    std::vector<double> lost;
    double asked = 0;
    for (const auto& [turn, run] : outcomes_.at(set)) {
      const auto& [at, weight] = dates_[turn];
      lost.push_back(weight * run.capabilities.at(capability).*what);
      asked += weight * demand_.rate(capability, at + kBegins, at + kBegins + length);
    }
    const double usual = asked / static_cast<double>(lost.size());
    for (double& one : lost) one = usual > 0 ? one / usual : 0;
    return lost;
  }

  // What fails on any day, for example because the load is too high at noon. Seconds in a year.
  double without_faults(const std::string& capability) const {
    constexpr double kFew = 10;  // requests: so many fail by chance
    double failed = 0;
    double failed_of_all = 0;
    double asked = 0;
    for (const auto& [set, runs] : outcomes_) {
      if (set.size() > 1) continue;
      for (const auto& [turn, run] : runs) {
        const auto& [at, weight] = dates_[turn];
        const double before = run.capabilities.at(capability).failed_before;
        failed += before;
        failed_of_all += weight * before;
        asked += weight * kBegins * demand_.rate(capability, at, at + kBegins);
      }
    }
    return failed > kFew ? kYear * failed_of_all / asked : 0;
  }

  double mean_length(const std::string& fault) const {
    const auto& runs = outcomes_.at({fault});
    double sum = 0;
    for (const auto& [turn, run] : runs) sum += run.lasts;
    return sum / static_cast<double>(runs.size());
  }

  // The mean of what is lost when the faults come at any time of the year, seconds of usual demand.
  // A few dates never have the mean demand; what failed is scaled to it.
  v1::YearOfFault alone(const FaultSet& set, const std::string& capability) const {
    const auto mean = [&](Failed what) {
      const std::vector<double> each = by_date(set, capability, what);
      return std::accumulate(each.begin(), each.end(), 0.0) / static_cast<double>(each.size());
    };
    double longest_outage = 0;
    for (const auto& [turn, run] : outcomes_.at(set)) {
      longest_outage = std::max(longest_outage, run.capabilities.at(capability).longest_outage);
    }
    v1::YearOfFault spent;
    spent.set_times(times(set.front()));
    spent.set_lost_each_s(mean(&Outcome::OfCapability::lost));
    spent.set_lost_s(spent.times() * spent.lost_each_s());
    spent.set_failed(spent.times() * mean(&Outcome::OfCapability::failed) *
                     demand_.usual_rate(capability));
    if (longest_outage > 0) spent.set_longest_outage_s(longest_outage);
    return spent;
  }

  // What two faults do more than each by itself, for the time that they overlap.
  v1::YearOfFault together(const FaultSet& set, const std::string& capability) const {
    const auto& runs = outcomes_.at(set);
    const double usual = demand_.usual_rate(capability);
    // By both together, seconds of usual demand.
    const auto more_by = [&](Failed what) {
      double more = 0;
      for (const auto& [turn, run] : runs) {
        const auto of = [&, at = turn](const FaultSet& one) {
          return outcomes_.at(one).at(at).capabilities.at(capability).*what;
        };
        more += dates_[turn].weight * (of(set) - of({set[0]}) - of({set[1]}));
      }
      return usual > 0 ? more / usual / static_cast<double>(runs.size()) : 0;
    };
    const double more = more_by(&Outcome::OfCapability::lost);
    const double more_requests = more_by(&Outcome::OfCapability::failed);
    const double first = mean_length(set[0]);
    const double second = mean_length(set[1]);
    const double shorter = std::min(first, second);
    v1::YearOfFault spent;
    if (shorter <= 0 || more_requests < kNoise * shorter) return spent;
    const double together = overlap(set[0], set[1]);
    spent.set_times(times(set[0]) * times(set[1]) / kYear * (first + second));
    spent.set_lost_s(together * std::clamp(more / shorter, 0.0, 1.0));
    spent.set_lost_each_s(spent.lost_s() / spent.times());
    spent.set_failed(together * usual * more_requests / shorter);
    return spent;
  }

  const v1::Scenario& scenario_;
  const YearOptions& options_;
  std::vector<FaultSet> sets_;  // that happen together: one or two
  Demand demand_;
  std::vector<Date> dates_;
  std::map<FaultSet, std::map<std::size_t, Outcome>> outcomes_;  // by date
};

}  // namespace

Result<v1::YearOfDesign> year_of(const v1::Scenario& scenario, const YearOptions& options) {
  return Year(scenario, options).go();
}

}  // namespace chokepoint::sim
