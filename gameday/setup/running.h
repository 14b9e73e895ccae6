#pragma once
// Finds the components of a scenario among the pods of a cluster.

#include <string>

#include "base/result.h"
#include "infra/discovery/running.h"

namespace chokepoint::controller {

using discovery::Candidates;
using discovery::Running;

// `text` is the output of `kubectl get ... -o json`, from `file`. An empty `in_namespace` means
// all. Errors: those of parsing it; not_found if it has no such namespace.
Result<Candidates> running_in_cluster(const std::string& text, const std::string& file,
                                      const std::string& in_namespace);

}  // namespace chokepoint::controller
