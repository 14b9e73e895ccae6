// The judge, the search and the remedies for shards and pilot lights.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <string>
#include <vector>

#include "analysis/design/failures/candidates.h"
#include "analysis/design/structure/structure.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/judgement.h"
#include "analysis/judge/record/findings.h"
#include "analysis/search/search.h"
#include "tests/analysis/review.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

constexpr const char* kFourCells =
    "c1: {in: eu/a}, c2: {in: eu/b}, c3: {in: eu/c}, c4: {in: eu/d}, web: {one_of: [c1, c2, c3, "
    "c4]";

v1::Scenario sharded_shop(const std::string& components, const std::string& rest = "") {
  return load(
      fmt::format("scenario: shop\nplaces: [eu/a, eu/b, eu/c, eu/d]\ncomponents: {{{}}}\n"
                  "capabilities: {{buy: {{needs: web, slo: {{target: 99%, rto: 10min}}}}}}\n"
                  "users: {{people: {{rate: 20/s, uses: buy}}}}\n{}",
                  components, rest));
}

v1::Scenario cells_with(int size, const std::string& rest = "") {
  return sharded_shop(fmt::format("{}, shard_size: {}}}", kFourCells, size), rest);
}

v1::Finding finding_in(const v1::Scenario& design, const std::string& id) {
  const Result<v1::SearchReport> report = search(design, single_failures(Asserted::findings));
  EXPECT_TRUE(report) << report.error().message;
  for (const v1::Finding& finding : report->findings()) {
    if (finding.id() == id) return finding;
  }
  return {};
}

std::vector<std::string> moves_of(const v1::Finding& finding) {
  std::vector<std::string> moves;
  for (const v1::Remedy& remedy : finding.remedies())
    moves.push_back(remedy.move() + " " + remedy.component());
  return moves;
}

TEST(Shards, BreakTheRtoForTheirUsersAndRankByTheirShare) {
  const std::string loss = "faults: {loss: {at: 1min, for: 8h, down: [eu/a, eu/b]}}";
  const std::vector<Job> jobs = {{.scenario = sharded_shop("web: {in: eu/a}", loss), .options = {}},
                                 {.scenario = cells_with(1, loss), .options = {}},
                                 {.scenario = cells_with(2, loss), .options = {}},
                                 {.scenario = cells_with(3, loss), .options = {}}};
  std::vector<RunRank> ranks;
  std::vector<std::string> texts;
  const auto records = run_forked(jobs, 2);
  for (std::size_t index = 0; index < jobs.size(); ++index) {
    ASSERT_TRUE(records[index]);
    const v1::Judgement judgement = judgement_of(jobs[index].scenario, *records[index], {});
    const v1::RunFindings found = findings::assess(*records[index]);
    ranks.push_back(rank_of_run(judgement, found));
    texts.push_back(found.headline().text() + " " + judgement.reason());
    EXPECT_EQ(objective_row(jobs[index].scenario, *records[index], judgement, "rto", "buy")
                  .value_or(v1::Verdict())
                  .met(),
              index == 3);
  }
  EXPECT_EQ(texts[2],
            "buy is down for 8 h 1 min for 16.7% of the users. buy down 8 h 1 min "
            "for 16.7% of the users (limit 10 min).");
  EXPECT_THAT(texts[1], HasSubstr("50% of the users"));
  for (std::size_t index = 1; index < ranks.size(); ++index)
    EXPECT_LT(ranks[index], ranks[index - 1]) << index;
}

TEST(Shards, AreNoRedundancyInCutSets) {
  const std::vector<v1::Candidate> zones = {candidate("place", "eu/a"), candidate("place", "eu/b"),
                                            candidate("place", "eu/c"), candidate("place", "eu/d")};
  const std::vector<std::size_t> sets_by_size = {4, 6, 4};  // C(4, K)
  for (int size = 1; size <= 3; ++size) {
    const v1::Scenario replicas = sharded_shop(fmt::format(
        "web: {{needs: db, retries: 3}}, db: {{in: eu, replicas: 4, shard_size: {}}}", size));
    for (const v1::Scenario& design : {cells_with(size), replicas}) {
      const Structure structure(design, "buy", zones);
      const std::vector<Indices> sets = structure.minimal_cuts(3)->sets;
      const std::size_t count = sets_by_size.at(static_cast<std::size_t>(size) - 1);
      ASSERT_EQ(sets.size(), count);
      EXPECT_EQ(sets.front().size(), size);
      EXPECT_NEAR(structure.user_share(sets.front()).value_or(0), 1. / static_cast<double>(count),
                  1e-9);
      EXPECT_FALSE(structure.user_share({0, 1, 2, 3}));
    }
  }
}

TEST(Shards, GetRemediesThatFit) {
  const v1::Finding zone = finding_in(cells_with(1), "place:eu/a");
  EXPECT_THAT(zone.harm().text(), HasSubstr("buy down 31 min for 25% of the users"));
  EXPECT_THAT(moves_of(zone), ElementsAre("spread c1", "shard-size web"));
  EXPECT_EQ(finding_in(cells_with(2), "place:eu/a").id(), "");

  const v1::Finding replica =
      finding_in(sharded_shop("web: {in: eu, needs: db}, db: {in: eu, replicas: 4, shard_size: 1}"),
                 "component:db");
  EXPECT_THAT(replica.harm().text(), HasSubstr("25% of the users"));
  EXPECT_THAT(moves_of(replica), ElementsAre("shard-size db"));
}

TEST(Shards, ThatRestartInTurnAreJudgedOneByOne) {
  const auto release_with = [](const std::string& startup) {
    return finding_in(
        sharded_shop("web: {in: eu, replicas: 20, shard_size: 1, startup: " + startup +
                     ", scheduling: {apart: true, disruption_budget: 1},"
                     " rollout: {max_surge: 0, max_unavailable: 1}}"),
        "update:web");
  };
  EXPECT_EQ(release_with("3min").harm().text(), "");
  EXPECT_THAT(release_with("12min").harm().text(),
              HasSubstr("buy down 12 min for 5% of the users"));
}

TEST(PilotLight, IsRedundancyOnlyIfSomethingStartsIt) {
  const auto design = [](const std::string& replicas, const std::string& rest = "") {
    return sharded_shop(
        "main: {in: eu/a}, web: {one_of: [main, pilot]}, pilot: {in: eu/b, replicas: " + replicas +
            "}",
        rest);
  };
  const v1::Finding never = finding_in(design("0"), "place:eu/a");
  EXPECT_TRUE(never.harm().capabilities(0).until_repaired());
  EXPECT_THAT(never.cause(), HasSubstr("pilot has no replicas"));
  EXPECT_THAT(moves_of(never), Contains("capacity pilot"));
  EXPECT_THAT(moves_of(never), Not(Contains("faster-failover web")));
  EXPECT_EQ(finding_in(design("0..2"), "place:eu/a").id(), "");
  const std::string team =
      "teams: {ops: {watches: {down: buy}, runbook: {start: {scale: pilot, by: 2, takes: ";
  EXPECT_EQ(finding_in(design("0", team + "1min}}}}"), "place:eu/a").id(), "");
  EXPECT_THAT(finding_in(design("0", team + "20min}}}}"), "place:eu/a").harm().text(),
              HasSubstr("buy down 23 min"));
}

TEST(Shards, ExplainTheirOutageAlsoAfterAShortOneOfAllUsers) {
  const v1::Scenario design = sharded_shop(
      "web: {in: eu, replicas: 3, needs: [api, cells]}, cells: {in: eu, replicas: 4, shard_size: "
      "1},"
      "api: {in: eu, replicas: 3, ejects: {after: 4, for: 20s, max: 2min}, needs: db},"
      "db: {type: database, in: eu/a, standby: {in: eu/b, takes: 1min}}");

  EXPECT_THAT(finding_in(design, "place:eu/a").cause(), HasSubstr("cells has shards in eu/a"));
}

}  // namespace
}  // namespace chokepoint::sim
