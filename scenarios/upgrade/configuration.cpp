#include "scenarios/upgrade/configuration.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <set>

#include "chokepoint/v1/controller.pb.h"
#include "chokepoint/v1/deployment.pb.h"
#include "chokepoint/v1/primitive_fault.pb.h"
#include "scenarios/loader/load_message.h"
#include "scenarios/loader/text_file.h"
#include "scenarios/upgrade/scenario/scenario.h"
#include "scenarios/upgrade/yaml_output.h"

namespace chokepoint::upgrade {
namespace {

// Removes the keys from `from` and returns them. "old>new" renames one.
Tree extract(Tree& from, std::initializer_list<std::string_view> keys) {
  Tree extracted;
  copy(from, extracted, keys);
  for (const std::string_view key : keys) from.erase(std::string(key.substr(0, key.find('>'))));
  return extracted;
}

void add_fragment(const Tree& fragment, const std::string& owner, const std::string& what,
                  const Request& request, Conversion& conversion) {
  if (fragment.empty()) return;
  const std::string name = request.output.stem().string() + "." + owner + ".yaml";
  conversion.files[name] =
      fmt::format("# Review these settings, and add them to the configuration of the {}.\n{}",
                  owner, block_yaml(fragment));
  conversion.notes.push_back(
      fmt::format("{}: moved to {}; for safety, only the configuration of the {} can set them",
                  what, name, owner));
}

template <class Message>
Conversion with_document(Conversion conversion, const Tree& tree, const Node& root,
                         const Request& request) {
  const std::string yaml = document_yaml(tree, root, conversion.notes);
  conversion.files[request.output.filename()] = yaml;
  Message message;
  conversion.remaining = load_message_text(yaml, request.output, message, "");
  return conversion;
}

// The items under the key. A single item may stand without its list.
std::vector<Tree*> items_of(Tree& tree, const std::string& key) {
  if (child(tree, key).is_null()) return {};
  if (!tree[key].is_array()) return {&tree[key]};
  std::vector<Tree*> items;
  for (Tree& item : tree[key]) items.push_back(&item);
  return items;
}

class DeploymentConverter {
 public:
  // `design` is null without a scenario.
  DeploymentConverter(const Node& root, Tree design, Renames renames)
      : root_(root),
        tree_(to_tree(root)),
        design_(std::move(design)),
        renames_(std::move(renames)) {}

  Conversion convert(const Request& request) {
    rename_keys("components", v1::REFERENT_COMPONENT);
    rename_keys("probes", v1::REFERENT_CAPABILITY);
    rename_keys("budget", v1::REFERENT_CAPABILITY);
    for (Tree* guards : items_of(tree_, "guards")) {
      for (Tree* name : items_of(*guards, "never_down"))
        *name = renamed(renames_, v1::REFERENT_CAPABILITY, name->get<std::string>());
    }
    for (const auto& [name, binding] : entries(tree_, "components"))
      convert_binding(name, tree_["components"][name]);
    move_blast_radius();
    for (const auto& [name, probe] : entries(tree_, "probes"))
      move_request(name, tree_["probes"][name]);
    add_fragment(controller_, "controller", "blast_radius and the requests of probes", request,
                 conversion_);
    add_fragment(agent_settings_, "agents", "file formats and false results", request, conversion_);
    return with_document<v1::Deployment>(conversion_, tree_, root_, request);
  }

 private:
  void rename_keys(const std::string& section, v1::Referent kind) {
    Tree out;
    for (const auto& [name, value] : entries(tree_, section))
      out[renamed(renames_, kind, name)] = value;
    if (!out.is_null()) tree_[section] = out;
  }

  void move_blast_radius() {
    for (const auto& [name, place] : entries(tree_, "places")) {
      for (const Tree& agent : child(place, "agents")) agents_.insert(agent.get<std::string>());
    }
    const Tree& radius = child(tree_, "blast_radius");
    const double by_share =
        std::floor(number(radius, "share", 1) * static_cast<double>(agents_.size()) + 1e-9);
    controller_["blast_radius"] =
        fmt::format("{:.0f}", std::max(1.0, std::min(number(radius, "agents"), by_share)));
    tree_.erase("blast_radius");
  }

  void move_request(const std::string& name, Tree& probe) {
    const Tree request = extract(probe, {"http", "tcp", "grpc_health", "prometheus"});
    if (!request.is_null()) controller_["probes"][name] = request;
    copy(child(extract(probe, {"command"}), "command"), probe, {"name>request"});
  }

  void convert_binding(const std::string& name, Tree& binding) {
    for (const char* key : {"members", "control_plane", "resolvers"}) {
      for (Tree* member : items_of(binding, key)) {
        agents_.insert(text(*member, "agent"));
        const Tree result = extract(*member, {"method", "result"});
        if (result.is_null()) continue;
        agent_settings_[text(*member, "agent")]["services"][text(*member, "service")]
                       ["false_results"][name] = result;
        (*member)["false_result"] = name;
      }
    }
    for (Tree* file : items_of(binding, "files")) {
      agents_.insert(text(*file, "agent"));
      const Tree format = extract(*file, {"line>entry", "format", "under"});
      if (!format.is_null())
        agent_settings_[text(*file, "agent")]["files"][text(*file, "file")] = format;
      if (const double count = added_entries(name); count > 0) {
        (*file)["entries"] = fmt::format("{:.0f}", count);
      } else {
        add_note(conversion_.notes,
                 "components." + name +
                     ".files: have no 'entries', so a game day searches for a size that fails; "
                     "write them, or name a scenario with such a fault with --scenario");
      }
    }
  }

  // By the largest bad version of this configuration in the scenario.
  double added_entries(const std::string& name) const {
    double most = 0;
    for (const Tree& fault : child(design_, "faults")) {
      const Tree& bad = child(fault, "bad_config");
      if (text(bad, "component") == name) most = std::max(most, number(bad, "entries"));
    }
    return most - number(child(child(child(design_, "components"), name), "config"), "entries");
  }

  const Node& root_;
  Tree tree_;
  Tree design_;
  Renames renames_;
  std::set<std::string> agents_;
  Tree controller_;
  Tree agent_settings_;  // by agent
  Conversion conversion_;
};

}  // namespace

Conversion convert_deployment(const Node& root, const Request& request) {
  if (request.scenario.empty()) return DeploymentConverter(root, nullptr, {}).convert(request);
  const Result<std::string> scenario_text = read_text_file(request.scenario);
  if (!scenario_text) return {.errors = {scenario_text.error()}};
  const LegacyScenario scenario(*scenario_text, request.scenario);
  if (!scenario.errors().empty()) return {.errors = scenario.errors()};
  return DeploymentConverter(root, *scenario.design({}), scenario.renames()).convert(request);
}

Conversion convert_controller(const Node& root, const Request& request) {
  Tree tree = to_tree(root);
  tree.update(extract(tree, {"commands>probes"}));
  const Notes notes = {
      "commands: are now 'probes'; add the other probes and the 'blast_radius' of your "
      "deployments"};
  return with_document<v1::ControllerConfig>({.notes = notes}, tree, root, request);
}

Conversion convert_primitive_fault(const Node& root, const Request& request) {
  Tree tree = to_tree(root);
  Tree agent;
  for (Tree* fault : items_of(tree, "config_bloat")) {
    agent["files"][text(*fault, "file")] = extract(*fault, {"line>entry", "format", "under"});
  }
  for (Tree* fault : items_of(tree, "dns_answer")) {
    agent["services"][text(*fault, "service")] = extract(*fault, {"address>false_address"});
  }
  for (Tree* fault : items_of(tree, "rpc_answer")) {
    agent["services"][text(*fault, "service")]["false_results"]["upgraded"] =
        extract(*fault, {"method", "result"});
    (*fault)["false_result"] = "upgraded";
  }
  Conversion conversion;
  add_fragment(agent, "agent", "the texts of the fault", request, conversion);
  return with_document<v1::PrimitiveFault>(conversion, tree, root, request);
}

}  // namespace chokepoint::upgrade
