// Findings rank by what users lose, and tell the outage of the capability that loses most.
#include <gmock/gmock.h>

#include <algorithm>
#include <string>
#include <vector>

#include "analysis/judge/record/findings.h"
#include "analysis/play/words/doubt_words.h"
#include "analysis/search/review/event_table.h"
#include "analysis/search/search.h"
#include "analysis/search/words/cause_words.h"
#include "tests/analysis/review.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

using ::testing::ElementsAre;

// `big` needs the provider `a`, and each of `small` the provider `b`.
std::string first_provider(const std::string& big, const std::string& small, int parts,
                           const std::string& rates) {
  std::string capabilities = "big: {needs: a, " + big + "}";
  std::string uses;
  for (int part = 0; part < parts; ++part) {
    capabilities += ", small-" + std::to_string(part) + ": {needs: b, " + small + "}";
    uses += (part > 0 ? ", small-" : "small-") + std::to_string(part);
  }
  const std::size_t comma = rates.find(',');
  return review_of(load("scenario: s\ncomponents: {a: {type: external}, b: {type: external}}\n"
                        "capabilities: {" +
                        capabilities + "}\nusers: {x: {rate: " + rates.substr(0, comma) +
                        ", uses: big}, y: {rate: " + rates.substr(comma + 1) + ", uses: [" + uses +
                        "]}}\n"))
      .findings(0)
      .subject();
}

TEST(Losses, MoneyDecidesAndThenRequestsHoweverACapabilityIsSplit) {
  for (const int parts : {1, 2, 5}) {
    SCOPED_TRACE(parts);
    EXPECT_EQ(first_provider("slo: 99.99%", "slo: 99%", parts, "5/s, 50/s"), "b");
    EXPECT_EQ(first_provider("slo: 99%, value: 9EUR", "slo: 99%", parts, "5/s, 50/s"), "a");
    EXPECT_EQ(first_provider("slo: 99%", "slo: 99%", parts, "30/s, 20/s"), "a");
    EXPECT_EQ(first_provider("", "", parts, "20/s, 30/s"), "b");
    EXPECT_EQ(first_provider("", "slo: 99.9%", parts, "50/s, 5/s"), "a");
  }
}

TEST(Losses, AreThoseOfHalfAnHour) {
  const v1::Loss loss =
      review_of(load("scenario: s\ncomponents: {pay: {type: external}}\n"
                     "capabilities: {buy: {needs: pay, slo: 99.9%, value: 2EUR}}\n"
                     "users: {x: {rate: 10/s, uses: buy}}\n"))
          .findings(0)
          .loss();
  EXPECT_NEAR(loss.budget_share(), 1800 / (.001 * 30 * 86400), .01);
  EXPECT_NEAR(loss.requests(), 18000, 200);
  EXPECT_NEAR(loss.money(), 36000, 400);
}

constexpr const char* kAlerts = R"(
scenario: alerts
places: [own/europe/a, own/europe/b, vendor/us-east-1]
components:
  intake: {in: own/europe, replicas: 2, needs: outbox}
  outbox: {type: queue, in: own/europe, replicas: 4, needs: sender}
  sender: {in: own/europe, replicas: 2, threads: 10, needs: [sms: {calls: 30%, optional: true, timeout: 10s}]}
  portal: {in: own/europe, replicas: 2, needs: identity}
  sms: {type: external, in: vendor/us-east-1, takes: 200ms}
  identity: {type: external, in: vendor/us-east-1}
capabilities:
  get-alert: {needs: [intake, outbox: {within: 2min}], slo: {target: 99.99%, rto: 2min}}
  sign-in: {needs: portal, slo: {target: 99.9%, rto: 20min}}
users:
  monitors: {rate: 30/s, uses: get-alert}
  people: {rate: 2/s, uses: sign-in}
)";

std::vector<std::string> subjects_of(const v1::Chain& chain) {
  std::vector<std::string> names;
  for (const v1::ChainLink& link : chain.links()) names.push_back(link.subject());
  return names;
}

TEST(Losses, TheCauseIsThatOfTheCapabilityThatLosesMost) {
  const v1::SearchReport report = review_of(load(kAlerts));
  const auto finding =
      std::ranges::find(report.findings(), "place:vendor/us-east-1", &v1::Finding::id);
  ASSERT_NE(finding, report.findings().end());
  EXPECT_EQ(finding->capability(), "get-alert");
  EXPECT_THAT(subjects_of(finding->chains(0)),
              ElementsAre("vendor/us-east-1", "sms", "sender", "outbox", "get-alert"));
  EXPECT_EQ(finding->chains(0).links(2).relation(), v1::RELATION_WAITS_FOR);
  EXPECT_EQ(finding->weak_points(0), "sender/sms");
  EXPECT_THAT(finding->cause(), testing::StartsWith("sender waits"));
  EXPECT_THAT(finding->weak_points(), testing::Contains("identity")) << "it stops sign-in";
}

TEST(Losses, ARunBlamesTheProviderThatAQueueWaitsFor) {
  const std::string text =
      kAlerts + std::string("faults: {hang: {at: 5min, for: 20min, cut_off: sms}}");
  v1::RunRecord record = simulate(text);
  *record.mutable_design() = load(text);
  const v1::RunFindings found = findings::assess(record);
  EXPECT_THAT(found.chokepoints(), ElementsAre("sms"));
  EXPECT_THAT(subjects_of(found.explanations(0).links()),
              ElementsAre("sms", "sender", "outbox", "get-alert"));
}

TEST(Losses, WorkThatWaitsUntilARepairFails) {
  const auto with_worker = [](const std::string& worker) {
    return review_of(
        load("scenario: s\nplaces: [a, b, c]\ncomponents:\n  web: {in: [a, b, c], needs: jobs}\n"
             "  jobs: {type: queue, in: [a, b, c], replicas: 3, needs: worker}\n  worker: " +
             worker + "\ncapabilities: {buy: web}\nusers: {x: {rate: 10/s, uses: buy}}\n"));
  };
  const v1::SearchReport single = with_worker("{in: a, replicas: 1}");
  EXPECT_EQ(row_of(single, "machine")->answer(), v1::ANSWER_FAILS);
  EXPECT_EQ(row_of(single, "zone")->answer(), v1::ANSWER_FAILS);
  const v1::Finding& finding = single.findings(0);
  EXPECT_EQ(finding.harm().capabilities(0).queue(), "jobs");
  EXPECT_EQ(finding.weak_points(0), "worker");
  EXPECT_NEAR(finding.loss().requests(), 18000, 1);
  const v1::SearchReport spread = with_worker("{in: [a, b, c], replicas: 3}");
  EXPECT_EQ(row_of(spread, "zone")->answer(), v1::ANSWER_HOLDS);
  EXPECT_TRUE(std::ranges::all_of(spread.findings(), &v1::Finding::is_inherent));
}

TEST(Losses, HarmlessOutcomesAreKeptToo) {
  const v1::SearchReport report = review_of(load(kAlerts));
  const auto lost_zone = std::ranges::find_if(report.outcomes(), [](const auto& one) {
    return one.failures(0).kind() == "place" && one.failures(0).name() == "own/europe/a";
  });
  ASSERT_NE(lost_zone, report.outcomes().end());
  EXPECT_EQ(lost_zone->answer(), v1::ANSWER_HOLDS);
  EXPECT_FALSE(lost_zone->has_harm());
}

TEST(Words, EachFactAndEachUnknownHasASentence) {
  const v1::Scenario design = load(
      "scenario: s\ncomponents: {a: {needs: b}, b: {}}\nassumptions: {x: {text: it is so}}\n"
      "faults: {f: {at: 1s, down: a}}\n");
  int facts = 0;
  for (int number = 1; number <= v1::Flaw_MAX; ++number) {
    if (!v1::Flaw_IsValid(number)) continue;
    const v1::Cause cause = make_cause(static_cast<v1::Flaw>(number), "a", "b", 2);
    for (const CauseClause& clause : cause_clauses(design, {cause})) {
      EXPECT_THAT(clause.text, testing::MatchesRegex("[a-z0-9][^{}|]*"));
      ++facts;
    }
  }
  EXPECT_GT(facts, 50);
  for (int number = 1; number <= v1::Unknown_MAX; ++number) {
    if (!v1::Unknown_IsValid(number)) continue;
    v1::Doubt doubt;
    doubt.set_unknown(static_cast<v1::Unknown>(number));
    doubt.set_assumption("x");
    doubt.add_about(number == v1::UNKNOWN_UNSIMULATED ? "f" : "a");
    EXPECT_NE(question_of(design, doubt), "") << v1::Unknown_Name(doubt.unknown());
  }
}

TEST(Losses, AFailoverThatSetsOffARetryStormIsNotItsCause) {
  const v1::SearchReport report =
      review_of(load("scenario: s\nplaces: [a, b]\ncomponents:\n"
                     "  api: {replicas: 2, capacity: 10/s, needs: db}\n"
                     "  db: {in: a, standby: {in: b, takes: 30s, sync: true, optional: true}}\n"
                     "capabilities: {buy: {needs: api, slo: {target: 99.9%, rto: 5min}}}\n"
                     "users: {x: {rate: 15/s, uses: buy, retries: 5, patience: 2s}}\n"));
  const auto finding = std::ranges::find(report.findings(), "place:a", &v1::Finding::id);
  ASSERT_NE(finding, report.findings().end());
  ASSERT_TRUE(finding->harm().outlasts_cause());
  EXPECT_THAT(finding->causes(), testing::IsEmpty());
  EXPECT_THAT(finding->weak_points(), testing::Contains("api"));
}

}  // namespace
}  // namespace chokepoint::sim
