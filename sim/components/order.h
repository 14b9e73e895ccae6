#pragma once
// The orders in which components are created and replicas are placed.

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// All components, each after those that it needs while it runs.
std::vector<std::string> in_order_of_needs(const v1::Scenario& scenario);

// Replicas take turns over the places that are written, and over those with racks below each: the
// place of a replica. `ways` has those with racks for each written place, none of them empty.
template <class Place>
const Place& in_turn(const std::vector<std::vector<Place>>& ways, std::size_t number) {
  const std::vector<Place>& way = ways[number % ways.size()];
  if (way.size() == 1) return way.front();
  // A place may be written several times.
  const auto turn = ways.begin() + static_cast<std::ptrdiff_t>(number % ways.size());
  const auto each_round = static_cast<std::size_t>(std::ranges::count(ways, way));
  const auto in_this_round = static_cast<std::size_t>(std::count(ways.begin(), turn, way));
  return way[(number / ways.size() * each_round + in_this_round) % way.size()];
}

}  // namespace chokepoint::sim
