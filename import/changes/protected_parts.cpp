#include "import/changes/protected_parts.h"

#include <algorithm>

namespace chokepoint::import::changes {

ProtectedParts::ProtectedParts(const Revision& before, const Revision& after,
                               const Matching& matching, const ModelTrials& trials)
    : after_(after),
      matching_(matching),
      trials_(trials),
      old_levels_(levels_of(before, true)),
      new_levels_(levels_of(after, false)) {}

std::set<const Declaration*> ProtectedParts::subjects_of(const Declaration& owner, bool is_old,
                                                         const ProtectiveSetting& setting) const {
  std::set<const Declaration*> subjects;
  const auto add = [&](const Declaration* one) {
    if (one != nullptr && is_old) one = matching_.successor(*one);
    if (one != nullptr && (!setting.is_part || !trials_.component_of(*one).empty()))
      subjects.insert(one);
  };
  if (!setting.is_part) add(&owner);
  for (const std::string& key : setting.is_part ? owner.refers_to : std::set<std::string>())
    add(is_old ? matching_.find_old(key, owner.scope) : matching_.find_new(key, owner.scope));
  return subjects;
}

ProtectedParts::Levels ProtectedParts::levels_of(const Revision& revision, bool is_old) const {
  Levels levels;
  for (const Declaration& one : revision.declarations) {
    for (const ProtectiveSetting& setting : protective_settings(one)) {
      for (const Declaration* subject : subjects_of(one, is_old, setting)) {
        std::optional<double>& level =
            levels.try_emplace({subject, setting.name}, setting.level).first->second;
        level = level && setting.level ? std::max(level, setting.level) : std::nullopt;
      }
    }
  }
  return levels;
}

// Itself, or else the nearest components that use it, or else those that it belongs to.
std::set<std::string> ProtectedParts::components_near(const Declaration& subject) const {
  constexpr int kMostSteps = 2;
  for (const bool follows_users : {true, false}) {
    std::vector<const Declaration*> reached = {&subject};
    for (int step = 0; step <= kMostSteps; ++step) {
      std::set<std::string> components;
      for (const Declaration* one : reached) components.insert(trials_.component_of(*one));
      components.erase("");
      if (!components.empty()) return components;
      std::vector<const Declaration*> next;
      for (const Declaration& other : after_.declarations) {
        const auto is_linked = [&](const Declaration* one) {
          return follows_users ? other.refers_to.contains(one->key)
                               : one->refers_to.contains(other.key);
        };
        if (std::ranges::any_of(reached, is_linked)) next.push_back(&other);
      }
      reached = std::move(next);
    }
  }
  return {};
}

std::optional<SettingChange> ProtectedParts::change_by(const Edit& edit) const {
  std::optional<SettingChange> change;
  for (const Declaration* owner : {edit.before, edit.after}) {
    if (owner == nullptr) continue;
    for (const ProtectiveSetting& setting : protective_settings(*owner)) {
      if (!touches(*owner, edit.difference, setting)) continue;
      for (const Declaration* subject : subjects_of(*owner, owner == edit.before, setting)) {
        // Without any row, nothing protects it.
        const auto level_in = [&](const Levels& levels) {
          const auto found = levels.find({subject, setting.name});
          return found == levels.end() ? std::optional(0.0) : found->second;
        };
        const std::optional<double> old = level_in(old_levels_);
        const std::optional<double> now = level_in(new_levels_);
        if (matching_.is_added(*subject) || !old || !now || old == now) continue;
        if (!change || (*now < *old && !change->is_lower))
          change = SettingChange{setting.name, components_near(*subject), *now < *old};
      }
    }
  }
  return change;
}

}  // namespace chokepoint::import::changes
