#pragma once
// Each journey's availability against its target.

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/register/books.h"
#include "analysis/register/risks.h"
#include "chokepoint/v1/register.pb.h"

namespace chokepoint::sim {

// It is unknown if only the assumption for a missing value breaks the error budget.
v1::Answer answer_for_target(std::vector<YearlyRisk> risks, const std::string& name, double budget);

// The busiest journey comes first. Each row has a cell for each of these designs.
std::vector<v1::JourneyRow> journey_rows(const Books& books,
                                         const std::vector<std::size_t>& columns);

struct TargetCount {
  std::ptrdiff_t met = 0;
  std::ptrdiff_t all = 0;

  std::string text() const;    // "3 of 5"; empty without a target
  std::string clause() const;  // "meets 3 of 5 targets"
};

TargetCount targets_of(const Books& books, std::size_t design);

}  // namespace chokepoint::sim
