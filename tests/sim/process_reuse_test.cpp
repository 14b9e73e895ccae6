// A process that makes several runs gives the records of a process for each.
#include "sim/process_reuse.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <ranges>
#include <set>
#include <string>
#include <vector>

#include "sim/in_children.h"
#include "tests/further.h"
#include "tests/paths.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

// The record of the last job, in a process that has made all of them.
Result<std::string> last_of_reused(const std::vector<Job>& jobs) {
  Result<std::string> last = std::string();
  const auto work = [&](std::size_t /*index*/) {
    reuse_process();
    std::string bytes;
    for (const Job& job : jobs) bytes = run(job.scenario, job.options).SerializeAsString();
    return bytes;
  };
  in_children(1, 1, work, [&](std::size_t /*index*/, Result<std::string> bytes) {
    last = std::move(bytes);
    return true;
  });
  return last;
}

// The cases cover every feature, so each is also taken apart, with its actors still waiting.
TEST(ReusedProcess, GivesTheBytesOfANewOneInEveryCase) {
  int reused = 0;
  const int stride = usual_or_further(4, 1);
  const std::filesystem::directory_iterator cases(source_path("tests/sim/cases"));
  for (const auto& file : std::set(begin(cases), end(cases)) | std::views::stride(stride)) {
    const Job job{load_scenario(file.path()).scenario, {.seed = 2}};
    const Job abandoned{job.scenario, {.seed = 1, .stop = {.most_work = .02}}};
    const Result<std::string> bytes = last_of_reused({abandoned, job});
    if (!bytes) {
      EXPECT_EQ(bytes.error().message, "needs a process of its own") << file.path();
      continue;
    }
    ++reused;
    EXPECT_TRUE(*bytes == run_forked({job}, 1).front()->SerializeAsString()) << file.path();
  }
  EXPECT_GT(reused, 250 / stride);
}

TEST(ReusedProcess, EndsAtOtherPlacesAndAtACopyOfData) {
  const auto job = [](const std::string& places, const std::string& data) {
    return Job{load("scenario: s\nhorizon: 1h\nplaces: [" + places +
                    "]\ncomponents: {db: {in: [a, b], replicas: 2..2" + data +
                    "}}\nfaults: {lost: {at: 1min, down: a}}"),
               {}};
  };
  EXPECT_TRUE(last_of_reused({job("a, b", ""), job("a, b", "")}));
  EXPECT_FALSE(last_of_reused({job("a, b", ""), job("a, b, c", "")}));
  EXPECT_FALSE(last_of_reused({job("a, b", ", data: 1GB")}));
}

}  // namespace
}  // namespace chokepoint::sim
