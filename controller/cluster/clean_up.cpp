#include "controller/cluster/clean_up.h"

#include <chrono>
#include <thread>

#include "controller/cluster/object_changes.h"
#include "infra/kubernetes/cluster_state.h"

namespace chokepoint::controller {
namespace {

// A controller that gets SIGTERM aborts its game days, while its agents and its rights still exist.
// One on a dead node never ends, and can change nothing either.
Status end_controller(KubeApi& api, const std::string& controller) {
  const kubernetes::ObjectPath path(controller);
  const Status scaled =
      api.patch({"deployments", path.space, path.middle + "/scale"}, {{"spec", {{"replicas", 0}}}});
  if (!scaled) return scaled.error().code == Code::not_found ? Status(Ok{}) : scaled;
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  while (std::chrono::steady_clock::now() < deadline) {
    const Result<KubeApi::Json> pods = api.list({"pods", path.space}, "app=" + path.middle);
    if (pods && pods->empty()) break;
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
  }
  return Ok{};
}

}  // namespace

Result<std::vector<std::string>> clean_up_cluster(const v1::ControllerConfig& config, Changes which,
                                                  const std::string& controller) {
  if (!config.has_cluster()) return Error{.message = "the configuration has no 'cluster'"};
  const Result<std::unique_ptr<KubeApi>> api = open_kube_api(config.cluster());
  if (!api) return api.error();
  if (!controller.empty()) {
    if (Status ended = end_controller(**api, controller); !ended) return ended.error();
  }
  return revert_changes(**api, config.cluster(), which);
}

}  // namespace chokepoint::controller
