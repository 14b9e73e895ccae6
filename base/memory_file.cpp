#include "base/memory_file.h"

#include <fmt/format.h>
#include <sys/mman.h>

#include <fstream>
#include <sstream>
#include <utility>

namespace chokepoint {

MemoryFile::MemoryFile(std::string_view content)
    : file_(::memfd_create("chokepoint", MFD_CLOEXEC)) {
  if (::pwrite(file_.number(), content.data(), content.size(), 0) != std::ssize(content))
    file_.reset();
}

std::string MemoryFile::path() const { return fmt::format("/proc/self/fd/{}", file_.number()); }

std::string MemoryFile::content() const {
  std::ostringstream text;
  text << std::ifstream(path(), std::ios::binary).rdbuf();
  return std::move(text).str();
}

}  // namespace chokepoint
