// The first rule that applies names the flaw. Lost funds, data and copies come first. Then comes
// what makes the harm larger than the failure: it spreads to other requests, or outlasts its cause.
// Then come the flaws of the structure, and last the protection that this kind of failure calls
// for.

#include "analysis/play/words/flaw_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string_view>
#include <vector>

#include "analysis/design/failures/failures.h"
#include "analysis/design/failures/target_kinds.h"
#include "analysis/judge/record/damages.h"
#include "base/sorted.h"
#include "scenarios/model/caches.h"
#include "scenarios/model/connection_pools.h"
#include "scenarios/model/defaults.h"
#include "scenarios/model/defects.h"
#include "scenarios/model/scheduling.h"
#include "scenarios/model/standbys.h"
#include "scenarios/model/stored_data.h"
#include "scenarios/model/zones.h"
#include "sim/world/states.h"

namespace chokepoint::sim {
namespace {

using v1::HarmRange;

// {0} is the subject of the cause, and {1} its kind of place.
const std::map<v1::Flaw, std::string_view>& flaw_phrases() {
  static const std::map<v1::Flaw, std::string_view> kPhrases = {
      {v1::FLAW_ONLY_PLACE, "{0} in 1 {1}"},
      {v1::FLAW_ONE_UNKNOWN_PLACE, "{0} in 1 {1}"},
      {v1::FLAW_COPIES_MAY_SHARE_PLACE, "{0} not spread"},
      {v1::FLAW_COPIES_IN_PLACE, "{0} in 1 {1}"},
      {v1::FLAW_STANDBY_IN_PLACE, "{0} waits for standby"},
      {v1::FLAW_UNKNOWN_PLACEMENT, "{0} not spread"},
      {v1::FLAW_SHARDS_IN_PLACE, "no copy of a shard"},
      {v1::FLAW_QUORUM_IN_PLACE, "{0} quorum in 1 {1}"},
      {v1::FLAW_MEMBERS_IN_PLACE, "{0} quorum in 1 {1}"},
      {v1::FLAW_SHARED_RACK, "{0} in 1 rack"},
      {v1::FLAW_SHARED_SOFTWARE, "shared software"},
      {v1::FLAW_ONE_REPLICA, "{0} has 1 replica"},
      {v1::FLAW_ONE_KNOWN_COPY, "{0} has 1 replica"},
      {v1::FLAW_REPLACEMENT_MUST_START, "{0} has 1 replica"},
      {v1::FLAW_ONE_PROVIDER, "one provider"},
      {v1::FLAW_PROVIDERS_ROUTER, "one provider"},
      {v1::FLAW_ONE_REGION, "{0} in 1 region"},
      {v1::FLAW_NOT_ZONE_REDUNDANT, "{0} in 1 zone"},
      {v1::FLAW_NEEDS_EVERY_REPLICA, "no spare in {0}"},
      {v1::FLAW_QUORUM_NEEDS_MEMBER, "no spare in {0}"},
      {v1::FLAW_SLOW_ELECTION, "no spare in {0}"},
      {v1::FLAW_ONE_SHARD, "no copy of a shard"},
      {v1::FLAW_ALL_SHARDS_LOST, "no copy of a shard"},
      {v1::FLAW_STARTS_FROM_ZERO, "{0} starts from 0"},
      {v1::FLAW_NEVER_STARTED, "{0} stays off"},
      {v1::FLAW_MANUAL_FAILOVER, "manual failover"},
      {v1::FLAW_SYNCHRONOUS_STANDBY, "{0} waits for standby"},
      {v1::FLAW_NO_HEALTH_CHECK, "no health check"},
      {v1::FLAW_CANNOT_START, "{0} cannot start alone"},
      {v1::FLAW_QUEUE_GIVES_UP, "{0} gives up"},
      {v1::FLAW_MESSAGES_EXPIRE, "short retention"},
      {v1::FLAW_NO_CANARY, "no canary"},
      {v1::FLAW_NO_DISRUPTION_BUDGET, "no disruption budget"},
      {v1::FLAW_NO_READINESS, "no readiness check"},
      {v1::FLAW_NO_COLLATERAL_CAP, "no collateral cap"},
      {v1::FLAW_COLLATERAL_CAP, "high collateral cap"},
      {v1::FLAW_NO_LIMITS, "no payout limit"},
      {v1::FLAW_DAILY_LIMITS, "high payout limit"}};
  return kPhrases;
}

class FlawNamer {
 public:
  // Keeps references to its arguments.
  FlawNamer(const v1::Scenario& design, const v1::Judgement& judgement, const v1::TargetHarm& risk)
      : design_(design), judgement_(judgement), risk_(risk) {
    for (const std::string& name : judgement.faults()) {
      const auto found = design.faults().find(name);
      if (found == design.faults().end() || is_defect(found->second)) continue;
      fault_ = found->second;
      targets_.assign(state_of(fault_).of->of().begin(), state_of(fault_).of->of().end());
      hit_ = owner_of(design, targets_.front());
      break;
    }
  }

  std::string name() const {
    for (const auto rule :
         {&FlawNamer::of_funds_and_data, &FlawNamer::of_lost_copy, &FlawNamer::of_waiting,
          &FlawNamer::of_collapse, &FlawNamer::of_whole_service, &FlawNamer::of_structure,
          &FlawNamer::of_overload}) {
      if (std::string flaw = (this->*rule)(); !flaw.empty()) return flaw;
    }
    return of_failure();
  }

 private:
  const v1::Component& spec_of(const std::string& name) const {
    const auto found = design_.components().find(name);
    return found == design_.components().end() ? v1::Component::default_instance() : found->second;
  }

  // The first on the chains.
  std::string overloaded() const {
    for (const v1::Chain& chain : judgement_.chains()) {
      for (const v1::ChainLink& link : chain.links()) {
        if (link.state() == "overloaded") return link.subject();
      }
    }
    return "";
  }

  std::string of_lost_writes() const {
    for (const v1::Cause& cause : judgement_.causes()) {
      if (cause.flaw() == v1::FLAW_QUEUE_GIVES_UP || cause.flaw() == v1::FLAW_MESSAGES_EXPIRE)
        return fmt::format(fmt::runtime(flaw_phrases().at(cause.flaw())), cause.subject());
    }
    const v1::Harm& harm = judgement_.harm();
    return harm.has_lost_messages() || harm.has_dead_letters() ? "lost messages"
                                                               : "async replication";
  }

  std::string of_funds_and_data() const {
    const HarmRange::Kind kind = risk_.figure().kind();
    if (kind == HarmRange::KIND_FROZEN_FUNDS) return "no spare key";
    if (kind == HarmRange::KIND_FUNDS && fault_.has_lying())
      return spec_of(hit_).members().empty() ? "one trusted source" : "too few approvals";
    if (kind == HarmRange::KIND_FUNDS) return of_structure();
    if (kind == HarmRange::KIND_ALL_DATA) return "no backup";
    // An idempotency key saves no downtime, which is what a row with both would count.
    const auto is_long_outage = [](const HarmRange& one) {
      return one.kind() == HarmRange::KIND_DOWNTIME && one.misses_objective();
    };
    if (kind == HarmRange::KIND_DUPLICATES && std::ranges::any_of(risk_.ranges(), is_long_outage))
      return "";
    if (const Damage* damage = damage_with(&Damage::range, kind)) return damage->cause;
    if (!fault_.has_destroyed()) return kind == HarmRange::KIND_WRITES ? of_lost_writes() : "";
    if (!spec_of(hit_).has_backup()) return "no backup set";
    if (kind == HarmRange::KIND_WRITES) return "old backup";
    return judgement_.doubt().topic() == v1::TOPIC_BACKUPS &&
                   judgement_.doubt().unknown() != v1::UNKNOWN_RPO
               ? "no restore set"
               : "slow restore";
  }

  // Where a place or a machine is lost, a missing copy comes before the waits that it causes.
  std::string of_lost_copy() const {
    return fault_.has_down() && (hit_.empty() || hits_one_replica()) ? of_structure() : "";
  }

  // Requests that could do without the failed part wait behind those that call it.
  std::string of_waiting() const {
    for (const v1::Chain& chain : judgement_.chains()) {
      for (int position = 1; position < chain.links_size(); ++position) {
        const v1::ChainLink& link = chain.links(position);
        const v1::Component& caller = spec_of(link.subject());
        const auto need =
            std::ranges::find(caller.needs(), chain.links(position - 1).subject(), &v1::Need::name);
        if (link.relation() != v1::RELATION_WAITS_FOR || need == caller.needs().end()) continue;
        if (fault_.has_busy()) return need->name() + " lacks capacity";
        if (!need->has_timeout() && uses_default(design_, link.subject(), "timeout"))
          return "no timeout in " + link.subject();
        const bool has_breaker = need->has_breaker() || caller.has_breaker();
        return (has_breaker ? "long timeout in " : "no breaker in ") + link.subject();
      }
    }
    return "";
  }

  std::string of_collapse() const {
    const bool goes_on = judgement_.harm().outlasts_cause() ||
                         std::ranges::any_of(risk_.ranges(), &HarmRange::is_open_ended);
    const std::string name = overloaded();
    if (!goes_on || name.empty() || !fault_.has_for_()) return "";
    for (const std::string& caller : sorted_names(design_.components())) {
      const v1::Component& spec = spec_of(caller);
      const auto need = std::ranges::find(spec.needs(), name, &v1::Need::name);
      if (need != spec.needs().end() && (need->has_retries() || spec.has_retries()))
        return caller + " retries too much";
    }
    return spec_of(name).has_shed_above() ? "" : "no shedding in " + name;
  }

  // More replicas do not help where the fault takes all of them.
  std::string of_whole_service() const {
    const v1::Component& spec = spec_of(hit_);
    if (hit_.empty() || targets_.front() != hit_ || !fault_.in().empty()) return "";
    const auto is_spared = [this](const v1::Standby& one) {
      return !std::ranges::contains(targets_, standby_target(hit_, one));
    };
    if (spec.has_standby() && !any_standby(spec, is_spared))
      return acts_as_database(spec) ? "copies in 1 region" : "no fallback";
    if (fault_.has_bad_version() && spec.rollout().has_canary()) return "canary too weak";
    if (const std::string quorum = quorum_needing_all(); !quorum.empty())
      return quorum + " needs all members";
    if (fault_.has_lying()) return "answers not verified";
    if (spec.type() == "certificate") return "late renewal";
    if (spec.external() || spec.has_standby() || is_cache(spec) ||
        !(fault_.has_down() || fault_.has_failing()))
      return "";
    return acts_as_database(spec) ? "copies in 1 region" : "no fallback";
  }

  // The component that cannot decide without the one that was hit; may be empty.
  std::string quorum_needing_all() const {
    for (const std::string& name : sorted_names(design_.components())) {
      const v1::Component& spec = design_.components().at(name);
      const auto is_hit = [&](const v1::Party& one) {
        return one.name() == hit_ || one.needs() == hit_;
      };
      const v1::Quantity& need = spec.quorum().need();
      const bool needs_all = !spec.quorum().has_need()       ? spec.members_size() == 2
                             : need.unit() == v1::UNIT_RATIO ? need.value() >= 1
                                                             : need.value() >= spec.members_size();
      if (!hit_.empty() && spec.members_size() > 1 && needs_all && !spec.quorum().shrinks() &&
          std::ranges::any_of(spec.members(), is_hit))
        return name;
    }
    return "";
  }

  std::string of_structure() const {
    for (const v1::Cause& cause : judgement_.causes()) {
      const auto phrase = flaw_phrases().find(cause.flaw());
      if (phrase == flaw_phrases().end()) continue;
      // No further region helps where the vendor itself fails.
      if (cause.flaw() == v1::FLAW_ONE_REGION && spec_of(hit_).external()) continue;
      // A cold standby is meant for the loss of a place.
      if (cause.flaw() == v1::FLAW_NEVER_STARTED && (fault_.has_busy() || spec_of(hit_).external()))
        continue;
      const bool is_zone = targets_.size() == 1 && design_.places().contains(cause.other()) &&
                           is_single_zone(design_, cause.other());
      return fmt::format(fmt::runtime(phrase->second), cause.subject(),
                         is_zone ? "zone" : "region");
    }
    return "";
  }

  bool hits_one_replica() const {
    return !hit_.empty() && targets_.front() != hit_ && spec_of(hit_).members().empty();
  }

  std::string of_overload() const {
    const std::string name = overloaded();
    if (name.empty() || (fault_.gray() && hits_one_replica())) return "";
    return name + " lacks capacity";
  }

  std::string of_failure() const {
    const v1::Component& spec = spec_of(hit_);
    if (fault_.has_busy())
      return pool_excesses(design_).empty() ? "too little capacity" : "too few connections";
    if (fault_.has_empty()) return "no spare behind cache";
    if (fault_.has_bad_version()) return "no canary";
    const bool takes_a_replica = fault_.has_new_version() || fault_.has_node_drain() ||
                                 fault_.has_node_down() || hits_one_replica();
    if (takes_a_replica && spec.replicas().most() == 1 && !spec.has_standby())
      return hit_ + " has 1 replica";
    if (fault_.has_new_version())
      return waits_for_readiness(spec) ? "too many replaced at once" : "no readiness check";
    if (fault_.has_node_drain() && !spec.scheduling().has_disruption_budget())
      return "no disruption budget";
    if (fault_.has_node_down() && !spec.scheduling().apart()) return "replicas share a node";
    if (hit_.empty()) {
      if (!design_.places().contains(targets_.empty() ? "" : targets_.front()))
        return "shared software";
      if (fault_.has_slow()) return "no zonal shift";
      return targets_.size() > 1 ? "one region" : "slow failover";
    }
    if (fault_.gray() && hits_one_replica()) {
      if (spec.has_standby() || spec.has_quorum()) return "no deep health check";
      return spec.has_ejects() ? "slow ejection" : "checks miss it";
    }
    if (hits_one_replica() || spec.has_standby())
      return spec.has_standby() || spec.has_quorum() ? "slow failover" : "slow health check";
    if (fault_.has_slow() && !spec.external()) return hit_ + " lacks capacity";
    if (is_cache(spec) && spec.fail_open()) return "slow bypass";
    const bool is_chosen = std::ranges::any_of(design_.components(), [&](const auto& one) {
      return one.second.one_of_size() > 1 &&
             std::ranges::contains(one.second.one_of(), hit_, &v1::Choice::name);
    });
    if (is_chosen) return fault_.status() == 200 ? "no deep health check" : "slow failover";
    return spec.external() ? "one provider" : "no fallback";
  }

  const v1::Scenario& design_;
  const v1::Judgement& judgement_;
  const v1::TargetHarm& risk_;
  v1::Fault fault_;  // the first that is no defect
  std::vector<std::string> targets_;
  std::string hit_;  // the component that owns the first target; may be empty
};

}  // namespace

std::string flaw_to_change(const v1::Scenario& design, const v1::Judgement& judgement,
                           const v1::TargetHarm& risk) {
  return FlawNamer(design, judgement, risk).name();
}

// A callee wastes the work whose caller has timed out.
std::string flaw_of_calm_run(const v1::Scenario& design, const v1::RunRecord& record) {
  const v1::Measure* most = nullptr;
  for (const v1::Measure& one : record.measures()) {
    if (one.scope() == "component" && (one.name() == "refused" || one.name() == "wasted") &&
        one.value() > (most == nullptr ? 0 : most->value()))
      most = &one;
  }
  if (most == nullptr) return "";
  if (most->name() != "refused") return "short timeout for " + most->subject();
  const auto spec = design.components().find(most->subject());
  const bool is_limited = spec != design.components().end() && spec->second.has_rate_limit();
  return is_limited ? "rate limit of " + most->subject() : most->subject() + " lacks capacity";
}

}  // namespace chokepoint::sim
