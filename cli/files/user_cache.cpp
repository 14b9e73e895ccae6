#include "cli/files/user_cache.h"

#include <cstdlib>
#include <filesystem>
#include <string>

#include "base/build_id.h"

namespace chokepoint::cli {
namespace {

std::filesystem::path path_in_variable(const char* variable) {
  const char* value = std::getenv(variable);
  return value == nullptr ? "" : value;
}

// Empty if there is none.
std::filesystem::path cache_folder() {
  if (const auto named = path_in_variable("CHOKEPOINT_CACHE"); !named.empty())
    return named == "off" ? std::filesystem::path() : named;
  std::filesystem::path base = path_in_variable("XDG_CACHE_HOME");
  if (!base.is_absolute()) base = path_in_variable("HOME") / ".cache";
  return base.is_absolute() ? base / "chokepoint/runs" : std::filesystem::path();
}

}  // namespace

std::optional<sim::RunCache> user_cache() {
  const std::filesystem::path folder = cache_folder();
  // Without an id, the runs of another build could not be told apart.
  if (folder.empty() || build_id().empty()) return std::nullopt;
  return sim::RunCache(folder, CHOKEPOINT_VERSION + build_id());
}

std::shared_ptr<sim::RunMemory> memory_with_cache() {
  return std::make_shared<sim::RunMemory>(user_cache());
}

}  // namespace chokepoint::cli
