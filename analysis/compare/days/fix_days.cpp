// Single remedies often gain nothing, as when three components share a zone. So each day gets all
// that fit, in rounds, and then loses those that it does not need, the most expensive first.
#include "analysis/compare/days/fix_days.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "analysis/compare/days/day_cases.h"
#include "analysis/compare/days/day_remedies.h"
#include "analysis/compare/days/design_table.h"
#include "analysis/compare/days/untried_events.h"
#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/plain_words.h"
#include "analysis/judge/record/reading.h"
#include "analysis/search/fix/fix_summary.h"
#include "analysis/search/fix/trust_fix.h"

namespace chokepoint::sim {
namespace {

// The cases of a day that fail, and those that are unknown. Less is better.
using DayScore = std::pair<std::ptrdiff_t, std::ptrdiff_t>;

int verdict_rank(const DayScore& score) { return score.first > 0 ? 2 : score.second > 0 ? 1 : 0; }

class DayFixer {
 public:
  using OnNews = std::function<void(const v1::DaysFix&)>;

  DayFixer(const Design& design, const std::vector<Day>& days, Effort effort, const OnNews& on_news)
      : base_(design), days_(days), effort_(std::move(effort)), on_news_(on_news) {
    effort_.judges_each_case = true;
    designs_.emplace(IdSet(), Changed{{}, design.scenario});
  }

  Result<FixedDays> find() {
    if (on_news_) preview();
    for (std::size_t day = 0; day < days_.size() && !error_; ++day) {
      begin_step(fmt::format("Trying remedies for {} (day {} of {}).", days_[day].spec.name(),
                             day + 1, days_.size()));
      fix(day);
    }
    begin_step("Removing the changes that are not needed.");
    // A later remedy may do the work of an earlier one.
    const IdSet all = chosen_;
    chosen_ = pruned(all, {}, [&](const IdSet& fewer) {
      return std::ranges::all_of(improved_,
                                 [&](auto day) { return reaches(fewer, day, score(all, day)); }) &&
             !day_made_worse(fewer, all);
    });
    FixedDays fixed = conclude();
    if (error_) return *error_;
    return fixed;
  }

 private:
  struct Changed {
    std::vector<std::string> overrides;
    v1::Scenario scenario;
  };

  void preview() {
    step_ = "First runs.";
    first_runs_ = SharedRuns::create_on_disk();
    const auto play_at = [&](std::size_t day) {
      return DesignAndEvent{base_, bad_day(days_[day])};
    };
    Effort effort = effort_of({});
    effort.stops_at_first_miss = true;
    // An error comes again with the verdict.
    std::ignore = preview_each(days_.size(), play_at, effort,
                               [&](std::size_t day, const Result<Played>& result, bool is_final) {
                                 add_cell({}, day, result, is_final);
                                 return Ok{};
                               });
  }

  Effort effort_of(const IdSet& ids) const {
    Effort effort = effort_;
    if (ids.empty()) effort.first_runs = first_runs_.get();
    return effort;
  }

  void add_cell(const IdSet& ids, std::size_t day, const Result<Played>& result, bool is_final) {
    if (!on_news_ || !result) return;
    v1::TableCell& cell = cells_[{ids, day}] = cell_of_run(result->worst().record);
    set_status_of_verdict(cell);
    if (!is_final) mark_as_provisional(cell);
    if (ids.empty()) tell_news();
  }

  void begin_step(std::string step) {
    step_ = std::move(step);
    if (on_news_) tell_news();
  }

  void tell_news() const {
    v1::DaysFix so_far;
    so_far.set_headline("Provisional. " + step_);
    for (const std::size_t id : chosen_)
      *so_far.mutable_fix()->add_remedies() = remedies_[id].remedy;
    for (std::size_t day = 0; day < days_.size(); ++day) {
      const auto before = cells_.find({{}, day});
      if (before == cells_.end() || before->second.status() == v1::TableCell::STATUS_HOLDS)
        continue;
      v1::FixedDay& row = *so_far.add_days();
      row.set_name(days_[day].spec.name());
      *row.mutable_before() = before->second;
      const auto after = cells_.find({chosen_, day});
      if (!chosen_.empty() && after != cells_.end()) *row.mutable_after() = after->second;
    }
    on_news_(so_far);
  }

  // Each remedy edits the result of the earlier ones.
  const Result<Changed>& changed(const IdSet& ids) {
    if (const auto known = designs_.find(ids); known != designs_.end()) return known->second;
    const auto apply = [&]() -> Result<Changed> {
      const Result<Changed>& before = changed({ids.begin(), std::prev(ids.end())});
      if (!before) return before;
      const DayRemedy& last = remedies_[*ids.rbegin()];
      const auto exists = [&](const auto& name) {
        return before->scenario.components().contains(name);
      };
      if (!std::ranges::all_of(last.edited, exists))
        return Error{.message = "it needs another remedy"};
      DesignEdit edit(before->scenario);
      last.apply(edit);
      std::vector<std::string> overrides;
      for (const v1::Change& change : edit.changes()) overrides.push_back(as_override(change));
      overrides = merged_overrides(before->overrides, overrides);
      Result<v1::Scenario> scenario = base_.load(overrides);
      if (!scenario) return scenario.error();
      return Changed{std::move(overrides), *std::move(scenario)};
    };
    return designs_.emplace(ids, apply()).first->second;
  }

  Design design_with(const IdSet& ids) {
    const Changed& one = *changed(ids);
    return {one.scenario, base_.options, [this, &one](const std::vector<std::string>& more) {
              std::vector<std::string> all = one.overrides;
              all.insert(all.end(), more.begin(), more.end());
              return base_.load(all);
            }};
  }

  Result<Played> played(const IdSet& ids, const Day& day, const Effort& effort) {
    if (error_) return *error_;
    Result<Played> result = play(design_with(ids), bad_day(day), effort);
    if (!result &&
        (result.error().code == Code::unavailable || result.error().code == Code::timed_out))
      error_ = result.error();
    return result;
  }

  // Without `is_full`, one seed decides.
  DayScore score(const IdSet& ids, std::size_t day, bool is_full = true) {
    const auto [entry, is_new] = scores_.try_emplace({ids, day, is_full});
    if (!is_new) return entry->second;
    const Result<Played> result =
        played(ids, days_[day], is_full ? effort_of(ids) : effort_.for_one_seed());
    if (is_full) add_cell(ids, day, result, true);
    if (!result) return entry->second = {0, result.error().code == Code::not_found ? 0 : 1};
    const auto answer = [](const PlayedCase& one) { return one.record.judgement().answer(); };
    return entry->second = {std::ranges::count(result->cases, v1::ANSWER_FAILS, answer),
                            std::ranges::count(result->cases, v1::ANSWER_UNKNOWN, answer)};
  }

  bool reaches(const IdSet& ids, std::size_t day, const DayScore& goal) {
    return score(ids, day, false) <= goal && score(ids, day) <= goal;
  }

  // While nothing fails: the capabilities that miss an objective, and the largest share of errors.
  std::pair<int, double> at_rest(const IdSet& ids) {
    const auto [entry, is_new] = rest_.try_emplace(ids);
    if (!is_new) return entry->second;
    const Result<Played> calm = played(ids, {}, effort_.for_figures());
    if (!calm) return entry->second = {0, 1};
    const v1::RunFindings found = findings::assess(calm->worst().record);
    double share = 0;
    for (const v1::CapabilityImpact& one : found.capabilities())
      share = std::max(share, one.failed_share());
    return entry->second = {judge_at_peak(calm->worst().record, effort_).harm().capabilities_size(),
                            share};
  }

  bool is_viable(const IdSet& ids) {
    return changed(ids) && !lowers_a_count(base_.scenario, changed(ids)->scenario) &&
           at_rest(ids).first <= at_rest({}).first &&
           at_rest(ids).second <= std::max(kRareErrorShare, kClearFactor * at_rest({}).second);
  }

  std::optional<std::size_t> day_made_worse(const IdSet& ids, const IdSet& before) {
    for (std::size_t day = 0; day < days_.size(); ++day) {
      const int rank = verdict_rank(score(before, day));
      if (rank < 2 && verdict_rank(score(ids, day)) > rank) return day;
    }
    return std::nullopt;
  }

  IdSet pruned(IdSet ids, const IdSet& kept, const std::function<bool(const IdSet&)>& is_enough) {
    std::vector<std::size_t> order(ids.rbegin(), ids.rend());
    std::ranges::stable_sort(order, std::greater<>(), [&](auto id) { return remedies_[id].cost; });
    // A remedy that another one builds on can go only after that one.
    for (std::size_t before = 0; std::exchange(before, ids.size()) != ids.size();) {
      for (const std::size_t id : order) {
        IdSet fewer = ids;
        if (!kept.contains(id) && fewer.erase(id) > 0 && is_viable(fewer) && is_enough(fewer))
          ids = fewer;
      }
    }
    return ids;
  }

  // `start` with the fewest further remedies that give the day its best score.
  IdSet improved(const IdSet& start, std::size_t day, const std::set<std::string>& excluded) {
    constexpr int kMostRounds = 4;
    IdSet best = start;
    IdSet all = start;
    for (int round = 0; round < kMostRounds && score(best, day) != DayScore(); ++round) {
      const Result<Played> result = played(all, days_[day], effort_);
      const IdSet before = all;
      if (!result) break;
      for (DayRemedy& remedy : remedies_for_day(design_with(before), *result)) {
        if (excluded.contains(remedy.remedy.text())) continue;
        IdSet more = all;
        more.insert(remedies_.size());
        remedies_.push_back(std::move(remedy));
        if (is_viable(more)) all = more;
      }
      if (all == before) break;
      if (score(all, day) < score(best, day)) best = all;
    }
    const DayScore goal = score(best, day);
    return pruned(best, start, [&](const IdSet& fewer) { return reaches(fewer, day, goal); });
  }

  // A day that the remedies make worse gets its own. If that fails, other remedies are tried.
  void fix(std::size_t day) {
    constexpr int kMostAttempts = 2;
    std::set<std::string> excluded;
    for (int attempt = 0; attempt < kMostAttempts; ++attempt) {
      const IdSet own = improved(chosen_, day, excluded);
      if (own == chosen_) return;
      IdSet all = own;
      std::set<std::size_t> mended = {day};
      std::optional<std::size_t> worse = day_made_worse(all, chosen_);
      for (; worse && mended.insert(*worse).second; worse = day_made_worse(all, chosen_))
        all = improved(all, *worse, excluded);
      if (!worse && score(all, day) < score(chosen_, day)) {
        chosen_ = all;
        improved_.merge(mended);
        return;
      }
      for (const std::size_t id : own) excluded.insert(remedies_[id].remedy.text());
    }
  }

  void add_fixed_day(std::size_t day, const v1::TableDay& row, v1::DaysFix& report) {
    v1::FixedDay& one = *report.add_days();
    one.set_name(row.name());
    one.set_title(row.title());
    *one.mutable_before() = row.cells(0);
    *one.mutable_after() = row.cells(1);
    one.mutable_before()->clear_note();
    one.mutable_after()->clear_note();
    const DayScore goal = score(chosen_, day);
    if (goal < score({}, day)) {
      for (const std::size_t id :
           pruned(chosen_, {}, [&](const IdSet& fewer) { return reaches(fewer, day, goal); }))
        one.add_remedies(
            static_cast<std::uint32_t>(std::distance(chosen_.begin(), chosen_.find(id))));
    }
    if (goal == DayScore()) return;
    const Result<Played> result = played(chosen_, days_[day], effort_);
    one.set_next_step(result ? question_for_day(*result)
                             : stories::as_sentence(result.error().message));
  }

  FixedDays conclude() {
    FixedDays fixed{.overrides = changed(chosen_)->overrides};
    v1::Fix& fix = *fixed.report.mutable_fix();
    fix.set_moves_tried(static_cast<std::uint32_t>(remedies_.size()));
    for (const std::size_t id : chosen_)
      (*fix.add_remedies() = remedies_[id].remedy).set_is_proved(true);
    note_replaced_failovers(fix);
    if (!chosen_.empty()) add_fix_cost(base_.scenario, changed(chosen_)->scenario, fix);

    DesignTableBuilder builder(base_.options.seed);
    builder.add_design("before", "", "", base_.scenario);
    builder.add_design("after", "", "", changed(chosen_)->scenario);
    for (const Day& day : days_) {
      const int row = builder.add_day(day.spec);
      builder.set_played({row, 0}, played({}, day, effort_));
      builder.set_played({row, 1}, played(chosen_, day, effort_));
    }
    const v1::DesignTable table = std::move(builder).finish_without_choice();
    for (std::size_t day = 0; day < days_.size(); ++day) {
      if (score({}, day) != DayScore())
        add_fixed_day(day, table.days(static_cast<int>(day)), fixed.report);
    }
    fixed.report.set_headline(headline(table, fixed.report));
    return fixed;
  }

  std::string headline(const v1::DesignTable& table, const v1::DaysFix& report) {
    const auto days = std::ranges::count_if(table.days(), is_played);
    std::string text = fmt::format("holds on {} of {} bad day{}", table.designs(1).holds(), days,
                                   days == 1 ? "" : "s");
    text = days == 0 ? table.headline()
           : chosen_.empty()
               ? fmt::format("The design {}{}.", text,
                             report.days().empty() ? "" : ", and no standard remedy helps")
               : fmt::format("With {} change{}, the design {} instead of {}.", chosen_.size(),
                             chosen_.size() == 1 ? "" : "s", text, table.designs(0).holds());
    std::vector<std::string> left;
    for (const v1::FixedDay& day : report.days()) {
      if (!day.next_step().empty()) left.push_back(day.name());
    }
    if (!left.empty()) text += fmt::format(" Could not fix {}.", findings::listed(left));
    if (at_rest(chosen_).first > 0) text += " It fails even without a fault.";
    std::vector<v1::Fault> phases;
    for (const Day& day : days_)
      phases.insert(phases.end(), day.spec.phases().begin(), day.spec.phases().end());
    for (const auto& [word, meant] : similar_targets({base_.scenario}, phases))
      text += fmt::format(" It has no target '{}'; did you mean '{}'?", word, meant.name);
    return text;
  }

  const Design& base_;
  const std::vector<Day>& days_;
  Effort effort_;
  const OnNews& on_news_;
  // Only for the news.
  std::string step_;
  std::unique_ptr<SharedRuns> first_runs_;
  std::map<std::pair<IdSet, std::size_t>, v1::TableCell> cells_;

  std::vector<DayRemedy> remedies_;  // an IdSet holds positions in it
  std::map<IdSet, Result<Changed>> designs_;
  std::map<std::tuple<IdSet, std::size_t, bool>, DayScore> scores_;
  std::map<IdSet, std::pair<int, double>> rest_;
  IdSet chosen_;
  std::set<std::size_t> improved_;  // the days for which remedies were chosen
  std::optional<Error> error_;      // after it, nothing is played
};

}  // namespace

Result<FixedDays> fix_days(const Design& design, const std::vector<Day>& days, Effort effort,
                           const std::function<void(const v1::DaysFix&)>& on_news) {
  const SearchOptions options{.seed = design.options.seed, .workers = effort.workers};
  Result<FixedDays> fixed = DayFixer(design, days, std::move(effort), on_news).find();
  if (!fixed || fixed->overrides.empty()) return fixed;
  v1::Fix& fix = *fixed->report.mutable_fix();
  if (Status done =
          review_expectations(design.scenario, *design.load(fixed->overrides), options, fix);
      !done)
    return done.error();
  for (const std::string& name : fix.removed_expectations())
    fixed->overrides.push_back("expect." + name + "=null");
  return fixed;
}

}  // namespace chokepoint::sim
