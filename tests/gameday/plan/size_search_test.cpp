#include "gameday/plan/size_search.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "gameday/plan/make_plan.h"
#include "tests/gameday/plan/plan_sources.h"

namespace chokepoint::controller {
namespace {

using ::testing::HasSubstr;

double number_after(const std::string& key, const std::string& fault) {
  const std::size_t at = fault.find(key + ": ");
  return at == std::string::npos ? 1 : std::stod(fault.substr(at + key.size() + 2));
}

// Simulates an agent that allows `allowed_` entries, and a reader that fails above `limit_`.
class SizeSearchTest : public testing::Test {
 protected:
  SizeSearchTest() {
    scenario_.mutable_components()->at("features").clear_rollout();
    deployment_.mutable_components()->at("features").mutable_files(0)->clear_entries();
  }

  std::vector<SizeSearch> prepare() {
    std::vector<v1::RunRecord> records = {record_of_an_hour()};
    const Hit bloat{.state = v1::STATE_BAD_VERSION, .target = "features"};
    begin(records[0], 100, bloat);
    end(records[0], 160, bloat);
    plan_ = make_plan({.scenario = scenario_,
                       .predictions = records,
                       .deployment = deployment_,
                       .deployment_text = ""});
    return plan_size_searches(scenario_, calls_, plan_);
  }

  Result<v1::SizeLimit> search() { return find_size_limit(prepare().at(0), calls_, plan_); }

  v1::CheckReply check(const v1::GameDayPlan& plan) const {
    v1::CheckReply reply;
    const double entries = number_after("entries", plan.injections(0).fault());
    if (entries > allowed_) return reply;
    v1::InjectionPreview& preview = *reply.add_previews();
    preview.set_id(plan.injections(0).id());
    preview.set_bytes(10 * entries);
    return reply;
  }

  v1::ShowReply play(const v1::GameDayPlan& plan) const {
    EXPECT_EQ(plan.plan_sha256(), digest_of_plan(plan));
    EXPECT_TRUE(plan_errors(plan).empty());
    const v1::PlannedInjection& injection = plan.injections(0);
    const int stages = static_cast<int>(number_after("stages", injection.fault()));
    v1::ShowReply reply;
    reply.mutable_status()->set_state(ending_.value_or(v1::GAME_DAY_STATE_INCONCLUSIVE));
    if (is_unread_) {
      reply.mutable_status()->add_injections()->mutable_touched()->set_unit("reads");
      reply.mutable_record()->add_injections()->set_at_s(1);
      reply.mutable_record()->set_horizon_s(10);
    }
    for (int stage = 0; stage < stages && !ending_; ++stage) {
      if (number_after("entries", injection.fault()) / std::exp2(stages - 1 - stage) <= limit_)
        continue;
      const double from = injection.at_s() + stage * 3 + delay_;
      if (from + to_report_ > injection.at_s() + injection.duration_s()) break;
      add_down(*reply.mutable_record(), "buy", from, from + 1);
      reply.mutable_status()->set_state(v1::GAME_DAY_STATE_ABORTED);
      break;
    }
    return reply;
  }

  v1::Scenario scenario_ = staged_scenario();
  v1::Deployment deployment_ = staged_deployment();
  v1::GameDayPlan plan_;
  double allowed_ = 1e6;
  double limit_ = 5000;
  double delay_ = 0.5;    // from the start of a stage to that of the first failed test
  double to_report_ = 0;  // from there until the probe reports the outage
  std::optional<v1::GameDayState> ending_;
  bool is_unread_ = false;
  const SizeSearchCalls calls_{.check = [this](const v1::GameDayPlan& plan) { return check(plan); },
                               .play = [this](const v1::GameDayPlan& plan) { return play(plan); }};
};

TEST_F(SizeSearchTest, BracketsTheLimitAndPlaysTheFailingSize) {
  for (const double limit : {1.0, 40.0, 127.0, 128.0, 5000.0, 500'000.0}) {
    for (const double delay : {-0.1, 2.5}) {
      limit_ = limit;
      delay_ = delay;

      const Result<v1::SizeLimit> found = search();

      ASSERT_TRUE(found) << found.error().message;
      EXPECT_LE(found->tolerated_entries(), limit);
      EXPECT_GT(found->failing_entries(), limit);
      EXPECT_EQ(found->failing_entries(), 2 * found->tolerated_entries());
      EXPECT_EQ(found->bytes(), 10.0 * found->failing_entries());
      EXPECT_EQ(number_after("entries", plan_.injections(0).fault()), found->failing_entries());
      EXPECT_EQ(plan_.size_limits_size(), 1);
      EXPECT_EQ(plan_.plan_sha256(), digest_of_plan(plan_));
    }
  }
}

TEST_F(SizeSearchTest, WaitsForACommandProbeThatHangsAtTheLastStage) {
  v1::Probe& probe = deployment_.mutable_probes()->at("buy");
  probe.set_timeout(10);
  probe.set_failures(2);
  to_report_ = 2 * probe.timeout() + probe.every();
  allowed_ = 8192;

  const Result<v1::SizeLimit> found = search();

  ASSERT_TRUE(found);
  EXPECT_EQ(found->failing_entries(), 8192U);
}

TEST_F(SizeSearchTest, StaysWithinWhatAgentsAllow) {
  allowed_ = 3000;

  const Result<v1::SizeLimit> found = search();

  ASSERT_TRUE(found);
  EXPECT_FALSE(found->has_failing_entries());
  EXPECT_EQ(found->tolerated_entries(), 2048U);
  EXPECT_THAT(text_of(*found), HasSubstr("No probe failed with 2,048"));
}

TEST_F(SizeSearchTest, RefusesAReaderThatRejectsOneEntry) {
  limit_ = 0;

  const Result<v1::SizeLimit> found = search();

  ASSERT_FALSE(found);
  EXPECT_THAT(found.error().hint, HasSubstr("'entry'"));
}

TEST_F(SizeSearchTest, DoesNotRepeatAnOutageThatAGuardForbids) {
  deployment_.mutable_guards()->add_never_down("buy");

  const Result<v1::SizeLimit> found = search();

  ASSERT_FALSE(found);
  EXPECT_EQ(found.error().code, Code::denied);
}

TEST_F(SizeSearchTest, FindsNoLimitWhenSomethingElseEndsIt) {
  for (const auto& [state, code] :
       {std::pair(v1::GAME_DAY_STATE_ABORTED, Code::unavailable),
        std::pair(v1::GAME_DAY_STATE_NOT_REVERTED, Code::not_reverted)}) {
    ending_ = state;

    const Result<v1::SizeLimit> found = search();

    ASSERT_FALSE(found);
    EXPECT_EQ(found.error().code, code);
  }
}

TEST_F(SizeSearchTest, NamesTheMissingReloadOfAFileThatNobodyReads) {
  is_unread_ = true;
  ending_ = v1::GAME_DAY_STATE_ABORTED;

  const Result<v1::SizeLimit> found = search();

  ASSERT_FALSE(found);
  EXPECT_THAT(found.error().hint, HasSubstr("--reload features=READER"));

  const SizeSearch with_restart = prepare().at(0);
  plan_.add_injections()->set_state(v1::STATE_DOWN);
  const Result<v1::SizeLimit> continued = find_size_limit(with_restart, calls_, plan_);
  ASSERT_TRUE(continued);
  EXPECT_TRUE(continued->is_unread());
}

TEST_F(SizeSearchTest, KeepsASizeThatTheUserChose) {
  deployment_ = staged_deployment();

  EXPECT_TRUE(prepare().empty());

  EXPECT_EQ(number_after("entries", plan_.injections(0).fault()), 200);
}

}  // namespace
}  // namespace chokepoint::controller
