#include "import/cloud/geography.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>

#include "base/split.h"
#include "import/cloud/catalog.h"
#include "import/cloud/intrinsics.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::cloud {
namespace {

constexpr std::size_t kLongestZone = 32;
constexpr std::size_t kMostUnknownZones = 6;

std::string provider_of(const Resource& resource) {
  if (resource.type.starts_with("google_")) return "gcp";
  if (resource.type.starts_with("azurerm_")) return "azure";
  const Json& other = other_provider(resource.type);
  return other.is_null() ? "aws" : text(at(other, "name"));
}

bool is_large_provider(std::string_view place) {
  return matches("aws|aws/*|azure|azure/*|gcp|gcp/*", place);
}

bool is_place_name(std::string_view value) {
  return !value.empty() && value.size() <= kLongestZone && plain_name(value) == value;
}

bool is_zone_id(std::string_view value) { return matches("*-az*", value) && is_place_name(value); }

// The places of other providers have no common form. OCI writes TENANCY:PHX-AD-1, and Hetzner has
// the building fsn1-dc14 in the location fsn1.
std::string other_place(std::string_view value) {
  if (value.empty() || is_unknown(value)) return {};
  std::string name = boost::to_lower_copy(std::string(value.substr(value.rfind(':') + 1)));
  if (matches("*-dc*", name) && is_digits(name.substr(name.rfind("-dc") + 3)))
    name.resize(name.rfind("-dc"));
  return is_place_name(name) ? name : "";
}

std::string_view last_part(std::string_view path) { return path.substr(path.rfind('/') + 1); }

}  // namespace

std::string region_in(std::string_view value, std::string_view provider) {
  if (value.empty() || is_unknown(value)) return {};
  if (provider == "azure") {
    const std::string location = field_name(value);
    return is_place_name(location) && matches(pattern("azure_regions"), location) ? location : "";
  }
  const std::string name = boost::to_lower_copy(std::string(last_part(value)));
  const std::size_t digit = name.find_first_of("0123456789");
  if (digit == name.npos || !matches(pattern("regions"), name) || !is_place_name(name)) return {};
  return name.substr(0, name.find_first_not_of("0123456789", digit));
}

Geography::Geography(const ResourceGraph& graph) : graph_(graph) {
  for (Id id = 0; id < graph.size(); ++id) {
    const Resource& resource = graph[id];
    const std::string provider = provider_of(resource);
    std::string region = text(at(other_provider(resource.type), "region"));
    if (is_large_provider(provider)) {
      for (const std::string_view value : resource.values(pattern("locations"))) {
        if (region.empty()) region = region_in(value, provider);
      }
      if (region.empty()) region = region_in(resource.region, provider);
    } else if (region.empty()) {
      region = other_place(resource.region);
    }
    // The region of an alias says nothing about that of the default provider.
    if (!region.empty() && (!resource.has_own_provider || resource.region.empty())) {
      ++votes_[provider + resource.deployment()][region];
      ++votes_[provider][region];
    }
    regions_.push_back(region);
    learn_zone_ids(resource);
  }
  for (Id id = 0; id < graph.size(); ++id) {
    const Kind kind(graph[id]);
    if (!kind.is_zonal() && !matches("aws_*subnet", graph[id].type)) continue;
    for (const char* key : {"zones", "zones_also"}) zones_in(id, kind.get(key));
  }
}

void Geography::learn_zone_ids(const Resource& resource) {
  if (!matches("aws_*subnet|aws_availability_zones", resource.type)) return;
  const auto names = resource.values("availabilityzone|names");
  const auto ids = resource.values("availabilityzoneid|zoneids");
  for (std::size_t i = 0; i < ids.size() && ids.size() == names.size(); ++i) {
    if (!is_zone_id(ids[i])) continue;
    std::string& known = zone_ids_.try_emplace(std::string(names[i]), ids[i]).first->second;
    if (known != ids[i]) known.clear();
  }
}

std::string Geography::own_region(Id id) const {
  if (!regions_[id].empty()) return regions_[id];
  for (const Id subnet : graph_.follow({id}, relation("subnets")).ids) {
    if (!regions_[subnet].empty()) return regions_[subnet];
  }
  return {};
}

std::string Geography::region_of(Id id) const {
  const std::string provider = provider_of(graph_[id]);
  std::string region = own_region(id);
  for (const std::string& voters : {provider + graph_[id].deployment(), provider}) {
    const auto votes = votes_.find(voters);
    if (!region.empty() || votes == votes_.end()) continue;
    region = std::ranges::max_element(votes->second, {}, [](const auto& one) {
               return one.second;
             })->first;
  }
  return provider + "/" + (region.empty() ? std::string(kUnknownRegion) : region);
}

bool Geography::is_region_guessed(Id id) const {
  const std::string provider = provider_of(graph_[id]);
  const auto votes = votes_.find(provider + graph_[id].deployment());
  return own_region(id).empty() &&
         (votes == votes_.end() ? votes_.contains(provider) : votes->second.size() > 1);
}

std::string Geography::zone_name(std::string_view value, const std::string& region) {
  const std::string_view name = last_part(region);
  const auto numbered = [&](std::size_t index) {
    return name == kUnknownRegion || !region.starts_with("aws/")
               ? fmt::format("zone-{}", index + 1)
               : fmt::format("{}{}", name, static_cast<char>('a' + index));
  };
  if (is_unknown(value)) {
    if (!references_in(value).empty()) return {};
    const auto entry = unknown_zones_.try_emplace(std::string(value), unknown_zones_.size());
    return numbered(entry.first->second % kMostUnknownZones);
  }
  if (value.starts_with(kUnknownRegion) && value.size() == kUnknownRegion.size() + 1) {
    return value.back() >= 'a' && value.back() <= 'z' ? numbered(value.back() - 'a') : "";
  }
  std::string zone(last_part(value));
  if (!is_large_provider(region)) {
    zone = other_place(value);
  } else if (region.starts_with("azure/") && matches("1|2|3|4", zone)) {
    zone = fmt::format("{}-{}", name, zone);
  } else if (is_zone_id(zone)) {
    const auto known =
        std::ranges::find_if(zone_ids_, [&](const auto& one) { return one.second == zone; });
    zone = known == zone_ids_.end() ? zone_ids_[zone] = zone : known->first;
  } else if (!zone.starts_with(name) || zone == name) {
    return {};
  }
  if (!is_place_name(zone)) return {};
  named_.insert(region + "/" + zone);
  return zone;
}

std::string Geography::zone_in(Id id, std::string_view value) {
  const std::string region = region_of(id);
  const std::string zone = zone_name(value, region);
  return zone.empty() ? zone : *zones_[region].insert(region + "/" + zone).first;
}

std::vector<std::string> Geography::zones_in(Id id, std::string_view fields, int block) {
  std::vector<std::string> zones;
  for (const std::string_view field : split(fields, "|")) {
    for (const std::string_view value : graph_[id].values(field, block)) {
      if (std::string zone = zone_in(id, value); !zone.empty()) zones.push_back(std::move(zone));
    }
    if (!zones.empty()) break;
  }
  return zones;
}

const Places& Geography::zones_of(const std::string& region, std::size_t least) {
  Places& zones = zones_[region];
  const bool has_names = !zones.empty() && !last_part(*zones.begin()).starts_with("zone-");
  // Every region with zones has these.
  const std::string_view usual = region.starts_with("azure/") ? "123"
                                 : region.starts_with("gcp/") ? "bc"
                                                              : "";
  for (const char last : usual) {
    if (has_names && zones.size() < least && !is_assumed(region))
      zones.insert(fmt::format("{}/{}-{}", region, last_part(region), last));
  }
  for (int number = 1; zones.size() < least; ++number) {
    zones.insert(fmt::format("{}/{}zone-{}", region, has_names ? "other-" : "", number));
  }
  return zones;
}

bool Geography::is_assumed(const std::string& place) const {
  return std::ranges::count(place, '/') == 1 ? place.ends_with(kUnknownRegion)
                                             : !named_.contains(place);
}

void Geography::add_places(const std::string& region, Facts& facts) {
  if (is_assumed(region)) {
    facts.assumptions.push_back(
        {"the files do not name the region; its zones are numbered, and assumed to differ",
         {region},
         v1::TOPIC_REMARK});
  }
  for (const std::string& zone : zones_of(region)) {
    if (facts.places.insert(zone).second && is_assumed(zone)) facts.assumed_places.insert(zone);
    // The hosts of a hypervisor may share a site.
    if (!is_large_provider(region) && !is_assumed(zone) && last_part(region) != "hosts")
      facts.stated_zones.insert(zone);
    const auto id = zone_ids_.find(std::string(last_part(zone)));
    if (id == zone_ids_.end()) continue;
    if (!id->second.empty()) {
      facts.zone_ids[zone] = id->second;
    } else {
      facts.assumptions.push_back(
          {id->first + " has different zone ids in these files, but is taken for one zone; import "
                       "each account alone",
           {zone},
           v1::TOPIC_PLACEMENT,
           v1::IF_WRONG_WORSE,
           "Do these files describe several accounts? Import each alone."});
    }
  }
}

}  // namespace chokepoint::import::cloud
