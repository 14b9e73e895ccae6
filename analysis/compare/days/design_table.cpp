#include "analysis/compare/days/design_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <set>

#include "analysis/compare/days/table_headline.h"
#include "analysis/compare/days/table_register.h"
#include "analysis/compare/days/untried_events.h"
#include "analysis/design/failures/failures.h"
#include "analysis/design/spared_parts.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/judge.h"
#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/no_verdict.h"
#include "analysis/judge/record/plain_words.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/record/statements.h"
#include "analysis/judge/run_checks.h"
#include "analysis/play/harm_ranges.h"
#include "analysis/play/risk.h"
#include "analysis/play/words/condition_words.h"
#include "analysis/register/journeys.h"
#include "analysis/year/background.h"
#include "scenarios/model/defects.h"
#include "scenarios/model/design_name.h"
#include "scenarios/model/health_checks.h"
#include "scenarios/model/open_caches.h"
#include "sim/users/price.h"
#include "sim/world/states.h"

namespace chokepoint::sim {
namespace {

using TableCell = v1::TableCell;

void set_cell_status(TableCell::Status status, TableCell& cell) {
  static const std::map<TableCell::Status, const char*> kWords = {
      {TableCell::STATUS_HOLDS, "holds"},
      {TableCell::STATUS_FAILS, "FAILS"},
      {TableCell::STATUS_UNKNOWN, "unknown"},
      {TableCell::STATUS_NO_TARGET, "no target"},
      {TableCell::STATUS_NOT_COUNTED, "not counted"}};
  cell.set_status(status);
  cell.set_status_text(kWords.at(status));
}

// The largest harm that the objectives allow, and the lost writes if they count as much as an
// outage.
std::string brief_tolerated_harm(const v1::RunRecord& record, const v1::RunFindings& found) {
  std::vector<Check> checks = tolerated_checks(record, found);
  std::erase_if(checks, [](const Check& one) { return one.value.empty(); });
  const v1::Harm& harm = record.judgement().harm();
  std::vector<std::string> parts;
  const bool has_writes = found.lost_writes_s() > harm.lost_writes_s() && !harm.loses_all_data();
  if (!is_harmful(harm) && checks.size() > (has_writes ? 1 : 0))
    parts.push_back(record.design().capabilities_size() > 1 ? checks[0].text()
                                                            : checks[0].result());
  if (has_writes && found.lost_writes_s() >= kDefaultRto) parts.push_back(checks.back().result());
  return fmt::format("{}", fmt::join(parts, "; "));
}

// What the word of the cell leaves open.
std::string open_point_in(const v1::Judgement& judgement) {
  if (judgement.answer() == v1::ANSWER_FAILS) return "";
  std::string remark = remark_of(judgement);
  const std::string clause = conditions_clause(judgement.answer(), judgement.conditions());
  if (clause.empty()) return remark;
  const bool asks = judgement.answer() == v1::ANSWER_UNKNOWN && !remark.empty();
  return (asks ? remark + " " : "") + stories::as_sentence(clause);
}

// Faults of a day are numbered in the order of its phases.
std::set<std::string> first_hit_in(const v1::RunRecord& record) {
  std::set<std::string> hit;
  for (const std::string& name : record.judgement().faults()) {
    const auto fault = record.design().faults().find(name);
    if (fault == record.design().faults().end() || is_defect(fault->second)) continue;
    for (const std::string& target : state_of(fault->second).of->of()) {
      const std::string owner = owner_of(record.design(), target);
      hit.insert(owner.empty() ? target : owner);
    }
    break;
  }
  return hit;
}

void append_note(const std::string& sentence, std::string& note) {
  note += note.empty() || sentence.empty() ? sentence : " " + sentence;
}

}  // namespace

TableCell cell_of_run(const v1::RunRecord& record) {
  TableCell cell;
  *cell.mutable_judgement() = record.judgement();
  cell.set_outcome(record.outcome());
  cell.set_reproduce(record.reproduce());
  const v1::RunFindings found = findings::assess(record);
  cell.set_longest_outage_s(found.longest_outage_s());
  if (std::ranges::any_of(found.capabilities(), &v1::CapabilityImpact::is_lasting))
    cell.set_is_lasting(true);
  const std::string missed =
      brief_harm(scope_of_run(record.design(), record), record.judgement().harm());
  const std::string tolerated = brief_tolerated_harm(record, found);
  cell.set_harm_text(missed + (missed.empty() || tolerated.empty() ? "" : "; ") + tolerated);
  return cell;
}

void set_status_of_verdict(TableCell& cell) {
  const v1::Answer answer = cell.judgement().answer();
  set_cell_status(answer == v1::ANSWER_HOLDS   ? TableCell::STATUS_HOLDS
                  : answer == v1::ANSWER_FAILS ? TableCell::STATUS_FAILS
                                               : TableCell::STATUS_UNKNOWN,
                  cell);
}

void mark_as_provisional(TableCell& cell) {
  cell.set_is_provisional(true);
  if (cell.status() == TableCell::STATUS_HOLDS) cell.set_status_text("no miss");
}

bool is_played(const v1::TableDay& day) {
  return std::ranges::count(day.cells(), TableCell::STATUS_NO_TARGET, &TableCell::status) <
         day.cells_size();
}

bool is_fully_judged(const v1::DesignTable& table) {
  for (int design = 0; design < table.designs_size(); ++design) {
    bool has_met_day = false;
    for (const v1::TableDay& day : table.days()) {
      const TableCell& cell = day.cells(design);
      if (!cell.has_judgement() && cell.status() != TableCell::STATUS_NO_TARGET) return false;
      has_met_day |= cell.has_judgement() && !day.name().empty();
    }
    if (!has_met_day) return false;
  }
  return table.misspelt_targets().empty();
}

void DesignTableBuilder::add_design(const std::string& name, const std::string& file,
                                    const std::string& variant, v1::Scenario design) {
  v1::TableDesign& column = *table_.add_designs();
  column.set_name(name);
  column.set_file(file);
  column.set_variant(variant);
  column.set_title(stories::title_or(design.variant_title(), ""));
  for (const v1::Switch& one : design.switches()) {
    if (variant == DesignName{.switches = {one.name()}}.text())
      column.set_title(stories::title_or(one.title(), ""));
  }
  column.set_currency(design.currency());
  if (const std::optional<double> price = price_of(design)) column.set_price(*price);
  context_.designs.push_back(std::move(design));
}

int DesignTableBuilder::add_day(const v1::BadDay& day) {
  const int number = table_.days_size();
  v1::TableDay& row = *table_.add_days();
  row.set_name(day.name());
  row.set_title(day.title());
  if (day.has_every()) row.set_every_s(day.every());
  if (day.has_every() && day.guessed()) row.set_is_guessed(true);
  for (int design = 0; design < table_.designs_size(); ++design) {
    row.add_cells();
    set_unplayed({number, design},
                 {.code = Code::not_found, .message = "the design has no such fault"});
  }
  context_.short_titles.push_back(day.has_short_title() ? day.short_title() : day.name());
  phases_.emplace_back(day.phases().begin(), day.phases().end());
  return number;
}

Result<Calm> calm_of(v1::RunRecord run, const Effort& effort) {
  Calm calm{.run = std::move(run), .at_peak = {}};
  calm.at_peak = judge_at_peak(calm.run, effort);
  if (!effort.follows_demand) return calm;
  Result<v1::TargetHarm> year = calm_year(calm.run, effort);
  if (!year) return year.error();
  calm.year = *std::move(year);
  if (calm.at_peak.answer() != v1::ANSWER_HOLDS || !calm.year.has_answer())
    calm.year.set_answer(calm.at_peak.answer());
  if (calm.at_peak.answer() == v1::ANSWER_FAILS && !calm.year.has_figure())
    describe_risk(calm.run.design(), calm.at_peak, calm.year);
  return calm;
}

void DesignTableBuilder::add_calm(const std::vector<Calm>& designs) {
  for (int design = 0; const Calm& one : designs)
    context_.response_times[design++] = response_times_of(one.run);
  context_.has_calm_runs = true;
  const auto is_harmless = [](const Calm& one) {
    return one.at_peak.answer() == v1::ANSWER_HOLDS && one.run.outcome() != v1::OUTCOME_MISSED &&
           std::ranges::none_of(one.year.ranges(),
                                [](const auto& range) { return range.value() > 0; });
  };
  if (std::ranges::all_of(designs, is_harmless)) return;
  v1::BadDay calm;
  calm.set_title("nothing fails");
  calm.set_short_title(calm.title());
  const int day = add_day(calm);
  for (int design = 0; const Calm& one : designs) {
    v1::RunRecord run = one.run;
    *run.mutable_judgement() = one.at_peak;
    for (const v1::CapabilityHarm& harm : one.at_peak.harm().capabilities()) {
      if (run.design().capabilities().at(harm.capability()).has_slo())
        run.set_outcome(v1::OUTCOME_MISSED);
    }
    set_run({day, design++}, run, "", {one.year});
  }
}

void DesignTableBuilder::set_cell(Position at, const TableCell& cell, const std::string& note) {
  cell_at(at) = cell;
  notes_[at] = open_point_in(cell.judgement());
  append_note(note, notes_[at]);
  if (cell.has_judgement()) set_status_of_verdict(cell_at(at));
}

void DesignTableBuilder::set_run(Position at, const v1::RunRecord& record,
                                 const std::string& target,
                                 const std::vector<v1::TargetHarm>& harms) {
  set_cell(at, cell_of_run(record));
  TableCell& cell = cell_at(at);
  const v1::Judgement& judgement = record.judgement();
  cell.set_target(target);
  cell.mutable_harms()->Assign(harms.begin(), harms.end());
  if (harms.empty() && table_.designs_size() > 1) {
    v1::TargetHarm& harm = *cell.add_harms() = harm_of_run(record, judgement);
    harm.set_target(target);
    if (judgement.answer() == v1::ANSWER_UNKNOWN) open_harm(record.design(), judgement, harm);
  }
  context_.hit[at] = first_hit_in(record);
  if (findings::has_no_verdict(record)) context_.without_verdict.insert(at);
  if (judgement.has_unrelated_harm()) unrelated_harm_[at] = judgement.unrelated_harm();
  const auto is_capped = [&](const v1::Measure& one) {
    return one.name() == "funds_lost" && one.value() > 0 &&
           record.design().components().contains(one.subject()) &&
           record.design().components().at(one.subject()).funds().limits().has_per_window();
  };
  if (std::ranges::any_of(record.measures(), is_capped))
    append_note(
        "A limit only slows thieves down. They take more later, unless payouts stay paused.",
        notes_[at]);
  for (const v1::Verdict& verdict : record.verdicts()) {
    if (!verdict.met() && record.design().expect().contains(verdict.name()))
      append_note(fmt::format("It misses the expectation {}.", verdict.name()), notes_[at]);
  }
  if (cell.status() != TableCell::STATUS_HOLDS) return;
  for (const v1::Scenario& other : context_.designs) {
    const auto spared =
        spared_parts(record.design(), other, phases_[static_cast<std::size_t>(at.day)]);
    if (spared.empty()) continue;
    discount(at, fmt::format("It holds only because the fault does not hit the one place of {}. To "
                             "try each, write 'any zone'.",
                             short_list(spared)));
    return;
  }
}

void DesignTableBuilder::set_played(Position at, const Result<Played>& played) {
  cell_at(at).Clear();
  unrelated_harm_.erase(at);
  context_.hit.erase(at);
  context_.omissions.erase(at);
  context_.discounted.erase(at);
  context_.without_verdict.erase(at);
  context_.sampled.erase(at);
  if (!played) return set_unplayed(at, played.error());
  set_run(at, played->worst().record, played->worst().target, played->harms);
  if (played->has_gap) context_.sampled.insert(at);
  if (played->omission.empty()) return;
  context_.omissions[at] = played->omission;
  note_other_event(at, played->omission);
}

void DesignTableBuilder::set_provisional(Position at) {
  mark_as_provisional(cell_at(at));
  notes_.erase(at);
}

void DesignTableBuilder::discount(Position at, const std::string& reason) {
  context_.discounted.insert(at);
  note_other_event(at, reason);
}

void DesignTableBuilder::note_other_event(Position at, const std::string& reason) {
  if (cell_at(at).status() == TableCell::STATUS_HOLDS)
    set_cell_status(TableCell::STATUS_NOT_COUNTED, cell_at(at));
  append_note(reason, notes_[at]);
}

void DesignTableBuilder::set_unplayed(Position at, const Error& why) {
  set_cell_status(
      why.code == Code::not_found ? TableCell::STATUS_NO_TARGET : TableCell::STATUS_UNKNOWN,
      cell_at(at));
  notes_[at] = stories::as_sentence(why.hint.empty() ? why.message : why.message + "; " + why.hint);
}

std::vector<v1::Fault> DesignTableBuilder::all_phases() const {
  std::vector<v1::Fault> all;
  for (const std::vector<v1::Fault>& phases : phases_)
    all.insert(all.end(), phases.begin(), phases.end());
  return all;
}

void DesignTableBuilder::note_misspelt_targets() {
  for (const auto& [word, meant] : similar_targets(context_.designs, all_phases())) {
    if (meant.is_misspelt) table_.add_misspelt_targets(word);
    table_.add_remarks(
        fmt::format("No design has the target '{}'; did you mean '{}'?", word, meant.name));
  }
}

void DesignTableBuilder::note_untried_events() {
  const std::vector<v1::Fault> all = all_phases();
  if (const std::vector<std::string> events = untried_events(context_.designs, all);
      !events.empty())
    table_.add_remarks(fmt::format("The list does not test {}.", findings::listed(events, "or")));
  if (std::ranges::any_of(all, &v1::Fault::has_lying) &&
      std::ranges::any_of(context_.designs, has_deep_checks))
    table_.add_remarks(
        "A deep health check is assumed to notice false answers. Many real ones do not.");
  const std::vector<std::string> names = untried_components(context_.designs, all);
  table_.mutable_untried_components()->Assign(names.begin(), names.end());
  if (!names.empty())
    table_.add_remarks(fmt::format("No bad day hits all of {}.", findings::listed(names, "or")));
}

// Once for each design, before all other remarks.
void DesignTableBuilder::note_unrelated_harm() {
  const int others = table_.remarks_size();
  std::set<int> told;
  for (const auto& [at, sentence] : unrelated_harm_) {
    if (told.insert(at.design).second)
      table_.add_remarks(fmt::format("{}: {}", table_.designs(at.design).name(), sentence));
  }
  auto& remarks = *table_.mutable_remarks();
  std::rotate(remarks.begin(), remarks.begin() + others, remarks.end());
}

void DesignTableBuilder::note_open_caches() {
  for (const v1::Scenario& design : context_.designs) {
    for (const OpenCache& cache : open_caches(design)) {
      const std::string remark = stories::as_sentence(cache.warning() + "; " + cache.hint());
      if (!std::ranges::contains(table_.remarks(), remark)) table_.add_remarks(remark);
    }
  }
}

void DesignTableBuilder::complete_cells() {
  note_unrelated_harm();
  for (const v1::TableDay& day : table_.days()) {
    for (const TableCell& cell : day.cells()) {
      if (cell.is_provisional()) table_.set_provisional_cells(table_.provisional_cells() + 1);
    }
  }
  // The notes of days that have no row on a screen come last.
  for (const bool has_row : {true, false}) {
    for (const auto& [at, note] : notes_) {
      if (note.empty() || is_played(table_.days(at.day)) != has_row) continue;
      const auto number = std::ranges::find(table_.notes(), note) - table_.notes().begin();
      if (number == table_.notes_size()) table_.add_notes(note);
      cell_at(at).set_note(static_cast<std::uint32_t>(number + 1));
    }
  }
  for (int design = 0; design < table_.designs_size(); ++design) {
    table_.mutable_designs(design)->set_holds(days_with(table_, design, TableCell::STATUS_HOLDS));
    table_.mutable_designs(design)->set_fails(days_with(table_, design, TableCell::STATUS_FAILS));
  }
}

v1::DesignTable DesignTableBuilder::finish_without_choice() && {
  complete_cells();
  return std::move(table_);
}

// A design without any price needs no remark, because its column shows that.
void DesignTableBuilder::note_prices() {
  for (int design = 1; design < table_.designs_size(); ++design) {
    const std::string doubt =
        price_doubt(context_.designs[static_cast<std::size_t>(design)], context_.designs.front());
    if (table_.designs(design).has_price() && !doubt.empty())
      table_.add_remarks(
          fmt::format("The price of {} is unknown: {}.", table_.designs(design).name(), doubt));
  }
}

Comparison DesignTableBuilder::finish(std::size_t days_left) && {
  note_open_caches();
  note_prices();
  complete_cells();
  context_.has_all_days &= days_left == 0;
  Comparison comparison{std::move(table_), std::move(context_)};
  add_choice(comparison);
  v1::DesignTable& table = comparison.table;
  table.set_headline(table_headline(comparison));
  if (comparison.books.covers_year && std::ranges::any_of(table.days(), is_played))
    add_register(comparison);
  if (days_left > 0) {
    table.set_days_left(static_cast<std::uint32_t>(days_left));
    if (table.has_provisional_cells()) return comparison;
    table.set_headline(fmt::format("Unfinished: {} more {} not played. So far: {}", days_left,
                                   days_left > 1 ? "days were" : "day was", table.headline()));
  }
  return comparison;
}

}  // namespace chokepoint::sim
