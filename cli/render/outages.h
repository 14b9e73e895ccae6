#pragma once
// Real outages, and what they would do to a design.

#include <string>

#include "chokepoint/v1/outage.pb.h"
#include "cli/render/paint.h"

namespace chokepoint::cli {

std::string catalog_text(const v1::OutageCatalog& catalog, Colour colour);

// The verdict on one outage, with its cases, assumptions and sources.
std::string replay_text(const v1::OutageReplay& replay, bool has_verdict, Colour colour);

// One row for each outage.
std::string replays_text(const v1::OutageReport& report, Colour colour);

}  // namespace chokepoint::cli
