#include "analysis/compare/concentration/concentration.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "analysis/compare/concentration/providers.h"
#include "analysis/compare/concentration/systems.h"
#include "analysis/judge/record/census.h"
#include "analysis/play/outcomes/outcome_judge.h"
#include "analysis/play/trials/trials.h"
#include "analysis/search/repeat/named_failures.h"
#include "analysis/search/words/concentration_words.h"
#include "base/shell.h"
#include "base/sorted.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/places.h"

namespace chokepoint::sim {
namespace {

using v1::ProviderEffect;
using NameSet = std::set<std::string>;
using ProviderKeys = std::set<ProviderKey>;

std::vector<std::vector<std::string>> systems_in(const v1::Scenario& design, SystemUnit unit) {
  const std::vector<std::string> all = sorted_names(design.capabilities());
  if (unit == SystemUnit::design) return {all};
  const std::optional<findings::Census> census = findings::Census::of(design);
  std::vector<std::vector<std::string>> systems;
  for (const std::string& name : all) {
    if (!census || census->whole != name) systems.push_back({name});
  }
  return systems;
}

// One design with its runs.
class Subject {
 public:
  Subject(const SourcedDesign& input, SystemUnit unit, const SearchOptions& options,
          const ZonePaths& zones)
      : input(input),
        capabilities(systems_in(input.design, unit)),
        systems(input.design, capabilities),
        keys(vendor_keys(input.design, input.source)),
        possible(possible_vendors(input.design, input.source)),
        providers(providers_of(input.design, zones, keys)),
        vendors(independent_vendors(input.design)),
        judge_(input.design, options.judge_options()),
        runner_(input.design, judge_.view().dependencies, options) {}

  Status play_own_providers() {
    if (Status healthy = runner_.run_baseline(); !healthy) return healthy;
    return play(providers);
  }

  // Another design shows that these vendors fail with the provider. This one says nothing of them.
  // Returns whether there were any.
  Result<bool> play_hidden_providers(const std::map<ProviderKey, ProviderKeys>& lost_with) {
    Providers hidden;
    for (const auto& [key, lost] : lost_with) {
      for (const std::string& vendor : vendors) {
        if (!lost.contains(keys.at(vendor)) || !is_bare(input.design.components().at(vendor)) ||
            lost_vendors(key).contains(keys.at(vendor)) || !told_.emplace(key, vendor).second)
          continue;
        const auto [entry, is_new] = hidden.try_emplace(key);
        if (is_new && outcomes.contains(key)) entry->second.failures = outcomes.at(key).failures;
        entry->second.failures.push_back(candidate(kinds::kComponent, vendor));
      }
    }
    if (const Status done = play(hidden); !done) return done.error();
    return !hidden.empty();
  }

  ProviderKeys lost_vendors(const ProviderKey& key) const {
    ProviderKeys lost;
    const auto outcome = outcomes.find(key);
    if (outcome == outcomes.end()) return lost;
    for (const std::string& name : down_in(*outcome->second.run)) {
      if (vendors.contains(name)) lost.insert(keys.at(name));
    }
    return lost;
  }

  const SourcedDesign& input;
  const std::vector<std::vector<std::string>> capabilities;  // of each system
  const DesignSystems systems;
  const VendorKeys keys;
  const std::map<ProviderKey, NameSet> possible;
  const Providers providers;
  const NameSet vendors;
  std::map<ProviderKey, Outcome> outcomes;

 private:
  Status play(const Providers& some) {
    std::vector<Failures> sets;
    for (const auto& [key, provider] : some) sets.push_back(provider.failures);
    Result<std::vector<v1::SearchRun>> runs = runner_.run(sets);
    if (!runs) return runs.error();
    auto run = runs->begin();
    for (const auto& [key, provider] : some) {
      const v1::SearchRun& kept = runs_.emplace_back(std::move(*run++));
      outcomes.insert_or_assign(key, judge_.outcome_of(provider.failures, kept));
    }
    return Ok{};
  }

  std::set<std::pair<ProviderKey, std::string>> told_;  // hidden providers, with their vendors
  OutcomeJudge judge_;
  TrialRunner runner_;
  std::deque<v1::SearchRun> runs_;  // the outcomes point to them
};

Error in_source(Error error, const std::string& source) {
  if (error.code == Code::conflict) error.hint = "correct the scenario, or leave it out";
  if (!error.where) error.where = chokepoint::Span{.file = source};
  return error;
}

// The place of one of the system's components that contains the provider's, or "".
std::string larger_place(const Subject& subject, std::size_t system, const ProviderKey& key) {
  if (!key.is_place() || subject.providers.contains(key)) return {};
  for (const std::string& name : subject.systems.needs_of(system)) {
    for (const std::string& place : subject.input.design.components().at(name).in()) {
      const bool is_whole = places_with_racks(subject.input.design, place) == std::vector{place};
      std::string stated = stated_part(subject.input.design, place);
      if ((!is_whole && stated == place) || stated.empty()) continue;
      if (const std::string path = site_path(stated); path != key.name && is_within(key.name, path))
        return stated;
    }
  }
  return {};
}

ProviderEffect provider_effect(const Subject& subject, std::size_t system, const ProviderKey& key) {
  ProviderEffect effect;
  effect.set_effect(ProviderEffect::EFFECT_NOT_STATED);
  if (const auto outcome = subject.outcomes.find(key); outcome != subject.outcomes.end()) {
    effect = subject.systems.effect_on(system, outcome->second);
    std::string command = subject.input.run_command;
    for (const v1::Candidate& failure : outcome->second.failures) {
      effect.add_failures(failure_name(failure));
      command += " --failure " + shell_quoted(failure_name(failure));
    }
    if (!subject.input.run_command.empty()) effect.set_command(command);
  }
  // A vendor that fails is no way to itself.
  const auto is_provider = [&](const std::string& name) {
    return subject.keys.contains(name) && subject.keys.at(name) == key;
  };
  if (std::ranges::any_of(effect.through(), is_provider)) effect.clear_through();
  const auto is_needed = [&](const std::string& name) {
    return subject.systems.needs_of(system).contains(name);
  };
  if (effect.effect() == ProviderEffect::EFFECT_NOT_STATED && subject.possible.contains(key) &&
      (subject.capabilities.size() == 1 ||
       std::ranges::any_of(subject.possible.at(key), is_needed))) {
    effect.set_effect(ProviderEffect::EFFECT_UNKNOWN);
    effect.set_is_possible(true);
  }
  const std::string place = larger_place(subject, system, key);
  if (!place.empty() && effect.effect() != ProviderEffect::EFFECT_STOPPED)
    effect.set_effect(ProviderEffect::EFFECT_UNKNOWN);
  effect.set_text(effect_text(effect, place));
  return effect;
}

void add_systems(const std::deque<Subject>& subjects, SystemUnit unit, v1::Concentration& result) {
  std::map<std::string, int> namesakes;
  for (const Subject& subject : subjects) ++namesakes[subject.input.design.scenario()];
  for (const Subject& subject : subjects) {
    const v1::Scenario& design = subject.input.design;
    const std::string& name =
        namesakes[design.scenario()] > 1 ? subject.input.source : design.scenario();
    for (const std::vector<std::string>& capabilities : subject.capabilities) {
      v1::ConcentrationSystem& system = *result.add_systems();
      system.set_source(subject.input.source);
      system.mutable_capabilities()->Assign(capabilities.begin(), capabilities.end());
      const std::string prefix = subjects.size() > 1 ? name + "/" : "";
      const bool is_whole = unit == SystemUnit::design;
      const std::string& title = design.capabilities().at(capabilities.front()).title();
      system.set_name(is_whole ? name : prefix + capabilities.front());
      system.set_title(is_whole || title.empty() ? system.name() : prefix + title);
    }
  }
}

struct ProviderLabel {
  std::string kind;
  std::string name;
};

// A place keeps its spelling if all designs agree on it.
std::map<ProviderKey, ProviderLabel> labels_of(const std::deque<Subject>& subjects) {
  std::map<ProviderKey, ProviderLabel> all;
  for (const Subject& subject : subjects) {
    for (const auto& [key, callers] : subject.possible) all[key].kind = provider_kinds::kVendor;
    for (const auto& [key, provider] : subject.providers) {
      auto& [kind, name] = all[key];
      if (kind.empty() || kind == kinds::kPlace) kind = provider.kind;
      if (!provider.spelling.empty())
        name = name.empty() || name == provider.spelling ? provider.spelling : key.name;
    }
  }
  for (auto& [key, label] : all) {
    if (label.name.empty()) label.name = key.name;
    if (!key.scope.empty() && subjects.size() > 1) label.name += " in " + key.scope;
  }
  return all;
}

void add_providers(const std::deque<Subject>& subjects, v1::Concentration& result) {
  for (const auto& [key, label] : labels_of(subjects)) {
    const std::string& kind = label.kind;
    v1::ProviderReach reach;
    reach.set_name(label.name);
    reach.set_kind(kind);
    for (const Subject& subject : subjects) {
      if (kind == provider_kinds::kVendor && reach.title().empty() &&
          subject.vendors.contains(key.name))
        reach.set_title(subject.input.design.components().at(key.name).title());
      for (std::size_t system = 0; system < subject.capabilities.size(); ++system) {
        ProviderEffect& effect = *reach.add_effects() = provider_effect(subject, system, key);
        effect.set_system(result.systems(reach.effects_size() - 1).name());
      }
    }
    const auto count = [&](ProviderEffect::Effect wanted, bool needs_alternative = false) {
      return static_cast<std::uint32_t>(
          std::ranges::count_if(reach.effects(), [&](const ProviderEffect& one) {
            return one.effect() == wanted && (!needs_alternative || !one.alternatives().empty());
          }));
    };
    if (std::cmp_equal(count(ProviderEffect::EFFECT_NOT_STATED), reach.effects_size())) continue;
    reach.set_stops(count(ProviderEffect::EFFECT_STOPPED));
    reach.set_impairs(count(ProviderEffect::EFFECT_IMPAIRED));
    reach.set_saved(count(ProviderEffect::EFFECT_SURVIVES, true));
    reach.set_possible(static_cast<std::uint32_t>(
        std::ranges::count_if(reach.effects(), &ProviderEffect::is_possible)));
    reach.set_how(reach_text(reach));
    *result.add_providers() = std::move(reach);
  }
  auto& providers = *result.mutable_providers();
  std::stable_sort(providers.pointer_begin(), providers.pointer_end(), [](auto* one, auto* other) {
    return std::tuple(one->stops(), one->impairs(), one->possible(), one->saved()) >
           std::tuple(other->stops(), other->impairs(), other->possible(), other->saved());
  });
}

ConcentrationGaps gaps_of(const std::deque<Subject>& subjects, SystemUnit unit) {
  ConcentrationGaps gaps{.designs = subjects.size(),
                         .counts_capabilities = unit != SystemUnit::design};
  NameSet placed;
  for (const Subject& subject : subjects) {
    const v1::Scenario& design = subject.input.design;
    for (const std::string& vendor : subject.vendors) {
      const v1::Component& spec = design.components().at(vendor);
      const bool is_needed = std::ranges::any_of(design.capabilities(), [&](const auto& one) {
        return needed_for(one.first, design).contains(vendor);
      });
      if (is_needed) (is_bare(spec) ? gaps.bare_vendors : placed).insert(vendor);
    }
    if (const auto census = findings::Census::of(design); census && gaps.counts_capabilities)
      gaps.summaries.insert(census->whole);
    const auto is_unread = [](const auto& one) { return one.second.topic() == v1::TOPIC_UNREAD; };
    if (std::ranges::any_of(design.assumptions(), is_unread))
      gaps.partly_read.insert(subject.input.source);
    const auto is_place = [](const auto& one) { return one.first.is_place(); };
    if (std::ranges::none_of(subject.providers, is_place))
      gaps.placeless.insert(subject.input.source);
  }
  for (const std::string& vendor : placed) {
    if (gaps.bare_vendors.erase(vendor) > 0) gaps.described_elsewhere.insert(vendor);
  }
  return gaps;
}

}  // namespace

Result<v1::Concentration> concentration_of(const std::vector<SourcedDesign>& designs,
                                           SystemUnit unit, const SearchOptions& options,
                                           const std::function<void(std::size_t)>& on_design) {
  std::deque<Subject> subjects;
  ZonePaths zones;
  for (const SourcedDesign& input : designs) {
    if (designs.size() > 1) add_zone_paths(input.design, zones);
  }
  for (const SourcedDesign& input : designs) {
    if (input.design.capabilities().empty()) {
      return in_source({.code = Code::not_found,
                        .message = "the design has no capabilities, so nothing can stop",
                        .hint = "add 'capabilities', or leave this file out"},
                       input.source);
    }
    Subject& subject = subjects.emplace_back(input, unit, options, zones);
    if (const Status done = subject.play_own_providers(); !done)
      return in_source(done.error(), input.source);
    if (on_design) on_design(subjects.size());
  }
  // Each round follows one more step of vendors behind vendors.
  for (bool has_news = true; std::exchange(has_news, false);) {
    std::map<ProviderKey, ProviderKeys> lost_with;  // vendors
    for (const Subject& subject : subjects) {
      for (const auto& [key, outcome] : subject.outcomes)
        lost_with[key].merge(subject.lost_vendors(key));
    }
    for (Subject& subject : subjects) {
      const Result<bool> played = subject.play_hidden_providers(lost_with);
      if (!played) return in_source(played.error(), subject.input.source);
      has_news |= *played;
    }
  }
  v1::Concentration result;
  result.set_seed(options.seed);
  add_systems(subjects, unit, result);
  add_providers(subjects, result);
  result.set_title(designs.size() == 1 ? designs.front().design.scenario()
                                       : fmt::format("{} designs", designs.size()));
  if (designs.size() == 1 && !designs.front().design.about().empty()) {
    const std::string& about = designs.front().design.about();
    const std::size_t stop = about.find(". ");  // after its first sentence
    result.add_notes(stop == std::string::npos ? about : about.substr(0, stop + 1));
  }
  describe_concentration(gaps_of(subjects, unit), result);
  return result;
}

bool is_known_as(const v1::ProviderReach& provider, const std::string& name) {
  if (provider.name() == name || provider.name() == site_path(name)) return true;
  const std::string failure = failure_name(candidate(kinds::kComponent, name));
  return provider.kind() == provider_kinds::kVendor &&
         std::ranges::any_of(provider.effects(), [&](const ProviderEffect& one) {
           return one.through().empty() && std::ranges::contains(one.failures(), failure);
         });
}

}  // namespace chokepoint::sim
