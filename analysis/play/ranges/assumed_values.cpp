// The limits of the unstated values that a failure which holds assumes to suffice.
#include <algorithm>
#include <array>
#include <utility>

#include "analysis/play/ranges/range_judge.h"

namespace chokepoint::sim {

std::vector<std::size_t> RangeJudge::assumed_guesses(const Outcome& outcome) const {
  std::vector<std::size_t> assumed = judged_.at(&outcome).open;
  std::erase_if(
      assumed, [&](std::size_t one) { return !guesses_[one].is_usual || guesses_[one].is_stated; });
  return assumed;
}

HoldsAt RangeJudge::holds_with(const Outcome& outcome) {
  return [this, &outcome](const Setting& setting) { return holds_at(outcome, setting); };
}

HasRoom RangeJudge::has_room_with(const Outcome& outcome) {
  return [this, &outcome](const Setting& setting, const Setting& from) {
    Probe probe = probe_of(outcome, setting);
    probe.margin_from = probe_of(outcome, from).values;
    return static_cast<bool>(try_probes_({probe}).front());
  };
}

std::vector<v1::Precondition> RangeJudge::deciding_assumptions(const Outcome& outcome,
                                                               std::vector<TurningPoint>& known) {
  const std::vector<TurningPoint> found =
      turning_points(view_.design, guesses_, assumed_guesses(outcome), worse_corner(outcome), known,
                     holds_with(outcome), has_room_with(outcome));
  known.insert(known.begin(), found.begin(), found.end());
  return preconditions(found);
}

// A value that can help or hurt, such as retries, could hide the harm of the others. So its ends
// get rounds of their own.
std::optional<TurningPoint> RangeJudge::first_assumption(const Outcome& outcome) {
  std::array<Setting, 3> rounds;
  std::vector<std::size_t> assumed = assumed_guesses(outcome);
  // Of one field, the values of the parts that were down decide most often.
  const auto was_down = [&](std::size_t one) {
    const Guess& guess = guesses_[one];
    return std::ranges::any_of(outcome.run->components(), [&](const v1::SearchComponent& seen) {
      return seen.down_s() > 0 &&
             seen.name() == (guess.callee.empty() ? guess.component : guess.callee);
    });
  };
  std::vector<std::vector<std::size_t>> fields = by_field(guesses_, std::exchange(assumed, {}));
  for (std::vector<std::size_t>& same : fields) {
    std::ranges::stable_partition(same, was_down);
    assumed.insert(assumed.end(), same.begin(), same.end());
  }
  for (const std::size_t one : assumed) {
    const Guess& guess = guesses_[one];
    if (guess.worse() != guess.plain)
      rounds[guess.hurts_at_both_ends() ? 1 : 0][one] = guess.worse();
    if (guess.hurts_at_both_ends() && guess.ends.least != guess.plain)
      rounds[2][one] = guess.ends.least;
  }
  for (const Setting& ends : rounds) {
    std::vector<std::size_t> moved = assumed;
    std::erase_if(moved, [&](std::size_t one) { return !ends.contains(one); });
    if (const auto first = first_deciding(moved, worse_corner(outcome), ends, holds_with(outcome)))
      return TurningPoint{*first, ends.at(*first), ends.at(*first) > guesses_[*first].plain};
  }
  return std::nullopt;
}

bool RangeJudge::is_on_paths(const Outcome& outcome, std::size_t guess) const {
  const auto judged = judged_.find(&outcome);
  return judged != judged_.end() && std::ranges::contains(judged->second.open, guess);
}

TurningPoint RangeJudge::narrowed(const Outcome& outcome, const TurningPoint& bound) {
  if (!is_on_paths(outcome, bound.guess)) return bound;
  return turning_point_alone(view_.design, guesses_, worse_corner(outcome), bound,
                             has_room_with(outcome));
}

}  // namespace chokepoint::sim
