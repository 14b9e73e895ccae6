#include "cli/gameday/files/series_folder.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>

#include <algorithm>
#include <cerrno>
#include <functional>
#include <system_error>

#include "analysis/compare/days/series_table.h"
#include "base/atomic_file.h"
#include "cli/files/observations.h"
#include "cli/files/output_guard.h"
#include "cli/files/run_folder.h"
#include "cli/files/stored_results.h"
#include "cli/gameday/files/record_folders.h"
#include "cli/gameday/render/series_junit.h"
#include "cli/render/design_table.h"
#include "cli/render/json.h"

namespace chokepoint::cli {

bool has_series(const std::filesystem::path& folder) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(folder / kSeriesName, ignored) &&
         std::filesystem::is_regular_file(folder / "table.json", ignored);
}

Result<v1::Series> series_in(const std::filesystem::path& folder) {
  const auto stored = stored_result_in<v1::Series>(folder / kSeriesName);
  if (!stored) return stored.error();
  v1::Series series = stored->value_or(v1::Series());
  const auto is_subfolder = [](const v1::SeriesDay& day) {
    return !day.name().empty() && day.name().find_first_of("/.") == std::string::npos;
  };
  if (!series.days().empty() && std::ranges::all_of(series.days(), is_subfolder)) return series;
  return Error{
      .message = fmt::format("{} is damaged", (folder / kSeriesName).string()),
      .hint = "the folders of its days can still be read; start a new series in another folder"};
}

std::vector<std::filesystem::path> series_folders(const std::filesystem::path& parent) {
  std::vector<std::filesystem::path> folders;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(parent, error);
       entry != std::filesystem::directory_iterator(); entry.increment(error)) {
    if (has_series(entry->path())) folders.push_back(entry->path());
  }
  std::ranges::sort(folders, std::greater<>(), [&](const std::filesystem::path& folder) {
    return std::pair(std::filesystem::last_write_time(folder / kSeriesName, error), folder);
  });
  return folders;
}

std::vector<std::string> folders_of_days(const std::filesystem::path& folder) {
  std::vector<std::string> folders;
  const Result<v1::Series> series = series_in(folder);
  if (!series) return record_paths({folder});
  for (const v1::SeriesDay& day : series->days()) {
    if (day.has_observed() && has_record(folder / day.name()))
      folders.push_back(folder / day.name());
  }
  return folders;
}

Result<Descriptor> claim_series_folder(const std::filesystem::path& folder,
                                       const std::vector<std::string>& inputs) {
  if (has_record(folder) && observation_in(folder) != Observed::game_day) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("'{}' holds a single run", folder.string()),
                 .hint = "choose another --out"};
  }
  for (const std::string& name : result_names(Observed::series)) {
    if (const Status allowed = check_result_file(folder, name, inputs); !allowed)
      return allowed.error();
  }
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) return system_error(error.value(), "create", folder);
  return lock_series_folder(folder);
}

Result<Descriptor> lock_series_folder(const std::filesystem::path& folder) {
  Descriptor lock(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!lock.is_open()) return system_error(errno, "open", folder);
  // Some network file systems have no locks.
  if (::flock(lock.number(), LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) return lock;
  return Error{.code = Code::conflict,
               .message = fmt::format("another series is running in '{}'", folder.string()),
               .hint = "wait until it has ended"};
}

Status save_series(const std::filesystem::path& folder, const v1::Series& series) {
  const v1::DesignTable table = sim::series_table(series);
  const std::string progress = message_json(series);
  Result<RunFolder> opened = RunFolder::open(folder, progress.size());
  if (!opened) return opened.error();
  return opened->write({{kSeriesName, progress},
                        {"table.json", message_json(table)},
                        {"table.md", design_table_markdown(table)},
                        {"junit.xml", series_junit(series)}});
}

}  // namespace chokepoint::cli
