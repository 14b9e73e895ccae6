#include "cli/files/run_folder.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <ranges>

#include "base/atomic_file.h"
#include "cli/render/csv.h"
#include "cli/render/json.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;

constexpr mode_t kFolderMode = 0755;

// A rename over something that is no file would fail half-way.
Status check_place(const fs::path& path) {
  std::error_code error;
  const fs::file_status status = fs::symlink_status(path, error);
  if (!fs::exists(status) || fs::is_regular_file(status) || fs::is_symlink(status)) return Ok{};
  return system_error(EEXIST, "write", path);
}

}  // namespace

std::vector<RunFile> files_of(const v1::RunRecord& record) {
  return {{"record.json", record_json(record)},
          {"series.csv", series_csv(record)},
          {"intervals.csv", intervals_csv(record)},
          {"events.jsonl", events_jsonl(record)}};
}

std::vector<RunFile> files_of(const v1::ShowReply& game_day) {
  std::vector<RunFile> files = files_of(game_day.record());
  files.push_back({"plan.json", plan_json(game_day.plan())});
  return files;
}

std::uintmax_t least_bytes(const v1::Scenario& scenario) {
  constexpr std::uintmax_t kShortestFiles = 4096;
  constexpr std::uintmax_t kShortestColumn = 4096;  // two hundred samples of 20 bytes
  const int columns = scenario.capabilities_size() + scenario.components_size();
  return kShortestFiles + kShortestColumn * static_cast<std::uintmax_t>(columns);
}

Result<RunFolder> RunFolder::open(const fs::path& path, std::uintmax_t bytes) {
  RunFolder folder(fs::absolute(path));
  if (Status created = folder.create(); !created) return created.error();

  Result<AtomicFile> probe = AtomicFile::create(folder.path_ / "record.json");
  if (!probe) return probe.error();
  if (Status reserved = probe->reserve(bytes); !reserved) return reserved.error();
  return folder;
}

Result<RunFolder> RunFolder::open_for_new(const fs::path& path) {
  RunFolder folder(fs::absolute(path));
  folder.is_exclusive_ = true;
  if (Status created = folder.create(); !created) return created.error();
  return folder;
}

Status RunFolder::create() {
  fs::path so_far;
  for (const fs::path& part : path_) {
    so_far /= part;
    if (part.empty()) continue;
    const InterruptsHeld until_registered;
    if (mkdir(so_far.c_str(), kFolderMode) == 0) {
      created_.push_back(so_far);
      removed_on_interrupt_.push_back(std::make_unique<RemovedOnInterrupt>(so_far));
    } else if (const int number = errno; !fs::is_directory(so_far)) {
      return system_error(number, "create the folder", path_);
    }
  }
  return Ok{};
}

RunFolder::~RunFolder() {
  for (auto path = created_.rbegin(); path != created_.rend(); ++path) rmdir(path->c_str());
}

Status RunFolder::write(const std::vector<RunFile>& files) {
  // A series moves the folders of its earlier days aside after this one was opened.
  if (Status created = create(); !created) return created;
  std::vector<AtomicFile> unfinished;
  // The first file, the record, appears last: a new folder that has it is complete.
  for (const RunFile& file : files | std::views::reverse) {
    if (Status free = check_place(path_ / file.name); !free) return free;
    Result<AtomicFile> next = AtomicFile::create(path_ / file.name, {.exclusive = is_exclusive_});
    if (!next) return next.error();
    unfinished.push_back(*std::move(next));
    if (Status written = unfinished.back().write(file.content); !written) return written;
  }

  if (Status committed = AtomicFile::commit_all(unfinished); !committed) return committed;
  created_.clear();
  removed_on_interrupt_.clear();
  return Ok{};
}

}  // namespace chokepoint::cli
