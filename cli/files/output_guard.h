#pragma once
// Refuses outputs that would destroy what a user wrote, or what staging has shown. Commands check
// before they start to work.
// Errors: denied (the output is read-only), otherwise conflict.

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "cli/files/run_folder.h"

namespace chokepoint::cli {

// Whether both paths lead to one regular file, through whatever links.
bool is_same_file(const std::filesystem::path& one, const std::filesystem::path& other);

// Fails if `output` is one of the inputs, or a result file in an input folder. "-" is standard
// input. Empty paths are ignored.
Status check_not_input(const std::filesystem::path& output, const std::vector<std::string>& inputs);

// Also fails if `output` is any other scenario, deployment, sweep or configuration, unless it
// contains `signature`, which marks an earlier output of the same command. Fails if it is
// read-only, or belongs to a game day, a series or a measurement.
Status check_output(const std::filesystem::path& output, const std::vector<std::string>& inputs,
                    std::string_view signature = {});

// check_output for a report. The page of an observation may be made again from its results.
Status check_page_output(const std::filesystem::path& page, const std::vector<std::string>& inputs);

// check_output for a file of a new observation, which will move an earlier one out of the folder.
// The user has not named that file, so this also fails if it is another tool's.
Status check_result_file(const std::filesystem::path& folder, const std::string& name,
                         const std::vector<std::string>& inputs, std::string_view signature = {});

// check_output for a further copy of such a file, which may also be that file itself.
Status check_copy_output(const std::filesystem::path& copy, const std::filesystem::path& original,
                         const std::vector<std::string>& inputs);

// For the folder of a simulation. Fails if it holds a game day, a series or a measurement.
Status check_no_observation(const std::filesystem::path& folder);

// As check_run_output, but the folder may hold an observation.
Status check_game_day_output(const std::filesystem::path& folder,
                             const std::vector<std::string>& inputs);

// check_output for each file of a run. Also fails if files of these names are not
// from a run, or if the folder holds an observation.
Status check_run_output(const std::filesystem::path& folder,
                        const std::vector<std::string>& inputs);

}  // namespace chokepoint::cli
