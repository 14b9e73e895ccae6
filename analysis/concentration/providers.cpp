#include "analysis/concentration/providers.h"

#include <algorithm>
#include <vector>

#include "analysis/failures/vendors.h"
#include "base/sorted.h"
#include "scenarios/model/names.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/places.h"
#include "sim/places/sites.h"
#include "sim/places/zones.h"

namespace chokepoint::sim {
namespace {

bool is_made_up(const v1::Scenario& design, const std::string& place) {
  return !design.origins().empty() &&
         (place.starts_with("zone-") || place.find("unknown-region") != std::string::npos);
}

// Only a stated level or a cloud's own name says what a place is.
std::string kind_of_place(const v1::Scenario& design, const std::string& place) {
  const auto spec = design.places().find(place);
  const v1::Level level =
      spec == design.places().end() ? v1::LEVEL_UNSPECIFIED : spec->second.level();
  const Site site = site_of(place);
  const bool is_named = level == v1::LEVEL_UNSPECIFIED;
  if (level == v1::LEVEL_PROVIDER || (is_named && site.provider == place)) return "provider";
  if (level == v1::LEVEL_ZONE || (is_named && names_cloud_zone(place))) return "zone";
  if (level == v1::LEVEL_REGION ||
      (is_named && !site.region.empty() && place.ends_with(site.region)))
    return "region";
  return "place";
}

void add_places(const v1::Scenario& design, bool uses_zone_ids, Providers& providers) {
  for (const auto& [path, spec] : design.places()) {
    for (std::string place = path; !place.empty(); place = parent_place(place)) {
      if (is_made_up(design, place)) continue;
      const bool has_id = uses_zone_ids && place == path && !spec.zone_id().empty();
      providers.insert_or_assign(
          {std::string(kinds::kPlace), has_id ? spec.zone_id() : place},
          Provider{kind_of_place(design, place), {candidate(kinds::kPlace, place)}});
    }
  }
}

}  // namespace

Providers providers_of(const v1::Scenario& design, bool uses_zone_ids) {
  Providers providers;
  const auto add = [&](std::string_view kind, const std::string& name,
                       const v1::Candidate& failure) {
    providers.try_emplace({std::string(kind), name}, Provider{std::string(kind)})
        .first->second.failures.push_back(failure);
  };
  add_places(design, uses_zone_ids, providers);
  for (const std::string& name : sorted_names(design.components())) {
    const std::string& service = design.components().at(name).service();
    if (!service.empty()) {
      add(provider_kinds::kService, service, candidate(kinds::kComponent, name));
    } else if (is_sole_vendor(design, name)) {
      add(provider_kinds::kVendor, name, candidate(kinds::kComponent, name));
    }
  }
  const Names names(design);
  for (const std::string& name : names.of(Kind::software)) {
    if (!design.components().contains(name))
      add(provider_kinds::kSoftware, name, candidate(kinds::kSoftware, name));
  }
  return providers;
}

std::set<std::string> independent_vendors(const v1::Scenario& design) {
  std::set<std::string> vendors = vendors_of(design);
  const auto needs_own_part = [&](const std::string& name) {
    return std::ranges::any_of(needed_by(design.components().at(name)),
                               [&](const std::string& one) {
                                 return design.components().contains(one) && !vendors.contains(one);
                               });
  };
  while (std::erase_if(vendors, needs_own_part) > 0) {
  }
  return vendors;
}

bool is_bare(const v1::Component& spec) {
  return spec.in().empty() && spec.software().empty() && needed_by(spec).empty();
}

}  // namespace chokepoint::sim
