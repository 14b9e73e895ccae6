#include "analysis/play/run/points.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "scenarios/loader/stated_ranges.h"
#include "scenarios/loader/value_paths.h"
#include "scenarios/model/quantity.h"

namespace chokepoint::bands {
namespace {

using Indices = std::vector<std::size_t>;

std::vector<Indices> split_evenly(const Indices& all, std::size_t most) {
  std::vector<Indices> groups(std::min(all.size(), most));
  for (std::size_t i = 0; i < all.size(); ++i)
    groups[i * groups.size() / all.size()].push_back(all[i]);
  return groups;
}

class Surveyor {
 public:
  Surveyor(const v1::Scenario& scenario, PointResult plain, const TryPoints& try_points,
           std::size_t most_groups)
      : try_points_(try_points), most_groups_(most_groups) {
    for (const v1::ValueRange& range : scenario.ranges()) hurts_at_.push_back(worse_share(range));
    survey_.points.emplace_back(hurts_at_.size());
    survey_.results.push_back(std::move(plain));
  }

  Result<Survey> run() {
    Indices ranges(hurts_at_.size());
    std::iota(ranges.begin(), ranges.end(), 0);
    while (!ranges.empty()) {
      add_probes(ranges);
      if (Status tried = try_new_points(); !tried) return tried.error();
      ranges = take_widest_group();
    }
    if (Status tried = try_corners(); !tried) return tried.error();
    return std::move(survey_);
  }

 private:
  const std::vector<double>& rank(std::size_t point) const { return survey_.results[point].rank; }

  std::size_t add(Point point) {
    const auto found = std::ranges::find(survey_.points, point);
    const auto index = static_cast<std::size_t>(found - survey_.points.begin());
    if (found == survey_.points.end()) survey_.points.push_back(std::move(point));
    return index;
  }

  Status try_new_points() {
    const auto known = static_cast<std::ptrdiff_t>(survey_.results.size());
    const std::vector<Point> points(survey_.points.begin() + known, survey_.points.end());
    if (points.empty()) return Ok{};
    Result<std::vector<PointResult>> results = try_points_(points);
    if (!results) return results.error();
    for (PointResult& result : *results) survey_.results.push_back(std::move(result));
    return Ok{};
  }

  // The second end of a probe is the worse one, or the upper one where that is not known.
  void add_probes(const Indices& ranges) {
    for (const Indices& group : split_evenly(ranges, most_groups_)) {
      Point first(hurts_at_.size());
      Point second = first;
      for (const std::size_t range : group) {
        second[range] = hurts_at_[range].value_or(1);
        first[range] = 1 - hurts_at_[range].value_or(1);
      }
      survey_.probes.push_back({group, {add(first), add(second)}});
    }
  }

  // Removes the probe that is the widest for most figures, unless it has only one range.
  Indices take_widest_group() {
    std::vector<int> votes(survey_.probes.size());
    for (const Figure& figure : survey_.results.front().figures) {
      if (const Probe* widest = survey_.widest(figure))
        ++votes[static_cast<std::size_t>(widest - survey_.probes.data())];
    }
    const auto most = std::ranges::max_element(votes);
    const auto probe = survey_.probes.begin() + (most - votes.begin());
    if (*most == 0 || probe->ranges.size() == 1) return {};
    Indices ranges = std::move(probe->ranges);
    survey_.probes.erase(probe);
    return ranges;
  }

  Point corner(bool is_worse) const {
    Point point(hurts_at_.size());
    for (const Probe& probe : survey_.probes) {
      const bool is_reversed = rank(probe.ends[0]) > rank(probe.ends[1]);
      std::size_t measured = probe.ends.at(is_worse == is_reversed ? 0 : 1);
      // The best value of a timeout often lies between its ends.
      if (!is_worse && rank(0) < rank(measured)) measured = 0;
      for (const std::size_t range : probe.ranges) {
        const std::size_t end = hurts_at_[range] ? probe.ends.at(is_worse ? 1 : 0) : measured;
        point[range] = survey_.points[end][range];
      }
    }
    return point;
  }

  // One point for each group of the ranges that can hurt at both ends.
  Indices add_reversals(const Point& corner, const Point& opposite) {
    Indices two_sided;
    for (std::size_t range = 0; range < hurts_at_.size(); ++range) {
      if (!hurts_at_[range]) two_sided.push_back(range);
    }
    Indices points;
    for (const Indices& group : split_evenly(two_sided, most_groups_)) {
      Point point = corner;
      for (const std::size_t range : group)
        point[range] = 1 - corner[range].value_or(opposite[range].value_or(1));
      points.push_back(add(std::move(point)));
    }
    return points;
  }

  // Combines the reversals that went beyond their corner.
  void add_combination(const Point& corner, const Indices& reversals, bool is_worse) {
    const std::size_t start = add(corner);
    Point combined = corner;
    for (const std::size_t one : reversals) {
      if (is_worse ? rank(one) <= rank(start) : rank(one) >= rank(start)) continue;
      for (std::size_t range = 0; range < corner.size(); ++range) {
        const std::optional<double>& share = survey_.points[one][range];
        if (share != corner[range]) combined[range] = share;
      }
    }
    add(std::move(combined));
  }

  Status try_corners() {
    const Point worse = corner(true);
    const Point better = corner(false);
    add(worse);
    add(better);
    const Indices from_worse = add_reversals(worse, better);
    const Indices from_better = add_reversals(better, worse);
    if (Status tried = try_new_points(); !tried) return tried;
    add_combination(worse, from_worse, true);
    add_combination(better, from_better, false);
    return try_new_points();
  }

  const TryPoints& try_points_;
  const std::size_t most_groups_;
  std::vector<std::optional<double>> hurts_at_;  // by range
  Survey survey_;
};

// The width of a figure's band over these points.
double spread_of(const Survey& survey, const Indices& points, const Figure& like) {
  std::vector<double> values;
  for (const std::size_t point : points) {
    if (const std::optional<double> value = survey.results[point].value_of(like))
      values.push_back(*value);
  }
  return values.empty() ? 0 : std::ranges::max(values) - std::ranges::min(values);
}

}  // namespace

v1::Scenario design_at(v1::Scenario scenario, const Point& point) {
  std::vector<double> shares;
  for (std::size_t range = point.size(); range-- > 0;) {
    if (const std::optional<double>& share = point[range]) {
      shares.insert(shares.begin(), *share);
    } else {
      scenario.mutable_ranges()->DeleteSubrange(static_cast<int>(range), 1);
    }
  }
  return at_shares(std::move(scenario), shares);
}

std::vector<std::string> overrides_at(const v1::Scenario& scenario, const Point& point) {
  std::vector<std::string> overrides;
  auto next = point.begin();
  for (const v1::ValueRange& range : scenario.ranges()) {
    const std::optional<double>& share = *next++;
    if (!share) continue;
    overrides.push_back(range.path() + "=" +
                        format_quantity(value_between(ends_of(range), *share),
                                        unit_at(scenario, range.path()), scenario.currency()));
  }
  return overrides;
}

std::optional<double> PointResult::value_of(const Figure& like) const {
  const auto found = std::ranges::find_if(figures, [&](const Figure& one) {
    return one.capability == like.capability && one.measure == like.measure;
  });
  return found == figures.end() ? std::nullopt : std::optional(found->value);
}

std::size_t Survey::best() const {
  return static_cast<std::size_t>(std::ranges::min_element(results, {}, &PointResult::rank) -
                                  results.begin());
}

std::size_t Survey::worst() const {
  return static_cast<std::size_t>(std::ranges::max_element(results, {}, &PointResult::rank) -
                                  results.begin());
}

std::vector<std::size_t> Survey::extremes(std::size_t most) const {
  Indices chosen = {0};
  const auto choose = [&](std::size_t point) {
    if (chosen.size() <= most && !std::ranges::contains(chosen, point)) chosen.push_back(point);
  };
  choose(worst());
  choose(best());
  for (const Figure& figure : results.front().figures) {
    for (const double sign : {1., -1.}) {
      const auto reach = [&](std::size_t point) {
        return sign * results[point].value_of(figure).value_or(figure.value);
      };
      std::size_t farthest = std::ranges::max(chosen, {}, reach);
      for (std::size_t point = 0; point < results.size(); ++point) {
        if (reach(point) > reach(farthest)) farthest = point;
      }
      choose(farthest);
    }
  }
  return {chosen.begin() + 1, chosen.end()};
}

const Probe* Survey::widest(const Figure& like) const {
  const Probe* found = nullptr;
  double most = 0;
  for (const Probe& probe : probes) {
    const double spread = spread_of(*this, {0, probe.ends[0], probe.ends[1]}, like);
    if (spread <= most) continue;
    most = spread;
    found = &probe;
  }
  return found;
}

Result<Survey> survey_ranges(const v1::Scenario& scenario, PointResult plain,
                             const TryPoints& try_points, std::size_t most_groups) {
  return Surveyor(scenario, std::move(plain), try_points, most_groups).run();
}

}  // namespace chokepoint::bands
