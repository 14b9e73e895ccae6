#pragma once
// Refuses outputs that would destroy what a user wrote. Commands check before they start to work.
// All errors are Code::conflict.

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace chokepoint::cli {

// Whether both paths lead to one regular file, through whatever links.
bool is_same_file(const std::filesystem::path& one, const std::filesystem::path& other);

// Fails if `output` is one of the inputs, or a result file in an input folder. "-" is standard
// input. Empty paths are ignored.
Status check_not_input(const std::filesystem::path& output, const std::vector<std::string>& inputs);

// Also fails if `output` is any other scenario, deployment, sweep or configuration, unless it
// contains `signature`, which marks an earlier output of the same command.
Status check_output(const std::filesystem::path& output, const std::vector<std::string>& inputs,
                    std::string_view signature = {});

// check_output for each file of a run. Also fails if files of these names are not from a run.
Status check_run_output(const std::filesystem::path& folder,
                        const std::vector<std::string>& inputs);

// Fails if the file no longer contains `text`: somebody saved it while the command worked.
Status check_unchanged(const std::filesystem::path& path, std::string_view text);

}  // namespace chokepoint::cli
