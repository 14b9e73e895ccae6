#include "cli/gameday/render/measurement.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "analysis/briefing/items.h"
#include "analysis/play/words/condition_words.h"
#include "base/shell.h"
#include "cli/gameday/render/learning.h"
#include "gameday/learn/measure/sighting.h"
#include "gameday/plan/service/median.h"
#include "gameday/plan/states.h"
#include "gameday/plan/watch.h"
#include "scenarios/model/readable.h"

namespace chokepoint::cli {
namespace {

using briefing::plain;

// Trials with the same obstacle share a part.
briefing::Section unplayed_trials(const v1::Measurement& measurement, bool lists_pending) {
  std::map<std::string, std::vector<std::string>> titles;  // by the obstacle
  for (const v1::ListedTrial& one : measurement.trials()) {
    if (!one.game_day().empty() || (one.result().empty() && !lists_pending)) continue;
    titles[one.result().empty() ? "the measurement ended early" : one.result()].push_back(
        one.title());
  }
  briefing::Section section;
  for (const auto& [why, some] : titles) {
    briefing::add_part(section, "not played",
                       {plain(fmt::to_string(fmt::join(some, "; "))), briefing::dim(why)});
  }
  briefing::add_part(section, "notes", briefing::each(measurement.notes()));
  return section;
}

briefing::Section measured_rows(const v1::Measurement& measurement) {
  briefing::Section section = briefing::table("The review", {"if", "before", "now", ""});
  for (const v1::MeasuredRow& row : measurement.rows()) {
    const std::string clause = sim::conditions_clause(row.after(), row.conditions_after());
    briefing::add_row(section,
                      {plain(row.title()),
                       row.before() == v1::ANSWER_UNSPECIFIED ? plain("not asked")
                                                              : briefing::status(row.before()),
                       briefing::status(row.after()), plain(clause.empty() ? row.text() : clause)});
  }
  return section;
}

std::string condition_of(const v1::Trial& trial) {
  return trial.kind() == v1::Trial::KIND_HOST ? ", if its silence starts no failover" : "";
}

// Empty if no trial takes a copy away from its peers.
std::string cluster_warning(const v1::Measurement& measurement) {
  std::set<std::string> names;
  for (const v1::ListedTrial& one : measurement.trials()) {
    if (one.result().empty() && one.trial().is_whole_process() && one.trial().copies() > 1)
      names.insert(one.trial().component());
  }
  if (names.empty()) return "";
  return fmt::format(
      "Copies of {} also lose their peers. No process is killed, but a cluster that "
      "does not form again by itself needs a restart. The measurement then stops.",
      fmt::join(names, ", "));
}

}  // namespace

v1::Briefing measurement_plan(const v1::Measurement& measurement) {
  v1::Briefing told;
  told.set_title("Trials, the mildest first");
  briefing::Section trials = briefing::table("", {">at most", "trial", "it tests whether"});
  std::set<std::string> asked;
  for (const v1::ListedTrial& one : measurement.trials()) {
    if (!one.result().empty()) continue;
    briefing::add_row(trials, {plain(readable_duration(one.trial().longest_s())),
                               plain(one.title() + condition_of(one.trial())),
                               plain(asked.insert(one.question()).second ? one.question() : "")});
  }
  briefing::add_section(trials, told);
  briefing::Section rules;
  briefing::add_part(
      rules, "each trial",
      {plain("ends as soon as it has its answer, and is left out if earlier ones gave it"),
       plain("waits until users are back, and each copy gets traffic again")});
  briefing::add_part(rules, "together",
                     {plain("at most " + readable_duration(measurement.budget_s()))});
  briefing::add_part(rules, "beware",
                     {plain("A failover is not undone."), plain(cluster_warning(measurement))});
  rules.MergeFrom(unplayed_trials(measurement, false));
  briefing::add_section(rules, told);
  return told;
}

v1::Briefing measurement_briefing(const v1::Measurement& measurement) {
  v1::Briefing told;
  told.set_title("Measurement of " + measurement.scenario());
  briefing::Section trials = briefing::table("", {"trial", "result"});
  trials.set_is_detail(true);
  for (const v1::ListedTrial& one : measurement.trials()) {
    if (!one.game_day().empty())
      briefing::add_row(trials, {plain(one.title()), plain(one.result())});
  }
  if (measurement.has_learning())
    add_learning(measurement.learning(), {measurement.file(), measurement.variant()}, told);
  briefing::add_section(unplayed_trials(measurement, true), told);
  briefing::add_section(measured_rows(measurement), told);
  briefing::Section end;
  briefing::add_part(end, "ended early",
                     {briefing::toned(measurement.stopped(), v1::Briefing::TONE_BAD)});
  // A stored measurement may have values without the changes that repeat them.
  for (const v1::MeasuredValue& one : measurement.values()) {
    if (measurement.learning().changes().empty())
      briefing::add_part(end, "measured",
                         {plain(fmt::format("{}={}: {}", one.path(), one.value(), one.text()))});
  }
  if (measurement.file().empty() || trials.rows().empty()) {
    told.set_subject(measurement.file().empty() ? "The scenario is unchanged."
                                                : "No trial was played, so nothing is measured.");
  } else {
    const std::string design =
        shell_quoted(measurement.file()) + " --variant " + shell_quoted(measurement.variant());
    told.set_subject(fmt::format("{} with {} of faults gave the variant '{}'.",
                                 briefing::count_of(trials.rows().size(), "trial"),
                                 readable_duration(std::round(measurement.fault_s())),
                                 measurement.variant()));
    briefing::add_part(end, "next",
                       {briefing::code("chokepoint search " + design),
                        briefing::code("chokepoint gameday run " + design + " --finding 1")});
  }
  briefing::add_section(end, told);
  briefing::add_section(trials, told);
  return told;
}

v1::Briefing trial_briefing(const v1::ShowReply& reply) {
  const v1::GameDayStatus& status = reply.status();
  const controller::TrialSighting seen = controller::sighting_of(
      reply.plan().trial(), reply.record().game_day().observation(), reply.plan().deployment());
  v1::Briefing told;
  told.set_title(fmt::format("{} is a trial of `gameday measure`: {}", status.id(),
                             fmt::join(status.faults(), ", ")));
  briefing::Section section =
      briefing::table("Observed for " + readable_duration(seen.length_s),
                      {"capability", ">tests", ">failed", ">median answer"});
  for (const auto& [capability, one] : seen.capabilities) {
    briefing::add_row(
        section,
        {plain(capability), plain(std::to_string(one.tests)), plain(std::to_string(one.failed)),
         plain(one.answers_s.empty() ? "-"
                                     : readable_duration(controller::median_of(one.answers_s)))});
  }
  if (seen.length_s > 0) briefing::add_section(section, told);
  briefing::Section end;
  if (status.has_recovery())
    briefing::add_part(end, "recovery", {plain(controller::text_of(status.recovery()))});
  briefing::add_part(
      end, "state",
      {plain(fmt::format("{}", controller::text_of(status.state()))), plain(status.reason())});
  briefing::add_section(end, told);
  return told;
}

}  // namespace chokepoint::cli
