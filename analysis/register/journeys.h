#pragma once
// What the sums need to know of a design: its journeys, and its price.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// A capability, with its users.
struct Journey {
  double rate = 0;   // requests per second, over the cycle of demand; 0 without users
  double value = 0;  // of one request
  std::string value_is = {};
  std::optional<double> target = {};

  // Money a second. A `value_is` is no money.
  double worth() const { return value_is.empty() ? rate * value : 0; }
};
using Journeys = std::map<std::string, Journey>;

Journeys journeys_of(const v1::Scenario& design);

// Per year. A design may state only the price of what it adds, but cannot drop that of what it
// keeps.
double price_beside(const v1::Scenario& design, const v1::Scenario& first);

// Why the difference between the two prices is unknown; empty if it is known.
std::string price_doubt(const v1::Scenario& design, const v1::Scenario& first);

bool states_money(const v1::Scenario& design);

// Refuses designs whose years cannot be netted.
Status check_currencies(const std::vector<v1::Scenario>& designs,
                        const std::vector<std::string>& names);

}  // namespace chokepoint::sim
