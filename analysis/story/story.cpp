#include "analysis/story/story.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <utility>

#include "analysis/compare/days/same_faults.h"
#include "analysis/judge/record/amounts.h"
#include "analysis/judge/record/plain_words.h"
#include "analysis/judge/record/reading.h"
#include "analysis/story/course.h"
#include "analysis/story/curves.h"
#include "analysis/story/lesson.h"
#include "analysis/story/told_changes.h"
#include "analysis/story/yardstick.h"
#include "base/sorted.h"
#include "scenarios/model/design_name.h"
#include "scenarios/model/incident.h"
#include "scenarios/model/readable.h"

namespace chokepoint::stories {
namespace {

constexpr int kMostClauses = 2;
// While this share of the harm remains, a design names its cause.
constexpr double kLargeRemainder = 0.5;

// The variant and the switches, in any order.
std::pair<std::string, std::set<std::string>> identity_of(const Run& run) {
  const DesignName name = DesignName::parse(run.record->variant());
  return {name.variant, {name.switches.begin(), name.switches.end()}};
}

bool has_switch(const Run& run, bool is_guess) {
  const std::set<std::string> on = identity_of(run).second;
  return std::ranges::any_of(run.record->design().switches(), [&](const v1::Switch& one) {
    return one.has_guess() == is_guess && on.contains(one.name());
  });
}

// The expectations that `run` misses and `written` meets. Those with a title come first.
std::vector<v1::StoryMiss> misses_of(const Run& run, const Run& written) {
  const v1::RunRecord& record = *run.record;
  const auto& before = written.record->verdicts();
  std::vector<v1::StoryMiss> misses;
  for (const v1::Verdict& verdict : record.verdicts()) {
    const auto same = std::ranges::find(before, verdict.name(), &v1::Verdict::name);
    if (verdict.met() || same == before.end() || !same->met()) continue;
    v1::StoryMiss& miss = misses.emplace_back();
    miss.set_name(verdict.name());
    miss.set_title(title_in(record.design().expect(), verdict.name()));
    miss.set_expected(readable_text(verdict.expected(), record.currency()));
    miss.set_observed(verdict.has_value()
                          ? findings::reading(verdict.value(), verdict.unit(), record.currency())
                          : readable_text(verdict.observed(), record.currency()));
    miss.set_source(verdict.source());
  }
  std::ranges::stable_partition(
      misses, [](const v1::StoryMiss& miss) { return miss.title() != miss.name(); });
  return misses;
}

Runs with_same_faults(Runs runs) {
  const Run& first = *runs.front();
  std::erase_if(runs,
                [&](const Run* run) { return !sim::has_same_faults(*run->record, *first.record); });
  return runs;
}

// How the fault reaches those that stop, and why those with a short outage are not among them.
std::string explanation_of_count(const Run& run) {
  const std::string ways = ways_to_members(run);
  std::string text = ways.empty() ? "" : fmt::format("The fault reaches {}.", ways);
  const auto is_brief = [](const v1::CapabilityImpact& one) {
    return one.outage_s() > 0 && !one.is_down();
  };
  if (std::ranges::none_of(run.found.capabilities(), is_brief)) return text;
  return fmt::format("{}{}Those that are down for less than {} are not counted.", text,
                     text.empty() ? "" : " ", findings::length_of(run.found.min_outage_s()));
}

// The first outage of the story, or else the first theft, or else the last fault.
double harm_begins_at(const v1::Story& story, const v1::RunRecord& record) {
  const auto& moments = story.moments();
  const auto stop = std::ranges::find(moments, v1::SEVERITY_CRITICAL, &v1::StoryMoment::severity);
  if (stop != moments.end()) return stop->at_s();
  const auto theft =
      std::ranges::find(record.injections(), v1::STATE_ROBBED, &v1::Injection::state);
  if (theft != record.injections().end()) return theft->at_s();
  return moments.empty() ? 0 : moments.rbegin()->at_s();
}

class Narrator {
 public:
  // `designs` are compared with the first of them. `others` are these without a guess.
  Narrator(Runs designs, Runs others)
      : designs_(std::move(designs)),
        others_(std::move(others)),
        first_(*designs_.front()),
        design_(first_.record->design()),
        lead_(Yardstick::lead_for(with_same_faults(designs_))) {}

  std::string capability() const { return lead_ ? lead_->capability() : ""; }

  // All but the designs and the switches.
  v1::Story outline() const {
    v1::Story story;
    story.set_scenario(first_.record->scenario());
    story.set_title(title_or(design_.title(), ""));
    story.set_is_incident(is_incident(design_));
    story.set_replaces_review(is_incident(design_) ||
                              design_.switches_size() > kMaxCombinedSwitches);
    story.set_start(first_.record->start());
    story.set_currency(first_.record->currency());
    if (lead_) {
      story.set_measure(lead_->heading(first_));
      story.set_unit(lead_->unit());
      if (!capability().empty() && !is_counted()) story.set_capability(capability());
      Runs comparable = designs_;
      std::erase_if(comparable, [&](const Run* run) {
        return !sim::why_not_comparable(*run->record, *first_.record).empty();
      });
      story.set_lesson(lesson_of(comparable, *lead_));
    }
    add_moments(first_, capability(), is_stop_guessed(), story);
    story.set_harm_at_s(harm_begins_at(story, *first_.record));
    add_guesses(story);
    return story;
  }

  // `reference` has the same guesses, and no remedy.
  v1::StoryDesign describe(const Run& run, const Run& reference) const {
    v1::StoryDesign design;
    design.set_variant(run.record->variant());
    design.set_title(design_title(*run.record));
    design.set_reproduce(run.record->reproduce());
    *design.mutable_result() = lead_ ? lead_->result(run) : run.found.headline();
    design.set_has_other_faults(!sim::has_same_faults(*run.record, *reference.record));
    if (!lead_) return design;
    design.set_amount_text(lead_->amount_text(run));
    if (const std::optional<double> amount = lead_->amount(run)) design.set_amount(*amount);
    if (is_counted()) design.set_cause(explanation_of_count(run));
    if (&run == &reference) return design;
    if (std::string why = sim::why_not_comparable(*run.record, *reference.record); !why.empty()) {
      design.add_drawbacks(std::move(why));
      return design;
    }
    const ToldChanges changes(run, reference);
    add_other_harm(*lead_, changes, design);
    add_gain(*lead_, changes, run, reference, design);
    if (std::string payout = findings::bounty_clause(*run.record); !payout.empty())
      design.add_drawbacks(std::move(payout));
    return design;
  }

  // The fewest switches whose measured harm no other design lessens. Null if none helps.
  const Run* best_design() const {
    if (!lead_) return nullptr;
    const auto improves = [this](const Run* run, const Run* other) {
      return sim::why_not_comparable(*run->record, *first_.record).empty() &&
             lead_->is_less(*run, *other);
    };
    const Run* best = nullptr;
    for (const Run* run : designs_) {
      const auto is_better = [&](const Run* other) { return improves(other, run); };
      if (!improves(run, &first_) || std::ranges::any_of(designs_, is_better)) continue;
      if (best == nullptr || identity_of(*run).second.size() < identity_of(*best).second.size())
        best = run;
    }
    return best;
  }

  std::string guess_text(const std::string& name) const {
    const auto guess = design_.assumptions().find(name);
    if (guess == design_.assumptions().end()) return name;
    return title_or(guess->second.title(), title_or(guess->second.text(), name));
  }

 private:
  bool is_counted() const { return lead_ && lead_->kind() == Yardstick::Kind::stopped_members; }

  void add_gain(const Yardstick& lead, const ToldChanges& changes, const Run& run,
                const Run& reference, v1::StoryDesign& design) const {
    const double before = lead.amount(reference).value_or(0);
    const std::string difference =
        findings::reading(std::abs(before - design.amount()), lead.unit(), run.record->currency());
    if (changes.changes(lead, true)) {
      design.set_gain(difference + (is_counted() ? " fewer" : " less"));
    } else if (changes.changes(lead, false)) {
      design.set_gain(difference + " more");
    } else if (design.has_amount() && design.benefits().empty()) {
      design.set_gain("no gain");
    }
    if (is_counted()) return;
    const std::vector<std::string> causes = causes_of(run, capability());
    if (causes.empty() || before <= 0 || design.amount() < kLargeRemainder * before) return;
    design.set_cause(fmt::format("{} still waits for {}.",
                                 subject_in(design_.capabilities(), capability()),
                                 title_in(run.record->design().components(), causes.front())));
  }

  static void add_other_harm(const Yardstick& lead, const ToldChanges& changes,
                             v1::StoryDesign& design) {
    for (std::string& clause : changes.other_clauses(lead, false, false)) {
      if (design.drawbacks_size() < kMostClauses) design.add_drawbacks(std::move(clause));
    }
    if (changes.changes(lead, true)) return;
    for (std::string& clause : changes.other_clauses(lead, true, true)) {
      if (design.benefits_size() < kMostClauses) design.add_benefits(std::move(clause));
    }
  }

  const Run* without_guess(const Run& run, const v1::Switch& guess) const {
    auto wanted = identity_of(run);
    wanted.second.insert(guess.name());
    const auto found = std::ranges::find_if(
        others_, [&](const Run* other) { return identity_of(*other) == wanted; });
    return found == others_.end() ? nullptr : *found;
  }

  bool is_stop_guessed() const {
    const std::optional<double> stop = first_stop(first_, capability());
    return stop && std::ranges::any_of(design_.switches(), [&](const v1::Switch& one) {
             const Run* other = one.has_guess() ? without_guess(first_, one) : nullptr;
             if (other == nullptr) return false;
             const std::optional<double> then = first_stop(*other, capability());
             return !then || std::abs(*then - *stop) >= first_.found.min_outage_s();
           });
  }

  // The result that changes most.
  std::string effect_of(const Yardstick& lead, const v1::Switch& guess) const {
    const Run* with = nullptr;
    const Run* without = nullptr;
    double largest = 0;
    for (const Run* run : designs_) {
      const Run* other = without_guess(*run, guess);
      if (other == nullptr || !(lead.is_less(*run, *other) || lead.is_less(*other, *run))) continue;
      const double change =
          std::abs(lead.amount(*run).value_or(0) - lead.amount(*other).value_or(0));
      if (change <= largest) continue;
      largest = change;
      with = run;
      without = other;
    }
    if (with == nullptr) return "Without this assumption, these results stay the same.";
    if (with->record->variant().empty()) {
      return fmt::format("Without this assumption, {}; with it, {}.", lead.clause(*without),
                         lead.clause(*with));
    }
    return fmt::format("Without this assumption, {} would give {} instead of {}.",
                       design_title(*with->record), lead.amount_text(*without),
                       lead.amount_text(*with));
  }

  std::string misfit_of(const Run& without) const {
    const std::vector<v1::StoryMiss> misses = misses_of(without, first_);
    if (misses.empty()) return "";
    const v1::StoryMiss& miss = misses.front();
    const char* subject = is_incident(design_) ? "replay" : "run";
    if (miss.title() != miss.name())
      return fmt::format(" But the {} then misses {}.", subject, miss.title());
    return fmt::format(" But the {} then misses the expectation {}: {} instead of {}.", subject,
                       miss.name(), miss.observed(), miss.expected());
  }

  // Those that a switch drops, and those that concern an outage.
  void add_guesses(v1::Story& story) const {
    for (const std::string& name : sorted_names(design_.assumptions())) {
      const auto dropping = std::ranges::find(design_.switches(), name, &v1::Switch::guess);
      const Run* without =
          dropping == design_.switches().end() ? nullptr : without_guess(first_, *dropping);
      const bool concerns_outage = std::ranges::any_of(designs_, [&](const Run* run) {
        return std::ranges::contains(run->found.assumptions(),
                                     design_.assumptions().at(name).text());
      });
      if (without == nullptr && !concerns_outage) continue;
      v1::StoryGuess& guess = *story.add_guesses();
      guess.set_text(as_sentence(guess_text(name)));
      if (without == nullptr || !lead_) continue;
      guess.set_switch_name(dropping->name());
      guess.set_without(effect_of(*lead_, *dropping) + misfit_of(*without));
    }
  }

  Runs designs_;
  Runs others_;
  const Run& first_;
  const v1::Scenario& design_;
  std::optional<Yardstick> lead_;
};

}  // namespace

std::vector<std::string> designs_without_guesses(const std::vector<v1::RunRecord>& designs) {
  std::vector<std::string> names;
  for (const v1::Switch& one : designs.front().design().switches()) {
    if (!one.has_guess()) continue;
    for (const v1::RunRecord& design : designs) {
      DesignName name = DesignName::parse(design.variant());
      if (std::ranges::contains(name.switches, one.name())) continue;
      name.switches.push_back(one.name());
      names.push_back(name.text());
    }
  }
  return names;
}

v1::Story story_of_designs(const sim::ComparedRuns& designs,
                           const sim::ComparedRuns& without_guesses) {
  const std::vector<Run> runs = designs.assessed();
  const std::vector<Run> others = without_guesses.assessed();
  const Narrator narrator(pointers_to(runs), pointers_to(others));
  v1::Story story = narrator.outline();
  for (const Run& run : runs) *story.add_designs() = narrator.describe(run, runs.front());
  return story;
}

v1::Story story_of_switches(const sim::ComparedRuns& combinations) {
  const std::vector<Run> runs = combinations.assessed();
  Runs with_guesses;
  Runs others;
  for (const Run& run : runs) (has_switch(run, true) ? others : with_guesses).push_back(&run);
  const Narrator narrator(with_guesses, others);
  v1::Story story = narrator.outline();
  *story.add_designs() = narrator.describe(runs.front(), runs.front());
  std::size_t guess_bits = 0;
  for (const v1::Switch& declared : combinations.records.front().design().switches()) {
    if (declared.has_guess()) guess_bits |= std::size_t{1} << story.switches_size();
    v1::StorySwitch& one = *story.add_switches();
    one.set_name(declared.name());
    one.set_title(title_or(declared.title(), declared.name()));
    one.set_about(title_or(declared.about(), ""));
    if (declared.has_guess()) one.set_guess(as_sentence(narrator.guess_text(declared.guess())));
  }
  if (story.switches_size() > kMaxCombinedSwitches) return story;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    v1::StoryDesign& design = *story.add_combinations() =
        narrator.describe(runs[i], runs[i & guess_bits]);
    v1::Story own;
    add_moments(runs[i], narrator.capability(), false, own);
    *design.mutable_moments() = own.moments();
    if (has_switch(runs[i], false)) continue;
    for (v1::StoryMiss& miss : misses_of(runs[i], runs.front()))
      *design.add_misses() = std::move(miss);
  }
  if (const Run* best = narrator.best_design())
    story.set_best_combination(static_cast<std::uint32_t>(best - runs.data()));
  add_lanes(pointers_to(runs), narrator.capability(), story);
  add_curves(pointers_to(runs), narrator.capability(), story);
  return story;
}

}  // namespace chokepoint::stories
