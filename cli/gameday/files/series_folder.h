#pragma once
// The folder of a series of game days: its progress, its table, and a subfolder for each day.

#include <filesystem>
#include <string>
#include <vector>

#include "base/descriptor.h"
#include "base/result.h"
#include "chokepoint/v1/bad_days.pb.h"

namespace chokepoint::cli {

inline constexpr const char* kSeriesName = "series.json";

bool has_series(const std::filesystem::path& folder);
Result<v1::Series> series_in(const std::filesystem::path& folder);

// The folders of series directly below `parent`, the last one written first.
std::vector<std::filesystem::path> series_folders(const std::filesystem::path& parent);

// The subfolders of the days that have a result, in their order.
std::vector<std::string> folders_of_days(const std::filesystem::path& folder);

// Creates the folder, and locks it while the result lives. Errors: conflict if another series uses
// it, or if one of its files would replace an input or a file that no series wrote.
Result<Descriptor> claim_series_folder(const std::filesystem::path& folder,
                                       const std::vector<std::string>& inputs);

// Only the lock. Errors: conflict if a series is running there.
Result<Descriptor> lock_series_folder(const std::filesystem::path& folder);

// Replaces series.json, table.json, table.md and junit.xml together.
Status save_series(const std::filesystem::path& folder, const v1::Series& series);

}  // namespace chokepoint::cli
