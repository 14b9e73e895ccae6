#pragma once
// What a scenario says about the components that a host can have.

#include <string>

#include "chokepoint/v1/bundle.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::discovery {

using Expected = google::protobuf::Map<std::string, v1::ExpectedComponent>;

// All components that a fault on a host can affect. An empty `place` expects all of them.
Expected expected_in(const std::string& place, const v1::Scenario& scenario);

// Whether it listens on a port of a host. DNS does, although its kind also allows a file.
bool is_server(const v1::ExpectedComponent& component);

}  // namespace chokepoint::discovery
