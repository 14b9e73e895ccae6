#pragma once
// The scenario file of a studio.

#include <filesystem>

#include "base/result.h"
#include "chokepoint/v1/page.pb.h"

namespace chokepoint::cli {

// Name, text and hash. Errors: as read_text_file.
Result<v1::StudioFile> open_file(const std::filesystem::path& path);

// Writes the text, all of it or nothing, and keeps the permissions. Returns the file as it is now.
// Errors: conflict (it has changed on disk since it had that hash), unavailable (disk full, no
// right to write).
Result<v1::StudioFile> save_file(const std::filesystem::path& path, const v1::StudioFile& file);

}  // namespace chokepoint::cli
