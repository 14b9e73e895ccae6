#pragma once
// What a child process of in_children tells its parent while it works.

#include <array>
#include <atomic>
#include <string_view>

namespace chokepoint::sim {

// Lives in memory that parent and child share.
struct ChildStatus {
  std::atomic<double> simulated_s = 0;
  std::atomic<double> horizon_s = 0;
  std::array<char, 1024> message = {};  // set by abort_run; null-terminated
  std::array<char, 512> hint = {};
};

// Makes the functions below write to `status`. Called once, in the child.
void attach_status(ChildStatus& status);

// Does nothing outside a child.
void report_clock(double simulated_s, double horizon_s);

// Ends the process because its run exceeds a limit. The parent returns the texts as an error;
// without a parent they go to stderr. `message` continues "the run ...". Does not allocate.
[[noreturn]] void abort_run(std::string_view message, std::string_view hint);

}  // namespace chokepoint::sim
