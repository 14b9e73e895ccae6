#pragma once
// What a design costs to run.

#include <map>
#include <optional>
#include <string>

#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// It depends on neither the replicas nor the calls.
inline bool is_flat(const v1::Price& price) {
  return !price.has_per_replica() && !price.has_per_call();
}

// Per year, for each component that states a price.
std::map<std::string, double> prices_of(const v1::Scenario& design);

// Their sum. Nothing if none states one.
std::optional<double> price_of(const v1::Scenario& design);

}  // namespace chokepoint::sim
