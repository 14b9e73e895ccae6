#pragma once
// Finds the few guesses that decide whether one failure does harm, and where the answer turns. A
// run has shown that it holds with these at their turning points and all others at their worse
// ends. Only one end at a time is tried for guesses that may hurt at both.

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "analysis/play/ranges/guesses.h"

namespace chokepoint::sim {

struct TurningPoint {
  std::size_t guess = 0;
  double value = 0;
  bool is_upper = false;  // the guess may be at most this
  bool is_simulated = true;
};

using HoldsAt = std::function<bool(const Setting&)>;
// Whether it holds at the first setting, with a margin. It is known to hold at the second.
using HasRoom = std::function<bool(const Setting&, const Setting&)>;

// `open` are the guesses on the failure's paths, the most important first. It holds at `start`.
// `known` has the turning points of similar failures, which are tried first. If given, `has_room`
// replaces `holds_at` in placing the points.
std::vector<TurningPoint> turning_points(const v1::Scenario& design, const Guesses& guesses,
                                         const std::vector<std::size_t>& open, const Setting& start,
                                         const std::vector<TurningPoint>& known,
                                         const HoldsAt& holds_at, const HasRoom& has_room = {});

// It holds at `start`. Returns the first of `open` that breaks it by taking its value from `end`.
// `is_broken_at_end` saves a run.
std::optional<std::size_t> first_deciding(const std::vector<std::size_t>& open,
                                          const Setting& start, const Setting& end,
                                          const HoldsAt& holds_at, bool is_broken_at_end = false);

// It holds at `start`. Returns the point nearest to `bound` with which it has room, moving only
// that guess. It tries no value beyond `bound`.
TurningPoint turning_point_alone(const v1::Scenario& design, const Guesses& guesses,
                                 const Setting& start, TurningPoint bound, const HasRoom& has_room);

// The guesses in groups of the same field and range, in their order.
std::vector<std::vector<std::size_t>> by_field(const Guesses& guesses,
                                               const std::vector<std::size_t>& open);

}  // namespace chokepoint::sim
