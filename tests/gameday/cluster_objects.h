#pragma once
// Objects of a running cluster, as its API lists them.

#include <string>
#include <vector>

#include "infra/kubernetes/objects.h"

namespace chokepoint::controller {

inline kubernetes::Json api_object(const std::string& kind, const std::string& name,
                                   const std::string& rest = "{}") {
  kubernetes::Json object = {{"kind", kind}, {"metadata", {{"name", name}, {"uid", name}}}};
  if (kind != "Node" && kind != "Namespace") object["metadata"]["namespace"] = "shop";
  object.merge_patch(kubernetes::Json::parse(rest));
  return object;
}

// The node "a1" is in the zone "a".
inline kubernetes::Json api_node(const std::string& name, const std::string& rest = "{}") {
  kubernetes::Json node = api_object("Node", name, rest);
  node["metadata"]["labels"][kubernetes::kZoneLabel] = name.substr(0, 1);
  return node;
}

// The pod "web-1" belongs to the StatefulSet "web".
inline kubernetes::Json api_pod(const std::string& name, const std::string& node,
                                const std::string& rest = "{}") {
  const std::string app = name.substr(0, name.rfind('-'));
  kubernetes::Json pod = api_object("Pod", name, R"({
    "spec": {"containers": [{"name": "main", "ports": [{"containerPort": 8080}]}]},
    "status": {"phase": "Running", "podIP": "10.8.0.1"}})");
  pod["spec"]["nodeName"] = node;
  pod["metadata"]["labels"]["app"] = app;
  pod["metadata"]["ownerReferences"].push_back(
      {{"kind", "StatefulSet"}, {"name", app}, {"controller", true}});
  pod.merge_patch(kubernetes::Json::parse(rest));
  return pod;
}

// The ready pods of a Service in kube-system, one on each of the nodes.
inline kubernetes::Json api_slice(const std::string& service, const std::vector<std::string>& nodes,
                                  const std::string& labels = "{}") {
  kubernetes::Json slice = api_object("EndpointSlice", service + "-x1");
  slice["metadata"]["namespace"] = "kube-system";
  slice["metadata"]["labels"] = kubernetes::Json::parse(labels);
  slice["metadata"]["labels"]["kubernetes.io/service-name"] = service;
  for (const std::string& node : nodes) {
    const std::string number = std::to_string(slice["endpoints"].size() + 1);
    const std::string address = "10.8." + std::to_string(labels.size()) + "." + number;
    slice["endpoints"].push_back(
        {{"addresses", kubernetes::Json::array({address})}, {"nodeName", node}});
  }
  return slice;
}

}  // namespace chokepoint::controller
