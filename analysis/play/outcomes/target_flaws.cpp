#include "analysis/play/outcomes/target_flaws.h"

#include <algorithm>
#include <optional>

#include "analysis/design/failures/disruptions.h"
#include "analysis/design/failures/kinds.h"
#include "analysis/design/failures/redundancy.h"
#include "analysis/design/failures/vendors.h"
#include "scenarios/model/dead_letters.h"
#include "scenarios/model/health_checks.h"
#include "scenarios/model/placement.h"
#include "scenarios/model/replicas.h"
#include "scenarios/model/shards.h"
#include "scenarios/model/single_replicas.h"
#include "scenarios/model/standbys.h"

namespace chokepoint::sim {
namespace {

bool overlaps_place(const google::protobuf::RepeatedPtrField<std::string>& places,
                    const std::string& place) {
  return std::ranges::any_of(places,
                             [&](const std::string& one) { return places_overlap(one, place); });
}

v1::Flaw placement_flaw(const v1::Component& spec, const std::string& place) {
  const auto is_there = [&](const v1::Standby& one) { return overlaps_place(one.in(), place); };
  const bool has_standby_elsewhere = any_standby(spec, std::not_fn(is_there));
  const bool has_standby_there =
      any_standby(spec, is_there) && !(has_standby_elsewhere && overlaps_place(spec.in(), place));
  if (!spec.members().empty()) return v1::FLAW_MEMBERS_IN_PLACE;
  if (is_guessed_home(spec, place)) {
    if (!spec.has_standby() && spec.replicas().most() == 1) return v1::FLAW_ONE_UNKNOWN_PLACE;
    if (!spec.has_standby() || has_standby_there) return v1::FLAW_COPIES_MAY_SHARE_PLACE;
  }
  if (has_standby_there)
    return overlaps_place(spec.in(), place) ? v1::FLAW_COPIES_IN_PLACE : v1::FLAW_STANDBY_IN_PLACE;
  if (std::ranges::all_of(spec.in(), [&](const std::string& one) { return is_within(one, place); }))
    return spec.has_standby() ? v1::FLAW_PRIMARY_IN_PLACE : v1::FLAW_ONLY_PLACE;
  if (is_in_unknown_place(spec)) return v1::FLAW_UNKNOWN_PLACEMENT;
  if (has_sharded_replicas(spec)) return v1::FLAW_SHARDS_IN_PLACE;
  return spec.has_quorum() ? v1::FLAW_QUORUM_IN_PLACE : v1::FLAW_REPLICAS_IN_PLACE;
}

// Neither a health check, an ejection nor a retry keeps requests from a dead replica.
bool keeps_calling_dead_replicas(const DesignView& view, const std::string& name) {
  const v1::Component& spec = view.spec(name);
  return spec.health_check().disabled() && spec.replicas().least() > 1 && balances_requests(spec) &&
         !spec.has_standby() && !spec.fail_open() &&
         !with_single_replicas(view.design).contains(name);
}

// The standbys that the loss of a place leaves, or all without one, must be promoted by hand.
std::vector<v1::Cause> manual_failover(const DesignView& view, const std::string& name,
                                       const std::string& place = "") {
  const v1::Component& spec = view.spec(name);
  const auto is_left = [&](const v1::Standby& one) {
    return place.empty() || !overlaps_place(one.in(), place);
  };
  const auto takes_over = [&](const v1::Standby& one) {
    return is_left(one) && takes_over_by_itself(spec, one);
  };
  if (!any_standby(spec, is_left) || any_standby(spec, takes_over)) return {};
  return {make_cause(v1::FLAW_MANUAL_FAILOVER, name)};
}

bool needs_all_for_quorum(const v1::Component& spec) {
  const unsigned all = spec.replicas().least();
  return spec.has_quorum() && quorum_size(spec.quorum(), all) >= all;
}

// Why nothing stands in for the whole component.
v1::Flaw missing_copy(const DesignView& view, const std::string& name) {
  const v1::Component& spec = view.spec(name);
  if (is_hosted_router(view.design, spec)) return v1::FLAW_PROVIDERS_ROUTER;
  if (!is_single_instance(spec))
    return is_sole_vendor(view.design, name) ? v1::FLAW_ONE_PROVIDER : v1::FLAW_REQUIRED;
  if (is_regional_service(view.design, spec)) return v1::FLAW_ONE_REGION;
  if (spec.external() && spec.in().empty()) return v1::FLAW_ONE_PROVIDER;
  if (spec.external() && spec.one_place() && !spec.service().empty())
    return v1::FLAW_NOT_ZONE_REDUNDANT;
  if (has_guessed_replicas(view.design, name)) return v1::FLAW_ONE_KNOWN_COPY;
  if (is_regional(spec) && spec.service().empty()) return v1::FLAW_ONE_PROVIDER;
  return (spec.called() || spec.has_scheduling()) && has_replicas(spec) ? v1::FLAW_ONE_REPLICA
                                                                        : v1::FLAW_NO_FALLBACK;
}

// Why the store has lost writes that it had accepted.
v1::Flaw flaw_of_lost_writes(const v1::Component& spec, const v1::SearchComponent& store,
                             const Outcome& outcome) {
  constexpr double kNearly = .9;  // a delay does not count the usual time of a delivery
  const v1::SearchRun& run = *outcome.run;
  const v1::Queue& queue = spec.queue();
  const bool has_expired = queue.has_retention() &&
                           run.message_delay_s() >= kNearly * queue.retention() &&
                           (run.delaying_queue() == store.name() || !limits_deliveries(queue));
  if (has_expired) return v1::FLAW_MESSAGES_EXPIRE;
  // Messages that vanish with the replicas of a queue count as lost too.
  const bool has_lost_copy = store.lost_replicas() && store.down_s() > 0;
  const bool has_given_up = (outcome.harm.lost_messages() > 0 && !has_lost_copy) ||
                            (!queue.dead_letter().empty() && outcome.harm.dead_letters() > 0);
  if (limits_deliveries(queue) && has_given_up) return v1::FLAW_QUEUE_GIVES_UP;
  return spec.has_standby() ? v1::FLAW_ASYNCHRONOUS : v1::FLAW_NO_CURRENT_COPY;
}

}  // namespace

std::vector<v1::Cause> replica_flaws(const DesignView& view, const std::string& name) {
  const v1::Component& spec = view.spec(name);
  const auto just = [&](v1::Flaw flaw) { return std::vector{make_cause(flaw, name)}; };
  if (spec.replicas().least() == 1) return just(v1::FLAW_REPLACEMENT_MUST_START);
  if (has_plain_shards(spec)) return just(v1::FLAW_ONE_SHARD);
  if (needs_all_for_quorum(spec)) return just(v1::FLAW_SLOW_ELECTION);
  if (needs_each_replica(view.design, name)) return just(v1::FLAW_NEEDS_EVERY_REPLICA);
  if (keeps_calling_dead_replicas(view, name)) return just(v1::FLAW_NO_HEALTH_CHECK);
  return {};
}

bool has_primary_in(const v1::Component& spec, const std::string& place) {
  return overlaps_place(spec.in(), place) &&
         (spec.has_standby() || (spec.writes() > 0 && !is_single_instance(spec)));
}

std::vector<v1::Cause> flaws_in_place(const DesignView& view, const std::string& component,
                                      const std::string& place, bool is_stopped) {
  const v1::Component& spec = view.spec(component);
  std::vector<v1::Cause> causes;
  if (is_stopped) causes.push_back(make_cause(placement_flaw(spec, place), component, place));
  if (spec.has_standby()) {
    if (overlaps_place(spec.in(), place))
      std::ranges::move(manual_failover(view, component, place), std::back_inserter(causes));
  } else if (!is_stopped && keeps_calling_dead_replicas(view, component)) {
    causes.push_back(make_cause(v1::FLAW_NO_HEALTH_CHECK, component));
  }
  return causes;
}

std::vector<v1::Cause> flaws_of_target(const DesignView& view, const v1::Candidate& failure,
                                       const std::string& component, bool is_needed) {
  const v1::Component& spec = view.spec(component);
  const FailureKind& kind = kind_of(failure);
  const auto just = [&](v1::Flaw flaw) { return std::vector{make_cause(flaw, component)}; };
  if (kind.group == FailureGroup::disruption) {
    if (std::optional<v1::Cause> cause = disruption_flaw(view.design, kind.id, component))
      return {*cause};
  }
  if (kind.id == kinds::kBadVersion && !spec.rollout().has_canary())
    return just(v1::FLAW_NO_CANARY);
  if (kind.id == kinds::kBadVersion || kind.id == kinds::kSlow || kind.id == kinds::kBriefSlowdown)
    return {};
  if (kind.id == kinds::kRack) {
    const std::size_t replicas = replicas_in_one_rack(view.design, component).size();
    return {make_cause(v1::FLAW_SHARED_RACK, component, "", static_cast<double>(replicas))};
  }
  const std::string& target = failure.name();
  if (const v1::Standby* standby = find_standby(view.design, target);
      standby != nullptr && target.starts_with(component + "/"))
    return standby->sync() ? just(v1::FLAW_SYNCHRONOUS_STANDBY) : std::vector<v1::Cause>();
  if (target != component && !spec.members().empty())
    return {make_cause(v1::FLAW_QUORUM_NEEDS_MEMBER, component, target)};
  if (spec.has_standby()) return manual_failover(view, component);
  if (kind.id == kinds::kReplica || kind.group == FailureGroup::disruption)
    return replica_flaws(view, component);
  if (kind.id == kinds::kEmpty || spec.fail_open() || !is_needed) return {};
  return just(missing_copy(view, component));
}

std::vector<v1::Cause> lost_write_flaws(const DesignView& view, const Outcome& outcome,
                                        const std::string& capability) {
  std::vector<v1::Cause> causes;
  for (const v1::SearchComponent& store : outcome.run->components()) {
    const std::string& name = store.name();
    if (!store.lost_data() || !view.dependencies.is_needed_for(capability, name)) continue;
    const v1::Component& spec = view.spec(name);
    if (outcome.harm.split_brain_s() > 0 && has_unfenced_standby(spec))
      causes.push_back(make_cause(v1::FLAW_UNFENCED, name));
    if (outcome.harm.lost_writes_s() > 0)
      causes.push_back(make_cause(flaw_of_lost_writes(spec, store, outcome), name));
  }
  return causes;
}

std::vector<v1::Cause> flaws_of_funds(const DesignView& view, const v1::SearchRun& run) {
  std::vector<v1::Cause> causes;
  for (const v1::SearchComponent& seen : run.components()) {
    if (!seen.lost_money()) continue;
    const v1::Component& spec = view.spec(seen.name());
    const v1::Flaw of_loans =
        spec.lending().has_collateral_cap() ? v1::FLAW_COLLATERAL_CAP : v1::FLAW_NO_COLLATERAL_CAP;
    const v1::Flaw of_vault =
        spec.funds().has_limits() ? v1::FLAW_DAILY_LIMITS : v1::FLAW_NO_LIMITS;
    causes.push_back(make_cause(spec.has_lending() ? of_loans : of_vault, seen.name()));
  }
  return causes;
}

}  // namespace chokepoint::sim
