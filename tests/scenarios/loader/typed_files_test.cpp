// Files as people type them: printed quantities, prices with a period, merge keys and block titles.
#include <gmock/gmock.h>

#include <string>

#include "scenarios/loader/load_bad_days.h"
#include "scenarios/loader/new_variant.h"
#include "tests/scenarios/loader/scenario_text.h"

namespace chokepoint {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

std::string with_components(const std::string& lines) {
  return "scenario: shop\ncapabilities: {buy: web}\ncomponents:\n" + lines;
}

double yearly_price_of(const std::string& price) {
  const v1::Scenario scenario = loaded(with_components("  web:\n    price: " + price + "\n"));
  return scenario.components().at("web").price().per_year();
}

std::string errors_of_day(const std::string& every, const std::string& phases) {
  v1::BadDays days;
  return format_errors(load_bad_days(
      "bad_days: ours\ndays:\n  - name: one\n    every: " + every + "\n    phases: " + phases,
      "days.yaml", days));
}

TEST(TypedFiles, StorePricesPerYear) {
  EXPECT_EQ(yearly_price_of("8000USD/month"), 96000);
  EXPECT_EQ(yearly_price_of("$8k per month"), 96000);
  EXPECT_EQ(yearly_price_of("100,000 USD a year"), 100000);
  EXPECT_EQ(yearly_price_of("1 EUR/h"), 8766);
  EXPECT_THAT(errors_of(shop(), {.overrides = {"capabilities.buy.value=2USD/month"}}),
              HasSubstr("only a 'price'"));
}

TEST(TypedFiles, GiveBothEndsOfARangeThePeriodOfItsPrice) {
  for (const std::string range : {"5,000..8,000 USD/month", "$5k to $8k a month"}) {
    const v1::Scenario scenario = loaded(with_components("  web:\n    price: " + range + "\n"));
    ASSERT_EQ(scenario.ranges_size(), 1);
    EXPECT_EQ(scenario.ranges(0).least(), 60000);
    EXPECT_EQ(scenario.ranges(0).most(), 96000);
  }
}

TEST(TypedFiles, GiveABareLowerEndTheUnitThatFits) {
  for (const std::string range : {"5..10k/s", "5k..10k/s", "5000..10k/s", "5,000..10k/s",
                                  "between 5 and 10 thousand a second"}) {
    const v1::Scenario scenario = loaded(with_components("  web:\n    capacity: " + range + "\n"));
    ASSERT_EQ(scenario.ranges_size(), 1);
    EXPECT_EQ(scenario.ranges(0).least(), 5000) << range;
  }
}

TEST(TypedFiles, TakePrintedQuantitiesInChanges) {
  const v1::Scenario scenario =
      loaded(shop(), {.overrides = {"components.db.price=100,000 USD",
                                    "components.db.startup=1 min 30 s..2 min"}});
  EXPECT_EQ(scenario.components().at("db").price().per_year(), 100000);
  EXPECT_EQ(scenario.components().at("db").startup().from(), 90);
}

TEST(TypedFiles, RefuseANumberThatBracesSplit) {
  const LoadResult result =
      load_scenario_text(with_components("  web: {price: 1,100,000 USD, replicas: 2}\n"), "a", {});
  ASSERT_EQ(result.errors.size(), 1U) << format_errors(result.errors);
  EXPECT_THAT(format_errors(result.errors),
              AllOf(StartsWith("a:4:16:"), HasSubstr("put it in quotes: \"1,100,000 USD\"")));
  EXPECT_THAT(errors_of(with_components("  web: {threads: 1,000}\n")), HasSubstr("in quotes"));
  EXPECT_THAT(errors_of(with_components("  web: {price: $1,500}\n")), HasSubstr("in quotes"));
  EXPECT_EQ(loaded(with_components("  web: {threads: 1,replicas: 2}\n")).components_size(), 1);
}

TEST(TypedFiles, RefuseAnIntervalThatIsShorterThanItsDay) {
  EXPECT_THAT(errors_of_day("6m", "[{down: any zone, for: 2h}]"),
              AllOf(StartsWith("days.yaml:4:12:"), HasSubstr("write 6mo")));
  EXPECT_THAT(errors_of_day("1h", "[{at: 50min, down: any zone, for: 20min}]"),
              HasSubstr("this day lasts 1 h 10 min"));
  EXPECT_THAT(errors_of_day("3m", "[{destroyed: any database}]"), HasSubstr("write 3mo"));
  EXPECT_EQ(errors_of_day("6mo", "[{down: any zone, for: 2h}]"), "");
  EXPECT_THAT(errors_of_day("1/y", "[{down: any zone}]"), HasSubstr("time between two: 1y"));
}

TEST(TypedFiles, RefuseAnIntervalThatIsShorterThanItsFault) {
  const auto with_fault = [](const std::string& times) {
    return shop("faults: {crash: {down: web, " + times + "}}\n");
  };
  EXPECT_THAT(errors_of(with_fault("every: 6m, for: 5min..4h")), HasSubstr("write 6mo"));
  EXPECT_THAT(errors_of(with_fault("every: 1y, for: 2h"), {.overrides = {"faults.crash.every=6m"}}),
              HasSubstr("write 6mo"));
  for (const char* times :
       {"every: 1h, for: 1h", "every: 5min, for: 10min", "every: 30d, for: at least 1h"}) {
    loaded(with_fault(times));
  }
  EXPECT_THAT(format_remarks(load_scenario_text(with_fault("every: 6m"), "test.yaml", {}).ignored),
              HasSubstr("write 6mo for months"));
}

TEST(TypedFiles, HaveTitlesOfOneLine) {
  EXPECT_EQ(loaded(shop("title: >\n  A power\n  cut\n")).title(), "A power cut");
  EXPECT_EQ(loaded(shop("title: |\n  A power\n  cut\n")).title(), "A power cut");
  EXPECT_EQ(loaded(shop("about: |\n  One.\n  Two.\n")).about(), "One.\nTwo.");
}

TEST(MergeKeys, PreferWrittenKeysAndThenTheEarlierMapping) {
  const v1::Scenario scenario = loaded(with_components(R"(  a: &a {replicas: 2, threads: 3}
  b: &b {<<: &inline {capacity: 5/s}, replicas: 7, threads: 9}
  c: *inline
  web:
    threads: 4
    <<: [*a, *b]
)"));
  const v1::Component& web = scenario.components().at("web");
  EXPECT_EQ(web.threads(), 4U);
  EXPECT_EQ(web.replicas().most(), 2U);
  EXPECT_EQ(web.capacity(), 5);
}

TEST(MergeKeys, ShowAMistakeOnceWhereItIsWritten) {
  EXPECT_THAT(errors_of(with_components("  a: &a {threads: x}\n  web: {<<: *a}\n")),
              AllOf(StartsWith("test.yaml:4:19:"), Not(HasSubstr("test.yaml:5"))));
  EXPECT_THAT(errors_of(with_components("  web: {<<: a}\n")),
              AllOf(StartsWith("test.yaml:4:9:"), HasSubstr("takes a mapping")));
  EXPECT_THAT(errors_of(with_components("  a: &a {}\n  web: {<<: *a, <<: *a}\n")),
              HasSubstr("duplicate key '<<'"));
}

TEST(MergeKeys, CountAgainstTheLimitOnAliases) {
  std::string text = "k0: &k0 {x: 1}\n";
  for (int level = 1; level < 25; ++level) {
    const std::string before = "*k" + std::to_string(level - 1);
    const std::string name = "k" + std::to_string(level);
    text += name + ": &" + name + " {<<: [" + before + ", " + before + "]}\n";
  }
  EXPECT_THAT(errors_of(text), HasSubstr("aliases expand to more than"));
}

TEST(MergeKeys, SurviveANewOrReplacedVariant) {
  const std::string base = with_components("  a: &a {threads: 3}\n  web:\n    <<: *a\n");
  const std::string text =
      base + "variants:\n  v:\n    components:\n      web:\n        threads: 5\n        <<: *a\n";
  for (const std::string name : {"v", "w"}) {
    const Result<std::string> after =
        with_variant(text, {.name = name, .of = "v", .changes = {"components.web.replicas=2"}});
    ASSERT_TRUE(after) << after.error().message;
    EXPECT_THAT(*after, StartsWith(base));
    EXPECT_EQ(loaded(*after, {.variant = name}).components().at("web").threads(), 5U);
  }
  EXPECT_FALSE(with_variant(base + "variants: {<<: {v: {horizon: 1h}}}\n",
                            {.name = "w", .changes = {"horizon=2h"}}));
}

}  // namespace
}  // namespace chokepoint
