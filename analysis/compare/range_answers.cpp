#include "analysis/compare/range_answers.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <ranges>
#include <set>
#include <utility>

#include "analysis/compare/days/break_even.h"
#include "analysis/compare/days/change_reach.h"
#include "analysis/compare/days/day_cases.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/run_checks.h"
#include "analysis/play/play.h"
#include "analysis/play/ranges/limit_search.h"
#include "analysis/search/repeat/repeat.h"
#include "scenarios/loader/rules.h"
#include "scenarios/loader/value_paths.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/readable.h"

namespace chokepoint::sim {
namespace {

constexpr const char* kWithoutFault = "without a fault";

bool is_set_by_flag(const Design& design, const v1::ValueRange& range) {
  return std::ranges::any_of(design.options.overrides, [&](const std::string& change) {
    const std::string path = change.substr(0, change.find('='));
    return range.path() == path || range.path().starts_with(path + ".");
  });
}

// A verdict tries both ends only of such a range. For another, it assumes a usual value.
bool is_closed(const v1::ValueRange& range) { return range.has_least() && range.has_most(); }

v1::Hurts hurts_of(const v1::ValueRange& range) { return rule_of(field_at(range.path())).hurts(); }

// The first miss of a run, without its limit: "down 30 min". Empty if there is none.
std::string first_miss_of(const v1::RunRecord& record) {
  const v1::Harm& harm = record.judgement().harm();
  const HarmScope scope = scope_of_run(record.design(), record);
  std::vector<Check> checks = loss_checks(scope, harm);
  if (checks.empty() && !harm.capabilities().empty())
    checks = capability_checks(scope, harm, harm.capabilities(0));
  if (checks.empty()) return is_harmful(harm) ? "FAILS" : "";
  const Check& first = checks.front();
  const bool is_named = record.design().capabilities_size() > 1 && !first.subject.empty() &&
                        record.design().judged().of_size() != 1;
  return (is_named ? first.subject + " " : "") + first.value +
         (harm.has_risk()
              ? fmt::format(" in {} of {} runs", harm.risk().bad_runs(), harm.risk().runs())
              : "");
}

// What one value does to one event.
struct ValueResult {
  v1::Answer answer = v1::ANSWER_HOLDS;  // fails with any miss, even if a doubt could excuse it
  std::string words = {};                // why it does not hold
};

struct EventSpan {
  std::string title;
  PlayForVerdict play;
  bool has_span = false;  // some value passes
  HoldingSpan span = {};
  std::map<std::pair<std::size_t, bool>, ValueResult> results = {};  // by value; true: in full

  // The fullest result of a value that was tried.
  const std::string& words_at(std::size_t value) const {
    return results.at({value, results.contains({value, true})}).words;
  }
};

// One range of one design.
class RangeQuestion {
 public:
  // Keeps references to the design and the range.
  RangeQuestion(const Design& design, const v1::ValueRange& range, Effort effort)
      : design_(design), range_(range), effort_(std::move(effort)) {
    effort_.limits = LimitDepth::none;
    effort_.first_runs = first_runs_.get();
  }

  const std::optional<Error>& error() const { return error_; }
  std::size_t last() const { return values_.size() - 1; }
  bool has_limit(const EventSpan& one) const {
    return one.has_span && (one.span.first > 0 || one.span.last < last());
  }

  const Result<Design>& design_at(std::size_t value) {
    if (const auto known = designs_.find(value); known != designs_.end()) return known->second;
    const std::string text = format_quantity(values_[value], unit_, design_.scenario.currency());
    return designs_.emplace(value, design_.with({range_.path() + "=" + text})).first->second;
  }

  const EventSpan& seek(std::string title, PlayForVerdict play) {
    EventSpan& event = events_.emplace_back(std::move(title), std::move(play));
    const auto passes = [&](std::size_t value) {
      return result_at(event, value, false) != v1::ANSWER_FAILS;
    };
    const auto verdict = [&](std::size_t value) { return result_at(event, value, true); };
    const ValueTests tests{passes, verdict, uneven_counts(design_.scenario, range_).size()};
    const auto found = find_holding_span(values_.size(), hurts_of(range_), tests);
    event.has_span = found.has_value();
    event.span = found.value_or(HoldingSpan());
    return event;
  }

  // The verdict on an event leaves out what the design misses anyway, as with too short a timeout.
  const EventSpan& seek_without_fault() {
    return seek(kWithoutFault, [](const Design& design, const Effort& effort) {
      return calm_run_at_peak(design.scenario,
                              {.seed = design.options.seed, .samples_components = false}, effort);
    });
  }

  // The limits within which all of these hold. Each must hold somewhere.
  v1::RangeAnswer answer_for(const std::vector<const EventSpan*>& events, bool names_events) const {
    const EventSpan& lower =
        *std::ranges::max(events, {}, [](const EventSpan* one) { return one->span.first; });
    const EventSpan& upper =
        *std::ranges::min(events, {}, [](const EventSpan* one) { return one->span.last; });
    v1::RangeAnswer answer = empty_answer(v1::ANSWER_HOLDS);
    std::vector<std::string> limits;
    const auto add = [&](const char* side, const EventSpan& event, std::size_t limit,
                         std::size_t beyond) {
      const bool is_named = names_events || (event.title == kWithoutFault && events.size() > 1);
      limits.push_back(fmt::format("at {} {}{} ({}: {}{})", side, text_of(limit), noun_for(limit),
                                   text_of(beyond), is_named ? event.title + ", " : "",
                                   event.words_at(beyond)));
      return values_[limit];
    };
    if (const std::size_t first = lower.span.first; first > 0)
      answer.set_at_least(add("least", lower, first, first - 1));
    if (const std::size_t most = upper.span.last; most < last())
      answer.set_at_most(add("most", upper, most, most + 1));
    for (const EventSpan* event : events) {
      if (event->span.answer != v1::ANSWER_HOLDS) answer.set_answer(event->span.answer);
      if (const auto& other = event->span.exception) answer.set_exception(values_[*other]);
    }
    if (lower.span.first > upper.span.last) answer.set_answer(v1::ANSWER_FAILS);
    const char* const lead = answer.answer() == v1::ANSWER_HOLDS ? "holds with "
                             : answer.answer() == v1::ANSWER_FAILS
                                 ? "FAILS with every value; it needs "
                                 : "unknown, but no miss with ";
    answer.set_text(lead + (limits.empty()       ? "every value"
                            : limits.size() == 1 ? limits.front()
                                                 : limits.front() + " and " + limits.back()));
    if (answer.has_exception())
      *answer.mutable_text() +=
          fmt::format("; not monotonic: no miss with {} either", quantity_text(answer.exception()));
    return answer;
  }

  v1::RangeAnswer answer_without_span(const EventSpan& event) const {
    v1::RangeAnswer answer = empty_answer(v1::ANSWER_FAILS);
    const std::size_t best = hurts_of(range_) == v1::HURTS_HIGH ? 0 : last();
    answer.set_text(fmt::format("FAILS with every value that was tried ({}: {})", text_of(best),
                                event.words_at(best)));
    return answer;
  }

  v1::RangeAnswer empty_answer(v1::Answer verdict) const {
    v1::RangeAnswer answer;
    answer.set_path(range_.path());
    answer.set_answer(verdict);
    return answer;
  }

 private:
  std::string quantity_text(double value) const {
    return readable_quantity(value, unit_, design_.scenario.currency());
  }
  std::string text_of(std::size_t value) const { return quantity_text(values_[value]); }
  const char* noun_for(std::size_t value) const {
    return !range_.path().ends_with(".replicas") ? ""
           : values_[value] == 1                 ? " replica"
                                                 : " replicas";
  }

  v1::Answer result_at(EventSpan& event, std::size_t value, bool is_full) {
    const auto [entry, is_new] = event.results.try_emplace({value, is_full});
    if (is_new) entry->second = play_at(event, value, is_full);
    return entry->second.answer;
  }

  ValueResult play_at(const EventSpan& event, std::size_t value, bool is_full) {
    Effort effort = is_full ? effort_ : effort_.for_first_runs();
    if (!is_full) {
      effort.stops_at_first_miss = true;
      effort.cache = nullptr;  // it keeps only verdicts on all cases
    }
    const Result<Design>& design = design_at(value);
    const Result<v1::RunRecord> run = error_   ? *error_
                                      : design ? event.play(*design, effort)
                                               : design.error();
    if (!run) {
      const Code code = run.error().code;
      if (code == Code::unavailable || code == Code::timed_out) error_ = run.error();
      // With this value, the event has no target.
      if (code == Code::not_found && design) return {};
      return {v1::ANSWER_FAILS, run.error().message};
    }
    const std::string miss = first_miss_of(*run);
    if (!miss.empty()) return {v1::ANSWER_FAILS, miss};
    return {run->judgement().answer(), answer_word(run->judgement().answer())};
  }

  const Design& design_;
  const v1::ValueRange& range_;
  const std::unique_ptr<SharedRuns> first_runs_ = SharedRuns::create_on_disk();
  Effort effort_;
  const v1::Unit unit_ = unit_at(design_.scenario, range_.path());
  const std::vector<double> values_ =
      values_to_try(ends_of(range_), unit_, is_whole_number(field_at(range_.path())));
  std::map<std::size_t, Result<Design>> designs_;
  std::deque<EventSpan> events_;
  std::optional<Error> error_;
};

// The risks of the column that the range can alter.
std::vector<const EventSpan*> altered_risks(RangeQuestion& question, const v1::ValueRange& range,
                                            const Design& design, const std::vector<Day>& days,
                                            const v1::DesignTable& table, int column) {
  const Result<Design>& low = question.design_at(0);
  const Result<Design>& high = question.design_at(question.last());
  std::optional<ChangeReach> reach;
  if (low && high) reach.emplace(low->scenario, high->scenario);
  std::vector<const EventSpan*> risks;
  // The row of the run without faults may come first.
  for (int row = table.days_size() - static_cast<int>(days.size()); const Day& day : days) {
    const auto& harms = table.days(row++).cells(column).harms();
    for (const DayChoice& choice : choices_of_day(day, design.scenario)) {
      const auto harm = std::ranges::find(harms, choice.target, &v1::TargetHarm::target);
      if (harm == harms.end() || (harm->answer() == v1::ANSWER_HOLDS && is_closed(range)) ||
          (reach && harm->doubt().path() != range.path() && !reach->can_alter(choice, *harm)))
        continue;
      risks.push_back(&question.seek(title_of_risk(day, choice.target),
                                     worst_run_of(bad_day_at(day, {choice.target})).play));
    }
  }
  return risks;
}

Event at_target(Event event, std::string target) {
  return [event = std::move(event),
          target = std::move(target)](const Design& design) -> Result<EventCases> {
    Result<EventCases> cases = event(design);
    if (!cases) return cases;
    std::erase_if(cases->all, [&](const EventCase& one) { return one.target != target; });
    if (cases->all.empty()) return Error{.code = Code::not_found, .message = "no such target"};
    return cases;
  };
}

// One zone may fail whatever the value, which must not hide the limits of the others. Empty if
// all targets fail like that, or if there are too many for a bisection of each.
std::vector<v1::RangeAnswer> answers_by_target(RangeQuestion& question, const Design& design,
                                               const Event& event) {
  constexpr std::size_t kFewTargets = 12;
  if (!event) return {};
  const Result<EventCases> cases = event(design);
  if (!cases) return {};
  const auto targets =
      cases->all | std::views::transform(&EventCase::target) | std::ranges::to<std::set>();
  if (targets.size() < 2 || targets.size() > kFewTargets) return {};
  std::vector<const EventSpan*> spans;
  for (const std::string& target : targets)
    spans.push_back(&question.seek(target, worst_run_of(at_target(event, target)).play));
  if (std::ranges::none_of(spans, &EventSpan::has_span)) return {};
  const EventSpan& calm = question.seek_without_fault();
  std::vector<v1::RangeAnswer> answers;
  for (const EventSpan* one : spans) {
    answers.push_back(!one->has_span  ? question.answer_without_span(*one)
                      : calm.has_span ? question.answer_for({one, &calm}, false)
                                      : question.answer_for({one}, false));
    answers.back().set_event(one->title);
  }
  return answers;
}

}  // namespace

AskedEvent worst_run_of(Event event) {
  const auto worst_run = [event](const Design& design,
                                 const Effort& effort) -> Result<v1::RunRecord> {
    Result<Played> played = play(design, event, effort);
    if (!played) return played.error();
    return std::move(played->worst().record);
  };
  return {worst_run, std::move(event)};
}

AskedEvent run_of_failures(ChosenFinding chosen, SearchOptions options) {
  return {[chosen = std::move(chosen), options = std::move(options)](
              const Design& design, const Effort& effort) -> Result<v1::RunRecord> {
    SearchOptions own = options;
    own.tries_other_seeds = effort.tries_seeds;
    Result<RepeatedRun> repeated = repeat_failures(design.scenario, design.load, chosen, own);
    if (!repeated) return repeated.error();
    return std::move(repeated->run.record);
  }};
}

std::vector<v1::ValueRange> asked_ranges(const Design& design, bool takes_all) {
  constexpr std::size_t kFewRanges = 3;
  std::vector<v1::ValueRange> ranges(design.scenario.ranges().begin(),
                                     design.scenario.ranges().end());
  std::erase_if(ranges, [](const v1::ValueRange& one) {
    return field_at(one.path()) == nullptr || is_about_money(one.path());
  });
  const auto is_in_file = [&](const v1::ValueRange& one) { return !is_set_by_flag(design, one); };
  if (!takes_all && ranges.size() > kFewRanges) std::erase_if(ranges, is_in_file);
  return ranges;
}

Result<v1::RangeAnswers> answer_for_event(const Design& design,
                                          const std::vector<v1::ValueRange>& ranges,
                                          const AskedEvent& event, const v1::Judgement& verdict,
                                          const Effort& effort) {
  v1::RangeAnswers answers;
  for (const v1::ValueRange& range : ranges) {
    const bool is_asked_aloud = is_set_by_flag(design, range);
    // The verdict has tried the ends, and only a value that hurts at both can hold between them.
    const bool is_settled = verdict.answer() != v1::ANSWER_UNKNOWN && is_closed(range) &&
                            hurts_of(range) != v1::HURTS_UNSPECIFIED;
    if (is_settled && !is_asked_aloud) continue;
    RangeQuestion question(design, range, effort);
    std::vector<const EventSpan*> events;
    // Also if it holds, because the verdict has played the ends with only one seed.
    if (!verdict.faults().empty()) events.push_back(&question.seek("", event.play));
    if (events.empty() || events.front()->has_span) {
      const EventSpan& calm = question.seek_without_fault();
      // A design that never holds at rest still has its limits in the event.
      if (calm.has_span || events.empty()) events.push_back(&calm);
    }
    std::vector<v1::RangeAnswer> by_target;
    if (is_asked_aloud && !events.front()->has_span)
      by_target = answers_by_target(question, design, event.cases);
    if (const std::optional<Error>& error = question.error()) return *error;
    const v1::RangeAnswer answer = events.front()->has_span
                                       ? question.answer_for(events, false)
                                       : question.answer_without_span(*events.front());
    if (is_asked_aloud || answer.has_at_least() || answer.has_at_most())
      *answers.add_answers() = answer;
    answers.mutable_answers()->Add(by_target.begin(), by_target.end());
  }
  return answers;
}

Status answer_for_days(const Design& design, const std::vector<v1::ValueRange>& ranges,
                       const std::vector<Day>& days, int column, const Effort& effort,
                       v1::DesignTable& table) {
  for (const v1::ValueRange& range : ranges) {
    RangeQuestion question(design, range, effort);
    std::vector<const EventSpan*> risks =
        altered_risks(question, range, design, days, table, column);
    std::vector<std::string> uncured;
    for (const EventSpan* risk : risks) {
      if (!risk->has_span) uncured.push_back(risk->title);
    }
    std::erase_if(risks, [&](const EventSpan* one) { return !question.has_limit(*one); });
    if (const EventSpan& calm = question.seek_without_fault(); question.has_limit(calm))
      risks.push_back(&calm);
    if (const std::optional<Error>& error = question.error()) return *error;
    const auto add = [&](v1::RangeAnswer answer, const std::string& event) {
      answer.set_design(table.designs_size() > 1 ? table.designs(column).name() : "");
      answer.set_event(event);
      *table.mutable_range_answers()->add_answers() = std::move(answer);
    };
    if (!risks.empty()) {
      v1::RangeAnswer all = question.answer_for(risks, true);
      if (!uncured.empty()) *all.mutable_text() += "; no value cures " + short_list(uncured);
      add(all, "");
    } else if (is_set_by_flag(design, range)) {
      v1::RangeAnswer none = question.empty_answer(v1::ANSWER_UNSPECIFIED);
      none.set_text("no value of the range changes a verdict");
      add(none, "");
    }
    // The strictest first.
    std::ranges::stable_sort(risks, {},
                             [](const EventSpan* one) { return one->span.last - one->span.first; });
    for (const EventSpan* risk : risks) {
      if (risks.size() > 1) add(question.answer_for({risk}, false), risk->title);
    }
  }
  return Ok{};
}

}  // namespace chokepoint::sim
