#include "analysis/design/stakes.h"

#include <algorithm>
#include <iterator>

#include "analysis/design/stated_copies.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/reachable.h"

namespace chokepoint::sim {
namespace {

std::vector<std::string> required_by(const v1::Component& spec) {
  std::vector<std::string> names = needed_to_run(spec);
  for (const v1::Need& need : spec.needs()) {
    if (need.optional()) std::erase(names, need.name());
  }
  return names;
}

// A router that loses one backend still serves the others.
std::vector<std::string> needed_by_each_request(const v1::Component& spec) {
  std::vector<std::string> names;
  if (spec.one_of_size() == 1) names.push_back(spec.one_of(0).name());
  for (const v1::Need& need : spec.needs()) {
    if (!need.optional() && need.only_for().empty()) names.push_back(need.name());
  }
  return names;
}

}  // namespace

std::set<std::string> reached_by_users(const v1::Scenario& design, const std::string& without) {
  std::vector<std::string> entries;
  for (const auto& [name, users] : design.users()) {
    for (const v1::Use& use : users.uses()) {
      for (const v1::Need& need : design.capabilities().at(use.name()).needs())
        entries.push_back(need.name());
    }
  }
  const std::vector<std::string> names =
      reachable(design, entries, [&](const std::string& name, const v1::Component& spec) {
        return name == without || spec.has_queue() ? std::vector<std::string>() : required_by(spec);
      });
  return {names.begin(), names.end()};
}

Stakes::Stakes(const v1::Scenario& design) : design_(design), redundant_(redundant_parts(design)) {
  if (redundant_.empty()) return;
  std::vector<std::string> first(redundant_.begin(), redundant_.end());
  for (const std::string& name : redundant_) {
    for (const v1::Need& need : design.components().at(name).needs()) {
      if (!need.optional() && is_only_for_startup(need)) first.push_back(need.name());
    }
  }
  std::ranges::move(reachable(design, first,
                              [](const std::string& /*name*/, const v1::Component& spec) {
                                return needed_by_each_request(spec);
                              }),
                    std::inserter(needed_, needed_.end()));
  routed_ = reached_by_users(design);
}

bool Stakes::are_bystanders(const std::vector<std::string>& components) const {
  return !redundant_.empty() && !components.empty() &&
         std::ranges::all_of(components, [this](const std::string& name) {
           const auto [known, is_new] = bystanders_.try_emplace(name);
           if (is_new) {
             known->second = design_.components().contains(name) && !needed_.contains(name) &&
                             !cuts_off_redundancy(name) && !works_for_redundancy(name);
           }
           return known->second;
         });
}

// Users reach a redundant component only through it.
bool Stakes::cuts_off_redundancy(const std::string& component) const {
  if (!routed_.contains(component)) return false;
  const std::set<std::string> still_reached = reached_by_users(design_, component);
  return std::ranges::any_of(redundant_, [&](const std::string& name) {
    const v1::Component& spec = design_.components().at(name);
    return routed_.contains(name) && !still_reached.contains(name) && !spec.external() &&
           spec.called();
  });
}

// It is a worker, and shares a store with a redundant component that users reach.
bool Stakes::works_for_redundancy(const std::string& component) const {
  const v1::Component& spec = design_.components().at(component);
  const auto runs_it = [&](const auto& entry) {
    return std::ranges::contains(entry.second.needs(), component, &v1::Need::name);
  };
  if (routed_.contains(component) || spec.type() != "service" ||
      std::ranges::none_of(design_.capabilities(), runs_it))
    return false;
  std::vector<std::string> stores = required_by(spec);
  std::erase_if(stores,
                [this](const auto& name) { return !is_store(design_.components().at(name)); });
  return std::ranges::any_of(redundant_, [&](const std::string& name) {
    const std::vector<std::string> needs = needed_by(design_.components().at(name));
    return routed_.contains(name) && std::ranges::find_first_of(needs, stores) != needs.end();
  });
}

}  // namespace chokepoint::sim
