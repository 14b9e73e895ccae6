#pragma once
// How often a run is repeated with the next seeds, by every command that does so on its own.

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "analysis/experiment/experiment.h"

namespace chokepoint::sim {

// What other seeds can show.
enum class SeedQuestion : std::uint8_t {
  collapse,   // that a design which holds with one seed collapses with another
  frequency,  // how often a design collapses that fails anyway
  spread,     // that draws, such as a placement, change the figures
};

inline constexpr std::size_t kFewestFurtherSeeds = 4;
inline constexpr std::size_t kMostFurtherSeeds = 19;

// For all further runs together. See RunOptions::on_work.
constexpr double seed_budget(SeedQuestion question) {
  if (question == SeedQuestion::collapse) return 3;
  return question == SeedQuestion::spread ? 1.5 : .5;
}

// Whether the fewest further runs fit into the budget.
constexpr bool can_afford_seeds(SeedQuestion question, double work_of_first) {
  return kFewestFurtherSeeds * work_of_first <= seed_budget(question);
}

// A batch with only its size and budget. It makes the fewest runs, and more while the budget lasts.
// `work_of_first` is 0 if it is unknown.
inline Experiments further_seeds(SeedQuestion question, double work_of_first = 0) {
  const double budget = seed_budget(question);
  const auto fit =
      static_cast<std::size_t>(budget / std::max(work_of_first, budget / (kMostFurtherSeeds + 1)));
  return {.count = std::clamp(fit, kFewestFurtherSeeds, kMostFurtherSeeds),
          .job_at = {},
          .fewest = kFewestFurtherSeeds,
          .budget = budget};
}

}  // namespace chokepoint::sim
