#include "analysis/baseline/lost_protections.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "analysis/baseline/failure_sets.h"
#include "analysis/failures/events.h"
#include "analysis/failures/failures.h"
#include "analysis/judge/harm.h"
#include "analysis/remedies/remedies.h"
#include "analysis/review/identity.h"
#include "analysis/search/trials.h"
#include "analysis/words/titles.h"
#include "scenarios/model/origins.h"
#include "scenarios/model/placement.h"

namespace chokepoint::sim {
namespace {

// Of its replicas and its standby; 0 for an unknown name.
std::size_t count_places(const v1::Scenario& design, const std::string& name) {
  const auto found = design.components().find(name);
  if (found == design.components().end()) return 0;
  const v1::Component& spec = found->second;
  const bool is_one_machine =
      spec.replicas().most() == 1 && !is_regional(spec) && !replaces_replicas(spec);
  if (!spec.has_standby() && !spec.in().empty() && (spec.one_place() || is_one_machine)) return 1;
  std::set<std::string> places;
  for (const auto* written : {&spec.in(), &spec.standby().in()}) {
    for (const std::string& place : *written) {
      for (const std::string& below : places_with_racks(design, place)) places.insert(below);
    }
  }
  return places.size();
}

// The finding or open question that has this single failure, or null.
const v1::Finding* finding_with(const v1::SearchReport& report, const v1::Candidate& failure) {
  const auto has_it = [key = failure_key({failure})](const v1::FailureSet& set) {
    return failure_key(failures_in(set)) == key;
  };
  for (const auto* findings : {&report.findings(), &report.unconfirmed()}) {
    for (const v1::Finding& finding : *findings) {
      if (std::ranges::any_of(failure_sets(finding), has_it)) return &finding;
    }
  }
  return nullptr;
}

// Whether a finding about destroyed data says that the backup is absent or unknown.
bool lacks_backup(const v1::Finding& finding) {
  return finding.harm().loses_all_data() ||
         std::ranges::count(finding.causes(), v1::FLAW_UNKNOWN_BACKUP, &v1::Cause::flaw) > 0;
}

bool had_backup(const SearchBaseline& baseline, const v1::Candidate& loss) {
  if (baseline.design) {
    const auto old = baseline.design->components().find(loss.name());
    return old != baseline.design->components().end() && old->second.has_backup();
  }
  // Results without a table are from versions that destroyed no data.
  if (baseline.report.events().empty()) return false;
  if (const v1::Finding* old = finding_with(baseline.report, loss)) return !lacks_backup(*old);
  return std::ranges::any_of(baseline.report.candidates(), [&](const v1::Candidate& one) {
    return one.kind() == loss.kind() && one.name() == loss.name();
  });
}

}  // namespace

Status add_lost_rollouts(const v1::Scenario& design, const v1::SearchReport& baseline,
                         const SearchOptions& options, v1::SearchReport& report) {
  for (const v1::Candidate& release : baseline.candidates()) {
    const std::string& name = release.name();
    const auto is_same = [&](const v1::Candidate& one) {
      return one.kind() == release.kind() && one.name() == name;
    };
    if (release.kind() != kinds::kBadVersion || std::ranges::any_of(report.candidates(), is_same))
      continue;
    if (std::ranges::count(options.without, name) > 0) continue;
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

void ask_about(const v1::Scenario& design, const std::string& component,
               const std::string& question, v1::Finding& finding) {
  if (const auto origin = design.origins().find(component); origin != design.origins().end())
    *finding.mutable_location() = location_of(origin->second);
  finding.add_weak_points(component);
  v1::Remedy& remedy = *finding.add_remedies();
  remedy.set_move("question");
  remedy.set_component(component);
  remedy.set_text(question);
}

void add_lost_backups(const v1::Scenario& design, const SearchBaseline& baseline,
                      v1::SearchReport& report) {
  for (const v1::Candidate& loss : report.candidates()) {
    if (loss.kind() != kinds::kDestroyed) continue;
    const std::string& store = loss.name();
    const v1::Component& spec = design.components().at(store);
    const v1::Finding* known = finding_with(report, loss);
    if (spec.has_backup() || known == nullptr || is_regression(*known) ||
        !had_backup(baseline, loss))
      continue;
    v1::Finding finding;
    set_identity(finding, weaknesses::kBackup, store);
    finding.set_event(std::string(events::kData));
    finding.set_title(store + " loses its data");
    finding.set_cause(store + (spec.no_backup() ? " had a backup, and now has none."
                                                : " had a backup, and now none is stated."));
    *finding.add_failures() = loss;
    *finding.mutable_harm() = reported_harm(report, loss).value_or(v1::Harm());
    ask_about(design, store,
              spec.no_backup()
                  ? "Can " + store + " be rebuilt from other data? If not, keep its backup."
                  : "Does " + store + " still have a backup? Then state 'backup'.",
              finding);
    finding.mutable_baseline()->set_state(v1::BASELINE_STATE_WORSE);
    if (const std::optional<v1::Harm> before = reported_harm(baseline.report, loss))
      *finding.mutable_baseline()->mutable_harm() = *before;
    *report.add_findings() = finding;
  }
}

bool has_lost_spread(const v1::Finding& finding, const v1::Scenario& design,
                     const v1::Scenario& old) {
  return finding.failures(0).kind() == kinds::kPlace && has_long_outage(finding.harm()) &&
         std::ranges::any_of(finding.weak_points(), [&](const std::string& name) {
           return count_places(design, name) == 1 && count_places(old, name) > 1;
         });
}

}  // namespace chokepoint::sim
