// An agent in a user namespace is root there, but may not call setgroups.
#include "agents/system/process_settings.h"

#include <gtest/gtest.h>
#include <sched.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fstream>
#include <string>
#include <vector>

namespace chokepoint::agents {
namespace {

constexpr int kNoUserNamespace = 200;

int take_on_own_settings_as_mapped_root() {
  const std::string user = std::to_string(::geteuid());
  const std::string group = std::to_string(::getegid());
  if (::unshare(CLONE_NEWUSER) != 0) return kNoUserNamespace;
  std::ofstream("/proc/self/setgroups") << "deny";
  std::ofstream("/proc/self/uid_map") << "0 " + user + " 1";
  std::ofstream("/proc/self/gid_map") << "0 " + group + " 1";
  if (::geteuid() != 0) return kNoUserNamespace;
  std::vector<gid_t> groups(::getgroups(0, nullptr));
  if (::getgroups(static_cast<int>(groups.size()), groups.data()) < 0) return 1;
  v1::ProcessSettings settings;
  settings.mutable_groups()->Assign(groups.begin(), groups.end());
  return take_on(settings);
}

TEST(ProcessSettings, AreTakenOnByTheRootOfAUserNamespace) {
  const pid_t child = ::fork();
  if (child == 0) ::_exit(take_on_own_settings_as_mapped_root());
  int status = 0;
  ASSERT_EQ(::waitpid(child, &status, 0), child);
  if (WEXITSTATUS(status) == kNoUserNamespace) GTEST_SKIP() << "no user namespace can be made here";
  EXPECT_EQ(status, 0);
}

}  // namespace
}  // namespace chokepoint::agents
