#include "analysis/compare/outages/replay.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <ranges>
#include <set>
#include <string>
#include <utility>

#include "analysis/compare/outages/catalog.h"
#include "analysis/compare/outages/exposure.h"
#include "analysis/compare/outages/outage_job.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/judge.h"
#include "analysis/judge/judgement.h"
#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/run_checks.h"
#include "analysis/play/experiment/experiment.h"
#include "analysis/play/play.h"

namespace chokepoint::sim {
namespace {

void add_once(std::vector<std::string>& notes, const std::string& note) {
  if (!note.empty() && !std::ranges::contains(notes, note)) notes.push_back(note);
}

v1::OutageCase describe_case(const ExposureCase& hit, const v1::RunRecord& record,
                             std::vector<std::string>& open_points) {
  v1::OutageCase played;
  played.set_where(hit.where);
  std::set<std::string> names;
  for (const auto& targets : hit.targets) {
    for (const auto& [name, share] : targets) names.insert(name);
  }
  played.mutable_targets()->Add(names.begin(), names.end());
  const v1::RunFindings found = findings::assess(record);
  const v1::Judgement& judgement = record.judgement();
  v1::Harm& harm = *played.mutable_harm() = judgement.harm();
  if (judgement.answer() == v1::ANSWER_FAILS) {
    played.set_verdict(v1::OUTAGE_VERDICT_HARMED);
  } else if (judgement.answer() == v1::ANSWER_HOLDS) {
    played.set_verdict(v1::OUTAGE_VERDICT_SURVIVES);
  } else {
    played.set_verdict(v1::OUTAGE_VERDICT_UNKNOWN);
    add_once(open_points, remark_of(judgement));
  }
  if (!is_harmful(harm)) {
    const std::vector<Check> checks = tolerated_checks(record, found);
    const auto worst =
        std::ranges::find_if(checks, [](const Check& one) { return !one.value.empty(); });
    harm.set_text(worst == checks.end() ? "no outage" : worst->text());
  }
  add_tolerated_harm(found, harm);
  return played;
}

std::string as_sentence(const std::string& text) { return text.ends_with('.') ? text : text + "."; }

std::pair<v1::OutageVerdict, std::string> conclude_replay(
    const v1::OutageReplay& replay, const OutageExposure& exposure,
    const std::vector<std::string>& open_points) {
  const auto cases_with = [&](v1::OutageVerdict verdict) {
    return std::ranges::count(replay.cases(), verdict, &v1::OutageCase::verdict);
  };
  if (const auto harmed = cases_with(v1::OUTAGE_VERDICT_HARMED); harmed > 0) {
    const v1::OutageCase& worst = replay.cases(0);
    const bool has_place = harmed < replay.cases_size() && !worst.where().empty();
    return {
        v1::OUTAGE_VERDICT_HARMED,
        fmt::format("FAILS{}: {}", has_place ? " at " + worst.where() : "", worst.harm().text())};
  }
  if (!exposure.doubt.empty()) return {v1::OUTAGE_VERDICT_UNKNOWN, "unknown: " + exposure.doubt};
  if (replay.cases().empty())
    return {v1::OUTAGE_VERDICT_NOT_AFFECTED, "not affected: " + exposure.why_spared};
  const std::string& worst = replay.cases(0).harm().text();
  if (cases_with(v1::OUTAGE_VERDICT_UNKNOWN) > 0)
    return {
        v1::OUTAGE_VERDICT_UNKNOWN,
        fmt::format("unknown: {}. {}", worst, fmt::join(open_points | std::views::take(1), ""))};
  return {v1::OUTAGE_VERDICT_SURVIVES, "holds: " + worst};
}

std::string outages_headline(const v1::OutageReport& report) {
  if (report.replays_size() == 1) return report.replays(0).text();
  std::vector<std::string> counts;
  for (const auto& [verdict, word] : {std::pair(v1::OUTAGE_VERDICT_HARMED, "FAILS"),
                                      std::pair(v1::OUTAGE_VERDICT_SURVIVES, "holds"),
                                      std::pair(v1::OUTAGE_VERDICT_UNKNOWN, "unknown"),
                                      std::pair(v1::OUTAGE_VERDICT_NOT_AFFECTED, "not affected")}) {
    const auto count = std::ranges::count(report.replays(), verdict, &v1::OutageReplay::verdict);
    if (count > 0) counts.push_back(fmt::format("{} {}", count, word));
  }
  return fmt::format("{} real outages: {}", report.replays_size(), fmt::join(counts, ", "));
}

// Each place that the outage may have hit is a case.
EventCases cases_of_outage(const v1::RealOutage& outage, const OutageExposure& exposure,
                           const Design& design) {
  EventCases cases;
  for (const ExposureCase& hit : exposure.cases) {
    Job job = outage_job(design.scenario, outage, hit);
    job.options.seed = design.options.seed;
    job.options.exact = design.options.exact;
    cases.all.push_back({std::move(job), hit.where});
  }
  return cases;
}

Status play_cases(const v1::Scenario& scenario, const OutageExposure& exposure,
                  const ReplayOptions& options, v1::OutageReplay& replay,
                  std::vector<std::string>& open_points) {
  if (exposure.cases.empty()) return Ok{};
  Effort effort = options.effort;
  effort.judges_each_case = true;
  Result<Played> played = play(
      {scenario, {.seed = options.seed, .exact = options.exact}},
      [&](const Design& design) -> Result<EventCases> {
        return cases_of_outage(replay.outage(), exposure, design);
      },
      effort);
  if (!played) return played.error();
  for (PlayedCase& one : played->cases) {
    *replay.add_cases() = describe_case(exposure.cases[one.index], one.record, open_points);
    if (options.on_run)
      options.on_run({std::move(one.record), one.job.options}, &one == &played->worst());
  }
  return Ok{};
}

}  // namespace

Event real_outage(const v1::RealOutage& outage) {
  return [outage](const Design& design) -> Result<EventCases> {
    const OutageExposure exposure = exposure_to(outage, CloudUsage(design.scenario), false);
    if (exposure.cases.empty()) {
      return exposure.doubt.empty() ? Error{.code = Code::not_found, .message = exposure.why_spared}
                                    : Error{.message = exposure.doubt};
    }
    EventCases cases = cases_of_outage(outage, exposure, design);
    if (!exposure.doubt.empty()) cases.doubt = as_sentence(exposure.doubt);
    return cases;
  };
}

Result<v1::OutageReport> replay_outages(const v1::Scenario& scenario,
                                        const ReplayOptions& options) {
  v1::OutageReport report;
  report.set_scenario(scenario.scenario());
  report.set_seed(options.seed);
  std::vector<v1::RealOutage> outages = options.outages;
  if (outages.empty())
    outages.assign(outage_catalog().outages().begin(), outage_catalog().outages().end());
  const CloudUsage usage(scenario);
  for (const v1::RealOutage& outage : outages) {
    v1::OutageReplay& replay = *report.add_replays();
    *replay.mutable_outage() = outage;
    OutageExposure exposure = exposure_to(outage, usage, options.in_my_region);
    if (scenario.capabilities().empty() && !exposure.cases.empty()) {
      exposure.cases.clear();
      exposure.doubt = "the design has no 'capabilities' that say what users need";
    }
    std::vector<std::string> open_points;
    if (Status played = play_cases(scenario, exposure, options, replay, open_points); !played)
      return played.error();
    const auto [verdict, text] = conclude_replay(replay, exposure, open_points);
    replay.set_verdict(verdict);
    replay.set_text(text);
    replay.mutable_assumptions()->Add(exposure.assumptions.begin(), exposure.assumptions.end());
    if (verdict == v1::OUTAGE_VERDICT_HARMED) continue;
    for (const std::string& point : open_points) replay.add_assumptions(as_sentence(point));
  }
  report.set_headline(outages_headline(report));
  return report;
}

}  // namespace chokepoint::sim
