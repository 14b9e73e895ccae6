#include "gameday/verdict/system_verdict.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/judge/observed_run.h"
#include "gameday/plan/faults/actions.h"
#include "gameday/plan/service/service_samples.h"
#include "gameday/plan/size_search.h"
#include "gameday/plan/watch.h"
#include "gameday/verdict/blind_probes.h"
#include "gameday/verdict/fault_impacts.h"
#include "gameday/verdict/judged_day.h"
#include "gameday/verdict/objective_results.h"
#include "gameday/verdict/observation.h"
#include "scenarios/model/http_errors.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {
namespace {

constexpr const char* kSendTraffic =
    "send requests that reach its target, with a probe or with `load` of the controller";

constexpr const char* kListMethods =
    "in the agent's configuration, list each method under `reads` of the service, or under "
    "`writes` if it changes something";

v1::OpenPoint open_point(const std::string& text, const std::string& cure) {
  v1::OpenPoint point;
  point.set_text(text);
  point.set_cure(cure);
  return point;
}

std::string cure_for_idle(const std::string& fault, const v1::RunRecord& record) {
  const bool is_bloat = std::ranges::any_of(record.injections(), [&](const v1::Injection& one) {
    return one.fault() == fault && one.state() == v1::STATE_BAD_VERSION;
  });
  for (const v1::InjectionImpact& impact : record.game_day().impacts()) {
    if (impact.cause() == fault && impact.unread_connections() > 0) return kInsteadOfTls;
    if (impact.cause() == fault && !impact.skipped_methods().empty()) return kListMethods;
  }
  // The traffic probably took the way that the fault spared.
  for (const v1::FaultExtent& extent : record.game_day().extents()) {
    for (const v1::Spared& spared : extent.spared()) {
      if (extent.fault() == fault && !is_bloat && !spared.is_restart() && !spared.cure().empty())
        return spared.cure();
    }
  }
  return is_bloat ? "nobody read the file: " + reload_advice("COMPONENT") : kSendTraffic;
}

bool were_tests_failing(const v1::RunRecord& record, double end_s) {
  const double step = record.samples().step_s();
  if (step <= 0) return false;
  return std::ranges::any_of(resolutions_of(record), [&](const auto& entry) {
    const auto is_at_end = [&](const auto& harm) {
      return harm.from_s() <= end_s + step && harm.to_s() >= end_s - step;
    };
    return std::ranges::any_of(observed_down(record, entry.first), is_at_end) ||
           std::ranges::any_of(observed_service(record, entry.first), [&](const auto& level) {
             return level.failed() > 0 && is_at_end(level);
           });
  });
}

// Whether tests still failed when the fault ended, so that a restart would have prolonged the harm.
bool users_waited_for(const std::string& fault, const v1::RunRecord& record) {
  const std::map<std::string, FaultPeriod> periods = fault_periods_of(record);
  return periods.contains(fault) && were_tests_failing(record, periods.at(fault).to_s);
}

void add_gaps_of(const v1::InjectionImpact& impact, const v1::RunRecord& record,
                 std::vector<v1::OpenPoint>& points) {
  if (impact.has_begun_late()) {
    points.push_back(open_point(
        fmt::format(
            "the command for '{}' was confirmed late, so the fault was shorter than planned",
            impact.cause()),
        "play the fault for at least five times as long as its 'start' takes"));
  }
  for (const v1::Census& census : impact.census()) {
    for (const v1::EarlyReturn& early : census.early_returns()) {
      if (were_tests_failing(record, impact.from_s() + (early.after_s() - 1) * pace_of(record)))
        points.push_back(open_point("tests failed until " + early.text(),
                                    "play the drain for longer, or name that component"));
    }
    if (census.gap().empty()) continue;
    points.push_back(
        open_point(fmt::format("'{}' hit {} of {} {}: {}", impact.cause(), census.hit(),
                               census.total(), census.unit(), census.gap()),
                   census.cure()));
  }
}

// The time that was not played could have saved a p95, so the judge does not call it broken.
std::vector<v1::OpenPoint> early_end_points(const Terms& terms, const v1::RunRecord& record) {
  std::vector<v1::OpenPoint> slow;
  const std::vector<std::string> missed = observed_harm(terms, record, true).broken;
  const std::vector<std::string> broken = observed_harm(terms, record, false).broken;
  for (const v1::PlannedObjective& objective : terms.objectives) {
    const auto stated = stated_objective(objective);
    if (!stated || stated->kind != "p95" || std::ranges::contains(broken, objective.name()))
      continue;
    const std::string limit =
        fmt::format("the {} ({})", objective.name(), readable_duration(objective.at_most()));
    const auto probe = terms.probes.find(stated->capability);
    if (std::ranges::contains(missed, objective.name())) {
      slow.push_back(open_point(fmt::format("it missed {} until the game day ended early", limit),
                                "play it to its end"));
    } else if (probe != terms.probes.end() &&
               may_have_timed_out(probe->second, record, stated->capability) &&
               failed_tests_s(terms, record, stated->capability) > 0) {
      slow.push_back(open_point(fmt::format("the game day ended early, and it may have missed {}: "
                                            "answers that take over {} count as failed",
                                            limit, readable_duration(probe->second.timeout())),
                                "raise `timeout` of the probe, and play it to its end"));
    }
  }
  for (const v1::CheckResult& check : record.game_day().checks()) {
    if (check.is_invariant()) continue;
    slow.insert(slow.begin(),
                open_point(fmt::format("the check '{}' failed, and ended the game day early ({})",
                                       check.name(), check.text()),
                           fmt::format("if that is a failure of the system, pass --invariant {}",
                                       check.name())));
  }
  if (!slow.empty()) return slow;
  return {open_point("the game day ended early", "play it to its end")};
}

// A game day that ended early, or whose fault hit nothing, leaves everything open for that reason.
std::vector<v1::OpenPoint> open_points_of(const Terms& terms, const v1::RunRecord& record,
                                          bool is_whole) {
  if (!is_whole) return early_end_points(terms, without_overruns(record, terms.overruns));
  std::vector<v1::OpenPoint> points;
  for (const FaultImpact& impact : fault_impacts(record)) {
    if (impact.status == FaultImpact::Status::not_exercised)
      points.push_back(open_point(text_of(impact), cure_for_idle(impact.fault, record)));
  }
  for (const FaultImpact& impact : unproven_faults(record)) {
    points.push_back(open_point(text_of(impact), impact.is_path_unknown
                                                     ? "pause other load, or play the fault alone"
                                                     : kSendTraffic));
  }
  const bool has_hit = points.empty();
  for (v1::OpenPoint& point : unanswered_invariants(record)) points.push_back(std::move(point));
  for (v1::OpenPoint& point : spared_parts(record)) points.push_back(std::move(point));
  if (!has_hit) return points;
  for (v1::OpenPoint& point : blind_spots(terms, record)) points.push_back(std::move(point));
  for (v1::OpenPoint& point : open_objectives(terms, record)) points.push_back(std::move(point));
  return points;
}

}  // namespace

std::vector<v1::OpenPoint> spared_parts(const v1::RunRecord& record) {
  constexpr const char* kConfigureEntry =
      "write `entry` and `under` for the file in the agent's configuration";
  constexpr const char* kAnnotateEntry =
      "annotate it with `chokepoint-under`, the path of a mapping that takes any key, or with "
      "`chokepoint-entry`";
  std::vector<v1::OpenPoint> points;
  for (const v1::FaultExtent& extent : record.game_day().extents()) {
    for (const v1::Spared& spared : extent.spared()) {
      if (!spared.is_restart()) {
        points.push_back(open_point(spared.text(), spared.cure()));
      } else if (users_waited_for(extent.fault(), record)) {
        points.push_back(
            open_point("Tests still failed when the fault ended. " + spared.text(), spared.cure()));
      }
    }
  }
  std::map<std::string, std::uint64_t> connections;      // by target
  std::map<std::string, std::set<std::string>> methods;  // by target
  std::map<std::string, const char*> files;              // with their cures
  for (const v1::InjectionImpact& impact : record.game_day().impacts()) {
    add_gaps_of(impact, record, points);
    if (impact.has_stand_in_entries()) {
      const bool is_config_map =
          impact.agent() == kClusterAgent && (impact.unit() == "starts" || impact.unit() == "pods");
      files[impact.target()] = is_config_map ? kAnnotateEntry : kConfigureEntry;
    }
    if (impact.unread_connections() > 0) {
      points.push_back(open_point(fmt::format("connections to {} passed the fault, because they "
                                              "use TLS or another protocol than HTTP/1",
                                              impact.target()),
                                  kInsteadOfTls));
    }
    for (const std::string& method : impact.skipped_methods())
      methods[impact.target()].insert(method);
    if (impact.spared_connections() > 0)
      connections[impact.target()] += impact.spared_connections();
  }
  for (const auto& [file, cure] : files) {
    points.push_back(open_point(
        fmt::format("{} {} only {}, so its reader may have ignored them",
                    cure == kAnnotateEntry ? "the ConfigMap of" : "the new entries of", file,
                    cure == kAnnotateEntry ? "got blank lines or repeated entries"
                                           : "repeated its own, or were made up"),
        cure));
  }
  for (const auto& [target, skipped] : methods) {
    points.push_back(open_point(
        fmt::format("{} still gave new results for {}, which the agent does not know as a read",
                    target, fmt::join(skipped, ", ")),
        kListMethods));
  }
  for (const auto& [target, count] : connections) {
    points.push_back(open_point(
        fmt::format("requests on {} to {} passed the fault, because {} open before it",
                    count == 1 ? "1 connection" : fmt::format("{} connections", count), target,
                    count == 1 ? "it was" : "they were"),
        "run a permanent proxy in front of the service, and name it as `proxy` in the agent's "
        "configuration"));
  }
  return points;
}

std::optional<v1::OpenPoint> stand_in_of(const v1::RunRecord& record) {
  for (const v1::FaultExtent& extent : record.game_day().extents()) {
    for (const v1::Spared& spared : extent.spared()) {
      if (spared.is_stand_in()) return open_point(spared.text(), spared.cure());
    }
  }
  return std::nullopt;
}

std::vector<v1::OpenPoint> unanswered_invariants(const v1::RunRecord& record) {
  std::vector<v1::OpenPoint> points;
  for (const v1::CheckResult& check : record.game_day().checks()) {
    if (check.answer() != v1::ANSWER_UNKNOWN) continue;
    points.push_back(
        open_point(fmt::format("the invariant '{}' gave no result after the recovery{}",
                               check.name(), check.text().empty() ? "" : " (" + check.text() + ")"),
                   "repair the check, or raise its `timeout` in the deployment"));
  }
  return points;
}

std::vector<v1::OpenPoint> parts_not_back(const v1::RunRecord& record) {
  std::vector<v1::OpenPoint> points;
  for (const v1::SurveyedPart& part : record.game_day().aftermath().not_back())
    points.push_back(open_point(text_of(part), part.cure()));
  return points;
}

v1::Judgement judge_system(const Terms& terms, const v1::RunRecord& record, bool is_whole) {
  v1::Judgement judgement = observed_harm(terms, record, is_whole).judgement;
  std::vector<v1::OpenPoint> points = open_points_of(terms, record, is_whole);
  if (!terms.overruns.empty() && judgement.answer() == v1::ANSWER_FAILS) {
    judgement = observed_harm(terms, without_overruns(record, terms.overruns), is_whole).judgement;
    points.insert(points.begin(), overrun_point(terms.overruns));
  }
  const std::vector<v1::OpenPoint> missing = parts_not_back(record);
  points.insert(is_whole ? points.begin() : points.end(), missing.begin(), missing.end());
  if (const std::optional<v1::OpenPoint> stand_in = stand_in_of(record)) {
    std::erase_if(points, [&](const v1::OpenPoint& one) { return one.text() == stand_in->text(); });
    points.insert(points.begin(), *stand_in);
    judgement.set_answer(v1::ANSWER_UNKNOWN);
    judgement.clear_harm();
  }
  sim::fail_on_wrong_data(record.game_day(), judgement);
  sim::add_open_points(points, judgement);
  return judgement;
}

}  // namespace chokepoint::controller
