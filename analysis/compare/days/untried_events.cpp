#include "analysis/compare/days/untried_events.h"

#include <algorithm>
#include <cstddef>
#include <set>
#include <utility>

#include "analysis/compare/days/targets.h"
#include "analysis/design/failures/dependencies.h"
#include "analysis/design/failures/failures.h"
#include "scenarios/model/places.h"
#include "scenarios/model/replicas.h"
#include "sim/world/states.h"

namespace chokepoint::sim {
namespace {

bool is_kind_untried(const v1::Scenario& design, TargetKind kind,
                     const std::vector<std::string>& words) {
  const std::vector<DayTarget> targets = targets_of_kind(design, kind, 1);
  // No design survives the loss of its only region.
  const std::size_t fewest = kind == TargetKind::region ? 2 : 1;
  const auto aims_at_kind = [&](const std::string& word) {
    if (is_selector(word)) {
      const TargetKind aimed = parse_selector(word)->kind;
      return kind == (aimed == TargetKind::database_service ? TargetKind::database : aimed);
    }
    const std::vector<std::string> named = targets_named(design, word);
    const auto is_hit = [&](const std::string& part) {
      return std::ranges::any_of(
          named, [&](const std::string& name) { return places_overlap(part, name); });
    };
    return std::ranges::any_of(targets, [&](const DayTarget& target) {
      return std::ranges::all_of(target.names, is_hit);
    });
  };
  return targets.size() >= fewest && std::ranges::none_of(words, aims_at_kind);
}

std::vector<std::string> possible_names(const v1::Scenario& design, const std::string& word) {
  if (!is_selector(word)) return targets_named(design, word);
  std::vector<std::string> names;
  for (const DayTarget& one : targets_of_kind(design, parse_selector(word)->kind, 1))
    names.insert(names.end(), one.names.begin(), one.names.end());
  return names;
}

std::set<std::string> components_hit(const v1::Scenario& design,
                                     const std::vector<v1::Fault>& phases) {
  std::set<std::pair<std::string, bool>> words;  // and whether they are attacked
  for (const v1::Fault& phase : phases) {
    if (phase.has_empty() || phase.has_new_version() || phase.has_node_drain()) continue;
    for (const std::string& word : state_of(phase).of->of())
      words.emplace(word, phase.has_lying() || phase.has_robbed());
  }
  std::set<std::string> hit;
  for (const auto& [word, is_attack] : words) {
    for (const std::string& name : possible_names(design, word)) {
      const std::string owner = owner_of(design, name);
      if (owner.empty()) {
        for (const auto& [other, spec] : design.components()) {
          if (spec.software() == name) hit.insert(other);
        }
        continue;
      }
      const v1::Component& spec = design.components().at(owner);
      const bool is_whole = name == owner || (name == owner + "/0" && spec.replicas().most() == 1);
      if (!spec.members().empty() || (is_whole && (!is_attack || spec.has_funds())))
        hit.insert(owner);
    }
  }
  return hit;
}

}  // namespace

std::vector<std::string> untried_components(const std::vector<v1::Scenario>& designs,
                                            const std::vector<v1::Fault>& phases) {
  std::set<std::string> untried;
  for (const v1::Scenario& design : designs) {
    const Dependencies dependencies(design);
    const std::set<std::string> hit = components_hit(design, phases);
    for (const auto& [name, spec] : design.components()) {
      const bool only_chooses = !spec.one_of().empty() && !has_replicas(spec) && !spec.external();
      if (dependencies.matters(name) && !hit.contains(name) && !only_chooses) untried.insert(name);
    }
  }
  return {untried.begin(), untried.end()};
}

std::map<std::string, SimilarTarget> similar_targets(const std::vector<v1::Scenario>& designs,
                                                     const std::vector<v1::Fault>& phases) {
  std::set<std::string> words;
  for (const v1::Fault& phase : phases) {
    words.insert(state_of(phase).of->of().begin(), state_of(phase).of->of().end());
    words.insert(phase.in().begin(), phase.in().end());
    words.insert(phase.towards());
  }
  std::map<std::string, SimilarTarget> similar;
  for (const std::string& word : words) {
    const auto has_it = [&](const auto& design) { return !targets_named(design, word).empty(); };
    if (word.empty() || is_selector(word) || std::ranges::any_of(designs, has_it)) continue;
    for (const v1::Scenario& design : designs) {
      SimilarTarget meant = similar_target(design, word);
      if (!meant.name.empty() && (meant.is_misspelt || !similar.contains(word)))
        similar[word] = std::move(meant);
    }
  }
  return similar;
}

std::vector<std::string> untried_events(const std::vector<v1::Scenario>& designs,
                                        const std::vector<v1::Fault>& phases) {
  static const std::vector<std::pair<TargetKind, const char*>> kEvents = {
      {TargetKind::zone, "a lost zone"},
      {TargetKind::region, "a lost region"},
      {TargetKind::database, "a failed database"},
      {TargetKind::cache, "a failed cache"},
      {TargetKind::queue, "a failed queue"},
      {TargetKind::cdn, "a failed CDN"},
      {TargetKind::dns, "failed DNS"},
      {TargetKind::config, "a bad configuration"},
      {TargetKind::vendor, "a failed vendor"},
      {TargetKind::signer, "a deceived signer"},
      {TargetKind::users, "more load"}};
  std::vector<std::string> words;
  for (const v1::Fault& phase : phases)
    words.insert(words.end(), state_of(phase).of->of().begin(), state_of(phase).of->of().end());
  std::vector<std::string> events;
  for (const auto& [kind, event] : kEvents) {
    if (std::ranges::any_of(designs, [&](const v1::Scenario& design) {
          return is_kind_untried(design, kind, words);
        }))
      events.emplace_back(event);
  }
  return events;
}

}  // namespace chokepoint::sim
