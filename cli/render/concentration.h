#pragma once
// A concentration for the terminal, and as CSV.

#include <string>

#include "chokepoint/v1/concentration.pb.h"
#include "cli/render/paint.h"

namespace chokepoint::cli {

// The first providers, and the command that shows the systems of the first. `command` is that of
// this screen.
std::string concentration_text(const v1::Concentration& result, const std::string& command,
                               bool shows_all, Colour colour);

// What the provider's failure does to each system.
std::string provider_text(const v1::Concentration& result, const v1::ProviderReach& provider,
                          bool shows_all, Colour colour);

// One row for each provider and system.
std::string concentration_csv(const v1::Concentration& result);

}  // namespace chokepoint::cli
