#include "import/lines/locator.h"

#include <re2/re2.h>

#include <algorithm>
#include <any>
#include <cstddef>
#include <ranges>
#include <span>
#include <utility>

#include "base/boolean.h"
#include "import/patch/yaml_edit.h"

namespace chokepoint::import {
namespace {

Steps joined_steps(Steps path, const Steps& more) {
  path.insert(path.end(), more.begin(), more.end());
  return path;
}

Slot slot_of_literal(const OutlinedFile& file, const Outline& node) {
  return {Slot::Format::yaml, file.name(), file.line_at(node.begin), file.column_at(node.begin)};
}

class DocumentLocator : public Locator {
 public:
  DocumentLocator(std::shared_ptr<const OutlinedFile> file, std::uint32_t line)
      : file_(std::move(file)), line_(line) {}

  Line home() const override { return {.file = file_->name(), .line = line_}; }

  Found find(const Steps& path, const Json& value) const override {
    std::vector<const Outline*> nodes;
    for (const Outline* root : roots())
      std::ranges::copy(file_->nodes_at(*root, path), std::back_inserter(nodes));
    if (nodes.empty() || path.empty()) return {};
    if (!file_->is_template()) nodes = {nodes.back()};
    std::erase_if(nodes, [&](const Outline* node) { return !confirms(*node, path.back(), value); });
    if (nodes.size() != 1) return {.is_written = true};
    Found found = found_at(*file_, *nodes.front());
    if (is_assignment(*nodes.front(), path.back())) found.lines.front().setting = path.back().key;
    return found;
  }

  Slot slot(const Steps& path) const override {
    if (!file_->is_readable()) return {};
    std::vector<const Outline*> all = roots();
    if (all.empty()) return line_ == 0 ? insertion(1, 1, path) : Slot();
    for (std::size_t known = path.size() + 1; known-- > 0;) {
      const std::span<const Step> prefix = std::span(path).first(known);
      for (const Outline* root : all) {
        const std::vector<const Outline*> nodes = file_->nodes_at(*root, prefix);
        if (nodes.empty()) continue;
        const Outline& node = *nodes.back();
        if (nodes.size() > 1 && file_->is_template()) return {};
        if (known == path.size() && node.kind == yaml::Kind::scalar)
          return found_at(*file_, node).lines.front().slot;
        const bool is_mapping = node.kind == yaml::Kind::map || !file_->documents_in(node).empty();
        const bool takes_keys =
            node.kind == yaml::Kind::null || (is_mapping && known < path.size());
        if (!takes_keys || node.is_alias ||
            std::ranges::any_of(std::span(path).subspan(known), &Step::is_item)) {
          return {};
        }
        return insertion(file_->line_at(root->begin), file_->column_at(root->begin), path);
      }
    }
    return {};
  }

 private:
  std::vector<const Outline*> roots() const {
    std::vector<const Outline*> found;
    const auto add = [&](const std::vector<Outline>& sorted) {
      const auto line = [&](const Outline& one) { return file_->line_at(one.begin); };
      for (const Outline& one : std::ranges::equal_range(sorted, line_, {}, line))
        found.push_back(&one);
    };
    add(file_->documents());
    for (const Outline& document : file_->documents()) {
      if (line_ == 0) found.push_back(&document);
      if (!found.empty() && line_ > 0) break;
      if (const Outline* items = line_ > 0 ? document.find("items") : nullptr) add(items->children);
    }
    if (line_ > 0 && found.size() > 1) found.clear();
    return found;
  }

  static bool is_assignment(const Outline& node, const Step& step) {
    return !step.is_item && node.key.empty() && node.kind == yaml::Kind::scalar;
  }

  // A variable in the text may stand for anything.
  static bool confirms(const Outline& node, const Step& step, const Json& value) {
    if (is_assignment(node, step) && !node.text.starts_with(step.key + "=")) return true;
    if (node.kind != yaml::Kind::scalar)
      return node.kind == yaml::Kind::null ? value.is_null() : value.is_structured();
    const std::string written =
        node.text.substr(is_assignment(node, step) ? step.key.size() + 1 : 0);
    const std::string given = text(value);
    const std::size_t open = std::min(written.find('$'), written.find("{{"));
    if (open != std::string::npos) return given.starts_with(written.substr(0, open));
    return fits_template(written, given) ||
           (parse_boolean(written) && parse_boolean(written) == parse_boolean(given));
  }

  Slot insertion(std::uint32_t line, std::uint32_t column, const Steps& path) const {
    Slot slot{Slot::Format::yaml, file_->name(), line, column};
    for (const Step& step : path)
      slot.keys.push_back(step.name.empty() ? step.key : kNamedItem + step.name);
    return slot;
  }

  std::shared_ptr<const OutlinedFile> file_;
  std::uint32_t line_;
};

const Locator* locator_of(const kubernetes::Object& object) {
  const auto* locator = std::any_cast<std::shared_ptr<const Locator>>(&object.locator);
  return locator == nullptr ? nullptr : locator->get();
}

// Appends the steps from the value to its part. False if it has no such part.
bool find_part(const Json& value, const Json& part, Steps& path) {
  if (&value == &part) return true;
  if (!value.is_structured()) return false;
  std::size_t index = 0;
  for (auto child = value.begin(); child != value.end(); ++child, ++index) {
    if (!find_part(*child, part, path)) continue;
    path.insert(path.begin(), value.is_array() ? item_step(index, *child) : Step{child.key()});
    return true;
  }
  return false;
}

}  // namespace

Excerpt Excerpt::below(const Steps& more) const { return {locator, joined_steps(path, more)}; }

Found Excerpt::find(const Steps& more, const Json& value) const {
  return locator ? locator->find(joined_steps(path, more), value) : Found();
}

Slot Excerpt::slot(const Steps& more) const {
  return locator ? locator->slot(joined_steps(path, more)) : Slot();
}

std::shared_ptr<const Locator> document_locator(std::shared_ptr<const OutlinedFile> file,
                                                std::uint32_t line) {
  return std::make_shared<DocumentLocator>(std::move(file), line);
}

Excerpt whole_file(const std::string& name) {
  return {document_locator(std::make_shared<OutlinedFile>(name))};
}

Found found_at(const OutlinedFile& file, const Outline& node) {
  static const RE2 kPublic(R"(\d{1,6}|true|false|True|False)");
  Line line{.file = file.name(), .line = file.line_at(node.key_begin), .setting = node.key};
  Found found{.is_written = true};
  if (file.is_literal_block(node) && file.source_of(node).find("{{") == std::string_view::npos)
    found.text_line = file.line_at(node.begin) + 1;
  if (RE2::FullMatch(node.text, kPublic) && !file.is_literal_block(node)) {
    line.slot = slot_of_literal(file, node);
    if (const std::uint32_t written = file.line_at(node.content); written != line.line) {
      found.lines.push_back({.file = file.name(),
                             .line = written,
                             .value = node.text,
                             .meaning = "the value of " + node.key,
                             .slot = std::exchange(line.slot, {})});
    } else {
      line.value = node.text;
    }
  }
  found.lines.push_back(std::move(line));
  return found;
}

Steps steps_of(const std::vector<std::string>& keys) {
  Steps steps;
  for (const std::string& key : keys) steps.push_back({key});
  return steps;
}

Step item_step(std::size_t index, const Json& item) {
  return {std::to_string(index), true, text(at(item, "name"))};
}

const Json& value_at(const Json& root, const Steps& path) {
  static const Json kMissing;
  const Json* value = &root;
  for (const Step& step : path) {
    if (!step.is_item) {
      value = &at(*value, step.key);
      continue;
    }
    const Json& list = *std::exchange(value, &kMissing);
    for (std::size_t i = 0; list.is_array() && i < list.size(); ++i) {
      if (step.name.empty() ? std::to_string(i) == step.key
                            : text(at(list[i], "name")) == step.name)
        value = &list[i];
    }
  }
  return *value;
}

Line home_of(const kubernetes::Object& object) {
  const Locator* locator = locator_of(object);
  return locator == nullptr ? Line{object.file, object.line} : locator->home();
}

Found locate(const kubernetes::Object& object, const Json& part,
             const std::vector<std::string>& keys) {
  const Locator* locator = locator_of(object);
  Steps path;
  if (!find_part(object.json, part, path) || (path.empty() && keys.empty()))
    return {{home_of(object)}};
  const Json* value = &part;
  for (const std::string& key : keys) {
    const double index = number(key, -1);
    const bool is_item =
        value->is_array() && index >= 0 && index < static_cast<double>(value->size());
    value = is_item ? &(*value)[static_cast<std::size_t>(index)] : &at(*value, key);
    path.push_back(is_item ? item_step(static_cast<std::size_t>(index), *value) : Step{key});
  }
  Found found = locator == nullptr ? Found() : locator->find(path, *value);
  if (found.lines.empty()) {
    Line& line = found.lines.emplace_back(home_of(object));
    if (value->is_null()) {
      line.setting = path.back().key;
      line.is_default = true;
    }
  }
  if (value->is_null() && locator != nullptr) found.lines.front().slot = locator->slot(path);
  // An export of a cluster deploys nothing.
  if (!at(object.json, {"metadata", "uid"}).is_null()) found.lines.front().slot = {};
  return found;
}

Lines lines_of(const kubernetes::Object& object, const std::vector<std::string>& path) {
  return locate(object, object.json, path).lines;
}

Lines rule_lines(const kubernetes::Object& object, const Json& part,
                 const std::vector<std::string>& keys, const std::string& meaning) {
  Lines lines = locate(object, part, keys).lines;
  lines.front().slot = {};
  lines.front().meaning = meaning;
  return lines;
}

void add_lines(Lines& lines, const Lines& more) {
  constexpr std::size_t kMaxLines = 3;
  for (const Line& line : more) {
    if (lines.size() < kMaxLines && !std::ranges::contains(lines, line)) lines.push_back(line);
  }
}

}  // namespace chokepoint::import
