#pragma once
// Writes the decisions between the designs of a table into it, and ranks them.

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/compare/days/table_books.h"
#include "analysis/register/decision.h"
#include "chokepoint/v1/bad_days.pb.h"

namespace chokepoint::sim {

// A finished table, with the books behind its decisions.
struct Comparison {
  v1::DesignTable table = {};
  TableContext context = {};
  Books books = {};
  std::vector<std::size_t> ranking = {};

  const v1::Scenario& design(int position) const;
  Decision decision(int design, int reference) const;
  // The design's entry of the table, with its gains, losses and drawbacks beside `reference`.
  v1::TableDesign entry_beside(int design, int reference) const;
  // One of the drawbacks of that entry; empty if the design is not slower.
  std::string latency_drawback(int design, int reference) const;
  v1::DayDifference difference_of(const HarmChange& change, int design, int reference) const;
};

// Adds the accounts, the differences from the first design, the ranking and the order of the days.
void add_choice(Comparison& comparison);

}  // namespace chokepoint::sim
