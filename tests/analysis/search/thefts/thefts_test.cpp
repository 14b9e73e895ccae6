#include <fmt/format.h>
#include <gmock/gmock.h>

#include <string>
#include <utility>
#include <vector>

#include "analysis/gate/baseline.h"
#include "analysis/search/search.h"
#include "tests/analysis/review.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

v1::Scenario funds_design(const std::string& components, const std::string& rest = "") {
  return load("scenario: test\ncomponents: {" + components + "}\n" + rest);
}

v1::SearchReport thefts_in(const std::string& components, const std::string& rest = "") {
  return review_of(funds_design(components, rest), SearchOptions());
}

std::vector<std::string> compromised(const v1::Finding& finding) {
  std::vector<std::string> names;
  for (const v1::Candidate& one : finding.failures()) names.push_back(one.name());
  return names;
}

const std::string kVault = "vault: {funds: {amount: 100MUSD, released_by: owner}}, ";
const std::string kGuards =
    "teams: {guards: {watches: {pending: owner}, runbook: {cancel: {takes: 1h, pause: owner}}}}";

TEST(Thefts, CountTheKeysOfNestedMultisigs) {
  const auto report = thefts_in(kVault +
                                "owner: {quorum: 1, members: [safe], timelock: 2d}, "
                                "safe: {quorum: 3, members: [a, b, c, d, e]}");
  EXPECT_THAT(compromised(report.findings(0)), ElementsAre("safe/a", "safe/b", "safe/c"));
  EXPECT_EQ(report.events(0).outcome(), "3 compromises take 100 million USD, after 2 d of notice");
  EXPECT_EQ(report.vaults(0).freeze().at_most(), 3);
  EXPECT_EQ(report.vaults(0).honest_delay_s(), 2 * 86400);
}

TEST(Thefts, TakeMembersWithOneNameForOneParty) {
  const auto report = thefts_in(kVault +
                                "owner: {quorum: 2, members: [x, y]}, x: {quorum: 2, members: [a, "
                                "ann, bob]}, y: {quorum: 2, members: [b, ann, bob]}");
  EXPECT_THAT(compromised(report.findings(0)), ElementsAre("x/ann", "x/bob"));
  EXPECT_TRUE(report.vaults(0).theft().is_confirmed());
}

TEST(Thefts, BeginAtTheFarthestSourceUnlessSomebodyVerifiesIt) {
  const auto design = [](bool is_verified) {
    return kVault +
           fmt::format("bucket: {{}}, page: {{needs: [bucket: {{verified: {}}}]}}, ", is_verified) +
           "owner: {quorum: 2, members: [a: {needs: page}, b: {needs: page}, c]}";
  };
  const auto report = thefts_in(design(false));
  EXPECT_THAT(report.findings(0).theft().path(), ElementsAre("bucket", "page", "owner"));
  EXPECT_EQ(report.vaults(0).keys().at_most(), 2);
  EXPECT_THAT(compromised(thefts_in(design(true)).findings(0)), ElementsAre("page"));
}

TEST(Thefts, NameTheInnermostPlaceThatHoldsAQuorum) {
  const auto report = thefts_in(kVault +
                                    "owner: {quorum: 2, members: [a: {in: cloud/one}, b: {in: "
                                    "cloud/one}, c: {in: cloud/two}]}",
                                "places: [cloud/one, cloud/two]");
  EXPECT_THAT(compromised(report.findings(0)), ElementsAre("cloud/one"));
}

TEST(Thefts, ReachUsersWhoSignWhatASiteShows) {
  const auto report = thefts_in(kVault + "dns: {type: dns}, owner: {needs: dns}");
  EXPECT_THAT(compromised(report.findings(0)), ElementsAre("dns"));
  EXPECT_EQ(report.findings(0).harm().lost_money(), 1e8);
}

TEST(Thefts, SilenceTheOthersOfAQuorumThatShrinks) {
  const auto report =
      thefts_in(kVault + "owner: {quorum: {need: 3, shrinks: true}, members: [a, b, c]}");
  EXPECT_EQ(report.findings(0).title(),
            "owner/a is compromised while owner/b and owner/c are down");
  EXPECT_TRUE(report.vaults(0).theft().is_confirmed());
}

TEST(Thefts, ListTheLargerSetThatGivesNoNotice) {
  const auto report = thefts_in(
      "vault: {funds: {controlled_by: [slow, quick]}}, slow: {quorum: 1, members: [a], timelock: "
      "10d}, quick: {quorum: 2, members: [b, c]}");
  ASSERT_EQ(report.findings_size(), 2);
  EXPECT_EQ(report.findings(0).harm().text(),
            "2 members of quick are compromised: attackers take the funds of vault");
  EXPECT_EQ(report.vaults(0).theft().at_most(), 1);
  EXPECT_EQ(report.vaults(0).instant_theft().at_most(), 2);
  EXPECT_FALSE(report.vaults(0).has_freeze());
}

TEST(Thefts, ListTheControllersWhomLimitsDoNotStop) {
  const auto report = thefts_in(
      "vault: {funds: {amount: 100MUSD, released_by: hot, controlled_by: cold, paused_by: hot, "
      "limits: {per_window: {amount: 1MUSD, window: 7d}}}}, hot: {quorum: 1, members: [a]}, "
      "cold: {quorum: 3, members: [b, c, d]}");
  ASSERT_EQ(report.findings_size(), 2);
  EXPECT_EQ(report.findings(0).theft().amount(), 1e8);
  EXPECT_EQ(report.findings(1).theft().amount(), 1e6);
  EXPECT_TRUE(report.vaults(0).pause().is_confirmed());
}

TEST(Thefts, RankByAmountCountAndNotice) {
  const auto first_vault = [](const char* large_timelock, const char* exit_time) {
    return thefts_in(
               fmt::format("small: {{funds: {{amount: 200MUSD, controlled_by: x}}}}, "
                           "large: {{funds: {{amount: 1bnUSD, controlled_by: y, exit_time: {}}}}}, "
                           "x: {{quorum: 2, members: [a, b]}}, "
                           "y: {{quorum: 3, members: [c, d, e], timelock: {}}}",
                           exit_time, large_timelock))
        .events(0)
        .theft()
        .vaults(0);
  };
  EXPECT_EQ(first_vault("0s", "1d"), "large");
  EXPECT_EQ(first_vault("10d", "1d"), "small");
  EXPECT_EQ(first_vault("10d", "14d"), "large");  // nobody can leave in time
}

TEST(Thefts, AreTriedWithoutTheTeamThatCancels) {
  const auto report =
      thefts_in(kVault + "owner: {quorum: 1, members: [only], timelock: 4h}", kGuards);
  EXPECT_EQ(report.findings(0).title(), "owner/only is compromised, and guards does not act");
  EXPECT_EQ(report.events(0).answer(), v1::ANSWER_FAILS);
}

TEST(Thefts, CannotBeCancelledByTheCapturedQuorum) {
  const auto absent_teams = [](const char* canceller) {
    return thefts_in(kVault +
                         "veto: {quorum: 1, members: [v]}, owner: {quorum: 1, members: [only], "
                         "timelock: 4h, cancelled_by: " +
                         canceller + "}",
                     kGuards)
        .findings(0)
        .theft()
        .absent_teams_size();
  };
  EXPECT_EQ(absent_teams("owner"), 0);
  EXPECT_EQ(absent_teams("veto"), 1);
}

TEST(Thefts, HoldOnlyWithEvidenceForTheObjective) {
  const auto answer = [](int least, const std::string& rest = "") {
    return thefts_in(fmt::format("vault: {{funds: {{controlled_by: owner, min_compromises: {}}}}}, "
                                 "owner: {{quorum: 3, members: [a, b, c, d]}}",
                                 least),
                     rest)
        .events(0)
        .answer();
  };
  EXPECT_EQ(answer(3), v1::ANSWER_HOLDS);
  EXPECT_EQ(answer(4), v1::ANSWER_FAILS);
  const char* module = "assumptions: {module: {text: a module, about: owner, topic: control}}";
  EXPECT_EQ(answer(3, module), v1::ANSWER_UNKNOWN);
  EXPECT_EQ(answer(4, module), v1::ANSWER_FAILS);
  EXPECT_EQ(answer(3, "assumptions: {page: {text: no shared page, about: owner}}"),
            v1::ANSWER_UNKNOWN);
}

TEST(Thefts, NeverTakeAnUnresolvedAuthorityForOneKey) {
  const auto report = thefts_in(
      "vault: {funds: {controlled_by: dao}}, dao: {}",
      "assumptions: {dao: {text: a vote, question: Who votes, about: dao, topic: control}}");
  EXPECT_EQ(report.findings_size(), 0);
  EXPECT_FALSE(report.vaults(0).theft().has_at_most());
  EXPECT_EQ(report.events(0).answer(), v1::ANSWER_UNKNOWN);
  EXPECT_THAT(report.events(0).reason(), HasSubstr("Who votes"));
}

TEST(Thefts, AreUnconfirmedIfTheyRestOnAGuess) {
  const auto report =
      thefts_in(kVault + "owner: {quorum: 1, members: [a]}",
                "assumptions: {guess: {text: Is it a vault, about: vault, if_wrong: either}}");
  EXPECT_EQ(report.findings(0).question(), "Is it a vault");
  EXPECT_EQ(report.events(0).answer(), v1::ANSWER_UNKNOWN);
}

TEST(Thefts, AreUnknownForFundsWithoutAStatedPower) {
  const auto report = thefts_in(kVault + "owner: {quorum: 1, members: [a]}, fees: {funds: 1MUSD}");
  EXPECT_EQ(report.events(1).title(), "theft from fees");
  EXPECT_EQ(report.events(1).answer(), v1::ANSWER_UNKNOWN);
}

TEST(Thefts, FailTheGateWhenTheirCountOrNoticeDrops) {
  const auto regressions = [](const std::string& owner) {
    const std::string before = kVault + "owner: {quorum: 3, timelock: 2d, members: [a, b, c, d]}";
    v1::SearchReport report = thefts_in(kVault + owner);
    EXPECT_TRUE(compare_with_baseline(funds_design(kVault + owner),
                                      {.name = "old", .report = thefts_in(before)}, {}, report));
    return report.baseline().regressions();
  };
  EXPECT_EQ(regressions("owner: {quorum: 3, timelock: 2d, members: [e, f, g, h]}"), 0);
  EXPECT_EQ(regressions("owner: {quorum: 4, timelock: 3d, members: [a, b, c, d]}"), 0);
  EXPECT_EQ(regressions("owner: {quorum: 2, timelock: 2d, members: [a, b, c, d]}"), 1);
  EXPECT_EQ(regressions("owner: {quorum: 3, timelock: 1d, members: [a, b, c, d]}"), 1);
  EXPECT_EQ(
      regressions(
          "owner: {quorum: 3, timelock: 2d, members: [a: {software: w}, b: {software: w}, c, d]}"),
      1);
}

unsigned gate_regressions(const std::string& before, const std::string& after,
                          const std::string& rest = "") {
  v1::SearchReport report = thefts_in(after, rest);
  EXPECT_TRUE(compare_with_baseline(
      funds_design(after, rest), {.name = "old", .report = thefts_in(before, rest)}, {}, report));
  return report.baseline().regressions();
}

TEST(Thefts, OfLittleMoneyExcuseNoEasierTakeover) {
  const auto design = [](const char* vault, int quorum) {
    return fmt::format(
        "{}: {{funds: {{amount: 100MUSD, released_by: hot, controlled_by: cold, limits: "
        "{{per_window: "
        "{{amount: 1MUSD, window: 7d}}}}}}}}, hot: {{quorum: 1, members: [a]}}, "
        "cold: {{quorum: {}, members: [b, c, d, e]}}",
        vault, quorum);
  };
  EXPECT_EQ(gate_regressions(design("vault", 3), design("renamed", 3)), 0);
  EXPECT_EQ(gate_regressions(design("vault", 3), design("vault", 2)), 1);
  EXPECT_EQ(gate_regressions(design("vault", 3), design("renamed", 2)), 1);
}

TEST(Thefts, ThatNoTeamCanStopHaveTheirOwnRow) {
  const auto design = [](int vetoes) {
    return kVault + fmt::format(
                        "owner: {{quorum: 2, members: [a, b], timelock: 2d, cancelled_by: veto}}, "
                        "veto: {{quorum: {}, members: [c, d, e]}}",
                        vetoes);
  };
  const auto report = thefts_in(design(3), kGuards);
  ASSERT_EQ(report.findings_size(), 2);
  EXPECT_EQ(report.findings(1).theft().compromises(), 5);
  EXPECT_EQ(report.findings(1).theft().absent_teams_size(), 0);
  EXPECT_EQ(gate_regressions(design(3), design(1), kGuards), 1);
}

TEST(Thefts, ByReleaseAndByTakeoverHaveTheirOwnAmounts) {
  const auto report = thefts_in(
      "vault: {funds: {amount: 100MUSD, released_by: hot, controlled_by: cold, limits: "
      "{per_window: {amount: 1MUSD, window: 30d}}}}, "
      "keys: {quorum: 1, members: [a]}, hot: {quorum: 1, members: [keys], timelock: 2d}, cold: "
      "{quorum: 1, members: [keys], timelock: 7d}");
  ASSERT_EQ(report.findings_size(), 2);
  EXPECT_EQ(report.findings(0).theft().amount(), 1e8);
  EXPECT_EQ(report.findings(1).theft().amount(), 1e6);
}

}  // namespace
}  // namespace chokepoint::sim
