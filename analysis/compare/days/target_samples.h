#pragma once
// Chooses which sets of targets are played where there are too many, so that a sum over the sample
// stands for all of them, whatever their names are.

#include <cstddef>
#include <string>
#include <vector>

namespace chokepoint::sim {

struct TargetSet {
  std::vector<std::size_t> members = {};  // ascending
  double stands_for = 1;                  // sets, with itself
};

// The sets of `count` targets, or the set of all if there are fewer. Each target has a family,
// whose members stand in for one another. Beyond kMostCases sets, those within one family are a
// stratum of their own, and in the others each target comes up equally often.
std::vector<TargetSet> sets_of_targets(const std::vector<std::string>& families, std::size_t count);

// `count` of the numbers below `all`, ascending, and the same in each call.
std::vector<std::size_t> sample_of(std::size_t all, std::size_t count, unsigned round = 0);

}  // namespace chokepoint::sim
