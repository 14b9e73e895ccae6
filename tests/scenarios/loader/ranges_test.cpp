// Ranges that a scenario states, and the plausible ranges of the schema.
#include <gmock/gmock.h>

#include <set>

#include "scenarios/loader/digest.h"
#include "scenarios/loader/explain.h"
#include "scenarios/loader/read_scalar.h"
#include "scenarios/loader/rules.h"
#include "scenarios/loader/stated_ranges.h"
#include "scenarios/loader/value_paths.h"
#include "tests/scenarios/loader/scenario_text.h"

namespace chokepoint {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

std::string with_web(const std::string& fields, const std::string& more = "") {
  return "scenario: shop\ncapabilities: {buy: web, look: db}\ncomponents:\n  db: {}\n  web: "
         "{needs: db, " +
         fields + "}\n" + more;
}

std::vector<std::string> ranges_of(const v1::Scenario& scenario) {
  std::vector<std::string> texts;
  for (const v1::ValueRange& range : scenario.ranges())
    texts.push_back(range.path() + ": " + format_range(scenario, range));
  return texts;
}

v1::Scenario at_end(const v1::Scenario& scenario, double share) {
  return at_shares(scenario, std::vector(static_cast<std::size_t>(scenario.ranges_size()), share));
}

TEST(Ranges, EachFormGivesItsEndsAndAValueForPlainRuns) {
  const struct {
    const char* written;
    double least;
    double usual;
    double most;
  } forms[] = {{"2s..4s", 2, 3, 4},         {"between 2s and 4s", 2, 3, 4},
               {"1s..100s", 1, 10, 100},    {"2s..", 2, 2, 2000},
               {"at least 2s", 2, 2, 2000}, {"..30s", .03, 30, 30},
               {"at most 30s", .03, 30, 30}};
  for (const auto& form : forms) {
    SCOPED_TRACE(form.written);
    const v1::Scenario scenario = loaded(with_web(std::string("timeout: ") + form.written));
    const char* path = "components.web.timeout";

    ASSERT_EQ(scenario.ranges_size(), 1);
    EXPECT_EQ(scenario.ranges(0).path(), path);
    EXPECT_DOUBLE_EQ(number_at(scenario, path).value_or(-1), form.usual);
    EXPECT_DOUBLE_EQ(number_at(at_end(scenario, 0), path).value_or(-1), form.least);
    EXPECT_DOUBLE_EQ(number_at(at_end(scenario, 1), path).value_or(-1), form.most);
  }
}

TEST(Ranges, AreReadAsPeopleTypeThem) {
  const auto design = [](const std::string& range, const std::string& counts) {
    return with_web("timeout: " + range + ", startup: " + range + ", replicas: " + counts,
                    "expect: {short: {outage: buy, is: " + range + "}}\n");
  };
  const v1::Scenario usual = loaded(design("1s..30s", "3..12"));
  ASSERT_THAT(ranges_of(usual), ElementsAre("components.web.timeout: 1s..30s"));
  ASSERT_EQ(usual.components().at("web").startup().to(), 30);
  ASSERT_EQ(usual.components().at("web").replicas().most(), 12);

  for (const std::string between :
       {"-", " - ", "\u2013", " \u2013 ", "\u2014", " to ", "...", "\u2026", " .. ", ".."}) {
    for (const std::string least : {"1s", "1", "from 1s", "1000e-3s"}) {
      const std::string range = least + between + "30s";
      const v1::Scenario typed = loaded(design(range, "3" + between + "12"));
      EXPECT_EQ(digest_of(typed), digest_of(usual)) << range;
      EXPECT_EQ(typed.expect().at("short").is().least().value(), 1) << range;
      EXPECT_EQ(typed.expect().at("short").is().most().value(), 30) << range;
      EXPECT_EQ(ranges_of(loaded(shop(), {.overrides = {"components.web.timeout=" + range}})),
                ranges_of(usual));
    }
  }
}

TEST(Ranges, MinusSignsAndDatesKeepTheirMeaning) {
  const auto trips_at = [](const std::string& text) {
    const v1::Scenario scenario =
        loaded(with_web("in: 1-2",
                        "places: {1-2: {cooling: {normal: -30degC, restart_below: -20degC, "
                        "heating: 1degC/min, trip: " +
                            text + "}}}\n"));
    const v1::DrawnTemperature& trip = scenario.places().at("1-2").cooling().trip();
    return std::pair(trip.from(), trip.to());
  };
  EXPECT_EQ(trips_at("-5degC"), std::pair(-5., -5.));
  EXPECT_EQ(trips_at("-10-5degC"), std::pair(-10., 5.));
  EXPECT_EQ(trips_at("-10degC--5degC"), std::pair(-10., -5.));
  EXPECT_EQ(trips_at("-10 to -5degC"), std::pair(-10., -5.));
  EXPECT_EQ(loaded(with_web("takes: 1e-3s")).components().at("web").takes().to(), .001);

  const auto fault_at = [](const std::string& time) {
    return with_web("", "horizon: 1d\nfaults: {f: {down: db, at: " + time + "}}\n");
  };
  const v1::Scenario in_zone = loaded(fault_at("2026-01-01T03:00:00-05:00"));
  EXPECT_EQ(in_zone.faults().at("f").at(), 8 * 3600);
  EXPECT_THAT(in_zone.ranges(), IsEmpty());
  EXPECT_THAT(ranges_of(loaded(fault_at("08:00 to 09:00"))), ElementsAre("faults.f.at: 8h..9h"));
  EXPECT_THAT(errors_of(fault_at("08:00-09:00")), HasSubstr("write 08:00..09:00"));
}

TEST(Ranges, MayEndAtNever) {
  const char* path = "components.web.needs.db.leaves_after";
  const auto with = [&](const std::string& value) {
    return loaded(shop(), {.overrides = {path + ("=" + value)}});
  };

  EXPECT_EQ(number_at(with("0s..never"), path), 0);
  EXPECT_EQ(number_at(at_end(with("0s..never"), 1), path), kNeverSeconds);
  EXPECT_EQ(number_at(with("never"), path), kNeverSeconds);
  EXPECT_THAT(with("never").ranges(), IsEmpty());
}

TEST(Ranges, ALimitWithoutAnUpperEndIsAbsentInPlainRuns) {
  const v1::Scenario scenario = loaded(with_web("capacity: at least 100/s"));

  EXPECT_FALSE(scenario.components().at("web").has_capacity());
  EXPECT_EQ(at_end(scenario, 0).components().at("web").capacity(), 100);
  EXPECT_EQ(worse_share(scenario.ranges(0)), 0);
}

TEST(Ranges, StandInAllPartsOfADesign) {
  const v1::Scenario scenario = loaded(R"(scenario: shop
places: {eu/a: {racks: 4..8}}
types: {worker: {threads: 10..20}, unused: {threads: 1..2}}
components:
  web: {type: worker, needs: {db: {timeout: 1s..30s, retries: 0..2}}}
  db: {type: worker, threads: 5}
capabilities: {buy: web}
users: {people: {rate: 10/s..20/s, uses: buy}}
faults: {late: {at: 1min, for: 1min, slow: db, by: 1s..5s}}
)");

  EXPECT_THAT(ranges_of(scenario),
              ElementsAre("components.web.needs.db.retries.attempts: 0..2",
                          "components.web.needs.db.timeout: 1s..30s",
                          "components.web.threads: 10..20", "faults.late.by.value: 1s..5s",
                          "places.eu/a.racks: 4..8", "users.people.rate: 10/s..20/s"));
  const v1::Scenario upper = at_end(scenario, 1);
  EXPECT_EQ(upper.components().at("web").needs(0).retries().attempts(), 2);
  EXPECT_EQ(upper.faults().at("late").by().value(), 5);
  EXPECT_EQ(upper.faults().at("late").by().unit(), v1::UNIT_DURATION);
  EXPECT_EQ(upper.places().at("eu/a").racks(), 8);
  EXPECT_EQ(upper.users().at("people").rate(), 20);
  EXPECT_THAT(upper.ranges(), IsEmpty());
}

TEST(Ranges, PlainRunsGetWholeCounts) {
  const v1::Scenario scenario = loaded(with_web("replicas: 3, quorum: 2..3, threads: 1..2"));

  EXPECT_EQ(scenario.components().at("web").quorum().need().value(), 3);
  EXPECT_EQ(scenario.components().at("web").threads(), 2);
}

TEST(Ranges, AFactorOfAFaultBeginsAboveOne) {
  const v1::Scenario scenario =
      loaded(with_web("", "faults: {late: {at: 1s, slow: db, by: at most 5x}}"));

  EXPECT_EQ(scenario.faults().at("late").by().value(), 5);
  EXPECT_DOUBLE_EQ(at_end(scenario, 0).faults().at("late").by().value(), 1.004);
}

TEST(Ranges, VariantsAndOverridesAddAndSettleThem) {
  const std::string text = with_web("timeout: 1s..30s", R"(variants:
  known: {components: {web: {timeout: 2s}}}
  more: {components: {db: {takes: at most 2s}}}
)");

  EXPECT_THAT(ranges_of(loaded(text, {.variant = "known"})), IsEmpty());
  EXPECT_THAT(ranges_of(loaded(text, {.variant = "more"})),
              ElementsAre("components.db.takes: at most 2s", "components.web.timeout: 1s..30s"));
  EXPECT_THAT(ranges_of(loaded(text, {.overrides = {"components.web.timeout=at least 3s"}})),
              ElementsAre("components.web.timeout: at least 3s"));
}

TEST(Ranges, TwoDotsKeepTheirMeaningForReplicasAndRandomDurations) {
  const v1::Scenario scenario = loaded(with_web("replicas: 3..6, startup: 10s..20s"));

  EXPECT_THAT(scenario.ranges(), IsEmpty());
  EXPECT_EQ(scenario.components().at("web").replicas().least(), 3);
  EXPECT_EQ(scenario.components().at("web").replicas().most(), 6);
  EXPECT_EQ(scenario.components().at("web").startup().from(), 10);
  EXPECT_EQ(scenario.components().at("web").startup().to(), 20);
}

TEST(Ranges, WordsMakeReplicasAndDurationsUnknownButFixed) {
  const v1::Scenario scenario =
      loaded(with_web("replicas: at least 3, startup: between 10s and 20s"));

  EXPECT_THAT(ranges_of(scenario), ElementsAre("components.web.replicas: at least 3",
                                               "components.web.startup: 10s..20s"));
  EXPECT_EQ(digest_of(at_end(scenario, 0)),
            digest_of(loaded(with_web("replicas: 3, startup: 10s"))));
  EXPECT_EQ(digest_of(at_end(scenario, 1)),
            digest_of(loaded(with_web("replicas: 30, startup: 20s"))));
}

TEST(Ranges, OnlyTheyChangeTheDigest) {
  const std::string plain = digest_of(loaded(with_web("timeout: 3s")));

  EXPECT_EQ(plain, "d930d0c753c3fa22");  // stored plans and records name it
  EXPECT_EQ(digest_of(loaded(with_web("timeout: 3s..3s"))), plain);
  EXPECT_NE(digest_of(loaded(with_web("timeout: 2s..4s"))), plain);
}

TEST(Ranges, MistakesSayWhatIsWrong) {
  const std::pair<const char*, const char*> mistakes[] = {
      {"timeout: 30s..1s", "write 1s..30s"},
      {"startup: between 30s and 1s", "write between 1s and 30s"},
      {"timeout: 0s..1s", "'0s' is out of range"},
      {"hits: 50%..120%", "'120%' is out of range"},
      {"timeout: 1..30", "timeout: '30' has no unit"},
      {"timeout: 1..1m30s", "timeout: '1' has no unit"},
      {"timeout: 30s-1s", "write 1s..30s"},
      {"timeout: 1s -30s", "write 1s..30s"},
      {"timeout: 1 to 30 secnds", "unknown unit 'secnds'"},
      {"startup: 1s-", "'1s-' is not a duration"},
      {"timeout: 1e-3", "'1e-3' has no unit"},
      {"threads: 1.5..3", "'1.5' is not a whole number"},
      {"startup: {from: at least 1s, to: 5s}", "'at least 1s'"},
      {"retries: {attempts: 1, backoff: 1s..5s, backoff_max: 4s}",
       "than 'backoff' (5 s), with the ranges at their upper ends"},
      {"retries: {attempts: 1, backoff: 2s, backoff_max: ..4s}", "at their open lower ends"},
  };
  for (const auto& [fields, message] : mistakes)
    EXPECT_THAT(errors_of(with_web(fields)), HasSubstr(message)) << fields;
  EXPECT_THAT(
      errors_of(with_web("", "users: {all: {rate: 1/s, uses: {buy: 20%..40%, look: 70%}}}")),
      HasSubstr("shares that must add up to 100% cannot be ranges"));
  EXPECT_THAT(errors_of(with_web("", "faults: {late: {at: 1s, slow: db, by: 1s..5x}}")),
              HasSubstr("the range has two units"));
}

std::vector<const FieldDescriptor*> fields_of_designs() {
  std::vector<const Descriptor*> open = {v1::Component::descriptor(), v1::Capability::descriptor(),
                                         v1::Users::descriptor(), v1::Place::descriptor(),
                                         v1::Team::descriptor()};
  std::set<const Descriptor*> seen(open.begin(), open.end());
  std::vector<const FieldDescriptor*> fields;
  for (std::size_t next = 0; next < open.size(); ++next) {
    for (const FieldDescriptor* field : rules_of(open[next]).fields) {
      fields.push_back(field);
      const Descriptor* inner = message_of(field);
      if (inner != nullptr && seen.insert(inner).second) open.push_back(inner);
    }
  }
  return fields;
}

TEST(PlausibleRanges, EachDefaultHasOneOrAReason) {
  for (const FieldDescriptor* field : fields_of_designs()) {
    const v1::FieldRule& rule = rule_of(field);
    const bool has_reason =
        !rule.no_range().empty() ||
        !field->containing_type()->options().GetExtension(v1::no_ranges).empty();
    EXPECT_TRUE(rule.default_().empty() || rule.has_plausible() || has_reason)
        << "give " << field->full_name() << " a 'plausible' or a 'no_range'";
  }
}

// Of a message: the field that a single value sets.
const FieldDescriptor* scalar_of(const FieldDescriptor* field) {
  if (message_of(field) == nullptr) return field;
  const MessageRules& rules = rules_of(message_of(field));
  return scalar_of(rules.to != nullptr ? rules.to : rules.shorthand);
}

TEST(PlausibleRanges, HaveValidEndsASourceAndKnownExceptions) {
  v1::FieldRule share;
  share.set_unit(v1::UNIT_RATIO);
  for (const FieldDescriptor* field : fields_of_designs()) {
    if (!rule_of(field).has_plausible()) continue;
    SCOPED_TRACE(field->full_name());
    const v1::Plausible& plausible = rule_of(field).plausible();
    const FieldDescriptor* scalar = scalar_of(field);
    const std::optional<WrittenRange> range = split_range(plausible.range());

    if (!range) FAIL() << "no range";
    const v1::FieldRule& rule = plausible.of_peak() ? share : rule_of(scalar);
    EXPECT_TRUE(read_scalar(range->least, scalar, rule));
    EXPECT_TRUE(plausible.range().ends_with("..never") || read_scalar(range->most, scalar, rule));
    EXPECT_NE(plausible.source(), "");
    for (const std::string& other : plausible.unless())
      EXPECT_NE(rules_of(field->containing_type()).find(other), nullptr) << other;
  }
}

TEST(PlausibleRanges, AreExplained) {
  EXPECT_THAT(*explain("leaves_after"),
              AllOf(HasSubstr("Plausible: 0s..never, assumed to suffice."),
                    HasSubstr("Source: SeaweedFS")));
  EXPECT_THAT(reference_page(), HasSubstr("Plausible: 1min..24h, unknown until stated."));
}

}  // namespace
}  // namespace chokepoint
