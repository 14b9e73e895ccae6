#include "cli/gameday/files/record_folders.h"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <set>
#include <system_error>
#include <utility>

#include "cli/files/system_files.h"
#include "cli/gameday/files/earlier_results.h"
#include "cli/gameday/files/game_day_files.h"
#include "cli/gameday/files/series_folder.h"
#include "gameday/verdict/comparison.h"
#include "import/files/folder.h"
#include "import/files/named_paths.h"

namespace chokepoint::cli {

bool has_record(const std::string& path) {
  const std::filesystem::path given = path;
  std::error_code ignored;
  return std::filesystem::is_regular_file(
      given.filename() == "record.json" ? given : given / "record.json", ignored);
}

std::vector<std::string> record_paths(const std::vector<std::string>& paths) {
  std::vector<std::string> found;
  for (const std::string& path : paths) {
    std::error_code error;
    std::filesystem::directory_iterator entry(path, error);
    if (error || has_record(path)) {
      found.push_back(path);
      continue;
    }
    std::vector<std::string> below;
    for (; entry != std::filesystem::directory_iterator(); entry.increment(error)) {
      // Only the last play of a day belongs to its series.
      if (has_series(path) && name_before_move(entry->path()) != entry->path().filename()) continue;
      if (has_record(entry->path())) below.push_back(entry->path());
      if (has_series(entry->path()) && !entry->is_symlink(error))
        std::ranges::move(folders_of_days(entry->path()), std::back_inserter(below));
    }
    std::ranges::sort(below);
    found.insert(found.end(), below.begin(), below.end());
  }
  return found;
}

std::vector<std::string> result_subfolders(const std::string& path) {
  if (has_series(path)) {
    std::vector<std::string> all = folders_of_days(path);
    all.insert(all.begin(), std::filesystem::path(path) / "table.json");
    return all;
  }
  std::error_code error;
  std::filesystem::directory_iterator entry(path, error);
  if (error || !is_importable(path)) return {};
  std::vector<std::string> results;
  for (; entry != std::filesystem::directory_iterator(); entry.increment(error)) {
    std::error_code ignored;
    const bool has_result = has_record(entry->path() / "record.json") ||
                            std::filesystem::exists(entry->path() / "sweep.json", ignored) ||
                            std::filesystem::exists(entry->path() / kMeasurementName, ignored);
    if (has_result && !is_importable(entry->path())) results.push_back(entry->path());
    if (has_series(entry->path()))
      std::ranges::move(folders_of_days(entry->path()), std::back_inserter(results));
  }
  if (results.empty()) return {};
  std::ranges::sort(results);
  const auto describes_system = [&](const std::filesystem::path& file) {
    return !std::ranges::contains(results, file.parent_path().string()) &&
           !has_series(file.parent_path()) && !has_series(file.parent_path().parent_path()) &&
           is_importable(file);
  };
  if (std::ranges::any_of(import::files_below(path), describes_system)) return {};
  return results;
}

Status check_result_links(const std::string& path, const import::repository::Options& options) {
  if (Status named = import::check_named_path(path, options); !named) return named;
  std::error_code error;
  std::filesystem::directory_iterator entry(path, error);
  std::set<std::filesystem::path> links;
  for (; entry != std::filesystem::directory_iterator(); entry.increment(error)) {
    const std::filesystem::path extension = entry->path().extension();
    if ((extension == ".json" || extension == ".pb") && entry->is_symlink(error))
      links.insert(entry->path());
  }
  for (const std::filesystem::path& link : links) {
    if (Status found = import::check_named_path(link, options); !found) return found;
  }
  return Ok{};
}

Result<std::vector<v1::RunRecord>> game_days_in(const std::vector<std::string>& paths) {
  std::vector<v1::RunRecord> records;
  for (const std::string& path : record_paths(paths)) {
    Result<v1::RunRecord> record = record_in(path);
    if (!record) return record.error();
    if (!record->has_game_day()) continue;
    std::error_code ignored;
    std::filesystem::path folder = path;
    if (folder.filename() == "record.json") folder = folder.parent_path();
    if (!record->has_judgement() && std::filesystem::exists(folder / "plan.json", ignored)) {
      const Result<v1::GameDayPlan> plan = plan_in(folder / "plan.json");
      if (!plan) return plan.error();
      *record->mutable_judgement() =
          controller::compare_with_game_day(controller::prediction_of(*plan), *record).judgement();
    }
    records.push_back(*std::move(record));
  }
  return records;
}

}  // namespace chokepoint::cli
