#include "agents/system/process_settings.h"

#include <fmt/format.h>
#include <grp.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "agents/system/process.h"

namespace chokepoint::agents {
namespace {

namespace fs = std::filesystem;

constexpr int kResources = RLIMIT_NLIMITS;

// "4:cpu,cpuacct:/web" (version 1) or "0::/system.slice/web.service" (version 2), as a folder.
std::string group_folder(const std::string& line) {
  const std::size_t controllers = line.find(':') + 1;
  const std::size_t path = line.find(':', controllers) + 1;
  if (controllers == 0 || path == 0) return "";
  std::string hierarchy = line.substr(controllers, path - 1 - controllers);
  if (hierarchy.starts_with("name=")) hierarchy.erase(0, 5);
  if (hierarchy.empty() && fs::exists("/sys/fs/cgroup/unified")) hierarchy = "unified";
  const fs::path folder = fs::path("/sys/fs/cgroup") / hierarchy / line.substr(path + 1);
  return fs::exists(folder / "cgroup.procs") ? folder.string() : "";
}

// The real ones: with the effective ones, a process could pass for the owner of a setuid program.
void read_users(std::istream& status, v1::ProcessSettings& settings) {
  for (std::string line; std::getline(status, line);) {
    std::istringstream words(line);
    std::string name;
    std::uint32_t real = 0;
    words >> name;
    if (name == "Uid:" && words >> real) settings.set_user(real);
    if (name == "Gid:" && words >> real) settings.set_group(real);
    if (name != "Groups:") continue;
    for (std::uint32_t group = 0; words >> group;) settings.add_groups(group);
  }
}

template <class Value>
void write_to(const std::string& path, const Value& value) {
  std::ofstream(path) << value << std::flush;
}

bool are_own_groups(const std::vector<gid_t>& groups) {
  std::vector<gid_t> own(groups.size());
  const int count = static_cast<int>(own.size());
  return ::getgroups(count, own.data()) == count && std::ranges::is_permutation(own, groups);
}

}  // namespace

uid_t user_of(pid_t process) {
  std::ifstream status(fmt::format("/proc/{}/status", process));
  v1::ProcessSettings settings;
  read_users(status, settings);
  return settings.user();
}

Result<v1::ProcessSettings> settings_of(const v1::ProcessIdentity& process) {
  const fs::path about = fmt::format("/proc/{}", process.pid());
  v1::ProcessSettings settings;
  std::ifstream status(about / "status");
  read_users(status, settings);
  std::int32_t score = 0;
  std::ifstream(about / "oom_score_adj") >> score;
  settings.set_oom_score(score);
  std::error_code error;
  settings.set_folder(fs::read_symlink(about / "cwd", error).string());
  std::ifstream groups(about / "cgroup");
  for (std::string line; std::getline(groups, line);) {
    if (const std::string folder = group_folder(line); !folder.empty())
      settings.add_cgroups(folder);
  }
  for (int resource = 0; resource < kResources; ++resource) {
    rlimit limit{};
    if (::prlimit(process.pid(), static_cast<__rlimit_resource>(resource), nullptr, &limit) != 0) {
      settings.clear_limits();
      break;
    }
    settings.add_limits(limit.rlim_cur);
    settings.add_limits(limit.rlim_max);
  }
  if (state_of(process) != ProcessState::gone) return settings;
  return Error{.code = Code::not_found,
               .message = fmt::format("process {} has ended", process.pid())};
}

int take_on(const v1::ProcessSettings& settings) {
  for (const std::string& folder : settings.cgroups())
    write_to(folder + "/cgroup.procs", ::getpid());
  write_to("/proc/self/oom_score_adj", settings.oom_score());
  for (int resource = 0; 2 * resource + 1 < settings.limits_size(); ++resource) {
    const rlimit limit{.rlim_cur = settings.limits(2 * resource),
                       .rlim_max = settings.limits(2 * resource + 1)};
    ::setrlimit(static_cast<__rlimit_resource>(resource), &limit);
  }
  const bool is_same = settings.user() == ::geteuid() && settings.group() == ::getegid();
  const std::vector<gid_t> groups(settings.groups().begin(), settings.groups().end());
  // An ordinary user cannot set groups, and neither can the root of most user namespaces.
  if ((!is_same || (::geteuid() == 0 && !are_own_groups(groups))) &&
      (::setgroups(groups.size(), groups.data()) != 0 ||
       ::setresgid(settings.group(), settings.group(), settings.group()) != 0 ||
       ::setresuid(settings.user(), settings.user(), settings.user()) != 0)) {
    return errno;
  }
  // As the user, who may have put a link to a folder of root in its place.
  if (settings.folder().empty() || ::chdir(settings.folder().c_str()) == 0) return 0;
  return ::chdir("/") == 0 ? 0 : errno;
}

}  // namespace chokepoint::agents
