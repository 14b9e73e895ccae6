#include "scenarios/model/bounds.h"

#include <algorithm>
#include <cmath>

#include "scenarios/model/quantity.h"

namespace chokepoint {

bool allows(const v1::Bounds& bounds, double value) {
  constexpr double kRounding = 1e-9;
  const double slack = kRounding * std::max(1.0, std::abs(value));
  if (bounds.has_least() && value < bounds.least().value() - slack) return false;
  return !bounds.has_most() || value <= bounds.most().value() + slack;
}

std::string in_words(const v1::Bounds& bounds, v1::Unit unit) {
  const std::string least = format_quantity(bounds.least().value(), unit);
  const std::string most = format_quantity(bounds.most().value(), unit);
  if (!bounds.has_least()) return "at most " + most;
  if (!bounds.has_most()) return "at least " + least;
  return least == most ? least : least + " to " + most;
}

}  // namespace chokepoint
