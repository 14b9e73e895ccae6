// The faults of the cluster agent, with a clock of the test's own.
#include <gmock/gmock.h>

#include <map>
#include <set>

#include "controller/cluster/action.h"
#include "controller/cluster/object_changes.h"
#include "scenarios/model/pod_address.h"
#include "tests/gameday/cluster/cluster_objects.h"

namespace chokepoint::controller {
namespace {

using kubernetes::Json;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class MockApi final : public KubeApi {
 public:
  Result<Json> list(const ObjectName& name, const std::string& label) override {
    Json items = Json::array();
    for (const auto& [key, one] : objects[name.kind]) {
      if (label.empty() || kubernetes::at(one, {"metadata", "labels"}).contains(label))
        items.push_back(one);
    }
    return Result<Json>(items);
  }
  Result<Json> get(const ObjectName& name) override {
    return Result<Json>(objects[name.kind].at(name.name));
  }
  Status patch(const ObjectName& name, const Json& changes) override {
    objects[name.kind][name.name].merge_patch(changes);
    return Ok{};
  }
  Status delete_pod(const ObjectName& pod, const std::string& /*uid*/) override {
    objects["pods"].erase(pod.name);
    return Ok{};
  }
  Status evict_pod(const ObjectName& pod, const std::string& uid) override {
    if (has_budget) return Error{.code = Code::conflict, .message = "a disruption budget"};
    return delete_pod(pod, uid);
  }

  std::map<std::string, std::map<std::string, Json>> objects;  // by kind and name
  bool has_budget = false;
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
  EXPECT_EQ(count(), "1 of 1 a disruption budget forbade the eviction of web-0 from a1");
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

}  // namespace
}  // namespace chokepoint::controller
