#include "analysis/compare/outages/replay.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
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
#include "analysis/judge/risk.h"
#include "analysis/play/experiment/experiment.h"
#include "analysis/play/play.h"
#include "analysis/play/words/doubt_words.h"

namespace chokepoint::sim {
namespace {

std::string harm_text(const v1::RunFindings& found, bool is_harmed) {
  std::string text = found.headline().text();
  for (const v1::Statement& detail : found.details()) {
    if (detail.severity() == v1::SEVERITY_CRITICAL ||
        (is_harmed && detail.kind() == v1::Statement::KIND_PARTIAL_FAILURE))
      text += " " + detail.text();
  }
  return text;
}

// Names the default where it decides, because a stated rto may well allow a short outage.
std::string default_rto_note(const v1::Harm& harm) {
  std::vector<std::string> names;
  for (const v1::CapabilityHarm& one : harm.capabilities()) {
    if (one.lost_s() <= 0 || one.has_rto_s()) continue;
    if (std::max(one.lost_s(), one.outage_s()) >= kFailureLasts) return "";
    names.push_back(one.capability());
  }
  if (names.empty()) return "";
  return fmt::format("No 'rto' is stated for {}, so an outage over {} counts.", short_list(names),
                     findings::length_of(kDefaultRto));
}

// Notes for readers, each once, in the order in which the cases gave them.
struct CaseNotes {
  std::vector<std::string> open_points = {};
  std::vector<std::string> defaults = {};
  bool has_unconfirmed_harm = false;
};

void add_once(std::vector<std::string>& notes, const std::string& note) {
  if (!note.empty() && std::ranges::count(notes, note) == 0) notes.push_back(note);
}

v1::OutageCase describe_case(const ExposureCase& hit, const v1::RunRecord& record,
                             CaseNotes& notes) {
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
  const bool is_harmed = judgement.answer() == v1::ANSWER_FAILS;
  if (is_harmed) {
    played.set_verdict(v1::OUTAGE_VERDICT_HARMED);
    add_once(notes.defaults, default_rto_note(harm));
  } else if (judgement.answer() == v1::ANSWER_HOLDS) {
    played.set_verdict(v1::OUTAGE_VERDICT_SURVIVES);
  } else {
    played.set_verdict(v1::OUTAGE_VERDICT_UNKNOWN);
    notes.has_unconfirmed_harm |= is_harmful(harm);
    const bool needs_reason = !judgement.has_doubt() || is_harmful(harm);
    add_once(notes.open_points,
             needs_reason ? judgement.reason() : open_point_of(record.design(), judgement.doubt()));
  }
  // Only the run without the outage has excused its errors.
  const bool is_as_usual = !is_harmful(harm) &&
                           is_harmful(judgement_of(record.design(), record, {}).harm()) &&
                           found.longest_outage_s() <= kDefaultRto && found.lost_writes_s() <= 0;
  std::string text = is_as_usual ? "Requests fail about as often as without the outage."
                                 : harm_text(found, is_harmed);
  if (harm.has_risk()) text += " " + risk_sentence(harm) + ".";
  harm.set_text(text);
  add_tolerated_harm(found, harm);
  return played;
}

std::string as_sentence(const std::string& text) { return text.ends_with('.') ? text : text + "."; }

std::pair<v1::OutageVerdict, std::string> conclude_replay(const v1::OutageReplay& replay,
                                                          const OutageExposure& exposure,
                                                          const CaseNotes& notes) {
  const auto harmed =
      std::ranges::count(replay.cases(), v1::OUTAGE_VERDICT_HARMED, &v1::OutageCase::verdict);
  if (harmed > 0) {
    const v1::OutageCase& worst = replay.cases(0);
    const std::string condition = harmed < replay.cases_size() && !worst.where().empty()
                                      ? " if it hits " + worst.where()
                                      : "";
    return {v1::OUTAGE_VERDICT_HARMED,
            fmt::format("Does not survive{}. {}", condition, worst.harm().text())};
  }
  if (!exposure.doubt.empty()) {
    return {v1::OUTAGE_VERDICT_UNKNOWN,
            fmt::format("Unknown: {}.{}", exposure.doubt,
                        replay.cases().empty() ? "" : " It survives the rest.")};
  }
  if (replay.cases().empty())
    return {v1::OUTAGE_VERDICT_NOT_AFFECTED, fmt::format("Not affected: {}.", exposure.why_spared)};
  if (notes.has_unconfirmed_harm) {
    return {v1::OUTAGE_VERDICT_UNKNOWN, fmt::format("Unknown: {} {}", replay.cases(0).harm().text(),
                                                    notes.open_points.front())};
  }
  if (!notes.open_points.empty()) {
    return {v1::OUTAGE_VERDICT_UNKNOWN,
            fmt::format("Unknown: it survives as written, but not everything is known. {}",
                        as_sentence(notes.open_points.front()))};
  }
  const v1::Harm& worst = replay.cases(0).harm();
  const auto has_outage = [](const v1::CapabilityHarm& one) {
    return one.outage_s() > kDefaultRto;
  };
  const bool has_loss =
      std::ranges::any_of(worst.capabilities(), has_outage) || worst.lost_writes_s() > 0;
  return {v1::OUTAGE_VERDICT_SURVIVES,
          (has_loss ? "Survives within its objectives. " : "Survives. ") + worst.text()};
}

std::string outages_headline(const v1::OutageReport& report) {
  if (report.replays_size() == 1) return report.replays(0).text();
  std::vector<std::string> clauses;
  for (const auto& [verdict, words] :
       {std::pair(v1::OUTAGE_VERDICT_HARMED, "does not survive"),
        std::pair(v1::OUTAGE_VERDICT_SURVIVES, "survives"),
        std::pair(v1::OUTAGE_VERDICT_NOT_AFFECTED, "is not affected by")}) {
    const auto count = std::ranges::count(report.replays(), verdict, &v1::OutageReplay::verdict);
    if (count > 0) clauses.push_back(fmt::format("{} {}", words, count));
  }
  const auto unknown =
      std::ranges::count(report.replays(), v1::OUTAGE_VERDICT_UNKNOWN, &v1::OutageReplay::verdict);
  if (clauses.empty())
    return fmt::format("The result is unknown for all {} real outages.", unknown);
  return fmt::format("Of {} real outages, the design {}.{}", report.replays_size(),
                     findings::listed(clauses),
                     unknown > 0 ? fmt::format(" The result is unknown for {}.", unknown) : "");
}

// Each place that the outage may have hit is a case.
Event real_outage(const v1::RealOutage& outage, const OutageExposure& exposure) {
  return [&](const Design& design) -> Result<EventCases> {
    EventCases cases;
    for (const ExposureCase& hit : exposure.cases) {
      Job job = outage_job(design.scenario, outage, hit);
      job.options.seed = design.options.seed;
      job.options.exact = design.options.exact;
      cases.all.push_back({std::move(job), hit.where});
    }
    return cases;
  };
}

Status play_cases(const v1::Scenario& scenario, const OutageExposure& exposure,
                  const ReplayOptions& options, v1::OutageReplay& replay, CaseNotes& notes) {
  if (exposure.cases.empty()) return Ok{};
  Effort effort = options.effort;
  effort.judges_each_case = true;
  Result<Played> played = play({scenario, {.seed = options.seed, .exact = options.exact}},
                               real_outage(replay.outage(), exposure), effort);
  if (!played) return played.error();
  for (PlayedCase& one : played->cases) {
    *replay.add_cases() = describe_case(exposure.cases[one.index], one.record, notes);
    if (options.on_run)
      options.on_run({std::move(one.record), one.job.options}, &one == &played->worst());
  }
  return Ok{};
}

}  // namespace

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
    CaseNotes notes;
    if (Status played = play_cases(scenario, exposure, options, replay, notes); !played)
      return played.error();
    const auto [verdict, text] = conclude_replay(replay, exposure, notes);
    replay.set_verdict(verdict);
    replay.set_text(text);
    replay.mutable_assumptions()->Add(exposure.assumptions.begin(), exposure.assumptions.end());
    for (const std::string& note : notes.defaults) replay.add_assumptions(note);
    if (verdict == v1::OUTAGE_VERDICT_HARMED) continue;
    for (const std::string& point : notes.open_points) replay.add_assumptions(as_sentence(point));
  }
  report.set_headline(outages_headline(report));
  return report;
}

}  // namespace chokepoint::sim
