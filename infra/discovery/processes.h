#pragma once
// The processes of this network namespace: those that listen on a TCP port, with their systemd
// services, and the programs without a port.

#include <filesystem>
#include <string>
#include <vector>

#include "infra/discovery/process.h"
#include "infra/discovery/running.h"

namespace chokepoint::discovery {

// `proc` is the mount point of procfs.
void add_processes(Candidates& found, const std::filesystem::path& proc = "/proc");

// The first processes of the programs with this name that listen on no port, the oldest first.
// Those that have started a server, or this process, are left out.
std::vector<Process> portless_processes(const std::string& program);

}  // namespace chokepoint::discovery
