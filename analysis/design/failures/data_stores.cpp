// A search destroys the data of each needed database, of S3, DynamoDB and EFS, and of each
// component that states `backup`, `no_backup`, `restore`, `data`, `writes`, or a standby with
// `sync` or `behind`.
#include "analysis/design/failures/data_stores.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "scenarios/loader/stated_ranges.h"
#include "scenarios/model/caches.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/reachable.h"
#include "scenarios/model/replicas.h"

namespace chokepoint::sim {
namespace {

using StoreNames = std::vector<std::string>;

// The stores that a component needs, itself included, in the order of the calls.
StoreNames stores_behind(const v1::Scenario& design, const std::string& root) {
  StoreNames stores = reachable(design, {root}, [](const std::string& /*name*/, const auto& spec) {
    return needed_to_run(spec);
  });
  std::erase_if(
      stores, [&](const std::string& name) { return !stores_data(design.components().at(name)); });
  return stores;
}

// For each alternative, the stores that no other alternative needs.
std::vector<StoreNames> own_stores_of_alternatives(const v1::Scenario& design,
                                                   const v1::Component& choice) {
  std::vector<StoreNames> sides;
  std::map<std::string, int> uses;
  for (const v1::Choice& alternative : choice.one_of()) {
    for (const std::string& name : sides.emplace_back(stores_behind(design, alternative.name())))
      ++uses[name];
  }
  for (StoreNames& side : sides)
    std::erase_if(side, [&](const std::string& name) { return uses.at(name) > 1; });
  return sides;
}

}  // namespace

bool has_restore_step(const v1::Scenario& design, const std::string& name) {
  const auto spec = design.components().find(name);
  if (spec != design.components().end() && spec->second.has_restore() &&
      spec->second.restore() < kNeverSeconds)
    return true;
  return std::ranges::any_of(design.teams(), [&](const auto& team) {
    return std::ranges::any_of(team.second.runbook(),
                               [&](const auto& step) { return step.second.rebuild() == name; });
  });
}

std::vector<std::string> mirrors_of(const v1::Scenario& design, const std::string& name) {
  std::set<std::string> mirrors;
  for (const auto& entry : design.components()) {
    if (entry.second.shard_size() == 1) continue;  // no shard stands in for another
    const std::vector<StoreNames> sides = own_stores_of_alternatives(design, entry.second);
    const auto own = std::ranges::find_if(
        sides, [&](const StoreNames& side) { return std::ranges::contains(side, name); });
    if (own == sides.end()) continue;
    const auto position = static_cast<std::size_t>(std::ranges::find(*own, name) - own->begin());
    for (const StoreNames& side : sides) {
      // Alternatives of the same shape call their stores in the same order.
      if (side.size() == own->size()) {
        mirrors.insert(side[position]);
      } else {
        mirrors.insert(side.begin(), side.end());
      }
    }
  }
  mirrors.erase(name);
  return {mirrors.begin(), mirrors.end()};
}

bool represents_its_data(const v1::Scenario& design, const std::string& name) {
  const auto rank = [&](const std::string& store) {
    const v1::Component& spec = design.components().at(store);
    return std::tuple(spec.no_backup(), !has_restore_step(design, store), !spec.has_backup(),
                      spec.backup(), store);
  };
  const auto group_of = [&](const std::string& store) {
    const StoreNames mirrors = mirrors_of(design, store);
    std::set<std::string> group(mirrors.begin(), mirrors.end());
    group.insert(store);
    return group;
  };
  const std::set<std::string> group = group_of(name);
  return std::ranges::none_of(group, [&](const std::string& other) {
    return rank(other) < rank(name) && group_of(other) == group;
  });
}

}  // namespace chokepoint::sim
