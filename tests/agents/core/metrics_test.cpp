#include "agents/core/metrics.h"

#include "tests/agents/host.h"

namespace chokepoint::agents {
namespace {

constexpr uid_t kOtherUser = 12'345;  // nobody in particular

// In a process of its own, as the core does it.
bool writes(const fs::path& path) {
  const pid_t child = ::fork();
  if (child == 0) ::_exit(write_metrics(path, "metric 1\n") ? 0 : 1);
  int status = 0;
  ::waitpid(child, &status, 0);
  return status == 0;
}

std::string content_at(const fs::path& path) {
  std::ifstream file(path);
  return {std::istreambuf_iterator<char>(file), {}};
}

class WriteMetrics : public testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "only root can write where others cannot";
    ::chmod(host_.folder().c_str(), 0755);
    fs::create_directory(folder_);
    ASSERT_EQ(::chown(folder_.c_str(), kOtherUser, kOtherUser), 0);
    host_.write("secret", "root's own");
  }

  const Host host_;
  const fs::path folder_ = host_.folder() / "metrics";
  const fs::path secret_ = host_.folder() / "secret";
};

TEST_F(WriteMetrics, ActsAsTheOwnerOfTheFolder) {
  ASSERT_TRUE(writes(folder_ / "a.prom"));

  struct stat status = {};
  ASSERT_EQ(::stat((folder_ / "a.prom").c_str(), &status), 0);
  EXPECT_EQ(status.st_uid, kOtherUser);
  EXPECT_EQ(content_at(folder_ / "a.prom"), "metric 1\n");
}

TEST_F(WriteMetrics, FollowsNoLinkToAFileOfRoot) {
  fs::create_symlink(secret_, folder_ / "a.prom.new");
  fs::create_symlink(secret_, folder_ / "a.prom");

  EXPECT_TRUE(writes(folder_ / "a.prom"));

  EXPECT_EQ(content_at(secret_), "root's own");
  EXPECT_FALSE(fs::is_symlink(folder_ / "a.prom"));
}

TEST_F(WriteMetrics, FollowsNoLinkToAFolderOfRoot) {
  fs::create_directory(host_.folder() / "private");
  fs::create_symlink(host_.folder() / "private", folder_ / "link");

  EXPECT_FALSE(writes(folder_ / "link" / "a.prom"));

  EXPECT_TRUE(fs::is_empty(host_.folder() / "private"));
}

}  // namespace
}  // namespace chokepoint::agents
