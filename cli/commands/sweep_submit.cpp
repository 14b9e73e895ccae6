#include "cli/commands/sweep_submit.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "base/atomic_file.h"
#include "base/program_path.h"
#include "base/shell.h"
#include "base/subprocess.h"
#include "cli/files/output_guard.h"
#include "cli/files/sweep_folder.h"
#include "cli/terminal/fail.h"
#include "gameday/plan/sha256.h"
#include "scenarios/loader/sweep_points.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;
using Manifest = nlohmann::ordered_json;

// A file for a batch system, and the command that submits it.
struct Job {
  std::string name;
  std::string text;
  std::vector<std::string> command;  // further arguments follow
  std::string file_option = {};      // before the path of the file, which comes last
};

constexpr std::size_t kMaxConfigMapBytes = std::size_t{1} << 20U;
// A client-side `kubectl apply` copies each object into an annotation of at most this size.
constexpr std::size_t kMaxAnnotationBytes = std::size_t{256} << 10U;
constexpr std::uint64_t kRetriesPerPod = 6;

// Task i runs the shards i, i + tasks, i + 2 * tasks, ...
bool is_task_done(const SweepFolder& folder, std::uint64_t task, std::uint64_t tasks) {
  const std::uint64_t shards = count_shards(folder.what().sweep());
  for (std::uint64_t shard = task; shard < shards; shard += tasks) {
    if (!folder.has(shard)) return false;
  }
  return true;
}

// "0-3,7": the tasks that are not done.
std::string missing_tasks(const SweepFolder& folder, std::uint64_t tasks) {
  std::string ranges;
  for (std::uint64_t first = 0; first < tasks; ++first) {
    if (is_task_done(folder, first, tasks)) continue;
    std::uint64_t last = first;
    while (last + 1 < tasks && !is_task_done(folder, last + 1, tasks)) ++last;
    ranges += ranges.empty() ? "" : ",";
    ranges += first == last ? fmt::format("{}", first) : fmt::format("{}-{}", first, last);
    first = last;
  }
  return ranges;
}

// Short enough for a DNS label (63 characters) with a hash and a pod index. A name that comes from
// a results folder has not passed the loader.
std::string job_name(const SweepFolder& folder) {
  constexpr std::size_t kNameLength = 45;
  std::string name = folder.what().sweep().sweep().substr(0, kNameLength);
  std::ranges::replace_if(
      name, [](unsigned char c) { return std::islower(c) == 0 && std::isdigit(c) == 0; }, '-');
  return name;
}

// Refuses text for which the batch system has no quoting.
Status check_job_texts(const SubmitArguments& arguments, const fs::path& path) {
  if (arguments.to == BatchSystem::slurm) {
    const auto is_unquotable = [](unsigned char c) { return std::iscntrl(c) != 0 || c == '\\'; };
    if (std::ranges::none_of(path.native(), is_unquotable)) return Ok{};
    return Error{.message = "--out: Slurm cannot use a path with a control character or backslash",
                 .hint = "name another folder"};
  }
  const auto is_word = [](const std::string& text) {
    return !text.empty() &&
           std::ranges::all_of(text, [](unsigned char c) { return std::isgraph(c) != 0; });
  };
  if (is_word(arguments.image) && is_word(arguments.claim)) return Ok{};
  return Error{.message = fmt::format("{} is not a valid name in Kubernetes",
                                      is_word(arguments.image) ? "--claim" : "--image"),
               .hint = "use ASCII characters without spaces"};
}

// Slurm expands % in the name of a log file.
std::string log_pattern(const fs::path& folder) {
  std::string escaped;
  for (const char c : folder.native()) escaped.append(c == '%' ? 2 : 1, c);
  return fs::path(escaped) / "slurm-%a.log";
}

// Slurm runs a task again when its node fails.
Job slurm_job(const SweepFolder& folder, const fs::path& path, const std::string& array,
              std::uint64_t tasks) {
  const std::string program = program_path().string();
  return {.name = "slurm.sh",
          .text = fmt::format("#!/bin/sh\n"
                              "#SBATCH --job-name={}\n"
                              "#SBATCH --array={}\n"
                              "#SBATCH --output={}\n"
                              "#SBATCH --requeue\n"
                              "exec {} sweep run {} --shard \"$SLURM_ARRAY_TASK_ID\" --stride {} "
                              "--workers \"${{SLURM_CPUS_PER_TASK:-1}}\"\n",
                              job_name(folder), array, shell_quoted(log_pattern(path)),
                              shell_quoted(program), shell_quoted(path.string()), tasks),
          .command = {"sbatch"}};
}

// A lost or drained node costs no retry. Invalid input ends the job, because no retry would help.
Manifest pod_failure_policy() {
  const Manifest disrupted = {{"type", "DisruptionTarget"}, {"status", "True"}};
  const Manifest invalid = {{"operator", "In"},
                            {"values", Manifest::array({static_cast<int>(Exit::invalid)})}};
  return {{"rules", Manifest::array(
                        {{{"action", "Ignore"}, {"onPodConditions", Manifest::array({disrupted})}},
                         {{"action", "FailJob"}, {"onExitCodes", invalid}}})}};
}

// An indexed job, and the sweep for it. Shards that are done take no time.
Result<Job> kubernetes_job(const SweepFolder& folder, const SubmitArguments& arguments,
                           std::uint64_t tasks) {
  const std::string about = folder.about();
  if (about.size() > kMaxConfigMapBytes) {
    return Error{.message = fmt::format(
                     "the sweep and its scenario have {} bytes; a ConfigMap holds at most {}",
                     about.size(), kMaxConfigMapBytes),
                 .hint = "remove comments and unused variants from the scenario"};
  }
  // Jobs are immutable and claims outlive them, so each sweep gets its own name and folder.
  const std::string name = job_name(folder) + "-" + controller::sha256(about).substr(0, 8);
  spdlog::info("the results go to the folder {} of the claim {}", name, arguments.claim);
  const std::string run = fmt::format(
      "exec chokepoint sweep run /sweep --out /results/{} --shard \"$JOB_COMPLETION_INDEX\" "
      "--stride {} --workers 1",
      name, tasks);
  const Manifest sweep = {{"apiVersion", "v1"},
                          {"kind", "ConfigMap"},
                          {"metadata", {{"name", name}}},
                          {"data", {{SweepFolder::kAbout, about}}}};
  const Manifest container = {{"name", "shard"},
                              {"image", arguments.image},
                              {"command", {"sh", "-c", run}},
                              {"resources", {{"requests", {{"cpu", "1"}, {"memory", "256Mi"}}}}},
                              {"securityContext",
                               {{"allowPrivilegeEscalation", false},
                                {"capabilities", {{"drop", Manifest::array({"ALL"})}}}}},
                              {"volumeMounts",
                               {{{"name", "sweep"}, {"mountPath", "/sweep"}, {"readOnly", true}},
                                {{"name", "results"}, {"mountPath", "/results"}}}}};
  const Manifest pod = {
      {"restartPolicy", "Never"},
      {"containers", Manifest::array({container})},
      {"volumes",
       {{{"name", "sweep"}, {"configMap", {{"name", name}}}},
        {{"name", "results"}, {"persistentVolumeClaim", {{"claimName", arguments.claim}}}}}}};
  const Manifest job = {{"apiVersion", "batch/v1"},
                        {"kind", "Job"},
                        {"metadata", {{"name", name}}},
                        {"spec",
                         {{"completions", tasks},
                          {"parallelism", tasks},
                          {"backoffLimit", kRetriesPerPod * tasks},
                          {"podFailurePolicy", pod_failure_policy()},
                          {"completionMode", "Indexed"},
                          {"template", {{"spec", pod}}}}}};
  const Manifest all = {{"apiVersion", "v1"}, {"kind", "List"}, {"items", {sweep, job}}};
  Job made{.name = "kubernetes.json",
           .text = all.dump(2) + "\n",
           .command = {"kubectl", "apply"},
           .file_option = "--filename="};
  // kubectl writes characters such as < in six bytes.
  if (6 * made.text.size() > kMaxAnnotationBytes) made.command.emplace_back("--server-side");
  return made;
}

// Ends this process with the command; comes back only if it is not there.
Error replace_process(const std::vector<std::string>& words) {
  const std::vector<char*> pointers = c_strings_of(words);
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
  if (Status valid = check_job_texts(arguments, path); !valid) return fail(io, valid.error());
  const Result<SweepFolder> folder = SweepFolder::open(path, loaded);
  if (!folder) return fail(io, folder.error());
  const auto tasks = std::min<std::uint64_t>(arguments.max_tasks, count_shards(loaded.sweep));
  const std::string missing = missing_tasks(*folder, tasks);
  if (missing.empty()) {
    return fail(io, Error{.code = Code::conflict,
                          .message = "all shards are done",
                          .hint = "chokepoint sweep report " + shell_quoted(arguments.folder)});
  }
  Result<Job> made = arguments.to == BatchSystem::slurm ? slurm_job(*folder, path, missing, tasks)
                                                        : kubernetes_job(*folder, arguments, tasks);
  if (!made) return fail(io, made.error());
  Job& job = *made;
  if (arguments.is_printed) {
    if (Status printed = print(io.out, job.text); !printed) return fail(io, printed.error());
    return Exit::met;
  }
  const fs::path file = path / job.name;
  if (Status allowed = check_output(file, {}); !allowed) {
    return fail(io, allowed.error());
  }
  if (Status written = write_file(file, job.text); !written) return fail(io, written.error());
  job.command.insert(job.command.end(), arguments.more.begin(), arguments.more.end());
  job.command.push_back(job.file_option + file.string());
  return fail(io, replace_process(job.command));
}

}  // namespace chokepoint::cli
