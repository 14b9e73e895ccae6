// The faults of the cluster agent, with a clock of the test's own.
#include <gmock/gmock.h>

#include <map>
#include <set>

#include "controller/cluster/action.h"
#include "controller/cluster/cluster_survey.h"
#include "controller/cluster/object_changes.h"
#include "controller/cluster/service_probe.h"
#include "controller/run/staging_survey.h"
#include "gameday/plan/local_data.h"
#include "scenarios/model/pod_address.h"
#include "tests/gameday/cluster_objects.h"

namespace chokepoint::controller {
namespace {

using kubernetes::Json;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Key;

constexpr const char* kLocalData = R"({"spec": {"volumes": [{"name": "data", "emptyDir": {}}],
    "containers": [{"volumeMounts": [{"name": "data", "mountPath": "/data"}]}]}})";
constexpr const char* kCrashing =
    R"({"status": {"conditions": [{"type": "Ready", "status": "False"}],
    "containerStatuses": [{"restartCount": 2, "state": {"waiting": {"reason": "CrashLoopBackOff"}}}]}})";

class MockApi final : public KubeApi {
 public:
  Status for_each(const ObjectName& name, const ListFilter& filter, const Visit& visit) override {
    if (name.kind == forbidden) return Error{.code = Code::denied, .message = "forbidden"};
    for (const auto& [key, one] : objects[name.kind]) {
      if (filter.labels.empty() ||
          kubernetes::at(one, {"metadata", "labels"}).contains(filter.labels))
        visit(one);
    }
    return Ok{};
  }
  Status create(const ObjectName& /*name*/, const Json& /*object*/) override { return Ok{}; }
  Result<Json> get(const ObjectName& name) override {
    return Result<Json>(objects[name.kind].at(name.name));
  }
  Status patch(const ObjectName& name, const Json& changes) override {
    objects[name.kind][name.name].merge_patch(changes);
    return Ok{};
  }
  Status delete_pod(const ObjectName& pod, const std::string& /*uid*/, bool /*at_once*/) override {
    objects["pods"].erase(pod.name);
    return Ok{};
  }
  Result<bool> evict_pod(const ObjectName& pod, const std::string& uid) override {
    if (has_budget) return false;
    return static_cast<bool>(delete_pod(pod, uid, false));
  }

  std::map<std::string, std::map<std::string, Json>> objects;  // by kind and name
  bool has_budget = false;
  std::string forbidden;  // a kind that may not be listed
};

class NodeLine final : public Line {
 public:
  void send(const v1::ToAgent& order) override { orders.push_back(order); }
  void hang_up(const Error& /*reason*/) override {}

  std::vector<v1::ToAgent> orders;
};

class ClusterActions : public ::testing::Test {
 protected:
  ClusterActions() {
    add("nodes", api_node("a1"));
    add("nodes", api_node("b1"));
    add("pods", api_pod("web-0", "a1"));
    add("configmaps", api_object("ConfigMap", "edge", R"({"data": {"Caddyfile": ":80 {\n}\n"}})"));
    v1::Hello hello;
    hello.set_agent("nodes/a1");
    hello.set_lease(60);
    hello.mutable_pods()->add_namespaces("shop");
    EXPECT_TRUE(registry.join(line, hello));
    fault.set_duration(100);
    fault.mutable_pods()->add_workloads("shop/statefulset/web");
  }

  static v1::ClusterAccess access() {
    v1::ClusterAccess made;
    made.add_namespaces("shop");
    made.set_nodes(true);
    made.set_service_account("/account");
    return made;
  }

  void add(const std::string& kind, const Json& object) {
    api->objects[kind][object["metadata"]["name"]] = object;
  }

  void start_packet_loss() {
    fault.mutable_each()->set_duration(100);
    fault.mutable_each()->mutable_packet_loss()->set_interface("pod/*/*");
    action = make_pod_faults(context, "f", fault);
  }

  // The agent injects all that it is told.
  void pass(int seconds) {
    for (const double end = now + seconds; now < end; now += 0.5) {
      const auto stage = action->advance(*cluster.look(LiveCluster::Depth::pods), now);
      ASSERT_TRUE(stage) << stage.error().message;
      for (const v1::ToAgent& order : std::exchange(line->orders, {})) {
        targets.insert(target_name(order.inject().fault()));
        v1::OrderOutcome outcome;
        outcome.set_order(order.order());
        outcome.set_id(order.inject().id());
        outcome.set_code(v1::OUTCOME_CODE_DONE);
        outcome.set_seen(v1::SIGHT_INJECTED);
        action->hear("nodes/a1", outcome);
      }
    }
  }

  std::string count() const {
    const v1::Census census = action->touched().census(0);
    return std::to_string(census.hit()) + " of " + std::to_string(census.total()) + " " +
           census.gap();
  }

  bool is_cordoned() const {
    return kubernetes::at(api->objects["nodes"]["a1"], {"spec", "unschedulable"}) == true;
  }

  std::string caddyfile() const { return api->objects["configmaps"]["edge"]["data"]["Caddyfile"]; }

  std::unique_ptr<MockApi> owned = std::make_unique<MockApi>();
  MockApi* api = owned.get();
  Registry registry;
  std::shared_ptr<NodeLine> line = std::make_shared<NodeLine>();
  LiveCluster cluster{access(), std::move(owned), registry, "b1"};
  ActionContext context{cluster, registry, 10};
  v1::ClusterFault fault;
  std::unique_ptr<ClusterAction> action;
  std::set<std::string> targets;
  double now = 0;
};

TEST_F(ClusterActions, ReachPodsThatStartLater) {
  start_packet_loss();
  pass(2);
  add("pods", api_pod("web-1", "a1"));
  add("pods", api_pod("db-0", "a1"));
  pass(2);
  EXPECT_THAT(targets, ElementsAre("pod/shop/web-0", "pod/shop/web-1"));
  EXPECT_EQ(count(), "2 of 2 ");
}

TEST_F(ClusterActions, CountThePodsThatTheyCannotReach) {
  start_packet_loss();
  pass(2);
  add("pods", api_pod("web-1", "b1"));
  add("pods", api_pod("web-2", "a1", R"({"spec": {"hostNetwork": true}})"));
  pass(1);
  EXPECT_EQ(count(), "1 of 3 web-1 was spared, because no agent is connected on b1");
}

TEST_F(ClusterActions, NameAPortThatAgentsLeaveAlone) {
  add("pods",
      api_pod("web-0", "a1", R"({"spec": {"containers": [{"ports": [{"containerPort": 22}]}]}})"));
  start_packet_loss();
  pass(2);
  EXPECT_EQ(count(), "0 of 1 port 22 of web-0 was spared, because agents never disturb that port");
}

TEST_F(ClusterActions, KillNoPodThatNothingWouldReplace) {
  add("pods", api_pod("lone-0", "a1", R"({"metadata": {"ownerReferences": null}})"));
  fault.mutable_pods()->set_workloads(0, "shop/pod/lone-0");
  fault.mutable_kill();
  EXPECT_FALSE(
      make_pod_faults(context, "f", fault)->advance(*cluster.look(LiveCluster::Depth::pods), 0));
  EXPECT_THAT(line->orders, IsEmpty());
}

TEST_F(ClusterActions, NeverCutOffTheNodeOfTheController) {
  fault.set_whole_nodes(true);
  fault.mutable_pods()->add_places("b");
  start_packet_loss();
  const auto stage = action->advance(*cluster.look(LiveCluster::Depth::pods), 0);
  ASSERT_FALSE(stage);
  EXPECT_THAT(stage.error().message, HasSubstr("the controller runs on b1"));
  EXPECT_THAT(line->orders, IsEmpty());
}

TEST_F(ClusterActions, KeepTheCordonWhileAPodFindsNoOtherNode) {
  action = make_node_drain(context, fault);
  pass(10);
  EXPECT_TRUE(is_cordoned());
  add("pods", api_pod("web-0", "b1"));
  pass(1);
  EXPECT_FALSE(is_cordoned());
  EXPECT_EQ(count(), "1 of 1 ");
}

TEST_F(ClusterActions, SayWhenABudgetBlocksADrain) {
  api->has_budget = true;
  action = make_node_drain(context, fault);
  pass(10);
  EXPECT_EQ(count(), "1 of 1 ");
  EXPECT_THAT(action->touched().census(0).protections(),
              ElementsAre(HasSubstr("budget kept web-0 on a1")));
  EXPECT_TRUE(is_cordoned());
  add("pods", api_pod("web-1", "b1", kCrashing));
  pass(1);
  EXPECT_EQ(count(), "1 of 1 the drain of a1 had not ended");
}

TEST_F(ClusterActions, KeepTheCordonForANeighbourToo) {
  add("pods", api_pod("store-0", "a1"));
  action = make_node_drain(context, fault);
  pass(2);
  add("pods", api_pod("web-0", "b1"));
  pass(10);
  EXPECT_TRUE(is_cordoned());
  add("pods", api_pod("store-0", "b1"));
  pass(1);
  EXPECT_FALSE(is_cordoned());
}

TEST_F(ClusterActions, DeleteOnlyTheLocalDataThatIsNamedOrAllowed) {
  add("pods", api_pod("web-0", "a1", kLocalData));
  add("pods", api_pod("notes-0", "a1", kLocalData));
  fault.mutable_drain();
  const LocalData planned = local_data_of(fault, *cluster.look(LiveCluster::Depth::pods));
  EXPECT_THAT(planned.deleted, ElementsAre("shop/web-0 (/data)"));
  EXPECT_THAT(planned.kept, ElementsAre("shop/notes-0 (/data)"));
  action = make_node_drain(context, fault);
  pass(5);
  EXPECT_TRUE(api->objects["pods"].contains("notes-0"));
  EXPECT_EQ(count(), "1 of 1 notes-0 was spared, because it has local data in /data");
  add("pods", api_pod("web-0", "a1"));
  fault.set_deletes_local_data(true);
  action = make_node_drain(context, fault);
  pass(5);
  EXPECT_THAT(action->touched().census(0).deleted_data(), ElementsAre("shop/notes-0 (/data)"));
}

TEST_F(ClusterActions, RestartNoOtherReaderWithLocalData) {
  add("pods", api_pod("notes-0", "a1", kLocalData));
  fault.mutable_pods()->add_workloads("shop/statefulset/notes");
  fault.mutable_bloat()->set_key("shop/edge/Caddyfile");
  fault.mutable_bloat()->add_other_readers("shop/statefulset/notes");
  action = make_rollout(context, fault);
  pass(1);
  ASSERT_TRUE(action->revert({}, now));
  EXPECT_TRUE(api->objects["statefulsets"].contains("web"));
  EXPECT_FALSE(api->objects["statefulsets"].contains("notes"));
}

TEST_F(ClusterActions, CutOffNoNodeUntilKubernetesEvictsLocalData) {
  add("pods", api_pod("notes-0", "a1", kLocalData));
  fault.mutable_pods()->clear_workloads();
  fault.mutable_pods()->add_places("a");
  fault.set_whole_nodes(true);
  fault.mutable_each();
  EXPECT_TRUE(check_evictions(fault, *cluster.look(LiveCluster::Depth::pods)));
  const v1::ClusterState state = *cluster.look(LiveCluster::Depth::pods);
  EXPECT_FALSE(check_evictions(fault, state, {{state.pods(0).uid(), 10}}));
  fault.set_duration(600);
  EXPECT_FALSE(check_evictions(fault, *cluster.look(LiveCluster::Depth::pods)));
}

TEST_F(ClusterActions, ReplaceOnlyThePodsThatTheirRolloutBroke) {
  add("pods", api_pod("web-1", "a1", kCrashing));
  fault.mutable_bloat()->set_key("shop/edge/Caddyfile");
  action = make_rollout(context, fault);
  pass(1);
  add("pods", api_pod("web-2", "a1", kCrashing));
  api->objects["pods"]["web-0"]["status"]["conditions"] =
      Json::parse(kCrashing)["status"]["conditions"];
  ASSERT_TRUE(revert_changes(*api, access(), Changes::all));
  EXPECT_THAT(api->objects["pods"], ElementsAre(Key("web-0"), Key("web-1")));
}

TEST_F(ClusterActions, NameWhatIsNotBack) {
  add("pods", api_pod("web-1", "a1"));
  add("pods", api_pod("broken-0", "a1", kCrashing));
  const auto survey = [&] {
    const v1::OrderOutcome found = *survey_cluster(cluster);
    return Survey{.parts = {found.parts().begin(), found.parts().end()}};
  };
  const Survey before = survey();
  const auto missing = [&] { return compare_surveys(before, survey()).not_back(); };
  EXPECT_THAT(missing(), IsEmpty());
  add("pods", api_pod("web-1", "a1", kCrashing));
  ASSERT_EQ(missing().size(), 1);
  EXPECT_EQ(missing()[0].problem(),
            "1 of 2 pods are ready, and web-1 is not ready (CrashLoopBackOff)");
  EXPECT_THAT(missing()[0].cure(), HasSubstr("kubectl -n shop delete pod web-1"));
  api->objects["pods"].erase("web-1");
  EXPECT_EQ(missing().size(), 1);
  // Autoscalers have removed a pod and a node.
  add("statefulsets", api_object("StatefulSet", "web", R"({"spec": {"replicas": 1}})"));
  api->objects["nodes"].erase("b1");
  ASSERT_TRUE(cluster.look(LiveCluster::Depth::all));
  EXPECT_THAT(missing(), IsEmpty());
  EXPECT_EQ(compare_surveys(before, {}).not_back_size(), 1);
}

TEST_F(ClusterActions, ListTheRestartOfAReadyPod) {
  EXPECT_THAT(survey_cluster(cluster)->starts(), IsEmpty());
  api->objects["pods"]["web-0"]["status"]["containerStatuses"][0]["restartCount"] = 2;
  EXPECT_EQ(survey_cluster(cluster)->starts_size(), 1);
}

TEST_F(ClusterActions, SelectThePodsOfAWorkloadOrAZone) {
  add("statefulsets", api_object("StatefulSet", "web",
                                 R"({"spec": {"selector": {"matchLabels": {"app": "web"}}}})"));
  const v1::ClusterState known = *cluster.look(LiveCluster::Depth::pods);
  EXPECT_EQ(cluster.queries_for(fault.pods(), known).begin()->second.labels, "app=web");
  v1::PodChoice zone;
  zone.add_places("a");
  EXPECT_EQ(cluster.queries_for(zone, known).begin()->second.fields, "spec.nodeName!=b1");
}

TEST_F(ClusterActions, LeaveTheCordonOfSomebodyElse) {
  api->objects["nodes"]["a1"]["spec"]["unschedulable"] = true;
  action = make_node_drain(context, fault);
  pass(2);
  ASSERT_TRUE(action->revert({}, now));
  EXPECT_TRUE(is_cordoned());
}

TEST_F(ClusterActions, LeaveAnUndoThatAnotherProcessCanUse) {
  fault.mutable_bloat()->set_key("shop/edge/Caddyfile");
  action = make_rollout(context, fault);
  pass(1);
  EXPECT_EQ(caddyfile().size(), 1000000U);
  EXPECT_TRUE(action->touched().has_stand_in_entries());
  EXPECT_THAT(*revert_changes(*api, access(), Changes::expired), IsEmpty());
  EXPECT_THAT(*revert_changes(*api, access(), Changes::all),
              ElementsAre("restored the ConfigMap shop/edge"));
  EXPECT_EQ(caddyfile(), ":80 {\n}\n");
}

TEST_F(ClusterActions, NameANewPodThatNeverGetsReady) {
  fault.mutable_bloat()->set_key("shop/edge/Caddyfile");
  action = make_rollout(context, fault);
  pass(1);
  add("pods", api_pod("web-1", "a1",
                      R"({"status": {"conditions": [{"type": "Ready", "status": "False"}]}})"));
  pass(20);
  EXPECT_THAT(count(), HasSubstr("had not replaced web-0, and its new pod web-1 was not ready"));
  EXPECT_EQ(action->touched().count(), 1U);
}

TEST_F(ClusterActions, AddKeysToAMappingOnlyIfItsOwnerNamesIt) {
  const std::string routes = "http:\n  routers: {app: {rule: a}}\n  services: {app: {url: b}}\n";
  Json& map = api->objects["configmaps"]["edge"];
  map["data"]["routes.yaml"] = routes;
  fault.mutable_bloat()->set_key("shop/edge/routes.yaml");
  fault.mutable_bloat()->set_entries(2);
  action = make_rollout(context, fault);
  pass(1);
  EXPECT_EQ(map["data"]["routes.yaml"], routes + "\n\n");
  EXPECT_TRUE(action->touched().has_stand_in_entries());
  ASSERT_TRUE(action->revert({}, now));
  map["metadata"]["annotations"]["chokepoint-under"] = "http.routers";
  action = make_rollout(context, fault);
  pass(1);
  EXPECT_THAT(map["data"]["routes.yaml"].get<std::string>(), HasSubstr("app1: {rule: a}"));
  EXPECT_FALSE(action->touched().has_stand_in_entries());
}

TEST_F(ClusterActions, TakeEntriesFromTheOwnerAndKeepALaterEdit) {
  api->objects["configmaps"]["edge"]["metadata"]["annotations"]["chokepoint-entry"] = "h{n} {\n}";
  fault.mutable_bloat()->set_key("shop/edge/Caddyfile");
  fault.mutable_bloat()->set_entries(2);
  action = make_rollout(context, fault);
  pass(1);
  EXPECT_EQ(caddyfile(), ":80 {\n}\nh0 {\n}\nh1 {\n}\n");
  EXPECT_FALSE(action->touched().has_stand_in_entries());
  api->objects["configmaps"]["edge"]["data"]["Caddyfile"] = "edited";
  ASSERT_TRUE(action->revert({}, now));
  EXPECT_EQ(caddyfile(), "edited");
}

TEST_F(ClusterActions, KnowThePlatformOrWhyTheyDoNot) {
  add("endpointslices", api_slice("kube-dns", {"b1"}));
  add("services", api_object("Service", "kube-dns", R"({"metadata": {"namespace": "kube-system"},
    "spec": {"clusterIP": "10.9.0.10"}})"));
  const auto seen = cluster.look(LiveCluster::Depth::all);
  ASSERT_EQ(seen->platform_size(), 1);
  EXPECT_THAT(seen->platform(0).nodes(), ElementsAre("b1"));
  EXPECT_THAT(seen->services(), IsEmpty());
  api->forbidden = "endpointslices";
  const auto blind = cluster.look(LiveCluster::Depth::all);
  EXPECT_EQ(blind->platform_problem(), "it may not list EndpointSlices");
  EXPECT_EQ(blind->pods_size(), 1);
}

TEST(ProbedHosts, AreThoseThatARequestShows) {
  v1::ControllerConfig config;
  auto& probes = *config.mutable_probes();
  probes["cart"].mutable_http()->set_url("http://web.shop/cart");
  probes["feed"].mutable_websocket()->set_url("wss://feed.example/prices");
  probes["db"].mutable_tcp()->set_address("db.shop:5432");
  probes["own"].mutable_command()->add_command("/bin/true");
  v1::ClusterState cluster;
  add_probed_hosts(config, cluster);
  const auto& hosts = cluster.probed_hosts();
  ASSERT_EQ(hosts.size(), 3U);
  EXPECT_EQ(hosts.at("cart").host(), "web.shop");
  EXPECT_FALSE(hosts.at("cart").keeps_connection());
  EXPECT_TRUE(hosts.at("feed").keeps_connection());
  EXPECT_FALSE(hosts.at("db").is_http());
}

}  // namespace
}  // namespace chokepoint::controller
