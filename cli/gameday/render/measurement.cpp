#include "cli/gameday/render/measurement.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>
#include <vector>

#include "analysis/play/words/condition_words.h"
#include "base/shell.h"
#include "cli/gameday/render/learning.h"
#include "cli/render/judgement.h"
#include "cli/render/paragraph.h"
#include "cli/render/table.h"
#include "gameday/learn/measure/sighting.h"
#include "gameday/plan/service/median.h"
#include "gameday/plan/states.h"
#include "gameday/plan/watch.h"
#include "scenarios/model/readable.h"

namespace chokepoint::cli {
namespace {

// Trials with the same obstacle share a paragraph.
std::string unplayed_text(const v1::Measurement& measurement, bool lists_pending, Colour colour) {
  std::vector<std::pair<std::string, std::vector<std::string>>> groups;
  for (const v1::ListedTrial& one : measurement.trials()) {
    if (!one.game_day().empty() || (one.result().empty() && !lists_pending)) continue;
    const std::string why = one.result().empty() ? "the measurement ended early" : one.result();
    auto group = std::ranges::find(groups, why, [](const auto& entry) { return entry.first; });
    if (group == groups.end()) group = groups.insert(group, {why, {}});
    group->second.push_back(one.title());
  }
  if (groups.empty()) return "";
  std::string text = heading("Not played", colour);
  for (const auto& [why, titles] : groups)
    text += paragraph(fmt::to_string(fmt::join(titles, "; ")), "  ") +
            paragraph("Why: " + why + ".", "    ");
  return text;
}

std::string notes_text(const v1::Measurement& measurement, Colour colour) {
  if (measurement.notes().empty()) return "";
  std::string text = heading("Notes", colour);
  for (const std::string& note : measurement.notes()) text += paragraph(note, "  ");
  return text;
}

std::string rows_text(const v1::Measurement& measurement, Colour colour) {
  if (measurement.rows().empty()) return "";
  Table table({Align::left, Align::left, Align::left, Align::left});
  table.add({{"if", Tone::dim}, {"before", Tone::dim}, {"now", Tone::dim}, {""}});
  for (const v1::MeasuredRow& row : measurement.rows()) {
    const std::string clause = sim::conditions_clause(row.after(), row.conditions_after());
    table.add(
        {{row.title()},
         row.before() == v1::ANSWER_UNSPECIFIED ? Cell{"not asked"} : judged_cell(row.before()),
         judged_cell(row.after()),
         {clause.empty() ? row.text() : clause}});
  }
  return heading("The review", colour) + table.text(colour);
}

std::string condition_of(const v1::Trial& trial) {
  if (trial.kind() == v1::Trial::KIND_HOST) return ", if its silence starts no failover";
  return controller::is_crash(trial) ? ", if callers stay with a silent one" : "";
}

// Empty if no trial takes a copy away from its peers.
std::string cluster_warning(const v1::Measurement& measurement) {
  std::set<std::string> names;
  for (const v1::ListedTrial& one : measurement.trials()) {
    if (one.result().empty() && one.trial().is_whole_process() && one.trial().copies() > 1)
      names.insert(one.trial().component());
  }
  if (names.empty()) return "";
  return paragraph(
      fmt::format("Copies of {} also lose their peers. No process is killed, but a cluster that "
                  "does not form again by itself needs a restart. The measurement then stops.",
                  fmt::join(names, ", ")));
}

}  // namespace

std::string measurement_plan(const v1::Measurement& measurement, Colour colour) {
  Table table({Align::right, Align::left, Align::left});
  const bool has_question = std::ranges::any_of(measurement.trials(), [](const auto& one) {
    return one.result().empty() && !one.question().empty();
  });
  table.add({{"at most", Tone::dim},
             {"trial", Tone::dim},
             {has_question ? "it tests whether" : "", Tone::dim}});
  std::vector<std::string> asked;
  for (const v1::ListedTrial& one : measurement.trials()) {
    if (!one.result().empty()) continue;
    const bool is_new = !std::ranges::contains(asked, one.question());
    asked.push_back(one.question());
    table.add({{readable_duration(one.trial().longest_s())},
               {one.title() + condition_of(one.trial())},
               {is_new ? one.question() : ""}});
  }
  return paint("Trials, the mildest first", Tone::strong, colour) + "\n" + table.text(colour) +
         paragraph(fmt::format("Each ends as soon as it has its answer, or is left out if earlier "
                               "ones gave it, and the next waits until users are back, and each "
                               "copy gets traffic again. "
                               "Together they last at most {}. A failover is not undone.",
                               readable_duration(measurement.budget_s()))) +
         cluster_warning(measurement) + unplayed_text(measurement, false, colour) +
         notes_text(measurement, colour);
}

std::string measurement_text(const v1::Measurement& measurement, Colour colour) {
  const auto played = std::ranges::count_if(
      measurement.trials(), [](const auto& one) { return !one.game_day().empty(); });
  std::string text = (measurement.has_learning()
                          ? learning_text(measurement.learning(),
                                          {measurement.file(), measurement.variant()}, colour)
                          : "") +
                     unplayed_text(measurement, true, colour) + notes_text(measurement, colour) +
                     rows_text(measurement, colour) + "\n";
  if (!measurement.stopped().empty())
    text += paint("The measurement ended early", Tone::bad, colour) + ":\n" +
            paragraph(measurement.stopped(), "  ");
  if (measurement.file().empty()) return text + "The scenario is unchanged.\n";
  const std::string file = shell_quoted(measurement.file());
  if (played == 0) return text + "No trial was played, so nothing is measured.\n";
  return text +
         paragraph(fmt::format("{} {} with {} of faults gave the variant '{}' of {}.", played,
                               played == 1 ? "trial" : "trials",
                               readable_duration(std::round(measurement.fault_s())),
                               measurement.variant(), file)) +
         fmt::format(
             "Next: chokepoint search {0} --variant {1}\n      chokepoint gameday run {0} "
             "--variant {1} --finding 1\n",
             file, shell_quoted(measurement.variant()));
}

std::string trial_text(const v1::ShowReply& reply, Colour colour) {
  const v1::GameDayStatus& status = reply.status();
  const controller::TrialSighting seen = controller::sighting_of(
      reply.plan().trial(), reply.record().game_day().observation(), reply.plan().deployment());
  std::string text = fmt::format("{} is a trial of `gameday measure`: {}\n", status.id(),
                                 fmt::join(status.faults(), ", "));
  Table table({Align::left, Align::right, Align::right, Align::right});
  table.add({{"capability", Tone::dim},
             {"tests", Tone::dim},
             {"failed", Tone::dim},
             {"median answer", Tone::dim}});
  for (const auto& [capability, one] : seen.capabilities) {
    table.add(
        {{capability},
         {std::to_string(one.tests)},
         {std::to_string(one.failed)},
         {one.answers_s.empty() ? "-" : readable_duration(controller::median_of(one.answers_s))}});
  }
  if (seen.length_s > 0)
    text +=
        heading("Observed for " + readable_duration(seen.length_s), colour) + table.text(colour);
  if (status.has_recovery()) text += "\n" + controller::text_of(status.recovery());
  return text + fmt::format("\n{}{}{}\n", controller::text_of(status.state()),
                            status.reason().empty() ? "" : ": ", status.reason());
}

}  // namespace chokepoint::cli
