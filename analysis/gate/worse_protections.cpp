#include "analysis/gate/worse_protections.h"

#include <fmt/format.h>
#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <map>
#include <utility>

#include "analysis/design/failures/events.h"
#include "analysis/design/failures/failure_sets.h"
#include "analysis/design/protections.h"
#include "analysis/design/remedies/remedies.h"
#include "analysis/judge/harm.h"
#include "analysis/search/review/identity.h"
#include "analysis/search/words/cause_words.h"
#include "analysis/search/words/outcome_words.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/origins.h"

namespace chokepoint::sim {
namespace {

// The kinds of failure against which a protection guards.
std::vector<std::string_view> guarded_kinds(const std::string& protection) {
  if (protection == protections::kBudget) return {kinds::kDrain};
  if (protection == protections::kSpread) return {kinds::kNode};
  if (protection == protections::kStrategy) return {kinds::kRelease};
  if (protection == protections::kReadiness) return {kinds::kRelease, kinds::kDrain};
  return {};
}

// The summary of a finding whose harm needs no failure.
std::string outage_at_rest_text(const v1::Finding& finding) {
  std::vector<std::string> harmed;
  for (const v1::CapabilityHarm& one : finding.harm().capabilities())
    harmed.push_back(one.capability());
  return fmt::format("{}: requests {} fail", finding.title(),
                     harmed.empty() ? "to it" : "for " + short_list(harmed));
}

class ProtectionJoin {
 public:
  ProtectionJoin(const v1::Scenario& design, const v1::SearchReport& baseline,
                 v1::SearchReport& report)
      : design_(design), baseline_(baseline), report_(report) {}

  void add(const v1::Protection& old, const v1::Protection& now) {
    const std::string& name = now.component();
    const std::string loss = fmt::format("{} had {}, and now has {}", name, old.text(), now.text());
    if (now.name() == protections::kBackupAge || now.name() == protections::kRetention)
      return add_backup(now, loss);
    if (now.name() == protections::kTargets) return add_targets(now);
    if (now.name() == protections::kRunning) return add_stopped(name);
    for (const std::string_view kind : guarded_kinds(now.name())) rank(candidate(kind, name), loss);
    if (now.name() != protections::kZones) return;
    for (v1::Finding& finding : *report_.mutable_findings()) {
      if (!finding.is_inherent() && !is_regression(finding) &&
          finding.failures(0).kind() == kinds::kPlace && has_long_outage(finding.harm()) &&
          std::ranges::contains(finding.weak_points(), name))
        finding.mutable_baseline()->set_state(v1::BASELINE_STATE_WORSE);
    }
  }

 private:
  // A finding about the failure counts even if it is unconfirmed: the baseline had ruled it out.
  void rank(const v1::Candidate& failure, const std::string& loss) {
    const v1::Finding* known = finding_with(report_, failure);
    if (known == nullptr || known->is_inherent() || is_regression(*known)) return;
    const auto is_it = [&](const v1::Finding& one) { return &one == known; };
    auto ranked = std::ranges::find_if(*report_.mutable_findings(), is_it);
    if (ranked == report_.mutable_findings()->end()) {
      const std::vector<v1::Remedy> remedies = propose_remedies(design_, *known);
      *report_.add_findings() = *known;
      report_.mutable_unconfirmed()->erase(std::ranges::find_if(report_.unconfirmed(), is_it));
      ranked = std::prev(report_.mutable_findings()->end());
      ranked->mutable_remedies()->Assign(remedies.begin(), remedies.end());
    }
    const std::optional<v1::Harm> before = reported_harm(baseline_, failure);
    const bool was_harmful = before && !before->capabilities().empty();
    ranked->mutable_baseline()->set_state(was_harmful ? v1::BASELINE_STATE_WORSE
                                                      : v1::BASELINE_STATE_NEW);
    if (!was_harmful) return;
    *ranked->mutable_baseline()->mutable_harm() = *before;
    auto& reasons = *ranked->mutable_reasons();
    reasons.Add()->set_text(loss);
    std::rotate(reasons.begin(), reasons.end() - 1, reasons.end());
    word_reasons(*ranked);
  }

  v1::Finding& add_finding(std::string_view kind, const v1::Candidate& failure,
                           std::string_view event, const std::string& question) {
    const std::string& name = failure.name();
    v1::Finding& finding = *report_.add_findings();
    set_identity(finding, kind, name);
    finding.set_event(std::string(event));
    *finding.add_failures() = failure;
    finding.add_weak_points(name);
    if (const auto origin = design_.origins().find(name); origin != design_.origins().end())
      *finding.mutable_location() = location_of(origin->second);
    v1::Remedy& remedy = *finding.add_remedies();
    remedy.set_move("question");
    remedy.set_component(name);
    remedy.set_text(fmt::format(fmt::runtime(question), name));
    finding.mutable_baseline()->set_state(v1::BASELINE_STATE_NEW);
    return finding;
  }

  // Without an `rpo`, the loss of a store's data is only a question.
  void add_backup(const v1::Protection& now, const std::string& loss) {
    const std::string& store = now.component();
    const v1::Candidate failure = candidate(kinds::kDestroyed, store);
    const v1::Finding* known = finding_with(report_, failure);
    if (!was_tried(report_, failure) || (known != nullptr && is_regression(*known))) return;
    const bool has_none = now.level() == protections::kNoBackup;
    const bool is_unknown = now.level() == protections::kUnknownBackup;
    const v1::Harm harm = reported_harm(report_, failure).value_or(v1::Harm());
    v1::Finding& finding =
        add_finding(weaknesses::kBackup, failure, events::kData,
                    has_none     ? "Can {} be rebuilt from other data? If not, keep its backup."
                    : is_unknown ? "Does {} still have a backup? Then state 'backup'."
                    : now.name() == protections::kRetention
                        ? "Are the older backups of {} useless? If not, keep its retention."
                        : "May a restore of {} lose more writes? If not, keep its backup.");
    finding.set_title(store + " loses its data");
    finding.set_cause(has_none     ? store + " had a backup, and now has none."
                      : is_unknown ? store + " had a backup, and now none is stated."
                                   : loss + ".");
    *finding.mutable_harm() = harm;
    set_summary(summary_of(design_, finding, report_.min_outage_s()), finding);
    finding.mutable_baseline()->set_state(v1::BASELINE_STATE_WORSE);
    if (const std::optional<v1::Harm> before = reported_harm(baseline_, failure))
      *finding.mutable_baseline()->mutable_harm() = *before;
  }

  void add_stopped(const std::string& name) {
    const v1::Candidate crash = candidate(kinds::kComponent, name);
    const std::optional<v1::Harm> harm = reported_harm(baseline_, crash);
    if (!harm) return;
    v1::Finding& finding =
        add_finding(weaknesses::kStopped, crash, events::kNothing,
                    "Should {} go away? Then remove its routes and its address too.");
    finding.set_title(name + " does not run");
    finding.set_cause(name + " is scaled to zero, although requests still lead to it.");
    *finding.mutable_harm() = *harm;
    set_summary(outage_at_rest_text(finding), finding);
  }

  // In a review, such a balancer is a question, because its targets may be in other files.
  void add_targets(const v1::Protection& now) {
    const std::string& name = now.component();
    excuse_capabilities_of(name);
    const v1::Candidate crash = candidate(kinds::kComponent, name);
    v1::Finding& finding = add_finding(weaknesses::kTargets, crash, events::kNothing,
                                       "Should {} go away? Then remove it too. If its targets or "
                                       "rules have moved to other files, import those too.");
    finding.set_title(name + " has no targets");
    finding.set_cause(now.level() == protections::kNoTargets
                          ? name + " had targets, and the files now attach none."
                          : "no rule of " + name + " passes requests on any more.");
    *finding.mutable_harm() = reported_harm(baseline_, crash).value_or(v1::Harm());
    set_summary(outage_at_rest_text(finding), finding);
    for (v1::EventVerdict& row : *report_.mutable_events()) {
      if (row.event() != events::kNothing) continue;
      row.set_answer(v1::ANSWER_FAILS);
      row.set_outcome(finding.title());
      row.clear_reason();
      row.clear_doubt();
      row.set_finding(finding.id());
      row.set_weak_point(name);
      if (finding.has_location()) *row.mutable_location() = finding.location();
    }
    auto& findings = *report_.mutable_findings();
    std::rotate(findings.begin(), std::prev(findings.end()), findings.end());
  }

  // The import gives a balancer without targets a capability of its own. That never works, so no
  // failure makes it worse.
  void excuse_capabilities_of(const std::string& balancer) {
    const auto is_its_own = [&](const v1::CapabilityHarm& harm) {
      const std::string& name = harm.capability();
      return !std::ranges::contains(baseline_.capabilities(), name,
                                    &v1::CapabilityCuts::capability) &&
             design_.capabilities().contains(name) && needed_for(name, design_).contains(balancer);
    };
    for (v1::Finding& finding : *report_.mutable_findings()) {
      const auto& harms = finding.harm().capabilities();
      if (is_regression(finding) && !harms.empty() && std::ranges::all_of(harms, is_its_own))
        finding.mutable_baseline()->set_state(v1::BASELINE_STATE_NOT_WORSE);
    }
  }

  const v1::Scenario& design_;
  const v1::SearchReport& baseline_;
  v1::SearchReport& report_;
};

// The others depend on load or on chance.
bool follows_from_design(const v1::Cause& cause) {
  switch (cause.flaw()) {
    case v1::FLAW_ONLY_PLACE:
    case v1::FLAW_ONE_UNKNOWN_PLACE:
    case v1::FLAW_STANDBY_IN_PLACE:
    case v1::FLAW_QUORUM_IN_PLACE:
    case v1::FLAW_ONE_REPLICA:
    case v1::FLAW_NOT_ZONE_REDUNDANT:
    case v1::FLAW_MANUAL_FAILOVER:
    case v1::FLAW_NO_HEALTH_CHECK:
    case v1::FLAW_BOUND_TO_NODE:
      return true;
    default:
      return false;
  }
}

}  // namespace

std::vector<v1::Protection> protections_of(const SearchBaseline& baseline) {
  if (baseline.design) return protections_of(*baseline.design);
  return {baseline.report.protections().begin(), baseline.report.protections().end()};
}

void add_worse_protections(const v1::Scenario& design, const SearchBaseline& baseline,
                           v1::SearchReport& report) {
  std::map<std::pair<std::string, std::string>, v1::Protection> current;
  for (const v1::Protection& one : protections_of(design)) {
    current[{one.component(), one.name()}] = one;
    if (one.name() != protections::kRunning) continue;
    v1::Protection unstated = one;
    unstated.set_name(std::string(protections::kBackupAge));
    unstated.set_level(protections::kUnknownBackup);
    current.try_emplace({one.component(), unstated.name()}, unstated);
  }
  ProtectionJoin join(design, baseline.report, report);
  for (const v1::Protection& old : protections_of(baseline)) {
    const auto now = current.find({old.component(), old.name()});
    if (now == current.end() || old.is_guess() ||
        !protections::is_worse(old.name(), old.level(), now->second.level()))
      continue;
    // Without its targets, a balancer may have no capability left.
    if (now->second.is_needed() || (old.is_needed() && old.name() == protections::kTargets))
      join.add(old, now->second);
  }
}

void add_further_causes(const v1::Scenario& design, const SearchBaseline& baseline,
                        v1::SearchReport& report) {
  if (!baseline.design) return;
  const auto key_of = [](const v1::FailureOutcome& outcome) {
    return failure_key({outcome.failures().begin(), outcome.failures().end()});
  };
  std::map<FailureKey, const v1::FailureOutcome*> earlier;
  for (const v1::FailureOutcome& old : baseline.report.outcomes()) earlier[key_of(old)] = &old;
  const auto is_changed = [&](const std::string& name) {
    const auto old = baseline.design->components().find(name);
    const auto now = design.components().find(name);
    return old != baseline.design->components().end() && now != design.components().end() &&
           !google::protobuf::util::MessageDifferencer::Equals(old->second, now->second);
  };
  for (const v1::FailureOutcome& outcome : report.outcomes()) {
    const v1::FailureOutcome* old = earlier[key_of(outcome)];
    if (old == nullptr || old->causes().empty() || outcome.answer() != v1::ANSWER_FAILS ||
        old->is_simulated() != outcome.is_simulated())
      continue;
    const auto remains = [&](const v1::Cause& cause) {
      return std::ranges::any_of(outcome.causes(), [&](const v1::Cause& one) {
        return one.flaw() == cause.flaw() && one.subject() == cause.subject();
      });
    };
    const auto is_further = [&](const v1::Cause& cause) {
      return follows_from_design(cause) && is_changed(cause.subject()) &&
             !std::ranges::contains(old->causes(), cause.subject(), &v1::Cause::subject) &&
             cause.capability() == old->causes(0).capability();
    };
    const auto finding =
        std::ranges::find(*report.mutable_findings(), outcome.finding(), &v1::Finding::id);
    if (finding != report.mutable_findings()->end() && !finding->is_inherent() &&
        !is_regression(*finding) && std::ranges::all_of(old->causes(), remains) &&
        std::ranges::any_of(outcome.causes(), is_further))
      finding->mutable_baseline()->set_state(v1::BASELINE_STATE_WORSE);
  }
}

}  // namespace chokepoint::sim
