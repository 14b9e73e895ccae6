// The loss of the only region, or of all replicas of a required component, is not ranked, unless:
// - the harm spreads to other requests, or goes on for kSlowRecovery after the failure;
// - callers with `threads` wait longer than that for the component;
// - it is a vendor, whose replicas one company runs; or
// - it is a shared part: a quarter of the other components call it, and at least three. Two are
//   enough if it has a quorum or leases.
#include "analysis/search/review/exposure.h"

#include <algorithm>
#include <optional>
#include <set>
#include <vector>

#include "analysis/design/failures/disruptions.h"
#include "analysis/design/failures/events.h"
#include "analysis/design/failures/kinds.h"
#include "analysis/design/failures/redundancy.h"
#include "analysis/design/failures/vendors.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/record/zones.h"
#include "analysis/play/experiment/experiment.h"
#include "analysis/play/outcomes/gray_flaws.h"
#include "scenarios/model/origins.h"
#include "scenarios/model/replicas.h"
#include "scenarios/model/scheduling.h"
#include "scenarios/model/standbys.h"
#include "sim/world/states.h"

namespace chokepoint::sim {
namespace {

using enum Likelihood;

Exposure inherent_exposure(const std::string& name) {
  return {weaknesses::kInherent, name, inherent};
}

Exposure disruption_exposure(const v1::Scenario& scenario, const v1::Candidate& failure) {
  const std::string& name = failure.name();
  const v1::Component& spec = scenario.components().at(name);
  const std::string& node = spec.scheduling().node();
  const bool is_single = spec.replicas().least() == 1 && !spec.has_standby();
  const bool stops_all = disrupts_all(scenario, failure.kind(), spec);
  if (failure.kind() == kinds::kNode) {
    if (on_same_node(scenario, name).size() == 1 && is_single)
      return {weaknesses::kComponent, name, machine};
    if (!node.empty()) return {weaknesses::kNode, node, machine};
    return {stops_all ? weaknesses::kSharedNode : weaknesses::kComponent, name, machine};
  }
  const bool is_drain = failure.kind() == kinds::kDrain;
  if (is_drain && !node.empty() && !is_single) return {weaknesses::kNode, node, occasional};
  if (is_drain && blocks_drain(spec)) return {weaknesses::kDrain, name, occasional};
  // The crash of the only copy that can serve is the same weakness, and worse.
  if (is_single || (spec.has_standby() && !stops_all)) return {weaknesses::kComponent, name, rare};
  return {is_drain ? weaknesses::kDrain : weaknesses::kUpdate, name, machine};
}

// A fault of the scenario joins the finding of the failure that it repeats.
Exposure fault_exposure(const v1::Scenario& scenario, const std::string& name) {
  const v1::Fault& fault = scenario.faults().at(name);
  const auto& targets = state_of(fault).of->of();
  if (const auto kind = disruption_kind_of(fault); !kind.empty() && targets.size() == 1) {
    Exposure same = disruption_exposure(scenario, candidate(kind, targets[0]));
    same.likelihood = occasional;
    return same;
  }
  if (fault.busy().of_size() == 1) return {weaknesses::kSurge, targets[0], occasional};
  if (fault.has_destroyed()) return {weaknesses::kData, targets[0], occasional};
  if (fault.bad_version().of_size() == 1 && scenario.components().contains(targets[0]))
    return {weaknesses::kComponent, targets[0], occasional};
  return {weaknesses::kFault, name, occasional};
}

// The place has several regions, or is the only region of all that the owner runs.
bool is_beyond_one_region(const v1::Scenario& scenario, const std::string& place) {
  std::set<std::string> regions;
  for (const std::string& path : places_with_racks(scenario, place))
    regions.insert(is_bare_region(scenario, path) ? path
                                                  : parent_place(zone_of(scenario, path).path));
  const auto is_inside = [&](const auto& places) {
    return std::ranges::all_of(places, [&](const std::string& in) { return is_within(in, place); });
  };
  return regions.size() > 1 || std::ranges::all_of(scenario.components(), [&](const auto& entry) {
           const v1::Component& spec = entry.second;
           return spec.external() || (spec.members().empty() && is_inside(spec.in()) &&
                                      is_inside(standby_places(spec)));
         });
}

Exposure place_exposure(const v1::Scenario& scenario, const v1::Candidate& failure) {
  const std::string& place = failure.name();
  const bool is_region = !counts_as_zone(scenario, place);
  const bool is_everything = holds_everything(scenario, place);
  if (is_region && is_everything) return inherent_exposure(place);
  if (is_region && !is_bare_region(scenario, place) && is_beyond_one_region(scenario, place))
    return {weaknesses::kPlace, place, remote};
  // A region that lists no zones may be one site.
  const bool is_site = is_everything || is_bare_region(scenario, place);
  const Likelihood of_loss = is_site ? site : is_region ? rare : zone;
  return {weaknesses::kPlace, place, is_crash(failure) ? of_loss : std::min(of_loss, occasional)};
}

// Nothing unless many components call this one, so that its failure as a whole is a risk in spite
// of its replicas. A coordination service is the usual case.
std::optional<Likelihood> likelihood_if_shared(const DesignView& view, const std::string& name) {
  constexpr double kManyCallers = 3;
  constexpr double kManyShare = .25;  // in a large system, most services have a few callers
  const auto callers = static_cast<double>(view.direct_callers(name).size());
  const double others =
      view.design.components_size() - 1. - static_cast<double>(view.dependencies.unused().size());
  const v1::Component& spec = view.spec(name);
  const bool coordinates = spec.has_quorum() || spec.has_leases() || !spec.called();
  if (callers < (coordinates ? 2 : std::max(kManyCallers, kManyShare * others))) return {};
  return coordinates ? site : rare;
}

// The component through which the harm spreads or persists; may be empty.
std::string amplifier_of(const FailureSpace& space, const Outcome& outcome) {
  const auto wait = std::ranges::find(outcome.causes, v1::FLAW_OPTIONAL_WAIT, &v1::Cause::flaw);
  if (wait != outcome.causes.end()) return wait->other();
  const v1::SearchRun& run = *outcome.run;
  if (!run.loops().empty()) return run.loops(0).components(0);
  const auto most =
      std::ranges::max_element(run.components(), {}, &v1::SearchComponent::overloaded_s);
  return most != run.components().end() && 2 * most->overloaded_s() > space.options.min_outage
             ? most->name()
             : "";
}

// Whether far more requests fail than need the target of the candidate.
bool exceeds_prediction(const FailureSpace& space, std::size_t index, const v1::Harm& harm) {
  return std::ranges::any_of(harm.capabilities(), [&](const v1::CapabilityHarm& one) {
    const double predicted = space.predicted_loss(index, one.capability()) * kFailureLasts;
    return std::min(kFailureLasts, one.lost_s()) > 2 * predicted + kFailureLasts / 10;
  });
}

// The whole component fails.
Exposure component_exposure(const FailureSpace& space, const DesignView& view,
                            const Evidence& evidence) {
  const v1::Candidate& failure = evidence.outcome.failures.front();
  const std::string& name = failure.name();
  const v1::Component& spec = view.spec(name);
  const v1::Harm& harm = evidence.outcome.harm;
  const auto own = [&](Likelihood likelihood) {
    return Exposure{weaknesses::kComponent, name, likelihood};
  };
  // In an imported design, provider outages are grouped into one line of the review.
  const bool is_imported = std::ranges::any_of(view.design.origins(), [](const auto& entry) {
    return !entry.second.type().empty() && !is_from_staging(entry.second);
  });
  const bool is_global = is_imported && spec.external() && spec.in().empty() &&
                         is_single_instance(spec) && !spec.has_standby();
  if (is_regional_service(view.design, spec) || is_global) {
    const bool is_shared = view.direct_callers(name).size() > 1;
    return is_shared && !is_imported ? own(rare) : Exposure{weaknesses::kService, name, remote};
  }
  if (is_single_instance(spec)) return own(spec.external() ? occasional : machine);
  if (is_hosted_router(view.design, spec) || spec.fail_open()) return own(occasional);
  const std::optional<Likelihood> shared = likelihood_if_shared(view, name);
  if (spec.has_standby()) {
    const bool has_one_primary =
        spec.replicas().most() == 1 || spec.writes() > 0 || spec.has_quorum();
    return own(std::max(shared.value_or(rare), has_one_primary ? occasional : rare));
  }
  const auto required = [&] {
    if (!is_sole_vendor(view.design, name)) return inherent_exposure(name);
    return is_imported ? Exposure{weaknesses::kService, name, remote} : own(occasional);
  };
  // The work of a queue needs its receivers, as requests need what they call.
  const bool only_waits =
      !harm.capabilities().empty() && std::ranges::all_of(harm.capabilities(), is_only_waiting);
  if (only_waits &&
      !std::ranges::contains(evidence.outcome.causes, v1::FLAW_OPTIONAL_WAIT, &v1::Cause::flaw))
    return required();
  const std::string amplifier = amplifier_of(space, evidence.outcome);
  const auto cascade = [&](Likelihood likelihood) {
    return amplifier.empty() ? own(likelihood)
                             : Exposure{weaknesses::kCascade, amplifier, likelihood};
  };
  const std::size_t index = evidence.set.front();
  if (space.predicted_loss(index) <= 0) return cascade(occasional);
  if (shared) return {weaknesses::kShared, name, *shared};
  if (failure.kind() == kinds::kHang && !endless_waiters(view.design, name).empty())
    return {weaknesses::kEndlessWaits, "", machine};
  const bool is_amplified =
      harm.outlasts_cause() || harm.lost_writes_s() > 0 || exceeds_prediction(space, index, harm);
  return is_amplified ? cascade(rare) : required();
}

// All harm within its share is one finding. A component that amplifies it gets its own.
Exposure gray_exposure(const FailureSpace& space, const DesignView& view, const Outcome& outcome) {
  const v1::Candidate& failure = outcome.failures.front();
  const GrayParts parts = gray_parts(view, outcome, failure);
  if (!parts.is_amplified) return {weaknesses::kGray, "", remote};
  const Likelihood likelihood = is_gray_zone(failure) ? rare : occasional;
  if (parts.role != GrayRole::zone) return {weaknesses::kGray, parts.names.front(), likelihood};
  const std::string amplifier = amplifier_of(space, outcome);
  return {weaknesses::kGray, amplifier.empty() ? "zones" : amplifier, likelihood};
}

// It has no state to agree on, and replicas in several zones or a scheduler that moves them.
bool survives_each_zone(const v1::Scenario& scenario, const v1::Component& spec) {
  if (spec.replicas().least() < 2 || spec.one_place() || spec.has_quorum() || spec.has_shard_size())
    return false;
  if (spec.has_scheduling() && spec.scheduling().node().empty()) return true;
  std::set<std::string> zones;
  for (const std::string& place : spec.in()) {
    for (const std::string& path : places_with_racks(scenario, place))
      zones.insert(zone_of(scenario, path).path);
  }
  return zones.size() > 1;
}

Exposure restart_exposure(const FailureSpace& space, const DesignView& view,
                          const Evidence& evidence) {
  const std::string& first = evidence.outcome.failures.front().name();
  const v1::Component* need = view.find(first);
  const bool outlasts_cause = evidence.outcome.harm.outlasts_cause();
  // All alternatives fail at once.
  if (need != nullptr && need->one_of_size() > 1 && !has_replicas(*need))
    return inherent_exposure(first);
  if (evidence.set.size() == 1)
    return outlasts_cause ? component_exposure(space, view, evidence) : inherent_exposure(first);
  if (need != nullptr && !outlasts_cause && survives_each_zone(view.design, *need))
    return inherent_exposure(first);
  return {weaknesses::kStart, first, rare};
}

}  // namespace

double longest_outage(const v1::Harm& harm) {
  double longest = harm.loses_all_data() ? kLongestExperiment : 0;
  for (const v1::CapabilityHarm& one : harm.capabilities()) {
    if (!one.is_assumed())
      longest = std::max(longest, one.only_for_good() ? kFailureLasts : one.outage_s());
  }
  return longest;
}

Exposure exposure_of(const FailureSpace& space, const DesignView& view, const Evidence& evidence) {
  const v1::Scenario& scenario = view.design;
  const v1::Candidate& failure = evidence.outcome.failures.back();
  const std::string& kind = failure.kind();
  const std::string& name = failure.name();
  const std::string owner = owner_of(scenario, name);
  if (is_gray(failure)) return gray_exposure(space, view, evidence.outcome);
  if (is_disruption(kind)) return disruption_exposure(scenario, failure);
  if (kind == kinds::kRestart) return restart_exposure(space, view, evidence);
  if (kind == kinds::kBriefSlowdown) {
    const std::string amplifier = amplifier_of(space, evidence.outcome);
    return {weaknesses::kCascade, amplifier.empty() ? name : amplifier, occasional};
  }
  if (kind == kinds::kFault) return fault_exposure(scenario, name);
  if (kind == kinds::kDestroyed)
    return {weaknesses::kData, evidence.outcome.is_unconfirmed ? "" : name, occasional};
  if (kind == kinds::kSurge) return {weaknesses::kSurge, evidence.set.size() > 1 ? "" : name, rare};
  if (kind == kinds::kExploit) return {weaknesses::kExploit, name, remote};
  if (space.find(kinds::kPlace, name)) return place_exposure(scenario, failure);
  if (owner.empty()) {
    const std::vector<std::string> users = users_of_software(scenario, name);
    const bool is_shared = users.size() > 1 || (!users.empty() && view.spec(users[0]).has_quorum());
    return is_shared ? Exposure{weaknesses::kSoftware, name, rare} : inherent_exposure(name);
  }
  // Without a theft, the lies of a whole component are only errors.
  if (kind == kinds::kLying && name == owner && !is_single_instance(view.spec(owner)))
    return inherent_exposure(name);
  if (kind == kinds::kLying) return {weaknesses::kComponent, owner, remote};
  if (kind == kinds::kMember) return {weaknesses::kComponent, owner, occasional};
  if (name == owner && space.crash_like(evidence.set.front()))
    return component_exposure(space, view, evidence);
  // A release is the usual way in which a configuration fails.
  const bool is_release = kind == kinds::kBadVersion && !view.spec(owner).called();
  return {weaknesses::kComponent, owner, is_release ? zone : machine};
}

}  // namespace chokepoint::sim
