// Compares each part with itself in the other revision, and finds the change that explains each
// difference: one at a deciding line, or else one without which the difference is gone.
#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <ranges>
#include <tuple>
#include <utility>

#include "import/changes/change.h"
#include "import/changes/settings.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::changes {
namespace {

using Changes = std::vector<Change*>;

// A trial surveys all parts once.
constexpr std::size_t kMostPartTrials = 60;

struct PartDifference {
  const Part& before;
  const Part& after;
  const std::string& name;
  const Level& old = before.protections.at(name);
  const Level& now = after.protections.at(name);
};

bool fails(const PartDifference& one) {
  const bool has_copies = one.after.copies() > 1;
  return (has_copies || !one.now.needs_copies) &&
         protections::is_worse(one.name, one.old.value, one.now.value, has_copies);
}

bool fails_only_by_removal(const std::string& name) {
  return protections::rule_of(name).fails == protections::Fails::by_removal;
}

// A minimum usually changes together with the replicas. One entry then tells both.
bool repeats_replicas(const PartDifference& one) {
  const std::string name = kReplicas;
  if (one.name != kMinimum || !one.before.protections.contains(name) ||
      !one.after.protections.contains(name))
    return false;
  const PartDifference replicas{one.before, one.after, name};
  return fails(one) ? fails(replicas) : replicas.old.value != replicas.now.value;
}

bool has_worse_protection(const Change& change) {
  return std::ranges::any_of(change.result.protections(), &v1::ProtectionChange::is_worse);
}

class PartJudge {
 public:
  PartJudge(const RevisionPair& pair, const Parts& old_parts, const Parts& new_parts,
            const ModelTrials& trials, std::vector<Change>& changes)
      : pair_(pair), old_parts_(old_parts), new_parts_(new_parts), trials_(trials) {
    for (const Declaration& one : pair.before.declarations) {
      old_declarations_.try_emplace(origin_key(one.origin), &one);
      old_lines_.try_emplace({one.origin.file, one.origin.line}, &one);
    }
    for (const Declaration& one : pair.after.declarations)
      new_declarations_.try_emplace(origin_key(one.origin), &one);
    for (Change* change : in_trial_order(changes)) index(*change);
  }

  void judge() {
    match_parts();
    // A summary, or a lost target, is news only if no part explains it.
    for (const bool is_late : {false, true}) {
      for (const auto& [old, now] : matched_) {
        for (const auto& [name, level] : now->protections) {
          const bool follows_others = now->is_summary || fails_only_by_removal(name);
          if (follows_others == is_late && old->protections.contains(name) &&
              old->protections.at(name).value != level.value)
            explain({*old, *now, name}, is_late);
        }
      }
    }
    for (const auto& [old, now] : matched_) add_lost_providers(*old, *now);
    for (const Part* old : removed_) add_removed(*old);
    for (const Part* now : added_) add_new(*now);
  }

 private:
  void index(Change& change) {
    if (change.is_irrelevant || std::ranges::none_of(change.edits, &Edit::is_drafted)) return;
    const v1::Origin& place = change.result.location();
    by_line_[{place.file(), place.line()}].push_back(&change);
    const Edit& first = change.edits.front();
    by_folder_[pair_.folder_of(first.owner().origin.file, first.after == nullptr)].push_back(
        &change);
    all_.push_back(&change);
    for (const Edit& edit : change.edits) {
      Changes& own = (edit.after == nullptr ? removals_ : edits_)[origin_key(edit.owner().origin)];
      if (own.empty() || own.back() != &change) own.push_back(&change);
    }
  }

  const Part* successor_of(const Part& old) const {
    for (const std::string& member : old.members) {
      const auto declaration = old_declarations_.find(member);
      if (declaration == old_declarations_.end()) continue;
      const Declaration* now = pair_.matching.successor(*declaration->second);
      if (const Part* part = now ? new_parts_.find(origin_key(now->origin), old.facet) : nullptr)
        return part;
    }
    return nullptr;
  }

  void match_parts() {
    std::set<const Part*> taken;
    for (const Part& old : old_parts_.all()) {
      if (const Part* now = successor_of(old)) {
        if (taken.insert(now).second) matched_.emplace_back(&old, now);
      } else {
        removed_.push_back(&old);
      }
    }
    for (const Part& now : new_parts_.all()) {
      if (!taken.contains(&now)) added_.push_back(&now);
    }
    // A Deployment becomes a StatefulSet of the same name, or a resource gets another name.
    join_by([](const Part& one) { return one.origin.resource; });
    join_by([](const Part& one) {
      return one.origin.type + " " + std::filesystem::path(one.origin.file).filename().string();
    });
  }

  // Both have names or images, and share none.
  bool are_strangers(const Part& old, const Part& now) const {
    const auto identities = [](const auto& declarations, const Part& part) {
      const auto found = declarations.find(origin_key(part.origin));
      return found == declarations.end() ? std::set<std::string>() : identities_of(*found->second);
    };
    const std::set<std::string> before = identities(old_declarations_, old);
    const std::set<std::string> after = identities(new_declarations_, now);
    return !before.empty() && !after.empty() &&
           std::ranges::find_first_of(before, after) == before.end();
  }

  // Joins a removed and an added part if no other of their folder has their key.
  void join_by(std::string (*key_of_part)(const Part&)) {
    using Key = std::tuple<std::string, std::string, std::string, bool>;
    std::map<Key, std::pair<std::vector<const Part*>, std::vector<const Part*>>> groups;
    const auto group_of = [&](const Part& one, bool is_old) -> auto& {
      return groups[{pair_.folder_of(one.origin.file, is_old), key_of_part(one), one.facet,
                     one.is_store}];
    };
    for (const Part* old : removed_) group_of(*old, true).first.push_back(old);
    for (const Part* now : added_) group_of(*now, false).second.push_back(now);
    std::set<const Part*> joined;
    for (const auto& [key, sides] : groups) {
      if (sides.first.size() != 1 || sides.second.size() != 1 ||
          are_strangers(*sides.first[0], *sides.second[0]))
        continue;
      matched_.emplace_back(sides.first[0], sides.second[0]);
      joined.insert({sides.first[0], sides.second[0]});
      replacements_.insert(sides.second[0]);
    }
    for (auto* parts : {&removed_, &added_})
      std::erase_if(*parts, [&](const Part* one) { return joined.contains(one); });
  }

  static void append(const std::map<std::string, Changes>& index, const Part& part, Changes& to) {
    for (const std::string& member : part.members) {
      if (const auto found = index.find(member); found != index.end())
        std::ranges::copy(found->second, std::back_inserter(to));
    }
  }

  Changes own_changes(const PartDifference& one) const {
    Changes own;
    append(edits_, one.after, own);
    append(removals_, one.before, own);
    return own;
  }

  // One for each deciding line that has changed.
  Changes at_deciding_lines(const PartDifference& one, const Changes& own) const {
    Changes found;
    for (const Line& line : one.now.lines) {
      const auto here = by_line_.find({line.file, line.line});
      if (line.setting.empty() || line.is_default || here == by_line_.end()) continue;
      const auto fit = [&](const Change* change) {
        return std::pair(change->result.attribute().ends_with(line.setting),
                         change->edits.front().owner().origin.file == one.after.origin.file);
      };
      Changes candidates;
      std::ranges::copy_if(own, std::back_inserter(candidates), [&](const Change* change) {
        const v1::Origin& place = change->result.location();
        return place.line() == line.line && place.file() == line.file;
      });
      Change* best = std::ranges::max(candidates.empty() ? here->second : candidates, {}, fit);
      if (!std::ranges::contains(found, best)) found.push_back(best);
    }
    return found;
  }

  // Nothing once the limit of trials is reached.
  std::optional<bool> causes(const Change& change, const PartDifference& one) {
    auto trial = trials_done_.find(&change);
    if (trial == trials_done_.end()) {
      if (trials_done_.size() == kMostPartTrials) return std::nullopt;
      trial = trials_done_.try_emplace(&change, trials_.inputs_without(change.edits)).first;
    }
    const bool is_removal = change.edits.front().after == nullptr;
    const Part& side = is_removal ? one.before : one.after;
    for (const std::string& member : side.members) {
      const Part* part = trial->second.find(member, side.facet);
      if (part == nullptr) continue;
      const auto level = part->protections.find(one.name);
      if (level == part->protections.end()) return false;
      return is_removal ? level->second.value < one.old.value : level->second.value > one.now.value;
    }
    return false;
  }

  // The removal of what had a deciding line, such as an autoscaler; may be null.
  Change* removal_at_old_lines(const PartDifference& one) const {
    for (const Line& line : one.old.lines) {
      auto found = old_lines_.upper_bound({line.file, line.line});
      if (found == old_lines_.begin() || (--found)->first.first != line.file) continue;
      const auto removal = removals_.find(origin_key(found->second->origin));
      if (removal != removals_.end()) return removal->second.front();
    }
    return nullptr;
  }

  // The nearest changes get a trial first. If none explains it alone, its own ones do together.
  Change* cause_by_trial(const PartDifference& one, const Changes& own) {
    if (Change* removal = removal_at_old_lines(one); removal && causes(*removal, one) != false)
      return removal;
    const Changes& near = by_folder_[pair_.folder_of(one.after.origin.file, false)];
    for (const Changes* candidates : std::initializer_list<const Changes*>{&own, &near, &all_}) {
      for (Change* change : *candidates) {
        const std::optional<bool> is_cause = causes(*change, one);
        if (is_cause == true) return change;
        // What fails must not pass for lack of trials.
        if (!is_cause) return own.empty() ? change : own.front();
      }
    }
    return own.empty() ? nullptr : own.front();
  }

  // A lower maximum does no harm by itself, but the old minimum needs the old maximum.
  void add_maxima(Changes& deciding) const {
    const Edit& lead = deciding.front()->edits.front();
    const auto own = edits_.find(origin_key(lead.owner().origin));
    if (own == edits_.end()) return;
    for (Change* change : own->second) {
      if (cloud::matches("*max*", change->edits.front().difference.field) &&
          !std::ranges::contains(deciding, change))
        deciding.push_back(change);
    }
  }

  void explain(const PartDifference& one, bool is_late) {
    const bool is_worse = fails(one);
    if (repeats_replicas(one) || (!is_worse && (is_late || one.old.text == one.now.text))) return;
    const Changes own = own_changes(one);
    Changes deciding = replacements_.contains(&one.after) ? own : at_deciding_lines(one, own);
    if (deciding.empty()) {
      Change* cause = is_worse ? cause_by_trial(one, own) : own.size() == 1 ? own[0] : nullptr;
      if (cause == nullptr) return;
      deciding.push_back(cause);
    }
    Change& lead = *deciding.front();
    const Json* value = lead.edits.front().difference.after;
    const bool is_unclear =
        value != nullptr && (fails_only_by_removal(one.name) || is_unknown_value(*value));
    if (is_unclear || (is_late && has_worse_protection(lead))) return;
    add_protection(one.after.name, one.after.origin, one.name, one.old, one.now, is_worse, lead);
    lead.effect.components.insert(trials_.component_of(one.after.origin));
    if (!is_worse || replacements_.contains(&one.after)) return;
    if (one.name == kReplicas || one.name == kMinimum) add_maxima(deciding);
    for (Change* other : deciding | std::views::drop(1)) {
      other->is_companion = true;
      v1::SourceLine& line = *lead.result.mutable_location()->add_lines();
      line.set_of(one.name);
      line.set_file(other->result.location().file());
      line.set_line(other->result.location().line());
      line.set_setting(other->result.attribute());
    }
  }

  // Fails the change that has switched one of these declarations off. Returns whether there is one.
  bool add_zero_count(const Part& old, const std::string& name, const auto& keys) {
    const auto level = old.protections.find(name);
    if (level == old.protections.end() || level->second.value == 0) return false;
    for (const std::string& key : keys) {
      const auto removal = removals_.find(key);
      if (removal == removals_.end()) continue;
      const std::optional<Origin> line = pair_.switch_of(*old_declarations_.at(key));
      if (!line) continue;
      Change& change = *removal->second.front();
      if (has_worse_protection(change)) return true;
      // The model of a database cluster has one replica, however many instances stand by.
      const bool counts_instances = name == kReplicas && old.providers.contains(name);
      add_switched_off(
          old.name, old.origin, *line, name,
          counts_instances ? std::to_string(old.providers.at(name).size()) : level->second.text,
          change);
      return true;
    }
    return false;
  }

  // Without any subnet or instance, the model falls back on a default, which may look no worse.
  void add_lost_providers(const Part& old, const Part& now) {
    for (const auto& [name, keys] : old.providers) {
      if (!now.providers.contains(name)) add_zero_count(old, name, keys);
    }
  }

  // Whether the old revision declared this added part with a count of zero.
  bool was_switched_off(const Part& now) const {
    const std::string label = cloud::without_keys(now.origin.resource);
    return std::ranges::any_of(pair_.before.counts, [&](const auto& one) {
      return label.ends_with(one.first) || label.starts_with(one.first + ".");
    });
  }

  // Other parts come and go with features. The copies of a store were meant to keep its data.
  void add_removed(const Part& old) {
    Changes own;
    append(removals_, old, own);
    if (own.empty()) return;
    own.front()->removes_part = true;
    // In a blue-green deployment, another part is switched on instead.
    const bool is_replaced = !old.is_store && std::ranges::any_of(added_, [&](const Part* now) {
      return now->origin.type == old.origin.type && old.copies() > 0 &&
             now->copies() >= old.copies() && was_switched_off(*now);
    });
    if (is_replaced) return;
    for (const char* name : {kReplicas, kMinimum, kNatGateways}) {
      if (add_zero_count(old, name, old.members)) return;
    }
    const Declaration& declaration = *own.front()->edits.front().before;
    if (!old.is_store || old.copies() < 2 || pair_.may_have_moved(declaration) ||
        is_released(declaration, pair_.after))
      return;
    Origin origin = old.origin;
    origin.file = own.front()->result.location().file();
    origin.line = 0;
    add_protection(old.name, origin, "copies", {.text = std::to_string(old.copies())},
                   {.text = "none"}, true, *own.front());
  }

  void add_new(const Part& now) {
    Changes own;
    append(edits_, now, own);
    if (!own.empty() && own.front()->edits.front().before == nullptr && now.copies() == 1)
      own.front()->adds_single_copy = true;
  }

  const RevisionPair& pair_;
  const Parts& old_parts_;
  const Parts& new_parts_;
  const ModelTrials& trials_;
  std::map<std::string, const Declaration*> old_declarations_;  // by `origin_key`
  std::map<std::string, const Declaration*> new_declarations_;
  std::map<std::pair<std::string, std::uint32_t>, const Declaration*> old_lines_;
  Changes all_;
  std::map<std::pair<std::string, std::uint32_t>, Changes> by_line_;
  std::map<std::string, Changes> by_folder_;
  std::map<std::string, Changes> edits_;     // by the `origin_key` of the new declaration
  std::map<std::string, Changes> removals_;  // by that of the old one
  std::vector<std::pair<const Part*, const Part*>> matched_;
  std::vector<const Part*> removed_;
  std::vector<const Part*> added_;
  std::set<const Part*> replacements_;  // new parts whose declaration replaces another
  std::map<const Change*, Parts> trials_done_;
};

}  // namespace

void add_part_changes(const RevisionPair& pair, const Parts& old_parts, const Parts& new_parts,
                      const ModelTrials& trials, std::vector<Change>& changes) {
  PartJudge(pair, old_parts, new_parts, trials, changes).judge();
}

}  // namespace chokepoint::import::changes
