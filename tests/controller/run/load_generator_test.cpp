#include "controller/run/load_generator.h"

#include <gtest/gtest.h>
#include <sys/wait.h>

#include <chrono>
#include <csignal>
#include <fstream>
#include <functional>
#include <thread>

#include "tests/cli/temporary_folder.h"

namespace chokepoint::controller {
namespace {

bool eventually(const std::function<bool()>& holds) {
  for (int i = 0; i < 2000 && !holds(); ++i)
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  return holds();
}

// A zombie has ended, too.
bool has_ended(int pid) {
  std::string stat;
  std::getline(std::ifstream("/proc/" + std::to_string(pid) + "/stat"), stat);
  return stat.empty() || stat.find(") Z ") != std::string::npos;
}

class LoadCommand : public testing::Test {
 protected:
  // The script gets the path of a file as $0.
  v1::LoadCommand shell(const std::string& script) const {
    v1::LoadCommand load;
    for (const std::string& word : {std::string("/bin/sh"), std::string("-c"), script, file()})
      load.add_command(word);
    return load;
  }
  // It and its child ignore SIGTERM. The file gets the PID of the child.
  v1::LoadCommand stubborn() const {
    return shell(R"(trap '' TERM; sleep 100 & echo $! >"$0"; wait)");
  }
  std::string file() const { return folder_ / "a file; $(x)"; }
  int number_in_file() const {
    int number = 0;
    eventually([&] { return static_cast<bool>(std::ifstream(file()) >> number); });
    return number;
  }

  cli::testing::TemporaryFolder folder_;
};

TEST_F(LoadCommand, GetsSigtermFirst) {
  {
    LoadGenerator load(shell(R"(trap 'echo 2 >"$0"; exit' TERM; echo 1 >"$0"; sleep 100 & wait)"));
    ASSERT_EQ(number_in_file(), 1);
    load.stop();
    EXPECT_EQ(load.early_end(), "");
  }
  EXPECT_EQ(number_in_file(), 2);
}

TEST_F(LoadCommand, IsKilledWithItsChildren) {
  int child = 0;
  {
    const LoadGenerator load(stubborn());
    child = number_in_file();
    ASSERT_FALSE(has_ended(child));
  }
  EXPECT_TRUE(eventually([&] { return has_ended(child); }));
}

TEST_F(LoadCommand, DoesNotOutliveAKilledController) {
  const pid_t controller = ::fork();
  ASSERT_GE(controller, 0);
  if (controller == 0) {
    const LoadGenerator load(stubborn());
    std::this_thread::sleep_for(std::chrono::seconds(60));
    ::_exit(0);
  }
  const int child = number_in_file();
  EXPECT_FALSE(has_ended(child));

  ::kill(controller, SIGKILL);
  ::waitpid(controller, nullptr, 0);

  EXPECT_TRUE(eventually([&] { return has_ended(child); }));
}

TEST_F(LoadCommand, MaySendMoreThanItsRateOnlyIfItsOwnerAllowsIt) {
  v1::LoadCommand command = shell("send");
  command.set_rate(10);
  EXPECT_EQ(most_load(command), 10);
  command.add_command("--rate={rate}");
  EXPECT_EQ(most_load(command), 160);
  command.set_max_rate(30);
  EXPECT_EQ(most_load(command), 30);
}

TEST_F(LoadCommand, GetsTheRateAsAnArgument) {
  v1::LoadCommand command = shell(R"(echo {rate} >"$0"; sleep 100)");
  command.set_rate(10);
  const LoadGenerator load(command, 40);
  EXPECT_EQ(number_in_file(), 40);
}

TEST_F(LoadCommand, RunsInCopiesThatTogetherStayWithinTheRate) {
  v1::LoadCommand command = shell(R"(printf 1 >>"$0")");
  command.set_rate(10);
  {
    const LoadGenerator load(command, 39);
    eventually([&] { return number_in_file() >= 111; });
  }
  EXPECT_EQ(number_in_file(), 111);
}

TEST_F(LoadCommand, CanWriteMuchAndTellsHowItEnded) {
  LoadGenerator load(shell("seq 100000; echo refused >&2; exit 7"));
  ASSERT_TRUE(eventually([&] { return !load.early_end().empty(); }));
  EXPECT_EQ(load.early_end(), "exit code 7: refused");
}

}  // namespace
}  // namespace chokepoint::controller
