#pragma once
// Lets an ordinary user test faults that need CAP_SYS_ADMIN or CAP_NET_ADMIN.

#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdlib>
#include <fstream>
#include <string>
#include <vector>

#include "agents/system/privilege.h"

namespace chokepoint::agents {

// Before the first test, restarts an ordinary user's test program in a user namespace, with the
// same user ID and all capabilities. It also gets a PID namespace, because faults on files act on
// the mounts of process 1. Does nothing where the system allows no such namespaces.
class UserNamespace : public testing::Environment {
 public:
  void SetUp() override {
    const std::string unshare =
        "unshare --map-current-user --keep-caps --pid --kill-child --mount-proc ";
    if (::geteuid() == 0 || may_mount() || std::system((unshare + "true").c_str()) != 0) return;

    // The inner shell stays as process 1 and reaps orphans.
    std::vector<std::string> words = {
        "sh", "-c", "exec " + unshare + R"(bash -c '"$@"; exit' init "$@")", "sh"};
    std::ifstream command("/proc/self/cmdline");
    for (std::string word; std::getline(command, word, '\0');) words.push_back(word);
    command.close();
    std::vector<char*> arguments;
    for (std::string& word : words) arguments.push_back(word.data());
    arguments.push_back(nullptr);
    ::execv("/bin/sh", arguments.data());
  }
};

inline const testing::Environment* const kUserNamespace =
    testing::AddGlobalTestEnvironment(new UserNamespace);

// A fixture for tests that mount.
class MountingTest : public testing::Test {
 protected:
  void SetUp() override {
    if (!may_mount()) GTEST_SKIP() << "no user namespace can be made here";
  }
};

}  // namespace chokepoint::agents
