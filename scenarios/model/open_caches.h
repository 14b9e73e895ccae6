#pragma once
// Caches that are taken to answer requests which probably cannot be cached.

#include <string>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint {

// A cache without `hits_for` in front of several capabilities, of which one needs something that
// the others do not, or earns money through a CDN.
struct OpenCache {
  std::string name;
  std::string doubtful;             // that capability
  std::vector<std::string> others;  // sorted; never empty

  std::string warning() const;
  std::string hint() const;
};

// Sorted by name.
std::vector<OpenCache> open_caches(const v1::Scenario& scenario);

}  // namespace chokepoint
