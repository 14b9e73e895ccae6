#include "import/repository/overlay_lines.h"

#include <re2/re2.h>

#include <algorithm>
#include <ranges>
#include <set>
#include <sstream>
#include <utility>

#include "import/manifests/variables.h"
#include "import/names/words.h"
#include "import/patch/yaml_edit.h"
#include "import/repository/environment.h"
#include "import/repository/kustomization.h"
#include "import/repository/render.h"

namespace chokepoint::import::repository {
namespace {

bool is_replica_count(const Steps& path) {
  return path.size() == 2 && path[0].key == "spec" && path[1].key == "replicas";
}

bool takes_count_entry(const std::string& kind) {
  return words::is_one_of(kind,
                          {"Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"});
}

// Kustomize reads the fields of a target as regular expressions.
bool matches_target(const Json& pattern, const std::set<std::string>& texts) {
  const std::string written = text(pattern);
  if (written.empty() || texts.contains(written)) return true;
  if (written.find_first_of("*+?|[(.^$") == std::string::npos) return false;
  const RE2 expression(written, RE2::Quiet);
  return std::ranges::any_of(
      texts, [&](const std::string& one) { return RE2::FullMatch(one, expression); });
}

// Such as "app=web,tier notin (a, b),!canary".
bool matches_selector(const Json& selector, const Json& labels) {
  static const RE2 kTerm(
      R"([\s,]*(!?)([\w./-]+)\s*(?:(!=|==?)\s*([\w.-]*)|(in|notin)\s*\(([^)]*)\))?)");
  const std::string written = text(selector);
  re2::StringPiece rest(written);
  for (std::string negation, key, sign, value, verb, list;
       RE2::Consume(&rest, kTerm, &negation, &key, &sign, &value, &verb, &list);) {
    std::erase(list, ' ');
    const bool is_met = labels.contains(key) &&
                        ((sign + verb).empty() ||
                         ("," + value + list + ",").contains("," + text(at(labels, key)) + ","));
    if (is_met == (negation == "!" || sign == "!=" || verb == "notin")) return false;
  }
  return true;
}

// The rest of the path below a JSON pointer; nothing if that leads elsewhere.
std::optional<Steps> below_pointer(const Json& operation, const Steps& path) {
  std::istringstream pointer(text(at(operation, "path")));
  auto step = path.begin();
  std::string key;
  for (std::getline(pointer, key, '/'); std::getline(pointer, key, '/'); ++step) {
    if (step == path.end()) return std::nullopt;
    RE2::GlobalReplace(&key, "~1", "/");
    const bool is_new_item = step->is_item && pointer.eof() && !step->name.empty() &&
                             text(at(operation, {"value", "name"})) == step->name;
    if (key != step->key && !is_new_item) return std::nullopt;
  }
  return Steps(step, path.end());
}

// The line of one entry of a generated ConfigMap or Secret.
Found find_generated(const Json& generator, const Excerpt& written, const Path& folder,
                     const std::string& key, const Json& value) {
  if (Found found = written.find({{"literals"}, {key}}, value); found.is_written) return found;
  for (const Json& entry : at(generator, "files")) {
    const std::string reference = text(entry);  // KEY=PATH or PATH
    const std::size_t equals = reference.find('=');
    const Path file = joined(folder, reference.substr(equals + 1));
    if ((equals == std::string::npos ? file.filename().string() : reference.substr(0, equals)) ==
        key)
      return {{{file.string(), 1}}, true, 1};
  }
  for (const char* list : {"envs", "env"}) {
    for (const Json& entry : at(generator, list)) {
      const Path file = joined(folder, text(entry));
      const auto lines = manifests::lines_of_variables(content_of(file));
      if (lines.contains(key)) return {{{file.string(), lines.at(key), key}}, true};
    }
  }
  return {};
}

}  // namespace

class OverlayLines::ObjectLocator : public Locator {
 public:
  struct Overlay {
    Path folder;
    Excerpt written;
    std::size_t level = 0;
    bool has_counts = false;
    std::string name;  // of the object, before this kustomization changes it
  };

  ObjectLocator(const Record& object, const Record* source, std::vector<Change> changes,
                std::optional<Overlay> overlay)
      : version_(text(at(object.value, "apiVersion"))),
        kind_(kind_of(object)),
        home_{object.file, object.line},
        source_{source == nullptr ? nullptr : source->locator},
        changes_(std::move(changes)),
        overlay_(std::move(overlay)) {}

  Line home() const override { return source_.locator ? source_.locator->home() : home_; }

  Found find(const Steps& path, const Json& value) const override {
    const Change* change = nullptr;
    Found found = find_in_changes(path, value, change);
    if (change == nullptr) found = source_.find(path, value);
    if (found.lines.empty() || found.lines.front().value.empty()) return found;
    Slot& place = found.lines.front().slot;
    if (!is_own(place, change)) place = slot_in_overlay(path, change);
    return found;
  }

  Slot slot(const Steps& path) const override {
    const Change* change = nullptr;
    find_in_changes(path, Json(), change);
    Slot place;
    if (change == nullptr || change->kind == Change::Kind::merge) {
      place = (change == nullptr ? source_ : change->written).slot(path);
    } else if (const std::optional<Steps> rest = below_pointer(change->content, path);
               rest && change->kind == Change::Kind::operation) {
      place = change->written.below({{"value"}}).slot(*rest);
    }
    return is_own(place, change) ? place : slot_in_overlay(path, change);
  }

  Found find_in_changes(const Steps& path, const Json& value, const Change*& last) const {
    for (const Change& change : std::views::reverse(changes_)) {
      Found found = find_in(change, path, value);
      if (!found.is_written) continue;
      last = &change;
      return found;
    }
    return {};
  }

 private:
  static Found find_in(const Change& change, const Steps& path, const Json& value) {
    if (change.kind == Change::Kind::merge) return change.written.find(path, value);
    if (change.kind == Change::Kind::generator) {
      return path.size() == 2 && path[0].key == "data"
                 ? find_generated(change.content, change.written, change.folder, path[1].key, value)
                 : Found();
    }
    Found found;
    if (change.kind == Change::Kind::count) {
      if (is_replica_count(path)) found = change.written.find({{"count"}}, value);
      if (!found.lines.empty()) found.lines.front().meaning = "of replicas";
    } else if (const std::optional<Steps> rest = below_pointer(change.content, path)) {
      found = change.written.below({{"value"}}).find(*rest, value);
      if (rest->empty() && !found.lines.empty() && path.back().key != "value")
        found.lines.front().meaning = "of " + path.back().key;
      found.is_written |= rest->empty();
    }
    return found;
  }

  // Whether an edit there, in this change or else in the resource, concerns no other environment.
  bool is_own(const Slot& place, const Change* change) const {
    return !overlay_ || (change != nullptr && change->level > overlay_->level) ||
           (!place.file.empty() && is_below(real_path(place.file), overlay_->folder));
  }

  // `today` has set the value. A patch of the overlay must apply after it.
  Slot slot_in_overlay(const Steps& path, const Change* today) const {
    if (!overlay_) return {};
    const bool is_counted = is_replica_count(path) && takes_count_entry(kind_);
    for (const Change& change : std::views::reverse(changes_)) {
      if (&change == today || (is_counted && overlay_->has_counts)) break;
      // A patch with a pattern as its target would change other objects too.
      if (change.kind != Change::Kind::merge || change.level != overlay_->level ||
          text(at(change.target, "name")) != overlay_->name) {
        continue;
      }
      const Slot place = change.written.slot(path);
      if (is_own(place, &change)) return place;
    }
    Slot place = overlay_->written.slot({{kNewPatch}});
    if (place.keys.empty() || std::ranges::any_of(path, &Step::is_item)) return {};
    if (is_counted) {
      place.keys = {"replicas", kNamedItem + overlay_->name, "count"};
      return place;
    }
    place.keys = {kNewPatch, version_, kind_, overlay_->name};
    for (const Step& step : path) place.keys.push_back(step.key);
    return place;
  }

  std::string version_;
  std::string kind_;
  Line home_;
  Excerpt source_;
  std::vector<Change> changes_;  // that apply to it
  std::optional<Overlay> overlay_;
};

void OverlayLines::add_kustomization(Tree& tree, const Path& folder, const Json& document,
                                     std::size_t first, const std::vector<std::string>& names) {
  const Path file = kustomization_in(folder);
  if (file.empty()) return;
  const Excerpt written = whole_file(tree.shown(file));
  add_changes(tree, folder, document, written, {.first = first, .end = names.size()});
  if (text(at(document, "kind")) == "Component") return;
  levels_.push_back({.folder = folder,
                     .relative = tree.relative(folder),
                     .written = written,
                     .first = first,
                     .names = {names.begin() + static_cast<std::ptrdiff_t>(first), names.end()},
                     .has_counts = !at(document, "replicas").empty()});
}

void OverlayLines::add_application(Tree& tree, const Path& folder, const Json& additions,
                                   const Excerpt& written, std::size_t resources) {
  add_changes(tree, folder, additions, written, {.end = resources});
}

void OverlayLines::add_changes(Tree& tree, const Path& folder, const Json& document,
                               const Excerpt& written, Change change) {
  change.folder = tree.shown(folder);
  change.level = levels_.size();
  for (const std::string key : {"configMapGenerator", "secretGenerator", "patchesStrategicMerge",
                                "patches", "patchesJson6902", "replicas"}) {
    const Json& entries = at(document, key);
    for (std::size_t i = 0; entries.is_array() && i < entries.size(); ++i) {
      const Excerpt entry = written.below({{key}, item_step(i, entries[i])});
      if (key.starts_with("patches")) {
        add_patch(tree, folder, entries[i], entry, change);
        continue;
      }
      Change& added = changes_.emplace_back(change);
      added.kind = key == "replicas" ? Change::Kind::count : Change::Kind::generator;
      added.written = entry;
      added.target["name"] = at(entries[i], "name");
      if (key == "replicas") continue;
      added.target["kind"] = key == "secretGenerator" ? "Secret" : "ConfigMap";
      added.content = entries[i];
    }
  }
}

void OverlayLines::add_patch(Tree& tree, const Path& folder, const Json& entry,
                             const Excerpt& written, Change change) {
  const std::string path = text(entry.is_object() ? at(entry, "path") : entry);
  const bool is_in_file = !path.empty() && !is_inline(path);
  const Path file = joined(folder, is_in_file ? path : "");
  const std::string content = is_in_file ? content_of(file) : path + text(at(entry, "patch"));
  Excerpt whole = is_in_file ? whole_file(tree.shown(file)) : written;
  if (!is_in_file && entry.is_object()) whole = written.below({{"patch"}});
  change.target = at(entry, "target");
  if (const Json operations = typed_document(content); operations.is_array()) {
    change.kind = Change::Kind::operation;
    for (std::size_t i = 0; i < operations.size(); ++i) {
      if (text(at(operations[i], "op")) == "test") continue;
      change.written = whole.below({item_step(i)});
      change.content = operations[i];
      changes_.push_back(change);
    }
    return;
  }
  const Result<std::vector<Record>> inline_parts = parse_documents(is_in_file ? "" : content);
  const Result<std::vector<Record>>& parts = is_in_file ? tree.documents(file) : inline_parts;
  if (!parts) return;
  for (const Record& part : *parts) {
    Change& added = changes_.emplace_back(change);
    // The documents of one inline text cannot be told apart.
    added.written = is_in_file ? Excerpt{part.locator} : parts->size() == 1 ? whole : Excerpt();
    if (!added.target.is_null()) continue;
    added.target = {
        {"kind", kind_of(part)}, {"name", name_of(part)}, {"namespace", space_of(part)}};
  }
}

std::optional<std::size_t> OverlayLines::overlay_of(std::size_t index) const {
  std::optional<std::size_t> above_base;
  bool is_in_base = false;
  for (std::size_t i = 0; i < levels_.size(); ++i) {
    const Level& level = levels_[i];
    if (index < level.first || index >= level.first + level.names.size()) continue;
    const bool is_shared =
        level.relative.starts_with("..") || words::has_word(level.relative, {"base", "bases"});
    if (!is_shared && environment_of(level.relative).is_clear) return i;
    if (is_in_base && !is_shared && !above_base) above_base = i;
    is_in_base |= is_shared;
  }
  // The user may have named the folder of the overlay, whose resources lie outside it.
  if (!above_base && !levels_.empty() && levels_.back().relative == ".") return levels_.size() - 1;
  return above_base;
}

void OverlayLines::attach(Record& object, const Record* source, std::size_t index) const {
  std::set<std::string> names = {name_of(object)};
  std::set<std::string> spaces = {space_of(object)};
  std::optional<ObjectLocator::Overlay> overlay;
  if (source != nullptr) {
    spaces.insert(space_of(*source));
    for (const Level& level : levels_) {
      if (index >= level.first && index < level.first + level.names.size())
        names.insert(level.names[index - level.first]);
    }
    if (const std::optional<std::size_t> found = overlay_of(index)) {
      const Level& level = levels_[*found];
      overlay = {level.folder, level.written, *found, level.has_counts,
                 level.names[index - level.first]};
    }
  }
  const std::string kind = kind_of(object);
  const auto applies = [&](const Change& change) {
    const Json& target = change.target;
    if (!matches_target(at(target, "kind"), {kind})) return false;
    // The name of a generated object has a hash, and may have a prefix.
    if (source == nullptr)
      return ("-" + name_of(object) + "-").contains("-" + text(at(target, "name")) + "-");
    return index >= change.first && index < change.end && !target.is_null() &&
           (change.kind != Change::Kind::count || takes_count_entry(kind)) &&
           matches_target(at(target, "name"), names) &&
           matches_target(at(target, "namespace"), spaces) &&
           matches_selector(at(target, "labelSelector"),
                            at(object.value, {"metadata", "labels"})) &&
           matches_selector(at(target, "annotationSelector"),
                            at(object.value, {"metadata", "annotations"}));
  };
  std::vector<Change> own;
  std::ranges::copy_if(changes_, std::back_inserter(own), applies);
  if (source == nullptr) {  // of the generators `app` and `app-db`, the longer name is the one
    const auto length = [](const Change& one) { return text(at(one.target, "name")).size(); };
    const std::size_t longest = own.empty() ? 0 : length(std::ranges::max(own, {}, length));
    std::erase_if(own, [&](const Change& one) { return length(one) < longest; });
  }
  const auto locator =
      std::make_shared<ObjectLocator>(object, source, std::move(own), std::move(overlay));
  object.locator = locator;
  const Json& replicas = at(object.value, {"spec", "replicas"});
  if (replicas.is_null()) return;
  const Change* change = nullptr;
  const Lines lines = locator->find_in_changes({{"spec"}, {"replicas"}}, replicas, change).lines;
  if (lines.empty()) return;
  object.file = lines.front().file;
  object.line = lines.front().line;
}

}  // namespace chokepoint::import::repository
