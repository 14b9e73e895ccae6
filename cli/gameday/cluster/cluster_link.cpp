#include "cli/gameday/cluster/cluster_link.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "infra/kubernetes/cluster_state.h"

namespace chokepoint::cli {
namespace {

constexpr const char* kControllerDeployment = "deployment/chokepoint-controller";
constexpr int kControllerPort = 7443;

// What the scheduler needs to keep a pod out of these zones and nodes. Nothing if no node is left.
std::optional<nlohmann::json> term_outside(const std::vector<std::string>& places,
                                           const v1::ClusterState& cluster) {
  v1::PodChoice cut;
  cut.mutable_places()->Assign(places.begin(), places.end());
  const auto excluding = [](const std::string& key, const std::vector<std::string>& values) {
    return nlohmann::json{{"key", key}, {"operator", "NotIn"}, {"values", values}};
  };
  nlohmann::json term = {{"matchExpressions", nlohmann::json::array()}};
  std::vector<std::string> zones;
  bool has_other_node = false;
  for (const v1::ClusterNode& node : cluster.nodes()) {
    if (!kubernetes::is_in_places(node, cut)) {
      has_other_node = true;
    } else if (!std::ranges::contains(places, node.zone())) {
      term["matchFields"].push_back(excluding("metadata.name", {node.name()}));
    } else if (!std::ranges::contains(zones, node.zone())) {
      zones.push_back(node.zone());
    }
  }
  if (!zones.empty()) term["matchExpressions"].push_back(excluding(kubernetes::kZoneLabel, zones));
  return has_other_node ? std::optional(term) : std::nullopt;
}

// With existing Secrets, the chart notes the name on the controller's Deployment.
std::string operator_secret(const std::string& space) {
  const Result<std::string> name =
      kubectl({"get", kControllerDeployment, "--namespace=" + space,
               "--output=jsonpath={.metadata.annotations.chokepoint-operator}"});
  const bool is_name =
      name && !name->empty() && !name->starts_with('-') &&
      name->find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-") == std::string::npos;
  return is_name ? *name : "chokepoint-operator";
}

}  // namespace

Result<std::unique_ptr<ClusterLink>> ClusterLink::open(const std::string& space) {
  constexpr char kBetweenFiles = '|';
  constexpr const char* kFilesInOrder =
      "--output=go-template={{range $key, $file := .data}}"
      R"({{if eq $key "ca.crt" "tls.crt" "tls.key"}}{{base64decode $file}}|{{end}}{{end}})";
  const Result<std::string> files =
      kubectl({"get", "secret", operator_secret(space), "--namespace=" + space,
               "--ignore-not-found", kFilesInOrder});
  if (!files) return files.error();
  std::unique_ptr<ClusterLink> link(new ClusterLink(space));
  // In the order of their keys: ca.crt, tls.crt, tls.key.
  const std::array paths = {link->address_.mutable_authority(),
                            link->address_.mutable_certificate(), link->address_.mutable_key()};
  if (std::cmp_not_equal(std::ranges::count(*files, kBetweenFiles), paths.size())) {
    return Error{
        .code = Code::not_found,
        .message = fmt::format("this cluster has no controller in the namespace {}", space),
        .hint =
            "install it: helm install chokepoint CHART --set 'namespaces={NAME}'; "
            "`chokepoint check --cluster` says where the chart is"};
  }
  std::size_t begin = 0;
  for (std::string* path : paths) {
    const std::size_t end = files->find(kBetweenFiles, begin);
    *path = link->keys_.emplace_back(files->substr(begin, end - begin)).path();
    begin = end + 1;
  }
  if (Status connected = link->connect(); !connected) return connected.error();
  return link;
}

Status ClusterLink::connect() {
  const Result<std::string> ready = kubectl(
      {"rollout", "status", kControllerDeployment, "--namespace=" + space_, "--timeout=3m"});
  if (!ready) {
    return Error{.code = Code::unavailable,
                 .message = "the controller is not ready; " + ready.error().message,
                 .hint = fmt::format("see: kubectl --namespace {} describe pods", space_)};
  }
  const Result<std::string> local = forward_.start(space_, kControllerDeployment, kControllerPort);
  if (!local) return local.error();
  address_.set_address(*local);
  return Ok{};
}

Status ClusterLink::move_out_of(const std::vector<std::string>& places,
                                const v1::ClusterState& cluster) {
  const std::optional<nlohmann::json> term = term_outside(places, cluster);
  if (!term) {
    return Error{.message = fmt::format("the controller needs a node outside {}",
                                        fmt::join(places, " and ")),
                 .hint = "add a node in another zone, or let the fault take fewer zones"};
  }
  const auto set_affinity = [&](const nlohmann::json& affinity) {
    nlohmann::json patch;
    patch["spec"]["template"]["spec"]["affinity"] = affinity;
    return kubectl({"patch", kControllerDeployment, "--namespace=" + space_, "--type=merge",
                    "--patch=" + patch.dump()});
  };
  nlohmann::json affinity;
  affinity["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]["nodeSelectorTerms"]
      .push_back(*term);
  if (const auto patched = set_affinity(affinity); !patched) return patched.error();
  Status connected = connect();
  // The other nodes may refuse its pod, and it must not wait for them forever.
  if (!connected) (void)set_affinity(nullptr);
  return connected;
}

}  // namespace chokepoint::cli
