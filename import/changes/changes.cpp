#include "import/changes/changes.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <tuple>
#include <utility>

#include "base/secrets.h"
#include "import/changes/breakage.h"
#include "import/changes/listing.h"
#include "import/changes/locations.h"
#include "import/changes/protected_parts.h"
#include "import/changes/templates.h"
#include "import/cloud/pattern.h"
#include "import/paths.h"
#include "scenarios/model/protection_rules.h"

namespace chokepoint::import::changes {
namespace {

std::string attribute_of(const Edit& edit) {
  constexpr std::size_t kLongestStep = 80;
  std::string path;
  for (const std::string& step : edit.difference.steps) {
    const bool is_element = step.starts_with('[');
    const std::string name = is_element ? step.substr(1, step.size() - 2) : step;
    const auto hides = [&](const Declaration* one) {
      return one != nullptr && one->private_names.contains(name);
    };
    const bool is_hidden = hides(edit.before) || hides(edit.after) || step.size() > kLongestStep ||
                           name.find_first_of({kOpenBegin, '@', '='}) != std::string::npos ||
                           !find_secrets(name).empty();
    path += (is_element || path.empty() ? "" : ".") + (!is_hidden   ? step
                                                       : is_element ? "[*]"
                                                                    : "*");
  }
  // The list itself remains.
  const Difference& one = edit.difference;
  const bool is_element = !one.place.empty() && (one.before == nullptr || one.after == nullptr) &&
                          (one.place.back() == "-" || cloud::is_digits(one.place.back()));
  return is_element && !path.ends_with(']') && edit.owner().form != Form::terraform ? path + "[*]"
                                                                                    : path;
}

v1::ChangeAction action_of(const Edit& edit) {
  if (edit.difference.before == nullptr) return v1::CHANGE_ACTION_ADDED;
  return edit.difference.after == nullptr ? v1::CHANGE_ACTION_REMOVED : v1::CHANGE_ACTION_CHANGED;
}

// A list that only grows takes nothing away.
bool takes_access_away(const Edit& edit) {
  const Difference& one = edit.difference;
  if (one.before == nullptr || !grants_access(edit.owner(), one)) return false;
  if (one.after == nullptr || !one.before->is_array() || !one.after->is_array()) return true;
  return std::ranges::any_of(*one.before, [&](const Json& element) {
    return std::find(one.after->begin(), one.after->end(), element) == one.after->end();
  });
}

// "replicas 4 → 1, zones 3 → 1"
std::string protections_text(const v1::SourceChange& change) {
  std::vector<std::string> parts;
  for (const v1::ProtectionChange& one : change.protections()) {
    const std::string part = protection_text(one);
    if (!std::ranges::contains(parts, part)) parts.push_back(part);
  }
  return abridged(parts);
}

class Classifier {
 public:
  Classifier(const Revision& before, const Revision& after, Extent extent)
      : extent_(extent), pair_(before, after), locator_(before, after, matching_) {}

  std::vector<v1::SourceChange> classify() {
    std::vector<v1::SourceChange> all = broken_references(pair_);
    if (matching_.edits().empty()) return all;
    group_edits();
    for (const Declaration& one : after_.declarations) scopes_.insert(one.scope);
    ModelTrials trials(before_, after_, matching_.ids());
    const Parts new_parts(after_.inputs);
    add_protections(new_parts, trials);
    for (const bool are_irrelevant : {false, true}) {
      for (Change* change : in_trial_order(changes_)) {
        if (change->is_irrelevant == are_irrelevant) judge(*change, trials);
      }
    }
    absorb_into_arguments();
    add_named_settings(pair_, new_parts, changes_);
    for (Change& change : changes_) {
      if (!change.is_absorbed) settle_class(change);
    }
    absorb_companions();
    absorb_templates();
    const std::size_t broken = all.size();
    for (Change& change : changes_) {
      const auto is_same = [&](v1::SourceChange& one) { return merges_into(change, one); };
      if (change.is_absorbed || std::ranges::any_of(std::span(all).first(broken), is_same))
        continue;
      change.effect.components.erase("");
      change.result.mutable_components()->Assign(change.effect.components.begin(),
                                                 change.effect.components.end());
      change.result.mutable_fields()->Assign(change.effect.fields.begin(),
                                             change.effect.fields.end());
      all.push_back(std::move(change.result));
    }
    return all;
  }

 private:
  // The edit that breaks a reference is shown only once, at its own line.
  static bool merges_into(const Change& change, v1::SourceChange& broken) {
    const v1::SourceChange& own = change.result;
    const std::string& attribute = own.attribute();
    if (own.location().resource() != broken.location().resource()) return false;
    const bool is_same =
        broken.attribute().empty() ? attribute.empty() : attribute.contains(broken.attribute());
    if (!is_same) return false;
    *broken.mutable_location() = own.location();
    for (const std::string& name : change.effect.components) broken.add_components(name);
    return true;
  }

  const Declaration* maker(const Edit& edit, const std::string& key) const {
    const std::string& scope = edit.owner().scope;
    return edit.after != nullptr ? matching_.find_new(key, scope) : matching_.find_old(key, scope);
  }

  // The outermost module that is added or removed together with the declaration, or itself.
  const Declaration& whole_of(const Edit& edit) const {
    if (edit.before != nullptr && edit.after != nullptr) return edit.owner();
    for (const std::string& key : edit.owner().made_by) {
      const Declaration* module = maker(edit, key);
      if (module != nullptr && (edit.after != nullptr ? matching_.is_added(*module)
                                                      : matching_.successor(*module) == nullptr))
        return *module;
    }
    return edit.owner();
  }

  void group_edits() {
    std::set<std::string> old_blocks;
    std::set<std::string> new_blocks;
    for (const Declaration& one : before_.declarations) old_blocks.insert(block_of(one));
    for (const Declaration& one : after_.declarations) new_blocks.insert(block_of(one));
    std::map<std::tuple<std::string, std::string, std::string, int>, std::size_t> positions;
    for (const Edit& edit : matching_.edits()) {
      const Declaration& whole = whole_of(edit);
      const bool is_whole = edit.before == nullptr || edit.after == nullptr;
      // A local module is no more than its resources.
      if (is_whole && edit.owner().form == Form::module && !edit.owner().is_opaque) continue;
      const auto [entry, is_new] = positions.try_emplace(
          {block_of(whole), whole.scope, attribute_of(edit), action_of(edit)}, changes_.size());
      if (is_new) changes_.push_back({.is_irrelevant = true});
      Change& change = changes_[entry->second];
      change.edits.push_back(edit);
      change.is_irrelevant &= is_irrelevant(edit.owner(), edit.difference);
      v1::SourceChange& result = change.result;
      result.set_takes_away(result.takes_away() || takes_access_away(edit));
      if (!is_new) {
        if (&whole != &whole_of(change.edits.front()))
          result.mutable_location()->set_resource(block_of(whole));
        continue;
      }
      result.set_action(action_of(edit));
      result.set_attribute(attribute_of(edit));
      *result.mutable_location() = locator_.locate_edit(edit, whole);
      if (is_whole && whole.form != Form::kubernetes &&
          (edit.after == nullptr ? new_blocks : old_blocks).contains(block_of(whole)))
        result.set_attribute("instances");
    }
  }

  static std::string block_of(const Declaration& one) {
    return one.form == Form::unread ? one.label : cloud::without_keys(one.label);
  }

  // Terraform deletes only what a root that is still applied has lost. A module that is not on disk
  // may still have it.
  bool deletes_store(const Edit& edit) const {
    if (edit.after != nullptr || !keeps_data(*edit.before)) return false;
    const Declaration& old = *edit.before;
    const auto is_opaque = [&](const std::string& key) {
      const Declaration* module = matching_.find_new(key, old.scope);
      return module != nullptr && module->is_opaque;
    };
    return scopes_.contains(old.scope) && !is_released(old, after_) &&
           std::ranges::none_of(old.made_by, is_opaque) &&
           before_.encrypted.size() == after_.encrypted.size();
  }

  void judge(Change& change, ModelTrials& trials) {
    // Its protections decide about such a change. A trial only adds the names of its fields.
    constexpr int kMostProtectionTrials = 10;
    v1::SourceChange& result = change.result;
    const bool needs_trial =
        extent_ == Extent::all && trials.do_models_differ() &&
        std::ranges::any_of(change.edits, &Edit::is_drafted) &&
        (result.protections().empty() || protection_trials_++ < kMostProtectionTrials);
    const bool is_cut_off = needs_trial && !trials.has_budget();
    if (needs_trial && !is_cut_off) {
      Effect tried = trials.effect_of(change.edits);
      tried.components.merge(change.effect.components);
      change.effect = std::move(tried);
    }
    const Effect& effect = change.effect;
    result.set_change_class(!effect.fields.empty() ? v1::CHANGE_CLASS_JUDGED
                            : change.is_irrelevant ? v1::CHANGE_CLASS_IRRELEVANT
                                                   : v1::CHANGE_CLASS_NOT_JUDGED);
    if (result.change_class() == v1::CHANGE_CLASS_IRRELEVANT) return result.clear_takes_away();
    result.set_text(is_cut_off ? "there are too many changes to try each alone"
                               : change.edits.front().owner().reason);
    result.set_removes(effect.removes || change.edits.front().after == nullptr);
    // The model does not know all that a rule or a route lets pass.
    if (effect.removes || result.takes_away()) result.set_change_class(v1::CHANGE_CLASS_NOT_JUDGED);
    for (const Edit& edit : change.edits) {
      if (edit.after != nullptr && replaces_store(*edit.after, edit.difference)) {
        result.set_change_class(v1::CHANGE_CLASS_BROKEN);
        result.set_is_worse(true);
        return result.set_text("Terraform replaces this store with an empty one");
      }
      if (deletes_store(edit)) {
        result.set_change_class(v1::CHANGE_CLASS_BROKEN);
        result.set_is_worse(true);
        return result.set_text(
            "Terraform deletes a store with its data; to keep it, add a moved or removed block");
      }
    }
  }

  // The parts come first, because the model knows most about them. Then the tables fill the gaps.
  void add_protections(const Parts& new_parts, const ModelTrials& trials) {
    std::unique_ptr<Parts> old_parts;
    within_border(before_, [&] { old_parts = std::make_unique<Parts>(before_.inputs); });
    add_part_changes(pair_, *old_parts, new_parts, trials, changes_);
    ProtectedParts settings(pair_, new_parts);
    for (Change& change : changes_) settings.add_to(change);
    add_removals(pair_, *old_parts, changes_);
  }

  void settle_class(Change& change) {
    v1::SourceChange& result = change.result;
    if (result.change_class() == v1::CHANGE_CLASS_BROKEN) return result.clear_protections();
    if (change.adds_single_copy && result.change_class() == v1::CHANGE_CLASS_JUDGED) {
      result.set_change_class(v1::CHANGE_CLASS_NOT_JUDGED);
      result.set_text("the new part has one copy");
    }
    if (change.removes_part) result.set_change_class(v1::CHANGE_CLASS_NOT_JUDGED);
    const bool is_worse =
        std::ranges::any_of(result.protections(), &v1::ProtectionChange::is_worse);
    if (result.protections().empty()) return;
    if (!is_worse && (result.removes() || result.takes_away()))
      return result.set_change_class(v1::CHANGE_CLASS_NOT_JUDGED);
    result.set_change_class(v1::CHANGE_CLASS_JUDGED);
    result.set_is_worse(is_worse);
    result.set_text(protections_text(result));
    if (is_worse) locator_.move_to_changed_line(change);
  }

  // Whether the argument of a module has the name or the values of what it has made.
  static bool resembles(const Change& argument, const Change& made, bool compares_values) {
    const Difference& one = argument.edits.front().difference;
    const Difference& other = made.edits.front().difference;
    if (one.steps.empty() || other.steps.empty()) return false;
    const auto same = [](const Json* a, const Json* b) {
      return a != nullptr && b != nullptr && a->is_primitive() && text(*a) == text(*b);
    };
    return compares_values ? same(one.before, other.before) && same(one.after, other.after)
                           : one.steps.back() == other.steps.back();
  }

  static void absorb(Change& made, Change& argument) {
    const auto weight = [](const v1::SourceChange& one) {
      return std::tuple(one.change_class() == v1::CHANGE_CLASS_BROKEN, one.is_worse(),
                        !one.text().empty(), one.change_class() == v1::CHANGE_CLASS_JUDGED);
    };
    v1::SourceChange& result = argument.result;
    if (weight(made.result) > weight(result)) {
      result.set_change_class(made.result.change_class());
      result.set_is_worse(made.result.is_worse());
      result.set_text(made.result.text());
    }
    result.set_takes_away(result.takes_away() || made.result.takes_away());
    if (made.result.change_class() == v1::CHANGE_CLASS_JUDGED && made.edits[0].after != nullptr &&
        made.edits[0].owner().form == Form::kubernetes && made.result.location().line() > 0) {
      result.mutable_location()->set_file(made.result.location().file());
      result.mutable_location()->set_line(made.result.location().line());
    }
    result.set_removes(result.removes() || made.result.removes());
    result.mutable_protections()->MergeFrom(made.result.protections());
    result.mutable_location()->mutable_lines()->MergeFrom(made.result.location().lines());
    argument.effect.components.merge(made.effect.components);
    argument.effect.fields.merge(made.effect.fields);
    made.is_absorbed = true;
  }

  // An entry that fails stands for all its lines, and for the variable that is set at its own.
  void absorb_companions() {
    std::set<std::pair<std::string, std::uint32_t>> failing;
    for (const Change& change : changes_) {
      if (change.result.is_worse() && !change.is_absorbed)
        failing.emplace(change.result.location().file(), change.result.location().line());
    }
    for (Change& change : changes_) {
      const v1::Origin& place = change.result.location();
      const bool is_variable = change.edits.front().owner().form == Form::setting &&
                               failing.contains({place.file(), place.line()});
      change.is_absorbed |= !change.result.is_worse() && (change.is_companion || is_variable);
    }
  }

  // The objects that a template renders show its edits. Only the others are listed themselves.
  void absorb_templates() {
    for (Change& change : changes_) {
      const Edit& edit = change.edits.front();
      if (edit.owner().type != kTemplatesType) continue;
      const std::optional<Origin> place =
          edit.before == nullptr || edit.after == nullptr
              ? std::nullopt
              : unrendered_edit(edit, matching_.edits(), before_, after_);
      change.is_absorbed = !place;
      if (!place) continue;
      change.result.mutable_location()->set_file(place->file);
      change.result.mutable_location()->set_line(place->line);
      change.result.mutable_location()->set_resource(
          std::filesystem::path(place->file).filename().string());
    }
  }

  // The user wrote the argument of a module or chart, and not what that makes of it.
  void absorb_into_arguments() {
    std::map<std::string, std::vector<Change*>> arguments;  // by the key of the module
    for (Change& change : changes_) {
      for (const Edit& edit : change.edits) {
        if (!edit.owner().is_opaque || change.is_irrelevant || edit.difference.steps.empty() ||
            cloud::matches("source|version|repository", edit.difference.field))
          continue;
        auto& list = arguments[edit.owner().key];
        if (list.empty() || list.back() != &change) list.push_back(&change);
      }
    }
    for (Change& made : changes_) {
      if (made.result.change_class() == v1::CHANGE_CLASS_IRRELEVANT) continue;
      for (const std::string& key : made.edits.front().owner().made_by) {
        std::vector<Change*> causes = arguments[key];
        for (const bool compares_values : {false, true}) {
          if (causes.size() == 1) break;
          causes = arguments[key];
          std::erase_if(causes,
                        [&](const Change* one) { return !resembles(*one, made, compares_values); });
        }
        if (causes.size() == 1 && !made.is_absorbed) absorb(made, *causes.front());
      }
    }
  }

  Extent extent_;
  int protection_trials_ = 0;
  const RevisionPair pair_;
  const Revision& before_ = pair_.before;
  const Revision& after_ = pair_.after;
  const Matching& matching_ = pair_.matching;
  EditLocator locator_;
  std::set<std::string> scopes_;  // of the new revision
  std::vector<Change> changes_;
};

}  // namespace

std::vector<v1::SourceChange> changes_between(const Revision& before, const Revision& after,
                                              Extent extent) {
  std::vector<v1::SourceChange> broken = broken_files(before, after);
  // What such files made is missing, so the other differences would be false. But an accepted file
  // must not let them pass unseen.
  const auto is_accepted = [&](const v1::SourceChange& change) {
    return std::ranges::any_of(after.accepted, [&](const v1::Acceptance& one) {
      return one.location().file() == change.location().file();
    });
  };
  if (!std::ranges::all_of(broken, is_accepted)) {
    for (v1::SourceChange& one : broken) *one.mutable_text() += kListsNoMore;
    return broken;
  }
  std::vector<v1::SourceChange> changes;
  // The lines of manifests are read only now.
  within_border(after, [&] { changes = Classifier(before, after, extent).classify(); });
  add_repairs(before, after, changes);
  for (const v1::SourceChange& file : broken) {
    std::erase_if(changes,
                  [&](const auto& one) { return one.location().file() == file.location().file(); });
  }
  changes.insert(changes.begin(), broken.begin(), broken.end());
  return changes;
}

}  // namespace chokepoint::import::changes
