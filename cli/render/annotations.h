#pragma once
// What fails a gate, as workflow commands of GitHub Actions. They need no code scanning.

#include <filesystem>
#include <string>
#include <vector>

#include "chokepoint/v1/search.pb.h"

namespace chokepoint::cli {

// One line for each failing edit, at its line. Paths start at `root`. No text from the user's files
// can end a line or a property.
std::string gate_annotations(const std::vector<v1::SearchReport>& reports,
                             const std::filesystem::path& root);

}  // namespace chokepoint::cli
