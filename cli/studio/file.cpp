#include "cli/studio/file.h"

#include <fmt/format.h>

#include "base/atomic_file.h"
#include "gameday/plan/sha256.h"
#include "scenarios/loader/text_file.h"

namespace chokepoint::cli {

namespace fs = std::filesystem;

Result<v1::StudioFile> open_file(const fs::path& path) {
  Result<std::string> text = read_text_file(path);
  if (!text) return text.error();
  v1::StudioFile file;
  file.set_name(path.filename());
  file.set_sha256(controller::sha256(*text));
  file.set_text(*std::move(text));
  return file;
}

Result<v1::StudioFile> save_file(const fs::path& path, const v1::StudioFile& file) {
  const Result<v1::StudioFile> there = open_file(path);
  if (!there) return there.error();
  if (there->sha256() != file.sha256()) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("{} has changed on disk", path.filename().string()),
                 .hint = "copy your text, then reload the page"};
  }
  if (Status written = write_file(path, file.text()); !written) return written.error();
  return open_file(path);
}

}  // namespace chokepoint::cli
