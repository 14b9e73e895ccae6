#include "analysis/gate/shared_failures.h"

#include <algorithm>
#include <string>
#include <vector>

#include "analysis/design/failures/disruptions.h"
#include "analysis/design/failures/events.h"
#include "analysis/design/failures/failure_sets.h"
#include "analysis/design/remedies/remedies.h"
#include "analysis/judge/harm.h"
#include "analysis/play/trials/trials.h"
#include "analysis/play/words/titles.h"
#include "analysis/search/review/identity.h"
#include "analysis/search/trial_harms.h"
#include "analysis/search/words/outcome_words.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/origins.h"

namespace chokepoint::sim {

Status add_untried_releases(const v1::Scenario& design, const v1::SearchReport& baseline,
                            const SearchOptions& options, v1::SearchReport& report) {
  for (const v1::Candidate& release : baseline.candidates()) {
    const std::string& name = release.name();
    if (release.kind() != kinds::kBadVersion || was_tried(report, release)) continue;
    if (std::ranges::contains(options.without, name)) continue;
    const std::vector<Failures> sets = {Failures{release}};
    const Result<std::vector<v1::Harm>> harms = try_failures(design, sets, options);
    if (!harms) return harms.error();
    if (!design.components().contains(name) || !is_harmful(harms->front())) continue;
    v1::Finding finding;
    set_identity(finding, weaknesses::kRelease, name);
    finding.set_event(std::string(events::kRelease));
    finding.set_title(title_of(design, sets));
    finding.set_cause(name + " is now released without a canary.");
    *finding.add_failures() = release;
    *finding.mutable_harm() = harms->front();
    set_summary(summary_of(design, finding, options.min_outage), finding);
    finding.add_weak_points(name);
    for (const v1::Finding& other : report.findings()) {
      if (!other.weak_points().empty() && other.weak_points(0) == name)
        *finding.mutable_location() = other.location();
    }
    for (const v1::Remedy& remedy : propose_remedies(design, finding))
      *finding.add_remedies() = remedy;
    *report.add_findings() = finding;
  }
  return Ok{};
}

bool knows_disruptions(const v1::SearchReport& baseline, bool has_design,
                       const Failures& failures) {
  const v1::Candidate& failure = failures.back();
  if (!is_disruption(failure.kind())) return true;
  bool has_component = false;
  bool has_any = false;
  for (const v1::Candidate& one : baseline.candidates()) {
    const bool is_same_name = one.name() == failure.name();
    // A design can describe its releases without its nodes.
    const bool is_alike =
        one.kind() == (failure.kind() == kinds::kRelease ? kinds::kRelease : kinds::kDrain);
    // Older results did not try the node of a single replica.
    const bool is_untried_node = failure.kind() == kinds::kNode && !has_design;
    if (is_same_name && (is_untried_node ? one.kind() == kinds::kNode : is_alike)) return true;
    has_component |= is_same_name;
    has_any |= is_disruption(one.kind());
  }
  return !has_component && (has_design || has_any);
}

bool was_stopped(const v1::Harm& harm, const v1::Scenario& design, const v1::Scenario& before) {
  const auto is_stopped = [&](const std::string& name) {
    const auto origin = before.origins().find(name);
    return origin != before.origins().end() && origin->second.type() == kStoppedOrigin;
  };
  return !harm.capabilities().empty() &&
         std::ranges::all_of(harm.capabilities(), [&](const v1::CapabilityHarm& one) {
           return !before.capabilities().contains(one.capability()) &&
                  std::ranges::any_of(needed_for(one.capability(), design), is_stopped);
         });
}

}  // namespace chokepoint::sim
