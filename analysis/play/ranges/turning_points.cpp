#include "analysis/play/ranges/turning_points.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <span>
#include <utility>

#include "analysis/play/ranges/bisection.h"
#include "scenarios/loader/value_paths.h"

namespace chokepoint::sim {
namespace {

using Group = std::vector<std::size_t>;

// More guesses of one field share one turning point.
constexpr std::size_t kMostToldApart = 4;

Bisection bisection_of(const v1::Scenario& design, const Guess& guess, double holds, double fails) {
  return {holds, fails,
          round_values(unit_at(design, guess.range.path()), is_whole_number(guess.field))};
}

// Group testing: guesses that are harmless together are taken to be harmless alone.
class DecidingSearch {
 public:
  using Some = std::span<const std::size_t>;

  DecidingSearch(const Setting& start, const Setting& end, const HoldsAt& holds_at)
      : start_(start), end_(end), holds_at_(holds_at) {}

  bool breaks(Some some) const {
    Setting setting = start_;
    for (const std::size_t one : some) {
      setting.erase(one);
      if (end_.contains(one)) setting[one] = end_.at(one);
    }
    return !holds_at_(setting);
  }

  // Tries the first `count` of them before the others. `are_broken`: by all of them together.
  std::optional<std::size_t> first_of(Some some, std::size_t count, bool are_broken) const {
    if (some.size() == 1) return are_broken || breaks(some) ? std::optional(some[0]) : std::nullopt;
    if (breaks(some.first(count))) {
      if (const auto found = first_of(some.first(count), count / 2, true)) return found;
    }
    return first_of(some.subspan(count), (some.size() - count) / 2, false);
  }

 private:
  const Setting& start_;
  const Setting& end_;
  const HoldsAt& holds_at_;
};

class TurningSearch {
 public:
  TurningSearch(const v1::Scenario& design, const Guesses& guesses, const Setting& start,
                const std::vector<TurningPoint>& known, const HoldsAt& holds_at,
                const HasRoom& has_room)
      : design_(design),
        guesses_(guesses),
        known_(known),
        holds_at_(holds_at),
        has_room_(has_room),
        point_(start) {}

  // Moves the guesses towards their upper or worse ends, or else towards their lower ends.
  void widen(Group open, bool to_lower_ends) {
    to_lower_ends_ = to_lower_ends;
    std::erase_if(open, [this](std::size_t one) { return value_of(one) == end_of(one); });
    if (open.empty() || try_ends(open) || try_known(open)) return;
    std::vector<Group> deciding;
    for (const Group& group : by_field(guesses_, open) | std::views::reverse) {
      if (try_ends(group)) continue;
      if (group.size() > kMostToldApart) {
        deciding.push_back(group);
        continue;
      }
      for (const std::size_t one : group | std::views::reverse) {
        if (!try_ends({one})) deciding.push_back({one});
      }
    }
    for (const Group& group : deciding | std::views::reverse) bisect(group);
  }

  // Takes back what the upper ends have changed in these guesses. Those whose higher value makes up
  // for another guess, as a long timeout does for a slow check, keep it.
  void reset(const Group& open, const Setting& start) {
    const auto starts_of = [&](const Group& group) {
      Setting values;
      for (const std::size_t one : group)
        values[one] = start.contains(one) ? start.at(one) : guesses_[one].plain;
      return values;
    };
    const auto is_moved = [&](const auto& one) { return value_of(one.first) != one.second; };
    const auto try_reset = [&](const Group& group) {
      const Setting values = starts_of(group);
      return std::ranges::none_of(values, is_moved) || try_moving(values);
    };
    if (try_reset(open)) return;
    for (const Group& group : by_field(guesses_, open) | std::views::reverse) try_reset(group);
  }

  // Its lower end, while the others stay at their upper ones.
  void reverse(std::size_t one, const Setting& start) {
    const Setting before = point_;
    reset({one}, start);
    widen({one}, true);
    point_ = before;
  }

  std::vector<TurningPoint> take() { return std::move(found_); }

 private:
  double value_of(std::size_t one) const {
    return point_.contains(one) ? point_.at(one) : guesses_[one].plain;
  }
  double end_of(std::size_t one) const {
    return to_lower_ends_ ? guesses_[one].ends.least : guesses_[one].worse();
  }
  bool is_upper(std::size_t one) const { return end_of(one) > guesses_[one].ends.least; }

  // Keeps the changes if it still holds with them, and with a margin from the given setting.
  bool try_moving(const Setting& changes, const Setting* margin_from = nullptr) {
    Setting next = changes;
    next.insert(point_.begin(), point_.end());
    const auto [answer, is_new] = answers_.try_emplace(next, false);
    if (is_new)
      answer->second =
          margin_from != nullptr && has_room_ ? has_room_(next, *margin_from) : holds_at_(next);
    if (answer->second) point_ = std::move(next);
    return answer->second;
  }

  bool try_ends(const Group& group) {
    Setting changes;
    for (const std::size_t one : group) changes[one] = end_of(one);
    return try_moving(changes);
  }

  // Of this guess, or else of another one of its field.
  const TurningPoint* find_known(std::size_t one, bool of_any_guess) const {
    const auto found = std::ranges::find_if(known_, [&](const TurningPoint& other) {
      return other.is_upper == is_upper(one) &&
             (of_any_guess ? guesses_[other.guess].field == guesses_[one].field
                           : other.guess == one);
    });
    return found == known_.end() ? nullptr : &*found;
  }

  bool try_known(const Group& open) {
    Setting changes;
    std::vector<TurningPoint> used;
    for (const std::size_t one : open) {
      const TurningPoint* known = find_known(one, false);
      changes[one] = known == nullptr ? end_of(one) : known->value;
      if (known != nullptr) used.push_back({one, known->value, known->is_upper});
    }
    if (used.empty() || !try_moving(changes)) return false;
    found_.insert(found_.end(), used.begin(), used.end());
    return true;
  }

  void bisect(const Group& group) {
    const std::size_t first = group.front();
    const Setting before = point_;
    Bisection bisection = bisection_of(design_, guesses_[first], value_of(first), end_of(first));
    const auto try_step = [&](std::optional<double> value) {
      if (!value) return;
      Setting changes;
      for (const std::size_t one : group) changes[one] = *value;
      bisection.add(*value, try_moving(changes, &before));
    };
    if (const TurningPoint* similar = find_known(first, true);
        similar != nullptr && similar->value != bisection.holds())
      try_step(bisection.next(similar->value));
    // Most have no room left, because a more important guess has taken it.
    if (!found_.empty() || !known_.empty()) try_step(bisection.smallest_step());
    while (bisection.next()) try_step(bisection.next());
    for (const std::size_t one : group) found_.push_back({one, bisection.holds(), is_upper(one)});
  }

  const v1::Scenario& design_;
  const Guesses& guesses_;
  const std::vector<TurningPoint>& known_;
  const HoldsAt& holds_at_;
  const HasRoom& has_room_;
  Setting point_;  // it holds here
  bool to_lower_ends_ = false;
  std::map<Setting, bool> answers_;
  std::vector<TurningPoint> found_;
};

}  // namespace

std::vector<Group> by_field(const Guesses& guesses, const Group& open) {
  std::vector<Group> groups;
  for (const std::size_t one : open) {
    const Guess& guess = guesses[one];
    const auto same = std::ranges::find_if(groups, [&](const Group& group) {
      const Guess& other = guesses[group.front()];
      return other.field == guess.field && other.plain == guess.plain &&
             other.ends.least == guess.ends.least && other.ends.most == guess.ends.most;
    });
    (same == groups.end() ? groups.emplace_back() : *same).push_back(one);
  }
  return groups;
}

std::vector<TurningPoint> turning_points(const v1::Scenario& design, const Guesses& guesses,
                                         const Group& open, const Setting& start,
                                         const std::vector<TurningPoint>& known,
                                         const HoldsAt& holds_at, const HasRoom& has_room) {
  TurningSearch search(design, guesses, start, known, holds_at, has_room);
  // The upper end of a usual precondition that can help or hurt, such as retries, is no worse case
  // that the others must bear. It gets the room that they leave.
  Group first;
  Group last;
  for (const std::size_t one : open)
    (guesses[one].is_usual && guesses[one].hurts_at_both_ends() ? last : first).push_back(one);
  search.widen(first, false);
  search.widen(last, false);
  Group two_sided = open;
  std::erase_if(two_sided, [&](std::size_t one) { return !guesses[one].hurts_at_both_ends(); });
  for (const std::size_t one : two_sided) {
    if (guesses[one].is_stated && two_sided.size() > 1) search.reverse(one, start);
  }
  search.reset(two_sided, start);
  search.widen(two_sided, true);
  return search.take();
}

std::optional<std::size_t> first_deciding(const Group& open, const Setting& start,
                                          const Setting& end, const HoldsAt& holds_at,
                                          bool is_broken_at_end) {
  const DecidingSearch search(start, end, holds_at);
  if (open.empty() || (!is_broken_at_end && !search.breaks(open))) return std::nullopt;
  // The most important one often decides, so it is tried alone.
  return search.first_of(open, 1, true);
}

TurningPoint turning_point_alone(const v1::Scenario& design, const Guesses& guesses,
                                 const Setting& start, TurningPoint bound,
                                 const HasRoom& has_room) {
  const auto has_room_at = [&](double value) {
    Setting setting = start;
    setting[bound.guess] = value;
    return has_room(setting, start);
  };
  const Guess& guess = guesses[bound.guess];
  if (bound.value == guess.plain || has_room_at(bound.value)) return bound;
  Bisection bisection = bisection_of(design, guess, guess.plain, bound.value);
  while (const std::optional<double> value = bisection.next())
    bisection.add(*value, has_room_at(*value));
  bound.value = bisection.holds();
  return bound;
}

}  // namespace chokepoint::sim
