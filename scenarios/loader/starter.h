#pragma once
// The scenario that `chokepoint new` writes: library/starter.yaml, as it was when this was built.

#include <string_view>

namespace chokepoint {

// A commented text that load_scenario_text takes.
std::string_view starter_scenario();

// The files of scenarios/templates.
std::string_view exchange_template();
std::string_view bridge_template();

}  // namespace chokepoint
