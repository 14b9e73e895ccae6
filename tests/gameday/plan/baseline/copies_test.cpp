#include "gameday/plan/baseline/copies.h"

#include <gmock/gmock.h>
#include <google/protobuf/text_format.h>
#include <gtest/gtest.h>

#include "gameday/plan/baseline/idle_copies.h"

namespace chokepoint::controller {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// The store has a third copy on c, which the deployment cannot bind.
class CountedCopies : public testing::Test {
 protected:
  CountedCopies() {
    EXPECT_TRUE(google::protobuf::TextFormat::ParseFromString(R"(
      places {key: "east" value {agents: "a" interface: "uplink"}}
      places {key: "west" value {agents: ["b", "c"] interface: "uplink"}}
      components {key: "app" value {members {agent: "a" process: "app" calls {key: "store" value: "out"}}}}
      components {key: "store" value {members {agent: "a" service: "db" process: "postgres"}
                                      standby {agent: "b" service: "db" process: "postgres"}}}
      probes {key: "read" value {}})",
                                                              &deployment_));
    for (const char* name : {"a", "b", "c", "elsewhere"}) {
      v1::AgentStatus& agent = *offered_.add_agents();
      agent.set_is_connected(true);
      agent.mutable_hello()->set_agent(name);
      v1::OfferedTarget& offer = *agent.mutable_hello()->add_offers();
      offer.set_kind("services");
      offer.set_name("db");
    }
  }

  // The probes reach everything on this agent, and nothing else.
  v1::Baseline measured(const std::string& agent) const {
    v1::Baseline baseline;
    baseline.add_capabilities()->set_capability("read");
    for (v1::ComponentBaseline& component : copies_to_count(deployment_, offered_)) {
      component.set_primary(agent);
      for (v1::CopyBaseline& copy : *component.mutable_copies()) {
        if (!copy.reason().empty()) continue;
        (*copy.mutable_with_probe())["read"].set_seconds(1);
        copy.set_reach(copy.agent() == agent ? v1::REACH_REACHED : v1::REACH_NOT_REACHED);
      }
      *baseline.add_components() = component;
    }
    return baseline;
  }

  static v1::PlannedInjection on(const std::string& agent, const std::string& fault) {
    v1::PlannedInjection injection;
    injection.set_agent(agent);
    injection.set_cause("trouble");
    injection.set_fault("duration: 60s\n" + fault + "\n");
    return injection;
  }

  v1::Deployment deployment_;
  v1::AgentsReply offered_;
};

TEST_F(CountedCopies, IncludeCallersAndFurtherStandbysOfTheDeployment) {
  std::vector<std::string> copies;
  for (const v1::ComponentBaseline& component : copies_to_count(deployment_, offered_)) {
    for (const v1::CopyBaseline& copy : component.copies()) {
      copies.push_back(component.component() + " " + copy.agent() + " " + copy.target().service() +
                       copy.target().process() + " " + copy.caller());
    }
  }

  EXPECT_THAT(copies, testing::UnorderedElementsAre("app a app ", "store a db ", "store b db ",
                                                    "store c db ", "store a out app"));
}

TEST_F(CountedCopies, GiveTheReachOfEachKindOfTarget) {
  const v1::Baseline baseline = measured("a");
  for (const char* fault :
       {"service_delay: {service: 'db', delay: 1s}", "process_stop: {process: 'postgres'}",
        "packet_loss: {interface: 'uplink'}"}) {
    EXPECT_EQ(reach_of(on("a", fault), deployment_, baseline), v1::REACH_REACHED) << fault;
    EXPECT_EQ(reach_of(on("b", fault), deployment_, baseline), v1::REACH_NOT_REACHED) << fault;
  }
  EXPECT_FALSE(reach_of(on("b", "config_bloat: {file: 'db', entries: 1}"), deployment_, baseline));
}

TEST_F(CountedCopies, ExcludeNoPathWhileAProbeWasLeftOut) {
  const v1::Baseline baseline = measured("a");
  (*deployment_.mutable_probes())["by-query"].set_every(1);
  const v1::PlannedInjection injection = on("b", "service_block: {service: 'db'}");

  EXPECT_EQ(reach_of(injection, deployment_, baseline), v1::REACH_UNKNOWN);
  deployment_.mutable_components()->at("store").set_primary("command");
  EXPECT_FALSE(reach_of(injection, deployment_, baseline));
}

TEST_F(CountedCopies, OfALostAgentGetAWarningAndNoGuess) {
  offered_.mutable_agents(1)->set_is_connected(false);
  const v1::PlannedInjection injection = on("b", "service_block: {service: 'db'}");

  EXPECT_EQ(reach_of(injection, deployment_, measured("a")), v1::REACH_UNKNOWN);
  deployment_.mutable_components()->at("store").set_primary("command");
  EXPECT_FALSE(reach_of(injection, deployment_, measured("a")));
  EXPECT_THAT(reach_warnings({injection}, deployment_, measured("a")),
              ElementsAre(HasSubstr("not connected")));
}

TEST_F(CountedCopies, MoveThePrimaryToTheCopyThatIsReached) {
  for (const std::string agent : {"a", "b", "c"}) {
    v1::ComponentBinding store = deployment_.components().at("store");

    bind_primary(measured(agent).components(1), store);

    EXPECT_EQ(store.members(0).agent(), agent);
    EXPECT_EQ(store.standby().agent(), agent == "b" ? "a" : "b");
  }
}

TEST_F(CountedCopies, FindThePrimaryInAThirdPod) {
  ASSERT_TRUE(google::protobuf::TextFormat::ParseFromString(R"(
      components {key: "store" value {workloads: "shop/statefulset/db"
        members {agent: "a" service: "pod/shop/db-0:5432" pause: "pod/shop/db-0"}
        standby {agent: "b" service: "pod/shop/db-1:5432" pause: "pod/shop/db-1"}}})",
                                                            &deployment_));
  ASSERT_TRUE(google::protobuf::TextFormat::ParseFromString(R"(
      nodes {name: "one" agent: "a"} nodes {name: "three" agent: "c"}
      pods {namespace: "shop" name: "db-0" node: "one" workload: "shop/statefulset/db" is_alive: true}
      pods {namespace: "shop" name: "db-2" node: "three" workload: "shop/statefulset/db" is_alive: true}
      pods {namespace: "shop" name: "web" node: "three" workload: "shop/deployment/web" is_alive: true})",
                                                            offered_.mutable_cluster()));
  const v1::ComponentBaseline counted = measured("c").components(0);
  v1::ComponentBinding store = deployment_.components().at("store");

  bind_primary(counted, store);

  EXPECT_EQ(counted.copies_size(), 3);
  EXPECT_EQ(store.members(0).agent(), "c");
  EXPECT_EQ(store.members(0).pause(), "pod/shop/db-2");
  EXPECT_EQ(store.members(0).service(), "pod/shop/db-2:5432");
}

TEST_F(CountedCopies, ThatAreIdleDifferOnlyFromAScenarioThatUsesThem) {
  const auto differences = [&](const std::string& store, const std::string& reached = "a",
                               const std::string& need = "") {
    v1::Scenario scenario;
    EXPECT_TRUE(google::protobuf::TextFormat::ParseFromString(
        "components {key: 'app' value {needs {name: 'store' " + need + "}}}" +
            "components {key: 'store' value {called: true " + store + "}}",
        &scenario));
    return idle_replica_differences(scenario, measured(reached));
  };
  const std::string three = "replicas {least: 3 most: 3} ";

  const std::vector<v1::Correction> found = differences(three);
  ASSERT_EQ(found.size(), 1);
  EXPECT_THAT(found[0].text(), HasSubstr("store: the probes reach it on a, but not on b, c;"));
  EXPECT_THAT(found[0].overrides(), IsEmpty());
  for (const char* more : {"standby {}", "writes: 1", "quorum {}", "shard_size: 1", "hits: 0.9"}) {
    EXPECT_THAT(differences(three + more), IsEmpty()) << more;
  }
  EXPECT_THAT(differences("replicas {least: 1 most: 1}"), IsEmpty());
  EXPECT_THAT(differences(three, "elsewhere"), IsEmpty());
  EXPECT_THAT(differences(three, "a", "connections: 1"), IsEmpty());
}

TEST_F(CountedCopies, ThatAreIdleAreSuspectedWhenTheyHadToTakeOver) {
  const auto warnings = [&](const std::vector<v1::PlannedInjection>& injections) {
    return takeover_warnings(injections, deployment_, measured("a"));
  };
  const std::string block = "service_block: {service: 'db'}";

  for (const std::string& fault : {block, std::string("packet_loss: {interface: 'uplink'}")}) {
    EXPECT_THAT(warnings({on("a", fault)}), ElementsAre(HasSubstr("not reach store on b, c.")));
  }
  EXPECT_THAT(warnings({on("a", block), on("b", block)}),
              ElementsAre(HasSubstr("not reach store on c.")));
  EXPECT_THAT(warnings({on("b", block)}), IsEmpty());
  EXPECT_THAT(warnings({on("a", "process_stop: {process: 'app'}")}), IsEmpty());
}

}  // namespace
}  // namespace chokepoint::controller
