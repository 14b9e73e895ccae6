#pragma once
// Prices as people type them. They are stored per year.

#include <string_view>

#include "base/result.h"
#include "scenarios/model/quantity.h"

namespace chokepoint {

// As parse_quantity, but money may state its period: 8000USD/month is 96000USD.
Result<Number> parse_with_period(std::string_view text, v1::Unit wanted);

}  // namespace chokepoint
