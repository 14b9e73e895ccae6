#include "controller/cluster/kube_api.h"

#include <map>
#include <utility>

namespace chokepoint::controller {

std::string kind_of_resource(const std::string& resource) {
  static const std::map<std::string, std::string> kKinds = {{"pods", "Pod"},
                                                            {"nodes", "Node"},
                                                            {"services", "Service"},
                                                            {"configmaps", "ConfigMap"},
                                                            {"endpointslices", "EndpointSlice"},
                                                            {"deployments", "Deployment"},
                                                            {"statefulsets", "StatefulSet"},
                                                            {"daemonsets", "DaemonSet"}};
  const auto found = kKinds.find(resource);
  return found == kKinds.end() ? "" : found->second;
}

Result<KubeApi::Json> KubeApi::list(const ObjectName& objects, const std::string& labels) {
  Json items = Json::array();
  const Status read =
      for_each(objects, {.labels = labels}, [&](Json item) { items.push_back(std::move(item)); });
  return read ? Result<Json>(std::move(items)) : Result<Json>(read.error());
}

Result<std::string> read_list_page(const std::string& page, const std::string& kind,
                                   const KubeApi::Visit& visit) {
  using Json = KubeApi::Json;
  constexpr int kItemDepth = 2;
  const std::string item_kind = kind_of_resource(kind);
  bool is_in_items = false;
  const auto keeps = [&](int depth, Json::parse_event_t event, Json& value) {
    if (depth == 1 && event == Json::parse_event_t::key) is_in_items = value == "items";
    if (depth != kItemDepth || event != Json::parse_event_t::object_end || !is_in_items)
      return true;
    if (!value.contains("kind")) value["kind"] = item_kind;
    if (value["metadata"].is_object()) value["metadata"].erase("managedFields");
    if (value["kind"] == item_kind) visit(std::exchange(value, Json::object()));
    return false;
  };
  const Json rest = Json::parse(page, keeps, /*allow_exceptions=*/false);
  if (rest.contains("items"))
    return kubernetes::text(kubernetes::at(rest, {"metadata", "continue"}));
  return Error{.code = Code::unavailable, .message = "the cluster answers with no list"};
}

}  // namespace chokepoint::controller
