#pragma once
// The studio's risk register, with the figures of `year`.

#include <string>

#include "chokepoint/v1/page.pb.h"
#include "cli/studio/workers.h"

namespace chokepoint::cli {

// Sends StudioRegisterUpdates, one on each line, and returns the last, or {"error": ...}. Stops
// when nobody listens. `name` is the scenario's file.
std::string register_updates(const v1::StudioSearch& question, const std::string& name,
                             const Workers::Send& send);

}  // namespace chokepoint::cli
