#pragma once
// Searches that compute only what their test asserts.

#include <gtest/gtest.h>

#include <cstdint>
#include <utility>

#include "analysis/search/search.h"

namespace chokepoint::sim {

// Each value includes those before it, and can cost several times as much.
enum class Asserted : std::uint8_t {
  rows,        // their answers and figures, and the first findings
  findings,    // all of them
  conditions,  // turning points; without them, a row may hold that would be unknown
};

inline SearchOptions single_failures(Asserted asserted) {
  return {
      .max_failures = 1,
      .spare_runs = 0,
      .seeks_conditions = asserted >= Asserted::conditions,
      .limits = LimitDepth::all,
      .depth = asserted >= Asserted::findings ? SearchDepth::findings : SearchDepth::first_screen};
}

inline v1::SearchReport review_of(const v1::Scenario& design, const SearchOptions& options) {
  Result<v1::SearchReport> report = search(design, options);
  EXPECT_TRUE(report) << report.error().message;
  return report ? *std::move(report) : v1::SearchReport();
}

inline v1::SearchReport review_of(const v1::Scenario& design,
                                  Asserted asserted = Asserted::findings) {
  return review_of(design, single_failures(asserted));
}

}  // namespace chokepoint::sim
