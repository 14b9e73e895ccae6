#include "import/cloud/terraform.h"

#include <map>
#include <set>
#include <string>
#include <utility>

#include "base/split.h"
#include "import/cloud/pattern.h"
#include "import/cloud/plan_references.h"

namespace chokepoint::import::cloud {
namespace {

constexpr std::size_t kPrunedAttributes = 3;  // no provider stores as few for a server or store
constexpr std::size_t kSha1Digits = 40;
constexpr std::size_t kMostInstancesOfDependency = 20;

std::string instance_key(const Json& index) {
  if (index.is_null()) return {};
  return index.is_string() ? "[\"" + text(index) + "\"]" : "[" + text(index) + "]";
}

// Version 3 has flat attributes, such as "ingress.123.from_port".
Json unflattened(const Json& flat) {
  Json values = Json::object();
  std::map<std::string, std::size_t> positions;  // in its list, by the path of an element
  for (const auto& [path, value] : flat.items()) {
    const auto keys = split(path, ".");
    if (keys.empty() || keys.size() > 20 || matches("#|%", keys.back())) continue;
    Json* place = &values;
    for (const std::string_view key : keys) {
      if (is_digits(key) && (place->is_null() || place->is_array())) {
        const std::string element(path.data(), key.end());
        place = &(*place)[positions.try_emplace(element, place->size()).first->second];
      } else if (place->is_null() || place->is_object()) {
        place = &(*place)[std::string(key)];
      }
    }
    if (place->is_null()) *place = value;
  }
  return values;
}

class StateReader {
 public:
  StateReader(const Record& record, std::vector<Resource>& resources)
      : record_(record), resources_(resources) {}

  void add_module(const Json& module, bool only_data) {
    for (const Json& one : at(module, "resources")) {
      if ((only_data && at(one, "mode") != "data") || one.contains("deposed_key")) continue;
      add(text(at(module, "address")), one, at(one, "index"), at(one, "values"),
          at(one, "depends_on"));
    }
    for (const Json& child : at(module, "child_modules")) add_module(child, only_data);
  }

  void add_version_4() {
    for (const Json& block : at(record_.value, "resources")) {
      for (const Json& one : at(block, "instances")) {
        if (one.contains("deposed")) continue;
        const Json flat = unflattened(at(one, "attributes_flat"));
        add(text(at(block, "module")), block, at(one, "index_key"),
            flat.empty() ? at(one, "attributes") : flat,
            at(one, one.contains("depends_on") ? "depends_on" : "dependencies"));
      }
    }
  }

  void add_version_3(const Json& module) {
    std::string path;
    for (const Json& name : at(module, "path")) {
      if (name != "root") path += (path.empty() ? "module." : ".module.") + text(name);
    }
    for (const auto& [address, one] : at(module, "resources").items()) {
      const auto parts = split(address, ".");
      const std::size_t type = address.starts_with("data.") ? 1 : 0;
      if (parts.size() < type + 2) continue;
      const Json header = {{"mode", type == 1 ? "data" : "managed"},
                           {"type", parts[type]},
                           {"name", parts[type + 1]}};
      const Json index =
          is_digits(parts.back()) ? Json::parse(parts.back(), nullptr, false) : Json();
      add(path, header, index, unflattened(at(one, {"primary", "attributes"})),
          at(one, "depends_on"));
    }
  }

  // Dependencies are transitive, so they count only where the values are missing: in a pruned
  // state, and for user data, of which older providers store only a hash.
  void link_dependencies() {
    for (const auto& [id, dependencies] : dependencies_) {
      Resource& resource = resources_[id];
      const bool is_hashed = resource.value("userdata").size() == kSha1Digits;
      if (!is_hashed && resource.attributes.size() > kPrunedAttributes) continue;
      for (const Json& dependency : *dependencies) {
        const std::string address = without_keys(text(dependency));
        auto found = by_block_.find(without_keys(resource.module) + "." + address);
        if (found == by_block_.end()) found = by_block_.find(address);
        if (found == by_block_.end() || found->second.size() > kMostInstancesOfDependency) continue;
        for (const Id other : found->second) {
          resource.links.push_back(
              {is_hashed ? "userdata" : "dependson", other, kAnyBlock, Evidence::guessed});
        }
      }
    }
  }

 private:
  void add(const std::string& module, const Json& header, const Json& index, const Json& values,
           const Json& dependencies) {
    const std::string type = text(at(header, "type"));
    const std::string name = text(at(header, "name")) + instance_key(index);
    const bool is_data = at(header, "mode") == "data";
    Resource resource = terraform_resource(type, values);
    resource.origin.file = record_.file;
    resource.is_data = is_data;
    name_terraform_resource(module, type, name, resource);
    const std::string& address = resource.origin.resource;
    if (type.empty() || !addresses_.insert(address).second) return;
    by_block_[without_keys(address)].push_back(resources_.size());
    dependencies_.emplace_back(resources_.size(), &dependencies);
    resources_.push_back(std::move(resource));
  }

  const Record& record_;
  std::vector<Resource>& resources_;
  std::set<std::string> addresses_ = {};
  std::map<std::string, Ids> by_block_ = {};
  std::vector<std::pair<Id, const Json*>> dependencies_ = {};
};

}  // namespace

Resource terraform_resource(const std::string& type, const Json& values,
                            const LineFinder& find_lines) {
  Resource resource{.origin = {.type = "terraform/" + type},
                    .type = type.starts_with("aws_alb") ? "aws_" + type.substr(5) : type};
  resource.add_attributes(values, find_lines);
  const auto arn = split(resource.value("arn"), ":");
  if (arn.size() > 5) resource.region = arn[3];
  return resource;
}

void name_terraform_resource(const std::string& module, const std::string& type,
                             const std::string& name, Resource& resource) {
  resource.origin.resource =
      (module.empty() ? "" : module + ".") + (resource.is_data ? "data." : "") + type + "." + name;
  resource.name = module + "." + name;
  resource.module = module;
}

bool is_terraform(const Json& document) {
  const bool is_raw = document.contains("lineage") || document.contains("terraform_version");
  const bool is_empty = document.size() == 1 && document.contains("format_version");
  return is_empty || at(document, "planned_values").is_object() ||
         at(document, {"values", "root_module"}).is_object() ||
         (is_raw && (at(document, "resources").is_array() || at(document, "modules").is_array()));
}

void read_terraform(const Record& record, std::vector<Resource>& resources) {
  const Json& document = record.value;
  const Id first = resources.size();
  StateReader reader(record, resources);
  if (document.contains("planned_values")) {
    reader.add_module(at(document, {"planned_values", "root_module"}), false);
    reader.add_module(at(document, {"prior_state", "values", "root_module"}), true);
    link_plan_references(document, first, resources);
    return;
  }
  reader.add_module(at(document, {"values", "root_module"}), false);
  reader.add_version_4();
  for (const Json& module : at(document, "modules")) reader.add_version_3(module);
  reader.link_dependencies();
}

}  // namespace chokepoint::import::cloud
