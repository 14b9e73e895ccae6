#include "cli/gameday/files/staging_files.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <system_error>
#include <utility>

#include "cli/gameday/files/earlier_results.h"
#include "cli/gameday/files/game_day_files.h"
#include "cli/gameday/files/record_folders.h"
#include "gameday/learn/new_design.h"

namespace chokepoint::cli {
namespace {

std::set<std::filesystem::path> measurements_at(const std::filesystem::path& path) {
  if (path.filename() == kMeasurementName) return {path};
  std::set<std::filesystem::path> files = {path / kMeasurementName};
  std::error_code error;
  for (std::filesystem::directory_iterator entry(path, error);
       entry != std::filesystem::directory_iterator(); entry.increment(error))
    files.insert(entry->path() / kMeasurementName);
  std::erase_if(files, [&](const auto& one) { return !is_regular_file(one, error); });
  return files;
}

std::filesystem::path folder_of_result(const std::filesystem::path& path) {
  return path.filename() == "record.json" ? path.parent_path() / "." : path;
}

template <class Message>
Status add_stored(const std::string& file, Result<Message> read, const std::string& scenario,
                  bool is_named, std::vector<controller::Stored<Message>>& all) {
  if (!read) return read.error();
  if (read->scenario() != scenario) {
    if (!is_named) return Ok{};
    return Error{
        .message = fmt::format("{} is of '{}', and not of '{}'", file, read->scenario(), scenario),
        .hint = "name records of this scenario"};
  }
  const auto is_same = [&](const controller::Stored<Message>& one) {
    std::error_code ignored;
    return equivalent(folder_of_result(one.file), folder_of_result(file), ignored);
  };
  if (std::ranges::none_of(all, is_same)) all.push_back({file, *std::move(read)});
  return Ok{};
}

}  // namespace

Status add_staging_records(const std::vector<std::string>& paths, const std::string& scenario,
                           controller::StagingRecords& records) {
  Status first = Ok{};
  const auto keep = [&](Status status) {
    if (first) first = std::move(status);
  };
  for (const std::string& path : paths) {
    for (const std::filesystem::path& file : measurements_at(path))
      keep(add_stored(file, measurement_in(file), scenario, file == path, records.measurements));
    if (std::filesystem::path(path).filename() == kMeasurementName) continue;
    for (const std::string& file : record_paths({path}))
      keep(add_stored(file, record_in(file), scenario, file == path, records.game_days));
  }
  return first;
}

std::vector<std::string> add_records_behind(const v1::Scenario& design,
                                            const std::string& scenario_file,
                                            controller::StagingRecords& records) {
  std::vector<std::string> missing;
  for (const std::string& file : controller::files_learned_from(design)) {
    const std::string beside = std::filesystem::path(scenario_file).parent_path() / file;
    const auto add_one = [&](const std::string& path) {
      return (has_record(path) || !measurements_at(path).empty()) &&
             add_staging_records({path}, design.scenario(), records);
    };
    // The values may have come from results that later ones have displaced.
    const auto add = [&](const std::string& path) {
      const auto moved = std::ranges::count_if(moved_from(path), add_one);
      return add_one(path) || moved > 0;
    };
    if (!add(file) && !add(beside)) missing.push_back(file);
  }
  return missing;
}

}  // namespace chokepoint::cli
