#pragma once
// Results and plans in JSON: what commands print with --json or write with --out.

#include <filesystem>
#include <string>
#include <vector>

#include "base/result.h"

namespace chokepoint::upgrade {

bool is_result(const std::string& json);

// Whether it is a plan that 0.1 made, converted or not.
bool is_legacy_plan_json(const std::string& json);

// A result of 0.1 in today's format; any other text unchanged. The keys of 0.1 stay.
// Errors: a newer format, a damaged result of 0.1.
Result<std::string> upgrade_result(const std::string& json, const std::string& name,
                                   std::vector<std::string>& notes);

// Reads the file and does the same. Every reader of results uses it, so none misreads another
// format.
Result<std::string> read_result_file(const std::filesystem::path& path);

}  // namespace chokepoint::upgrade
