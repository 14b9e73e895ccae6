#include "sim/components/order.h"

#include <unordered_set>
#include <utility>

#include "base/sorted.h"
#include "scenarios/model/needs.h"

namespace chokepoint::sim {

// The loader refuses circles; a chain may be longer than the call stack.
std::vector<std::string> in_order_of_needs(const v1::Scenario& scenario) {
  struct Step {
    std::string name;
    std::vector<std::string> needs;  // that are still to come
  };
  const auto& specs = scenario.components();
  std::vector<std::string> order;
  std::unordered_set<std::string> known;
  std::vector<Step> path;
  const auto enter = [&](const std::string& name) {
    // Members may be called like components, and need not.
    if (known.contains(name) || !specs.contains(name)) return;
    path.push_back({name, observed_by(specs.at(name))});
  };
  for (const std::string& first : sorted_names(specs)) {
    enter(first);
    while (!path.empty()) {
      Step& last = path.back();
      if (last.needs.empty()) {
        if (known.insert(last.name).second) order.push_back(last.name);
        path.pop_back();
      } else {
        const std::string needed = std::move(last.needs.back());
        last.needs.pop_back();
        enter(needed);
      }
    }
  }
  return order;
}

}  // namespace chokepoint::sim
