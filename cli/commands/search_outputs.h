#pragma once
// Where the findings of a search go: the terminal, JSON, Markdown and SARIF.

#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/search.pb.h"
#include "cli/commands/search.h"
#include "cli/render/changes.h"
#include "cli/render/review.h"

namespace chokepoint::cli {

// For the heading and the commands of a review with these arguments.
ReviewedFile reviewed_file(const SearchArguments& arguments, const std::string& import_command,
                           const Io& io);

// Fails if an output cannot be written, or would replace an input or another output.
Status check_search_outputs(const SearchArguments& arguments);

Status write_search_outputs(const std::vector<v1::SearchReport>& reports,
                            const SearchArguments& arguments, const ScenarioSource& source,
                            const Io& io, const std::string& diff = {},
                            const ChangePatches& patches = {});

}  // namespace chokepoint::cli
