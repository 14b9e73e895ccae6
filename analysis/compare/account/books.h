#pragma once
// The harm of several designs, sorted into the lines of an account. A line's amount is frequency
// times harm, summed over all days and targets, so it does not depend on how days are listed.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "analysis/compare/account/capability_weights.h"
#include "chokepoint/v1/bad_days.pb.h"

namespace chokepoint::sim {

using LineKind = v1::AccountLine::Kind;

// One kind of harm at one choice of targets.
struct TargetHit {
  std::string target = {};
  double weight = 1;  // see TargetHarm
  v1::HarmRange range = {};

  double value() const { return range.value(); }
};

struct EntryKey {
  LineKind line = v1::AccountLine::KIND_UNSPECIFIED;
  std::string capability = {};  // a group of CapabilityWeights, on the lines that count requests

  auto operator<=>(const EntryKey&) const = default;
};

inline bool counts_downtime(LineKind line) {
  return line == v1::AccountLine::KIND_DOWNTIME || line == v1::AccountLine::KIND_DOWNTIME_COST;
}

inline bool counts_requests(LineKind line) {
  return counts_downtime(line) || line == v1::AccountLine::KIND_FALSE_ANSWERS ||
         line == v1::AccountLine::KIND_SLOW_ANSWERS;
}

// One hit for each harmed choice of targets.
using BookEntry = std::vector<TargetHit>;
double total_of(const BookEntry& entry);

// One design on one day.
struct DayHarm {
  std::map<EntryKey, BookEntry> entries = {};
  // Both are false if the verdict is open, or cannot be compared.
  bool holds = false;
  bool fails = false;
  bool misses_stated_objective = false;
};

struct DayBook {
  double per_year = 1;
  bool is_guessed = false;
  std::vector<DayHarm> designs = {};
};

struct DesignBook {
  std::optional<double> price = {};  // absent if it cannot be compared
  double usual_p95 = 0;              // 0: not measured
  bool states_rpo = false;
  bool fails_at_rest = false;
  std::string objectives = {};  // equal for designs that ask for the same
};

struct Books {
  CapabilityWeights weights = {};
  std::vector<DesignBook> designs = {};
  std::vector<DayBook> days = {};
  std::string currency = {};
  // The default times of components that only some designs call. They are guesses, and no
  // difference.
  double assumed_latency = 0;
  bool is_yearly = false;  // see DesignTable
  // The days stand for all that happens in a year, so the harm that they do can pay for a design.
  bool covers_year = false;

  void add_harm(std::size_t design, const v1::TargetHarm& harm, DayHarm& day) const;
  // What one unit of the day's entry adds to its line.
  double factor(const DayBook& day, const EntryKey& key) const;
  // In the order of their kinds. A line that no design has is left out.
  std::vector<LineKind> lines() const;
  double amount(std::size_t design, LineKind line) const;
};

}  // namespace chokepoint::sim
