#pragma once
// The folder in which a run leaves its files. All of them appear, or none: each is written beside
// its place under another name, synced, and only when all are there are they renamed.

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/game_days.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"
#include "cli/terminal/signals.h"

namespace chokepoint::cli {

struct RunFile {
  std::string name;
  std::string content;
};

// record.json, series.csv, intervals.csv and events.jsonl of a record.
std::vector<RunFile> files_of(const v1::RunRecord& record);
// The same of a game day, and its plan.json.
std::vector<RunFile> files_of(const v1::ShowReply& game_day);

// About how many bytes the files of a run of this scenario take. Too few rather than too many.
std::uintmax_t least_bytes(const v1::Scenario& scenario);

class RunFolder {
 public:
  // Creates the folder, and what is missing above it, and proves with a probe file that `bytes` can
  // be written there. Errors: no permission (Code::denied), something else has that name
  // (conflict), a name that cannot be (invalid_input), a full disk, a file size limit or a broken
  // one (unavailable). On error nothing is left behind.
  static Result<RunFolder> open(const std::filesystem::path& path, std::uintmax_t bytes);
  // Creates the folder for files that must all be new: write() replaces none (Code::conflict).
  static Result<RunFolder> open_for_new(const std::filesystem::path& path);

  RunFolder(RunFolder&&) = default;
  RunFolder& operator=(RunFolder&&) = delete;
  // Folders that open() created go again, unless write() filled them.
  ~RunFolder();

  // Writes the files, in place of older ones of the same names. Errors as for open; then the folder
  // is as it was before. Interrupts: all files or none.
  Status write(const std::vector<RunFile>& files);

 private:
  explicit RunFolder(std::filesystem::path path) : path_(std::move(path)) {}
  Status create();

  std::filesystem::path path_;
  std::vector<std::filesystem::path> created_;  // the uppermost first
  std::vector<std::unique_ptr<RemovedOnInterrupt>> removed_on_interrupt_;
  bool is_exclusive_ = false;
};

}  // namespace chokepoint::cli
