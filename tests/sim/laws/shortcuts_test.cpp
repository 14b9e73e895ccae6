// The default run tells what the exact run tells, and what cannot matter changes no verdict.
// CHOKEPOINT_DRAWN=5000 draws other designs than usual.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <vector>

#include "analysis/judge/judgement.h"
#include "analysis/play/play.h"
#include "tests/sim/laws/drawn_outage.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

constexpr std::uint64_t kReferenceRuns = 3;

std::uint64_t first_drawn_outage() {
  const char* first = std::getenv("CHOKEPOINT_DRAWN");
  return first == nullptr ? 0 : std::strtoull(first, nullptr, 10);
}

v1::RunRecord run_in_child(const v1::Scenario& design, const RunOptions& options) {
  const Result<v1::RunRecord> record = run_forked({{design, options}}, 1).front();
  EXPECT_TRUE(record) << record.error().message;
  return record ? *record : v1::RunRecord();
}

double seconds_down(const v1::RunRecord& record) {
  double sum = 0;
  for (const auto& outage : record.outages()) sum += outage.to_s() - outage.from_s();
  return sum;
}

double allowed_error(double outage) { return std::max(15., .15 * outage); }

// Runs of one design with the seeds 1 to 3. Each is made when it is first needed.
class ReferenceRuns {
 public:
  ReferenceRuns(const v1::Scenario& design, bool are_exact)
      : design_(design), are_exact_(are_exact) {}

  const v1::RunRecord& with_seed(std::uint64_t seed) {
    while (runs_.size() < seed)
      runs_.push_back(run_in_child(design_, {.seed = runs_.size() + 1, .exact = are_exact_}));
    return runs_[seed - 1];
  }

  bool all(const auto& is_true_of) {
    for (std::uint64_t seed = 1; seed <= kReferenceRuns; ++seed) {
      if (!is_true_of(with_seed(seed))) return false;
    }
    return true;
  }

  bool all_answer(v1::Answer answer) {
    return all([&](const auto& run) { return judgement_of(design_, run, {}).answer() == answer; });
  }

 private:
  const v1::Scenario& design_;
  bool are_exact_;
  std::vector<v1::RunRecord> runs_;
};

// As the command `run` judges it, with further seeds where chance may decide.
bool holds_for_user(const v1::Scenario& design, const v1::RunRecord& record) {
  const Result<Played> played =
      play({design, {.seed = record.seed()}}, as_drawn(), {.tries_ends = false});
  return played->worst().record.judgement().answer() == v1::ANSWER_HOLDS;
}

void expect_agreement_with_exact_runs(std::uint64_t first, std::uint64_t count) {
  std::uint64_t outages = 0;
  std::uint64_t too_short = 0;
  std::uint64_t too_long = 0;
  for (std::uint64_t draw = first; draw < first + count; ++draw) {
    const DrawnOutage drawn(draw);
    SCOPED_TRACE(fmt::format("draw {}:\n{}", draw, drawn.text()));
    v1::Scenario design = load(drawn.text());
    ReferenceRuns exact(design, true);
    const double expected = seconds_down(exact.with_seed(1));
    outages += expected > 0 ? 1 : 0;
    if (draw % 2 == 0 && expected > 0)  // a near miss
      design.mutable_capabilities()->at("use").mutable_slo()->set_rto(.85 * expected);

    const v1::RunRecord usual = run_in_child(design, {});
    EXPECT_FALSE(judgement_of(design, usual, {}).answer() == v1::ANSWER_HOLDS &&
                 exact.all_answer(v1::ANSWER_FAILS) && holds_for_user(design, usual))
        << "it holds with " << seconds_down(usual) << " s instead of " << expected;

    const auto differs = [&](double sign) {
      return exact.all([&](const v1::RunRecord& run) {
        return sign * (seconds_down(usual) - seconds_down(run)) > allowed_error(seconds_down(run));
      });
    };
    if (!differs(-1) && !differs(1)) continue;
    ++(differs(-1) ? too_short : too_long);
    fmt::print(stderr, "Draw {} is down for {:.0f} s instead of {:.0f} s:\n{}", draw,
               seconds_down(usual), expected, drawn.text());
  }
  fmt::print(stderr, "Of {} draws, {} have an outage. {} are too short, and {} too long.\n", count,
             outages, too_short, too_long);
  EXPECT_GE(3 * outages, count);
  EXPECT_LE(50 * (too_short + too_long), count);  // 2 %
}

TEST(Shortcuts, TheDefaultRunAgreesWithExactRuns) {
  expect_agreement_with_exact_runs(first_drawn_outage(), 50);
}

TEST(Shortcuts, TheDefaultRunAgreesWithExactRunsInFurtherDraws) {
  expect_agreement_with_exact_runs(first_drawn_outage() + 50, 550);
}

// All but the first narrowly miss their rto.
TEST(Shortcuts, TheDefaultRunAgreesWithExactRunsInHardDraws) {
  for (const std::uint64_t draw : {20452U, 40169U, 40227U, 50460U, 50538U})
    expect_agreement_with_exact_runs(draw, 1);
}

// Two of three seeds collapse, but not the first.
TEST(Shortcuts, ALuckyFirstSeedDoesNotHold) {
  const v1::Scenario design = load(DrawnOutage(60469).text());
  EXPECT_FALSE(holds_for_user(design, run_in_child(design, {})));
}

// Half of the origin's slow servers are busy when the burst of misses arrives.
TEST(Shortcuts, ABurstWaitsForTheWorkThatIsUnderWay) {
  const v1::Scenario design = load(R"(
scenario: flush
horizon: 40s
components:
  cache: {replicas: 1, takes: 1ms, hits: 90%, ttl: 1h, coalesce: true, warm_up: 1850ms, needs: origin}
  origin: {replicas: 1, takes: 250ms..750ms, capacity: 12/s}
capabilities: {read: cache}
users: {clients: {rate: 60/s, uses: read, patience: 30s}}
faults: {flush: {at: 20s, empty: cache}}
)");
  const auto mean_p95 = [&](bool exact) {
    constexpr int kSeeds = 30;
    double sum = 0;
    for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
      const v1::RunRecord record = run_in_child(design, {.seed = seed, .exact = exact});
      for (const v1::Measure& one : record.measures())
        sum += one.subject() == "read" && one.name() == "response_p95" ? one.value() : 0;
    }
    return sum / kSeeds;
  };
  EXPECT_NEAR(mean_p95(false) / mean_p95(true), 1, .05);
}

// The queue grows by 0.4 requests per second, so the wait reaches a minute after about 4.2 hours.
TEST(Shortcuts, AQueueThatGrowsSlowlyOverflows) {
  const v1::Scenario design = load(R"(
scenario: creep
horizon: 9h
components: {web: {replicas: 1, takes: 10ms, capacity: 100/s}}
capabilities: {use: web}
users: {all: {rate: 80/s, uses: use, patience: 60s}}
faults: {peak: {at: 60s, for: 8h, busy: all, by: 1.255x}}
)");
  for (std::uint64_t seed = 1; seed <= 3; ++seed)
    EXPECT_GT(seconds_down(run_in_child(design, {.seed = seed})), 3600) << seed;
}

// The crash fails a few deliveries, and leaves 20 messages for 128 threads.
TEST(Shortcuts, ASmallBacklogFillsFewThreadsInExactRuns) {
  const v1::Scenario design = load(R"(
scenario: restart
horizon: 1min
components:
  jobs: {replicas: 1, queue: {copies: 1}, takes: 1ms, timeout: 30min, needs: worker}
  worker: {replicas: 1, startup: 500ms, takes: 50ms, threads: 128, timeout: 10min, needs: db}
  db: {replicas: 1, takes: 200ms, capacity: 20/s}
capabilities: {read: db, upload: jobs}
users:
  readers: {rate: 6/s, uses: read, patience: 3s}
  senders: {rate: 8/s, uses: upload}
faults: {restart: {at: 20s, for: 2s, down: worker}}
)");
  for (std::uint64_t seed = 1; seed <= 10; ++seed)
    EXPECT_EQ(seconds_down(run_in_child(design, {.seed = seed, .exact = true})), 0) << seed;
}

TEST(Shortcuts, AnEndlessFaultOfAQueueIsNoBetterThanALongOne) {
  for (const std::string length : {"for: 2h, ", ""}) {
    const v1::Scenario design = load(R"(
scenario: jobs
components: {web: {needs: {jobs: {optional: true}}}, jobs: {type: queue, needs: worker}, worker: {}}
capabilities: {buy: web}
users: {people: {rate: 20/s, uses: buy}}
faults: {lost: {at: 1min, )" + length +
                                     "down: jobs}}");
    EXPECT_FALSE(holds_for_user(design, run_in_child(design, {}))) << length;
  }
}

// Names choose the random streams, so a verdict has changed only if it has with all three seeds.
TEST(Shortcuts, WhatCannotMatterChangesNoVerdict) {
  const std::uint64_t first = first_drawn_outage();
  for (std::uint64_t draw = first; draw < first + 20; ++draw) {
    const v1::Scenario design = load(DrawnOutage(draw).text());
    ReferenceRuns plain(design, false);
    const v1::Judgement judgement = judgement_of(design, plain.with_seed(1), {});
    for (const Rewriting& rewriting : {Rewriting{.idle_components = 8},
                                       {.has_other_names = true},
                                       {.is_reversed = true},
                                       {.more_minutes = 20},
                                       {.zero = 1e-6}}) {
      if (rewriting.more_minutes > 0 && judgement.harm().is_cut_off()) continue;
      const DrawnOutage drawn(draw, rewriting);
      const v1::Scenario rewritten = load(drawn.text());
      const bool differs = ReferenceRuns(rewritten, false).all([&](const v1::RunRecord& run) {
        return judgement_of(rewritten, run, {}).answer() != judgement.answer();
      });
      EXPECT_FALSE(differs && plain.all_answer(judgement.answer()))
          << "draw " << draw << " is no longer " << v1::Answer_Name(judgement.answer()) << ":\n"
          << drawn.text();
    }
  }
}

}  // namespace
}  // namespace chokepoint::sim
