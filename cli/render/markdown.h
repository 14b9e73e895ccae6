#pragma once
// Findings as GitHub Flavored Markdown, for a job summary or a comment on a pull request.

#include <string>
#include <vector>

#include "chokepoint/v1/search.pb.h"
#include "cli/render/changes.h"

namespace chokepoint::cli {

// Text from the user's files never becomes markup, a link or a mention. Lists are cut short,
// so that the whole text fits into one comment.
std::string findings_markdown(const std::vector<v1::SearchReport>& reports,
                              const std::string& import_command = {},
                              const ChangePatches& patches = {});

}  // namespace chokepoint::cli
