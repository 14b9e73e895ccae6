#include "controller/run/staging_survey.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <random>
#include <set>
#include <string_view>
#include <utility>

#include "base/sorted.h"
#include "controller/probes/one_line.h"
#include "gameday/plan/faults/actions.h"
#include "scenarios/model/pod_address.h"

namespace chokepoint::controller {
namespace {

constexpr double kToSurveyHosts = 10;  // seconds
constexpr double kToSurveyCluster = 60;
constexpr std::size_t kLongestPartText = 600;

using SurveyOrders = std::map<std::string, v1::SurveyOrder>;  // by agent

// Pods come and go, so the cluster's agent counts them by workload.
void add_survey_targets(const v1::MemberBinding& member, SurveyOrders& orders) {
  const auto is_on_host = [](const std::string& name) {
    return !name.empty() && !PodAddress::parse(name);
  };
  for (const std::string& name : {member.process(), member.pause()}) {
    if (is_on_host(name)) orders[member.agent()].add_targets()->set_process(name);
  }
  if (is_on_host(member.service()))
    orders[member.agent()].add_targets()->set_service(member.service());
}

SurveyOrders survey_orders(const v1::Deployment& deployment) {
  SurveyOrders orders;
  if (deployment.has_cluster()) orders[kClusterAgent];
  for (const std::string& name : sorted_names(deployment.components())) {
    const v1::ComponentBinding& binding = deployment.components().at(name);
    for (const v1::MemberBinding& member : binding.members()) add_survey_targets(member, orders);
    for (const v1::MemberBinding& member : binding.resolvers()) add_survey_targets(member, orders);
    add_survey_targets(binding.standby(), orders);
    add_survey_targets(binding.control_plane(), orders);
  }
  return orders;
}

bool can_survey(const Registry& registry, const std::string& agent) {
  const std::optional<KnownAgent> known = registry.find(agent);
  return known && known->is_connected;
}

void add_answer(const std::string& agent, const Result<v1::OrderOutcome>& outcome, Survey& survey) {
  if (!outcome || outcome->code() != v1::OUTCOME_CODE_DONE) {
    v1::SurveyedPart& silence = survey.parts.emplace_back();
    silence.set_agent(agent);
    silence.set_problem(one_line(outcome ? outcome->message() : outcome.error().message));
    return;
  }
  for (v1::SurveyedPart part : outcome->parts()) {
    part.DiscardUnknownFields();
    part.set_agent(agent);
    for (std::string* text : {part.mutable_name(), part.mutable_problem(), part.mutable_cure()})
      *text = one_line(*text, kLongestPartText);
    survey.parts.push_back(std::move(part));
  }
  for (const v1::PartStart& start : outcome->starts())
    survey.starts[{agent, one_line(start.part(), kLongestPartText)}].push_back(start);
}

// `after` is null if it is no longer listed.
std::optional<v1::SurveyedPart> unless_back(const v1::SurveyedPart& before,
                                            const v1::SurveyedPart* after) {
  v1::SurveyedPart part = after != nullptr ? *after : before;
  if (after == nullptr) {
    part.set_ready(0);
    part.set_problem("it is gone");
  }
  const std::uint32_t needed =
      std::min(before.ready(), part.has_wanted() ? part.wanted() : UINT32_MAX);
  if (part.ready() >= needed && part.unready() <= before.unready()) return std::nullopt;
  if (part.ready() < needed && (needed > 1 || part.problem().empty())) {
    part.set_problem(fmt::format("{} of {} pods are ready{}{}", part.ready(), needed,
                                 part.problem().empty() ? "" : ", and ", part.problem()));
  }
  return part;
}

// The plan's deployment without the components that people rebuild: their old members stay gone.
v1::Deployment deployment_to_survey(const v1::GameDayPlan& plan) {
  v1::Deployment deployment = plan.deployment();
  for (const v1::PlannedWork& work : plan.work())
    deployment.mutable_components()->erase(work.rebuilds());
  return deployment;
}

}  // namespace

Survey survey_staging(Registry& registry, const v1::GameDayPlan& plan) {
  const v1::Deployment deployment = deployment_to_survey(plan);
  const unsigned turn = std::random_device()();
  std::vector<std::pair<std::string, v1::ToAgent>> orders;
  for (auto& [agent, survey] : survey_orders(deployment)) {
    if (!can_survey(registry, agent)) continue;
    v1::ToAgent& order = orders.emplace_back(agent, v1::ToAgent()).second;
    order.set_order(fmt::format("survey-{:08x}-{}", turn, orders.size()));
    *order.mutable_survey() = std::move(survey);
  }
  const auto outcomes =
      registry.ask(orders, deployment.has_cluster() ? kToSurveyCluster : kToSurveyHosts);
  Survey survey;
  for (std::size_t i = 0; i < orders.size(); ++i) add_answer(orders[i].first, outcomes[i], survey);
  return survey;
}

std::vector<std::string> unsurveyed_agents(const Registry& registry,
                                           const v1::Deployment& deployment) {
  std::vector<std::string> agents;
  for (const auto& [agent, survey] : survey_orders(deployment)) {
    if (!can_survey(registry, agent)) agents.push_back(agent);
  }
  return agents;
}

v1::Aftermath compare_surveys(const Survey& before, const Survey& after) {
  std::map<std::string, std::map<std::string, const v1::SurveyedPart*>> now;  // by agent and name
  for (const v1::SurveyedPart& part : after.parts) now[part.agent()][part.name()] = &part;
  v1::Aftermath aftermath;
  std::set<std::string> silent;
  for (const v1::SurveyedPart& part : before.parts) {
    const auto& listed = now[part.agent()];
    if (listed.empty() || listed.contains("")) {
      if (!silent.insert(part.agent()).second) continue;
      v1::SurveyedPart& unknown = *aftermath.add_not_back();
      unknown.set_agent(part.agent());
      unknown.set_problem(listed.empty() ? "its agent is not connected" : listed.at("")->problem());
      unknown.set_cure(part.agent() == kClusterAgent
                           ? "see `kubectl get pods --all-namespaces`"
                           : "see `chokepoint-agent status` and `ss -ltnp` there");
      continue;
    }
    aftermath.set_parts(aftermath.parts() + 1);
    const auto found = listed.find(part.name());
    if (const auto missing = unless_back(part, found == listed.end() ? nullptr : found->second))
      *aftermath.add_not_back() = *missing;
  }
  return aftermath;
}

}  // namespace chokepoint::controller
