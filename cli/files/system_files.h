#pragma once
// The user's own description of a system: manifests, cloud states, traces and diagrams.

#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "cli/terminal/io.h"
#include "import/paths.h"

namespace chokepoint::cli {

// Whether the path is a folder or regular file to import, and neither a scenario nor a result.
bool is_importable(const std::string& path);

// deploy/ gives "deploy", and state.json.gz gives "state".
std::string scenario_name_of(const std::string& path);

using RepositoryOptions = import::repository::Options;

// What the flags say about folders.
RepositoryOptions repository_options(const Io& io);

// The same, with the checkout around this path. If Git refuses it, a review does without.
RepositoryOptions repository_options(const Io& io, const std::string& path);

// The same options for an earlier version: paths into `design` lead into `baseline`.
RepositoryOptions options_for_baseline(RepositoryOptions options, const std::string& design,
                                       const std::string& baseline);

// The flags for these options, each followed by a space.
std::string repository_flags(const RepositoryOptions& options);

// Says which units were read. Gives the commands for up to `most` unread parts, and as many other
// units.
std::vector<std::string> choice_lines(const import::Imported& imported, std::size_t most);

// The settled facts of files and folders; "-" is standard input. `content` replaces that of the
// only path, for a pipe that has been read already.
Result<import::Imported> import_paths(const std::vector<std::string>& paths, const Io& io,
                                      const std::optional<std::string>& content = {});

}  // namespace chokepoint::cli
