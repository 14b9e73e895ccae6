#include "import/cloud/plan_references.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "import/cloud/catalog.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::cloud {
namespace {

constexpr int kDeepestReference = 60;
constexpr std::size_t kMostTargets = 200;  // of one expression of one instance

// A part of an address: `web[0]` has the name `web` and the key `[0]`.
struct Segment {
  std::string name = {};
  std::string key = {};
};

std::vector<Segment> segments_of(std::string_view address) {
  std::vector<Segment> segments(1);
  bool is_in_key = false;
  for (const char c : address) {
    if (c == '[') is_in_key = true;
    if (c == '.' && !is_in_key) {
      segments.emplace_back();
    } else {
      (is_in_key ? segments.back().key : segments.back().name) += c;
    }
    if (c == ']') is_in_key = false;
  }
  return segments;
}

struct Module {
  Module* parent = nullptr;
  const Json* call = nullptr;  // in the parent
  const Json* body = nullptr;
  std::string key = {};
  std::size_t ordinal = 0;                                    // among the instances of its call
  std::map<std::string, std::vector<Module*>> children = {};  // by name
  std::map<std::string, Ids> blocks = {};                     // by [data.]TYPE.NAME
  std::map<std::string, Ids, std::less<>> by_type = {};       // including those of its children
};

// The resource or module instance for which an expression is evaluated.
struct Instance {
  Module& module;
  const Json& block;
  std::string key = {};
  std::size_t ordinal = 0;
};

struct Targets {
  Ids ids = {};
  bool is_guessed = false;
  bool has_local = false;
  bool is_computed = false;  // a hidden function or condition may choose among the ids

  void add(const Targets& more) {
    const std::set<Id> seen(ids.begin(), ids.end());
    for (const Id id : more.ids) {
      if (!seen.contains(id)) ids.push_back(id);
    }
    is_guessed |= more.is_guessed;
    has_local |= more.has_local;
    is_computed |= more.is_computed;
  }
};

// Each reference is followed by its own prefixes: a.b[0].id, a.b[0], a.b.
std::vector<std::string> longest_references(const Json& expression) {
  std::vector<std::string> longest;
  for (const Json& one : at(expression, "references")) {
    const std::string reference = text(one);
    const bool is_prefix = !longest.empty() && (longest.back().starts_with(reference + ".") ||
                                                longest.back().starts_with(reference + "["));
    if (!is_prefix) longest.push_back(reference);
  }
  return longest;
}

class PlanLinker {
 public:
  PlanLinker(const Json& plan, Id first, std::vector<Resource>& resources)
      : plan_(plan), resources_(resources) {
    modules_[""].body = &at(plan, {"configuration", "root_module"});
    for (Id id = first; id < resources.size(); ++id) index(id);
    for (const Json& change : at(plan, "resource_changes")) {
      unknown_[text(at(change, "address"))] = &at(change, {"change", "after_unknown"});
    }
  }

  void link() {
    for (auto& [address, module] : modules_) {
      for (const Json& block : at(*module.body, "resources")) {
        std::size_t ordinal = 0;
        for (const Id id : module.blocks[text(at(block, "address"))]) {
          Resource& resource = resources_[id];
          const Instance instance{module, block, segments_of(resource.name).back().key, ordinal++};
          if (resource.region.empty()) resource.region = region_of(block);
          const std::string provider = text(at(block, "provider_config_key"));  // module.a:aws.edge
          resource.has_own_provider =
              provider.find('.', provider.rfind(':') + 1) != std::string::npos;
          link_expressions(resource, instance, at(block, "expressions"), "");
          link_dynamic_blocks(resource, instance);
        }
      }
    }
  }

 private:
  Module& child_of(Module& parent, const Segment& call, const std::string& address) {
    const auto [entry, is_new] = modules_.try_emplace(address);
    if (is_new) {
      const Json& block = at(*parent.body, {"module_calls", call.name});
      std::vector<Module*>& instances = parent.children[call.name];
      entry->second = {&parent, &block, &at(block, "module"), call.key, instances.size()};
      instances.push_back(&entry->second);
    }
    return entry->second;
  }

  void index(Id id) {
    const Resource& resource = resources_[id];
    Module* module = &modules_[""];
    std::string address;
    const std::vector<Segment> path = segments_of(resource.module);
    for (std::size_t i = 1; i < path.size() && i < kDeepestReference; i += 2) {
      address += "." + path[i].name + path[i].key;
      module = &child_of(*module, path[i], address);
    }
    const std::size_t prefix = resource.module.empty() ? 0 : resource.module.size() + 1;
    module->blocks[without_keys(resource.origin.resource.substr(prefix))].push_back(id);
    for (; module != nullptr; module = module->parent) module->by_type[resource.type].push_back(id);
  }

  std::string region_of(const Json& block) const {
    const Json& providers = at(plan_, {"configuration", "provider_config"});
    const std::string key = text(at(block, "provider_config_key"));
    for (const std::string& name : {key, key.substr(key.rfind(':') + 1)}) {
      const Json& region = at(providers, {name, "expressions", "region"});
      if (region.contains("constant_value")) return text(region["constant_value"]);
      for (const std::string& reference : longest_references(region)) {
        if (!reference.starts_with("var.")) continue;
        return text(at(plan_, {"variables", reference.substr(4), "value"}));
      }
    }
    return {};
  }

  // The element that `[key]` selects, or all of them when that is unclear.
  Targets select(Targets all, const std::string& key) const {
    if (key.size() < 3 || all.ids.size() < 2) return all;
    const std::string& type = resources_[all.ids.front()].type;
    if (is_digits(key.substr(1, key.size() - 2)) && resources_[all.ids.back()].type == type) {
      all.ids = {all.ids[std::strtoull(key.c_str() + 1, nullptr, 10) % all.ids.size()]};
      return all;
    }
    Ids chosen;
    for (const Id id : all.ids) {
      if (resources_[id].name.contains(key)) chosen.push_back(id);
    }
    if (!chosen.empty()) all.ids = std::move(chosen);
    return all;
  }

  // With count.index or each.key, an instance takes its own element of each type.
  Targets select_own(const Targets& all, const Instance& instance) const {
    std::map<std::string_view, Targets> by_type;
    for (const Id id : all.ids) by_type[resources_[id].type].ids.push_back(id);
    Targets own{.is_guessed = all.is_guessed, .has_local = all.has_local};
    for (const auto& [type, targets] : by_type) {
      Targets chosen = select(targets, instance.key);
      if (chosen.ids.size() > 1) {
        chosen = {.ids = {chosen.ids[instance.ordinal % chosen.ids.size()]}, .is_guessed = true};
      }
      own.add(chosen);
    }
    return own;
  }

  // Evaluates an expression once per module instance, which also ends cycles.
  const Targets& resolve_once(const Module& owner, const Json& expression, const Instance& in) {
    const auto [entry, is_new] = resolved_.try_emplace({&owner, &expression});
    if (is_new && depth_ < kDeepestReference) {
      ++depth_;
      entry->second = resolve(expression, in);
      --depth_;
    }
    return entry->second;
  }

  Targets variable(const Module& module, const std::string& name) {
    if (module.parent == nullptr) return {};
    return resolve_once(module, at(*module.call, {"expressions", name}),
                        {*module.parent, *module.call, module.key, module.ordinal});
  }

  Targets outputs(Module& module, const std::vector<Segment>& path) {
    Targets all;
    for (Module* child : module.children[path[1].name]) {
      if (!path[1].key.empty() && path[1].key != child->key) continue;
      for (const auto& [name, output] : at(*child->body, "outputs").items()) {
        if (path.size() > 2 && name != path[2].name) continue;
        all.add(resolve_once(*child, at(output, "expression"), {*child, output}));
      }
      if (all.ids.size() > kMostTargets) break;
    }
    all.is_guessed |= path.size() == 2;
    return path.size() > 2 ? select(std::move(all), path[2].key) : all;
  }

  Targets resolve_reference(const std::string& reference, const Instance& in) {
    const std::vector<Segment> path = segments_of(reference);
    if (path.size() < 2) return {};
    const std::string& head = path[0].name;
    if (head == "local") return {.has_local = true};
    if (head == "var") return select(variable(in.module, path[1].name), path[1].key);
    if (head == "module") return outputs(in.module, path);
    const bool is_data = head == "data" && path.size() > 2;
    const auto found =
        in.module.blocks.find(head + "." + path[1].name + (is_data ? "." + path[2].name : ""));
    if (found == in.module.blocks.end()) return {};
    return select({.ids = found->second}, path[is_data ? 2 : 1].key);
  }

  Targets resolve(const Json& expression, const Instance& in) {
    Targets all;
    bool is_indexed = false;
    bool uses_value = false;
    for (const std::string& reference : longest_references(expression)) {
      is_indexed |= matches("count.index|each.*", reference);
      uses_value |= reference.starts_with("each.value");
      Targets targets = resolve_reference(reference, in);
      targets.is_computed = targets.ids.size() != 1;
      all.add(targets);
    }
    if (uses_value && all.ids.empty()) {
      all.add(resolve_once(in.module, at(in.block, "for_each_expression"), {in.module, in.block}));
    }
    return is_indexed ? select_own(all, in) : all;
  }

  Ids inputs_of(const Module& module, std::string_view names, std::string_view types) {
    Ids ids;
    if (module.parent == nullptr) return ids;
    for (const auto& [name, expression] : at(*module.call, "expressions").items()) {
      if (!matches(names, field_name(name))) continue;
      for (const Id id : variable(module, name).ids) {
        if (matches(types, resources_[id].type)) ids.push_back(id);
      }
    }
    return ids;
  }

  // What a hidden expression probably refers to: the only such resource of the nearest module that
  // has any, or what that module gets as input.
  Ids guess(const std::string& field, const Instance& in) {
    if (matches(pattern("settings"), field)) return inputs_of(in.module, pattern("settings"), "*");
    const std::string_view type = implied_type(field);
    for (Module* module = &in.module; module != nullptr && !type.empty(); module = module->parent) {
      const auto own = module->by_type.find(type);
      if (own != module->by_type.end()) {
        const auto block = [&](Id id) { return without_keys(resources_[id].origin.resource); };
        const bool is_clear = block(own->second.front()) == block(own->second.back());
        return is_clear || type == "aws_subnet" ? own->second : Ids();
      }
      if (Ids inputs = inputs_of(*module, "*", type); !inputs.empty()) return inputs;
    }
    return {};
  }

  static void add_links(Resource& resource, const std::string& field, const Targets& targets) {
    for (std::size_t i = 0; i < std::min(targets.ids.size(), kMostTargets); ++i) {
      resource.links.push_back({field, targets.ids[i], kAnyBlock,
                                targets.is_guessed ? Evidence::guessed : Evidence::exact});
    }
  }

  void link_expressions(Resource& resource, const Instance& in, const Json& expression,
                        const std::string& field) {
    if (expression.is_array()) {
      for (const Json& block : expression) link_expressions(resource, in, block, field);
    } else if (expression.contains("references")) {
      if (matches("tags|name|description", field)) return;
      Targets targets = resolve(expression, in);
      if (targets.ids.empty() && targets.has_local && resource.values(field).empty()) {
        targets = {.ids = guess(field, in), .is_guessed = true};
        if (matches(pattern("check_references"), field))
          resource.attributes.push_back({field, field, std::string(1, kUnknownMark)});
      }
      targets.is_guessed |=
          targets.is_computed && targets.ids.size() > 1 && !matches(pattern("settings"), field);
      add_links(resource, field, targets);
    } else if (expression.is_object() && !expression.contains("constant_value")) {
      for (const auto& [key, inner] : expression.items()) {
        link_expressions(resource, in, inner, (field.empty() ? "" : field + ".") + field_name(key));
      }
    }
  }

  // A dynamic block has unknown values but no expression.
  void link_dynamic_blocks(Resource& resource, const Instance& in) {
    const auto unknown = unknown_.find(resource.origin.resource);
    if (unknown == unknown_.end()) return;
    Resource hidden;
    for (const auto& [key, value] : unknown->second->items()) {
      const bool is_block = value.is_array() || matches(pattern("target_blocks"), key);
      if (is_block && !at(in.block, "expressions").contains(key)) {
        hidden.add_attributes({{key, value}});
      }
    }
    for (const Attribute& attribute : hidden.attributes) {
      if (attribute.value != "true") continue;
      add_links(resource, attribute.field, {.ids = guess(attribute.field, in), .is_guessed = true});
    }
  }

  const Json& plan_;
  std::vector<Resource>& resources_;
  std::map<std::string, Module> modules_ = {};
  std::map<std::string, const Json*> unknown_ = {};  // by address
  std::map<std::pair<const Module*, const Json*>, Targets> resolved_ = {};
  int depth_ = 0;
};

}  // namespace

void link_plan_references(const Json& plan, Id first, std::vector<Resource>& resources) {
  PlanLinker(plan, first, resources).link();
}

}  // namespace chokepoint::import::cloud
