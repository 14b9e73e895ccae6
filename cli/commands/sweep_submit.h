#pragma once
// chokepoint sweep submit: the shards of a sweep as one job of a batch system.

#include <cstdint>
#include <string>
#include <vector>

#include "cli/terminal/exit.h"
#include "cli/terminal/io.h"

namespace chokepoint::cli {

enum class BatchSystem { slurm, kubernetes };

// Slurm's default MaxArraySize allows the indices 0 to 1000.
inline constexpr std::uint32_t kDefaultTasks = 1000;
// The largest parallelism of an indexed Job in Kubernetes.
inline constexpr std::uint32_t kMaxTasks = 100'000;

struct SubmitArguments {
  std::string file = {};    // of the sweep
  std::string folder = {};  // for the results; with Slurm, all nodes see it there
  BatchSystem to = BatchSystem::slurm;
  std::string image = "chokepoint";  // for Kubernetes: has the program
  std::string claim = "chokepoint";  // for Kubernetes: the volume claim for the results
  std::uint32_t max_tasks = kDefaultTasks;
  bool is_printed = false;             // print the job and submit nothing
  std::vector<std::string> more = {};  // further arguments of sbatch or kubectl
};

// Writes the job into the folder and gives it to sbatch or kubectl, which takes the place of this
// process. Errors: as for sweep_run; the program of the batch system is not installed.
Exit sweep_submit(const SubmitArguments& arguments, const Io& io);

}  // namespace chokepoint::cli
