#pragma once
// The primitive faults that a scenario's fault names in `with` (scenarios/model/fault_methods.h).

#include <string>

#include "chokepoint/v1/deployment.pb.h"
#include "chokepoint/v1/fault.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::controller {

// The body of the fault on a service. Empty if its method does not act on connections.
std::string method_on_service(const v1::Injection& injection, const v1::Fault& fault,
                              const std::string& service);

// The body of the fault on one member. Empty if the binding lacks what it takes. A folder has the
// name of the component, and so has an unbound control group, or that of its process. An agent
// without that target says which lines allow it.
std::string method_on_member(const v1::Injection& injection, const v1::Fault& fault,
                             const v1::MemberBinding& member);

std::string denied_file_fault(const std::string& file);

}  // namespace chokepoint::controller
