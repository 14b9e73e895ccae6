#include "analysis/judge/record/census.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "analysis/judge/record/reading.h"
#include "base/sorted.h"

namespace chokepoint::findings {
namespace {

// Fewer are better named than counted.
constexpr int kFewestCounted = 5;

// The plural of the members' type, if they share one and an "s" forms it.
std::string noun_of_members(const v1::Scenario& design, const std::string& group) {
  std::set<std::string> types;
  for (const v1::Party& member : design.components().at(group).members())
    types.insert(design.components().at(member.name()).type());
  const std::string& type = *types.begin();
  const bool has_plural = types.size() == 1 && !type.empty() && type != "external" &&
                          std::string_view("hsxy").find(type.back()) == std::string_view::npos;
  return has_plural ? type + "s" : "members of " + group;
}

}  // namespace

std::optional<Census> Census::of(const v1::Scenario& design) {
  if (design.capabilities_size() <= kFewestCounted) return std::nullopt;
  std::map<std::string, std::string> by_need;
  for (const std::string& name : sorted_names(design.capabilities())) {
    const auto& needs = design.capabilities().at(name).needs();
    if (needs.size() == 1 && design.components().contains(needs[0].name()))
      by_need.try_emplace(needs[0].name(), name);
  }
  std::optional<Census> largest;
  for (const auto& [group, whole] : by_need) {
    const auto& members = design.components().at(group).members();
    const auto is_used = [&](const v1::Party& one) { return by_need.contains(one.name()); };
    if (members.size() < kFewestCounted || !std::ranges::all_of(members, is_used)) continue;
    if (largest && std::cmp_less_equal(members.size(), largest->capabilities.size())) continue;
    largest = Census{.whole = whole, .noun = noun_of_members(design, group), .capabilities = {}};
    for (const v1::Party& one : members) largest->capabilities.push_back(by_need.at(one.name()));
  }
  return largest;
}

std::vector<const v1::CapabilityImpact*> Census::stopped(const v1::RunFindings& found) const {
  std::vector<const v1::CapabilityImpact*> down;
  for (const v1::CapabilityImpact& impact : found.capabilities()) {
    if (impact.is_down() && std::ranges::contains(capabilities, impact.capability()))
      down.push_back(&impact);
  }
  return down;
}

std::string Census::count(const v1::RunFindings& found) const {
  return fmt::format("{} of {}", stopped(found).size(), capabilities.size());
}

std::string Census::clause(const v1::RunFindings& found) const {
  return fmt::format("{} {} {}", count(found), noun,
                     agreeing("[stops|stop]", stopped(found).size()));
}

}  // namespace chokepoint::findings
