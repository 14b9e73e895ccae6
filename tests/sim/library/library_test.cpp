// Every scenario that ships with the program meets what it expects, in every variant; what it calls
// predicted can fail; and all of it is the same each time.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "analysis/judge/objectives.h"
#include "tests/paths.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

namespace fs = std::filesystem;

const fs::path kLibrary = source_path("scenarios/library");
const fs::path kMay2026 = kLibrary / "incidents" / "coinbase-use1-az4-2026.yaml";

std::vector<fs::path> all_files() {
  std::vector<fs::path> files;
  for (const auto& entry : fs::recursive_directory_iterator(kLibrary)) {
    if (entry.is_regular_file() && entry.path().parent_path() != kLibrary) {
      files.push_back(entry.path());
    }
  }
  std::sort(files.begin(), files.end());
  return files;
}

LoadResult loaded(const fs::path& file, const Selection& selection) {
  LoadResult result = load_scenario(file, selection);
  EXPECT_TRUE(result.errors.empty()) << format_errors(result.errors);
  return result;
}

// The base ("") and the variants of a file.
std::vector<std::string> designs_of(const fs::path& file) {
  std::vector<std::string> designs = {""};
  for (const std::string& variant : loaded(file, {}).variants) designs.push_back(variant);
  return designs;
}

TEST(Library, EveryDesignMeetsWhatItExpects) {
  for (const fs::path& file : all_files()) {
    const std::vector<std::string> designs = designs_of(file);
    std::vector<Job> jobs;
    for (const std::string& design : designs) {
      jobs.push_back({.scenario = loaded(file, {.variant = design}).scenario, .options = {}});
    }
    auto records = run_forked(jobs, 2);
    for (std::size_t index = 0; index < designs.size(); ++index) {
      ASSERT_TRUE(records[index]) << records[index].error().message;
      judge_objectives(jobs[index].scenario, *records[index]);
      for (const v1::Verdict& verdict : records[index]->verdicts()) {
        EXPECT_TRUE(verdict.met()) << file << " " << designs[index] << " " << verdict.name() << ": "
                                   << verdict.expected() << ", seen " << verdict.observed();
      }
    }
  }
}

// What is known is given, so a replay needs no lucky seed.
TEST(Library, ReplaysMeetWhatTheyExpectWithOtherSeeds) {
  for (const fs::path& file :
       {kMay2026, kLibrary / "incidents" / "cloudflare-feature-file-2025.yaml"}) {
    const v1::Scenario scenario = loaded(file, {}).scenario;
    std::vector<Job> jobs;
    for (std::uint64_t seed = 2; seed <= 6; ++seed) {
      jobs.push_back({.scenario = scenario, .options = {.seed = seed}});
    }
    for (const auto& record : run_forked(jobs, 2)) {
      ASSERT_TRUE(record) << record.error().message;
      EXPECT_EQ(record->outcome(), v1::OUTCOME_MET) << file << ", seed " << record->seed();
    }
  }
}

// A prediction that is met whatever the mechanism under it does is no prediction: each names
// changes that must make it fail.
TEST(Library, EveryPredictionIsMissedWhenItsMechanismIsChanged) {
  struct Trial {
    std::string file, design, expectation, change;
    std::size_t job;
  };
  std::vector<Trial> trials;
  std::vector<Job> jobs;
  for (const fs::path& file : all_files()) {
    std::set<std::string> seen;  // a variant has the predictions of its base, too
    for (const std::string& design : designs_of(file)) {
      const v1::Scenario scenario = loaded(file, {.variant = design}).scenario;
      std::map<std::string, std::size_t> tried;  // by change: several predictions may name one
      for (const auto& [name, expectation] : scenario.expect()) {
        if (!seen.insert(name + expectation.SerializeAsString()).second) continue;
        const bool is_incident = file.parent_path().filename() == "incidents";
        const bool needs_changes = is_incident && expectation.basis() == v1::BASIS_PREDICTED;
        EXPECT_TRUE(!needs_changes || expectation.falsified_by_size() > 0) << file << " " << name;
        for (const std::string& change : expectation.falsified_by()) {
          const auto [job, is_new] = tried.try_emplace(change, jobs.size());
          trials.push_back({file.filename(), design, name, change, job->second});
          if (!is_new) continue;
          jobs.push_back(
              {.scenario = loaded(file, {.variant = design, .overrides = {change}}).scenario,
               .options = {}});
        }
      }
    }
  }
  ASSERT_FALSE(trials.empty());
  const auto records = run_forked(jobs, 2);
  for (const Trial& trial : trials) {
    const auto& record = records[trial.job];
    ASSERT_TRUE(record) << record.error().message;
    EXPECT_FALSE(verdict(*record, trial.expectation).met())
        << trial.file << " " << trial.design << ": " << trial.expectation << " is met in spite of "
        << trial.change;
  }
}

std::vector<std::string> bytes_of(const std::vector<Job>& jobs, unsigned workers) {
  std::vector<std::string> bytes;
  for (const auto& record : run_forked(jobs, workers)) {
    EXPECT_TRUE(record);
    bytes.push_back(record ? record->SerializeAsString() : "");
  }
  return bytes;
}

TEST(Library, TheSameSeedGivesTheSameBytesOnAnyNumberOfWorkers) {
  for (const fs::path& file : all_files()) {
    const Job job{.scenario = loaded(file, {}).scenario, .options = {.seed = 5}};
    const std::vector<std::string> bytes = bytes_of({job, job, job}, 1);

    EXPECT_EQ(bytes[0], bytes[1]) << file;
    EXPECT_EQ(bytes, bytes_of({job, job, job}, 3)) << file;
  }
}

TEST(Library, AnotherSeedGivesAnotherRun) {
  const v1::Scenario scenario = loaded(kMay2026, {}).scenario;
  const auto records = run_forked({{.scenario = scenario, .options = {.seed = 1}},
                                   {.scenario = scenario, .options = {.seed = 2}}},
                                  2);

  EXPECT_NE(records[0]->fingerprint(), records[1]->fingerprint());
}

// Common luck: what no variant touches, here which racks of the hall trip and when, is the same in
// all.
TEST(Library, VariantsShareTheirLuck) {
  const auto racks_of = [](const v1::RunRecord& record) {
    std::vector<std::pair<double, std::string>> racks;
    for (const v1::Injection& injection : record.injections()) {
      const bool is_rack = injection.target().find("/rack-") != std::string::npos;
      if (!is_rack || injection.is_reverted()) continue;
      racks.emplace_back(injection.at_s(), injection.target());
    }
    return racks;
  };
  const auto records = run_forked(
      {{.scenario = loaded(kMay2026, {}).scenario, .options = {}},
       {.scenario = loaded(kMay2026, {.variant = "three-zones"}).scenario, .options = {}}},
      2);

  const auto base = racks_of(*records[0]);
  const auto variant = racks_of(*records[1]);
  ASSERT_FALSE(base.empty());
  ASSERT_EQ(base.size(), variant.size());
  for (std::size_t index = 0; index < base.size(); ++index) {
    EXPECT_EQ(base[index].second, variant[index].second);
    EXPECT_NEAR(base[index].first, variant[index].first,
                1e-6);  // the air is integrated in other steps
  }
}

// Pinned: a change of these is a change of what the simulator predicts, and belongs in the
// changelog.
TEST(Library, TheEventStreamOfMay2026IsTheOneThatWasReviewed) {
  const auto records = run_forked(
      {{.scenario = loaded(kMay2026, {}).scenario, .options = {}},
       {.scenario = loaded(kMay2026, {.variant = "all-remedies"}).scenario, .options = {}}},
      2);

  EXPECT_EQ(records[0]->fingerprint(), "d8bf9ddce365f84a");
  EXPECT_EQ(records[1]->fingerprint(), "c2b879d3c17bc485");
}

TEST(Library, ARunThatDiesIsReportedAndSparesTheOthers) {
  v1::Scenario broken = loaded(kMay2026, {}).scenario;
  (*broken.mutable_capabilities())["trade"].add_needs()->set_name("nowhere");
  const auto records = run_forked({{.scenario = broken, .options = {.seed = 9}},
                                   {.scenario = loaded(kMay2026, {}).scenario, .options = {}}},
                                  2);

  ASSERT_FALSE(records[0]);
  EXPECT_NE(records[0].error().message.find("seed 9"), std::string::npos);
  EXPECT_TRUE(records[1]);
}

}  // namespace
}  // namespace chokepoint::sim
