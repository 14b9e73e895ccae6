#pragma once
// What a gate says about files that it could not import, or could not get from Git.

#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/source_change.pb.h"
#include "cli/files/git_revision.h"
#include "import/changes/revision.h"

namespace chokepoint::cli {

// The files at fault if their import has failed with this error; none if it has another cause,
// such as a flag or a missing tool. `before` was imported without an error.
std::vector<v1::SourceChange> newly_broken_files(const Error& error,
                                                 const import::changes::Revision& before,
                                                 const import::changes::Revision& after);

// The same the other way round: a repair cannot be compared with anything.
std::optional<v1::SourceChange> repair_of(const Error& error,
                                          const import::changes::Revision& before,
                                          const import::changes::Revision& after);

// Refuses a revision that lacks a file of the deployment. Other unknown files share one change.
Result<std::optional<v1::SourceChange>> unknown_files_of(const GitRevision& git,
                                                         const std::string& revision,
                                                         const import::changes::Revision& after);

}  // namespace chokepoint::cli
