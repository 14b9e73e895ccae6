#include "scenarios/upgrade/scenario/legacy_tree.h"

#include <fmt/format.h>
#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/dynamic_message.h>

#include <array>
#include <memory>
#include <set>

#include "base/assert.h"
#include "scenarios/loader/read_message.h"
#include "scenarios/loader/rules.h"

namespace chokepoint {
std::string_view legacy_descriptor_bytes();
}

namespace chokepoint::upgrade {
namespace {

namespace pb = google::protobuf;

struct NamedSection {
  const char* key;
  v1::Referent kind;
  const char* suffix;
};

// The earlier section keeps a shared name. Deployments and probes use those of the first two.
constexpr std::array kNamedSections = {
    NamedSection{"places", v1::REFERENT_PLACE, "-place"},
    NamedSection{"capabilities", v1::REFERENT_CAPABILITY, "-capability"},
    NamedSection{"components", v1::REFERENT_COMPONENT, "-component"},
    NamedSection{"faults", v1::REFERENT_FAULT, "-fault"},
    NamedSection{"users", v1::REFERENT_USERS, "-users"},
    NamedSection{"operators", v1::REFERENT_ANYTHING, "-team"}};

std::set<std::string> names_in_section(const std::vector<NodePtr>& designs, const char* key) {
  std::set<std::string> names;
  for (const NodePtr& design : designs) {
    const Entry* section = design->find(key);
    if (section == nullptr) continue;
    for (const Entry& entry : section->value->entries)
      names.insert(entry.key.substr(0, entry.key.find('/')));
  }
  return names;
}

Tree normalize_field(const Node& node, const pb::FieldDescriptor* field, const Renames& renames) {
  const v1::Referent kind = rule_of(field).refers_to();
  const auto value = [&](const Node& item) -> Tree {
    if (const pb::Descriptor* type = message_of(field)) return normalize(item, type, renames);
    return item.kind == Node::Kind::null ? Tree() : Tree(renamed(renames, kind, item.text));
  };
  if (!field->is_repeated()) return value(node);
  Tree values;
  for (const NodePtr& item : node.items) values.push_back(value(*item));
  for (const Entry& entry : node.entries)
    values[renamed(renames, kind, entry.key)] = value(*entry.value);
  return values;
}

}  // namespace

const pb::Descriptor* legacy_type(const std::string& name) {
  static pb::DescriptorPool pool(pb::DescriptorPool::generated_pool());
  static const pb::FileDescriptor* const file = [] {
    pb::FileDescriptorSet set;
    set.ParseFromString(std::string(legacy_descriptor_bytes()));
    return pool.BuildFile(set.file(0));
  }();
  CHOKEPOINT_ASSERT(file != nullptr, "the embedded schema of 0.1 is valid");
  return file->FindMessageTypeByName(name);
}

void check_legacy(const NodePtr& node, const pb::Descriptor* type, Problems& problems) {
  static pb::DynamicMessageFactory factory;
  const std::unique_ptr<pb::Message> message(factory.GetPrototype(type)->New());
  read_message(node, *message, problems);
}

Renames find_renames(const std::vector<NodePtr>& designs, Notes& notes) {
  std::set<std::string> all;
  for (const NamedSection& section : kNamedSections)
    all.merge(names_in_section(designs, section.key));
  Renames renames;
  std::set<std::string> taken;
  for (const NamedSection& section : kNamedSections) {
    for (const std::string& name : names_in_section(designs, section.key)) {
      const bool is_keyword = section.kind == v1::REFERENT_CAPABILITY && name == "startup";
      if (taken.insert(name).second && !is_keyword) continue;
      std::string unique = name + section.suffix;
      while (!all.insert(unique).second) unique += "-2";
      renames[{section.kind, name}] = unique;
      add_note(notes,
               fmt::format("{}.{}: renamed to '{}', because names must now be unique in the file",
                           section.key, name, unique));
    }
  }
  return renames;
}

std::string renamed(const Renames& renames, v1::Referent kind, const std::string& name) {
  const std::string head = name.substr(0, name.find('/'));
  const auto found = renames.find({kind, head});
  return found == renames.end() ? name : found->second + name.substr(head.size());
}

Tree normalize(const Node& node, const pb::Descriptor* type, const Renames& renames) {
  Tree tree = Tree::object();
  for (const Entry& entry : node.entries) {
    const pb::FieldDescriptor* field = type->FindFieldByName(entry.key);
    Tree value = field == nullptr ? Tree() : normalize_field(*entry.value, field, renames);
    if (!value.is_null()) tree[entry.key] = std::move(value);
  }
  static const std::set<std::string> wrappers = {"DrawnDuration", "DrawnTemperature", "Quantity",
                                                 "Share",         "Conditions",       "Order"};
  if (!wrappers.contains(type->name()) || tree.empty()) return tree;
  return tree.contains("exponential") ? Tree{{"mean", tree.front()}} : tree.front();
}

}  // namespace chokepoint::upgrade
