// Comments move above their entries, and YAML aliases are written out. Each change of meaning gets
// a note. Without one, outages of a converted scenario can still differ from those of 0.1:
// - Rebuilt replicas need their `startup`, and requests fail during the grace of a gate.
// - An outage begins when half of the requests fail, and lasts until 60 % succeed. Version 0.1
//   judged requests only at intervals.
// - Bad versions and failed health checks are drawn differently.
#include "scenarios/upgrade/scenario/scenario.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "scenarios/loader/merge.h"
#include "scenarios/loader/spell_out.h"
#include "scenarios/upgrade/scenario/design.h"
#include "scenarios/upgrade/scenario/patch.h"
#include "scenarios/upgrade/yaml_output.h"

namespace chokepoint::upgrade {
namespace {

NodePtr merge_legacy(const NodePtr& base, const NodePtr& patch, Problems& problems) {
  if (patch == nullptr || patch->kind == Node::Kind::null) return base;
  const auto* type = legacy_type("Scenario");
  return merge(base, spelt_out(patch, type), type, problems);
}

// {a: {b: value}} for a.b=value.
NodePtr parse_override(const Source& change, Problems& problems) {
  const Position at{&change};
  std::string_view path = change.text().substr(0, change.text().find('='));
  if (path == change.text() || std::ranges::count(path, '.') > kMaxDepth) {
    problems.add({at, "expected path=value"});
    return nullptr;
  }
  NodePtr node = parse_document(change, problems, path.size() + 1);
  while (node != nullptr && !path.empty()) {
    const std::size_t dot = path.rfind('.');
    const bool is_first = dot == std::string_view::npos;
    node = map_node(at, {{std::string(is_first ? path : path.substr(dot + 1)), at, node}});
    path = path.substr(0, is_first ? 0 : dot);
  }
  return node;
}

}  // namespace

LegacyScenario::LegacyScenario(std::string_view text, const std::string& name)
    : source_(name, text, 0) {
  Problems problems;
  root_ = parse_document(source_, problems);
  if (root_ != nullptr) {
    variants_ = {""};
    designs_ = {spelt_out(without(*root_, "variants"), legacy_type("Scenario"))};
    if (const Entry* variants = root_->find("variants")) {
      if (!variants->value->items.empty() || !variants->value->text.empty()) {
        problems.add({variants->at, "variants: expected a mapping of names"});
      }
      for (const Entry& variant : variants->value->entries) {
        variants_.push_back(variant.key);
        designs_.push_back(merge_legacy(designs_.front(), variant.value, problems));
      }
    }
  }
  for (const NodePtr& merged : designs_) check_legacy(merged, legacy_type("Scenario"), problems);
  errors_ = problems.take();
  renames_ = find_renames(designs_, rename_notes_);
}

Result<NodePtr> LegacyScenario::select(const Selection& selection,
                                       std::deque<Source>& changes) const {
  if (!errors_.empty()) return errors_.front();
  const auto found = std::ranges::find(variants_, selection.variant);
  if (found == variants_.end()) {
    return Error{.message =
                     fmt::format("{} has no variant '{}'", source_.name(), selection.variant)};
  }
  NodePtr node = designs_[static_cast<std::size_t>(found - variants_.begin())];
  Problems problems;
  for (const std::string& change : selection.overrides) {
    node = merge_legacy(node, parse_override(changes.emplace_back("set", change, 1), problems),
                        problems);
  }
  if (!changes.empty()) check_legacy(node, legacy_type("Scenario"), problems);
  if (!problems.empty()) return problems.take().front();
  return node;
}

Result<Tree> LegacyScenario::design(const Selection& selection) const {
  std::deque<Source> changes;
  const Result<NodePtr> node = select(selection, changes);
  if (!node) return node.error();
  return normalize(**node, legacy_type("Scenario"), renames_);
}

std::string LegacyScenario::add_variant(std::string name, const Selection& selection) {
  while (std::ranges::find(variants_, name) != variants_.end()) name += "-2";
  designs_.push_back(*select(selection, changes_));
  return variants_.emplace_back(std::move(name));
}

std::string LegacyScenario::convert_override(const std::string& variant, const Tree& converted,
                                             const std::string& change) const {
  const Result<Tree> changed = design({variant, {change}});
  if (!changed) return "";
  Notes ignored;
  const Tree patch = make_patch(converted, convert_design(*changed, ignored));
  const std::string path = common_path(patch_leaves(converted, patch));
  return path.empty() ? "" : path + "=" + inline_yaml(at_path(patch, path));
}

Tree LegacyScenario::convert_variant(const std::string& variant, Notes& notes) const {
  const Tree converted = convert_design(*design({variant}), notes);
  Tree out = converted;
  for (const auto& [name, expectation] : entries(converted, "expect")) {
    Tree& target = out["expect"][name];
    target.erase("falsified_by");
    for (const Tree& item : child(expectation, "falsified_by")) {
      const auto old = item.get<std::string>();
      if (const std::string change = convert_override(variant, converted, old); !change.empty()) {
        target["falsified_by"].push_back(change);
      } else {
        add_note(notes,
                 fmt::format("expect.{}.falsified_by: dropped '{}'; no single change replaces it",
                             name, old));
      }
    }
  }
  return out;
}

Conversion LegacyScenario::convert(const std::filesystem::path& output) const {
  if (!errors_.empty()) return {.errors = errors_};
  Notes notes = rename_notes_;
  const Tree base = convert_variant("", notes);
  Tree out = shorten(base);
  std::map<std::string, std::vector<std::string>> variants_by_note;
  for (std::size_t i = 1; i < variants_.size(); ++i) {
    Notes own = notes;
    out["variants"][variants_[i]] = make_patch(base, convert_variant(variants_[i], own));
    for (std::size_t n = notes.size(); n < own.size(); ++n)
      variants_by_note[own[n]].push_back(variants_[i]);
  }
  for (const auto& [note, names] : variants_by_note) {
    notes.push_back(fmt::format("{} (in variant {})", note, fmt::join(names, ", ")));
  }
  const std::string yaml = document_yaml(out, *root_, notes);
  return {.files = {{output.filename().string(), yaml}},
          .notes = notes,
          .remaining = load_scenario_text(yaml, output).errors};
}

}  // namespace chokepoint::upgrade
