#pragma once
// Typed fields that plans and records up to version 0.7 have only as text.

#include <optional>
#include <string>

#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::controller {

// Event.injection; empty for any other event.
std::optional<v1::InjectionProgress> injection_progress_of(const v1::Event& event);

// PlannedWork.rebuilds; empty for any other work.
std::string rebuilt_by(const v1::PlannedWork& work);

}  // namespace chokepoint::controller
