#pragma once
// The books by risk: what each failure at each target adds to a design's year.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "analysis/register/books.h"

namespace chokepoint::sim {

// What a risk's harm or verdict rests on, and nobody has stated.
struct MissingValue {
  std::string field = {};  // empty: the outage has no end
  std::vector<std::string> subjects = {};
  bool changes_harm = true;  // false for an objective
};

struct YearlyRisk {
  std::size_t day = 0;
  const v1::TargetHarm* harm = nullptr;  // in the books
  double times = 0;
  bool is_guessed = false;
  std::optional<MissingValue> missing = {};
  std::map<LineKind, double> amounts = {};
  std::map<std::string, double> lost_s = {};    // by journey
  std::map<std::string, double> failed_s = {};  // the same, with the requests of surges

  // The line of funds stands for all money.
  double amount(LineKind line) const;
  bool is_open() const { return missing && missing->changes_harm; }
  // The length of an outage hardly changes the money of a far larger theft.
  bool is_open_on(LineKind line) const;
};

// They add up to the amounts of the books.
std::vector<YearlyRisk> risks_of(const Books& books, std::size_t design);

// The parts that lack the value, each once. For an outage without an end: its failures.
std::vector<std::string> missing_subjects(const Books& books,
                                          const std::vector<const YearlyRisk*>& risks);

double lost_time_of(const std::vector<YearlyRisk>& risks, const std::string& journey);

// The seconds a year that its target allows; absent without one.
std::optional<double> error_budget(const Journey& journey);

}  // namespace chokepoint::sim
