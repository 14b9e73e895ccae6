#include "analysis/play/words/doubt_words.h"

#include <fmt/format.h>

#include <map>
#include <vector>

#include "analysis/judge/harm.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/record/zones.h"
#include "analysis/judge/risk.h"
#include "analysis/play/words/condition_words.h"
#include "analysis/play/words/titles.h"
#include "scenarios/model/fault_methods.h"
#include "scenarios/model/scheduling.h"

namespace chokepoint::sim {
namespace {

std::string delay_question(const v1::Doubt& doubt, const Failures& failures) {
  const std::string lead = failures.empty()
                               ? fmt::format("{} delivers messages up to {} late.", doubt.about(0),
                                             findings::length_of(doubt.amount()))
                               : fmt::format("Without {}, {} stops delivering.",
                                             failures.front().name(), doubt.about(0));
  return lead + " How late may its messages be? State 'within' where a producer needs it.";
}

}  // namespace

std::string question_of(const v1::Scenario& design, const v1::Doubt& doubt,
                        const Failures& failures, const v1::Harm& harm) {
  const std::vector<std::string> about(doubt.about().begin(), doubt.about().end());
  const std::string first = about.empty() ? "" : about.front();
  const auto event = [&] { return failures.empty() ? "it fails" : title_of(design, {failures}); };
  switch (doubt.unknown()) {
    case v1::UNKNOWN_ASSUMPTION: {
      const v1::Assumption& one = design.assumptions().at(doubt.assumption());
      return one.question().empty() ? "Assumed: " + one.text() : one.question();
    }
    case v1::UNKNOWN_PLACE:
      return fmt::format("In which zones {} {} run? State 'in'.", about.size() > 1 ? "do" : "does",
                         short_list(about));
    case v1::UNKNOWN_ZONES:
      return fmt::format("Which zones of {} do you use? List them in 'places'.", first);
    case v1::UNKNOWN_LEVEL:
      return level_question(first) + ".";
    case v1::UNKNOWN_RACKS:
      return fmt::format("Over how many racks is {} spread? State 'racks' of its places.", first);
    case v1::UNKNOWN_CALLERS:
      return fmt::format("Does anything that users do need {}? Add it to 'needs'.", first);
    case v1::UNKNOWN_RANGE:
      return range_question(design, doubt);
    case v1::UNKNOWN_RTO:
      return fmt::format("A failover of {} may take up to {}. Is that acceptable? State 'rto'.",
                         first, findings::length_of(doubt.amount()));
    case v1::UNKNOWN_BYPASS:
      return fmt::format(
          "Do callers go on when {} returns errors? Then mark the need 'optional: true'.", first);
    case v1::UNKNOWN_MESSAGE_DELAY:
      return delay_question(doubt, failures);
    case v1::UNKNOWN_STANDBY_MEMORY:
      return fmt::format(
          "Would the standby of {} run out of memory too? Search it without 'standby'.", first);
    case v1::UNKNOWN_CHANCE:
      return fmt::format("When {}, the design {}. Can you add capacity, or shed load?", event(),
                         risk_clause(harm));
    case v1::UNKNOWN_RECOVERY:
      return fmt::format(
          "Overload feeds on itself when {}. Does it always recover? Add --seeds 10.", event());
    case v1::UNKNOWN_USERS:
      return "How many requests come at the peak? State 'users' and 'capacity'.";
    case v1::UNKNOWN_CAPACITY:
      return fmt::format("Can {} carry {:g} times the peak load? State 'capacity'.",
                         short_list(about), doubt.amount());
    case v1::UNKNOWN_PEAK_LENGTH:
      return "Is the peak short enough for the target? Run 'year'.";
    case v1::UNKNOWN_ROLLOUT:
      return fmt::format("How do new versions reach {}? State 'rollout'.", short_list(about, 2));
    case v1::UNKNOWN_UNTRIED:
      return fmt::format("Not tried: {}. Allow more runs with --max-runs.", event());
    case v1::UNKNOWN_UNSIMULATED:
      return unsimulated_text(first, design.faults().at(first));
    case v1::UNKNOWN_UNFINISHED:
      return "What do the failures do that were not tried? Search again to go on.";
    case v1::UNKNOWN_ENDS:
      return "Are the later findings real? Add --exhaustive to try them fully.";
    case v1::UNKNOWN_CONDITIONS:
      return "Under which assumptions does it hold? Run search --exhaustive to seek them all.";
    case v1::UNKNOWN_NODES:
      return fmt::format("Do the replicas of {} run on different nodes? No rule keeps them apart.",
                         first);
    case v1::UNKNOWN_DRAIN_WAITS:
      return fmt::format(
          "Does a drain wait until the new replicas of {} have started? No {} makes it wait.",
          first,
          waits_for_readiness(design.components().at(first)) ? "disruption budget"
                                                             : "readiness check");
    case v1::UNKNOWN_BACKUP:
      return fmt::format("{} {} have a backup, and how old can it be? State 'backup'.",
                         about.size() > 1 ? "Do" : "Does", short_list(about, 2));
    case v1::UNKNOWN_REBUILD:
      return fmt::format(
          "Can {} be rebuilt from other data? Then state 'backup: 0s'; otherwise back it up.",
          first);
    case v1::UNKNOWN_RESTORE_TIME:
      return fmt::format("How long does a restore of {} take? State 'restore'.", first);
    case v1::UNKNOWN_RESTORE_START:
      return fmt::format("Who starts the restore of {0}? Let a team watch {{destroyed: {0}}}.",
                         first);
    case v1::UNKNOWN_RPO:
      return fmt::format("Is the loss of {} of writes acceptable? State 'rpo'.",
                         findings::length_of(doubt.amount()));
    default:
      return "";
  }
}

std::string doubted_reason(const v1::Scenario& design, const v1::Judgement& judgement) {
  const v1::Doubt& doubt = judgement.doubt();
  const std::string point = doubt.unknown() == v1::UNKNOWN_ASSUMPTION
                                ? design.assumptions().at(doubt.assumption()).text()
                                : question_of(design, doubt);
  const char* end = point.ends_with('.') || point.ends_with('?') ? "" : ".";
  return fmt::format("{}{}{}{}", judgement.reason(), judgement.reason().empty() ? "" : " ", point,
                     end);
}

std::string missing_field(const v1::Doubt& doubt) {
  static const std::map<v1::Unknown, const char*> kFields = {
      {v1::UNKNOWN_BACKUP, "backup"},
      {v1::UNKNOWN_REBUILD, "backup"},
      {v1::UNKNOWN_RESTORE_TIME, "restore"},
      {v1::UNKNOWN_RESTORE_START, "restore"},
      {v1::UNKNOWN_CAPACITY, "capacity"},
      {v1::UNKNOWN_USERS, "users"},
      {v1::UNKNOWN_PLACE, "in"},
      {v1::UNKNOWN_ZONES, "places"},
      {v1::UNKNOWN_LEVEL, "level"},
      {v1::UNKNOWN_RACKS, "racks"},
      {v1::UNKNOWN_ROLLOUT, "rollout"},
      {v1::UNKNOWN_BYPASS, "optional"},
      {v1::UNKNOWN_ASSUMPTION, "assumptions"},
      {v1::UNKNOWN_RPO, "rpo"},
      {v1::UNKNOWN_RTO, "rto"},
      {v1::UNKNOWN_MESSAGE_DELAY, "within"}};
  if (const auto known = kFields.find(doubt.unknown()); known != kFields.end())
    return known->second;
  if (doubt.unknown() != v1::UNKNOWN_RANGE || doubt.about().empty()) return "";
  // The field follows the last name of the subject: components.web.needs.db.timeout.
  const std::string& subject = doubt.about(0);
  const std::string owner = "." + subject.substr(subject.rfind('/') + 1) + ".";
  const std::size_t at = doubt.path().find(owner);
  return at == std::string::npos ? doubt.path() : doubt.path().substr(at + owner.size());
}

}  // namespace chokepoint::sim
