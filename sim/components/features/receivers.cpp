#include "sim/components/features/receivers.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>

#include "base/sorted.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/usage.h"
#include "sim/components/features/answers.h"

namespace chokepoint::sim {
namespace {

// Of receivers whose capacity is not known, as a multiple of the usual inflow.
double assumed_most(const Component& queue) { return 2 + queue.added_surge(); }

using Known = std::map<const Component*, double>;

// Messages per second that its rate limit and a team's throttle admit.
double admitted_rate(const Component& component) {
  const traffic::Status& status = component.ability().status;
  double replicas = 0;
  for (const traffic::Pool& pool : status.pools) replicas += pool.in_rotation;
  const v1::Component& spec = component.spec();
  const double limit =
      spec.has_rate_limit() ? spec.rate_limit().rate() * std::max(1.0, replicas) : kNever;
  return std::min(status.throttle, limit);
}

// Messages per second that it can do by itself.
double own_capacity(const Component& component) {
  const traffic::Status& status = component.ability().status;
  const double work = work_of(component);
  double servers = status.servers;
  double replicas = 0;
  double speeds = 0;
  for (const traffic::Pool& pool : status.pools) {
    replicas += pool.in_rotation;
    speeds += pool.in_rotation * pool.speed;
  }
  if (replicas > 0) servers *= speeds / replicas;
  return std::min(admitted_rate(component),
                  status.servers < traffic::kUnlimited && work > 0 ? servers / work : kNever);
}

// The same for all that it calls; `grown`: when autoscalers have started all that they may.
double capacity_behind(const Component& component, bool grown, Known& known) {
  if (component.spec().has_queue()) return kNever;  // it delivers later
  const auto before = known.find(&component);
  if (before != known.end()) return before->second;
  double most = kNever;
  for (const auto& need : component.needs()) {
    const Component& to = need->to();
    if (!need->is_called() || !need->is_vital() || to.spec().has_queue()) continue;
    const double calls = (1 - component.ability().hits) * need->spec().calls();
    if (calls <= 0) continue;
    const double replicas = std::max(1.0, static_cast<double>(to.replicas().size()));
    const double growth = grown ? std::max(1.0, to.spec().replicas().most() / replicas) : 1;
    const double capacity = std::min(growth * own_capacity(to), capacity_behind(to, grown, known));
    most = std::min(most, capacity / calls);
  }
  return known[&component] = most;
}

double capacity_of(const Component& component, bool grown = false) {
  Known known;
  return std::min(own_capacity(component), capacity_behind(component, grown, known));
}

// The share of the calls that reach a running replica. Receivers fetch their messages, so a lost
// one gets none, even before health checks notice it.
double share_to_running(const Component& component) {
  const traffic::Status& status = component.ability().status;
  const double share = 1 - (status.errors - status.faulty) - status.silence;
  return share > 0 && status.servers < traffic::kUnlimited ? share : 1;
}

struct Delivery {
  double takes;     // seconds that a message keeps a receiver busy
  double succeeds;  // share
};

Delivery delivery_of(const Need& need) {
  const Component& to = need.to();
  const traffic::Status& status = to.ability().status;
  const ResponseTimes times = response_times(need, need.owner().answers_from(), Queues::ignored);
  const double answers_after =
      status.service_time.value_or(mean_of(to.spec().takes())) / status.speed;
  return {.takes = std::max(work_of(to), times.mean() + work_of(to) - answers_after),
          .succeeds = times.answered()};
}

}  // namespace

double calls_per_message(const Component& queue, const v1::Need& need) {
  if (need.only_for().empty()) return need.calls();
  const v1::Scenario& design = queue.world().scenario;
  double messages = 0;
  double calls = 0;
  for (const std::string& name : sorted_names(design.users())) {
    const v1::Users& users = design.users().at(name);
    for (const auto& [capability, share] : shares_of(users)) {
      if (!needed_for(capability, design).contains(queue.name())) continue;
      messages += users.rate() * share;
      const auto only = std::ranges::find(need.only_for(), capability, &v1::OnlyFor::name);
      if (only != need.only_for().end())
        calls += users.rate() * share * (only->has_calls() ? only->calls() : need.calls());
    }
  }
  return messages > 0 ? calls / messages : 0;
}

double receiving_capacity(const Component& receiver) {
  return receiver.ability().status.servers > 0 ? capacity_of(receiver) : 0;
}

Receivers::Receivers(Component& queue) : queue_(queue) {
  observe_answers(queue, Queues::ignored);
  for (const auto& need : queue.needs()) {
    if (need->spec().optional() || need->is_for_startup()) continue;
    const double calls = calls_per_message(queue, need->spec());
    if (!need->is_vital() && calls <= 0) continue;  // none of its messages come here
    const Component& to = need->to();
    const double time = delivery_of(*need).takes;
    const double capacity = capacity_of(to);
    const double threads =
        to.spec().has_threads() ? to.spec().threads() * static_cast<double>(to.replicas_on()) : 0;
    const double at_once = threads > 0 ? threads : capacity_of(to, true) * time;
    receivers_.push_back({.need = need.get(),
                          .calls = calls,
                          .usual_servers = to.ability().status.servers,
                          .usual_rate = std::min(capacity, at_once / time),
                          .at_once = at_once});
  }
}

// The refusals of a full queue behind the receivers already count in Measured::room.
double Receivers::unless_held_back(double succeeds) const {
  return succeeds > 0 && queue_.measured().room < kNever ? 1 : succeeds;
}

// While it waits for an answer, a receiver can work on a few other messages, and on no more.
double Receivers::rate(const Receiver& receiver) const {
  const Component& to = receiver.need->to();
  const auto [time, succeeds] = delivery_of(*receiver.need);
  if (time == kNever) return 0;
  if (receiver.at_once == kNever) return to.ability().status.servers > 0 ? capacity_of(to) : kNever;
  const double left = to.ability().status.servers / receiver.usual_servers;
  return unless_held_back(std::min(1.0, succeeds / share_to_running(to))) *
         std::min(capacity_of(to), left * receiver.at_once / time);
}

// The share of its usual ability that it has at this rate.
double Receivers::share_left(const Receiver& receiver, double rate) const {
  const double works = unless_held_back(receiver.need->works());
  return rate < kNever && receiver.usual_rate < kNever ? std::min(works, rate / receiver.usual_rate)
                                                       : works;
}

double Receivers::take(const Receiver& receiver) const {
  const double rate = this->rate(receiver);
  if (receiver.need->works() <= 0 || rate <= 0) return 0;
  const double left = share_left(receiver, rate);
  const v1::Queue& spec = queue_.spec().queue();
  const double most = spec.has_catches_up() ? spec.catches_up() * left : kNever;
  const double calls = queue_.offered() * receiver.calls;  // per second
  if (rate < kNever && calls > 0) return std::min(most, rate / calls);
  return most < kNever ? most : assumed_most(queue_) * left;
}

double Receivers::take() const {
  const v1::Queue& spec = queue_.spec().queue();
  double least = spec.has_catches_up() ? spec.catches_up()
                 : receivers_.empty()  ? assumed_most(queue_)
                                       : kNever;
  for (const Receiver& receiver : receivers_) least = std::min(least, take(receiver));
  return least;
}

double Receivers::prefetch() const {
  double least = kNever;
  for (const Receiver& receiver : receivers_) {
    const v1::Component& spec = receiver.need->to().spec();
    if (spec.has_threads()) {
      least = std::min(least, static_cast<double>(spec.threads()) * spec.replicas().most());
    } else if (!spec.has_capacity() && !queue_.spec().queue().has_catches_up()) {
      least = std::min(least, std::ceil(receiver.at_once) + 1);
    }
  }
  return least;
}

std::optional<Receivers::Threads> Receivers::threads() const {
  Threads least{.count = kNever, .takes = 0, .most = kNever};
  const v1::Queue& spec = queue_.spec().queue();
  for (const Receiver& receiver : receivers_) {
    const Component& to = receiver.need->to();
    if (!to.spec().has_threads() || !receiver.need->is_called()) {
      least.most = std::min(least.most, take(receiver));
      continue;
    }
    if (spec.has_catches_up())
      least.most = std::min(least.most, spec.catches_up() * share_left(receiver, rate(receiver)));
    const double calls = receiver.calls;
    if (calls <= 0) continue;
    least.most = std::min(least.most, admitted_rate(to) / (calls * queue_.offered()));
    const double replicas = to.ability().status.servers / workers_of(to.spec());
    least.count = std::min(least.count, to.spec().threads() * replicas / std::max(1.0, calls));
    least.takes = std::max(least.takes, delivery_of(*receiver.need).takes * std::min(1.0, calls));
  }
  if (least.count == kNever || least.takes <= 0 || least.takes == kNever) return {};
  return least;
}

void Receivers::add_to(Causes& causes) const {
  const Causes troubles = troubles_of_needs(queue_);
  causes.add(troubles);
  if (!troubles.empty()) return;  // or else they are too small
  for (const Receiver& receiver : receivers_) causes.add(receiver.need->to().name());
}

}  // namespace chokepoint::sim
