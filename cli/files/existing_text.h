#pragma once

#include <filesystem>
#include <string>
#include <system_error>
#include <utility>

#include "scenarios/loader/text_file.h"

namespace chokepoint::cli {

// Empty for anything but a readable regular file: reading a pipe would block.
inline std::string existing_text(const std::filesystem::path& path) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return {};
  Result<std::string> text = read_text_file(path);
  return text ? *std::move(text) : std::string();
}

}  // namespace chokepoint::cli
