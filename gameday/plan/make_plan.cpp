#include "gameday/plan/make_plan.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>

#include <algorithm>
#include <map>
#include <set>

#include "analysis/judge/playback.h"
#include "analysis/judge/record/played_design.h"
#include "gameday/plan/extents.h"
#include "gameday/plan/faults/actions.h"
#include "gameday/plan/faults/bindings.h"
#include "gameday/plan/faults/reduce.h"
#include "gameday/plan/local_data.h"
#include "gameday/plan/service/bands.h"
#include "gameday/plan/service/service.h"
#include "gameday/plan/sha256.h"
#include "gameday/plan/work.h"
#include "scenarios/loader/digest.h"
#include "scenarios/model/pod_address.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {
namespace {

double end_of(const v1::PlannedInjection& injection) {
  return injection.at_s() + injection.duration_s();
}

}  // namespace

bool is_followed(double end_s, double start_s) {
  constexpr double kRounding = 1e-7;
  return end_s <= start_s + kRounding;
}

std::size_t agents_at_once(const v1::GameDayPlan& plan) {
  std::vector<const v1::PlannedInjection*> by_begin;
  for (const v1::PlannedInjection& one : plan.injections()) by_begin.push_back(&one);
  std::vector<const v1::PlannedInjection*> by_end = by_begin;
  std::sort(by_begin.begin(), by_begin.end(),
            [](const auto* a, const auto* b) { return a->at_s() < b->at_s(); });
  std::sort(by_end.begin(), by_end.end(), [](const auto* a, const auto* b) {
    return std::pair(end_of(*a), a->at_s()) < std::pair(end_of(*b), b->at_s());
  });
  std::map<std::string, int> faults;  // by agent that has some
  std::size_t most = 0;
  auto ended = by_end.begin();
  for (const v1::PlannedInjection* one : by_begin) {
    for (; is_followed(end_of(**ended), one->at_s()) && (*ended)->at_s() < one->at_s(); ++ended) {
      const auto found = faults.find((*ended)->agent());
      if (--found->second == 0) faults.erase(found);
    }
    ++faults[one->agent()];
    most = std::max(most, faults.size());
  }
  return most;
}

namespace {

void check_outages(const v1::GameDayPlan& plan, std::vector<Error>& found) {
  const auto& guarded = plan.deployment().guards().never_down();
  for (const v1::Band& band : plan.bands()) {
    if (band.measure() != "outage") continue;
    const auto budget = plan.deployment().budget().find(band.capability());
    if (budget != plan.deployment().budget().end() && band.high() > budget->second.outage()) {
      found.push_back(
          {.code = Code::denied,
           .message = fmt::format("'{}' is predicted to be down for up to {}, and the budget is {}",
                                  band.capability(), exact_duration(band.high()),
                                  exact_duration(budget->second.outage())),
           .hint = "improve the design, or raise 'budget' in the deployment"});
    }
    if (band.high() > 0 &&
        std::find(guarded.begin(), guarded.end(), band.capability()) != guarded.end()) {
      found.push_back(
          {.code = Code::denied,
           .message = fmt::format("'{}' must never be down, and is predicted to be for up to {}",
                                  band.capability(), exact_duration(band.high())),
           .hint = "improve the design, or remove it from 'never_down' in the deployment"});
    }
  }
}

Error nothing_to_inject(const v1::GameDayPlan& plan) {
  Error error{.message = "the plan has no faults to inject",
              .hint = "choose a fault of the scenario with --fault NAME, or play --finding ID"};
  if (!plan.unbound().empty()) {
    const v1::UnboundInjection& first = plan.unbound(0);
    error.message += fmt::format(" ({}: {})", first.injection().target(), first.reason());
    error.hint = binding_hint(error.message);
  }
  return error;
}

void check_overlaps(const v1::GameDayPlan& plan, std::vector<Error>& found) {
  std::map<std::string, double> busy_until;
  std::set<std::string> said;
  for (const v1::PlannedInjection& injection : plan.injections()) {
    const std::string object = object_of(injection);
    double& until = busy_until[object];
    if (!is_followed(until, injection.at_s()) && said.insert(object).second) {
      found.push_back(
          {.code = Code::conflict,
           .message = fmt::format("two faults would be on {} at the same time", object),
           .hint = "change the scenario or the deployment: an agent refuses the second fault"});
    }
    until = std::max(until, end_of(injection));
  }
}

}  // namespace

// The first target that a fault names in its agent's configuration. The agent refuses a second
// fault there, of whatever kind.
std::string object_of(const v1::PlannedInjection& injection) {
  const std::string& fault = injection.fault();
  if (const auto in_cluster = cluster_fault(injection)) {
    const v1::PodChoice& pods = in_cluster->pods();
    const std::string target = target_name(in_cluster->each());
    return fmt::format("the pods of {}{}{}{}", fmt::join(pods.workloads(), " and "),
                       fmt::join(pods.names(), " and "), fmt::join(pods.places(), " and "),
                       target.empty() ? "" : " (" + target + ")");
  }
  const std::size_t begin = fault.find('{') + 1;
  return injection.agent() + ", " + fault.substr(begin, fault.find_first_of(",}", begin) - begin);
}

namespace {

void add_local_data(const v1::ClusterState& cluster, v1::GameDayPlan& plan) {
  std::set<std::string> deleted;
  std::set<std::string> kept;
  for (const v1::PlannedInjection& planned : plan.injections()) {
    const std::optional<v1::ClusterFault> fault = cluster_fault(planned);
    if (!fault || !check_evictions(*fault, cluster)) continue;  // the controller refuses it
    const LocalData data = local_data_of(*fault, cluster);
    deleted.insert(data.deleted.begin(), data.deleted.end());
    kept.insert(data.kept.begin(), data.kept.end());
  }
  std::erase_if(kept, [&](const std::string& pod) { return deleted.contains(pod); });
  plan.mutable_deleted_data()->Assign(deleted.begin(), deleted.end());
  plan.mutable_kept_data()->Assign(kept.begin(), kept.end());
}

bool has_duplicates(const v1::RunRecord& run) {
  return std::ranges::any_of(run.measures(), [](const v1::Measure& one) {
    return one.name() == "duplicate_time" && one.value() > 0;
  });
}

// The guard `outside_band` still compares with the runs.
void remove_prediction(v1::GameDayPlan& plan) {
  plan.clear_bands();
  plan.clear_range_bands();
  plan.clear_as_written();
  if (plan.deployment().guards().stop_on_failure()) plan.clear_levels();
}

std::string digest_of(const v1::GameDayPlan& plan) {
  std::string bytes;
  {
    google::protobuf::io::StringOutputStream stream(&bytes);
    google::protobuf::io::CodedOutputStream coded(&stream);
    coded.SetSerializationDeterministic(true);
    plan.SerializeToCodedStream(&coded);
  }
  return sha256(bytes);
}

}  // namespace

std::string digest_of_prediction(const v1::GameDayPlan& plan) {
  v1::GameDayPlan whole = plan;
  whole.clear_prediction_sha256();
  whole.clear_made_at();
  whole.clear_expires_at();
  whole.clear_scenario_file();
  whole.clear_deployment_file();
  whole.clear_plan_sha256();
  whole.clear_format_version();
  return digest_of(whole);
}

std::string digest_of_plan(const v1::GameDayPlan& plan) {
  v1::GameDayPlan whole = plan;
  whole.clear_scenario_file();
  whole.clear_deployment_file();
  whole.clear_plan_sha256();
  whole.clear_format_version();
  return digest_of(whole);
}

v1::GameDayPlan make_plan(const PlanSources& sources) {
  const v1::RunRecord& first = sources.predictions.front();
  v1::GameDayPlan plan;
  plan.set_scenario(first.scenario());
  plan.set_variant(first.variant());
  *plan.mutable_overrides() = first.overrides();
  plan.set_digest(sim::played_digest(sources.scenario, sim::planned_faults(first)));
  plan.set_scenario_sha256(sha256(bytes_of(sources.scenario)));
  plan.set_deployment_sha256(sha256(sources.deployment_text));
  *plan.mutable_deployment() = sources.deployment;
  plan.set_pace(sources.pace);
  plan.set_horizon_s(first.horizon_s());
  plan.set_first_seed(first.seed());
  plan.set_seeds(static_cast<std::uint32_t>(sources.predictions.size()));
  if (first.has_range_bands()) {
    std::set<std::uint64_t> seeds;
    for (const v1::RunRecord& record : sources.predictions) seeds.insert(record.seed());
    plan.set_seeds(static_cast<std::uint32_t>(seeds.size()));
    *plan.mutable_range_bands() = first.range_bands();
  }
  for (const v1::Event& event : first.events()) {
    if (event.kind() != v1::EVENT_KIND_FAULT) continue;
    plan.set_first_fault_s(event.at_s());
    break;
  }
  Reduced reduced = reduce(first, sources.scenario, sources.deployment, sources.pace);
  for (v1::PlannedInjection& one : reduced.injections) *plan.add_injections() = std::move(one);
  for (v1::UnboundInjection& one : reduced.unbound) *plan.add_unbound() = std::move(one);
  for (v1::PlannedWork& one : work_of(first, sources.scenario, sources.deployment, sources.pace)) {
    *plan.add_work() = std::move(one);
  }
  for (v1::Band& band : bands_of(sources.predictions)) *plan.add_bands() = std::move(band);
  for (v1::DownWindow& window : down_windows(sources.predictions)) {
    *plan.add_windows() = std::move(window);
  }
  // A probe has one sample per second. A written `outside_band` keeps the wider band of short
  // samples.
  const double least_step_s = sources.deployment.guards().stop_on_failure() ? sources.pace : 0;
  for (v1::ServiceLevel& level : service_levels(sources.predictions, least_step_s)) {
    *plan.add_levels() = std::move(level);
  }
  std::set<std::string> faults;
  for (const v1::Injection& injection : first.injections()) {
    if (sources.scenario.faults().contains(injection.fault())) faults.insert(injection.fault());
  }
  plan.mutable_faults()->Assign(faults.begin(), faults.end());
  plan.mutable_objectives()->Assign(sources.objectives.begin(), sources.objectives.end());
  plan.mutable_rates()->Assign(sources.rates.begin(), sources.rates.end());
  plan.mutable_warnings()->Assign(sources.warnings.begin(), sources.warnings.end());
  if (sources.baseline) *plan.mutable_baseline() = *sources.baseline;
  plan.mutable_corrections()->Assign(sources.corrections.begin(), sources.corrections.end());
  if (sources.as_written) *plan.mutable_as_written() = *sources.as_written;
  plan.mutable_extents()->Assign(sources.extents.begin(), sources.extents.end());
  set_extent_times(plan);
  if (std::ranges::any_of(plan.extents(), &v1::FaultExtent::can_duplicate))
    plan.set_predicts_duplicates(std::ranges::any_of(sources.predictions, has_duplicates));
  if (lacks_prediction(plan)) remove_prediction(plan);
  if (sources.cluster != nullptr) add_local_data(*sources.cluster, plan);
  plan.set_agents_hit(static_cast<std::uint32_t>(agents_at_once(plan)));
  v1::RunRecord shown = first;
  *shown.mutable_design() = sources.scenario;
  plan.set_playback(sim::playback_of(shown));
  plan.set_prediction_sha256(digest_of_prediction(plan));
  plan.set_made_at(sources.now);
  plan.set_expires_at(sources.now + kValidFor);
  plan.set_plan_sha256(digest_of_plan(plan));
  return plan;
}

std::vector<Error> plan_errors(const v1::GameDayPlan& plan) {
  std::vector<Error> found;
  if (plan.injections().empty() && plan.trial().kind() != v1::Trial::KIND_LOAD) {
    found.push_back(nothing_to_inject(plan));
  }
  check_outages(plan, found);
  check_overlaps(plan, found);
  return found;
}

}  // namespace chokepoint::controller
