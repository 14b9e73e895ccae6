// Work that waits in a queue: when it is harm, what causes it, and how much it weighs.
#include <gmock/gmock.h>

#include <algorithm>
#include <string>
#include <vector>

#include "analysis/judge/loss.h"
#include "analysis/play/own_faults.h"
#include "analysis/play/play.h"
#include "analysis/search/search.h"
#include "tests/analysis/review.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

using ::testing::HasSubstr;

// The only worker runs in the zone `a`.
std::string with_worker(const std::string& web_needs, const std::string& receiver = "worker",
                        const std::string& more = "") {
  return "scenario: s\nplaces: [r/a, r/b, r/c]\n"
         "capabilities: {buy: web, manage: admin}\n"
         "users: {x: {rate: 5/s, uses: buy}, y: {rate: 1/s, uses: manage}}\ncomponents:\n"
         "  admin: {in: r, replicas: 3, needs: [jobs: {within: 2d, optional: true}]}\n"
         "  worker: {in: r/a, replicas: 1}\n"
         "  web: {in: r, replicas: 3, needs: [" +
         web_needs + "]}\n  jobs: {type: queue, in: r, replicas: 3, needs: [" + receiver + "]}\n" +
         more;
}

v1::Finding lost_zone_of(const std::string& text) {
  const Result<v1::SearchReport> report = search(load(text), single_failures(Asserted::findings));
  EXPECT_TRUE(report) << report.error().message;
  if (!report) return {};
  const auto found = std::ranges::find(report->findings(), "place:r/a", &v1::Finding::id);
  EXPECT_NE(found, report->findings().end()) << text;
  return found == report->findings().end() ? v1::Finding() : *found;
}

TEST(WaitingWork, AWorkerThatIsLostForGoodFailsInARunAsInASearch) {
  for (const char* receiver : {"worker", "worker: {only_for: buy}"}) {
    SCOPED_TRACE(receiver);
    const std::string text = with_worker("jobs", receiver, "faults: {z: {at: 5min, down: r/a}}");
    const Result<Played> played = play({load(text)}, own_faults(), {});
    ASSERT_TRUE(played);
    EXPECT_EQ(played->worst().record.judgement().answer(), v1::ANSWER_FAILS);
    const v1::Finding finding = lost_zone_of(with_worker("jobs", receiver));
    EXPECT_EQ(finding.capability(), "buy");
    EXPECT_EQ(finding.harm().capabilities_size(), 1) << "manage states its own limit";
  }
}

TEST(WaitingWork, CountsTheLimitOfAnOptionalNeed) {
  const auto answer_with = [](const std::string& within, const std::string& outage) {
    const std::string text =
        with_worker("jobs: {optional: true, within: " + within + "}", "worker",
                    "faults: {z: {at: 5min, for: " + outage + ", down: worker}}");
    return play({load(text)}, own_faults(), {})->worst().record.judgement().answer();
  };
  EXPECT_EQ(answer_with("10min", "20min"), v1::ANSWER_FAILS);
  EXPECT_EQ(answer_with("10min", "5min"), v1::ANSWER_HOLDS);
  EXPECT_EQ(answer_with("4h", "3h"), v1::ANSWER_HOLDS);
}

TEST(WaitingWork, BlamesTheWorkerAndNotAnOptionalSender) {
  EXPECT_THAT(lost_zone_of(with_worker("jobs: {optional: true}")).cause(),
              AllOf(HasSubstr("worker runs only in r/a"), Not(HasSubstr("optional"))));
}

TEST(WaitingWork, IsNotHiddenByAShortOutage) {
  const v1::Finding finding = lost_zone_of(
      with_worker("jobs, db", "worker", "  db: {in: r/a, standby: {in: r/b, takes: 2min}}\n"));
  EXPECT_THAT(finding.harm().text(),
              AllOf(HasSubstr("buy down 2 min"), HasSubstr("in jobs until repaired")));
  EXPECT_THAT(finding.weak_points(), testing::IsSupersetOf({"db", "worker"}));
}

v1::Loss loss_by_waiting(const std::string& need) {
  const v1::Scenario design = load("scenario: s\ncomponents: {web: {needs: [" + need +
                                   "]}, jobs: {type: queue, needs: mail}, mail: {type: external}}\n"
                                   "capabilities: {buy: {needs: web, slo: 99.9%, value: 2EUR}}\n"
                                   "users: {x: {rate: 10/s, uses: buy}}\n");
  v1::Harm harm;
  v1::CapabilityHarm& one = *harm.add_capabilities();
  one.set_capability("buy");
  one.set_queue("jobs");
  one.set_waits_s(7200);
  return Losses(design).of(harm);
}

TEST(WaitingWork, CountsTheMessagesAndTheBudgetButNoMoney) {
  EXPECT_EQ(loss_by_waiting("jobs").money(), 0);
  EXPECT_NEAR(loss_by_waiting("jobs").budget_share(), 1800 / (.001 * 30 * 86400), 1e-6);
  EXPECT_NEAR(loss_by_waiting("jobs: {calls: 1%}").requests(), 180, 1e-6);
  EXPECT_EQ(loss_by_waiting("jobs: {optional: true}").budget_share(), 0);
}

TEST(LostFunds, RankByMoneyBecauseTheyHaveNoErrorBudget) {
  v1::Loss outage;
  outage.set_budget_share(.07);
  outage.set_requests(30);
  v1::Loss funds;
  funds.set_money(1e8);
  EXPECT_EQ(largest_loss({outage, funds}), 1U);
  outage.set_money(1e9);
  EXPECT_EQ(largest_loss({funds, outage}), 1U);
}

}  // namespace
}  // namespace chokepoint::sim
