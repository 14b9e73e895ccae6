#include "tests/import/manifests/drafted.h"

namespace chokepoint::import {
namespace {

constexpr const char* kProbed = "image: app, readinessProbe: {tcpSocket: {port: 80}}";

std::string scheduling_of(const std::string& pod, const std::string& others = "",
                          int replicas = 3) {
  return Drafted(app("web", replicas, kProbed, pod) + others).field("web", "scheduling");
}

std::string budget(const std::string& name, const std::string& spec) {
  return object("policy/v1", "PodDisruptionBudget", name, "spec: {" + spec + "}");
}

std::string claim_with(const std::string& spec) {
  return object("v1", "PersistentVolumeClaim", "files", "spec: {" + spec + "}");
}

std::string workload(const std::string& kind, const std::string& spec) {
  return object(
      "apps/v1", kind, "web",
      "spec: {replicas: 3, " + spec + "template: {spec: {containers: [{" + kProbed + "}]}}}");
}

TEST(ImportNodes, ReadsWhatKeepsPodsApart) {
  const auto term = [](const std::string& app) {
    return "topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: " + app + "}}";
  };
  const auto required = [&](const std::string& app) {
    return "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{" +
           term(app) + "}]}}";
  };
  for (const std::string& rule :
       {required("web"), "topologySpreadConstraints: [{maxSkew: 1, " + term("web") + "}]",
        "affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: "
        "[{podAffinityTerm: {" +
            term("web") + "}}]}}"}) {
    EXPECT_EQ(scheduling_of(rule), "{apart: true, moves_after: 350s}") << rule;
  }
  for (const std::string& rule : {std::string(), required("other"),
                                  "topologySpreadConstraints: [{maxSkew: 3, " + term("web") + "}]"})
    EXPECT_EQ(scheduling_of(rule), "{moves_after: 350s}") << rule;
}

TEST(ImportNodes, ReadsWhatBindsPodsToOneNode) {
  const auto terms = [](const std::string& term) {
    return "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: "
           "{nodeSelectorTerms: [{" +
           term + "}]}}}";
  };
  const std::string hosts =
      "matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: ";
  for (const std::string& rule :
       {std::string("nodeName: n7"), std::string("nodeSelector: {kubernetes.io/hostname: n7}"),
        terms(hosts + "[n7]}]"),
        terms("matchFields: [{key: metadata.name, operator: In, values: [n7]}]")})
    EXPECT_EQ(scheduling_of(rule), "{node: n7}") << rule;
  EXPECT_EQ(scheduling_of(terms(hosts + "[n7, n8]}]")), "{moves_after: 350s}");
  EXPECT_EQ(
      scheduling_of("nodeSelector: {topology.kubernetes.io/zone: a}", node("a1") + node("b1")),
      "{node: a1}");
}

TEST(ImportNodes, ReadsVolumesThatOnlyOneNodeMounts) {
  const std::string mount = "volumes: [{persistentVolumeClaim: {claimName: files}}]";
  const std::string once = "accessModes: [ReadWriteOnce]";
  EXPECT_EQ(scheduling_of(mount, claim_with(once)), "{node: node-of-files, moves_after: 710s}");
  EXPECT_EQ(scheduling_of(mount, claim_with("accessModes: [ReadWriteMany]")),
            "{moves_after: 350s}");
  EXPECT_EQ(scheduling_of(mount, claim_with(once + ", storageClassName: local-path"), 1),
            "{node: node-of-files}");
  const auto with_folder = [](const std::string& path) {
    return Drafted(app("web", 1, std::string(kProbed) + ", volumeMounts: [{name: v}]",
                       "volumes: [{name: v, hostPath: {path: " + path + "}}]"))
        .field("web", "scheduling");
  };
  EXPECT_EQ(with_folder("/srv/wiki"), "{node: node-of-web}");
  EXPECT_EQ(with_folder("/var/run/docker.sock"), "{moves_after: 350s}");
}

// The figures are those of "Specifying a Disruption Budget for your Application" at kubernetes.io.
TEST(ImportNodes, ReadsDisruptionBudgetsAsKubernetesDoes) {
  const std::string web = "selector: {matchLabels: {app: web}}, ";
  const std::pair<std::string, std::string> cases[] = {
      {budget("a", web + "minAvailable: 50%"), "3"},  // 4 of 7 must stay
      {budget("a", web + "minAvailable: 5"), "2"},
      {budget("a", web + "minAvailable: 100%"), "0"},
      {budget("a", web + "minAvailable: 9"), "0"},
      {budget("a", web + "maxUnavailable: 30%"), "30%"},
      {budget("a", "selector: {}, maxUnavailable: 1"), "1"},
      {budget("a", web + "maxUnavailable: 1") + budget("b", web + "minAvailable: 1"), "0"}};
  for (const auto& [objects, allowed] : cases) {
    EXPECT_EQ(scheduling_of("", objects, 7),
              "{moves_after: 350s, disruption_budget: " + allowed + "}")
        << objects;
  }
  for (const std::string& idle : {budget("a", "maxUnavailable: 1"),
                                  budget("a", "selector: {matchLabels: {app: x}}, minAvailable: 1"),
                                  budget("a", web + "maxUnavailable: many")})
    EXPECT_EQ(scheduling_of("", idle), "{moves_after: 350s}") << idle;
}

TEST(ImportNodes, ReadsStrategiesAndReadiness) {
  const auto rollout = [](const std::string& kind, const std::string& spec) {
    return Drafted(workload(kind, spec)).field("web", "rollout");
  };
  EXPECT_EQ(rollout("Deployment", ""), "");
  EXPECT_EQ(rollout("Deployment", "strategy: {type: Recreate}, "),
            "{max_unavailable: 100%, max_surge: 0}");
  EXPECT_EQ(
      rollout("Deployment", "strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 50%}}, "),
      "{max_unavailable: 0, max_surge: 50%}");
  EXPECT_EQ(rollout("StatefulSet", ""), "{max_unavailable: 1, max_surge: 0}");
  EXPECT_EQ(Drafted(workload("StatefulSet", "")).field("web", "scheduling"), "{}");
  EXPECT_EQ(Drafted(workload("DaemonSet", "")).field("web", "scheduling"), "");
  EXPECT_EQ(Drafted(app("web", 3)).field("web", "scheduling"),
            "{moves_after: 350s, readiness: false}");
}

TEST(ImportNodes, LetsOnlyAReadinessProbeRemoveAnOnlyPod) {
  const auto removes = [](int replicas, const std::string& probes) {
    const Drafted drafted(object("apps/v1", "Deployment", "web",
                                 "spec: {replicas: " + std::to_string(replicas) +
                                     ", template: {spec: {containers: [{image: web, " + probes +
                                     "}]}}}"));
    return drafted.field("web", "health_check").find("removes_only_replica: true") !=
           std::string::npos;
  };
  EXPECT_TRUE(removes(1, "readinessProbe: {grpc: {}}"));
  EXPECT_FALSE(removes(2, "readinessProbe: {grpc: {}}"));
  EXPECT_FALSE(removes(1, "startupProbe: {grpc: {}}, livenessProbe: {grpc: {}}"));
}

TEST(ImportNodes, FollowsTolerationsAndRunningPods) {
  const std::string toleration = "tolerations: [{key: node.kubernetes.io/unreachable";
  EXPECT_EQ(scheduling_of(toleration + ", tolerationSeconds: 10}]"), "{moves_after: 60s}");
  EXPECT_EQ(scheduling_of(toleration + "}]"), "{}");
  EXPECT_EQ(scheduling_of("", node("a1") + node("b1") + pods("web", {"a1", "b1"}), 2),
            "{apart: true, moves_after: 350s}");
}

TEST(ImportNodes, AsksAboutTheZoneThatItMadeUp) {
  EXPECT_THAT(
      Drafted(app("web")).text(),
      ::testing::HasSubstr("about: [zone-1], topic: placement, if_wrong: better, question"));
}

TEST(ImportNodes, KeepsTheOriginOfWhatIsScaledToZeroButStillCalled) {
  const Drafted draft(app("web", 1, env("API_URL", "http://api")) + app("api", 0) + app("old", 0));
  EXPECT_THAT(draft.value({"origins", "api"}), ::testing::HasSubstr("stopped"));
  EXPECT_EQ(draft.value({"origins", "old"}), "");
}

}  // namespace
}  // namespace chokepoint::import
