#include "gameday/learn/corrections.h"

#include <gmock/gmock.h>

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "gameday/learn/correction_steps.h"
#include "gameday/learn/staging_load.h"
#include "tests/sim/simulate.h"

namespace chokepoint::controller {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr const char* kWiki = R"(scenario: wiki
components:
  wiki: {takes: 80ms, threads: 8, timeout: 30s, needs: [db: {calls: 10x}, mail: {only_for: edit}]}
  db: {takes: 1ms}
  mail: {takes: 1ms}
  index: {takes: 1ms}
capabilities: {read: wiki, edit: wiki}
users: {staff: {rate: 4/s, uses: [read, edit]}}
faults: {db-slow: {at: 5s, for: 50s, slow: db, by: 30ms}}
)";

class Corrections : public ::testing::Test {
 protected:
  void count(const std::string& component, const std::map<std::string, double>& round_trips,
             double uncertainty = 0.2, double connections = 0) {
    v1::ComponentBaseline& measured = *baseline_.add_components();
    measured.set_component(component);
    for (const auto& [capability, trips] : round_trips) {
      v1::CallsPerRequest& calls = *measured.add_calls();
      calls.set_capability(capability);
      calls.set_round_trips(trips);
      calls.set_connections(connections);
      calls.set_uncertainty(uncertainty);
    }
  }

  void time(const std::string& capability, const std::vector<float>& response_s) {
    v1::CapabilityBaseline& measured = *baseline_.add_capabilities();
    measured.set_capability(capability);
    measured.set_requests(static_cast<std::uint32_t>(response_s.size()));
    measured.mutable_response_s()->Assign(response_s.begin(), response_s.end());
  }

  static Result<v1::RunRecord> run(const v1::Scenario& scenario) {
    return sim::run_forked({{.scenario = scenario, .options = {}}}, 1).front();
  }

  // Returns the overrides, which must load.
  std::vector<std::string> correct(std::vector<std::string> overrides = {}) {
    std::vector<std::string> changes;
    text_.clear();
    v1::Scenario healthy = without_faults(sim::load(kWiki, {.overrides = overrides}));
    std::vector<v1::Correction> proposals = correct_calls(baseline_, healthy);
    proposals.push_back(propose_times(baseline_, run, healthy));
    for (const v1::Correction& one : proposals) {
      changes.insert(changes.end(), one.overrides().begin(), one.overrides().end());
      text_ += one.text();
    }
    overrides.insert(overrides.end(), changes.begin(), changes.end());
    overrides.insert(overrides.end(), {"faults.db-slow=null", "horizon=60s"});
    corrected_ = sim::load(kWiki, {.overrides = overrides});
    return changes;
  }

  double corrected_median(const char* capability) const {
    return sim::measure(*run(corrected_), "capability", capability, "response_p50").value_or(0);
  }

  v1::Baseline baseline_;
  v1::Scenario corrected_;
  std::string text_;
};

TEST_F(Corrections, LeaveARightScenarioAlone) {
  count("wiki", {{"read", 3}, {"edit", 3}});  // what users send is not corrected
  count("db", {{"read", 11}, {"edit", 9}});
  count("mail", {{"read", 0}, {"edit", 1}});
  time("read", {.09F, .1F, .11F});

  EXPECT_THAT(correct(), IsEmpty());
  EXPECT_EQ(text_, "");
}

TEST_F(Corrections, CountCallsByCapabilityOnlyWhereTheyDiffer) {
  count("db", {{"read", 18.1}, {"edit", 33}});
  EXPECT_THAT(correct(), ElementsAre("components.wiki.needs.db.only_for=[edit: 33x, read: 18x]"));
  EXPECT_THAT(text_, HasSubstr("staging makes 33 for edit, 18 for read; the scenario has 10"));

  baseline_.Clear();
  count("db", {{"read", 20}, {"edit", 22}});
  EXPECT_THAT(correct(), ElementsAre("components.wiki.needs.db.calls=21x"));
}

TEST_F(Corrections, KeepTheCallsOfACapabilityWithoutAProbe) {
  count("db", {{"read", 30}});
  EXPECT_THAT(correct(), ElementsAre("components.wiki.needs.db.only_for=[edit: 10x, read: 30x]"));
}

TEST_F(Corrections, MoveACallToTheCapabilityThatMakesIt) {
  count("mail", {{"read", 1}, {"edit", 0}});
  EXPECT_THAT(correct(), ElementsAre("components.wiki.needs.mail.only_for=[read: 1x]"));
}

TEST_F(Corrections, OnlyReportMissingAndUnknownNeeds) {
  count("db", {{"read", 0}, {"edit", 0}});
  count("index", {{"read", 2}, {"edit", 0}});

  EXPECT_THAT(correct(), IsEmpty());
  EXPECT_THAT(text_, HasSubstr("The probes did not reach db"));
  EXPECT_THAT(text_, HasSubstr("Add index to the 'needs' of its caller"));
}

TEST_F(Corrections, ChangeNothingThatNoiseHandshakesOrACacheExplain) {
  count("db", {{"read", 18}, {"edit", 3}}, 9);
  count("mail", {{"edit", 3}}, 0, 1);
  count("index", {{"read", 0}, {"edit", 0}});

  EXPECT_THAT(correct({"components.db.hits=50%", "components.db.needs=[index]"}), IsEmpty());
  EXPECT_EQ(text_, "");
}

TEST_F(Corrections, DivideByTheVisitsOfTheCaller) {
  count("db", {{"read", 20}, {"edit", 20}});
  count("index", {{"read", 40}, {"edit", 40}});

  EXPECT_THAT(
      correct({"components.db.needs=[index]"}),
      ElementsAre("components.wiki.needs.db.calls=20x", "components.db.needs.index.calls=2x"));
}

TEST_F(Corrections, GiveTheMeasuredResponseTimesWhateverTheFault) {
  count("db", {{"read", 20}, {"edit", 20}});
  time("read", {.24F, .25F, .9F, .25F, .26F});

  const std::vector<std::string> changes = correct();

  EXPECT_THAT(changes, ElementsAre(HasSubstr("calls=20x"), HasSubstr("components.wiki.takes=2")));
  EXPECT_NEAR(corrected_median("read"), 0.25, 0.025);
  EXPECT_EQ(correct({"faults.db-slow.by=3s"}), changes);
}

TEST_F(Corrections, ShortenSeveralTimesForAFastSystem) {
  time("read", {.004F, .005F, .006F});

  correct();

  EXPECT_LT(corrected_median("read"), 0.012);
}

TEST_F(Corrections, DoNotOverloadTheScenario) {
  time("read", {2, 2, 2});

  EXPECT_THAT(correct({"users.staff.rate=40/s"}), IsEmpty());
}

TEST_F(Corrections, TakeNoCallsFromPackets) {
  count("db", {{"read", 50}, {"edit", 50}});

  const std::vector<v1::Correction> found = traffic_differences(sim::load(kWiki), baseline_);

  ASSERT_EQ(found.size(), 1U);
  EXPECT_THAT(found[0].overrides(), IsEmpty());
  EXPECT_THAT(found[0].text(), HasSubstr("staging makes 50"));
}

TEST_F(Corrections, LetReplicationAddOneHopHoweverManyCopiesThereAre) {
  count("db", {{"read", 50}, {"edit", 50}});
  EXPECT_THAT(replication_hops(sim::load(kWiki), baseline_), IsEmpty());

  const std::vector<v1::Correction> hops = replication_hops(
      sim::load(kWiki, {.overrides = {"components.db={replicas: 5, quorum: 3}"}}), baseline_);

  ASSERT_EQ(hops.size(), 1U);
  EXPECT_THAT(hops[0].overrides(), ElementsAre("components.wiki.needs.db.calls=10x..20x"));
}

TEST(SetSameValue, KnowsPartsAndBothWaysToCountCalls) {
  EXPECT_TRUE(set_same_value("components.a.takes=1ms", "components.a.takes.to=1s..2s"));
  EXPECT_TRUE(set_same_value("components.a.needs.b.only_for=[c]", "components.a.needs.b.calls"));
  EXPECT_FALSE(set_same_value("components.a.takes=1ms", "components.ab.takes=1ms"));
}

TEST_F(Corrections, GiveTimeToAComponentThatOnlyTheSlowCapabilityUses) {
  time("read", {.09F, .09F, .09F});
  time("edit", {.6F, .6F, .6F});

  EXPECT_THAT(correct(), ElementsAre(HasSubstr("components.mail.takes")));
  EXPECT_NEAR(corrected_median("read"), .09, .02);
  EXPECT_NEAR(corrected_median("edit"), .6, .12);
}

TEST_F(Corrections, AddTheProbesToALoadThatCanFillTheThreads) {
  v1::Deployment deployment;
  (*deployment.mutable_probes())["read"].set_every(0.5);
  (*deployment.mutable_probes())["read"].set_timeout(10);
  std::vector<v1::PlannedRate> rates(1);
  rates[0].set_capability("read");
  rates[0].set_per_second(2);
  const auto extra = [&](double load_rate, const std::vector<std::string>& overrides = {}) {
    return extra_load(sim::load(kWiki, {.overrides = overrides}), rates, deployment,
                      OtherLoad(baseline_, load_rate))
        .value_or(v1::Correction());
  };

  ASSERT_THAT(extra(3).overrides(), ElementsAre(HasSubstr("rate: 3/s, uses: read")));
  EXPECT_EQ(sim::load(kWiki, {.overrides = {extra(3).overrides(0)}}).users_size(), 2);
  EXPECT_TRUE(adds_load(extra(3)));
  EXPECT_THAT(extra(0).overrides(), IsEmpty());
  EXPECT_THAT(extra(3, {"components.wiki.threads=null"}).overrides(), IsEmpty());
}

}  // namespace
}  // namespace chokepoint::controller
