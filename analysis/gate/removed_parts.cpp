#include "analysis/gate/removed_parts.h"

#include <fmt/format.h>

#include <algorithm>

#include "analysis/design/protections.h"
#include "analysis/gate/worse_protections.h"
#include "analysis/play/experiment/design_change.h"
#include "base/sorted.h"
#include "scenarios/model/needs.h"

namespace chokepoint::sim {

std::vector<v1::SourceChange> removed_parts(const v1::Scenario& design,
                                            const SearchBaseline& baseline,
                                            const v1::SearchReport& report) {
  std::vector<v1::SourceChange> all;
  const auto add = [&](const std::string& name, const std::string& text) {
    v1::SourceChange& change = all.emplace_back();
    change.set_change_class(v1::CHANGE_CLASS_NOT_JUDGED);
    change.set_action(v1::CHANGE_ACTION_REMOVED);
    change.mutable_location()->set_resource(name);
    change.set_text(text);
  };
  const auto is_listed = [&](const std::string& name) {
    return std::ranges::any_of(all,
                               [&](const auto& one) { return one.location().resource() == name; });
  };
  std::vector<v1::Protection> before = protections_of(baseline);
  std::erase_if(before, [](const v1::Protection& one) {
    return one.name() != protections::kRunning || one.level() == 0;
  });
  for (const v1::Protection& old : before) {
    if (!design.components().contains(old.component())) add(old.component(), old.component());
  }
  std::set<std::string> offered;
  for (const auto& cuts : baseline.report.capabilities()) offered.insert(cuts.capability());
  const v1::Scenario& old = baseline.design ? *baseline.design : v1::Scenario::default_instance();
  for (const auto& entry : old.capabilities()) offered.insert(entry.first);
  for (const std::string& name : offered) {
    if (!design.capabilities().contains(name)) add(name, "the capability " + name);
  }
  // A need that now passes through another component, such as a proxy, is not removed.
  const auto add_need = [&](const std::string& caller, const std::string& callee,
                            const std::set<std::string>& needed) {
    if (design.components().contains(callee) && !needed.contains(callee))
      add(callee, fmt::format("the need of {} for {}", caller, callee));
  };
  for (const std::string& name : sorted_names(old.components())) {
    if (!design.components().contains(name)) continue;
    const std::set<std::string> needed = all_needs_of(design, name);
    for (const std::string& callee : needed_by(old.components().at(name)))
      add_need(name, callee, needed);
  }
  for (const std::string& name : sorted_names(old.capabilities())) {
    if (!design.capabilities().contains(name)) continue;
    const std::set<std::string> needed = needed_for(name, design);
    for (const v1::Need& need : old.capabilities().at(name).needs())
      add_need(name, need.name(), needed);
  }
  for (const v1::Protection& one : before) {
    const std::string& name = one.component();
    if (std::ranges::contains(report.unused(), name) &&
        !std::ranges::contains(baseline.report.unused(), name) && !is_listed(name))
      add(name, "every need for " + name);
  }
  return all;
}

bool is_about_removed(const v1::Finding& old, const std::vector<v1::SourceChange>& removed) {
  // The name of a replica, a standby or a need has two parts.
  const auto is_removed = [&](const std::string& name) {
    const std::size_t slash = name.find('/');
    return std::ranges::any_of(removed, [&](const v1::SourceChange& one) {
      const std::string& part = one.location().resource();
      return part == name.substr(0, slash) || part == name.substr(slash + 1);
    });
  };
  // To remove a key or an admin does fix a theft.
  if (old.has_theft()) return std::ranges::all_of(old.theft().vaults(), is_removed);
  const auto& harms = old.harm().capabilities();
  return std::ranges::any_of(old.weak_points(), is_removed) ||
         std::ranges::any_of(old.failures(), is_removed, &v1::Candidate::name) ||
         (!harms.empty() &&
          std::ranges::all_of(harms, is_removed, &v1::CapabilityHarm::capability));
}

}  // namespace chokepoint::sim
