#include <gmock/gmock.h>

#include "gameday/plan/deployment/cluster_deployment.h"
#include "gameday/plan/faults/differences.h"
#include "infra/kubernetes/cluster_state.h"
#include "infra/kubernetes/platform.h"
#include "sim/run.h"
#include "tests/gameday/cluster_objects.h"
#include "tests/scenarios/loader/scenario_text.h"

namespace chokepoint::controller {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr double kNodeGraceSeconds = 40;
constexpr const char* kShopInThreeZones = R"(
scenario: shop
horizon: 70s
places: [a, b, c]
components:
  web: {in: [a, b, c], replicas: 3, startup: 0s, scheduling: {apart: true}, health_check: {node_grace: 40s}}
capabilities: {buy: web}
users: {people: {rate: 50/s, patience: 1s, uses: buy}}
faults: {f: {at: 5s, for: 1min, down: b}}
)";
constexpr const char* kNginxLabels = R"({"app.kubernetes.io/name": "ingress-nginx"})";

class PlatformParts : public testing::Test {
 protected:
  PlatformParts() {
    for (const std::string zone : {"a", "b", "c"}) {
      objects.add(api_node(zone + "1"));
      objects.add(api_pod("web-" + zone, zone + "1"));
    }
    objects.add(api_object("Service", "web", R"({"spec": {"selector": {"app": "web"},
      "clusterIP": "10.9.0.1", "ports": [{"port": 80, "targetPort": 8080}]}})"));
    probed.set_host("web.shop");
    probed.set_is_http(true);
  }

  v1::RunRecord simulated() const {
    return *sim::run_forked({{.scenario = loaded(kShopInThreeZones, selection), .options = {}}}, 1)
                .front();
  }

  // The prediction then includes them.
  std::vector<Difference> differences() {
    v1::AgentsReply offered;
    v1::ClusterState& cluster = *offered.mutable_cluster() =
        kubernetes::cluster_state(objects, {"shop"});
    cluster.set_may_change_nodes(takes_nodes);
    cluster.set_controller_node("a1");
    cluster.set_platform_problem(problem);
    (*cluster.mutable_probed_hosts())["buy"] = probed;
    offered.add_probes("buy");
    for (v1::ClusterNode& node : *cluster.mutable_nodes()) {
      node.set_agent("nodes/" + node.name());
      node.set_can_be_cut_off(takes_nodes);
      v1::AgentStatus& agent = *offered.add_agents();
      agent.set_is_connected(true);
      agent.mutable_hello()->set_agent(node.agent());
    }
    const v1::Scenario scenario = loaded(kShopInThreeZones, selection);
    const auto made = derive_cluster_deployment(scenario, offered, choices);
    std::vector<Difference> found =
        platform_differences({scenario, made->derived.deployment, simulated(), {}}, cluster);
    for (const Difference& one : found) selection.overrides.append_range(one.overrides);
    return found;
  }

  // Until the node counts as lost, each call reaches a pod at random. Chance moves the share of
  // 2,000 requests by about 1 %.
  void expect_success_during_grace(double share) const {
    for (const v1::Measure& measure : simulated().measures()) {
      if (measure.subject() != "buy" || measure.name() != "success_ratio") continue;
      EXPECT_NEAR(1 - (1 - measure.value()) * 70 / kNodeGraceSeconds, share, 0.04);
      return;
    }
    FAIL() << "no success_ratio";
  }

  kubernetes::Objects objects;
  v1::ProbedHost probed;
  ClusterChoices choices;
  Selection selection;
  std::string problem;
  bool takes_nodes = true;
};

TEST_F(PlatformParts, ChangeNothingOutsideTheLostZone) {
  objects.add(api_slice("kube-dns", {"a1", "c1"}));
  EXPECT_THAT(differences(), IsEmpty());
  expect_success_during_grace(2.0 / 3);
}

TEST_F(PlatformParts, LoseEachQueryOfALookupByItself) {
  objects.add(api_slice("kube-dns", {"a1", "b1"}));
  EXPECT_EQ(differences().at(0).text,
            "The fault also hits 1 of 2 pods of cluster-dns (kube-system/kube-dns). The tests of "
            "buy look up a name there.");
  expect_success_during_grace(2.0 / 3 / 2 / 2);
}

TEST_F(PlatformParts, AreOnlyNamedIfNoProbePassesThem) {
  objects.add(api_slice("kube-dns", {"a1", "b1"}));
  choices.probes["buy"] = "http://web.shop/cart";
  EXPECT_THAT(differences().at(0).advice, HasSubstr("No probe looks up a name"));
  choices.probes.clear();
  probed.set_keeps_connection(true);
  EXPECT_THAT(differences().at(0).overrides, IsEmpty());
  choices.probes["buy"] = "https://web.shop:80/cart";
  EXPECT_THAT(differences().at(0).overrides, Contains(HasSubstr("buy: 3x")));
}

TEST_F(PlatformParts, TakeAnOutsideNameToTheOnlyGateway) {
  objects.add(api_slice("ingress", {"b1", "c1", "c1", "c1"}, kNginxLabels));
  EXPECT_THAT(differences().at(0).overrides, IsEmpty());
  probed.set_host("shop.example.com");
  EXPECT_THAT(differences().at(0).text, HasSubstr("1 of 4 pods of ingress"));
  expect_success_during_grace(2.0 / 3 * 3 / 4);
  selection = {};
  objects.add(api_slice("mesh", {"a1"}, R"({"istio": "ingressgateway"})"));
  EXPECT_THAT(differences().at(0).overrides, IsEmpty());
}

TEST_F(PlatformParts, MoveTheComponentThatStandsForThem) {
  objects.add(api_slice("kube-dns", {"a1", "c1"}));
  selection.overrides = {"components.coredns={in: b, replicas: 1, startup: 0s}",
                         "components.web.needs.coredns={}"};
  EXPECT_EQ(differences().at(0).text, "The fault hits no pod of cluster-dns.");
  expect_success_during_grace(2.0 / 3);
}

TEST_F(PlatformParts, GetTheLookupsOfProbesBesideAComponentWithATtl) {
  objects.add(api_slice("kube-dns", {"a1", "b1"}));
  selection.overrides = {"components.cluster-dns={type: dns, ttl: 30s}",
                         "components.web.needs.cluster-dns={}"};
  EXPECT_THAT(differences().at(0).overrides, Contains("components.cluster-dns.in=[a, b]"));
  expect_success_during_grace(2.0 / 3 / 2 / 2);
}

TEST_F(PlatformParts, SurviveOnTheControlPlaneAndWhereNodesStayUp) {
  objects.add(api_node("b2", R"({"metadata": {"labels":
    {"node-role.kubernetes.io/control-plane": ""}}})"));
  objects.add(api_slice("kube-dns", {"b1", "b2"}));
  takes_nodes = false;
  EXPECT_THAT(differences(), IsEmpty());
  takes_nodes = true;
  EXPECT_THAT(differences().at(0).overrides, Contains(HasSubstr("in: [a, b]")));
}

TEST_F(PlatformParts, AreNamedForADrain) {
  objects.add(api_slice("kube-dns", {"a1", "b1"}));
  selection.overrides = {"faults.f.node_drain=web"};
  const std::vector<Difference> found = differences();
  EXPECT_THAT(found.at(0).text, HasSubstr("2 of 2 pods of cluster-dns"));
  EXPECT_THAT(found.at(0).overrides, IsEmpty());
}

TEST_F(PlatformParts, ThatCannotBeSeenMatterOnlyForFaultsOnNodes) {
  problem = "it may not list EndpointSlices";
  EXPECT_THAT(differences().at(0).advice, HasSubstr("platform=true"));
  selection.overrides = {"faults.f.down=web"};
  EXPECT_THAT(differences(), IsEmpty());
}

TEST_F(PlatformParts, AreTheReadyPodsOfTheServicesThatUsersPass) {
  kubernetes::Json dns = api_slice("kube-dns", {"a1", "b1", "c1"});
  dns["endpoints"][2]["conditions"]["ready"] = false;
  objects.add(dns);
  objects.add(api_object("Service", "kube-dns", R"({"metadata": {"namespace": "kube-system"},
    "spec": {"clusterIP": "10.9.0.10"}})"));
  objects.add(api_slice("edge", {"a1"}, kNginxLabels));
  objects.add(api_slice("edge-internal", {"a1"}, kNginxLabels));
  objects.add(api_slice("a-metrics", {"b1"}, kNginxLabels));
  objects.add(api_slice("cart", {"c1"}));
  const std::vector<v1::PlatformPart> parts = kubernetes::platform_parts(objects);
  ASSERT_EQ(parts.size(), 2U);
  EXPECT_EQ(parts[0].address(), "10.9.0.10");
  EXPECT_THAT(parts[0].nodes(), ElementsAre("a1", "b1"));
  EXPECT_EQ(parts[1].service(), "kube-system/edge");
  EXPECT_EQ(parts[1].role(), v1::PlatformPart::ROLE_INGRESS);
}

TEST_F(PlatformParts, GetOneQueryForEachSearchDomainThatIsTried) {
  const v1::ClusterState cluster = kubernetes::cluster_state(objects, {"shop"});
  std::vector<int> queries;
  for (const char* host : {"10.9.0.1", "fd00::1", "web.shop.svc.cluster.local.", "web.shop",
                           "web.shop.svc", "web.shop.svc.cluster.local", "example.com"})
    queries.push_back(kubernetes::dns_queries(host, cluster));
  EXPECT_THAT(queries, ElementsAre(0, 0, 1, 2, 3, 4, 4));
}

}  // namespace
}  // namespace chokepoint::controller
