#pragma once
// The numbers about the whole run. What each means stands in scenarios/model/measures.h.

#include <memory>
#include <vector>

#include "chokepoint/v1/record.pb.h"
#include "sim/results/tally.h"
#include "sim/users/requests.h"
#include "sim/world/cooling.h"

namespace chokepoint::sim {

// What the numbers are taken from.
struct Sources {
  const World& world;
  const Places& places;
  const std::vector<std::unique_ptr<CoolingPlant>>& plants;
  const Components& components;
  const Requests& requests;
  const Tally& tally;
  const std::vector<double>& noticed_at;  // by teams, in order, seconds
  bool is_brief = false;                  // of components, only what has gone wrong
};

// Adds every measure that has a meaning in this run, grouped by scope, then subject. The intervals
// must be closed and the tally be up to date.
void add_measures(const Sources& sources, v1::RunRecord& record);

}  // namespace chokepoint::sim
