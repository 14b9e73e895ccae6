#pragma once
// Experiments of Chaos Mesh as the documents that kubectl applies.

#include <string>
#include <vector>

#include "gameday/export/objects.h"

namespace chokepoint::controller {

struct Experiment {
  std::string kind;  // PodChaos
  Object spec;       // without its duration
  Occurrence of = {};
};
using Experiments = std::vector<Experiment>;

// Chaos Mesh starts each experiment when it is created. So experiments that start together are a
// document each, and all others become one workflow. `all` is not empty and in order of time;
// `home` is the namespace, or empty.
std::vector<Object> documents_of(Experiments all, const std::string& scenario,
                                 const std::string& home);

}  // namespace chokepoint::controller
