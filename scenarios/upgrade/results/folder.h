#pragma once
// Converts the folder of a run, a game day or a sweep. Files that need no conversion are copied.

#include "scenarios/upgrade/upgrade.h"

namespace chokepoint::upgrade {

Conversion convert_folder(const std::filesystem::path& folder);

// Whether this is the sweep.json of a results folder of version 0.1.
bool is_legacy_sweep_folder(const std::string& json);

}  // namespace chokepoint::upgrade
