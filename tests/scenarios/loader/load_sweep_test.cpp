#include "scenarios/loader/load_sweep.h"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

#include "scenarios/loader/sweep_points.h"
#include "tests/scenarios/loader/scenario_text.h"

namespace chokepoint {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

class LoadSweep : public ::testing::Test {
 protected:
  LoadSweep() {
    std::filesystem::create_directories(folder_);
    write("shop.yaml", shop("faults: {crash: {at: 1min, for: 1min, down: web}}\n"
                            "variants: {small: {components: {db: {replicas: 3}}}}\n"));
  }
  ~LoadSweep() override { std::filesystem::remove_all(folder_); }

  void write(const std::string& name, const std::string& text) const {
    std::ofstream(folder_ / name) << text;
  }
  LoadedSweep load(const std::string& more, const std::string& runs = "runs: 10\n") const {
    write("s.yaml", "sweep: shops\nscenario: shop.yaml\n" + runs + more);
    return load_sweep(folder_ / "s.yaml");
  }
  LoadedSweep sound(const std::string& more) const {
    LoadedSweep loaded = load(more);
    EXPECT_TRUE(loaded.errors.empty()) << format_errors(loaded.errors);
    return loaded;
  }
  std::string refusal_of(const std::string& more, const std::string& runs = "runs: 10\n") const {
    const LoadedSweep loaded = load(more, runs);
    EXPECT_FALSE(loaded.errors.empty()) << more;
    return format_errors(loaded.errors);
  }

  const std::filesystem::path folder_ =
      std::filesystem::path(testing::TempDir()) /
      testing::UnitTest::GetInstance()->current_test_info()->name();
};

TEST_F(LoadSweep, TakesPrintedQuantitiesAndListsWithoutSpaces) {
  sound(
      "vary: {n: {set: components.web.replicas, values: [2,4,100]},\n"
      "       t: {set: faults.crash.for, values: [1s,2s,1 min 30 s]}}\n");
  const LoadedSweep loaded =
      sound("draw: {p: {set: components.db.price, range: '1,000..2,000 USD/month'}}\n");
  EXPECT_EQ(value_at(loaded.sweep.draw().at("p"), 0), "12kUSD");
}

TEST_F(LoadSweep, RefusesANumberThatItsListSplits) {
  for (const std::string value : {"1,000", "1,500 USD", "$1,500", "1,5 s"}) {
    EXPECT_THAT(refusal_of("vary: {n: {set: components.web.threads, values: [" + value + "]}}\n"),
                HasSubstr("put it in quotes: \"" + value + "\""));
  }
}

TEST_F(LoadSweep, TakesValuesThatNeedQuotes) {
  const LoadedSweep loaded = sound(R"(vary: {text: {set: about, values: ["@x", "a: b"]}})");

  EXPECT_EQ(count_points(loaded.sweep), count_points(sound("").sweep) * 2);
}

TEST_F(LoadSweep, ReadsUtf16) {
  std::string bytes = "\xFF\xFE";
  for (const char c : shop()) bytes += {c, '\0'};
  write("shop.yaml", bytes);

  EXPECT_EQ(sound("").scenario_text, shop());
}

TEST_F(LoadSweep, AsksForOutagesUnlessItIsToldWhatElse) {
  const LoadedSweep loaded = sound("");
  ASSERT_EQ(loaded.sweep.measures_size(), 1);
  EXPECT_EQ(loaded.sweep.measures().at("buy-outage").measure(), "outage");
  EXPECT_EQ(loaded.sweep.seed(), 1U);
  EXPECT_EQ(count_points(loaded.sweep), 1U);
}

TEST_F(LoadSweep, CountsDesignsTimesValuesTimesSeeds) {
  const LoadedSweep loaded = sound(
      "variants: [small, base]\nshard_runs: 7\n"
      "vary:\n  members: {set: components.db.replicas, values: [3, 5, 7]}\n"
      "  at: {set: faults.crash.at, values: 2min}\n");
  EXPECT_EQ(count_points(loaded.sweep), 6U);
  EXPECT_EQ(count_runs(loaded.sweep), 60U);
  EXPECT_EQ(count_shards(loaded.sweep), 9U);
  EXPECT_EQ(point_of(loaded.sweep, 0).variant, "small");
  const SweepPoint last = point_of(loaded.sweep, 5);
  EXPECT_EQ(last.variant, "");
  EXPECT_THAT(last.values, ElementsAre("2min", "7"));
  EXPECT_THAT(changes_of(loaded.sweep, last, [](const std::string&) { return 0.5; }),
              ElementsAre("faults.crash.at=2min", "components.db.replicas=7"));
}

TEST_F(LoadSweep, GivesOneValueToAllOfItsPaths) {
  const LoadedSweep loaded =
      sound("draw: {span: {set: [faults.crash.at, faults.crash.for], range: 1min..3min}}\n");
  EXPECT_THAT(
      changes_of(loaded.sweep, point_of(loaded.sweep, 0), [](const std::string&) { return 0.5; }),
      ElementsAre("faults.crash.at=2min", "faults.crash.for=2min"));
}

TEST_F(LoadSweep, OfAChoiceTakesEachOfThemEquallyOften) {
  const LoadedSweep loaded =
      sound("draw: {at: {set: faults.crash.at, one_of: [1min, 2min, 3min]}}\n");
  const v1::DrawnValue& at = loaded.sweep.draw().at("at");
  EXPECT_EQ(value_at(at, 0.33), "1min");
  EXPECT_EQ(value_at(at, 0.34), "2min");
  EXPECT_EQ(value_at(at, 0.999), "3min");
}

TEST_F(LoadSweep, IsTheSameWhereverItStandsAndAnotherWhenItChanges) {
  const std::string digest = sound("").digest;
  EXPECT_EQ(sound("# a remark\n").digest, digest);
  EXPECT_NE(sound("seed: 2\n").digest, digest);
  std::filesystem::create_directory(folder_ / "elsewhere");
  write("elsewhere/s.yaml", "sweep: shops\nscenario: ../shop.yaml\nruns: 10\n");
  EXPECT_EQ(load_sweep(folder_ / "elsewhere/s.yaml").digest, digest);
  write("shop.yaml", shop());
  EXPECT_NE(sound("").digest, digest);
}

TEST_F(LoadSweep, SaysWhereWhatIsWrong) {
  EXPECT_THAT(refusal_of("variants: [base, smal]\n"),
              ::testing::AllOf(HasSubstr("s.yaml:4:18: error: the scenario has no variant 'smal'"),
                               HasSubstr("did you mean 'small'?")));
  EXPECT_THAT(refusal_of("variants: [small, small]\n"), HasSubstr("'small' is listed twice"));
  EXPECT_THAT(refusal_of("vary: {m: {set: components.dbb.replicas, values: [3]}}\n"),
              ::testing::AllOf(HasSubstr("s.yaml:4:17: error:"), HasSubstr("did you mean 'db'?")));
  EXPECT_THAT(refusal_of("vary: {m: {set: components.db.replicas, values: [3, 4s]}}\n"),
              HasSubstr("s.yaml:4:53: error:"));
  EXPECT_THAT(refusal_of("draw: {at: {set: faults.crash.at, range: 1min}}\n"),
              HasSubstr("s.yaml:4:42: error: '1min' has no range"));
  EXPECT_THAT(refusal_of("draw: {at: {set: faults.crash.at}}\n"),
              HasSubstr("the range of this value is missing"));
  EXPECT_THAT(refusal_of("draw: {at: {set: faults.crash.at, range: 1..2}}\n"),
              HasSubstr("faults.crash.at=1: "));
  EXPECT_THAT(refusal_of("set: [faults.crash.at]\n"), HasSubstr("s.yaml:4:7: error:"));
  EXPECT_THAT(refusal_of("measures: {o: {outages: web}}\n"),
              HasSubstr("a component has no 'outages'"));
  EXPECT_THAT(refusal_of("measures: {o: {outage: by}}\n"), HasSubstr("did you mean 'buy'?"));
  EXPECT_THAT(refusal_of("measures: {o: {outage: buy, is: ..3}}\n"),
              HasSubstr("'outage' is a duration, not a plain number"));
}

TEST_F(LoadSweep, RefusesWhatNobodyCouldRun) {
  EXPECT_THAT(refusal_of("", ""), HasSubstr("'runs'"));
  EXPECT_THAT(refusal_of("", "runs: 0\n"), HasSubstr("runs"));
  std::string values;
  for (int i = 1; i <= 400; ++i) values += std::to_string(i) + "s, ";
  EXPECT_THAT(refusal_of("vary:\n  a: {set: faults.crash.at, values: [" + values +
                         "]}\n  b: {set: faults.crash.for, values: [" + values + "]}\n"),
              HasSubstr("more than 100000 points"));
}

TEST_F(LoadSweep, TellsWhatIsWrongWithItsScenario) {
  write("shop.yaml", "scenario: shop\n");
  EXPECT_THAT(refusal_of(""), HasSubstr("shop.yaml:1"));
  std::filesystem::remove(folder_ / "shop.yaml");
  EXPECT_THAT(refusal_of(""),
              ::testing::AllOf(HasSubstr("s.yaml:2:11: error:"), HasSubstr("no such file")));
}

TEST_F(LoadSweep, TakesAPeriodOnlyForAPrice) {
  EXPECT_THAT(refusal_of("draw: {v: {set: capabilities.buy.value, range: 1..2USD/month}}\n"),
              HasSubstr("only a 'price'"));
  sound("draw: {v: {set: components.web.price, range: 1..2USD/month}}\n");
}

}  // namespace
}  // namespace chokepoint
