#include "analysis/search/fix/finding_fixes.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "analysis/design/failures/vendors.h"
#include "analysis/judge/harm.h"
#include "analysis/play/experiment/run_memory.h"
#include "analysis/play/trials/trials.h"
#include "analysis/search/causes/explanations.h"
#include "analysis/search/fix/fix.h"
#include "analysis/search/review/known_weaknesses.h"
#include "analysis/search/review/listing.h"
#include "analysis/search/trial_harms.h"
#include "base/sorted.h"
#include "tests/analysis/judge/drawn_design.h"
#include "tests/analysis/review.h"
#include "tests/further.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

using ::testing::AnyOf;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::UnorderedElementsAre;

SearchOptions quick_search() {
  SearchOptions options = single_failures(Asserted::findings);
  options.memory = std::make_shared<RunMemory>();
  return options;
}

Result<v1::Scenario> scenario_in(LoadResult loaded) {
  if (!loaded.errors.empty()) return loaded.errors.front();
  return std::move(loaded.scenario);
}

DesignLoader loader_of(const std::string& text) {
  return [text](const std::vector<std::string>& changes) {
    return scenario_in(load_scenario_text(text, "test.yaml", {.overrides = changes}));
  };
}

v1::SearchReport review_with_fixes(const DesignLoader& loader,
                                   const SearchOptions& options = quick_search()) {
  const v1::Scenario design = *loader({});
  Result<v1::SearchReport> report = search(design, options);
  EXPECT_TRUE(report) << report.error().message;
  if (!report) return {};
  EXPECT_TRUE(explain_findings({design, loader, {}}, options, Explained::first_findings, *report));
  return *report;
}

std::string portal_with(const std::string& places, const std::string& components) {
  return fmt::format(
      "scenario: portal\nplaces: [{}]\ncomponents: {{{}}}\n"
      "capabilities: {{use: {{needs: web, slo: {{target: 99.9%, rto: 5min}}}}}}\n"
      "users: {{people: {{rate: 5/s, uses: use}}}}\n",
      places, components);
}

v1::Finding finding_about(const v1::SearchReport& report, const std::string& target) {
  for (const v1::Finding& finding : report.findings()) {
    if (finding.failures(0).name() == target && !finding.is_inherent()) return finding;
  }
  ADD_FAILURE() << "no finding about " << target;
  return {};
}

template <class Remedies>
std::vector<std::string> moves_among(const Remedies& remedies) {
  std::vector<std::string> moves;
  for (const v1::Remedy& remedy : remedies)
    moves.push_back(remedy.move() + " " + remedy.component());
  return moves;
}

// All proposals against the loss of a place, for every component.
std::vector<v1::Remedy> proposals_for_loss(const std::string& text, const std::string& place) {
  const v1::Scenario design = load(text);
  v1::Finding finding;
  *finding.add_failures() = candidate(kinds::kPlace, place);
  for (const std::string& name : sorted_names(design.components())) finding.add_weak_points(name);
  return propose_remedies(design, finding);
}

constexpr const char* kEuropeAndVirginia =
    "gcp/europe-west1/europe-west1-b, gcp/europe-west1/europe-west1-c, aws/us-east-1";

TEST(Vendors, AreOtherCompaniesAndNotManagedResources) {
  const v1::Scenario design =
      load(portal_with(kEuropeAndVirginia,
                       "web: {in: gcp}, saml: {type: external, in: aws}, pay: {type: external},"
                       "near: {type: external, in: gcp}, edge: {type: cdn, needs: web},"
                       "hosted: {type: external, service: aws/ec2, in: aws},"
                       "balancer: {type: external, in: gcp, needs: web},"
                       "topic: {type: queue, external: true, in: gcp},"
                       "sql: {type: external, service: gcp/cloud-sql, in: gcp},"
                       "redis: {type: external, in: aws}") +
           "origins: {redis: {type: terraform/aws_elasticache_cluster}}");
  std::vector<std::string> vendors = sorted_names(design.components());
  std::erase_if(vendors, [&](const std::string& name) { return !is_vendor(design, name); });

  EXPECT_THAT(vendors, ElementsAre("edge", "hosted", "near", "pay", "saml"));
}

TEST(Vendors, GetASecondProviderOrACacheAndLendUsNoPlace) {
  for (const char* vendor :
       {"in: aws/us-east-1", "in: aws/us-east-1, replicas: 2, startup: 1min"}) {
    const std::string text = portal_with(
        kEuropeAndVirginia,
        fmt::format("web: {{in: gcp, needs: saml}}, saml: {{type: external, {}}}", vendor));
    const v1::SearchReport report = review_with_fixes(loader_of(text));
    const Result<FixedDesign> fixed =
        fix_design(load(text), report, loader_of(text), quick_search());

    const v1::Finding finding = finding_about(report, "saml");
    EXPECT_THAT(moves_among(finding.remedies()), Contains("cache saml"));
    EXPECT_THAT(moves_among(finding.fix().remedies()), ElementsAre("second-provider saml"));
    ASSERT_TRUE(fixed);
    EXPECT_THAT(moves_among(fixed->report.fix().remedies()), ElementsAre("second-provider saml"));
    EXPECT_THAT(moves_among(proposals_for_loss(text, "gcp/europe-west1")),
                ElementsAre("spread web"));
    EXPECT_THAT(proposals_for_loss(text, "gcp/europe-west1").front().changes(), IsEmpty());
  }
}

TEST(Vendors, GetACacheWhereNoSecondProviderCanBeWritten) {
  const v1::SearchReport report = review_with_fixes(
      loader_of(portal_with("a, b", "web: {in: [a, b], needs: keys}, keys: {type: external}") +
                "faults: {late: {every: 1y, for: 1s, slow: web/keys, by: 1ms}}"));

  const v1::Finding finding = finding_about(report, "keys");
  EXPECT_THAT(moves_among(finding.fix().remedies()), ElementsAre("cache keys"));
  EXPECT_THAT(finding.decision().fix(), HasSubstr("only if they can be reused"));
  EXPECT_THAT(finding.decision().then(), HasSubstr("use down after 24 h"));
}

TEST(Vendors, RankWithSeveralReplicasAndGetAnEqualSecondProvider) {
  const v1::SearchReport report = review_with_fixes(loader_of(portal_with(
      "a, b", "web: {in: [a, b], needs: pay}, pay: {type: external, replicas: 2, capacity: 4/s}")));

  const auto finding = std::ranges::find(report.findings(), "component:pay", &v1::Finding::id);
  ASSERT_NE(finding, report.findings().end());
  EXPECT_EQ(finding->cause(), "pay has no second provider.");
  EXPECT_THAT(moves_among(finding->fix().remedies()), ElementsAre("second-provider pay"));
  EXPECT_FALSE(is_harmful(finding->fix().outcomes(0).after()));
  EXPECT_THAT(finding_about(report, "people").decision().fix(), HasSubstr("Ask the vendor"));
}

TEST(MovesBetweenRegions, NameTheirLatency) {
  const auto spread = [](const std::string& places, const std::string& home) {
    return proposals_for_loss(portal_with(places, "web: {in: " + home + "}"), home).front();
  };

  const v1::Remedy stated = spread("east: {latency: 20ms}, west: {latency: 15ms}", "east");
  const v1::Remedy guessed = spread("aws/eu-west-1, aws/us-east-1, aws/us-west-2", "aws/us-west-2");
  const v1::Remedy unknown = spread("north/a, north/b, south/a", "north");

  EXPECT_DOUBLE_EQ(stated.added_latency_s(), .07);
  EXPECT_THAT(stated.text(), HasSubstr("a round trip of 70 ms"));
  EXPECT_THAT(guessed.text(), HasSubstr("in aws/us-east-1"));
  EXPECT_THAT(guessed.text(), HasSubstr("assumed"));
  EXPECT_TRUE(unknown.has_added_latency_s());
  EXPECT_THAT(unknown.text(), HasSubstr("state their 'latency'"));
  EXPECT_FALSE(spread("eu/a, eu/b, us/a", "eu/a").has_added_latency_s());
  EXPECT_THAT(spread("aws/eu-west-1/eu-west-1a, aws/us-east-1", "aws/eu-west-1/eu-west-1a").text(),
              HasSubstr("eu-west-1b"));
}

TEST(MovesBetweenRegions, OnlyAskAboutASynchronousStandbyOverseas) {
  const auto standby = [](const std::string& other) {
    const std::string database = "web: {type: database, in: eu/a, standby: {in: eu/b, sync: true}}";
    return proposals_for_loss(portal_with("eu/a, eu/b, " + other, database), "eu").front();
  };

  EXPECT_THAT(standby("us/a").changes(), IsEmpty());
  EXPECT_THAT(standby("us/a").text(), HasSubstr("each write waits"));
  EXPECT_THAT(standby("us/a: {latency: 40ms}").changes(), Not(IsEmpty()));
  EXPECT_THAT(standby("us/a: {latency: 40ms}").text(), HasSubstr("each write then waits"));
}

TEST(MovesBetweenRegions, ProveNothingAboutADelayThatIsNotSimulated) {
  const auto finding_with = [](const std::string& timeout) {
    const std::string components = "web: {in: aws, needs: [db: {timeout: " + timeout +
                                   "}]},"
                                   "db: {type: database, takes: 1ms, in: aws/us-east-1/a,"
                                   "     standby: {in: aws/us-west-2/a, behind: 5s, takes: 10s}}";
    std::string text = portal_with("aws/us-east-1/a, aws/us-west-2/a", components);
    text.insert(text.find("rto"), "rpo: 0s, ");
    return *first_findings(review_with_fixes(loader_of(text))).front();
  };

  EXPECT_THAT(finding_with("1s").decision().then(), HasSubstr("delay between regions not counted"));
  const v1::Finding impatient = finding_with("50ms");
  EXPECT_THAT(impatient.fix().remedies(), IsEmpty());
  EXPECT_THAT(impatient.remedies(0).text(), HasSubstr("May each write to db wait"));
}

TEST(FindingFixes, NameTheKindOfEachChangeAndTheHardestFirst) {
  const v1::SearchReport report = review_with_fixes(loader_of(
      portal_with("a, b",
                  "web: {in: a, needs: [api, auth]}, api: {in: a, needs: [db, pay]}, auth: {in: a},"
                  "db: {type: database, in: a}, pay: {type: external, in: a}")));

  EXPECT_EQ(finding_about(report, "a").decision().fix(),
            "Add a second, independent provider for pay outside a, with automatic failover. "
            "Give db a standby in b, with automatic failover. Also spread api, auth and web.");
}

TEST(FindingFixes, SayWhichFailuresOfTheFindingTheyDoNotCure) {
  SearchOptions options = quick_search();
  options.spare_runs = SearchOptions().spare_runs;  // otherwise only the release is simulated
  const v1::SearchReport report = review_with_fixes(
      loader_of(
          portal_with("a, b", "web: {needs: api}, api: {replicas: 1, rollout: {over: 1min}}")),
      options);

  const v1::Decision& decision = first_findings(report).front()->decision();
  EXPECT_THAT(decision.fix(), HasSubstr("Run 2 replicas of api."));
  EXPECT_THAT(decision.then(),
              HasSubstr("still FAILS if api returns errors or gets a bad version"));
}

TEST(FindingFixes, ClaimNoObjectiveThatIsMissedWithoutAFailure) {
  std::string text = portal_with("a, b", "web: {in: a, takes: 100ms}");
  text.insert(text.find("rto"), "p95: 50ms, ");

  EXPECT_EQ(finding_about(review_with_fixes(loader_of(text)), "a").decision().then(),
            "holds: use within its limit of 5 min");
}

TEST(FindingFixes, NameTheReplicasThatANewZoneGets) {
  const v1::SearchReport report = review_with_fixes(loader_of(portal_with(
      "eu/a, eu/b",
      "web: {in: eu, replicas: 3, needs: locks}, locks: {in: eu/a, replicas: 3, quorum: 2}")));

  EXPECT_EQ(finding_about(report, "eu/a").decision().cost(),
            "It adds 1 place. Some replicas of web must also move to a new place.");
}

TEST(FindingFixes, MoveAllPartsThatShareTheZoneAndAddTheirPrices) {
  const v1::SearchReport report = review_with_fixes(
      loader_of(portal_with("a, b",
                            "web: {in: a, needs: [db, ads: {optional: true}]}, ads: {in: a},"
                            "db: {type: database, in: a, price: 12000EUR}")));

  const v1::Finding finding = finding_about(report, "a");
  EXPECT_THAT(moves_among(finding.fix().remedies()),
              UnorderedElementsAre("spread web", "standby db"));
  EXPECT_EQ(finding.fix().added_price(), 12000);
  EXPECT_EQ(finding.decision().cost(), "It adds 1 replica, for about 12,000 EUR a year.");
  EXPECT_EQ(finding.decision().then(), "holds: use down 1 min 32 s (limit 5 min)");
}

TEST(FindingFixes, RunAControlPlaneAtTheOwnersNearestOtherSite) {
  const v1::SearchReport report = review_with_fixes(loader_of(portal_with(
      "gcp/us-west1/us-west1-a, gcp/us-west1/us-west1-b, metal/us-east/dc-2, metal/us-west/dc-1",
      "web: {in: metal, replicas: 4, needs: routes}, routes: {in: gcp, ttl: 15min}")));

  const v1::Finding finding = finding_about(report, "gcp/us-west1");
  EXPECT_THAT(finding.decision().fix(), HasSubstr("Also run routes in metal/us-west/dc-1"));
  EXPECT_FALSE(is_harmful(finding.fix().outcomes(0).after()));
}

TEST(FindingFixes, LimitTheWaitForAHangingProvider) {
  const v1::SearchReport report = review_with_fixes(loader_of(
      portal_with("a, b",
                  "web: {in: [a, b], threads: 5, needs: [sms: {optional: true, timeout: 30s}]},"
                  "sms: {type: external, takes: 20ms}")));

  EXPECT_THAT(moves_among(finding_about(report, "sms").fix().remedies()),
              ElementsAre(AnyOf("timeout web", "bulkhead web")));
}

TEST(FindingFixes, LeaveOutAMoveThatDoesNotHelp) {
  // Each copy of web has the defect.
  const v1::SearchReport report =
      review_with_fixes(loader_of(portal_with("a, b", "web: {in: a}, log: {in: a}") +
                                  "faults: {defect: {when: {down: log}, for: 1h, down: web}}"));

  const v1::Finding finding = finding_about(report, "a");
  EXPECT_THAT(moves_among(finding.remedies()), Contains("spread web"));
  EXPECT_THAT(moves_among(finding.fix().remedies()), Not(ElementsAre("spread web")));
  EXPECT_GT(finding.fix().moves_tried(), 0U);
}

std::set<std::string> components_on_chains(const v1::Scenario& design, const v1::Finding& finding) {
  std::set<std::string> names;
  for (const v1::Chain& chain : finding.chains()) {
    for (const v1::ChainLink& link : chain.links()) names.insert(component_of(design, link));
  }
  return names;
}

TEST(FindingFixes, LieOnTheChainsAndLessenTheHarmInDrawnDesigns) {
  int fixes = 0;
  for (const std::uint64_t seed : drawn_seeds(usual_or_further(3, 8))) {
    const DrawnDesign drawn(seed);
    const DesignLoader loader = [&](const auto& changes) {
      return scenario_in(drawn.load_with(changes));
    };
    const v1::Scenario design = *loader({});
    const v1::SearchReport report = review_with_fixes(loader);
    for (const v1::Finding& finding : report.findings()) {
      if (finding.fix().remedies().empty() || finding.has_theft()) continue;
      SCOPED_TRACE(fmt::format("seed {}, {}{}", seed, finding.id(), drawn.in_words()));
      ++fixes;
      const std::vector<Move> moves = leading_moves(design, finding);
      const SearchOptions options{.max_failures = 1};
      MoveTrials together(design, loader, options);
      IdSet chosen;
      for (const v1::Remedy& remedy : finding.fix().remedies()) {
        EXPECT_THAT(components_on_chains(design, finding), Contains(remedy.component()));
        for (const Move& move : moves) {
          if (is_same_remedy(remedy, remedy_of(design, move)))
            chosen.insert(together.add_move(move));
        }
      }
      const Result<v1::Scenario> changed = together.design(chosen);
      ASSERT_TRUE(changed);
      const Failures failures(finding.failures().begin(), finding.failures().end());

      const auto before = try_failures(design, {failures});
      const auto after = try_failures(*changed, {equivalent_failures(design, failures, *changed)});

      ASSERT_TRUE(before && after);
      const std::string capability = leading_capability(finding);
      EXPECT_TRUE(is_clearly_worse(harm_of_capability(before->front(), capability),
                                   harm_of_capability(after->front(), capability), {}));
    }
  }
  EXPECT_GT(fixes, 0);
}

}  // namespace
}  // namespace chokepoint::sim
