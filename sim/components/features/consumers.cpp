#include "sim/components/features/consumers.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "sim/components/features/answers.h"

namespace chokepoint::sim {
namespace {

constexpr double kShortestDelivery = 1e-4;  // seconds

using KnownCapacities = std::map<const Component*, double>;

double capacity_behind(const Component& component, KnownCapacities& known);

// Requests per second, by its own `capacity` and by those of its dependencies.
double stated_capacity(const Component& component, KnownCapacities& known) {
  const v1::Component& spec = component.spec();
  const double replicas = spec.has_quorum() ? 1 : std::max(1U, spec.replicas().most());
  const double own = spec.has_capacity() ? replicas * spec.capacity() : kNever;
  return spec.has_queue() ? own : std::min(own, capacity_behind(component, known));
}

double capacity_behind(const Component& component, KnownCapacities& known) {
  if (const auto before = known.find(&component); before != known.end()) return before->second;
  const double misses = 1 - component.spec().hits();
  double most = kNever;
  for (const auto& need : component.needs()) {
    const double calls = misses * need->spec().calls();
    if (need->is_called() && need->is_vital() && calls > 0)
      most = std::min(most, stated_capacity(need->to(), known) / calls);
  }
  const std::vector<double>& routes = component.ability().status.routes;
  for (int route = 0; route < std::ssize(routes); ++route) {
    const Component& chosen = component.others().find(component.spec().one_of(route).name());
    if (const double calls = misses * routes[route]; calls > 0)
      most = std::min(most, stated_capacity(chosen, known) / calls);
  }
  return known[&component] = most;
}

// The messages under way that keep the slowest part of a consumer busy (Little's law). Where times
// vary, so do those that are not at its own workers, and they get a margin.
double slots_for_capacity(const Consumers::Subscriber& one, double replicas) {
  const v1::Component& spec = one.need->to().spec();
  const double own = spec.has_capacity() ? replicas * spec.capacity() : kNever;
  const double busy = std::min(own, one.capacity_behind) * one.usual_time;
  if (busy == kNever) return kNever;
  const double at_workers = own <= one.capacity_behind ? replicas * workers_of(spec) : 0;
  const double margin = 2 * one.variation * std::sqrt(std::max(0.0, busy - at_workers));
  return std::ceil(busy + margin - 1e-3);
}

}  // namespace

Consumers::Consumers(Component& queue) : queue_(queue) {
  observe_answers(queue, Queues::ignored);
  KnownCapacities known;
  for (const auto& need : queue.needs()) {
    if (!need->is_called()) continue;
    const Component& to = need->to();
    const ResponseTimes times = response_times(*need, queue.answers_from(), Queues::ignored);
    const double time = std::isfinite(times.mean()) ? times.mean() : mean_of(to.spec().takes());
    all_.push_back(
        {.need = need.get(),
         .usual_time = std::max({kShortestDelivery, work_of(to), time}),
         .variation = time > 0 ? std::min(1.0, times.deviation() / time) : 0,
         .capacity_behind = to.spec().has_queue() ? kNever : capacity_behind(to, known)});
  }
  if (all_.empty()) all_.push_back({nullptr, kShortestDelivery, 0, kNever});
}

double Consumers::catches_up() const {
  const v1::Queue& spec = queue_.spec().queue();
  return spec.has_catches_up() ? spec.catches_up() : 2;
}

// More messages would only cost time.
double Consumers::assumed_inflow() const {
  constexpr double kEnoughMessages = 10;  // per second
  double rate = kEnoughMessages;
  for (const Subscriber& one : all_) {
    if (one.need == nullptr) continue;
    const v1::Component& spec = one.need->to().spec();
    const double replicas = std::max(1U, spec.replicas().least());
    double most = one.capacity_behind;
    if (spec.has_capacity()) most = std::min(most, replicas * spec.capacity());
    if (spec.has_threads()) most = std::min(most, replicas * spec.threads() / one.usual_time);
    rate = std::min(rate, most / catches_up());
  }
  return rate;
}

// Those that reach the queue. A promoted standby counts like the replicas that it replaces.
double Consumers::running_replicas(const Component& consumer) const {
  const traffic::Status& status = consumer.ability().status;
  if (status.servers <= 0 && status.faulty <= 0) return 0;
  if (status.errors + status.silence - status.faulty > 1 - kRounding) return 0;
  const auto most = static_cast<double>(std::max<std::size_t>(1, consumer.replicas().size()));
  const double running = consumer.spec().has_quorum()
                             ? 1
                             : std::clamp(status.servers / workers_of(consumer.spec()), 1.0, most);
  const Places& places = queue_.places();
  const std::vector<const Rack*> racks = consumer.answers_from();
  if (!places.has_faulty_paths() || racks.empty()) return running;
  const std::vector<const Rack*> brokers = queue_.answers_from();
  const auto reaching = std::ranges::count_if(racks, [&](const Rack* rack) {
    return std::ranges::any_of(brokers,
                               [&](const Rack* one) { return places.reachable(one, rack); });
  });
  return running * static_cast<double>(reaching) / static_cast<double>(racks.size());
}

std::vector<traffic::Consumer> Consumers::status(double usual_rate, bool is_inflow_assumed) const {
  double met = 1;  // of the needs that are not called
  for (const auto& need : queue_.needs()) {
    if (!need->is_called() && need->is_vital()) met = std::min(met, need->works());
  }
  const Effect* throttle = is_inflow_assumed ? nullptr : queue_.newest(v1::STATE_THROTTLED);
  std::vector<traffic::Consumer> all;
  for (const Subscriber& one : all_) {
    traffic::Consumer consumer{.slots = kNever};
    double share = met;
    if (one.need != nullptr && !one.need->is_bypassed()) {
      const Component& to = one.need->to();
      const double replicas = running_replicas(to);
      const bool is_whole = to.spec().has_quorum() || to.replicas().empty();
      const auto usual =
          static_cast<double>(is_whole ? 1 : std::max(1U, to.spec().replicas().least()));
      share *= std::min(1.0, replicas / usual);
      consumer.slots = to.spec().has_threads() ? std::ceil(replicas * to.spec().threads())
                                               : slots_for_capacity(one, replicas);
    }
    if (is_inflow_assumed && consumer.slots < kNever)
      consumer.slots = std::ceil(catches_up() * usual_rate * one.usual_time - 1e-3);
    if (queue_.spec().queue().has_catches_up()) {
      consumer.most_per_second = catches_up() * usual_rate * share;
    } else if (consumer.slots == kNever || is_inflow_assumed) {
      consumer.assumed_share = share;
    }
    if (throttle != nullptr)
      consumer.most_per_second = std::min(consumer.most_per_second, throttle->amount);
    if (share <= 0 || queue_.has(v1::STATE_PAUSED)) consumer.slots = 0;
    all.push_back(consumer);
  }
  return all;
}

void Consumers::add_to(Causes& causes) const {
  const Causes troubles = troubles_of_needs(queue_);
  causes.add(troubles);
  if (!troubles.empty()) return;  // or else they are too small
  for (const auto& need : queue_.needs()) {
    if (!need->spec().optional() && !need->is_for_startup()) causes.add(need->to().name());
  }
}

}  // namespace chokepoint::sim
