#include "gameday/discovery/topology.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <google/protobuf/text_format.h>

#include <string>
#include <vector>

#include "scenarios/model/topology.h"

namespace chokepoint::controller {
namespace {

using ::testing::ElementsAre;

// Its periods are: idle, browse, buy, and the same again. Each probe sends 30 requests.
class SeenTopology : public testing::Test {
 protected:
  SeenTopology() {
    for (int round = 0; round < 2; ++round) {
      for (const std::string journey : {"", "browse", "buy"})
        watched_.periods.push_back({journey, 2, journey.empty() ? 0U : 30U});
    }
    watched_.probes = {{"browse", {{"10.0.0.1", 80}}}, {"buy", {{"10.0.0.1", 80}}}};
  }

  void add_host(const std::string& agent, const std::string& view) {
    WatchedHost& host = watched_.hosts.emplace_back(WatchedHost{agent, "zone-" + agent, {}});
    ASSERT_TRUE(google::protobuf::TextFormat::ParseFromString(view, &host.view));
  }

  static std::string call(const std::string& address, int port, int idle, int browse, int buy) {
    return fmt::format(
        "calls {{address: '{0}' port: {1} activity: [{2}, {3}, {4}, {2}, {3}, {4}]}}", address,
        port, idle, browse, buy);
  }

  std::vector<std::string> calls() {
    topology_ = topology_of(watched_);
    std::vector<std::string> all;
    for (const v1::SeenCall& one : topology_.calls()) {
      all.push_back(fmt::format("{} > {}{}{}: {}", one.caller(), one.callee(),
                                one.is_local() ? " local" : "", one.is_guess() ? " guess" : "",
                                fmt::join(one.journeys(), " ")));
    }
    return all;
  }

  WatchedStaging watched_;
  v1::Topology topology_;
};

TEST_F(SeenTopology, FindsJourneysSidecarsVendorsAndThePrimary) {
  const std::string programs =
      "programs {name: 'web' ports {port: 80} " + call("127.0.0.1", 6432, 0, 30, 60) +
      call("192.0.2.9", 443, 0, 0, 15) +
      "} programs {name: 'pgbouncer' ports {address: '127.0.0.1' port: 6432} " +
      call("10.0.0.2", 5432, 1, 30, 60) + "} programs {name: 'postgres' ports {port: 5432} ";
  add_host("a", "addresses: '10.0.0.1' " + programs + call("10.0.0.2", 5432, 2, 2, 30) + "}");
  add_host("b", "addresses: '10.0.0.2' " + programs + "}");

  EXPECT_THAT(calls(),
              ElementsAre("pgbouncer > postgres: browse buy", "web > pgbouncer local: browse buy",
                          "web > vendor-192-0-2-9-443: buy"));
  const v1::SeenComponent& postgres = *find_seen(topology_, "postgres");
  EXPECT_TRUE(postgres.is_cluster());
  EXPECT_EQ(postgres.replicas(0).place(), "zone-b");
  EXPECT_EQ(topology_.journeys(0).entry(), "web");
}

TEST_F(SeenTopology, TakesSteadyTrafficForBackgroundAndHeavyTrafficForAnyJourney) {
  add_host(
      "a",
      "addresses: '10.0.0.1' programs {name: 'web' ports {port: 80} " +
          call("127.0.0.1", 1, 4, 5, 4) + call("127.0.0.1", 2, 900, 880, 910) +
          "calls {address: '127.0.0.1' port: 3 activity: [0, 40, 0, 0, 0, 0]}"
          "} programs {name: 'steady' ports {port: 1}} programs {name: 'heavy' ports {port: 2}}"
          "programs {name: 'burst' ports {port: 3}}");
  EXPECT_THAT(calls(), ElementsAre("web > burst local: ", "web > heavy local: browse buy",
                                   "web > steady local: "));
}

TEST_F(SeenTopology, LeavesOutWhatIsNotConnectedAndWhatRefuses) {
  add_host("a",
           "addresses: '10.0.0.1' programs {name: 'web' ports {port: 80} " +
               call("127.0.0.53", 53, 0, 30, 30) + call("10.0.0.1", 9999, 1, 1, 1) +
               "} programs {name: 'stub' product: 'dns' ports {address: '127.0.0.53' port: 53}}"
               "programs {name: 'browser' " +
               call("127.0.0.53", 53, 1, 1, 1) + call("192.0.2.1", 443, 9, 9, 9) +
               "} programs {name: 'other-postgres' ports {port: 5432}}");
  EXPECT_THAT(calls(), ElementsAre("web > stub local: browse buy"));
  EXPECT_EQ(topology_.components_size(), 2);
}

TEST_F(SeenTopology, SeesAVendorWithSeveralAddressesAndAServerBehindATunnel) {
  add_host("a", "addresses: '10.0.0.1' programs {name: 'web' ports {port: 80} " +
                    call("192.0.2.1", 443, 0, 0, 10) + call("192.0.2.2", 443, 0, 0, 10) +
                    call("192.0.2.3", 443, 1, 1, 1) + call("127.0.0.1", 5432, 0, 30, 30) +
                    "} programs {name: 'client' " + call("10.0.0.1", 80, 5, 5, 5) + "}");
  EXPECT_THAT(calls(),
              ElementsAre("web > postgres-127-0-0-1: browse buy", "web > vendor-192-0-2-1-443: buy",
                          "web > vendor-192-0-2-2-443: buy", "web > vendor-192-0-2-3-443: "));
}

TEST_F(SeenTopology, FollowsPublishedPortsAndGuessesBehindAUnixSocket) {
  add_host("a",
           "addresses: '10.0.0.1' programs {name: 'nginx' container: 'shop/nginx' addresses: "
           "'172.18.0.2'"
           "ports {port: 8080 published: 80}} programs {name: 'app' has_unix_listener: true " +
               call("172.18.0.3", 6379, 0, 30, 30) +
               "} programs {name: 'redis' container: 'shop/redis' addresses: '172.18.0.3' ports "
               "{port: 6379}}");
  EXPECT_THAT(calls(), ElementsAre("app > redis: browse buy", "nginx > app guess: browse buy"));
  EXPECT_EQ(find_seen(topology_, "nginx")->replicas(0).port(), 8080U);
}

TEST_F(SeenTopology, FindsWorkloadsBehindServicesAndTheClustersDns) {
  ASSERT_TRUE(google::protobuf::TextFormat::ParseFromString(R"(
    nodes {name: "n1" zone: "a" agent: "a"} nodes {name: "n2" zone: "b"}
    services {namespace: "shop" name: "web" address: "10.0.0.1"}
    services {namespace: "shop" name: "cart" address: "10.0.0.2"}
    pods {namespace: "shop" name: "w" workload: "shop/deployment/web" node: "n1" address: "10.1.0.1" is_alive: true services: "web"}
    pods {namespace: "shop" name: "c" workload: "shop/deployment/cart" node: "n2" address: "10.1.0.2" is_alive: true services: "cart"}
    platform {name: "cluster-dns" role: ROLE_DNS address: "10.0.0.10" nodes: "n2" addresses: "10.1.0.9"})",
                                                            &watched_.cluster));
  add_host("a", "programs {container: 'pod/shop/w' addresses: '10.1.0.1' " +
                    call("10.0.0.2", 80, 0, 0, 30) + call("10.0.0.10", 53, 0, 0, 60) + "}");
  EXPECT_THAT(calls(), ElementsAre("web > cart: buy", "web > cluster-dns: buy"));
  EXPECT_EQ(find_seen(topology_, "cluster-dns")->product(), "dns");
  EXPECT_EQ(find_seen(topology_, "cart")->replicas(0).place(), "b");
}

}  // namespace
}  // namespace chokepoint::controller
