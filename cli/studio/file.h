#pragma once
// The scenario file of a studio.

#include <filesystem>
#include <string>

#include "base/result.h"
#include "chokepoint/v1/page.pb.h"

namespace chokepoint::cli {

struct StudioSource {
  std::filesystem::path path;
  // For a scenario of the library, a draft or a new file: the text until the first save creates
  // `path`.
  std::string built_in = {};
};

// A file itself, which starts empty if it does not exist yet. For a name of the library or for
// none, as below.
StudioSource studio_source(const std::string& argument);

// A file in the current folder, named after the scenario. If an earlier studio has saved it, the
// work goes on there, without `text`.
StudioSource new_studio_source(const std::string& scenario, std::string text);

// The same for the draft of an import. Its first line names `origin`, the imported path and the
// flags, because the drafts of a/compose.yaml and b/compose.yaml have the same name.
StudioSource draft_source(const std::string& scenario, const std::string& draft,
                          const std::string& origin);

// Fails (Code::denied) if the text of this file is of another kind than a scenario.
Status check_is_scenario(const std::filesystem::path& path, const std::string& text);

// Name, text and hash. The hash is empty while the file does not exist.
// Errors: as read_scenario_text.
Result<v1::StudioFile> open_file(const StudioSource& source);

// Writes the text, all of it or nothing, and keeps the permissions. Returns the file as it was
// saved. `last_saved` is the hash of this studio's last save, which it may replace whatever the
// user had typed. A file that is gone is written anew. Errors: conflict (it has got another text
// since it had that hash), denied (it is read-only, no scenario, or not the page's file),
// unavailable (disk full).
Result<v1::StudioFile> save_file(const StudioSource& source, const v1::StudioFile& file,
                                 const std::string& last_saved);

}  // namespace chokepoint::cli
