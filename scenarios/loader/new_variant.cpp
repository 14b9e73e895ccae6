#include "scenarios/loader/new_variant.h"

#include <fmt/format.h>

#include <deque>

#include "chokepoint/v1/scenario.pb.h"
#include "scenarios/loader/load.h"
#include "scenarios/loader/merge.h"
#include "scenarios/loader/overrides.h"
#include "scenarios/loader/spell_out.h"
#include "scenarios/model/nearest.h"
#include "scenarios/text/yaml_editor.h"

namespace chokepoint {
namespace {

constexpr const char* kVariants = "variants";

NodePtr with_entry(const NodePtr& map, const Entry& entry) {
  Node copy = map == nullptr ? Node{.at = entry.at} : *without(*map, entry.key);
  copy.kind = Node::Kind::map;
  copy.entries.push_back(entry);
  return finished(std::move(copy));
}

NodePtr below(const NodePtr& map, const std::string& key) {
  const Entry* entry = map == nullptr ? nullptr : map->find(key);
  return entry == nullptr ? nullptr : entry->value;
}

// `patch` is a chain of mappings with one entry each that ends in a null. A null takes away what
// the base has; what it does not have is not added to it in the first place.
NodePtr taken_away(const NodePtr& tree, const NodePtr& base, const Node& patch) {
  const Entry& step = patch.entries.front();
  const NodePtr in_tree = below(tree, step.key);
  const NodePtr in_base = below(base, step.key);
  if (step.value->kind != Node::Kind::null) {
    return with_entry(tree, {step.key, step.at, taken_away(in_tree, in_base, *step.value)});
  }
  if (in_base != nullptr) return with_entry(tree, step);
  return tree == nullptr ? map_node(step.at) : without(*tree, step.key);
}

bool ends_in_null(const Node& patch) {
  const Node* node = &patch;
  while (node->kind == Node::Kind::map && node->entries.size() == 1) {
    node = node->entries.front().value.get();
  }
  return node->kind == Node::Kind::null;
}

// A mapping with the new variant alone, and in it what it changes in the base.
Result<Yaml> variant_entry(std::string_view scenario, const NewVariant& variant) {
  const Source source("scenario", scenario, 0);
  Problems problems;
  const auto first_problem = [&] {
    const std::vector<Error> errors = problems.take();
    return errors.empty() ? Error{.message = "there is nothing in it"} : errors.front();
  };
  const NodePtr root = parse_document(source, problems);
  if (root == nullptr || root->entries.empty() || !problems.empty()) return first_problem();
  const NodePtr variants = below(root, kVariants);
  if (variant.name != variant.of && below(variants, variant.name) != nullptr) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("there is a variant '{}' already", variant.name),
                 .hint = "choose another name with --name"};
  }
  const NodePtr copied = below(variants, variant.of);
  if (!variant.of.empty() && copied == nullptr) {
    return Error{.code = Code::not_found,
                 .message = fmt::format("there is no variant '{}'", variant.of)};
  }
  const auto* const type = v1::Scenario::descriptor();
  const NodePtr base = spelt_out(root, type);
  const bool has_content = copied != nullptr && copied->kind == Node::Kind::map;
  NodePtr tree = has_content ? spelt_out(copied, type) : map_node(root->at);
  std::deque<Source> changes;
  for (const std::string& change : variant.changes) {
    const Source& text =
        changes.emplace_back("--set", change, static_cast<int>(changes.size()) + 1);
    const NodePtr patch = patch_of(text, problems);
    if (patch == nullptr) return first_problem();
    tree =
        ends_in_null(*patch) ? taken_away(tree, base, *patch) : merge(tree, patch, type, problems);
  }
  if (!problems.empty()) return first_problem();
  return Yaml::block(
      {{variant.name, Yaml::of(*tree).style(Yaml::Style::block).comment_above(variant.comment)}});
}

}  // namespace

Result<std::string> text_of_variant(std::string_view scenario, const NewVariant& variant) {
  const Result<Yaml> entry = variant_entry(scenario, variant);
  if (!entry) return entry.error();
  return Yaml::block({{kVariants, *entry}}).lines();
}

Result<std::string> with_variant(std::string_view scenario, const NewVariant& variant) {
  const Result<Yaml> entry = variant_entry(scenario, variant);
  if (!entry) return entry.error();
  YamlEditor editor(scenario);
  if (variant.name == variant.of) {
    if (editor.find({kVariants, variant.name}) == nullptr) {
      return Error{
          .code = Code::conflict,
          .message = fmt::format("cannot change the variant '{}' between braces", variant.name),
          .hint = "choose another name with --name"};
    }
    editor.replace({kVariants, variant.name}, *entry);
  } else if (!editor.append(kVariants, *entry)) {
    return Error{.message = "cannot add a variant to a scenario in this layout",
                 .hint = "write 'variants' as a mapping of its own, not as an alias or its anchor"};
  }
  std::string text = editor.text();
  const LoadResult loaded =
      load_scenario_text(text, "with the new variant", {.variant = variant.name});
  if (!loaded.errors.empty()) return loaded.errors.front();
  return text;
}

}  // namespace chokepoint
