#include "gameday/learn/staging_records.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "analysis/judge/record/played_design.h"
#include "gameday/learn/played_part.h"
#include "gameday/plan/extents.h"
#include "gameday/verdict/accepted/day_play.h"
#include "gameday/verdict/accepted/track_record.h"
#include "gameday/verdict/system_verdict.h"
#include "scenarios/model/learned_values.h"

namespace chokepoint::controller {
namespace {

bool has_same_layout(const v1::Scenario& one, const v1::Scenario& other) {
  return one.components_size() == other.components_size() &&
         std::ranges::all_of(one.components(), [&](const auto& entry) {
           const auto& [name, spec] = entry;
           const auto twin = other.components().find(name);
           return twin != other.components().end() &&
                  spec.replicas().least() == twin->second.replicas().least() &&
                  std::ranges::equal(spec.in(), twin->second.in()) &&
                  std::ranges::equal(spec.standby().in(), twin->second.standby().in());
         });
}

// The base and learned variants are models of one staging system, unless their copies differ. A
// variant that the user wrote describes a system of its own, and so does what is learned from it.
bool models_same_system(const std::string& played, const std::string& variant,
                        const LearningSimulator& simulator) {
  const LoadResult old = simulator.load({played});
  if (played == variant || !old.errors.empty()) return true;
  Overrides learned = learned_values(old.scenario);
  const bool is_handwritten = !played.empty() && !has_learned(old.scenario);
  for (std::string& one : learned_values(simulator.load({variant}).scenario))
    learned.push_back(std::move(one));
  const v1::Scenario first = simulator.load({played, learned}).scenario;
  const v1::Scenario second = simulator.load({variant, learned}).scenario;
  return is_handwritten ? sim::played_digest(first, {}) == sim::played_digest(second, {})
                        : has_same_layout(first, second);
}

// With --set, one name can stand for faults of different sizes.
std::set<std::string> fault_overrides(const v1::RunRecord& day) {
  std::set<std::string> all = sim::planned_faults(day);
  for (const std::string& change : day.overrides()) {
    if (change.starts_with("faults.") && !change.ends_with("=null")) all.insert(change);
  }
  return all;
}

// Lets the overrides of a game day play its faults in today's file. False if the design or those
// faults have changed.
bool adapt_to_file(v1::RunRecord& record, const LearningSimulator& simulator) {
  if (!record.has_game_day())
    return record.digest() == simulator.load(sim::played_scenario(record).selection).digest;
  const sim::ReloadedScenario reloaded =
      sim::reload_played(sim::played_scenario(record), simulator.load);
  const Overrides& overrides = reloaded.selection.overrides;
  record.mutable_overrides()->Assign(overrides.begin(), overrides.end());
  return reloaded.is_unchanged || has_learned(reloaded.loaded.scenario);
}

class ObservationListing {
 public:
  ObservationListing(const std::string& variant, const LearningSimulator& simulator)
      : variant_(variant), simulator_(simulator) {}

  ObservationList list(const StagingRecords& records, int most_repeats) && {
    std::vector<const Stored<v1::Measurement>*> measurements;
    measurements.reserve(records.measurements.size());
    for (const auto& stored : records.measurements) measurements.push_back(&stored);
    std::ranges::stable_sort(measurements, {},
                             [](const auto* one) { return one->value.baseline().measured_at(); });
    for (const auto* stored : measurements) add_trials(stored->file, stored->value);
    const std::vector<const Stored<v1::RunRecord>*> days = latest_days(records, most_repeats);
    for (const auto* day : days) {
      if (is_outdated(day->value, days)) {
        note(day->file, "a later game day of the same faults went differently, so it is left out");
      } else {
        add_game_day(day->file, day->value);
      }
    }
    if (healthy_) list_.observations.insert(list_.observations.begin(), *std::move(healthy_));
    return std::move(list_);
  }

 private:
  void note(const std::string& file, const std::string& text) {
    list_.notes.push_back(fmt::format("{}: {}", file, text));
  }

  bool is_same_system(const std::string& played) {
    const auto [same, is_new] = is_same_system_.try_emplace(played);
    if (is_new) same->second = models_same_system(played, variant_, simulator_);
    return same->second;
  }

  // A weekly series repeats its faults, and further repeats would only cost time.
  std::vector<const Stored<v1::RunRecord>*> latest_days(const StagingRecords& records, int most) {
    std::vector<const Stored<v1::RunRecord>*> days;
    for (const auto& stored : records.game_days) days.push_back(&stored);
    const auto all = days;
    std::ranges::stable_sort(days, std::greater(),
                             [](const auto* one) { return one->value.game_day().started_at(); });
    std::map<std::pair<std::set<std::string>, std::string>, int> repeats;
    std::set<const Stored<v1::RunRecord>*> kept;
    for (const auto* day : days) {
      const std::string& played = day->value.variant();
      if (++repeats[{fault_overrides(day->value), is_same_system(played) ? variant_ : played}] <=
          most)
        kept.insert(day);
    }
    days = all;
    std::erase_if(days, [&](const auto* day) { return !kept.contains(day); });
    return days;
  }

  bool is_outdated(const v1::RunRecord& day,
                   const std::vector<const Stored<v1::RunRecord>*>& days) {
    return std::ranges::any_of(days, [&](const Stored<v1::RunRecord>* stored) {
      const v1::RunRecord& later = stored->value;
      if (later.game_day().started_at() <= day.game_day().started_at() ||
          fault_overrides(day) != fault_overrides(later) || !played_part(later).idle_faults.empty())
        return false;
      if (day.variant() != later.variant() &&
          !(is_same_system(day.variant()) && is_same_system(later.variant())))
        return false;
      return have_other_figures(play_of(day), play_of(later));
    });
  }

  Observation located(Observation seen, const std::string& file, const std::string& played) {
    seen.file = file;
    if (!is_same_system(played)) seen.other_variant = played;
    return seen;
  }

  void offer_healthy(const v1::Baseline& baseline, const std::string& file,
                     const std::string& played) {
    std::optional<Observation> seen = healthy_observation(baseline);
    if (!seen) return;
    Observation own = located(*std::move(seen), file, played);
    const std::pair rank(!own.other_variant, baseline.measured_at());
    if (rank < healthy_rank_) return;
    healthy_rank_ = rank;
    healthy_ = std::move(own);
  }

  void add_trials(const std::string& file, const v1::Measurement& measurement) {
    offer_healthy(baseline_in(measurement), file, measurement.variant());
    for (Observation& trial : trial_observations(measurement)) {
      std::erase_if(list_.observations, [&](const Observation& earlier) {
        return earlier.title == trial.title && earlier.file != file;
      });
      list_.observations.push_back(located(std::move(trial), file, measurement.variant()));
    }
  }

  void add_game_day(const std::string& file, v1::RunRecord record) {
    if (record.game_day().has_trial())
      return note(file, "a trial counts only through its measurement, so it is left out");
    if (lacks_prediction(record.game_day()))
      return note(file, fmt::format("{}, so it is left out", kNoPrediction));
    if (stand_in_of(record))
      return note(file, "agents played only a stand-in for its fault, so it is left out");
    if (std::ranges::any_of(record.game_day().impacts(), &v1::InjectionImpact::has_begun_late))
      return note(file, "its fault was shorter than planned, so it is left out");
    for (const v1::ProbeCoverage& probe : record.game_day().probes()) {
      if (!probe.lost_part().empty())
        return note(
            file,
            fmt::format(
                "the probe of {} may have taken error pages for good answers, so it is left out",
                probe.capability()));
    }
    for (const std::string& omission : omissions_of(record)) note(file, omission);
    if (played_part(record).is_empty()) return;
    if (!adapt_to_file(record, simulator_))
      note(file, "the scenario has changed since; the present one is fitted");
    offer_healthy(baseline_in(record), file, record.variant());
    list_.observations.push_back(located(game_day_observation(record), file, record.variant()));
  }

  const std::string& variant_;
  const LearningSimulator& simulator_;
  std::map<std::string, bool> is_same_system_;  // by played variant
  std::optional<Observation> healthy_;
  std::pair<bool, double> healthy_rank_;
  ObservationList list_;
};

}  // namespace

std::string variant_of_records(const StagingRecords& records, const LearningSimulator& simulator) {
  std::multimap<double, std::string> used;  // by time
  for (const auto& [file, one] : records.measurements)
    used.emplace(one.baseline().measured_at(), one.variant());
  for (const auto& [file, one] : records.game_days)
    used.emplace(one.game_day().started_at(), one.variant());
  for (auto one = used.rbegin(); one != used.rend(); ++one) {
    if (has_learned(simulator.load({one->second}).scenario)) return one->second;
  }
  if (records.game_days.empty()) return "";
  const std::string& first = records.game_days.front().value.variant();
  const auto is_first = [&](const auto& one) { return one.value.variant() == first; };
  return std::ranges::all_of(records.game_days, is_first) && simulator.load({first}).errors.empty()
             ? first
             : "";
}

ObservationList observations_in(const StagingRecords& records, const std::string& variant,
                                const LearningSimulator& simulator, int most_repeats) {
  return ObservationListing(variant, simulator).list(records, most_repeats);
}

}  // namespace chokepoint::controller
