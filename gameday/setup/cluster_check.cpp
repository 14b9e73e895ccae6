#include "gameday/setup/cluster_check.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <map>
#include <set>

#include "base/shell.h"
#include "gameday/plan/phrases.h"

namespace chokepoint::controller {
namespace {

using kubernetes::label_value;

constexpr const char* kEnforcedLevel = "pod-security.kubernetes.io/enforce";
constexpr const char* kUseOtherNodes = "Run the staging pods on other nodes.";

std::string node_info(const kubernetes::Object& node, const char* key) {
  return kubernetes::text(kubernetes::at(node.json, {"status", "nodeInfo", key}));
}

// `text` continues the names of the nodes. The first reason counts.
std::optional<ClusterProblem> problem_of_node(const kubernetes::Object& node) {
  const std::string system = label_value(node.labels, "kubernetes.io/os");
  const std::string processor = label_value(node.labels, "kubernetes.io/arch");
  const std::string runtime = node_info(node, "containerRuntimeVersion");
  const std::string kernel = node_info(node, "kernelVersion");
  if (label_value(node.labels, "eks.amazonaws.com/compute-type") == "fargate") {
    return ClusterProblem{
        "Fargate runs no DaemonSet, so no agent reaches its pods.",
        "Run the staging pods in a node group, or use `chokepoint export --as aws-fis`."};
  }
  if (label_value(node.labels, "type") == "virtual-kubelet")
    return ClusterProblem{"a virtual node runs no DaemonSet, so no agent reaches its pods.",
                          kUseOtherNodes};
  if (!system.empty() && system != "linux")
    return ClusterProblem{fmt::format("agents need Linux, not {}.", system), kUseOtherNodes};
  if (!processor.empty() && processor != "amd64") {
    return ClusterProblem{
        fmt::format("the processor is {}{}, and the images are for amd64.", processor,
                    processor == "arm64" ? " (ARM)" : ""),
        fmt::format("Run `./dev image` on such a machine, and install the chart with --set "
                    "architecture={}. One installation serves one kind of processor.",
                    processor)};
  }
  if (node.labels.contains("microk8s.io/cluster")) {
    return ClusterProblem{"MicroK8s keeps the socket of its runtime outside /run.",
                          "Install the chart with --set "
                          "runtimeSocket=/var/snap/microk8s/common/run/containerd.sock."};
  }
  if (!runtime.empty() && !runtime.starts_with("containerd:") && !runtime.starts_with("cri-o:")) {
    return ClusterProblem{fmt::format("agents do not know the container runtime {}.", runtime),
                          "If it tells process IDs as containerd does, name its socket with --set "
                          "runtimeSocket=PATH. "
                          "Otherwise use nodes with containerd or CRI-O."};
  }
  if (!kernel.empty() && ::strverscmp(kernel.c_str(), "5.10") < 0) {
    return ClusterProblem{"agents need Linux 5.10 or later.", "Upgrade the image of the nodes."};
  }
  return std::nullopt;
}

bool installed_controller_tolerates(const std::string& key, const kubernetes::Objects& objects) {
  const kubernetes::Object* controller = objects.find("Deployment", "chokepoint-controller");
  if (controller == nullptr) return false;
  const kubernetes::Json& all =
      kubernetes::at(controller->spec(), {"template", "spec", "tolerations"});
  return std::any_of(all.begin(), all.end(), [&](const kubernetes::Json& one) {
    return !one.contains("key") || one["key"] == key;
  });
}

// Agents tolerate each taint. The controller needs a node, and another zone while its own is lost.
std::optional<ClusterProblem> taint_problem(const kubernetes::Objects& objects) {
  std::set<std::string> keys;
  std::set<std::string> open_zones;
  std::set<std::string> closed_zones;
  for (const kubernetes::Object* node : objects.of("Node")) {
    if (problem_of_node(*node)) continue;
    bool is_open = true;
    for (const kubernetes::Json& taint : kubernetes::at(node->spec(), "taints")) {
      const std::string key = kubernetes::text(kubernetes::at(taint, "key"));
      // Kubernetes sets the latter while a node is cordoned or unhealthy.
      if (kubernetes::at(taint, "effect") == "PreferNoSchedule" ||
          key.starts_with("node.kubernetes.io/"))
        continue;
      if (installed_controller_tolerates(key, objects)) continue;
      keys.insert(key);
      is_open = false;
    }
    (is_open ? open_zones : closed_zones).insert(label_value(node->labels, kubernetes::kZoneLabel));
  }
  if (open_zones.size() > 1 || std::ranges::includes(open_zones, closed_zones)) return std::nullopt;
  constexpr const char* kControlPlane = "node-role.kubernetes.io/control-plane";
  if (keys.size() > 1 || !open_zones.empty()) keys.erase(kControlPlane);
  if (keys.empty()) return std::nullopt;
  kubernetes::Json tolerations;
  for (const std::string& key : keys) tolerations.push_back({{"key", key}, {"operator", "Exists"}});
  return ClusterProblem{open_zones.empty()
                            ? "Each node has a taint, so the controller would stay pending."
                            : fmt::format("Each node outside {} has a taint, so the controller "
                                          "could not leave that zone before it is lost.",
                                          *open_zones.begin()),
                        fmt::format("Install the chart with --set-json {}.",
                                    shell_quoted("tolerations=" + tolerations.dump()))};
}

}  // namespace

std::vector<ClusterProblem> node_problems(const kubernetes::Objects& objects) {
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> nodes;  // by problem
  for (const kubernetes::Object* node : objects.of("Node")) {
    if (const auto problem = problem_of_node(*node))
      nodes[{problem->text, problem->way}].push_back(node->name);
  }
  std::vector<ClusterProblem> problems;
  problems.reserve(nodes.size() + 1);
  for (const auto& [problem, names] : nodes)
    problems.push_back(
        {fmt::format("On {}, {}", words::some_of(names, 3), problem.first), problem.second});
  if (const auto problem = taint_problem(objects)) problems.push_back(*problem);
  if (!objects.of("Node").empty() && objects.zones().empty()) {
    problems.push_back(
        {fmt::format("No node has the label {}, so no zone can be lost.", kubernetes::kZoneLabel),
         "Label the nodes, or play `node_down`."});
  }
  return problems;
}

std::vector<ClusterProblem> admission_problems(const kubernetes::Objects& objects,
                                               const Admission& admission,
                                               const std::vector<std::string>& allowed) {
  std::vector<ClusterProblem> problems;
  const std::string& own = admission.chart_namespace;
  if (!admission.may_create_roles) {
    problems.push_back(
        {"You may not create a ClusterRoleBinding, which the chart needs to read zones.",
         "Ask an administrator to install it. Game days need only the rights that "
         "docs/reference/kubernetes.md lists."});
  }
  const std::string label = fmt::format("{}=privileged", kEnforcedLevel);
  const kubernetes::Object* existing = objects.find("Namespace", own);
  const bool exists = existing != nullptr;
  if (exists && label_value(existing->labels, "app.kubernetes.io/managed-by") != "Helm") {
    problems.push_back(
        {fmt::format("The namespace {} exists, so the chart cannot create it.", own),
         "Add --set createNamespace=false. If `init --cluster` drafted agents there, delete the "
         "namespace instead."});
  }
  const bool is_pod_security = admission.pod_refusal.contains("PodSecurity");
  if (!admission.namespace_refusal.empty() && admission.may_create_roles) {
    problems.push_back(
        {fmt::format("The cluster refuses a namespace with the Pod Security label {}: {}.", label,
                     admission.namespace_refusal),
         fmt::format("Ask for an exception for the namespace {}.", own)});
  } else if (exists && is_pod_security) {
    problems.push_back(
        {fmt::format("Pod Security refuses agents in the namespace {}.", own),
         fmt::format("Run `kubectl label --overwrite namespace {} {}`, or install the "
                     "chart with --set namespace=OTHER.",
                     own, label)});
  } else if (!admission.pod_refusal.empty() && !is_pod_security && admission.may_create_roles) {
    problems.push_back(
        {fmt::format("The cluster refuses a pod with the rights of an agent: {}.",
                     admission.pod_refusal),
         fmt::format("Ask for an exception for the namespace {}. Where there is none, as on GKE "
                     "Autopilot, use `chokepoint export --as istio`.",
                     own)});
  }
  for (const std::string& space : allowed) {
    const auto is_there = [&](const kubernetes::Object* policy) { return policy->space == space; };
    if (objects.find("Namespace", space) == nullptr) {
      problems.push_back({fmt::format("There is no namespace {}.", space), "Correct --namespace."});
    } else if (std::ranges::any_of(objects.of("NetworkPolicy"), is_there)) {
      problems.push_back(
          {fmt::format("A NetworkPolicy in {} may keep probes out.", space),
           fmt::format("Let the Service that users ask admit the namespace {}.", own)});
    }
  }
  return problems;
}

kubernetes::Json privileged_namespace(const std::string& name) {
  return {{"apiVersion", "v1"},
          {"kind", "Namespace"},
          {"metadata", {{"name", name}, {"labels", {{kEnforcedLevel, "privileged"}}}}}};
}

kubernetes::Json pod_like_an_agent() {
  return kubernetes::Json::parse(R"({
    "apiVersion": "v1", "kind": "Pod", "metadata": {"name": "chokepoint-check"},
    "spec": {
      "hostPID": true, "automountServiceAccountToken": false,
      "containers": [{"name": "agent", "image": "chokepoint-agent",
                      "securityContext": {"capabilities": {"add": ["NET_ADMIN", "SYS_ADMIN"]}}}],
      "volumes": [{"name": "run", "hostPath": {"path": "/run"}}]}})");
}

}  // namespace chokepoint::controller
