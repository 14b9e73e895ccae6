#include "analysis/play/trials/disruption_review.h"

#include <algorithm>
#include <optional>

#include "analysis/design/failures/disruptions.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/planned_work.h"
#include "scenarios/model/objectives.h"
#include "scenarios/model/scheduling.h"
#include "sim/random/stream.h"

namespace chokepoint::sim {
namespace {

// Seconds until new replicas serve; nothing if they wait for their node.
std::optional<double> time_without_replicas(std::string_view kind, const v1::Component& spec) {
  const double startup = mean_of(spec.startup());
  if (kind == kinds::kNode) {
    if (!spec.scheduling().has_moves_after()) return std::nullopt;
    return spec.scheduling().moves_after() + startup;
  }
  return kind == kinds::kDrain && is_bound_to_node(spec) ? std::nullopt : std::optional(startup);
}

double allowed_outage(const FailureSpace& space, std::string_view kind,
                      const std::string& capability) {
  const v1::Slo slo = objectives_of(space.scenario, space.scenario.capabilities().at(capability));
  if (slo.has_rto()) return slo.rto();
  const double usual = space.options.min_outage;
  return kind == kinds::kNode ? usual : planned_outage_limit(usual);
}

// The longest that callers send requests to a replica on a lost node.
double node_detection(const v1::Component& spec) {
  const v1::HealthCheck& check = spec.health_check();
  if (!check.has_node_grace()) return check.every() * check.misses() + check.timeout();
  return std::max(check.node_grace().to(), mean_of(check.node_grace()));
}

}  // namespace

v1::Harm predicted_disruption_harm(const FailureSpace& space, std::size_t index) {
  const v1::Candidate& failure = space.candidates[index];
  v1::Harm harm;
  harm.set_blocks_drain(failure.kind() == kinds::kDrain &&
                        blocks_drain(space.scenario.components().at(failure.name())));
  const std::vector<std::string> names =
      disrupted_components(space.scenario, failure.kind(), failure.name());
  for (const auto& entry : space.capabilities) {
    v1::CapabilityHarm worst;
    for (const std::string& name : names) {
      const v1::Component& spec = space.scenario.components().at(name);
      const std::optional<std::size_t> crash = space.find(kinds::kComponent, name);
      if (!crash || !disrupts_all(space.scenario, failure.kind(), spec)) continue;
      const std::optional<double> time = time_without_replicas(failure.kind(), spec);
      const double loss = space.predicted_loss(*crash, entry.first);
      const double lost = loss * time.value_or(kFailureLasts);
      const double allowed =
          time ? allowed_outage(space, failure.kind(), entry.first) : space.options.min_outage;
      if (lost <= allowed || lost <= worst.lost_s()) continue;
      worst.set_capability(entry.first);
      worst.set_lost_s(lost);
      worst.set_outage_s(2 * loss >= 1 ? time.value_or(kFailureLasts) : 0);
      worst.set_until_repaired(!time);
    }
    if (worst.lost_s() > 0) *harm.add_capabilities() = worst;
  }
  harm.set_is_estimate(true);
  return harm;
}

SinglePlan plan_disruption(const FailureSpace& space, std::size_t index) {
  using Run = SinglePlan::Run;
  constexpr unsigned kOnlyRunsShow =
      mechanisms::kLimits | mechanisms::kFailover | mechanisms::kFeedback;
  const v1::Candidate& failure = space.candidates[index];
  const std::string& name = failure.name();
  const v1::Component& spec = space.scenario.components().at(name);
  if (is_harmful(predicted_disruption_harm(space, index)))
    return {.index = index, .run = Run::useful, .priority = spec.replicas().least() > 1 ? 3 : .5};
  const bool is_node = failure.kind() == kinds::kNode;
  if (disrupted_components(space.scenario, failure.kind(), failure.name()).size() > 1)
    return {.index = index, .priority = 3};
  if (disrupts_all(space.scenario, failure.kind(), spec)) {
    return {.index = index,
            .bounded_by = space.find(is_node ? kinds::kHang : kinds::kComponent, name),
            .priority = .5};
  }
  // The other replicas of a stateless component carry on.
  const unsigned mechanisms =
      mechanisms_of(spec) |
      (space.dependencies.upstream(name) & (mechanisms::kFailover | mechanisms::kFeedback));
  const bool is_noticed_late =
      is_node &&
      node_detection(spec) >= strictest_rto(space.scenario, space.options.judge_options());
  const bool stops_any = replicas_disrupted(space.scenario, failure.kind(), spec) > 0;
  const bool needs_run =
      stops_any && (is_noticed_late || (mechanisms & (kOnlyRunsShow | mechanisms::kBuffers)) != 0);
  return {.index = index, .run = needs_run ? Run::required : Run::useful};
}

}  // namespace chokepoint::sim
