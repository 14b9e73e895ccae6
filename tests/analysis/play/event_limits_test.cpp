// The step after a verdict: its limits are true, and it changes nothing else.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <random>
#include <string>
#include <vector>

#include "analysis/play/own_faults.h"
#include "analysis/play/play.h"
#include "analysis/play/ranges/guesses.h"
#include "analysis/play/ranges/tested_conditions.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

using ::testing::IsEmpty;
using Bounds = std::vector<v1::Precondition>;

v1::Judgement judged_with(const v1::Scenario& design, const Effort& effort = {}) {
  const Result<Played> played = play({design}, own_faults(), effort);
  EXPECT_TRUE(played) << played.error().message;
  return played ? played->worst().record.judgement() : v1::Judgement();
}

v1::Scenario shop_with_standby(const std::string& standby, int rto_s, int rate = 5) {
  return load(fmt::format(R"(
scenario: shop
places: [a, b]
components:
  web: {{in: [a, b], replicas: 4, timeout: 1s, retries: 0, needs: db}}
  db: {{type: database, in: b, standby: {{in: a, sync: true, optional: true, {}}}}}
capabilities: {{buy: {{needs: web, slo: {{target: 99%, rto: {}s}}}}}}
users: {{people: {{rate: {}/s, uses: buy}}}}
faults: {{lost: {{at: 5min, for: 40min, down: any zone}}}}
)",
                          standby, rto_s, rate));
}

constexpr const char* kStatedFailover = "takes: 30s, automatic: true, fenced: true";

TEST(EventLimits, NameOnlyTheFirstAssumedValueUnlessAllAreWanted) {
  const v1::Scenario design = shop_with_standby("takes: 30s", 600);
  EXPECT_THAT(judged_with(design).conditions(), IsEmpty());
  const v1::Judgement first = judged_with(design, {.limits = LimitDepth::first});
  ASSERT_EQ(first.conditions_size(), 1);
  EXPECT_EQ(first.conditions(0).text(), "the standby of db takes over by itself");
  EXPECT_TRUE(first.are_conditions_partial());
  const v1::Judgement all = judged_with(design, {.limits = LimitDepth::all});
  EXPECT_GT(all.conditions_size(), 1);
  EXPECT_FALSE(all.are_conditions_partial());
}

TEST(EventLimits, AnOpenDefaultGetsItsQuestionAndAStatedRangeItsLimit) {
  const Effort plain{.limits = LimitDepth::first};
  const v1::Judgement open = judged_with(shop_with_standby("fenced: true", 100), plain);
  EXPECT_EQ(open.doubt().path(), "components.db.standby.takes");
  EXPECT_THAT(open.conditions(), IsEmpty());
  const v1::Judgement stated =
      judged_with(shop_with_standby("takes: between 10s and 5min", 100), plain);
  EXPECT_EQ(stated.answer(), v1::ANSWER_UNKNOWN);
  ASSERT_EQ(stated.conditions_size(), 1);
  // Three checks every 10 s, and their timeout, take up to 32 s of the 100 s.
  EXPECT_THAT(stated.conditions(0).at_most(), ::testing::AnyOf(55, 60));
}

// The failover time comes first, but 30 s to 60 s all meet the rto. Only the lag can break the rpo.
TEST(EventLimits, AnUnknownAsksForTheValueThatDecides) {
  const v1::Judgement verdict = judged_with(load(R"(
scenario: shop
places: [a, b]
components:
  web: {in: [a, b], replicas: 4, timeout: 1s, needs: db}
  db: {type: database, in: b,
       standby: {in: a, takes: between 30s and 60s, behind: between 0s and 8s}}
capabilities: {buy: {needs: web, slo: {target: 99%, rto: 10min, rpo: 5s}}}
users: {people: {rate: 5/s, uses: buy}}
faults: {lost: {at: 5min, for: 40min, down: b}}
)"));
  EXPECT_EQ(verdict.doubt().path(), "components.db.standby.behind");
}

TEST(EventLimits, AValueThatWasNotTriedIsNoLimit) {
  const v1::Scenario design = shop_with_standby(kStatedFailover, 600);
  const v1::Judgement whole = judged_with(design, {.limits = LimitDepth::first});
  ASSERT_EQ(whole.conditions_size(), 1);
  int unfinished = 0;
  for (double work = 0; work < 2; work = 3 * work + .02) {
    const v1::Judgement cut =
        judged_with(design, {.limits = LimitDepth::first, .work_of_step = work});
    EXPECT_EQ(cut.answer(), v1::ANSWER_HOLDS);
    if (!cut.conditions().empty()) {
      EXPECT_EQ(cut.conditions(0).text(), whole.conditions(0).text());
      break;
    }
    EXPECT_THAT(cut.reason(), ::testing::ContainsRegex("not (all )?found"));
    ++unfinished;
  }
  EXPECT_GT(unfinished, 1);
}

TEST(EventLimits, FollowACachedVerdictWithoutRepeatingIt) {
  const std::filesystem::path folder = ::testing::TempDir() + "limits-" + std::to_string(getpid());
  const RunCache cache(folder, "test");
  const v1::Scenario design = shop_with_standby(kStatedFailover, 600);
  int first_runs = 0;
  int updates = 0;
  const auto cached = [&](LimitDepth depth) {
    first_runs = updates = 0;
    return judged_with(design, {.limits = depth,
                                .progress = [&](const WorkProgress& /*now*/) { ++updates; },
                                .on_first_run = [&](const v1::RunRecord& /*run*/) { ++first_runs; },
                                .cache = &cache})
        .DebugString();
  };
  cached(LimitDepth::none);
  EXPECT_GT(first_runs, 0);
  for (const LimitDepth depth : {LimitDepth::all, LimitDepth::first}) {
    const std::string fresh = judged_with(design, {.limits = depth}).DebugString();
    EXPECT_EQ(cached(depth), fresh);
    EXPECT_EQ(first_runs, 0);
    EXPECT_EQ(cached(depth), fresh);
    EXPECT_EQ(updates, 0) << "no run was made";
  }
  std::filesystem::remove_all(folder);
}

// A limit may leave half of its room to other seeds, and is rounded down by up to a quarter.
v1::Precondition well_beyond(const Guess& guess, v1::Precondition limit) {
  constexpr double kSlackS = 10;
  if (limit.has_at_most() && limit.unit() == v1::UNIT_DURATION) {
    limit.set_at_most(std::min(guess.ends.most, 3 * limit.at_most() + kSlackS));
  } else {
    limit.set_at_most(limit.has_at_most() ? guess.ends.most : guess.ends.least);
  }
  return limit;
}

// A full list also promises to hold with the values that it does not name at their worse ends.
Bounds with_others_at_worst(const Guesses& guesses, Bounds limits) {
  for (const std::string name : {"web", "db"}) {
    for (const char* field : {"startup", "health_check.every", "health_check.misses",
                              "health_check.timeout", "needs.db.leaves_after"}) {
      const Guess* guess = guesses.find(fmt::format("components.{}.{}", name, field));
      if (guess == nullptr ||
          std::ranges::count(limits, guess->range.path(), &v1::Precondition::path) > 0)
        continue;
      v1::Precondition& one = limits.emplace_back();
      one.set_path(guess->range.path());
      one.set_at_most(guess->worse());
    }
  }
  return limits;
}

TEST(Laws, ADesignHoldsAtEachPrintedLimitAndNotWellBeyond) {
  std::mt19937 draws(130);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the law is seeded
  const auto pick = [&](const auto& list) { return list[draws() % list.size()]; };
  int limits_played = 0;
  int without_budget = 0;
  for (int number = 0; number < 12; ++number) {
    const std::string standby = pick(std::vector<std::string>{
        kStatedFailover, "takes: 45s, automatic: true, fenced: true", "takes: 20s",
        "takes: between 10s and 20min, automatic: true, fenced: true"});
    const int rto_s = pick(std::vector{90, 120, 300, 900});
    const v1::Scenario design = shop_with_standby(standby, rto_s, pick(std::vector{2, 5, 20}));
    const Effort effort{
        .limits = number % 2 == 0 ? LimitDepth::first : LimitDepth::all,
        .work_of_step = number % 3 == 2 ? pick(std::vector{.02, .1, .5, 2.}) : kWorkOfStep};
    SCOPED_TRACE(
        fmt::format("{}: {}, rto {} s, work {}", number, standby, rto_s, effort.work_of_step));
    const v1::Judgement verdict = judged_with(design, effort);
    const v1::Judgement bare = judged_with(design);
    EXPECT_EQ(verdict.answer(), bare.answer());
    EXPECT_EQ(verdict.doubt().path(), bare.doubt().path());
    without_budget += verdict.reason().find(" found.") != std::string::npos ? 1 : 0;

    const Bounds limits(verdict.conditions().begin(), verdict.conditions().end());
    if (limits.empty()) continue;
    const auto answer_with = [&](const Bounds& stated) {
      return judged_with(with_stated_values(design, stated)).answer();
    };
    EXPECT_EQ(answer_with(limits), v1::ANSWER_HOLDS);
    const DesignView view(design, {});
    const Guesses guesses(view);
    const bool is_full = effort.limits == LimitDepth::all && !verdict.are_conditions_partial() &&
                         std::ranges::any_of(limits, &v1::Precondition::is_usual);
    for (std::size_t index = 0; index < limits.size(); ++index) {
      Bounds stated = is_full ? with_others_at_worst(guesses, limits) : limits;
      stated[index] = well_beyond(*guesses.find(limits[index].path()), limits[index]);
      EXPECT_NE(answer_with(stated), v1::ANSWER_HOLDS) << limits[index].text();
      ++limits_played;
    }
  }
  EXPECT_GT(limits_played, 12);
  EXPECT_GT(without_budget, 0);
}

}  // namespace
}  // namespace chokepoint::sim
