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

// Only a stated level or a cloud's own name says what a place is.
std::string kind_of_place(const v1::Scenario& design, const std::string& place) {
  const auto spec = design.places().find(place);
  const v1::Level level =
      spec == design.places().end() ? v1::LEVEL_UNSPECIFIED : spec->second.level();
  const Site site = site_of(place);
  const bool is_named = level == v1::LEVEL_UNSPECIFIED;
  if (level == v1::LEVEL_PROVIDER || (is_named && site.provider == place)) return "provider";
  const bool names_zone = names_cloud_zone(place) && !names_cloud_zone(parent_place(place));
  if (level == v1::LEVEL_ZONE || (is_named && names_zone)) return "zone";
  if (level == v1::LEVEL_REGION ||
      (is_named && !site.region.empty() && place.ends_with(site.region)))
    return "region";
  return "place";
}

std::string path_with_id(const std::string& path, const std::string& zone_id) {
  return path.substr(0, path.rfind('/') + 1) + zone_id;
}

void add_places(const v1::Scenario& design, const ZonePaths& zones, Providers& providers) {
  for (const auto& [path, spec] : design.places()) {
    for (std::string place = path; !place.empty(); place = parent_place(place)) {
      if (stated_part(design, place) != place) continue;
      const auto known = zones.find(place);
      std::string name = known == zones.end() || known->second.empty() ? place : known->second;
      if (known != zones.end() && place == path && !spec.zone_id().empty())
        name = path_with_id(path, spec.zone_id());
      providers.insert_or_assign(
          {std::string(kinds::kPlace), name},
          Provider{kind_of_place(design, place), {candidate(kinds::kPlace, place)}});
    }
  }
}

}  // namespace

void add_zone_paths(const v1::Scenario& design, ZonePaths& zones) {
  for (const auto& [path, spec] : design.places()) {
    if (spec.zone_id().empty()) continue;
    const std::string name = path_with_id(path, spec.zone_id());
    if (std::string& known = zones.try_emplace(path, name).first->second; known != name)
      known.clear();
  }
}

std::string stated_part(const v1::Scenario& design, const std::string& place) {
  if (const std::size_t at = place.find("unknown-region"); at != std::string::npos)
    return place.substr(0, at == 0 ? 0 : at - 1);
  const auto assumes_it = [&](const auto& one) {
    return one.second.topic() == v1::TOPIC_PLACEMENT &&
           std::ranges::count(one.second.about(), place) > 0;
  };
  const bool is_imported =
      !design.origins().empty() || std::ranges::any_of(design.assumptions(), assumes_it);
  return is_imported && place.starts_with("zone-") ? "" : place;
}

Providers providers_of(const v1::Scenario& design, const ZonePaths& zones) {
  Providers providers;
  const auto add = [&](std::string_view kind, const std::string& name,
                       const v1::Candidate& failure) {
    providers.try_emplace({std::string(kind), name}, Provider{std::string(kind)})
        .first->second.failures.push_back(failure);
  };
  add_places(design, zones, providers);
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
    if (!design.components().contains(name)) {
      add(provider_kinds::kSoftware, name, candidate(kinds::kSoftware, name));
      continue;
    }
    // A failure of this name would hit only the namesake.
    for (const std::string& user : sorted_names(design.components())) {
      if (design.components().at(user).software() == name)
        add(provider_kinds::kSoftware, name, candidate(kinds::kComponent, user));
    }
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
