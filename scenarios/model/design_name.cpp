#include "scenarios/model/design_name.h"

#include <algorithm>
#include <cstddef>

namespace chokepoint {

DesignName DesignName::parse(std::string_view text) {
  std::size_t plus = text.find('+');
  DesignName name{.variant = std::string(text.substr(0, plus))};
  if (plus != std::string_view::npos && name.variant == "base") name.variant.clear();
  while (plus != std::string_view::npos) {
    text.remove_prefix(plus + 1);
    plus = text.find('+');
    name.switches.emplace_back(text.substr(0, plus));
  }
  return name;
}

std::string DesignName::text() const {
  std::string text = variant.empty() && !switches.empty() ? "base" : variant;
  for (const std::string& name : switches) text += "+" + name;
  return text;
}

std::vector<DesignName> switches_alone_and_together(const std::vector<std::string>& switches) {
  std::vector<DesignName> all(1);
  for (const std::string& name : switches) all.push_back({.switches = {name}});
  if (switches.size() > 1) all.push_back({.switches = switches});
  return all;
}

std::vector<DesignName> switch_combinations(const std::vector<std::string>& switches) {
  std::vector<DesignName> all(1);
  if (switches.size() > kMaxCombinedSwitches) return all;
  for (const std::string& name : switches) {
    const std::size_t count = all.size();
    for (std::size_t i = 0; i < count; ++i) {
      all.push_back(all[i]);
      all.back().switches.push_back(name);
    }
  }
  return all;
}

std::vector<DesignName> switch_combinations(const v1::Scenario& scenario) {
  std::vector<std::string> names;
  for (const v1::Switch& one : scenario.switches()) names.push_back(one.name());
  return switch_combinations(names);
}

}  // namespace chokepoint
