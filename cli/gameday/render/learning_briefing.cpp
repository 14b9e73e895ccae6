#include "cli/gameday/render/learning_briefing.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string>

#include "base/shell.h"
#include "gameday/plan/phrases.h"
#include "scenarios/model/readable.h"

namespace chokepoint::cli {
namespace {

void add_row(v1::Briefing& briefing, const char* title, const std::string& text,
             v1::Briefing::Tone tone = v1::Briefing::TONE_PLAIN) {
  if (briefing.parts().empty() || briefing.parts().rbegin()->title() != title)
    briefing.add_parts()->set_title(title);
  *briefing.mutable_parts()->rbegin()->add_items() = controller::words::item(text, tone);
}

std::string learned_change_text(const v1::LearnedChange& change) {
  return fmt::format("{} ({})", change.text(), fmt::join(change.overrides(), ", "));
}

void add_learning(const v1::Learning& learning, v1::Briefing& briefing) {
  for (const v1::LearnedChange& change : learning.changes())
    add_row(briefing, "learned", learned_change_text(change));
  for (const v1::Hypothesis& hypothesis : learning.hypotheses()) {
    for (const v1::LearnedChange& change : hypothesis.changes())
      add_row(briefing, "hypotheses", learned_change_text(change), v1::Briefing::TONE_DOUBTFUL);
  }
  for (const std::string& text : learning.rejected()) add_row(briefing, "not adopted", text);
  for (const v1::TestedObservation& seen : learning.observations()) {
    const char* state = seen.was_predicted()  ? "predicted"
                        : seen.is_explained() ? "fitted"
                                              : "not explained";
    add_row(briefing, "observations",
            fmt::format("{}: {}{}{}", seen.title(), state, seen.differences().empty() ? "" : "; ",
                        fmt::join(seen.differences(), "; ")),
            seen.is_explained() ? v1::Briefing::TONE_PLAIN : v1::Briefing::TONE_BAD);
  }
  if (learning.observations().empty()) return;
  const bool fits_all =
      std::ranges::all_of(learning.observations(), &v1::TestedObservation::is_explained);
  *briefing.mutable_answer() = controller::words::item(
      fmt::format("fits {} of {} observations", learning.explained(), learning.observations_size()),
      fits_all ? v1::Briefing::TONE_GOOD : v1::Briefing::TONE_DOUBTFUL);
  briefing.set_reason(
      fmt::format("The model predicted {} of them before it saw them.", learning.predicted()));
}

}  // namespace

v1::Briefing calibration_briefing(const v1::Calibration& calibration) {
  v1::Briefing briefing;
  briefing.set_title("Calibration of " + calibration.scenario());
  briefing.set_subject(calibration.variant().empty() ? "" : "Variant " + calibration.variant());
  for (const v1::FittedParameter& one : calibration.parameters()) {
    const auto said = [&](double value) { return readable_quantity(value, one.unit()); };
    add_row(briefing, "fitted",
            fmt::format("{}: {}{}; {} to {} fits about as well", one.path(),
                        one.is_identifiable() ? said(one.best()) : "not identifiable",
                        one.has_before() ? ", was " + said(one.before()) : "",
                        said(one.fits_from()), said(one.fits_to())),
            one.is_identifiable() ? v1::Briefing::TONE_PLAIN : v1::Briefing::TONE_DOUBTFUL);
  }
  add_learning(calibration.learning(), briefing);
  return briefing;
}

v1::Briefing measurement_briefing(const v1::Measurement& measurement) {
  v1::Briefing briefing;
  briefing.set_title("Measurement of " + measurement.scenario());
  briefing.set_subject(
      measurement.file().empty()
          ? "It wrote no variant."
          : fmt::format("To show the measured design: chokepoint report {} --variant {}",
                        shell_quoted(measurement.file()), shell_quoted(measurement.variant())));
  if (!measurement.stopped().empty())
    add_row(briefing, "stopped", measurement.stopped(), v1::Briefing::TONE_BAD);
  if (measurement.learning().changes().empty()) {  // the changes repeat the values
    for (const v1::MeasuredValue& one : measurement.values())
      add_row(briefing, "values", fmt::format("{}={}: {}", one.path(), one.value(), one.text()));
  }
  for (const v1::ListedTrial& trial : measurement.trials())
    add_row(briefing, "trials", trial.title() + ": " + trial.result());
  for (const std::string& note : measurement.notes()) add_row(briefing, "notes", note);
  add_learning(measurement.learning(), briefing);
  return briefing;
}

v1::ObservedGameDay fitted_game_day(const v1::Comparison& after) {
  v1::ObservedGameDay day;
  (*day.mutable_comparison() = after).clear_prediction();
  day.mutable_briefing()->set_title(
      fmt::format("Game day {} beside the calibrated design", after.game_day()));
  return day;
}

}  // namespace chokepoint::cli
