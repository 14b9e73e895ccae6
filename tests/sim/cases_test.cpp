// Small scenarios that once got a wrong answer, or could. Each file says what is right.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <ranges>
#include <vector>

#include "analysis/judge/objectives.h"
#include "tests/further.h"
#include "tests/paths.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

namespace fs = std::filesystem;

std::vector<fs::path> files() {
  std::vector<fs::path> found;
  for (const auto& entry : fs::directory_iterator(source_path("tests/sim/cases"))) {
    found.push_back(entry.path());
  }
  std::ranges::sort(found);
  return found;
}

std::vector<Result<v1::RunRecord>> run_all(const RunOptions& options, int stride = 1) {
  std::vector<Job> jobs;
  for (const fs::path& file : files() | std::views::stride(stride)) {
    const LoadResult loaded = load_scenario(file);
    EXPECT_TRUE(loaded.errors.empty()) << format_errors(loaded.errors);
    jobs.push_back({.scenario = loaded.scenario, .options = options});
  }
  std::vector<Result<v1::RunRecord>> records = run_forked(jobs, 2);
  for (std::size_t index = 0; index < jobs.size(); ++index) {
    if (records[index]) judge_objectives(jobs[index].scenario, *records[index]);
  }
  return records;
}

void expect_all_met(const std::vector<Result<v1::RunRecord>>& records) {
  for (const auto& record : records) {
    ASSERT_TRUE(record) << record.error().message;
    EXPECT_FALSE(record->verdicts().empty()) << record->scenario();
    for (const v1::Verdict& verdict : record->verdicts()) {
      EXPECT_TRUE(verdict.met()) << record->scenario() << " " << verdict.name() << ": expected "
                                 << verdict.expected() << ", seen " << verdict.observed();
    }
  }
}

TEST(Cases, EachGetsTheRightAnswer) { expect_all_met(run_all({})); }

TEST(Cases, EachGetsTheRightAnswerWithAnotherSeed) { expect_all_met(run_all({.seed = 7})); }

// Updates that nobody needs change nothing, to the byte: states follow from effects and dates.
TEST(Cases, NeedlessUpdatesChangeNothing) {
  const int stride = usual_or_further(4, 1);
  const auto usual = run_all({}, stride);
  const auto updated = run_all({.update_every = 7.3}, stride);
  ASSERT_EQ(usual.size(), updated.size());
  for (std::size_t index = 0; index < usual.size(); ++index) {
    ASSERT_TRUE(usual[index] && updated[index]);
    EXPECT_EQ(usual[index]->SerializeAsString(), updated[index]->SerializeAsString())
        << usual[index]->scenario();
  }
}

}  // namespace
}  // namespace chokepoint::sim
