#include "cli/commands/sweep_submit.h"

#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "base/atomic_file.h"
#include "base/shell.h"
#include "cli/files/sweep_folder.h"
#include "cli/terminal/fail.h"
#include "scenarios/loader/sweep_points.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;
using Json = nlohmann::ordered_json;

// A file for a batch system, and the command that submits it.
struct Job {
  std::string name;
  std::string text;
  std::vector<std::string> command;  // further arguments follow
  std::string file_option = {};      // before the path of the file, which comes last
};

// "0-3,7": the shards that are not done.
std::string missing_shards(const SweepFolder& folder) {
  const std::uint64_t all = count_shards(folder.what().sweep());
  std::string ranges;
  for (std::uint64_t first = 0; first < all; ++first) {
    if (folder.has(first)) continue;
    std::uint64_t last = first;
    while (last + 1 < all && !folder.has(last + 1)) ++last;
    ranges += ranges.empty() ? "" : ",";
    ranges += first == last ? fmt::format("{}", first) : fmt::format("{}-{}", first, last);
    first = last;
  }
  return ranges;
}

// Slurm runs a task again when its node fails.
Job slurm_job(const SweepFolder& folder, const fs::path& path, const std::string& shards) {
  const std::string program = fs::read_symlink("/proc/self/exe").string();
  return {.name = "slurm.sh",
          .text = fmt::format("#!/bin/sh\n"
                              "#SBATCH --job-name={}\n"
                              "#SBATCH --array={}\n"
                              "#SBATCH --output={}\n"
                              "#SBATCH --requeue\n"
                              "exec {} sweep run {} --shard \"$SLURM_ARRAY_TASK_ID\" "
                              "--workers \"${{SLURM_CPUS_PER_TASK:-1}}\"\n",
                              folder.what().sweep().sweep(), shards,
                              shell_quoted((path / "slurm-%a.log").string()), shell_quoted(program),
                              shell_quoted(path.string())),
          .command = {"sbatch"}};
}

// An indexed job, and the sweep for it. Shards that are done take no time.
Job kubernetes_job(const SweepFolder& folder, const SubmitArguments& arguments) {
  const std::string name = folder.what().sweep().sweep();
  const std::uint64_t shards = count_shards(folder.what().sweep());
  const std::string run =
      R"(exec chokepoint sweep run /sweep --out /results --shard "$JOB_COMPLETION_INDEX")";
  const Json sweep = {{"apiVersion", "v1"},
                      {"kind", "ConfigMap"},
                      {"metadata", {{"name", name}}},
                      {"data", {{SweepFolder::kAbout, folder.about()}}}};
  const Json container = {
      {"name", "shard"},
      {"image", arguments.image},
      {"command", {"sh", "-c", run}},
      {"resources", {{"requests", {{"cpu", "1"}, {"memory", "256Mi"}}}}},
      {"securityContext",
       {{"allowPrivilegeEscalation", false}, {"capabilities", {{"drop", Json::array({"ALL"})}}}}},
      {"volumeMounts",
       {{{"name", "sweep"}, {"mountPath", "/sweep"}, {"readOnly", true}},
        {{"name", "results"}, {"mountPath", "/results"}}}}};
  const Json pod = {
      {"restartPolicy", "OnFailure"},
      {"containers", Json::array({container})},
      {"volumes",
       {{{"name", "sweep"}, {"configMap", {{"name", name}}}},
        {{"name", "results"}, {"persistentVolumeClaim", {{"claimName", arguments.claim}}}}}}};
  const Json job = {{"apiVersion", "batch/v1"},
                    {"kind", "Job"},
                    {"metadata", {{"name", name}}},
                    {"spec",
                     {{"completions", shards},
                      {"parallelism", shards},
                      {"completionMode", "Indexed"},
                      {"template", {{"spec", pod}}}}}};
  const Json all = {{"apiVersion", "v1"}, {"kind", "List"}, {"items", {sweep, job}}};
  return {.name = "kubernetes.json",
          .text = all.dump(2) + "\n",
          .command = {"kubectl", "apply"},
          .file_option = "--filename="};
}

// Ends this process with the command; comes back only if it is not there.
Error replace_process(const std::vector<std::string>& words) {
  std::vector<char*> pointers;
  pointers.reserve(words.size() + 1);
  for (const std::string& word : words) pointers.push_back(const_cast<char*>(word.c_str()));
  pointers.push_back(nullptr);
  ::execvp(pointers.front(), pointers.data());
  std::string command;
  for (const std::string& word : words)
    command += (command.empty() ? "" : " ") + shell_quoted(word);
  return {.code = Code::unavailable,
          .message = fmt::format("{} cannot be started: {}", words.front(),
                                 std::generic_category().message(errno)),
          .hint = "run this where it is installed: " + command};
}

}  // namespace

Exit sweep_submit(const SubmitArguments& arguments, const Io& io) {
  const LoadedSweep loaded = load_sweep_or_folder(arguments.file);
  if (!loaded.errors.empty()) return fail(io, loaded.errors);
  const fs::path path = fs::absolute(arguments.folder).lexically_normal();
  const Result<SweepFolder> folder = SweepFolder::open(path, loaded);
  if (!folder) return fail(io, folder.error());
  const std::string shards = missing_shards(*folder);
  if (shards.empty()) {
    return fail(io, Error{.code = Code::conflict,
                          .message = "all shards are done",
                          .hint = "chokepoint sweep report " + shell_quoted(arguments.folder)});
  }
  Job job = arguments.to == BatchSystem::slurm ? slurm_job(*folder, path, shards)
                                               : kubernetes_job(*folder, arguments);
  if (arguments.is_printed) {
    if (Status printed = print(io.out, job.text); !printed) return fail(io, printed.error());
    return Exit::met;
  }
  const fs::path file = path / job.name;
  if (Status written = write_file(file, job.text); !written) return fail(io, written.error());
  job.command.insert(job.command.end(), arguments.more.begin(), arguments.more.end());
  job.command.push_back(job.file_option + file.string());
  return fail(io, replace_process(job.command));
}

}  // namespace chokepoint::cli
