#include "base/subprocess.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <string>
#include <thread>

#include "base/descriptor.h"
#include "base/interrupts.h"

namespace chokepoint {
namespace {

TEST(Subprocess, GivesInputAndCollectsBothOutputs) {
  const std::string input(1'000'000, 'x');
  const auto run =
      run_subprocess({.words = {"/bin/sh", "-c", "/bin/cat; echo $WORD $PWD >&2; exit 3"},
                      .environment = std::vector<std::string>{"WORD=in"},
                      .folder = "/"},
                     {.input = input});
  ASSERT_TRUE(run);
  EXPECT_EQ(run->output, input);
  EXPECT_EQ(run->errors, "in /\n");
  EXPECT_FALSE(run->has_succeeded);
}

TEST(Subprocess, SaysWhyAProgramDoesNotStart) {
  EXPECT_TRUE(run_subprocess({.words = {"true"}})->has_succeeded);
  EXPECT_EQ(run_subprocess({.words = {"no-such-program"}}).error().code, Code::not_found);
  EXPECT_EQ(run_subprocess({.words = {"/"}, .is_detached = true}).error().message,
            "Permission denied");
  EXPECT_EQ(run_subprocess({.words = {"true"}, .confine = [] { return false; }}).error().message,
            "Operation not permitted");
}

TEST(Subprocess, EndsAProgramAtItsLimits) {
  using End = SubprocessResult::End;
  EXPECT_EQ(run_subprocess({.words = {"yes"}}, {.most_output = 1000})->end, End::too_much_output);
  EXPECT_EQ(
      run_subprocess({.words = {"sleep", "1000"}}, {.time_limit = std::chrono::milliseconds(1)})
          ->end,
      End::timed_out);
}

TEST(Subprocess, MergesErrorsIntoTheOutput) {
  const auto run = run_subprocess({.words = {"sh", "-c", "echo a; echo b >&2; echo c"}},
                                  {.merges_errors = true});
  EXPECT_EQ(run->output, "a\nb\nc\n");
  EXPECT_EQ(run->errors, "");
}

TEST(Subprocess, EndsTheGroupOfADetachedProgram) {
  std::array<int, 2> ends{};
  ASSERT_EQ(::pipe2(ends.data(), O_CLOEXEC), 0);
  const Descriptor reader(ends[0]);
  Descriptor writer(ends[1]);
  ASSERT_TRUE(run_subprocess(
      {.words = {"sh", "-c", "sleep 100 & yes"}, .errors = writer.number(), .is_detached = true},
      {.most_output = 1}));
  writer.reset();
  pollfd closed{reader.number(), 0, 0};
  EXPECT_EQ(::poll(&closed, 1, 30'000), 1);
}

TEST(Subprocess, EndsADetachedProgramAtAHeldInterrupt) {
  const InterruptsHeld held;
  ASSERT_EQ(std::raise(SIGINT), 0);
  EXPECT_EQ(run_subprocess({.words = {"sleep", "100"}, .is_detached = true})->end,
            SubprocessResult::End::interrupted);
  const sigset_t pending = interruptions();
  EXPECT_EQ(::sigwaitinfo(&pending, nullptr), SIGINT);
}

TEST(Subprocess, OnlyADetachedProgramLosesOurDescriptors) {
  const Descriptor inherited(::open("/dev/null", O_RDONLY));
  const std::string path = "/proc/self/fd/" + std::to_string(inherited.number());
  for (const bool is_detached : {false, true}) {
    const auto run = run_subprocess({.words = {"test", "-e", path}, .is_detached = is_detached});
    EXPECT_EQ(run->has_succeeded, !is_detached);
  }
}

TEST(Subprocess, SignalsAProgramWhenTheCallingThreadEnds) {
  pid_t child = 0;
  std::thread([&] {
    child = *start_subprocess({.words = {"sleep", "1000"}, .parent_death_signal = SIGTERM});
  }).join();
  int status = 0;
  ASSERT_EQ(::waitpid(child, &status, 0), child);
  EXPECT_EQ(WTERMSIG(status), SIGTERM);
}

}  // namespace
}  // namespace chokepoint
