#include "analysis/search/fix/fix.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <random>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/judge/harm.h"
#include "analysis/play/experiment/experiment.h"
#include "analysis/play/trials/trials.h"
#include "analysis/search/review/known_weaknesses.h"
#include "analysis/search/trial_harms.h"
#include "scenarios/model/objectives.h"
#include "tests/analysis/review.h"
#include "tests/further.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::Not;

const SearchOptions kFixedFailures = single_failures(Asserted::findings);

std::string shop_with(const std::string& components, const std::string& rate = "20/s",
                      const std::string& objectives = "") {
  return fmt::format(
      "scenario: shop\nplaces: [eu/a, eu/b, eu/c]\ncomponents: {{{}}}\n"
      "capabilities: {{buy: {{needs: web{}}}}}\nusers: {{people: {{rate: {}, uses: buy}}}}\n",
      components, objectives.empty() ? "" : ", slo: {target: 99%, " + objectives + "}", rate);
}

struct Fixed {
  v1::Scenario design;
  v1::SearchReport report;
};

Fixed fix_of(const std::string& text) {
  ScenarioFile file(text, "test.yaml");
  const auto loader = [&](const std::vector<std::string>& changes) -> Result<v1::Scenario> {
    LoadResult loaded = file.load({.overrides = changes});
    if (!loaded.errors.empty()) return loaded.errors.front();
    return std::move(loaded.scenario);
  };
  const v1::Scenario design = load(text);
  const Result<FixedDesign> fixed = fix_design(design, review_of(design), loader, kFixedFailures);
  EXPECT_TRUE(fixed) << fixed.error().message;
  return fixed ? Fixed{load(text, {.overrides = fixed->overrides}), fixed->report} : Fixed();
}

std::set<std::string> ranked_finding_ids(const v1::SearchReport& report) {
  std::set<std::string> ids;
  for (const v1::Finding& finding : report.findings()) {
    if (!finding.is_inherent()) ids.insert(finding.id());
  }
  return ids;
}

// The texts of the moves that the review offers for this finding, or for all.
std::vector<std::string> offered(const v1::SearchReport& report, const std::string& id = "") {
  std::vector<std::string> texts;
  for (const v1::Finding& finding : report.findings()) {
    for (const v1::Remedy& remedy : finding.remedies()) {
      if (!remedy.changes().empty() && (id.empty() || finding.id() == id))
        texts.push_back(remedy.text());
    }
  }
  return texts;
}

constexpr const char* kSlowFailover =
    "web: {in: eu, replicas: 6, capacity: 30/s, needs: db},"
    "db: {type: database, in: eu/a, standby: {in: eu/b, takes: 2min}}";

TEST(OfferedMoves, ShortenAFailoverInsteadOfAddingIdleReplicas) {
  EXPECT_THAT(offered(review_of(load(shop_with(kSlowFailover))), "place:eu/a"),
              ElementsAre("Let db fail over faster: detect a failure within 17 s and promote the "
                          "standby within 30 s."));
}

TEST(OfferedMoves, SizeHeadroomFromLoadAndCapacity) {
  // 90/s at 85 % of 10/s need 11 replicas: 17 before the loss of a third, and 22 for twice the
  // load.
  const v1::SearchReport report =
      review_of(load(shop_with("web: {in: eu, replicas: 10, capacity: 10/s}", "90/s")));

  EXPECT_THAT(offered(report, "place:eu/a"), Contains("Run 17 replicas of web."));
  EXPECT_THAT(offered(report, "surge:people"), Contains("Run 22 replicas of web."));
}

TEST(OfferedMoves, FollowTheLoadBehindAColdCacheAndToAnAlternative) {
  const std::string cached = shop_with(
      "web: {needs: cache}, cache: {type: cache, hits: 90%, needs: db},"
      "db: {type: database, capacity: 20/s}",
      "51/s");
  const std::string cells = shop_with(
      "web: {one_of: [east: 50%, west: 50%]}, east: {in: eu/a, replicas: 3, capacity: 10/s},"
      "west: {in: eu/b, replicas: 3, capacity: 10/s}",
      "48/s");

  EXPECT_THAT(offered(review_of(load(cached))), Contains("Raise the capacity of db to 60/s."));
  EXPECT_THAT(offered(review_of(load(cells))), Contains("Run 6 replicas of west."));
}

TEST(OfferedMoves, EachReduceTheHarmOfTheirFinding) {
  for (const std::string& text : {
           shop_with(kSlowFailover),
           shop_with("web: {in: eu/a, replicas: 3, capacity: 10/s}"),
           shop_with("web: {in: eu, replicas: 3..4, capacity: 10/s}"),
           shop_with("web: {in: eu, replicas: 3, health_check: {every: 2min}}"),
           shop_with("web: {one_of: [east, west], ttl: 5min}, east: {in: eu/a}, west: {in: eu/b}"),
           shop_with("web: {in: eu, replicas: 3, needs: api}, api: {replicas: 1}") +
               "faults: {crash: {every: 30d, for: 20min, down: api}}",
       }) {
    const v1::Scenario design = load(text);
    const v1::SearchReport report = review_of(design);
    EXPECT_THAT(offered(report), Not(IsEmpty())) << text;
    for (const v1::Finding& finding : report.findings()) {
      for (const v1::Remedy& remedy : finding.remedies()) {
        if (remedy.changes().empty()) continue;
        Selection selection;
        for (const v1::Change& change : remedy.changes())
          selection.overrides.push_back(as_override(change));
        const v1::Scenario changed = load(text, selection);
        const Failures failures = equivalent_failures(
            design, {finding.failures().begin(), finding.failures().end()}, changed);

        const Result<std::vector<v1::Harm>> harms =
            try_failures(changed, {failures}, kFixedFailures);

        ASSERT_TRUE(harms);
        EXPECT_LT(harm_total(harms->front()), .9 * harm_total(finding.harm()))
            << text << finding.id() << ": " << remedy.text();
      }
    }
  }
}

TEST(Fix, EndsWithTheFewestReplicasThatGiveTheSameResult) {
  const std::string text = shop_with("web: {in: eu, replicas: 5, capacity: 10/s}", "46/s");

  const Fixed fixed = fix_of(text);

  // Twice the load is 92/s, and the calculated number with its margin is 11.
  EXPECT_EQ(fixed.design.components().at("web").replicas().least(), 10U);
  EXPECT_THAT(ranked_finding_ids(fixed.report), IsEmpty());
  EXPECT_EQ(fixed.report.fix().remedies(0).text(), "Run 10 replicas of web.");
}

TEST(Fix, CuresAnOverloadThatNoFailureCauses) {
  const std::string text =
      shop_with("web: {in: eu, replicas: 3, capacity: 10/s}", "29.5/s", "p95: 500ms");

  // 29.5/s at 85 % of 10/s need four replicas.
  EXPECT_THAT(offered(review_of(load(text)), "nothing"), Contains("Run 4 replicas of web."));
  EXPECT_THAT(ranked_finding_ids(fix_of(text).report), Not(Contains("nothing")));
}

TEST(OfferedMoves, TakeAZoneWithSeveralHallsForAZone) {
  const v1::Scenario design = load(R"(
scenario: shop
places: {site-1: {level: zone}, site-1/east: {}, site-1/west: {}}
components: {web: {in: site-1, replicas: 2}}
capabilities: {buy: web}
)");

  EXPECT_THAT(offered(review_of(design), "place:site-1"), Contains(::testing::HasSubstr("site-2")));
}

TEST(Fix, FailsOverAsFastAsTheRtoRequires) {
  const Fixed relaxed = fix_of(shop_with(kSlowFailover, "5/s", "rto: 1min"));
  const Fixed strict = fix_of(shop_with(kSlowFailover, "5/s", "rto: 30s"));

  EXPECT_EQ(relaxed.design.components().at("db").standby().takes().to(), 30);
  EXPECT_EQ(strict.design.components().at("db").standby().takes().to(), 10);
  EXPECT_THAT(ranked_finding_ids(strict.report), IsEmpty());
}

TEST(Fix, GivesABusyDatabaseAStandbyDespiteASmallerSideEffect) {
  const Fixed fixed = fix_of(shop_with("web: {needs: db}, db: {type: database, in: eu/a}", "2/s"));

  EXPECT_TRUE(fixed.design.components().at("db").has_standby());
}

TEST(Fix, GivesWhatMustRunOnceOnlyAFencedStandby) {
  const Fixed fixed = fix_of(
      shop_with("web: {in: eu, replicas: 3, needs: [job-scheduler, signer, api, cron-ui]},"
                "job-scheduler: {in: eu/a, replicas: 1}, signer: {in: eu/a, singleton: true},"
                "api: {in: eu/a, replicas: 1}, cron-ui: {in: eu/a, replicas: 1, singleton: false}",
                "2/s"));

  for (const char* name : {"job-scheduler", "signer"}) {
    const v1::Component& spec = fixed.design.components().at(name);
    EXPECT_EQ(spec.replicas().most(), 1U) << name;
    EXPECT_TRUE(spec.standby().fenced() && !spec.standby().sync()) << name;
  }
  for (const char* name : {"api", "cron-ui"})
    EXPECT_EQ(fixed.design.components().at(name).replicas().least(), 2U) << name;
}

TEST(OfferedMoves, NeverCopyAMigration) {
  const std::string text = shop_with(
      "web: {in: eu, replicas: 3, needs: [migrate: {only_for: startup}]},"
      "migrate: {in: eu/a, replicas: 1}");
  v1::Finding finding;
  *finding.add_failures() = candidate(kinds::kPlace, "eu/a");
  finding.add_weak_points("migrate");

  EXPECT_THAT(applicable_moves(load(text), finding), IsEmpty());
}

// Two sites, near or far, and objectives that the usual moves can break.
std::string drawn_design(unsigned seed) {
  std::mt19937 random(seed);
  const auto any_of = [&](const std::vector<const char*>& choices) {
    return choices[random() % choices.size()];
  };
  const char* latency = any_of({"1ms", "15ms"});
  const char* web = any_of({"in: a, replicas: 2", "in: a, replicas: 1", "in: [a, b]"});
  const char* calls = any_of({"1x", "12x"});
  const char* standby = any_of({"", ", standby: {in: b, automatic: false, behind: 5s}",
                                ", standby: {in: b, takes: 2min, behind: 5s}"});
  const char* p95 = any_of({"300ms", "2s"});
  const char* rto = any_of({"5s", "20s", "5min"});
  const char* rpo = any_of({"0s", "1min"});
  return fmt::format(R"(
scenario: drawn
places: {{a: {{latency: {0}}}, b: {{latency: {0}}}}}
components:
  web: {{{1}, needs: [db: {{calls: {2}, only_for: buy}}]}}
  db: {{type: database, in: a, takes: 1ms{3}}}
capabilities:
  buy: {{needs: web, slo: {{target: 99%, p95: {4}, rto: 10min, rpo: {6}}}}}
  browse: {{needs: web, slo: {{target: 99%, rto: {5}}}}}
users: {{people: {{rate: 2/s, uses: [buy, browse]}}}}
)",
                     latency, web, calls, standby, p95, rto, rpo);
}

// The verdicts of `run` that are missed, without a fault and with each of these.
std::set<std::string> missed_by(const v1::Scenario& design,
                                const std::vector<std::string>& targets) {
  std::vector<Job> jobs = {{.scenario = design, .options = {}}};
  for (const std::string& target : targets) {
    v1::Fault fault = make_fault(v1::STATE_DOWN, target);
    set_duration(fault, kFailureLasts);
    jobs.push_back({.scenario = with_faults(design, {{"lost", fault}}), .options = {}});
  }
  std::set<std::string> missed;
  std::size_t index = 0;
  for (Result<v1::RunRecord>& record : run_forked(jobs, 1)) {
    EXPECT_TRUE(record);
    judge_objectives(jobs[index].scenario, *record);
    const std::string event = index == 0 ? "nothing" : targets[index - 1];
    ++index;
    for (const v1::Verdict& verdict : record->verdicts()) {
      if (!verdict.met()) missed.insert(event + " " + verdict.name());
    }
  }
  return missed;
}

TEST(Fix, BreaksNoObjectiveThatHeldInDrawnDesigns) {
  int improved = 0;
  const int designs = usual_or_further(2, 8);
  for (int seed = 1; seed <= designs; ++seed) {
    const std::string text = drawn_design(seed);
    const std::vector<std::string> targets = {"a", "b", "db"};
    const std::set<std::string> before = missed_by(load(text), targets);

    const std::set<std::string> after = missed_by(fix_of(text).design, targets);

    for (const std::string& missed : after) {
      // Slow answers may take the place of an outage.
      const std::string event = missed.substr(0, missed.find(' '));
      const bool was_down = missed == event + " " + objective_name("p95", "buy") &&
                            before.contains(event + " " + objective_name("rto", "buy"));
      EXPECT_TRUE(before.contains(missed) || was_down) << missed << text;
    }
    improved += after.size() < before.size() ? 1 : 0;
  }
  EXPECT_GE(improved, designs / 2) << "a fix that changes nothing keeps every objective too";
}

}  // namespace
}  // namespace chokepoint::sim
