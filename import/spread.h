#pragma once
// How often durations occurred, in steps of 2 %: little memory for any number of them.

#include <cstdint>
#include <map>

namespace chokepoint::import {

class Spread {
 public:
  void add(double seconds, std::uint64_t times = 1);
  void add(const Spread& other);

  // Shortens all durations by the same factor, so that `part` of the total time is gone.
  void take_away(const Spread& part);

  std::uint64_t count() const { return count_; }
  double mean() const { return count_ == 0 ? 0 : sum_ / static_cast<double>(count_); }
  // The duration that this share of them does not exceed; 0 when there are none.
  double quantile(double share) const;

 private:
  std::map<int, std::uint64_t> steps_ = {};
  std::uint64_t count_ = 0;
  double sum_ = 0;
};

}  // namespace chokepoint::import
