#pragma once
// The entries of one day in which two designs differ beyond chance.

#include <cstddef>
#include <vector>

#include "analysis/register/books.h"

namespace chokepoint::sim {

struct HarmChange {
  std::size_t day = 0;
  EntryKey key = {};
  double saved = 0;  // on its line, by the design beside the reference; negative for a loss
  // The design that suffers more misses an objective by it, and the difference is large.
  bool is_serious = false;
  bool is_certain = false;  // it holds over all assumed values
  // The worst hits of both. If those are alike, the hits at the target where they differ most.
  TargetHit own = {};
  TargetHit other = {};
  bool is_at_one_target = false;

  const TargetHit& worse() const { return saved > 0 ? other : own; }
  const TargetHit& better() const { return saved > 0 ? own : other; }
};

std::vector<HarmChange> changes_on(const Books& books, std::size_t day, std::size_t design,
                                   std::size_t reference);

}  // namespace chokepoint::sim
