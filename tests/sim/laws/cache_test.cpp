// A cache with a time to live against renewal theory. Requests for one entry are a Poisson process
// with the mean gap `warm_up`, so the share of the requests that meet a state is its share of the
// time (Jung, Berger and Balakrishnan, "Modeling TTL-based Internet caches", 2003).
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <array>
#include <cmath>

#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

constexpr double kHorizon = 1200;
constexpr double kTolerance = .015;

struct Outcome {
  double success;
  double origin_calls;  // for each request
};

// Single requests with skipped time, without it, and packets. By default, entries are fresh for 6 s
// and then wait 2 s for a request, which gives 75 % of hits.
std::vector<Outcome> play(std::string_view cache, std::string_view fault, double hits = .75) {
  std::vector<Job> jobs;
  for (const auto& [rate, is_exact] : {std::pair(60, false), {60, true}, {6000, false}}) {
    const std::string text = fmt::format(R"(
scenario: cache
horizon: {}s
components:
  cdn: {{hits: {}%, ttl: 6s, warm_up: 2s, takes: 0s, timeout: 1min, needs: origin, {}}}
  origin: {{takes: 0s, health_check: {{disabled: true}}}}
capabilities: {{read: cdn}}
users: {{readers: {{rate: {}/s, uses: read, patience: 3s}}}}
faults: {{{}}}
)",
                                         kHorizon, 100 * hits, cache, rate, fault);
    jobs.push_back({.scenario = load(text), .options = {.exact = is_exact}});
  }
  std::vector<Outcome> outcomes;
  for (const Result<v1::RunRecord>& record : run_forked(jobs, 2)) {
    EXPECT_TRUE(record) << record.error().message;
    const double requests = measure(*record, "capability", "read", "requested").value_or(NAN);
    outcomes.push_back(
        {measure(*record, "capability", "read", "success_ratio").value_or(NAN),
         measure(*record, "component", "origin", "arrived").value_or(NAN) / requests});
  }
  return outcomes;
}

void expect_all(const std::vector<Outcome>& outcomes, double Outcome::*what, double expected) {
  constexpr std::array kNames = {"single requests", "exact", "packets"};
  for (std::size_t i = 0; i < outcomes.size(); ++i)
    EXPECT_NEAR(outcomes[i].*what, expected, kTolerance) << kNames.at(i);
}

TEST(CacheLife, MissesOnceForEachExpiry) {
  expect_all(play("", ""), &Outcome::origin_calls, 1 / (1 + 6. / 2));
}

TEST(CacheLife, KeepsTheStatedHitsWhateverExpiryExplains) {
  for (const double hits : {.4, .95})
    expect_all(play("", "", hits), &Outcome::origin_calls, 1 - hits);
}

TEST(CacheLife, HitsMoreOftenInASurge) {
  expect_all(play("", "surge: {at: 0s, busy: readers, by: 3x}"), &Outcome::origin_calls,
             1 / (1 + 3 * 6. / 2));
}

// Of the 10 s in which a call is under way, only those who come in the last 3 s get its answer.
TEST(CacheLife, LosesItsHitsBehindASlowOrigin) {
  const double cycle = 6 + 2 + 10;
  expect_all(play("coalesce: true", "slow: {at: 0s, slow: origin, by: 10s}"), &Outcome::success,
             (6 + 3) / cycle);
}

// Each call that an entry has made brings an answer, and starts the ttl again.
TEST(CacheLife, StaysFreshLongerWithoutSharedCalls) {
  const double fresh = 6 + 10 - 2 * (1 - std::exp(-10. / 2));
  expect_all(play("", "slow: {at: 0s, slow: origin, by: 10s}"), &Outcome::success,
             fresh / (fresh + 2 + 10));
}

TEST(CacheLife, HidesASlowOriginWhileItRevalidates) {
  const auto outcomes =
      play("stale_while_revalidate: 5min", "slow: {at: 0s, slow: origin, by: 10s}", .999);
  expect_all(outcomes, &Outcome::success, 1);
  expect_all(outcomes, &Outcome::origin_calls, 2. / (6 + 2 + 10));
}

// A fresh entry has half of its ttl left, and an expired one has waited for 2 s.
TEST(CacheLife, AnswersUntilItsStaleCopiesRunOut) {
  const double answered = .75 * (3 + 300) + .25 * (300 - 2);
  expect_all(play("stale_if_error: 5min", "lost: {at: 0s, down: origin}"), &Outcome::success,
             answered / kHorizon);
}

// The first call fails in half of the cycles. Then one more request fails on average.
TEST(CacheLife, LosesAStaleEntryToAnError) {
  const auto outcomes = play("stale_while_revalidate: 5min, errors_drop_stale: true",
                             "errors: {at: 0s, failing: origin, share: 50%}", .999);
  expect_all(outcomes, &Outcome::success, 1 - .5 / (6. / 2 + 2));
}

// On average, one call fails for each that succeeds.
TEST(CacheLife, HoldsEachErrorForTheNegativeTtl) {
  expect_all(play("negative_ttl: 10s", "errors: {at: 0s, failing: origin, share: 50%}"),
             &Outcome::success, (6. + 2) / (6 + 2 + 2 + 10));
}

}  // namespace
}  // namespace chokepoint::sim
