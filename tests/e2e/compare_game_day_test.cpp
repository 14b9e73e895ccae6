#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chokepoint/v1/comparison.pb.h"
#include "tests/cli/temporary_folder.h"
#include "tests/e2e/process.h"
#include "tests/e2e/staged_days.h"
#include "tests/printed_result.h"

namespace chokepoint::e2e {
namespace {

using ::testing::HasSubstr;

class CompareWithAGameDay : public ::testing::Test {
 protected:
  std::string path(const char* name) { return folder_ / name; }

  Outcome plan() {
    return chokepoint({"gameday", "plan", zone_loss(), "--deployment", exchange(), "--seeds", "4",
                       "--out", path("plan.json")});
  }

  cli::testing::TemporaryFolder folder_;
};

TEST_F(CompareWithAGameDay, EndsWithNothingWhenItWasInside) {
  ASSERT_EQ(plan().exit, 0);
  stage({.scenario = zone_loss(), .seed = 3, .resolution = 1}, path("day"));

  const Outcome outcome = chokepoint({"compare", path("plan.json"), path("day"), "--details"});

  EXPECT_EQ(outcome.exit, 0) << outcome.out << outcome.err;
  EXPECT_THAT(outcome.out, HasSubstr("Prediction compared with observation (4 runs"));
  EXPECT_THAT(outcome.out, HasSubstr("inside the prediction"));
  EXPECT_THAT(outcome.out, HasSubstr("book, member "));
  EXPECT_THAT(outcome.out, HasSubstr("at most this much of the score of trade"));
}

TEST_F(CompareWithAGameDay, EndsWithOneAndSaysWhereTheModelWasWrong) {
  ASSERT_EQ(plan().exit, 0);
  stage({.scenario = zone_loss(), .truth = {"components.book.startup=12s"}}, path("day"));

  const Outcome outcome = chokepoint({"compare", path("plan.json"), path("day"), "--details"});

  EXPECT_EQ(outcome.exit, 1) << outcome.out << outcome.err;
  EXPECT_THAT(outcome.out, HasSubstr("outside the prediction: trade"));
}

TEST_F(CompareWithAGameDay, TakesASimulatedRunForAPrediction) {
  chokepoint({"run", zone_loss(), "--seed", "3", "--out", path("run")});
  stage({.scenario = zone_loss(), .seed = 3}, path("day"));

  EXPECT_EQ(chokepoint({"compare", path("run"), path("day")}).exit, 0);
  EXPECT_EQ(
      chokepoint({"compare", path("run") + "/record.json", path("day") + "/record.json"}).exit, 0);
}

TEST_F(CompareWithAGameDay, PrintsTheComparisonWithJson) {
  chokepoint({"run", zone_loss(), "--seed", "3", "--out", path("run")});
  stage({.scenario = zone_loss(), .seed = 3}, path("day"));

  const Outcome outcome = chokepoint({"compare", path("run"), path("day"), "--json"});

  v1::Comparison comparison;
  ASSERT_TRUE(parse_printed(outcome.out, &comparison).ok());
  EXPECT_EQ(comparison.game_day(), "gd-1");
  EXPECT_TRUE(comparison.is_inside());
  EXPECT_EQ(comparison.capabilities_size(), 2);
}

TEST_F(CompareWithAGameDay, ShowsWhatThereIsOfAnAbortedOneAndSaysSo) {
  chokepoint({"run", zone_loss(), "--seed", "3", "--out", path("run")});
  stage({.scenario = zone_loss(), .seed = 3}, path("day"));
  std::string record = cli::testing::content_of(path("day") + "/record.json");
  record.replace(record.find("OUTCOME_MET"), 11, "OUTCOME_ABORTED");
  cli::testing::write_text(path("day") + "/record.json", record);

  const Outcome outcome = chokepoint({"compare", path("run"), path("day"), "--details"});

  EXPECT_EQ(outcome.exit, 3) << outcome.err;
  EXPECT_THAT(outcome.out, HasSubstr("did not run to its end"));
  EXPECT_THAT(outcome.out, HasSubstr("recovery_time"));
}

TEST_F(CompareWithAGameDay, RefusesTwoThatDoNotBelongTogether) {
  chokepoint({"run", zone_loss(), "--out", path("run")});
  chokepoint({"run", zone_loss(), "--variant", "balanced", "--out", path("balanced")});
  chokepoint({"run", zone_loss(), "--set", "horizon=80s", "--out", path("shorter")});
  stage({.scenario = zone_loss()}, path("day"));
  const auto refused = [&](const std::string& predicted, const std::string& day, const char* text) {
    const Outcome outcome = chokepoint({"compare", predicted, day});
    EXPECT_EQ(outcome.exit, 2) << text;
    EXPECT_EQ(outcome.out, "") << text;
    EXPECT_THAT(outcome.err, HasSubstr(text));
  };
  refused(path("balanced"), path("day"), "not the same variant: predicted balanced");
  refused(path("shorter"), path("day"), "not the same changes by --set: predicted horizon=80s");
  refused(path("run"), path("run"), "is no game day's");
  refused(path("day"), path("day"), "is the record of a game day, not a prediction");
  refused(zone_loss(), path("day"), "must be a plan or a record");
  refused(path("nowhere"), path("day"), "nowhere");
  refused(path("run"), path("nowhere"), "nowhere");
}

}  // namespace
}  // namespace chokepoint::e2e
