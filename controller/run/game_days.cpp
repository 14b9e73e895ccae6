#include "controller/run/game_days.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <functional>
#include <random>

#include "base/sorted.h"
#include "base/wall_clock.h"
#include "controller/cluster/service_probe.h"
#include "controller/probes/asker.h"
#include "controller/probes/one_line.h"
#include "controller/record/make_record.h"
#include "controller/registry/agents_reply.h"
#include "controller/run/handed_in.h"
#include "controller/run/locate_primary.h"
#include "controller/run/preflight.h"
#include "gameday/plan/faults/actions.h"
#include "gameday/plan/make_plan.h"
#include "gameday/plan/states.h"
#include "gameday/verdict/comparison.h"
#include "scenarios/model/readable.h"
#include "scenarios/upgrade/results/stored_plan.h"

namespace chokepoint::controller {
namespace {

constexpr double kToEnd = 15;  // that game days have when the controller ends
constexpr std::size_t kLongestName = 32;

// Never given twice, so that no agent takes an order for one that it carried out long ago.
std::string new_id(const std::string& scenario) {
  std::random_device random;
  return fmt::format("{}-{:08x}", scenario.substr(0, kLongestName), random());
}

Error denied(std::string message, std::string hint) {
  return {.code = Code::denied, .message = std::move(message), .hint = std::move(hint)};
}

Status check_age(const v1::GameDayPlan& plan) {
  const double late_s = seconds_since_1970() - plan.expires_at();
  if (late_s <= 0) return Ok{};
  return denied(fmt::format("the plan is {} too old", readable_duration(late_s)),
                "make a new plan: the system may have changed");
}

Error not_found(const std::string& id) {
  return {.code = Code::not_found,
          .message = fmt::format("there is no game day '{}'", id),
          .hint = "chokepoint gameday list"};
}

}  // namespace

Result<std::unique_ptr<GameDays>> GameDays::open(const v1::ControllerConfig& config, Store& store,
                                                 Registry& registry, NoteListener listener) {
  std::unique_ptr<GameDays> game_days(new GameDays(config, store, registry, std::move(listener)));
  if (config.has_webhook()) game_days->webhook_.emplace(config.webhook());
  if (Status opened = game_days->open_cluster(); !opened) return opened.error();
  if (Status taken = game_days->take_up(); !taken) return taken.error();
  return game_days;
}

Status GameDays::take_up() {
  const auto all = store_.game_days();
  if (!all) return all.error();
  for (const StoredGameDay& stored : *all) {
    const auto notes = store_.notes_of(stored.id);
    if (!notes) return notes.error();
    Progress progress(stored);
    for (const StoredNote& note : *notes) progress.apply(note.note);
    series_log_.add_state(progress.status(0));
    const bool is_left =
        !is_final(progress.state()) && progress.state() != v1::GAME_DAY_STATE_PLANNED;
    if (!is_left && progress.state() != v1::GAME_DAY_STATE_NOT_REVERTED) continue;
    spdlog::warn("{} was {} when the controller stopped; reverting its faults", stored.id,
                 text_of(progress.state()));
    running_[stored.id] = std::make_shared<GameDay>(
        store_, registry_, stored, *notes, [this](const v1::GameDayNote& note) { announce(note); },
        state_listener(stored.plan));
    for (const v1::PlannedInjection& planned : stored.plan.injections()) {
      objects_[stored.id].insert(object_of(planned));
    }
  }
  return Ok{};
}

GameDays::~GameDays() { end(); }

bool GameDays::end() {
  const std::lock_guard lock(mutex_);
  is_ending_ = true;
  bool is_clean = true;
  for (auto& [id, game_day] : running_) {
    game_day->stop_watching();
    game_day->abort("the controller was ended");
  }
  for (auto& [id, game_day] : running_) {
    is_clean = game_day->wait_until_over(kToEnd) && is_clean &&
               game_day->status().state() != v1::GAME_DAY_STATE_NOT_REVERTED;
  }
  running_.clear();
  return is_clean;
}

void GameDays::announce(const v1::GameDayNote& note) {
  listener_(note);
  const std::lock_guard lock(news_mutex_);
  ++news_;
  something_.notify_all();
}

StateListener GameDays::state_listener(const v1::GameDayPlan& plan, bool is_in_series) {
  const auto post = is_in_series       ? &WebhookSender::on_series_state
                    : plan.has_trial() ? &WebhookSender::on_trial_state
                                       : &WebhookSender::on_state;
  return [this, post](const v1::GameDayStatus& status) {
    series_log_.add_state(status);
    if (webhook_) std::invoke(post, *webhook_, status);
  };
}

void GameDays::post_series(const v1::SeriesMessage& series, const std::string& by) {
  series_log_.add_message(series);
  if (webhook_) webhook_->on_series(series, by);
}

std::uint64_t GameDays::news() const {
  const std::lock_guard lock(news_mutex_);
  return news_;
}

std::uint64_t GameDays::wait_for_news(std::uint64_t seen, double seconds) const {
  std::unique_lock lock(news_mutex_);
  something_.wait_for(lock, std::chrono::duration<double>(seconds), [&] { return news_ > seen; });
  return news_;
}

Result<StoredGameDay> GameDays::find(const std::string& id) {
  auto found = store_.game_day(id);
  if (!found) return found.error();
  if (!*found) return not_found(one_line(id));
  return **std::move(found);
}

// Those of which everything is in the store are forgotten.
void GameDays::forget_done() {
  std::vector<std::shared_ptr<GameDay>> done;
  const std::lock_guard lock(mutex_);
  for (auto one = running_.begin(); one != running_.end();) {
    if (!one->second->is_done()) {
      ++one;
      continue;
    }
    done.push_back(std::move(one->second));
    objects_.erase(one->first);
    one = running_.erase(one);
  }
}

Status GameDays::may_begin() {
  if (Status allowed = check_stop(); !allowed) return allowed;
  if (!store_.is_full()) return Ok{};
  return Error{.code = Code::unavailable,
               .message = "the controller's disk is full",
               .hint = "make room, and start the controller again"};
}

Result<v1::SubmitReply> GameDays::submit(const v1::GameDayPlan& plan, const std::string& by) {
  if (Status fit = check_handed_in(plan, seconds_since_1970()); !fit) return fit.error();
  if (const auto against = plan_errors(plan); !against.empty()) return all_of(against);
  const PlanRequests requests = requests_of(plan.deployment());
  if (!requests.errors.empty()) return all_of(requests.errors);
  if (Status may = may_begin(); !may) return may.error();
  if (const auto busy = conflicts(plan); !busy.empty()) return busy.front();
  if (Status small = is_small_enough(plan); !small) return small.error();
  v1::SubmitReply reply;
  reply.set_id(new_id(plan.scenario()));
  const Previews previews = ask_for_previews(registry_, reply.id(), plan);
  if (!previews.errors.empty()) return all_of(previews.errors);
  for (const v1::InjectionPreview& preview : previews.accepted) *reply.add_previews() = preview;
  const Status added =
      store_.add({.id = reply.id(), .by = by, .submitted_at = seconds_since_1970(), .plan = plan});
  if (!added) return added.error();
  return reply;
}

v1::CheckReply GameDays::check(const v1::GameDayPlan& plan) {
  if (Status fit = check_handed_in(plan, seconds_since_1970()); !fit) {
    return check_reply({fit.error()});
  }
  std::vector<Error> errors = plan_errors(plan);
  const auto add = [&](const std::vector<Error>& more) {
    errors.insert(errors.end(), more.begin(), more.end());
  };
  for (const Status& status : {may_begin(), check_age(plan), is_small_enough(plan)}) {
    if (!status) errors.push_back(status.error());
  }
  add(conflicts(plan));
  const std::lock_guard checking(checking_);
  const Previews previews = ask_for_previews(registry_, new_id(plan.scenario()), plan);
  add(previews.errors);
  const PlanRequests requests = requests_of(plan.deployment());
  add(requests.errors);
  add(try_requests(plan.deployment(), requests));
  v1::CheckReply reply = check_reply(errors);
  for (v1::InjectionPreview preview : previews.accepted) {
    if (!is_of_command(preview, plan)) preview.clear_lines();  // a plan can have thousands
    *reply.add_previews() = std::move(preview);
  }
  return reply;
}

Result<v1::LocatePrimaryReply> GameDays::locate(const std::string& command) {
  const std::lock_guard locating(locating_);
  const Result<std::string> agent = locate_primary(command, config_, registry_);
  if (!agent) return agent.error();
  v1::LocatePrimaryReply reply;
  reply.set_agent(*agent);
  return reply;
}

Result<v1::BaselineReply> GameDays::baseline(const v1::Deployment& deployment,
                                             const IsCancelled& is_cancelled) {
  if (Status fit = check_handed_in(deployment); !fit) return fit.error();
  const double last_stop_at = stops_.last_stop_at();
  return measure(deployment,
                 [&] { return is_cancelled() || stops_.last_stop_at() != last_stop_at; });
}

std::unique_lock<std::timed_mutex> GameDays::turn_to_measure(const IsCancelled& is_cancelled) {
  std::unique_lock measuring(measuring_, std::defer_lock);
  while (!measuring.try_lock_for(std::chrono::milliseconds(100)) && !is_cancelled()) {
  }
  return measuring;
}

v1::BaselineReply GameDays::measure(const v1::Deployment& deployment,
                                    const IsCancelled& is_cancelled) {
  const std::unique_lock measuring = turn_to_measure(is_cancelled);
  const Result<v1::ControllerConfig> config =
      measuring ? with_service_probes(config_, deployment, cluster_.get())
                : Error{.message = "the measurement was cancelled"};
  const Result<Askers> askers = config ? baseline_askers(deployment, *config) : config.error();
  const bool has_standby_pods =
      cluster_ != nullptr && std::ranges::any_of(deployment.components(), [](const auto& entry) {
        return entry.second.has_standby() && !entry.second.workloads().empty();
      });
  Result<v1::ClusterState> pods = v1::ClusterState();
  if (askers && has_standby_pods) pods = cluster_->look(LiveCluster::Depth::pods);
  if (askers && pods)
    return measure_baseline(deployment, *askers, registry_, is_cancelled, {}, *pods);
  v1::BaselineReply reply;
  *reply.mutable_problems() = check_reply({askers ? pods.error() : askers.error()}).problems();
  return reply;
}

v1::AgentsReply GameDays::agents() const {
  v1::AgentsReply reply = agents_reply(registry_);
  for (const std::string& name : sorted_names(config_.probes())) reply.add_probes(name);
  for (const std::string& name : sorted_names(config_.primaries())) reply.add_primaries(name);
  reply.set_blast_radius(config_.blast_radius());
  if (config_.has_load()) {
    reply.mutable_load()->set_rate(config_.load().rate());
    reply.mutable_load()->set_max_rate(most_load(config_.load()));
  }
  return reply;
}

std::vector<Error> GameDays::conflicts(const v1::GameDayPlan& plan) {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> busy;
  for (const auto& [id, game_day] : running_) {
    if (!game_day->is_over()) busy.push_back(id);
  }
  std::vector<Error> errors;
  std::set<std::string> reported;
  const auto add = [&](const std::string& message, const std::string& hint) {
    if (!reported.insert(message).second) return;
    errors.push_back({.code = Code::conflict, .message = message, .hint = hint});
  };
  for (const v1::PlannedInjection& planned : plan.injections()) {
    const std::string object = object_of(planned);
    const auto user = std::ranges::find_if(
        busy, [&](const std::string& id) { return objects_[id].contains(object); });
    if (user != busy.end()) {
      add(fmt::format("{} is using {}", *user, object),
          fmt::format("wait for it, or: chokepoint gameday abort {}", *user));
      continue;
    }
    const auto known = registry_.find(planned.agent());
    if (!known || known->standing.empty()) continue;
    add(fmt::format("a fault is active on {}: {}", planned.agent(),
                    known->standing.front().object()),
        planned.agent() == kClusterAgent
            ? "wait until it is reverted"
            : "revert it first: chokepoint-agent revert, on that host");
  }
  return errors;
}

Status GameDays::is_small_enough(const v1::GameDayPlan& plan) {
  const std::lock_guard lock(mutex_);
  std::size_t others = 0;
  double other_load = 0;
  for (const auto& [id, game_day] : running_) {
    // One that is over may still wait for its probes, but has faults only if a revert failed.
    const v1::GameDayState state = game_day->status().state();
    const bool may_have_faults = !is_final(state) || state == v1::GAME_DAY_STATE_NOT_REVERTED;
    if (may_have_faults && !game_day->is_done()) others += game_day->agents_at_once();
    if (!is_final(state)) other_load += game_day->load_rate();
  }
  if (Status allowed = check_load_step(plan.trial(), other_load, config_); !allowed) return allowed;
  const std::size_t most = config_.blast_radius();
  const std::size_t agents = agents_at_once(plan);
  if (agents + others <= most) return Ok{};
  const std::string with_others =
      others == 0 ? "" : fmt::format(", and {} with the game days that run", agents + others);
  return denied(
      fmt::format("{} agents would have faults at the same time{}; the blast radius of "
                  "this controller is {}",
                  agents, with_others, most),
      fmt::format(
          "{0}, or set 'blast_radius: {1}' in the configuration of the controller "
          "(controller.yaml in the --setup folder), and restart it if it runs; "
          "for a new folder: chokepoint init --blast-radius {1}",
          agents <= most ? "wait until the other game days have ended" : "choose a smaller fault",
          agents + others));
}

Result<v1::GameDayStatus> GameDays::start(const v1::StartRequest& request) {
  v1::MayContinueRequest since_request;
  since_request.set_last_stop_at(stops_.last_stop_at());
  since_request.add_ids(request.id());
  const std::lock_guard starting(starting_);
  forget_done();
  const auto stored = find(request.id());
  if (!stored) return stored.error();
  const v1::GameDayPlan& plan = stored->plan;
  const auto notes = store_.notes_of(stored->id);
  if (!notes) return notes.error();
  if (!notes->empty()) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("{} has already started", stored->id),
                 .hint = "a plan runs once; submit it again"};
  }
  if (Status may = may_begin(); !may) return may.error();
  if (upgrade::is_legacy_plan(plan)) return upgrade::legacy_plan_error();
  if (request.scenario_sha256() != plan.scenario_sha256()) {
    return denied("the design in the scenario has changed since the plan was made",
                  "make a new plan");
  }
  if (request.deployment_sha256() != plan.deployment_sha256()) {
    return denied("the deployment has changed since the plan was made", "make a new plan");
  }
  if (Status fresh = check_age(plan); !fresh) return fresh.error();
  if (const auto against = plan_errors(plan); !against.empty()) return all_of(against);
  if (const auto busy = conflicts(plan); !busy.empty()) return busy.front();
  if (Status small = is_small_enough(plan); !small) return small.error();
  const Previews previews = ask_for_previews(registry_, stored->id, plan);
  if (!previews.errors.empty()) return all_of(previews.errors);
  PlanRequests requests = requests_of(plan.deployment());
  if (!requests.errors.empty()) return all_of(requests.errors);
  GameDayOptions options{.checks = std::move(requests.checks),
                         .load = config_.has_load() ? &config_.load() : nullptr,
                         .on_state = state_listener(plan, request.has_series())};
  if (request.has_series()) options.series = bounded_tag(request.series());
  if (needs_baseline(plan, registry_)) {
    options.measure_baseline = std::bind_front(&GameDays::measure, this, plan.deployment());
  }
  // The previews can take long. A stop or an abort either shows here, or finds the game day.
  const std::lock_guard lock(mutex_);
  if (is_ending_) return Error{.code = Code::unavailable, .message = "the controller ends"};
  if (const auto allowed = may_continue(since_request); !allowed) return allowed.error();
  const auto game_day = std::make_shared<GameDay>(
      store_, registry_, *stored, std::move(requests.probes),
      [this](const v1::GameDayNote& note) { announce(note); }, std::move(options));
  running_[stored->id] = game_day;
  for (const v1::PlannedInjection& planned : plan.injections()) {
    objects_[stored->id].insert(object_of(planned));
  }
  return game_day->status();
}

std::optional<v1::GameDayStatus> GameDays::status_of_running(const std::string& id) {
  const std::lock_guard lock(mutex_);
  const auto found = running_.find(id);
  return found == running_.end() ? std::nullopt : std::optional(found->second->status());
}

Result<v1::GameDayStatus> GameDays::status(const std::string& id) {
  if (auto running = status_of_running(id)) return *std::move(running);
  const auto stored = find(id);
  if (!stored) return stored.error();
  return status_of(*stored);
}

void GameDays::add_notes(std::int64_t& last, v1::GameDayStatus& status) {
  const auto notes = last == 0 ? store_.notes_of(status.id()) : store_.notes_above(last, INT64_MAX);
  if (!notes) return;
  for (const StoredNote& one : *notes) {
    last = one.number;
    if (one.id == status.id()) *status.add_notes() = one.note;
  }
}

Result<v1::GameDayStatus> GameDays::status_of(const StoredGameDay& stored) {
  if (auto running = status_of_running(stored.id)) return *std::move(running);
  const auto notes = store_.notes_of(stored.id);
  if (!notes) return notes.error();
  Progress progress(stored);
  for (const StoredNote& note : *notes) progress.apply(note.note);
  return progress.status(0);
}

std::vector<v1::GameDayStatus> GameDays::running() const {
  const std::lock_guard lock(mutex_);
  std::vector<v1::GameDayStatus> all;
  for (const auto& [id, game_day] : running_) all.push_back(game_day->status());
  return all;
}

std::vector<ActiveDay> GameDays::active_days() const {
  const std::lock_guard lock(mutex_);
  std::vector<ActiveDay> all;
  for (const auto& [id, game_day] : running_)
    all.push_back(active_day(game_day->plan(), game_day->status()));
  return all;
}

Result<v1::ListReply> GameDays::list() {
  v1::ListReply reply;
  const auto all = store_.game_days();
  if (!all) return all.error();
  for (const StoredGameDay& one : *all) {
    auto status_of_one = status_of(one);
    if (!status_of_one) return status_of_one.error();
    *reply.add_game_days() = *std::move(status_of_one);
  }
  const auto stop = store_.stop();
  if (!stop) return stop.error();
  if (*stop) {
    reply.mutable_stop()->set_is_stopped(true);
    reply.mutable_stop()->set_by((*stop)->by);
    reply.mutable_stop()->set_reason((*stop)->reason);
  }
  return reply;
}

Result<v1::ShowReply> GameDays::show(const std::string& id) {
  const auto stored = find(id);
  if (!stored) return stored.error();
  const auto status_now = status(id);
  if (!status_now) return status_now.error();
  const auto notes = store_.notes_of(id);
  if (!notes) return notes.error();
  v1::ShowReply reply;
  *reply.mutable_plan() = stored->submitted_plan;
  *reply.mutable_status() = *status_now;
  *reply.mutable_record() = make_record(id, stored->plan, *notes);
  *reply.mutable_comparison() = compare_with_game_day(prediction_of(stored->plan), reply.record());
  keep_stored_result(reply.record(), *reply.mutable_comparison());
  if (!is_final(status_now->state())) {
    reply.mutable_record()->set_outcome(v1::OUTCOME_UNSPECIFIED);  // nobody knows yet
  }
  return reply;
}

}  // namespace chokepoint::controller
