#pragma once
// The flags that refine a probe, for the command lines of init and gameday.

#include <CLI/CLI.hpp>
#include <string>

#include "cli/gameday/local/probes.h"

namespace chokepoint::cli {

inline void add_probe_details(CLI::App& command, ProbeDetails& details) {
  for (const ProbeFlag& flag : kProbeFlags) {
    command.add_option(std::string("--") + flag.name, details.*flag.values, flag.about)
        ->type_name(std::string("CAPABILITY=") + flag.value)
        ->allow_extra_args(false);
  }
}

}  // namespace chokepoint::cli
