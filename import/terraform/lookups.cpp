#include "import/terraform/lookups.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "import/cloud/pattern.h"
#include "import/hcl/unknown.h"

namespace chokepoint::import::terraform {
namespace {

// TYPE FIELD=VALUE for what identifies a resource, or for what a data source asks.
std::set<std::string> identifying_terms(const cloud::Resource& resource) {
  std::set<std::string> terms;
  for (const cloud::Attribute& attribute : resource.attributes) {
    std::string field = attribute.field;
    if (field == "filter.values") {
      const std::string name = cloud::field_name(resource.value("filter.name", attribute.block));
      field = name == "tagname" ? "tags.name" : name;
    }
    if (field == "dbinstanceidentifier") field = "identifier";
    const bool identifies = cloud::matches(
        "name|bucket|*identifier|replicationgroupid|clusterid|domainname|"
        "functionname|cidrblock|tags.name|resourcegroupname|"
        "virtualnetworkname",
        field);
    const bool is_computed = std::ranges::contains(hcl::marks_in(attribute.value),
                                                   hcl::Mark::Kind::reference, &hcl::Mark::kind);
    if (identifies && (!is_computed || field == "name")) {
      terms.insert(resource.type + " " + field + "=" + attribute.value);
    }
  }
  return terms;
}

}  // namespace

std::map<cloud::Id, cloud::Id> resolve_lookups(const std::vector<cloud::Resource>& resources) {
  std::set<std::string> wanted;
  for (const cloud::Resource& resource : resources) {
    if (resource.is_data) wanted.insert(resource.type);
  }
  std::map<std::string, std::set<cloud::Id>> owners;
  for (cloud::Id id = 0; id < resources.size(); ++id) {
    if (resources[id].is_data || !wanted.contains(resources[id].type)) continue;
    for (const std::string& term : identifying_terms(resources[id])) owners[term].insert(id);
  }
  std::map<cloud::Id, cloud::Id> found;
  for (cloud::Id id = 0; id < resources.size(); ++id) {
    if (!resources[id].is_data) continue;
    std::vector<const std::set<cloud::Id>*> sets;
    for (const std::string& term : identifying_terms(resources[id])) sets.push_back(&owners[term]);
    if (sets.empty()) continue;
    std::ranges::sort(sets, {}, [](const auto* set) { return set->size(); });
    cloud::Ids fitting;
    for (const cloud::Id other : *sets.front()) {
      if (resources[other].region == resources[id].region &&
          std::ranges::all_of(sets, [&](const auto* set) { return set->contains(other); })) {
        fitting.push_back(other);
      }
      if (fitting.size() > 1) break;
    }
    if (fitting.size() == 1) found[id] = fitting.front();
  }
  return found;
}

}  // namespace chokepoint::import::terraform
