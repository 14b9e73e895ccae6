#include "cli/files/example_faults.h"

#include <algorithm>

#include "base/sorted.h"
#include "scenarios/model/example_fault.h"

namespace chokepoint::cli {

std::vector<std::string> example_faults(const ScenarioSource& source, const Selection& design,
                                        const std::vector<std::string>& wanted) {
  const v1::Scenario scenario = source.load(design).scenario;
  std::vector<std::string> names = sorted_names(scenario.faults());
  std::erase_if(names, [&](const std::string& name) {
    if (!is_example_fault(scenario, name) || std::ranges::contains(wanted, name)) return true;
    Selection without = design;
    without.overrides.push_back(removal_of_fault(name));
    return !source.load(without).errors.empty();
  });
  return names;
}

}  // namespace chokepoint::cli
