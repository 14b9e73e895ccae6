#include "analysis/briefing/run.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <ranges>
#include <set>
#include <utility>

#include "analysis/briefing/bands.h"
#include "analysis/briefing/items.h"
#include "analysis/briefing/limits.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/record/amounts.h"
#include "analysis/judge/record/clock.h"
#include "analysis/judge/record/damages.h"
#include "analysis/judge/record/fault_words.h"
#include "analysis/judge/record/missed_verdicts.h"
#include "analysis/judge/record/no_fault.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/record/statements.h"
#include "analysis/judge/run_checks.h"
#include "scenarios/model/incident.h"
#include "scenarios/model/objectives.h"
#include "scenarios/model/readable.h"

namespace chokepoint::briefing {
namespace {

using findings::length_of;

// With three significant digits: 25.4 million or 367,000.
std::string rounded_count(double number) {
  if (number >= 1e9) return fmt::format("{:.3g} billion", number / 1e9);
  if (number >= 999500) return fmt::format("{:.3g} million", number / 1e6);
  const double step = number >= 1e5 ? 1000 : number >= 1e4 ? 100 : number >= 1e3 ? 10 : 1;
  return findings::reading(std::round(number / step) * step, v1::UNIT_NONE);
}

std::string design_of_run(const v1::RunRecord& record) {
  return record.scenario() + (record.variant().empty() ? "" : ", " + record.variant());
}

class RunNarrator {
 public:
  RunNarrator(const v1::RunRecord& record, const v1::RunFindings& found)
      : record_(record), found_(found) {}

  v1::Briefing tell() && {
    add_head();
    add_section(limits_section(record_.range_answers()), briefing_);
    if (has_verdict_ || !is_incident_) add_section(journeys(), briefing_);
    if (is_incident_) add_section(timeline(), briefing_);
    add_section(facts(), briefing_);
    if (!is_incident_) add_section(timeline(), briefing_);
    add_section(bands_section(record_.range_bands()), briefing_);
    const v1::Harm& harm = judgement_.harm();
    briefing_.add_footer(harm.has_risk() && harm.risk().seed() != record_.seed()
                             ? fmt::format("Table of seed {}, the rest of seed {}",
                                           harm.risk().seed(), record_.seed())
                             : fmt::format("Figures of seed {}", record_.seed()));
    return std::move(briefing_);
  }

 private:
  void add_head() {
    const findings::Clock clock(record_);
    std::vector<std::string> sentences;
    for (const v1::Statement& one : found_.details()) sentences.push_back(one.text());
    if (is_incident_ && !has_verdict_) {
      briefing_.set_title(found_.headline().text());
      briefing_.set_subject(fmt::format("{}", fmt::join(sentences, " ")));
      briefing_.add_footer(design_of_run(record_));
    } else {
      briefing_.set_title(run_title(record_));
    }
    if (clock.has_date())
      briefing_.add_footer(fmt::format("From {} {} UTC", clock.date(0), clock.time(0)));
    if (has_verdict_) *briefing_.mutable_answer() = status(judgement_.answer());
  }

  // A bad day fills in the limits that the design leaves out.
  bool is_of_day(const sim::Check& check) const {
    const v1::DefaultObjectives& given = record_.design().default_objectives();
    const auto spec = record_.design().capabilities().find(check.subject);
    const bool is_store = spec == record_.design().capabilities().end();
    const std::string change = std::string("default_objectives.") + (is_store ? "rpo=" : "rto=");
    return (is_store || !spec->second.slo().has_rto()) &&
           check.limit == exact_duration(is_store ? given.rpo() : given.rto()) &&
           std::ranges::any_of(record_.overrides(),
                               [&](const std::string& one) { return one.starts_with(change); });
  }

  void add_check(const sim::Check& check, v1::Answer answer, Section& section) const {
    add_row(section,
            {has_verdict_ ? status(answer) : dim(found_.has_no_fault() ? "not tested" : ""),
             strong(check.subject), plain(check.value.empty() ? "up" : check.value),
             plain(check.limit + (check.is_default   ? " (default)"
                                  : is_of_day(check) ? " (for this event)"
                                                     : ""))});
  }

  // The stated objectives that the judgement's harm does not cover.
  void add_objectives(Section& section) const {
    const v1::Harm& harm = judgement_.harm();
    for (const v1::Verdict& one : record_.verdicts()) {
      if (findings::is_expectation(one, record_)) continue;
      for (const auto& [name, spec] : record_.design().capabilities()) {
        const auto harmed =
            std::ranges::find(harm.capabilities(), name, &v1::CapabilityHarm::capability);
        const bool is_harmed = harmed != harm.capabilities().end();
        const v1::Answer answer = one.met() ? met_answer() : v1::ANSWER_FAILS;
        if (one.name() == objective_name("p95", name) && !(is_harmed && harmed->is_too_slow())) {
          add_check({name,
                     fmt::format("p95 {}{}", findings::reading(one.value(), v1::UNIT_DURATION),
                                 one.met() ? "" : ", also without a fault"),
                     exact_duration(spec.slo().p95())},
                    answer, section);
        } else if (one.name() == objective_name("target", name) && !found_.has_no_fault()) {
          add_check({name, "available " + readable_text(one.observed()), one.expected()}, answer,
                    section);
        } else if (one.name() == objective_name("rpo", name) && !one.has_value() &&
                   !harm.loses_all_data()) {
          add_check({name, "lost writes " + one.observed(), exact_duration(spec.slo().rpo())},
                    v1::ANSWER_UNKNOWN, section);
        }
      }
    }
  }

  // Where nothing misses a limit, an open question is about all rows.
  v1::Answer met_answer() const {
    return sim::is_harmful(judgement_.harm()) ? v1::ANSWER_HOLDS : judgement_.answer();
  }

  Section journeys() const {
    Section section;
    section.set_id("journeys");
    set_columns(section, {"", "", "result", "limit"});
    const sim::HarmScope scope = sim::scope_of_run(record_.design(), record_);
    const v1::Harm& harm = judgement_.harm();
    for (const sim::Check& check : sim::loss_checks(scope, harm))
      add_check(check, judgement_.answer(), section);
    for (const v1::CapabilityHarm& one : harm.capabilities()) {
      for (sim::Check& check : sim::capability_checks(scope, harm, one)) {
        if (harm.has_risk())
          check.value +=
              fmt::format(" in {} of {} runs", harm.risk().bad_runs(), harm.risk().runs());
        add_check(check, judgement_.answer(), section);
      }
    }
    add_objectives(section);
    for (const sim::Check& check : sim::tolerated_checks(record_, found_))
      add_check(check, met_answer(), section);
    const auto is_journey = [this](const v1::Briefing::Row& row) {
      return record_.design().capabilities().contains(row.cells(1).text());
    };
    section.mutable_columns(1)->set_title(!record_.has_design() ||
                                                  std::ranges::all_of(section.rows(), is_journey)
                                              ? "journey"
                                              : "journey or part");
    // Misses come first, and the journey of the timeline leads the others.
    std::ranges::stable_sort(*section.mutable_rows(), {}, [this](const v1::Briefing::Row& row) {
      const std::string& name = row.cells(1).text();
      return std::pair(row.cells(0).tone() == v1::Briefing::TONE_GOOD,
                       name != storyline().capability());
    });
    return section;
  }

  void add_causes(Section& section) const {
    Items chains;
    Items others;
    std::set<std::string> told;
    const auto add = [&](Items& items, const std::string& text) {
      if (told.insert(text).second) items.push_back(plain(text));
    };
    Items loops;
    for (const v1::OutageExplanation& why : found_.explanations()) {
      const std::string names =
          sim::short_list({why.capabilities().begin(), why.capabilities().end()}, 2);
      chains.push_back(plain(why.chain() + (found_.capabilities_size() > 1 ? " → " + names : "")));
      add(others, why.trigger());
      add(others, why.coincidence());
      for (const std::string& one : why.further_causes()) add(others, one);
      for (const std::string& one : why.obstacles()) add(others, one);
      if (told.insert(why.aftermath()).second) others.push_back(detail(plain(why.aftermath())));
      for (const std::string& one : why.loops()) add(loops, one);
    }
    chains.insert(chains.end(), others.begin(), others.end());
    add_part(section, "cause", chains);
    add_part(section, "loop", loops);
  }

  // What a row's one figure leaves out: further outages, and whose data is harmed.
  void add_extent(Section& section) const {
    Items outages;
    for (const v1::CapabilityImpact& one : found_.capabilities()) {
      if (one.is_down() && one.outage_count() > 1)
        outages.push_back(plain(fmt::format("{}: {} in {} outages", one.capability(),
                                            length_of(one.outage_s()), one.outage_count())));
    }
    add_part(section, "in all", outages);
    std::set<std::string> stores(found_.without_data().begin(), found_.without_data().end());
    for (const v1::Measure& one : record_.measures()) {
      if (sim::damage_with(&sim::Damage::measure, one.name()) != nullptr && one.value() > 0)
        stores.insert(one.subject());
    }
    add_part(section, "data of", {plain(sim::short_list({stores.begin(), stores.end()}))});
    if (const auto calls = record_.judgement().ledger().duplicated_writes(); calls > 0) {
      add_part(section, "duplicates",
               {plain(grouped_digits(calls) + (calls == 1 ? " call" : " calls")),
                plain("to avoid: idempotent: true, or a key on every retry, also a user's")});
    }
  }

  Section facts() const {
    Section section;
    section.set_id("facts");
    for (const auto& [label, amount] : findings::amounts_of(record_)) {
      const std::string money = rounded_money(amount, record_.currency());
      add_part(section, label, {plain(money)});
    }
    if (found_.failed() >= 1) {
      add_part(section, "failed", {plain(rounded_count(found_.failed()) + " requests")});
    }
    if (!is_incident_) add_extent(section);
    // Most runs do not have the outage of the table, so their causes would not explain it.
    if (const v1::Risk& risk = judgement_.harm().risk(); has_verdict_ && risk.bad_runs() > 0 &&
                                                         2 * risk.bad_runs() < risk.runs() &&
                                                         risk.seed() != record_.seed()) {
      add_part(section, "cause", {plain(fmt::format("see --seed {}", risk.seed()))});
    } else if (!is_incident_ || storyline().phases_size() < 2) {
      add_causes(section);
    }
    add_part(section, "assumed", each(found_.assumptions(), v1::Briefing::TONE_DOUBTFUL));
    add_open_points(section);
    add_expectations(section);
    return section;
  }

  void add_expectations(Section& section) const {
    Items missed;
    int met = 0;
    int predicted = 0;
    for (const v1::Verdict& one : record_.verdicts()) {
      if (!findings::is_expectation(one, record_)) continue;
      if (!one.met())
        missed.push_back(toned(findings::missed_expectation(one, record_), v1::Briefing::TONE_BAD));
      met += one.met() ? 1 : 0;
      predicted += one.basis() != v1::BASIS_GIVEN && one.basis() != v1::BASIS_CALIBRATED ? 1 : 0;
    }
    const int all = met + static_cast<int>(missed.size());
    if (all == 0) return;
    // Only predictions test the model.
    std::string remark = predicted == all ? ""
                         : predicted == 0 ? ", by fitting rather than prediction"
                                          : fmt::format(", {} by prediction", predicted);
    if (met < all) remark = record_.overrides().empty() ? "" : ", with changes to the scenario";
    missed.insert(missed.begin(),
                  toned(fmt::format("{} of {} met{}", met, all, remark),
                        met == all ? v1::Briefing::TONE_GOOD : v1::Briefing::TONE_BAD));
    add_part(section, "expectations", missed, 2);
  }

  // Only all conditions together were tested, so an unknown run shows all open ones or none.
  void add_conditions(Section& section) const {
    constexpr std::ptrdiff_t kMostOpen = 3;
    const bool holds = judgement_.answer() == v1::ANSWER_HOLDS;
    const auto open =
        std::ranges::count(judgement_.conditions(), false, &v1::Precondition::is_usual);
    Items conditions;
    for (const v1::Precondition& one : judgement_.conditions()) {
      const bool is_shown = holds || (!one.is_usual() && open <= kMostOpen);
      conditions.push_back(detail(plain(one.text()), !is_shown));
    }
    if (holds && !conditions.empty() && judgement_.are_conditions_partial())
      conditions.push_back(detail(dim("other assumed values were not tried")));
    const auto least = static_cast<std::uint32_t>(holds ? 1 : open);
    add_part(section,
             holds      ? "assumes"
             : open > 1 ? "holds with all of"
                        : "holds if",
             conditions, least);
  }

  void add_open_points(Section& section) const {
    if (found_.has_no_fault()) {
      const std::vector<std::string> choices = findings::fault_choices(record_.design());
      add_part(section, "faults",
               {doubtful(record_.design().faults().empty() ? "the scenario has none"
                         : choices.empty()
                             ? "none happened in this run"
                             : "play one with --fault: " + findings::listed(choices, "or"))});
    } else if (has_verdict_) {
      const auto settles_doubt = [this](const v1::RangeAnswer& one) {
        return one.path() == judgement_.doubt().path() && one.event().empty() &&
               one.answer() == v1::ANSWER_HOLDS;
      };
      if (std::ranges::none_of(record_.range_answers().answers(), settles_doubt)) {
        add_part(section, judgement_.answer() == v1::ANSWER_UNKNOWN ? "open" : "note",
                 {doubtful(sim::remark_of(judgement_))});
        add_conditions(section);
      }
      add_part(section, "unrelated", {doubtful(judgement_.unrelated_harm())});
    }
  }

  const v1::Storyline& storyline() const {
    return found_.course().storylines().empty() ? v1::Storyline::default_instance()
                                                : found_.course().storylines(0);
  }

  void add_phases_of_incident(const v1::Storyline& line, Section& section) const {
    const findings::Clock clock(record_);
    const bool shows_days = line.to_s() - line.from_s() >= 24 * findings::kHour;
    const auto time_of = [&](double at_s) {
      return dim(shows_days ? clock.instant(at_s) : clock.time(at_s));
    };
    section.set_title("What happened");
    set_columns(section, {"", "", ""});
    for (const v1::Phase& phase : line.phases()) {
      const char* gap = phase.event().empty() || phase.effect().empty() ? "" : " ";
      add_row(section,
              {time_of(phase.from_s()),
               dim(phase.is_lasting() ? "onwards" : length_of(phase.to_s() - phase.from_s())),
               plain(phase.event() + gap + phase.effect())});
    }
    if (!line.ending().empty())
      add_row(section, {time_of(line.phases().rbegin()->to_s()), {}, plain(line.ending())});
  }

  // A single phase would only repeat the rows above.
  Section timeline() const {
    Section section;
    section.set_id("timeline");
    const v1::Storyline& line = storyline();
    if (line.phases_size() < 2) return section;
    if (is_incident_ || line.capability().empty()) {
      add_phases_of_incident(line, section);
      return section;
    }
    set_columns(section, {">time", "event", line.capability(), "held up by"});
    const double start_s = line.phases(0).from_s();
    // Of the moments that read as the same time, the last one gives the state.
    const auto add = [&](double at_s, std::string event, const Item& state,
                         const std::string& causes) {
      const std::string time = findings::offset_of(at_s - start_s);
      if (!section.rows().empty() && section.rows().rbegin()->cells(0).text() == time) {
        const std::string earlier = section.rows().rbegin()->cells(1).text();
        event = earlier + (earlier.empty() || event.empty() ? "" : " ") + event;
        section.mutable_rows()->RemoveLast();
      }
      add_row(section, {dim(time), plain(event), state, plain(causes)});
    };
    for (const v1::Phase& phase : line.phases()) {
      const Item state = phase.down_s() > phase.impaired_s() ? toned("down", v1::Briefing::TONE_BAD)
                         : phase.impaired_s() > 0            ? doubtful("degraded")
                                                             : plain("up");
      add(phase.from_s(), phase.event(), state,
          sim::short_list({phase.causes().begin(), phase.causes().end()}, 1));
    }
    if (const v1::Phase& last = *line.phases().rbegin(); !last.is_lasting())
      add(last.to_s(), "", plain("up"), "");
    return section;
  }

  const v1::RunRecord& record_;
  const v1::RunFindings& found_;
  const v1::Judgement& judgement_ = record_.judgement();
  const bool is_incident_ = is_incident(record_.design());
  // A run without a fault proves nothing, unless it misses a limit.
  const bool has_verdict_ = record_.has_judgement() && !found_.has_no_verdict() &&
                            (!found_.has_no_fault() || sim::is_harmful(judgement_.harm()));
  v1::Briefing briefing_;
};

}  // namespace

std::string event_title(const v1::RunRecord& record) {
  const std::vector<const v1::Interval*> faults = findings::told_faults(record);
  if (findings::has_no_fault(record)) return "no fault";
  if (faults.empty()) {
    const auto& names = record.judgement().faults();
    return names.empty() ? "its faults" : findings::listed({names.begin(), names.end()});
  }
  const v1::Interval& first = *faults.front();
  std::string title = findings::fault_sentence(record, first);
  if (title.ends_with('.')) title.pop_back();
  const double seconds = first.to_s() - first.from_s();
  const auto spec = record.design().faults().find(first.subject());
  if (spec != record.design().faults().end() && !spec->second.has_title() && seconds > 0 &&
      !spec->second.has_destroyed() && first.to_s() < record.horizon_s())
    title += " for " + length_of(seconds);
  const auto more = std::ranges::count_if(faults | std::views::drop(1), [&](const auto* one) {
    return !findings::is_later_phase(one->subject(), first.subject());
  });
  return more == 0 ? title
                   : fmt::format("{}, and {} more fault{}", title, more, more == 1 ? "" : "s");
}

std::string run_title(const v1::RunRecord& record) {
  return design_of_run(record) + ", " + event_title(record);
}

v1::Briefing run_briefing(const v1::RunRecord& record, const v1::RunFindings& found) {
  return RunNarrator(record, found).tell();
}

}  // namespace chokepoint::briefing
