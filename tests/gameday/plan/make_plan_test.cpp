#include "gameday/plan/make_plan.h"

#include <gmock/gmock.h>

#include "tests/gameday/plan/plan_sources.h"

namespace chokepoint::controller {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

v1::GameDayPlan plan_of(const v1::RunRecord& record, const v1::Deployment& deployment,
                        const std::string& more = "") {
  const v1::Scenario scenario = loaded(kStaged + more);
  const std::vector<v1::RunRecord> records = {record};
  return make_plan({.scenario = scenario,
                    .predictions = records,
                    .deployment = deployment,
                    .deployment_text = "deployment: staging\n",
                    .pace = 1,
                    .now = 1000});
}

v1::RunRecord small_outage() {
  v1::RunRecord record = record_of_an_hour();
  begin(record, 100, {.target = "db/0"});
  end(record, 150, {.target = "db/0"});
  add_down(record, "buy", 100, 150);
  return record;
}

std::vector<std::string> errors_of_plan(const v1::RunRecord& record,
                                        const v1::Deployment& deployment) {
  std::vector<std::string> all;
  for (const Error& error : plan_errors(plan_of(record, deployment))) all.push_back(error.message);
  return all;
}

TEST(Plan, HasNothingAgainstItWhenItKeepsWithinWhatTheDeploymentAllows) {
  EXPECT_THAT(errors_of_plan(small_outage(), staged_deployment()), IsEmpty());
}

TEST(Plan, IsBoundToItsDesignAndToItsOwnContents) {
  const v1::GameDayPlan plan = plan_of(small_outage(), staged_deployment());
  const v1::GameDayPlan other =
      plan_of(small_outage(), staged_deployment(), "about: another design\n");
  const v1::GameDayPlan same =
      plan_of(small_outage(), staged_deployment(), "variants: {more: {horizon: 2h}}\n");
  v1::GameDayPlan tampered = plan;
  tampered.mutable_injections(0)->set_agent("b1");

  EXPECT_EQ(plan.plan_sha256(), same.plan_sha256()) << "one more variant changes nothing";
  EXPECT_NE(plan.scenario_sha256(), other.scenario_sha256());
  EXPECT_NE(plan.prediction_sha256(), other.prediction_sha256());
  EXPECT_EQ(digest_of_prediction(plan), plan.prediction_sha256());
  EXPECT_NE(digest_of_prediction(tampered), plan.prediction_sha256());
  EXPECT_EQ(digest_of_plan(plan), plan.plan_sha256());
  EXPECT_NE(digest_of_plan(tampered), plan.plan_sha256());
  EXPECT_EQ(plan.expires_at(), 1000 + 24 * 3600);
}

TEST(Plan, IsAnotherOneWhenItEndsLaterThoughWhatIsPredictedIsTheSame) {
  v1::GameDayPlan plan = plan_of(small_outage(), staged_deployment());
  plan.set_expires_at(plan.expires_at() + 1);

  EXPECT_NE(digest_of_plan(plan), plan.plan_sha256());
  EXPECT_EQ(digest_of_prediction(plan), plan.prediction_sha256());
}

TEST(Plan, CountsTheAgentsThatHaveFaultsAtTheSameTime) {
  v1::RunRecord record = small_outage();
  begin(record, 140, {.target = "db/1"});
  v1::GameDayPlan plan = plan_of(record, staged_deployment());
  ASSERT_EQ(plan.agents_hit(), 2U);

  plan.set_agents_hit(1);  // whoever made the file
  EXPECT_EQ(agents_at_once(plan), 2U);

  plan.mutable_injections(0)->set_at_s(10);
  plan.mutable_injections(0)->set_duration_s(10);
  plan.mutable_injections(1)->set_at_s(20);
  EXPECT_EQ(agents_at_once(plan), 1U) << "the second waits for the revert of the first";
  plan.mutable_injections(1)->set_at_s(19.999);
  EXPECT_EQ(agents_at_once(plan), 2U);
}

TEST(Plan, IsRefusedWhenThePredictionExceedsTheBudget) {
  v1::Deployment deployment = staged_deployment();
  (*deployment.mutable_budget())["buy"].set_outage(49);

  EXPECT_THAT(errors_of_plan(small_outage(), deployment),
              ElementsAre("'buy' is predicted to be down for up to 50 s, and the budget is 49 s"));
}

TEST(Plan, IsRefusedWhenTheGuardsWouldEndIt) {
  v1::Deployment deployment = staged_deployment();
  deployment.mutable_guards()->add_never_down("buy");

  EXPECT_THAT(errors_of_plan(small_outage(), deployment),
              ElementsAre(HasSubstr("must never be down")));
}

TEST(Plan, IsRefusedWhenTwoFaultsMeetOnOneThing) {
  v1::RunRecord record = small_outage();
  v1::Deployment deployment = staged_deployment();
  (*deployment.mutable_components())["events"].mutable_control_plane()->set_agent("a1");
  (*deployment.mutable_components())["events"].mutable_control_plane()->set_process("db");
  begin(record, 120, {.target = "events/control-plane"});
  EXPECT_THAT(errors_of_plan(record, deployment),
              ElementsAre("two faults would be on a1, process: 'db' at the same time"));

  v1::RunRecord cut = record_of_an_hour();
  begin(cut, 100, {.state = v1::STATE_CUT_OFF, .target = "zone-b", .towards = "zone-a"});
  begin(cut, 200, {.state = v1::STATE_SLOW, .target = "zone-b"});
  EXPECT_THAT(errors_of_plan(cut, staged_deployment()),
              ElementsAre(HasSubstr("two faults would be on b1")));
}

TEST(Plan, IsRefusedWhenNothingIsBound) {
  EXPECT_THAT(errors_of_plan(record_of_an_hour(), staged_deployment()),
              ElementsAre("the plan has no faults to inject"));
}

TEST(Plan, SaysWhatWouldBindItsFault) {
  const auto hint = [](const Hit& hit) {
    v1::Deployment deployment;
    (*deployment.mutable_places())["zone-a"].add_agents("a1");
    v1::RunRecord record = record_of_an_hour();
    begin(record, 100, hit);
    return plan_errors(plan_of(record, deployment)).at(0).hint;
  };

  for (const v1::State state : {v1::STATE_SLOW, v1::STATE_CUT_OFF, v1::STATE_DOWN}) {
    EXPECT_THAT(hint({.state = state, .target = "zone-a"}), HasSubstr("--interface NAME (--peers"));
    EXPECT_THAT(hint({.state = state, .target = "zone-b"}), HasSubstr("--host NAME=PLACE"));
  }
  EXPECT_THAT(hint({.target = "web"}), HasSubstr("--target NAME=PORT"));
  EXPECT_THAT(hint({.target = "web"}), HasSubstr("if its host has no agent"));
  EXPECT_THAT(hint({.state = v1::STATE_FAILING, .target = "zone-a"}),
              HasSubstr("change the fault"));
}

}  // namespace
}  // namespace chokepoint::controller
