#pragma once
// Files beside a Compose file that it refers to.

#include <filesystem>
#include <map>
#include <optional>
#include <string>

namespace chokepoint::import::manifests {

// The text as UTF-8; nothing unless it is a small regular file.
std::optional<std::string> read_local_file(const std::filesystem::path& path);

struct Configuration {
  std::map<std::filesystem::path, std::string> texts = {};  // by the path from the project
  bool is_complete = true;
};

// The configuration files at `path`, a file or a folder. It must be inside `project`: other mounts
// belong to the host that runs the system.
Configuration read_configuration(const std::filesystem::path& project,
                                 const std::filesystem::path& path);

}  // namespace chokepoint::import::manifests
