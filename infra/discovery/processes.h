#pragma once
// The processes of this network namespace: those that listen on a TCP port, with their systemd
// services, and the programs without a port.

#include <filesystem>

#include "infra/discovery/running.h"

namespace chokepoint::discovery {

// `proc` is the mount point of procfs.
void add_processes(Candidates& found, const std::filesystem::path& proc = "/proc");

}  // namespace chokepoint::discovery
