#pragma once
// Runs one scenario in virtual time. SimGrid is not visible from here.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

struct RunOptions {
  std::uint64_t seed = 1;
  // Whose circumstances: of which seed are the draws of what strikes, when and where (placements,
  // trip temperatures, failures). None: of `seed`. A game day makes those of one seed happen, and
  // so is predicted with them, and with many seeds.
  std::optional<std::uint64_t> fault_seed = {};
  std::uint32_t replication = 0;
  // Simulates every request by itself. Slow, and gives the same answers: it is there to check them.
  bool exact = false;
  // Also the faults that only say how often they happen, again and again, instead of none of them.
  bool at_random = false;
  // How many samples the record has at most. Changes nothing else.
  double most_samples = 1500;
  // Seconds after the start of the users' demand at which the run begins.
  double demand_from = 0;
  // Updates everything so often, seconds, although nobody needs it: to see that it changes nothing.
  double update_every = 0;
  std::string variant = {};                 // only written into the record
  std::vector<std::string> overrides = {};  // only written into the record
  std::string digest = {};                  // only written into the record
  // Called now and then with the simulated share of the horizon, 0..1. May be empty.
  std::function<void(double)> progress = {};
};

// Runs to the horizon, or until all is well if there is none, and returns the record, verdicts
// included. The scenario must come from the loader. Deterministic: equal scenario, seeds and
// replication give equal bytes. A process can run one scenario only (SimGrid's engine is global): a
// second call asserts. Use run_forked for more.
v1::RunRecord run(const v1::Scenario& scenario, const RunOptions& options);

struct Job {
  v1::Scenario scenario;
  RunOptions options;  // progress is ignored
};

// Runs every job in a process of its own, `workers` at a time, and returns the records in the order
// of the jobs; the result does not depend on `workers`. A job whose process dies yields an error
// (Code::unavailable) that names its seed and how it died; the others are not affected. `progress`
// is told how many jobs are done.
std::vector<Result<v1::RunRecord>> run_forked(
    const std::vector<Job>& jobs, unsigned workers,
    const std::function<void(std::size_t)>& progress = {});

}  // namespace chokepoint::sim
