// What a verdict rests on, and what `play` keeps.
#include "analysis/play/play.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include "analysis/play/own_faults.h"
#include "analysis/play/verdicts.h"
#include "tests/analysis/review.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

using ::testing::HasSubstr;

v1::Judgement verdict_on(const std::string& text, std::uint64_t seed = 1) {
  const Result<Played> played = play({load(text), {.seed = seed}}, own_faults(), {});
  EXPECT_TRUE(played) << played.error().message;
  return played ? played->worst().record.judgement() : v1::Judgement();
}

// Detection takes 32 s to 62 s, evenly, so the takeover ends after 107 s to 137 s.
std::string with_late_check(const std::string& rto) {
  return R"(
scenario: phase
places: [a, b]
components:
  web: {in: [a, b], timeout: 1s, needs: db}
  db: {type: database, in: a, health_check: {every: 30s, misses: 2, timeout: 2s},
       standby: {in: b, takes: 75s, sync: true, optional: true}}
users: {people: {rate: 10/s, uses: buy}}
faults: {crash: {at: 5min, for: 10min, down: a}}
capabilities: {buy: {needs: web, slo: {target: 99.9%, rto: )" +
         rto + "}}}";
}

TEST(Play, ReportsHowOftenThePhaseOfACheckMissesTheRto) {
  for (const std::uint64_t seed : {1, 2, 3, 4}) {
    const v1::Judgement verdict = verdict_on(with_late_check("122s"), seed);
    EXPECT_EQ(verdict.answer(), v1::ANSWER_FAILS);
    EXPECT_EQ(verdict.harm().risk().runs(), 20);
    EXPECT_NEAR(verdict.harm().risk().bad_runs(), 10, 7) << "three standard deviations";
    EXPECT_THAT(verdict.reason(), HasSubstr("misses its rto in"));
  }
  const v1::Judgement beyond_chance = verdict_on(with_late_check("145s"));
  EXPECT_EQ(beyond_chance.answer(), v1::ANSWER_HOLDS);
  EXPECT_EQ(beyond_chance.seeds(), 20);
}

TEST(Play, SlowAnswersAtRestExcuseOnlyThatMuch) {
  const auto slowed_by = [](const std::string& delay) {
    return verdict_on(
        "scenario: s\ncomponents: {web: {takes: 110ms..110ms}}\nusers: {u: {rate: 20/s, uses: "
        "buy}}\n"
        "capabilities: {buy: {needs: web, slo: {target: 99%, p95: 100ms}}}\n"
        "faults: {lag: {at: 5min, for: 5min, slow: web, by: " +
        delay + "}}");
  };
  EXPECT_EQ(slowed_by("5ms").answer(), v1::ANSWER_HOLDS);
  EXPECT_THAT(slowed_by("5ms").reason(), HasSubstr("Without any fault"));
  EXPECT_EQ(slowed_by("1s").answer(), v1::ANSWER_FAILS);
}

TEST(Play, ASurgeNamesTheCapacityThatItRestsOn) {
  const auto surge = [](const std::string& factor, const std::string& web = "") {
    return verdict_on("scenario: s\nplaces: [a]\ncomponents: {web: {in: a" + web +
                      "}}\ncapabilities: {buy: web}\nusers: {u: {rate: 20/s, uses: buy}}\n"
                      "faults: {rush: {at: 5min, for: 5min, busy: u, by: " +
                      factor + "}}");
  };
  const v1::Judgement doubled = surge("2x");
  EXPECT_EQ(doubled.answer(), v1::ANSWER_HOLDS);
  ASSERT_EQ(doubled.conditions_size(), 1);
  EXPECT_LT(doubled.conditions(0).at_most(), .5);
  EXPECT_GT(doubled.conditions(0).least_value(), 20) << "each of two replicas gets 20/s";
  EXPECT_EQ(surge("5x").doubt().unknown(), v1::UNKNOWN_CAPACITY);
  EXPECT_EQ(surge("5x", ", capacity: 200/s").answer(), v1::ANSWER_HOLDS);
}

TEST(Play, OnlyAStatedTimeoutMakesASlowPartFail) {
  const auto slowed = [](const std::string& target, const std::string& web) {
    return verdict_on(
        "scenario: s\nplaces: [a, b]\ncomponents:\n  db: {type: database, in: b}\n"
        "  web: {in: a, needs: db" +
        web +
        "}\ncapabilities: {buy: web}\nusers: {u: {rate: 5/s, uses: buy}}\n"
        "faults: {lag: {at: 5min, for: 20min, by: 1500ms, slow: " +
        target + "}}");
  };
  for (const char* target : {"db", "b"}) {
    EXPECT_EQ(slowed(target, "").answer(), v1::ANSWER_UNKNOWN) << target;
    EXPECT_EQ(slowed(target, ", timeout: 1s").answer(), v1::ANSWER_FAILS) << target;
  }
}

// One replica of 12/s is too few at the peak, which comes after 14 h.
v1::Judgement verdict_near_peak(const std::string& horizon, const std::string& lost) {
  const std::string text = R"(
scenario: s
places: [a, b]
components: {web: {in: [a, b], replicas: 2, capacity: 12/s, queue_limit: 5}}
capabilities: {buy: web}
users: {u: {rate: 20/s, uses: buy, demand: {period: 24h, points: [{at: 0h, level: 20%}, {at: 13h, level: 20%},
        {at: 14h, level: 100%}, {at: 15h, level: 100%}, {at: 16h, level: 20%}]}}}
faults:
  blip: {every: 1y, for: 3h, slow: web, by: 1ms}
  lost: {for: 20min, down: a, )" +
                           lost + "}\nhorizon: " + horizon;
  const DesignLoader changed = [&](const std::vector<std::string>& changes) {
    return load_scenario_text(text, "test.yaml", {.overrides = changes}).scenario;
  };
  return play({load(text), {}, changed}, own_faults({"blip"}), {})->worst().record.judgement();
}

TEST(Play, ANamedFaultMovesNoTimedOneOffItsDemand) {
  EXPECT_EQ(verdict_near_peak("16h", "at: 14h").answer(), v1::ANSWER_FAILS);
  const v1::Judgement early = verdict_near_peak("5h", "at: 1h");
  EXPECT_EQ(early.answer(), v1::ANSWER_UNKNOWN);
  EXPECT_THAT(early.reason(), HasSubstr("before the peak"));
}

TEST(Play, GivesTheSameBytesFromTheCacheAndOnAnyNumberOfWorkers) {
  const std::filesystem::path folder = ::testing::TempDir() + "play-" + std::to_string(getpid());
  const RunCache cache(folder, "test");
  const std::vector<std::string> rtos = {"122s", "145s", "20s"};
  int updates = 0;
  const auto bytes_with = [&](Effort effort) {
    std::string bytes;
    effort.progress = [&](const WorkProgress& /*now*/) { ++updates; };
    const auto play_at = [&](std::size_t index) -> DesignAndEvent {
      return {{load(with_late_check(rtos[index]))}, own_faults()};
    };
    EXPECT_TRUE(play_each(rtos.size(), play_at, effort, [&](std::size_t, Result<Played> played) {
      played->worst().record.clear_design();
      bytes += played->worst().record.SerializeAsString();
      return Ok{};
    }));
    return bytes;
  };
  const std::string fresh = bytes_with({.workers = 1});
  EXPECT_EQ(bytes_with({.workers = 4, .cache = &cache}), fresh);
  updates = 0;
  EXPECT_EQ(bytes_with({.cache = &cache}), fresh);
  EXPECT_EQ(updates, 0) << "no run was made";
  EXPECT_NE(bytes_with(Effort{.cache = &cache}.for_one_seed()), fresh);
  std::filesystem::remove_all(folder);
}

TEST(Play, CutVerdictsAreAnError) {
  v1::EventVerdicts whole;
  whole.add_cases()->mutable_record()->set_scenario("shop");
  const std::string bytes = encode_verdicts(whole);
  EXPECT_EQ(decode_verdicts(bytes)->DebugString(), whole.DebugString());
  for (std::size_t size = 0; size < bytes.size(); ++size)
    EXPECT_FALSE(decode_verdicts(bytes.substr(0, size))) << size;
  const Error error{.code = Code::not_found, .message = "no \"such\" thing", .hint = "look"};
  EXPECT_EQ(decode_verdicts(encode_verdicts(error)).error().message, error.message);
}

// One worker of 8/s is left for 10/s, so after 30 min the messages wait 6 min.
std::string with_backlog(const std::string& faults) {
  return R"(
scenario: s
places: [a, b, c]
components:
  jobs: {type: queue, in: c, replicas: 3, needs: worker}
  worker: {in: [a, b], replicas: 2, capacity: 8/s}
capabilities: {order: jobs, booked: {needs: {jobs: {within: 15min}}}}
users: {people: {rate: 10/s, uses: order}}
)" + faults;
}

const v1::FailureOutcome& outcome_of_lost(const v1::SearchReport& report, const std::string& name) {
  return *std::ranges::find_if(report.outcomes(), [&](const v1::FailureOutcome& one) {
    return one.failures(0).kind() == kinds::kPlace && one.failures(0).name() == name;
  });
}

TEST(WrittenFaults, NoFailureHoldsWhileItsBacklogGrows) {
  const v1::SearchReport report = review_of(load(with_backlog("")));
  EXPECT_EQ(outcome_of_lost(report, "a").answer(), v1::ANSWER_FAILS);
}

// Another fault follows two hours after the loss of a zone.
TEST(WrittenFaults, KeepTheirLengthInASearch) {
  const auto lost_for =
      [](const std::string& length) {
        const v1::SearchReport report = review_of(load(R"(
scenario: s
places: [a, b]
components: {web: {in: [a, b], replicas: 2, capacity: 100/s}}
capabilities: {buy: web}
users: {people: {rate: 10/s, uses: buy}}
faults:
  tired: {when: {down: a, for: 2h}, for: 20min, down: web}
  lost: {every: 1y, down: any zone, for: )" + length + "}"));
        return outcome_of_lost(report, "a");
      };
  EXPECT_EQ(lost_for("1h").answer(), v1::ANSWER_HOLDS);
  const v1::FailureOutcome longer = lost_for("4h");
  EXPECT_EQ(longer.answer(), v1::ANSWER_FAILS);
  EXPECT_EQ(longer.harm().written_length_s(), 4 * 3600);
}

}  // namespace
}  // namespace chokepoint::sim
