#pragma once
// Timeouts, retries and health checks that a service mesh adds to calls: Istio, Linkerd, and routes
// of the Gateway API.

#include <functional>
#include <string>
#include <vector>

#include "import/facts.h"
#include "import/records.h"

namespace chokepoint::import {

struct MeshObjects {
  const std::vector<Json>& virtual_services;
  const std::vector<Json>& routes;
  const std::vector<Json>& destination_rules;
  const std::vector<Json>& services;  // Linkerd annotates them
};

// The component that a host name in an object leads to, or "".
using ComponentAt = std::function<std::string(const std::string& host, const Json& object)>;

// Adds what is known about all calls to a component to its `for_callers`.
void add_mesh(const MeshObjects& objects, const ComponentAt& component_at, Facts& facts);

}  // namespace chokepoint::import
