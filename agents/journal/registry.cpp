#include "agents/journal/registry.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <fstream>

namespace chokepoint::agents {
namespace {

namespace fs = std::filesystem;

constexpr const char* kRootRegistry = "/run/chokepoint";

// Empty without the variable.
fs::path below_variable(const char* name, const char* path) {
  const char* const value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): one thread
  return value == nullptr ? fs::path() : fs::path(value) / path;
}

fs::path lasting_registry() {
  return ::geteuid() == 0 ? "/var/lib/chokepoint/journals"
                          : below_variable("HOME", ".local/state/chokepoint/journals");
}

// Outside a login session, a user has no runtime folder.
fs::path boot_registry() {
  if (::geteuid() == 0) return kRootRegistry;
  const fs::path runtime = below_variable("XDG_RUNTIME_DIR", "chokepoint");
  return runtime.empty() ? lasting_registry() : runtime;
}

void write_entry(const fs::path& registry, const std::string& name, const std::string& config_path,
                 const std::string& folder) {
  if (registry.empty()) return;
  std::error_code ignored;
  fs::create_directories(registry.parent_path().parent_path(), ignored);
  // Root's lasting registry lies in the default journal, which is private.
  ::mkdir(registry.parent_path().c_str(), 0700);
  ::mkdir(registry.c_str(), 0755);
  std::ofstream(registry / name) << config_path << '\n' << folder << '\n';
}

void read_entries(const fs::path& registry, std::vector<RegisteredJournal>& journals) {
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(registry, error)) {
    struct stat written = {};
    if (::lstat(entry.path().c_str(), &written) != 0 || !S_ISREG(written.st_mode)) continue;
    std::ifstream file(entry.path());
    std::string config;
    std::string folder;
    if (!std::getline(file, config) || !std::getline(file, folder)) continue;
    struct stat target = {};
    const bool is_visible = ::stat(folder.c_str(), &target) == 0;
    if (!is_visible && errno != EACCES) {
      // The entry of a command stays, because its journal may be on a disk that is not mounted yet.
      if (written.st_uid == ::geteuid() && !config.empty()) ::unlink(entry.path().c_str());
      continue;
    }
    // A user's entry must not lead root to a folder of somebody else.
    if (is_visible && target.st_uid != written.st_uid) continue;
    journals.push_back({.folder = folder, .config = config, .owner = written.st_uid});
  }
}

}  // namespace

void register_journal(const Journal& journal, const std::string& folder,
                      const std::string& config_path) {
  struct stat status = {};
  if (::fstat(journal.folder(), &status) != 0) return;
  write_entry(boot_registry(), fmt::format("{}-{}", status.st_dev, status.st_ino), config_path,
              folder);
}

void register_command(const fs::path& folder) {
  write_entry(lasting_registry(), folder.filename(), "", folder.parent_path());
}

void unregister_command(const fs::path& folder) {
  const fs::path registry = lasting_registry();
  if (!registry.empty()) ::unlink((registry / folder.filename()).c_str());
}

std::vector<RegisteredJournal> registered_journals() {
  std::vector<fs::path> registries = {boot_registry(), lasting_registry(), kRootRegistry};
  std::error_code error;
  for (const fs::directory_entry& user : fs::directory_iterator("/run/user", error))
    registries.push_back(user.path() / "chokepoint");
  std::vector<RegisteredJournal> journals;
  for (const fs::path& registry : registries) read_entries(registry, journals);
  std::ranges::sort(journals, {}, &RegisteredJournal::folder);
  return journals;
}

}  // namespace chokepoint::agents
