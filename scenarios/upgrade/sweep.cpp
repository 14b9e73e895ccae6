#include "scenarios/upgrade/sweep.h"

#include <algorithm>
#include <cctype>

#include "scenarios/loader/format_version.h"
#include "scenarios/loader/load_sweep.h"
#include "scenarios/loader/spell_out.h"
#include "scenarios/loader/text_file.h"
#include "scenarios/upgrade/scenario/patch.h"
#include "scenarios/upgrade/scenario/scenario.h"
#include "scenarios/upgrade/scenario/sections.h"
#include "scenarios/upgrade/yaml_output.h"

namespace chokepoint::upgrade {
namespace {

// Paths and values, as {set, values}, that turn `base` into each of the designs. Null if there are
// none.
Tree find_axis(const Tree& base, const std::vector<Tree>& designs) {
  std::map<std::string, Tree> leaves;
  for (const Tree& design : designs) leaves.merge(patch_leaves(base, make_patch(base, design)));
  if (leaves.empty()) return nullptr;
  // Descends into a mapping that all designs add, to the values in which they differ.
  if (leaves.size() == 1 && leaves.begin()->second.is_object() &&
      leaves.begin()->second.size() == 1 && base != designs.front() &&
      std::ranges::count(leaves.begin()->first, '.') > 1) {
    Tree axis = find_axis(designs.front(), designs);
    if (!axis.is_null() &&
        axis["set"].front() == leaves.begin()->first + "." + leaves.begin()->second.begin().key())
      return axis;
  }
  Tree axis;
  bool is_uniform = true;
  for (const auto& [path, leaf] : leaves) {
    Tree values;
    for (const Tree& design : designs) {
      const Tree& before = at_path(base, path);
      const Tree& after = at_path(design, path);
      is_uniform &= !before.is_null() || !after.is_null();  // an absent key cannot be removed
      values.push_back(inline_yaml(make_patch(before, after, "." + path)));
    }
    is_uniform &= axis.is_null() || axis["values"] == values;
    axis["set"].push_back(path);
    axis["values"] = values;
  }
  if (is_uniform) return axis;
  std::string path = common_path(leaves);
  if (leaves.size() == 1) path = path.substr(0, path.rfind('.'));
  if (!at_path(base, path).is_object()) return nullptr;
  axis = {{"set", Tree::array({path})}};
  for (const Tree& design : designs) {
    axis["values"].push_back(
        inline_yaml(make_patch(at_path(base, path), at_path(design, path), "." + path)));
  }
  return axis;
}

constexpr std::size_t kMostVariants = 256;

class SweepConverter {
 public:
  SweepConverter(LegacyScenario& scenario, Tree old, Conversion& conversion)
      : scenario_(scenario), old_(std::move(old)), conversion_(conversion) {
    for (const Tree& change : child(old_, "set")) fixed_.push_back(change);
    for (const Tree& variant : child(old_, "variants"))
      variants_.push_back(variant == "base" ? "" : variant.get<std::string>());
    if (variants_.empty()) variants_.emplace_back();
  }

  Tree convert() {
    Tree out;
    copy(old_, out, {"sweep", "scenario", "variants", "runs", "seed", "shard_runs"});
    if (Tree changes = convert_fixed(); !changes.empty()) out["set"] = std::move(changes);
    for (const std::string section : {"vary", "draw"}) {
      for (const auto& [name, axis] : entries(old_, section)) {
        const std::size_t known = conversion_.notes.size();
        is_exact_ = true;
        Tree converted = convert_axis(section + "." + name, axis);
        const std::size_t designs = variants_.size() * child(axis, "values").size();
        if (!is_exact_ && designs > 0 && designs <= kMostVariants && conversion_.errors.empty()) {
          conversion_.notes.resize(known);
          expand_into_variants(std::string(name));
          return convert();
        }
        if (!converted.is_null()) out[section][name] = std::move(converted);
      }
    }
    const Tree first = legacy_design({variants_.front(), fixed_});
    Design design(first, conversion_.notes);
    for (const auto& [name, measure] : entries(old_, "measures")) {
      Tree converted = convert_measure(design, "measures." + name, measure);
      if (!converted.is_null()) out["measures"][name] = std::move(converted);
    }
    return out;
  }

 private:
  void note(const std::string& message) { add_note(conversion_.notes, message); }

  Tree legacy_design(const Selection& selection) {
    const Result<Tree> design = scenario_.design(selection);
    if (!design && conversion_.errors.empty()) conversion_.errors = {design.error()};
    return design ? *design : Tree();
  }

  // Notes what the overrides add to the notes of the scenario.
  Tree converted_design(const Selection& selection) {
    Notes notes;
    convert_design(legacy_design({selection.variant}), notes);
    const std::size_t known = notes.size();
    Tree design = convert_design(legacy_design(selection), notes);
    for (std::size_t i = known; i < notes.size(); ++i) note(notes[i] + " (in some runs)");
    return design;
  }

  // The first result of convert(variant) that is not null. One sweep cannot express several.
  template <class Convert>
  Tree for_all_variants(const std::string& path, Convert convert) {
    Tree first;
    for (const std::string& variant : variants_) {
      const Tree result = convert(variant);
      if (first.is_null()) first = result;
      is_exact_ &= !result.is_null() && result == first;
      if (result.is_null() || result == first) continue;
      note(path + ": variant '" + (variant.empty() ? "base" : variant) + "' needs " +
           inline_yaml(result) + " instead; give it its own sweep");
    }
    return first;
  }

  Tree convert_fixed() {
    return for_all_variants("set", [&](const std::string& variant) {
      const Tree base = converted_design({variant});
      Tree changes;
      for (const auto& [path, value] :
           patch_leaves(base, make_patch(base, converted_design({variant, fixed_})))) {
        changes.push_back(path + "=" + inline_yaml(value));
      }
      return changes;
    });
  }

  Selection point(const std::string& variant, const Tree& paths, const std::string& value) const {
    Selection selection{variant, fixed_};
    for (const Tree& path : paths)
      selection.overrides.push_back(path.get<std::string>() + "=" + value);
    return selection;
  }

  // A variant can change any number of fields, so it expresses what an axis cannot.
  void expand_into_variants(const std::string& name) {
    const Tree& axis = old_["vary"][name];
    std::vector<std::string> expanded;
    for (const std::string& variant : variants_) {
      for (const Tree& item : child(axis, "values")) {
        const auto value = item.get<std::string>();
        std::string label = (variant.empty() ? "" : variant + "-") + name + "-" + value;
        std::ranges::transform(label, label.begin(), [](unsigned char c) {
          return static_cast<char>(std::isalnum(c) != 0 ? std::tolower(c) : '-');
        });
        label.erase(label.find_last_not_of('-') + 1);
        expanded.push_back(scenario_.add_variant(label, point(variant, child(axis, "set"), value)));
      }
    }
    note("vary." + name + ": its values are now variants, because no single path expresses them");
    old_["vary"].erase(name);
    old_["variants"] = variants_ = expanded;
    fixed_.clear();  // the variants contain them
    targets_.clear();
  }

  Tree axis_for(const std::string& variant, const Tree& paths, const Tree& values) {
    std::vector<Tree> designs;
    for (const Tree& value : values)
      designs.push_back(converted_design(point(variant, paths, value)));
    return find_axis(converted_design({variant, fixed_}), designs);
  }

  Tree convert_axis(const std::string& path, const Tree& old) {
    const std::string key = old.contains("values") ? "values" : "one_of";
    const std::string range = text(old, "range");
    const std::size_t dots = range.find("..");
    const bool is_range = dots != std::string::npos;
    const Tree values =
        is_range ? Tree::array({range.substr(0, dots), range.substr(dots + 2)}) : child(old, key);
    Tree axis = for_all_variants(path, [&](const std::string& variant) {
      return axis_for(variant, child(old, "set"), values);
    });
    if (axis.is_null()) {
      note(path + ": dropped; its values change nothing today, or more than one path can express");
      return nullptr;
    }
    for (const Tree& target : axis["set"]) note_overlap(path, target.get<std::string>() + ".");
    Tree out = {{"set", axis["set"]}};
    if (!is_range) {
      out[key] = axis["values"];
      return out;
    }
    Tree ends = {{"from", axis["values"].front()}, {"to", axis["values"].back()}};
    if (text(ends, "from").starts_with('{') || text(ends, "to").starts_with('{')) {
      note(path + ": now draws only the two ends of its range, because it changes several fields");
      out["one_of"] = axis["values"];
      return out;
    }
    if (axis["values"] != values)
      note(path +
           ": the ends of its range are converted; the distribution between them may differ");
    if (number(ends, "from") > number(ends, "to")) ends["from"].swap(ends["to"]);
    out["range"] = shorten(ends);
    return out;
  }

  void note_overlap(const std::string& path, const std::string& target) {
    for (const auto& [other_target, other] : targets_) {
      if (other == path || !(target.starts_with(other_target) || other_target.starts_with(target)))
        continue;
      is_exact_ = false;
      note(path + ": may now overwrite the same field as " + other + "; check their combinations");
    }
    targets_[target] = path;
  }

  LegacyScenario& scenario_;
  Tree old_;
  Conversion& conversion_;
  bool is_exact_ = true;  // whether paths can express the current axis
  std::vector<std::string> variants_;
  std::vector<std::string> fixed_;              // the changes for all runs
  std::map<std::string, std::string> targets_;  // axes by the paths that they set
};

}  // namespace

Conversion convert_sweep(const NodePtr& root, const Request& request) {
  if (find_legacy_key(*root) == nullptr && load_sweep(request.input).errors.empty())
    return {.is_current = true};
  Problems problems;
  const NodePtr sweep = spelt_out(root, legacy_type("Sweep"));
  check_legacy(sweep, legacy_type("Sweep"), problems);
  if (!problems.empty()) return {.errors = problems.take()};
  std::filesystem::path path = request.scenario;
  if (path.empty()) path = request.input.parent_path() / sweep->find("scenario")->value->text;
  const Result<std::string> scenario_text = read_text_file(path);
  if (!scenario_text || load_scenario_text(*scenario_text, path).errors.empty()) {
    return {.errors = {{.message = path.string() + ": " +
                                   (scenario_text ? "not a scenario of 0.1"
                                                  : scenario_text.error().message),
                        .hint = "name the sweep's original scenario with --scenario"}}};
  }
  LegacyScenario scenario(*scenario_text, path);
  if (!scenario.errors().empty()) return {.errors = scenario.errors()};
  Conversion own;
  Tree out =
      SweepConverter(scenario, normalize(*sweep, legacy_type("Sweep"), scenario.renames()), own)
          .convert();
  if (!own.errors.empty()) return own;
  const auto scenario_output =
      std::filesystem::path(request.output).replace_extension(".scenario.yaml");
  out["scenario"] = scenario_output.filename().string();
  Conversion conversion = scenario.convert(scenario_output);
  conversion.files[request.output.filename()] = document_yaml(out, *root, own.notes);
  conversion.notes.insert(conversion.notes.end(), own.notes.begin(), own.notes.end());
  return conversion;
}

}  // namespace chokepoint::upgrade
