#include "analysis/compare/days/series_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <functional>
#include <limits>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "analysis/compare/days/design_table.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/judgement.h"
#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/plain_words.h"
#include "analysis/judge/record/reading.h"

namespace chokepoint::sim {
namespace {

using v1::SeriesDay;

std::vector<std::string> days_that(const v1::Series& series,
                                   const std::function<bool(const SeriesDay&)>& matches) {
  std::vector<std::string> names;
  for (const SeriesDay& day : series.days()) {
    if (matches(day)) names.push_back(day.name());
  }
  return names;
}

bool has_regressed(const SeriesDay& day) { return !day.regressions().empty(); }

// Up to version 0.9, a series compared each day with its previous play.
const char* reference_of(const v1::Series& series) {
  return series.has_baseline_file() ? "the baseline" : "last time";
}

std::string series_headline(const v1::Series& series) {
  std::vector<std::string> sentences;
  const auto name = [&](const char* text, const std::function<bool(const SeriesDay&)>& matches) {
    if (const std::vector<std::string> names = days_that(series, matches); !names.empty())
      sentences.push_back(fmt::format(fmt::runtime(text), short_list(names), reference_of(series)));
  };
  const auto answers = [](v1::Answer answer) {
    return [answer](const SeriesDay& day) { return day.observed().judgement().answer() == answer; };
  };
  const auto count = [&](const auto& matches) {
    return std::ranges::count_if(series.days(), matches);
  };
  name("A fault of {} may still be active.",
       [](const SeriesDay& day) { return day.stage() == SeriesDay::STAGE_STARTED; });
  if (!series.stopped().empty())
    sentences.push_back(stories::as_sentence("the series stopped " + series.stopped()));
  if (count(has_regressed) > 0) {
    // A day that fails leads, and of those one that did not fail before.
    const auto worse = std::ranges::max_element(series.days(), {}, [&](const SeriesDay& day) {
      return std::tuple(has_regressed(day), answers(v1::ANSWER_FAILS)(day),
                        day.last_time().judgement().answer() != v1::ANSWER_FAILS);
    });
    if (count(has_regressed) > 1)
      sentences.push_back(fmt::format("Worse than {}: {}.", reference_of(series),
                                      findings::listed(days_that(series, has_regressed))));
    sentences.push_back(fmt::format("{} got worse: {}.", worse->name(), worse->regressions(0)));
  }
  const auto played = count(&SeriesDay::has_observed);
  if (played > 0) {
    sentences.push_back(fmt::format("Staging holds on {} of {} played day{}.",
                                    count(answers(v1::ANSWER_HOLDS)), played,
                                    played == 1 ? "" : "s"));
  } else {
    sentences.emplace_back(count(is_pending) > 0 ? "No day was played."
                                                 : "No day can be injected here.");
  }
  name("It FAILS on {}.", answers(v1::ANSWER_FAILS));
  name("It is unknown on {}.", answers(v1::ANSWER_UNKNOWN));
  const auto is_compared = [](const SeriesDay& day) {
    return day.has_last_time() && !day.has_not_comparable();
  };
  if (count(has_regressed) == 0 && count(is_compared) > 0) {
    sentences.emplace_back(count(is_compared) < played ? "No comparable day got worse."
                                                       : "No day got worse.");
  }
  if (series.fails_on_worse())
    name("Nothing earlier to compare with: {}.", [](const SeriesDay& day) {
      return day.has_observed() && !day.has_last_time() && !day.has_not_comparable();
    });
  name("Compared only until a guard ended it: {}.", [&](const SeriesDay& day) {
    return is_compared(day) && !has_regressed(day) &&
           std::ranges::any_of(day.plays(), &v1::DayPlay::is_cut_short);
  });
  name("Not comparable with {1}: {0}.", &SeriesDay::has_not_comparable);
  const auto is_better = [](const SeriesDay& day) {
    return !day.improvements().empty() && !has_regressed(day);
  };
  const auto is_fixed = [&](const SeriesDay& day) {
    return is_better(day) && answers(v1::ANSWER_HOLDS)(day) &&
           day.last_time().judgement().answer() == v1::ANSWER_FAILS;
  };
  name("Fixed: {}.", is_fixed);
  name("Better than {1}: {0}.",
       [&](const SeriesDay& day) { return is_better(day) && !is_fixed(day); });
  name("The prediction was wrong for {}.", &SeriesDay::misses_prediction);
  if (!series.drift().empty()) {
    sentences.push_back(fmt::format(
        "Staging differs from the scenario: {}{}.", series.drift(0).text(),
        series.drift_size() > 1 ? fmt::format(", and {} more", series.drift_size() - 1) : ""));
  }
  name("Not finished: {}.", is_pending);
  if (std::string skipped = skipped_days_text(series); !skipped.empty())
    sentences.push_back(std::move(skipped));
  return fmt::format("{}", fmt::join(sentences, " "));
}

v1::TableCell cell_without_result(const char* text,
                                  v1::TableCell::Status status = v1::TableCell::STATUS_NO_TARGET) {
  v1::TableCell cell;
  cell.set_status(status);
  cell.set_status_text(text);
  return cell;
}

void add_series_row(const SeriesDay& day, int observed, DesignTableBuilder& builder) {
  v1::BadDay spec;
  spec.set_name(day.name());
  spec.set_title(day.title());
  const int row = builder.add_day(spec);
  if (day.stage() == SeriesDay::STAGE_NO_TARGET) {
    for (int column = 0; column <= observed + 1; ++column)
      builder.set_unplayed({row, column}, {.code = Code::not_found, .message = day.reason()});
    return;
  }
  const char* missing = day.stage() == SeriesDay::STAGE_SKIPPED   ? "cannot be injected"
                        : day.stage() == SeriesDay::STAGE_STARTED ? "no result"
                                                                  : "not played";
  v1::TableCell cell = day.has_observed()
                           ? day.observed()
                           : cell_without_result(missing, v1::TableCell::STATUS_UNKNOWN);
  // The title of a choice names its target, which is not the worst case of anything.
  if (day.has_observed() && !day.has_choice_of()) cell.set_target(day.target());
  std::vector<std::string> note(day.size_limits().begin(), day.size_limits().end());
  if (!day.reason().empty()) note.insert(note.begin(), stories::as_sentence(day.reason()));
  if (std::string text = comparison_text(day); !text.empty()) note.push_back(std::move(text));
  builder.set_cell({row, observed}, cell, fmt::to_string(fmt::join(note, " ")));
  if (observed > 0)
    builder.set_cell({row, 0}, day.has_predicted() ? day.predicted() : cell_without_result("-"));
  v1::TableCell last = day.has_last_time() ? day.last_time() : cell_without_result("-");
  // What was open then needs no note now.
  if (last.judgement().answer() == v1::ANSWER_UNKNOWN) last.mutable_judgement()->clear_reason();
  builder.set_cell({row, observed + 1}, last);
}

}  // namespace

void set_prediction(const v1::RunRecord& run, SeriesDay& day) {
  *day.mutable_predicted() = cell_of_run(run);
  day.mutable_predicted()->mutable_judgement()->clear_chains();
  // Its harm may be of any size, so it is played last.
  if (std::ranges::contains(run.injections(), v1::STATE_STARVED, &v1::Injection::state)) {
    *day.mutable_predicted() = cell_without_result("no prediction", v1::TableCell::STATUS_UNKNOWN);
    return day.set_severity(std::numeric_limits<float>::max());
  }
  const v1::RunFindings found = findings::assess(run);
  v1::Harm harm = run.judgement().harm();
  add_tolerated_harm(found, harm);
  // Slow answers are milder than any failed request, whatever the objectives say.
  constexpr double kOfSlowAnswers = 1e-3;
  for (v1::CapabilityHarm& one : *harm.mutable_capabilities()) one.clear_is_too_slow();
  day.set_severity(harm_total(harm) + kOfSlowAnswers * found.slow_s());
}

bool is_pending(const SeriesDay& day) {
  return day.stage() == SeriesDay::STAGE_PLANNED || day.stage() == SeriesDay::STAGE_STARTED;
}

const std::string& name_in_list(const SeriesDay& day) {
  return day.has_choice_of() ? day.choice_of() : day.name();
}

bool is_same_row(const SeriesDay& earlier, const SeriesDay& day) {
  return earlier.name() == day.name() ||
         (earlier.name() == day.choice_of() && earlier.target() == day.target()) ||
         (earlier.choice_of() == day.name() && day.stage() == SeriesDay::STAGE_SKIPPED);
}

std::string skipped_days_text(const v1::Series& series) {
  std::vector<std::string> sentences;
  const auto name = [&](const char* text, const std::function<bool(const SeriesDay&)>& matches) {
    const std::vector<std::string> names = days_that(series, [&](const SeriesDay& day) {
      return day.stage() == SeriesDay::STAGE_SKIPPED && matches(day);
    });
    if (!names.empty()) sentences.push_back(fmt::format(fmt::runtime(text), short_list(names)));
  };
  name("Agents can no longer inject {}.", &SeriesDay::was_playable);
  name("Agents cannot inject {}.", [](const SeriesDay& day) { return !day.was_playable(); });
  std::vector<std::string> open;
  for (const SeriesDay& day : series.days()) {
    if (day.stage() == SeriesDay::STAGE_SKIPPED && day.has_choice_of() &&
        !std::ranges::contains(open, day.choice_of()))
      open.push_back(day.choice_of());
  }
  if (!open.empty())
    sentences.push_back(fmt::format("With targets untried, {} cannot hold.", short_list(open)));
  return fmt::to_string(fmt::join(sentences, " "));
}

std::string comparison_text(const SeriesDay& day) {
  if (day.has_not_comparable()) return fmt::format("Not comparable: {}.", day.not_comparable());
  std::vector<std::string> sentences;
  if (has_regressed(day))
    sentences.push_back(fmt::format("Worse: {}.", fmt::join(day.regressions(), "; ")));
  if (!day.improvements().empty())
    sentences.push_back(fmt::format("Better: {}.", fmt::join(day.improvements(), "; ")));
  if (!day.doubts().empty() && !has_regressed(day))
    sentences.push_back(fmt::format("In doubt: {}.", fmt::join(day.doubts(), "; ")));
  if (day.has_last_time() && !has_regressed(day) &&
      std::ranges::any_of(day.plays(), &v1::DayPlay::is_cut_short))
    sentences.emplace_back("A guard ended it; with a `budget`, it goes on.");
  if (day.plays_size() > 1) sentences.emplace_back("It was played twice.");
  if (day.has_compared_s())
    sentences.push_back(
        fmt::format("Only the first {} of the fault are compared, which both game days played.",
                    findings::length_of(std::ceil(day.compared_s()))));
  return fmt::to_string(fmt::join(sentences, " "));
}

void order_series(v1::Series& series) {
  const auto rank = [](const SeriesDay* day) { return std::pair(-day->stage(), day->severity()); };
  std::stable_sort(
      series.mutable_days()->pointer_begin(), series.mutable_days()->pointer_end(),
      [&](const SeriesDay* one, const SeriesDay* other) { return rank(one) < rank(other); });
}

v1::DesignTable series_table(const v1::Series& series) {
  const int observed = std::ranges::any_of(series.days(), &SeriesDay::has_predicted) ? 1 : 0;
  DesignTableBuilder builder(0);
  if (observed > 0) builder.add_design("predicted", "", series.variant(), {});
  builder.add_design("observed", "", series.variant(), {});
  builder.add_design(series.has_baseline_file() ? "baseline" : "last time", "", "", {});
  for (const SeriesDay& day : series.days()) add_series_row(day, observed, builder);
  v1::DesignTable table = std::move(builder).finish_without_choice();
  table.set_observed(static_cast<std::uint32_t>(observed));
  table.set_headline(series_headline(series));
  if (series.has_started_at()) table.set_started_at(series.started_at());
  if (series.has_release()) table.set_release(series.release());
  if (series.has_explanation()) *table.mutable_explanation() = series.explanation();
  for (int row = 0; row < table.days_size(); ++row) {
    table.add_day_order(static_cast<std::uint32_t>(row));
    const SeriesDay& day = series.days(row);
    if (day.has_observed()) table.mutable_days(row)->set_game_day_id(day.game_day_id());
    if (day.has_trend()) *table.mutable_days(row)->mutable_trend() = day.trend();
  }
  for (const std::string& name : days_that(series, has_regressed)) table.add_worse_days(name);
  for (const v1::Drift& drift : series.drift())
    table.add_remarks(fmt::format("Drift: {}. To follow it: {}", drift.text(), drift.edit()));
  const auto is_left = [](const SeriesDay& day) { return is_pending(day) || day.was_playable(); };
  if (const auto left = days_that(series, is_left).size(); left > 0 || !series.stopped().empty())
    table.set_days_left(static_cast<std::uint32_t>(left));
  return table;
}

}  // namespace chokepoint::sim
