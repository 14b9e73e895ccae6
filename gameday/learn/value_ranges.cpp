// The range of values that explain the observations equally well, and the fit of chosen numbers.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "gameday/learn/learner.h"
#include "gameday/learn/new_design.h"
#include "gameday/learn/span.h"

namespace chokepoint::controller {

// By bisection. The observation that objected last is asked first.
double Learner::edge_towards(const Candidate& change, double end) {
  constexpr double kResolution = 1.0 / 64;
  constexpr double kNoticeableError = 0.25;
  if (!change.dimension) return change.value;
  const Range& range = change.dimension->range;
  std::vector<std::size_t> asked = near(change);
  if (fits_times_ && healthy_) std::erase(asked, *healthy_);
  std::ranges::stable_partition(asked, [&](std::size_t i) { return !before_[i].is_explained(); });
  const Overrides centre = overrides_of(with_step(steps_, change));
  const auto fits_at = [&](double share) {
    const Overrides changes =
        overrides_of(with_step(steps_, change.with(number_at_share(range, share))));
    const auto objector = std::ranges::find_if(asked, [&](std::size_t i) {
      const ObservationFit best = refit(centre, i);
      const ObservationFit fit = tests_.fit(changes, i, std::max(best.runs, few_runs()));
      return !fit.keeps(best) || fit.excess() > best.excess() + kNoticeableError;
    });
    if (objector == asked.end()) return true;
    std::rotate(asked.begin(), objector, std::next(objector));
    return false;
  };
  double inner = share_of(range, change.value);
  double outer = end;
  if (fits_at(end)) return number_at_share(range, end);
  while (std::abs(outer - inner) > kResolution) {
    const double middle = (inner + outer) / 2;
    (fits_at(middle) ? inner : outer) = middle;
  }
  return change.with(number_at_share(range, inner)).value;
}

Range Learner::range_around(const Candidate& change) {
  if (!report_progress("the ranges of the values"))
    return {.from = change.value, .to = change.value};
  return {.from = edge_towards(change, 0), .to = edge_towards(change, 1)};
}

void Learner::keep_range(const Candidate& change, const Range& range) {
  Steps steps = steps_;
  const auto step = std::ranges::find(steps, change.overrides.back(),
                                      [](const Step& one) { return one.change.overrides.back(); });
  // A game day injects one value of a fault, whatever its range.
  if (!change.dimension || step == steps.end() || range.from >= range.to ||
      change.dimension->path.starts_with("faults."))
    return;
  const std::string& path = change.dimension->path;
  step->range = range;
  step->change.overrides.back() =
      fmt::format("{}={}", path, span_text(written_, path, {range.from, range.to}));
  // A single value would claim more than was seen.
  if (tests_.design(overrides_of(steps)).errors.empty()) accept(steps);
}

// A grid over the whole range, and then ever smaller steps around its best point.
std::optional<Candidate> Learner::scan(const Candidate& change) {
  constexpr int kIntervals = 8;
  constexpr int kRefinements = 4;
  constexpr double kTieBreak = 1e-6;
  if (!change.dimension) return std::nullopt;
  const Range& range = change.dimension->range;
  const double present = share_of(
      range, std::clamp(change.dimension->present.value_or(range.from), range.from, range.to));
  std::optional<Candidate> best;
  std::tuple<int, int, double> least;
  const auto try_at = [&](double share) {
    if (!may_go_on(change.dimension->path) && best) return;
    const Candidate tried = change.with(number_at_share(range, std::clamp(share, 0.0, 1.0)));
    const Overrides changes = overrides_of(with_step(steps_, tried));
    if (!tests_.design(changes).errors.empty()) return;
    auto [broken, missed, error] = decltype(least)();
    for (const std::size_t i : all_) {
      if (i == healthy_ && fits_times_) continue;
      const ObservationFit fit = refit(changes, i);
      broken += fit.keeps(fits_[i]) ? 0 : 1;
      missed -= static_cast<int>(fit.met().size());
      for (const Residual& one : fit.residuals) error += std::log(std::hypot(1.0, one.offset));
    }
    // Of equally good values, the one nearest to the present one wins.
    error += kTieBreak * std::abs(share - present);
    if (best && std::tuple(broken, missed, error) >= least) return;
    least = {broken, missed, error};
    best = tried;
  };
  for (int i = 0; i <= kIntervals; ++i) try_at(static_cast<double>(i) / kIntervals);
  for (int i = 1; best && i <= kRefinements; ++i) {
    const double centre = share_of(range, best->value);
    for (const double side : {-1, 1}) try_at(centre + std::ldexp(side / kIntervals, -i));
  }
  return best;
}

// A range explains whatever any of its values explains, so no miss leads the search to it.
void Learner::narrow(const v1::ValueRange& learned) {
  const std::string& path = learned.path();
  for (const double end : {learned.least(), learned.most()}) {
    const Candidate pinned{.overrides = {path + "=" + span_text(written_, path, {end, end})}};
    const Overrides at_end = overrides_of(with_step(steps_, pinned));
    for (const std::size_t i : near(pinned)) {
      if (i == healthy_ || !may_go_on(path) || !is_broken(at_end, i)) continue;
      const ObservationFit miss = refit(at_end, i);
      const Result<v1::Scenario> staged = tests_.staged(at_end, i);
      if (!staged || miss.worst() == nullptr) continue;
      for (Candidate& change : candidates_for(miss, *staged, tests_.design(at_end).scenario)) {
        if (!change.dimension) continue;
        Dimension& dimension = *change.dimension;
        if (dimension.path != path || !can_show(i, change) || dimension.varies || dimension.count ||
            !dimension.beside.empty())
          continue;
        dimension.range.from = learned.least();
        dimension.range.to = learned.most();
        const std::optional<Candidate> best = scan(change);
        if (!best) return;
        Steps steps = with_step(steps_, *best);
        credit(steps.back(), i, before_[i].is_explained() ? miss : before_[i]);
        if (const Assessment narrower = assess(steps, all_); !narrower.broken) {
          accept(narrower.steps);
          keep_range(*best, range_around(*best));
        }
        return;
      }
    }
  }
}

void Learner::narrow_learned_ranges() {
  const auto ranges = tests_.design(overrides()).scenario.ranges();
  for (const v1::ValueRange& range : ranges) {
    const auto step = std::ranges::find_if(steps_, [&](const Step& one) {
      return std::ranges::contains(one.change.overrides, range.path(), path_in);
    });
    const bool is_learned =
        step == steps_.end() ? is_measured(written_, range.path()) : step->range.has_value();
    if (is_learned && range.has_most()) narrow(range);
  }
}

Result<std::vector<v1::FittedParameter>> Learner::fit(
    const std::vector<FreeParameter>& parameters) {
  constexpr double kNearlyAll = 0.9;  // of a range: from here on, a value is not identifiable
  constexpr double kNoticeableGain = 0.25;
  std::vector<Candidate> changes;
  for (const FreeParameter& one : parameters) {
    fits_times_ &= !one.path.contains(".takes") || one.path.contains(".standby.");
    changes.push_back({.text = "{} for " + one.path,
                       .dimension = Dimension{one.path, one.range, number_at(written_, one.path)},
                       .suits_short_days = true});
  }
  // One value may fit only after another has moved.
  for (std::size_t turn = 0; turn + 1 < 2 * changes.size(); ++turn) {
    const FreeParameter& parameter = parameters[turn % changes.size()];
    Candidate& change = changes[turn % changes.size()];
    const std::optional<Candidate> best = scan(change);
    if (!best) {
      return Error{.message = "no value in its range makes a scenario: " + parameter.path,
                   .hint = "choose other ranges for --free"};
    }
    const Assessment tried = assess(with_step(steps_, *best), all_);
    const bool is_range =
        std::ranges::contains(written_.ranges(), parameter.path, &v1::ValueRange::path);
    if (!tried.broken && (tried.gain > 0 || tried.excess < -kNoticeableGain ||
                          (is_range && !contradicts_stated(*best))))
      accept(tried.steps);
    const auto kept = number_at(tests_.design(overrides()).scenario, parameter.path);
    change = !is_range && kept >= parameter.range.from && kept <= parameter.range.to
                 ? best->with(kept.value_or(0))
                 : *best;
  }
  explain_healthy_system();
  std::vector<v1::FittedParameter> fitted;
  std::vector<Range> ranges;
  for (std::size_t i = 0; i < changes.size(); ++i) {
    const Range& searched = parameters[i].range;
    const Range& fitting = ranges.emplace_back(range_around(changes[i]));
    v1::FittedParameter& one = fitted.emplace_back();
    one.set_path(parameters[i].path);
    one.set_unit(searched.unit);
    one.set_from(searched.from);
    one.set_to(searched.to);
    one.set_best(changes[i].value);
    one.set_fits_from(fitting.from);
    one.set_fits_to(fitting.to);
    one.set_is_identifiable(share_of(searched, fitting.to) - share_of(searched, fitting.from) <
                            kNearlyAll);
    if (const auto before = number_at(written_, one.path())) one.set_before(*before);
  }
  for (std::size_t i = 0; i < changes.size(); ++i) keep_range(changes[i], ranges[i]);
  return fitted;
}

}  // namespace chokepoint::controller
