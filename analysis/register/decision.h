#pragma once
// Decides between two designs by their accounts. Every command takes "better" from here.
//
// 1. Each line is netted over the days. Money is one line, and so is each kind of unpriced harm.
// 2. Serious differences decide; without any, the others do.
// 3. If the deciding ones point both ways, it is a trade-off.

#include <cstddef>
#include <vector>

#include "analysis/register/books.h"
#include "analysis/register/changes.h"

namespace chokepoint::sim {

// A guessed frequency may be too high or too low by this factor.
inline constexpr double kWildestGuess = 30;

// A smaller change of a line is worth no mark.
inline constexpr double kNotableShare = .05;

struct LineChange {
  LineKind line = v1::AccountLine::KIND_UNSPECIFIED;
  double saved = 0;  // as in HarmChange
  bool is_serious = false;
};

// Of a design beside a reference.
struct Decision {
  v1::Standing standing = v1::STANDING_SAME;
  // It is better, or wins the gravest line of a trade-off.
  bool leads = false;
  bool is_certain = true;                // see HarmChange
  bool is_about_price = false;           // the design that suffers less does not pay for itself
  std::vector<LineChange> lines = {};    // the serious ones first, then the gravest
  std::vector<HarmChange> changes = {};  // likewise, and then the largest
  // The gravest line that decides. All money is on that of funds.
  LineKind deciding_line = v1::AccountLine::KIND_UNSPECIFIED;

  // The first gain, or the first loss. Null if there is none.
  const HarmChange* largest(bool is_gain) const;
};

Decision decide(const Books& books, std::size_t design, std::size_t reference);

// By the harm of one day alone.
Decision decide_day(const Books& books, std::size_t day, std::size_t design, std::size_t reference);

// Beside the first design: it misses an objective, or moves its line by over kNotableShare.
bool is_notable(const Books& books, const LineChange& change, std::size_t design);

// The best first. A design ranks by how many others it leads; failing without a fault ranks last.
std::vector<std::size_t> ranked_designs(const Books& books);

}  // namespace chokepoint::sim
