#pragma once
// Processes that listen on a TCP port in this network namespace, and their systemd services.

#include <filesystem>

#include "infra/discovery/running.h"

namespace chokepoint::discovery {

// `proc` is the mount point of procfs.
void add_processes(Candidates& found, const std::filesystem::path& proc = "/proc");

}  // namespace chokepoint::discovery
