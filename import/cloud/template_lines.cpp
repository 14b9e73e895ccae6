#include "import/cloud/template_lines.h"

#include <algorithm>
#include <cstddef>

#include "base/secrets.h"
#include "import/cloud/lines.h"
#include "import/cloud/pattern.h"
#include "import/lines/locator.h"

namespace chokepoint::import::cloud {
namespace {

bool is_intrinsic(const Json& value) {
  return value.is_object() && value.size() == 1 && matches("Ref|Fn::*", value.begin().key());
}

// Whether the evaluation may drop an item, so that the later ones get other indices.
bool may_lose_items(const Json& list) {
  return std::any_of(list.begin(), list.end(), [](const Json& item) {
    return item.is_null() || item.contains("Fn::If") || text(at(item, "Ref")) == "AWS::NoValue";
  });
}

}  // namespace

Lines TemplateLines::of_property(const Stack& stack, const std::string& resource,
                                 const KeyPath& path) {
  KeyPath whole = {"Resources", resource, "Properties"};
  whole.insert(whole.end(), path.begin(), path.end());
  Lines lines = at_path(stack, whole);
  const auto is_secret = [](const Line& line) { return is_credential_name(line.setting); };
  return std::ranges::any_of(lines, is_secret) ? reference_lines(lines) : lines;
}

// Follows the path as far as it is written out; a function ends it.
Lines TemplateLines::at_path(const Stack& stack, const KeyPath& path) {
  if (!stack.source->is_on_disk) return {};
  const OutlinedFile& file = files_.try_emplace(stack.source, stack.source->file).first->second;
  if (file.documents().size() != 1) return {};
  const Json* value = &stack.source->value;
  const Outline* node = &file.documents().front();
  const Outline* setting = nullptr;
  std::string variable;  // the Name beside a Value
  for (const std::string& key : path) {
    if (is_intrinsic(*value) || node->is_alias) break;
    if (value->is_array()) {
      const std::size_t index = is_digits(key) ? std::stoul(key) : value->size();
      if (index >= value->size() || value->size() != node->children.size() ||
          may_lose_items(*value))
        break;
      value = &(*value)[index];
      node = &node->children[index];
      continue;
    }
    const Outline* child = node->find(key);
    if (child == nullptr && value->is_object()) return {};
    if (child == nullptr) break;
    const Outline* name = key.starts_with("Value") ? node->find("Name") : nullptr;
    const bool is_pair = name != nullptr && at(*value, "Name").is_string();
    variable = is_pair ? name->text : "";
    setting = is_pair ? name : child;
    value = &at(*value, key);
    node = child;
  }
  if (setting == nullptr) return {};
  if (node == setting && !value->is_structured() && !node->is_alias)
    return found_at(file, *node).lines;
  Lines lines;
  if (is_intrinsic(*value) && value->contains("Ref"))
    lines = of_parameter(stack, text(value->front()));
  lines.resize(std::min<std::size_t>(lines.size(), 2));
  lines.push_back(
      {file.name(), file.line_at(setting->key_begin), variable.empty() ? setting->key : variable});
  return lines;
}

Lines TemplateLines::of_parameter(const Stack& stack, const std::string& name) {
  if (stack.parent != nullptr && stack.arguments->contains(name)) {
    for (const auto& [id, child] : stack.parent->children) {
      if (child == &stack) return of_property(*stack.parent, id, {"Parameters", name});
    }
  }
  const Json& declared = at(stack.section("Parameters"), name);
  if (!declared.contains("Default") || declared["Default"].is_structured() ||
      declared.contains("NoEcho") || is_credential_name(name) ||
      text(at(declared, "Type")).starts_with("AWS::SSM::")) {
    return {};
  }
  return meaning(at_path(stack, {"Parameters", name, "Default"}), "of parameter " + name);
}

}  // namespace chokepoint::import::cloud
