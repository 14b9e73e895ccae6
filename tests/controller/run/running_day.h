#pragma once
// A game day that runs against the staging system of staged.h.

#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <utility>

#include "controller/record/make_record.h"
#include "controller/run/game_day.h"
#include "tests/cli/temporary_folder.h"
#include "tests/controller/run/staged.h"

namespace chokepoint::controller {

// Two faults within three quarters of a second, watched for a while. No guard minds a delay.
inline v1::GameDayPlan quick_plan() {
  v1::GameDayPlan plan = two_faults();
  plan.set_horizon_s(1);
  plan.mutable_injections(0)->set_at_s(0.1);
  plan.mutable_injections(0)->set_duration_s(0.4);
  plan.mutable_injections(1)->set_at_s(0.2);
  plan.mutable_injections(1)->set_duration_s(0.4);
  plan.mutable_windows(0)->set_from_s(0.05);
  plan.mutable_windows(0)->set_to_s(0.7);
  v1::Band& band = *plan.add_bands();
  band.set_capability("trade");
  band.set_measure("outage");
  band.set_low(0.5);
  band.set_median(0.5);
  band.set_high(0.5);
  band.set_share(1);
  band.set_unit(v1::UNIT_DURATION);
  v1::Probe& probe = (*plan.mutable_deployment()->mutable_probes())["trade"];
  probe.set_every(0.02);
  probe.set_timeout(0.2);
  v1::Guards& guards = *plan.mutable_deployment()->mutable_guards();
  guards.set_steady_before(0.1);
  guards.set_watch_after(0.1);
  guards.set_outside_band(60);
  guards.set_agent_lost(60);
  guards.set_revert_within(60);
  return plan;
}

// Its faults last until somebody aborts it.
inline v1::GameDayPlan lasting_plan() {
  v1::GameDayPlan plan = quick_plan();
  plan.set_horizon_s(60);
  for (v1::PlannedInjection& one : *plan.mutable_injections()) one.set_duration_s(50);
  plan.mutable_windows(0)->set_to_s(55);
  return plan;
}

class ThatRuns : public testing::Test {
 protected:
  ThatRuns() {
    auto store = Store::open(folder_ / "state");
    EXPECT_TRUE(store);
    store_ = *std::move(store);
    a1_ = std::make_shared<StagedAgent>(registry_, "a1", in_place_);
    b1_ = std::make_shared<StagedAgent>(registry_, "b1", in_place_);
    a1_->join();
    b1_->join();
  }

  void begin(const v1::GameDayPlan& plan, GameDayOptions options = {}) {
    stored_ = {
        .id = "day-" + std::to_string(++begun_), .by = "ann", .submitted_at = 1, .plan = plan};
    ASSERT_TRUE(store_->add(stored_));
    Askers askers;
    askers["trade"] = std::make_unique<StagedAsker>([this] { return is_broken_ || in_place_ > 0; });
    day_.reset();  // the earlier one ends first
    day_ = std::make_unique<GameDay>(
        *store_, registry_, stored_, std::move(askers), [](const v1::GameDayNote&) {},
        std::move(options));
  }
  // With the check "errors", which fails while `is_failing` says so.
  void begin_with_check(v1::GameDayPlan plan, std::function<bool()> is_failing) {
    v1::Deployment& deployment = *plan.mutable_deployment();
    (*deployment.mutable_guards()->mutable_checks())["errors"] = deployment.probes().at("trade");
    GameDayOptions options;
    options.checks["errors"] = std::make_unique<StagedAsker>(std::move(is_failing));
    begin(plan, std::move(options));
  }
  v1::RunRecord record() const {
    return make_record(stored_.id, stored_.plan, *store_->notes_of(stored_.id));
  }
  v1::GameDayStatus end() {
    EXPECT_TRUE(day_->wait_until_over(20));
    return day_->status();
  }
  bool within(double seconds, const std::function<bool()>& holds) const {
    for (int i = 0; i < seconds * 200; ++i) {
      if (holds()) return true;
      std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    return false;
  }

  cli::testing::TemporaryFolder folder_;
  Registry registry_;
  std::unique_ptr<Store> store_;
  std::atomic<int> in_place_ = 0;
  std::atomic<bool> is_broken_ = false;
  std::shared_ptr<StagedAgent> a1_;
  std::shared_ptr<StagedAgent> b1_;
  StoredGameDay stored_;
  int begun_ = 0;
  v1::LoadCommand load_;
  std::unique_ptr<GameDay> day_;
};
using AGameDay = ThatRuns;

}  // namespace chokepoint::controller
