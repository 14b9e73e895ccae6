#pragma once
// Tests conditions as a user would follow them. Turning points come from one seed and one failure
// at a time, so together they may promise too much. They then move to the safe side.

#include <functional>
#include <optional>
#include <vector>

#include "analysis/play/outcomes/design_view.h"
#include "chokepoint/v1/cause.pb.h"

namespace chokepoint::sim {

// Whether the design holds if it states the bound of each of these. No two have the same path.
using HoldsAsStated = std::function<bool(const std::vector<v1::Precondition>&)>;

// The conditions, or stricter ones, that have passed; absent if none have. Those that name no value
// are returned as they are.
std::optional<std::vector<v1::Precondition>> tested_conditions(
    const DesignView& view, std::vector<v1::Precondition> conditions,
    const HoldsAsStated& holds_as_stated);

// As --set would: these values are then no ranges, defaults or assumptions.
v1::Scenario with_stated_values(v1::Scenario design, const std::vector<v1::Precondition>& stated);

}  // namespace chokepoint::sim
