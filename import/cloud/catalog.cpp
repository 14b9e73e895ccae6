#include "import/cloud/catalog.h"

#include <algorithm>
#include <array>
#include <sstream>

#include "base/assert.h"
#include "import/cloud/pattern.h"

namespace chokepoint {
std::string_view cloud_aws();
std::string_view cloud_aws_types();
std::string_view cloud_azure();
std::string_view cloud_edge();
std::string_view cloud_gcp();
std::string_view cloud_other_providers();
std::string_view cloud_relations();
}  // namespace chokepoint

namespace chokepoint::import::cloud {
namespace {

constexpr std::array<std::string_view, 6> kRoleNames = {"none",  "front", "compute",
                                                        "store", "queue", "nat"};
constexpr std::array<std::string_view, 4> kScopeNames = {"zone", "zones", "region", "global"};

// Unites mappings and concatenates lists.
void unite(Json& all, const Json& more) {
  if (more.is_object()) {
    for (const auto& [key, value] : more.items()) unite(all[key], value);
  } else if (more.is_array()) {
    if (all.is_null()) all = Json::array();
    for (const Json& element : more) all.push_back(element);
  } else {
    all = more;
  }
}

const Json& catalog() {
  static const Json kCatalog = [] {
    Json all;
    for (const auto file : {cloud_relations, cloud_aws, cloud_aws_types, cloud_gcp, cloud_azure,
                            cloud_edge, cloud_other_providers}) {
      std::istringstream input{std::string(file())};
      const Status read = read_records(input, [&](const Record& one) { unite(all, one.value); });
      CHOKEPOINT_ASSERT(read, "the catalog of cloud resources is valid YAML");
    }
    return all;
  }();
  return kCatalog;
}

std::string_view view_of(const Json& value) {
  return value.is_string() ? value.get_ref<const std::string&>() : std::string_view();
}

template <typename Enum>
Enum named(const auto& names, std::string_view name) {
  const auto found = std::ranges::find(names, name);
  CHOKEPOINT_ASSERT(found != names.end(), "the catalog has only known roles and scopes");
  return static_cast<Enum>(found - names.begin());
}

}  // namespace

Kind::Kind(const Resource& resource) {
  const Json& row = at(catalog(), {"components", resource.type});
  if (row.is_null()) return;
  if (row.contains("like")) rows_.push_back(&at(catalog(), {"components", view_of(row["like"])}));
  rows_.push_back(&row);
  for (const Json& special : (*this)["cases"]) {
    if (resource.satisfies(view_of(special["when"]))) rows_.push_back(&special);
  }
  role_ = named<Role>(kRoleNames, get("role"));
  scope_ = named<Scope>(kScopeNames, get("scope"));
}

std::string Kind::provider() const {
  const std::string_view service = get("service");
  return std::string(service.substr(0, service.find('/')));
}

const Json& Kind::operator[](std::string_view key) const {
  for (auto row = rows_.rbegin(); row != rows_.rend(); ++row) {
    if (const Json& value = at(**row, key); !value.is_null()) return value;
  }
  return at(catalog(), {"defaults", key});
}

std::string_view Kind::get(std::string_view key) const { return view_of((*this)[key]); }

std::string_view Kind::condition_of(std::string_view key) const {
  for (auto row = rows_.rbegin(); row != rows_.rend(); ++row) {
    if (!at(**row, key).is_null()) return view_of(at(**row, "when"));
  }
  return {};
}

const Json& relation(std::string_view name) { return at(catalog(), {"relations", name}); }

const Json& selectors() { return at(catalog(), "selectors"); }

const Json& other_provider(const std::string& type) {
  static const Json& kProviders = at(catalog(), "providers");
  return at(kProviders, std::string_view(type).substr(0, type.find('_') + 1));
}

std::string_view pattern(std::string_view name) {
  return view_of(at(catalog(), {"patterns", name}));
}

std::string terraform_type(const std::string& cloudformation_type) {
  const Json& known = at(catalog(), {"cloudformation", cloudformation_type});
  return known.is_null() ? cloudformation_type : text(known);
}

std::string_view implied_type(std::string_view field) {
  for (const auto& [fields, type] : at(catalog(), "implied").items()) {
    if (matches(fields, field)) return view_of(type);
  }
  return {};
}

bool is_understood(const std::string& type) {
  if (at(catalog(), "components").contains(type)) return true;
  for (const auto& [prefix, lists] : at(catalog(), "supporting").items()) {
    const auto has_rest = [&, length = prefix.size()](const Json& names) {
      return matches(view_of(names), std::string_view(type).substr(length));
    };
    if (type.starts_with(prefix) && std::any_of(lists.begin(), lists.end(), has_rest)) return true;
  }
  return false;
}

}  // namespace chokepoint::import::cloud
