#pragma once
// What must be true for the rows of a review to hold.

#include <functional>
#include <optional>
#include <vector>

#include "analysis/play/ranges/headroom.h"
#include "analysis/play/ranges/range_judge.h"
#include "analysis/search/review/event_table.h"

namespace chokepoint::sim {

// Returns conditions under which all these sets were seen to hold: see tested_conditions.h.
using TestConditions = std::function<std::optional<std::vector<v1::Precondition>>(
    const std::vector<Failures>&, const std::vector<v1::Precondition>&)>;

// Keeps references to its arguments. A result means nothing if a budget has refused one of its
// runs.
class RowConditions {
 public:
  RowConditions(const OpenQuestions& questions, RangeJudge& ranges, const Headroom& headroom,
                const TestConditions& test)
      : questions_(questions), ranges_(ranges), headroom_(headroom), test_(test) {}

  // The last part of its verdict. A row that holds gets the capacity that it needs, and becomes
  // unknown if none is enough. An unknown row asks for the value that decides.
  EventRow settled(EventRow row) const;

  // The turning points of a settled row: all that keeps it from holding, or nothing. This and the
  // next are absent if what was found has failed its test.
  std::optional<std::vector<v1::Precondition>> conditions(const EventRow& row,
                                                          LimitDepth depth) const;

  // Of a settled row that holds: the first assumed value that decides, if any, and its capacity.
  std::optional<std::vector<v1::Precondition>> first_assumption(const EventRow& row) const;

 private:
  struct Found {
    std::vector<v1::Precondition> all = {};  // empty if none make it hold
    std::optional<v1::Doubt> doubt = {};     // in place of conditions that have failed their test
  };

  Found find(const EventRow& row, LimitDepth depth) const;
  Found tested(const std::vector<Failures>& sets, std::vector<v1::Precondition> spare,
               std::vector<v1::Precondition> others) const;

  const OpenQuestions& questions_;
  RangeJudge& ranges_;
  const Headroom& headroom_;
  const TestConditions& test_;
};

// Those of all rows, each once and with its events.
std::vector<v1::Precondition> conditions_of_review(const std::vector<EventRow>& rows);

}  // namespace chokepoint::sim
