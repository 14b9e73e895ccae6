#include "controller/cluster/cluster_agent.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "controller/cluster/cluster_survey.h"
#include "controller/cluster/object_changes.h"
#include "gameday/plan/faults/actions.h"
#include "gameday/plan/local_data.h"
#include "scenarios/loader/within_rules.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {
namespace {

constexpr int kMostPodsPerLook = 250;  // with more, a fault lists only its own

// In seconds.
constexpr double kClusterLease = 15;
constexpr double kLongestClusterFault = 3600 + 60;
constexpr double kLookEvery = 0.5;
constexpr double kBeatEvery = 1;
constexpr double kLongestBlind =
    5;  // a pod that started meanwhile may have served without the fault
constexpr double kToDialAgain = 10;  // that the agents of nodes have after a restart
constexpr double kToRevertAtEnd = 10;

v1::OrderOutcome outcome_with(v1::OutcomeCode code, const Error& error = {}) {
  v1::OrderOutcome outcome;
  outcome.set_code(code);
  outcome.set_message(error.message);
  outcome.set_hint(error.hint);
  outcome.set_seen(v1::SIGHT_BASELINE);
  return outcome;
}

v1::OrderOutcome refusal_with(const Error& error) {
  return outcome_with(error.code == Code::denied          ? v1::OUTCOME_CODE_DENIED
                      : error.code == Code::not_found     ? v1::OUTCOME_CODE_NOT_FOUND
                      : error.code == Code::conflict      ? v1::OUTCOME_CODE_CONFLICT
                      : error.code == Code::invalid_input ? v1::OUTCOME_CODE_INVALID_INPUT
                                                          : v1::OUTCOME_CODE_UNAVAILABLE,
                      error);
}

// A fault of an earlier life of the controller. It is gone when the changed objects are reverted,
// and the agent of each node with pods says that it has no part of it.
class EarlierFault final : public ClusterAction {
 public:
  EarlierFault(Registry& registry, std::string id, std::function<bool()> is_clean)
      : registry_(registry), id_(std::move(id)), is_clean_(std::move(is_clean)) {}

  Result<std::vector<std::string>> preview(const v1::ClusterState& /*now*/) override {
    return std::vector<std::string>();
  }
  Result<Stage> advance(const v1::ClusterState& /*now*/, double /*at_s*/) override {
    return Stage::finished;
  }
  v1::Touched touched() const override { return {}; }

  Result<bool> revert(const v1::ClusterState& /*latest*/, double /*at_s*/) override {
    bool is_gone = is_clean_();
    for (const KnownAgent& agent : registry_.all()) {
      for (const v1::StandingFault& fault : agent.standing) {
        if (!fault.id().starts_with(part_prefix(id_))) continue;
        is_gone = false;
        v1::ToAgent order;
        order.set_order(fault.id() + "/revert-earlier");
        order.mutable_revert()->set_id(fault.id());
        if (ordered_.insert(fault.id()).second) registry_.order(agent.hello.agent(), order);
      }
    }
    return is_gone;
  }

 private:
  Registry& registry_;
  const std::string id_;
  const std::function<bool()> is_clean_;
  std::set<std::string> ordered_;
};

}  // namespace

class ClusterAgent::OwnLine final : public Line {
 public:
  explicit OwnLine(ClusterAgent& agent) : agent_(agent) {}
  void send(const v1::ToAgent& message) override { agent_.post(message); }
  void hang_up(const Error& /*reason*/) override {}

 private:
  ClusterAgent& agent_;
};

ClusterAgent::ClusterAgent(const ActionContext& context)
    : context_(context), line_(std::make_shared<OwnLine>(*this)) {
  v1::Hello hello;
  hello.set_agent(kClusterAgent);
  hello.set_version(CHOKEPOINT_VERSION);
  hello.set_lease(kClusterLease);
  for (const std::string& space : context.cluster.access().namespaces())
    hello.add_targets("namespace " + space);
  if (context.cluster.access().nodes()) hello.add_targets("nodes");
  (void)context_.registry.join(line_, hello);
  context_.registry.add(this);
  thread_ = std::thread([this] { run(); });
}

ClusterAgent::~ClusterAgent() {
  context_.registry.leave(kClusterAgent, line_.get());
  {
    const std::lock_guard lock(mutex_);
    is_ending_ = true;
    posted_.notify_all();
  }
  thread_.join();
  context_.registry.remove(this);
}

double ClusterAgent::now_s() const {
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - started_).count();
}

void ClusterAgent::post(Message message) {
  const std::lock_guard lock(mutex_);
  messages_.push_back(std::move(message));
  posted_.notify_all();
}

void ClusterAgent::has_joined(const v1::Hello& hello) { post(hello); }

void ClusterAgent::has_beaten(const std::string& agent, const v1::Heartbeat& heartbeat) {
  for (const v1::StandingFault& fault : heartbeat.standing()) {
    if (agent == kClusterAgent || !fault.has_touched()) continue;
    NodeOutcome count{.agent = agent, .outcome = {}};
    count.outcome.set_id(fault.id());
    *count.outcome.mutable_touched() = fault.touched();
    post(std::move(count));
  }
}

void ClusterAgent::has_told(const std::string& agent, const v1::OrderOutcome& outcome) {
  if (agent != kClusterAgent) post(NodeOutcome{agent, outcome});
}

void ClusterAgent::run() {
  constexpr std::chrono::milliseconds kIdleTick(100);
  std::optional<double> ends_s;
  while (!ends_s || (!held_.empty() && now_s() < *ends_s)) {
    std::unique_lock lock(mutex_);
    posted_.wait_for(lock, kIdleTick, [&] { return !messages_.empty(); });
    const std::deque<Message> messages = std::exchange(messages_, {});
    if (is_ending_ && !ends_s) ends_s = now_s() + kToRevertAtEnd;
    heard_s_ = now_s();
    lock.unlock();
    for (const Message& message : messages) take(message);
    revert_leftovers();
    const double looked_s = looked_s_;
    if (!held_.empty() && now_s() >= next_look_s_) look();
    for (Held& held : held_) {
      if (ends_s && !held.end) held.end = outcome_with(v1::OUTCOME_CODE_ENDED);
      advance(held, looked_s != looked_s_);
    }
    std::erase_if(held_, [&](Held& held) { return held.end && finish(held); });
    beat();
  }
}

void ClusterAgent::take(const Message& message) {
  if (const auto* order = std::get_if<v1::ToAgent>(&message)) return obey(*order);
  for (Held& held : held_) {
    if (const auto* hello = std::get_if<v1::Hello>(&message)) held.action->hear(*hello);
    if (const auto* told = std::get_if<NodeOutcome>(&message)) {
      held.action->hear(told->agent, told->outcome);
      if (!held.inject_order.empty()) next_look_s_ = 0;  // a game day waits for it
    }
  }
}

void ClusterAgent::obey(const v1::ToAgent& order) {
  if (order.has_plan()) return preview(order);
  if (order.has_survey()) return survey(order);
  if (order.has_inject()) return inject(order);
  if (order.has_revert()) return revert(order);
  for (Held& held : held_) {
    if (std::ranges::contains(order.renew().ids(), held.id)) held.renewed_s = now_s();
  }
}

Result<std::unique_ptr<ClusterAction>> ClusterAgent::make_action(
    const std::string& id, const v1::ClusterFault& fault) const {
  if (Status valid = within_rules(fault); !valid) return valid.error();
  if (fault.duration() > kLongestClusterFault) {
    return Error{.code = Code::denied,
                 .message = "a fault in a cluster may last 1 h",
                 .hint = "shorten it with --for 1min"};
  }
  if (fault.has_drain()) return make_node_drain(context_, fault);
  if (fault.has_restart() || fault.has_bloat()) return make_rollout(context_, fault);
  return make_pod_faults(context_, id, fault);
}

void ClusterAgent::preview(const v1::ToAgent& order) {
  const auto lines = [&]() -> Result<std::vector<std::string>> {
    const auto action = make_action("planned", order.plan().cluster_fault());
    if (!action) return action.error();
    const Result<v1::ClusterState> now = context_.cluster.look(LiveCluster::Depth::pods);
    if (!now) return now.error();
    if (std::ranges::count(now->nodes(), "", &v1::ClusterNode::agent) == now->nodes_size()) {
      return Error{.code = Code::unavailable,
                   .message = "no node of the cluster has a connected agent",
                   .hint = "start the agents, or check the context of kubectl"};
    }
    previewed_ = *now;
    Result<std::vector<std::string>> steps = (*action)->preview(*now);
    if (!steps) return steps;
    const LocalData data = local_data_of(order.plan().cluster_fault(), *now);
    for (const std::string& pod : data.deleted) steps->push_back("delete the local data of " + pod);
    for (const std::string& pod : data.kept) steps->push_back("spare the local data of " + pod);
    return steps;
  }();
  v1::OrderOutcome outcome =
      lines ? outcome_with(v1::OUTCOME_CODE_DONE) : refusal_with(lines.error());
  if (lines) outcome.mutable_plan()->Assign(lines->begin(), lines->end());
  outcome.set_order(order.order());
  context_.registry.heard(kClusterAgent, outcome);
}

void ClusterAgent::survey(const v1::ToAgent& order) {
  const auto parts = survey_cluster(context_.cluster);
  v1::OrderOutcome outcome =
      parts ? outcome_with(v1::OUTCOME_CODE_DONE) : refusal_with(parts.error());
  if (parts) outcome.MergeFrom(*parts);
  outcome.set_order(order.order());
  context_.registry.heard(kClusterAgent, outcome);
}

void ClusterAgent::inject(const v1::ToAgent& order) {
  const v1::InjectOrder& wanted = order.inject();
  if (std::ranges::contains(held_, wanted.id(), &Held::id)) return;
  auto action = is_clean_ ? make_action(wanted.id(), wanted.cluster_fault())
                          : Error{.code = Code::unavailable,
                                  .message = "changes of an earlier controller may be in place"};
  if (!action) {
    v1::OrderOutcome outcome = refusal_with(action.error());
    outcome.set_order(order.order());
    outcome.set_id(wanted.id());
    return context_.registry.heard(kClusterAgent, outcome);
  }
  held_.push_back({.id = wanted.id(),
                   .action = *std::move(action),
                   .fault = wanted.cluster_fault(),
                   .begun_s = now_s(),
                   .renewed_s = now_s(),
                   .inject_order = order.order()});
  // A drain follows the replacements of all that it evicts, wherever they start.
  if (previewed_.pods_size() > kMostPodsPerLook && !wanted.cluster_fault().has_drain())
    held_.back().queries = context_.cluster.queries_for(wanted.cluster_fault().pods(), previewed_);
  next_look_s_ = 0;
}

void ClusterAgent::revert(const v1::ToAgent& order) {
  const std::string& id = order.revert().id();
  auto held = std::ranges::find(held_, id, &Held::id);
  if (held == held_.end()) {
    const auto is_clean = [this] { return is_clean_ && now_s() > kToDialAgain; };
    held = held_.insert(
        held,
        {.id = id, .action = std::make_unique<EarlierFault>(context_.registry, id, is_clean)});
  }
  held->revert_order = order.order();
  if (!held->end) held->end = outcome_with(v1::OUTCOME_CODE_DONE);
}

double ClusterAgent::blind_s(const Held& held) const {
  if (held.end) return held.longest_blind_s;
  return std::max(held.longest_blind_s, now_s() - std::max(looked_s_, held.begun_s));
}

void ClusterAgent::look() {
  const double began_s = now_s();
  LiveCluster::PodQueries queries;
  for (const Held& held : held_) queries.insert(held.queries.begin(), held.queries.end());
  if (std::ranges::any_of(held_, [](const Held& held) { return held.queries.empty(); }))
    queries.clear();
  Result<v1::ClusterState> now = context_.cluster.look(LiveCluster::Depth::pods, queries);
  next_look_s_ = now_s() + std::max(kLookEvery, now_s() - began_s);
  if (!now) return spdlog::warn("{}", now.error().message);
  for (Held& held : held_) held.longest_blind_s = blind_s(held);
  latest_ = *std::move(now);
  looked_s_ = now_s();
}

void ClusterAgent::advance(Held& held, bool has_new_look) {
  if (held.end) return;
  const double at_s = now_s() - held.begun_s;
  held.longest_blind_s = blind_s(held);
  const bool is_starting = !held.inject_order.empty();
  const auto end = [&](const Error& error) {
    held.end = is_starting ? refusal_with(error) : outcome_with(v1::OUTCOME_CODE_ENDED, error);
  };
  if (heard_s_ - held.renewed_s > kClusterLease) return end({.message = "the lease expired"});
  if (at_s > held.fault.duration()) return end({.message = "its duration is over"});
  if (is_starting && heard_s_ - held.begun_s > kClusterLease)
    return end({.code = Code::unavailable, .message = "the cluster or an agent gives no answer"});
  if (!has_new_look) return;
  const Result<ClusterAction::Stage> stage = held.action->advance(latest_, at_s);
  if (!stage && stage.error().code == Code::timed_out) return;  // the next look tries again
  if (!stage) return end(stage.error());
  if (*stage == ClusterAction::Stage::starting) return;
  if (is_starting) {
    v1::OrderOutcome outcome = outcome_with(v1::OUTCOME_CODE_DONE);
    outcome.set_order(std::exchange(held.inject_order, ""));
    outcome.set_id(held.id);
    outcome.set_seen(v1::SIGHT_INJECTED);
    outcome.set_took(now_s() - held.begun_s);
    context_.registry.heard(kClusterAgent, outcome);
    held.events = FaultEvents(context_.cluster.api(), held.id, held.fault, latest_);
    held.events.write_injected(context_.cluster.api());
  }
  if (*stage == ClusterAction::Stage::finished)
    held.end = outcome_with(v1::OUTCOME_CODE_DONE, {.message = "it has run to its end"});
}

bool ClusterAgent::finish(Held& held) {
  if (now_s() < held.next_revert_s) return false;
  const Result<bool> is_gone = held.action->revert(latest_, now_s() - held.begun_s);
  if (!is_gone) {
    spdlog::error("cannot revert {}: {}", held.id, is_gone.error().message);
    held.next_revert_s = now_s() + kBeatEvery;
  }
  if (!is_gone || !*is_gone) return false;
  v1::OrderOutcome outcome = held.end.value_or(v1::OrderOutcome());
  outcome.set_id(held.id);
  outcome.set_order(held.revert_order.empty() ? held.inject_order : held.revert_order);
  if (const v1::Touched touched = touched_by(held); !touched.census().empty())
    *outcome.mutable_touched() = touched;
  context_.registry.heard(kClusterAgent, outcome);
  held.events.write_ended(context_.cluster.api());
  return true;
}

v1::Touched ClusterAgent::touched_by(const Held& held) const {
  v1::Touched touched = held.action->touched();
  if (touched.census().empty() || held.longest_blind_s < kLongestBlind) return touched;
  v1::Census& census = *touched.mutable_census()->rbegin();
  if (!census.gap().empty()) return touched;
  census.set_gap(fmt::format("the cluster did not answer for {}, so new pods may have been spared",
                             readable_duration(held.longest_blind_s)));
  census.set_cure("play it again");
  return touched;
}

void ClusterAgent::beat() {
  if (now_s() < next_beat_s_) return;
  next_beat_s_ = now_s() + kBeatEvery / 2;
  v1::Heartbeat heartbeat;
  for (const Held& held : held_) {
    if (!held.end) held.action->renew();
    v1::StandingFault& fault = *heartbeat.add_standing();
    fault.set_id(held.id);
    fault.set_object("the cluster");
    fault.set_seen(held.end || !held.inject_order.empty() ? v1::SIGHT_UNKNOWN : v1::SIGHT_INJECTED);
    if (const v1::Touched touched = touched_by(held); !touched.census().empty())
      *fault.mutable_touched() = touched;
  }
  context_.registry.heard(kClusterAgent, heartbeat);
}

void ClusterAgent::revert_leftovers() {
  is_clean_ = is_clean_ || !context_.cluster.has_own_controller();
  if (is_clean_ || now_s() < next_clean_up_s_) return;
  const auto lines =
      revert_changes(context_.cluster.api(), context_.cluster.access(), Changes::all);
  next_clean_up_s_ = now_s() + kBeatEvery;
  is_clean_ = static_cast<bool>(lines);
  if (!lines) return spdlog::warn("cannot look for earlier changes: {}", lines.error().message);
  for (const std::string& line : *lines) spdlog::warn("{}", line);
}

}  // namespace chokepoint::controller
