#pragma once
// One process of this host, and the program that it belongs to.

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace chokepoint::discovery {

struct Process {
  std::filesystem::path folder = {};  // in procfs
  int pid = 0;
  int parent = 0;
  std::string executable = {};  // also after an upgrade has replaced its file
  // May contain secrets, so it never leaves the host.
  std::vector<std::string> command = {};
};

// In rising order. `proc` is the mount point of procfs.
std::vector<int> process_ids(const std::filesystem::path& proc = "/proc");

// Nothing if it has ended. The executable is empty for a thread of the kernel, and without the
// right to look.
std::optional<Process> read_process(int pid, const std::filesystem::path& proc = "/proc");

// The system service that it belongs to, such as "nginx.service". Empty if there is none.
std::string unit_of(const std::filesystem::path& folder);

// What its arguments seem to run: "app" for `python3 app.py` and `python3 -m app`. May be empty.
std::string script_of(const Process& process);

// The text in lower-case letters, digits and dashes, as a scenario names a component.
std::string valid_name(const std::string& text);

// A valid name of a component: that of the executable, or for an interpreter that of its script. It
// contains no other argument.
std::string program_name(const Process& process);

// The topmost ancestor that runs the same program: the master of a worker.
Process first_process_of(Process process);

// Whether it serves the host or its people: Chokepoint with its probes, tunnels, container
// runtimes, interactive shells and the like.
bool is_plumbing(const Process& process);

// Clock ticks since the boot.
std::uint64_t start_time_of(const Process& process);

// The target of its link to the network namespace. Empty if it has ended.
std::string network_of(const std::filesystem::path& folder);

}  // namespace chokepoint::discovery
