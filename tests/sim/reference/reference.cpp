// A reference simulator for queues and priorities. It plays each request and message, follows
// docs/reference/simulator.md, and shares no code with the engine. Change it only to
// follow the manual. It reads a design (see design.h) on stdin and prints JSON.
//
// Where the manual leaves room, it assumes:
// - A delivery waits for a thread in order with the requests of users, and is never refused there.
// - While the oldest message may not be repeated yet, no later one is fetched.
// - A repeated message keeps its shard, but draws fractional `calls` and shares anew.
// - A breaker judges each window at its end.
// - `failing` answers after the work, and `slow` holds the worker.
// The network has no delay.

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <deque>
#include <exception>
#include <functional>
#include <iostream>
#include <memory>
#include <optional>
#include <random>
#include <utility>
#include <vector>

#include "design.h"
#include "parts.h"

namespace reference {
namespace {

// One consumer of one queue.
struct Subscription {
  std::size_t queue = 0;
  const Need* need = nullptr;
  Backlog backlog;
  Timeouts* timeouts = nullptr;
  TokenBucket deliveries;
  TokenBucket repeats;
  bool is_paused = false;  // until a bucket has a token
};

struct State {
  std::vector<Pool*> pools;
  std::vector<Subscription*> sources;    // of a consumer
  std::vector<Subscription*> consumers;  // of a queue
  std::size_t source_turn = 0;
  std::size_t replica_turn = 0;
  std::size_t requests = 0;  // of users
  std::size_t failures = 0;
  std::size_t successes = 0;
  double response_seconds = 0;  // of those
  std::size_t accepted = 0;     // of a queue
  double longest_wait = 0;
  double alarm_seconds = 0;
  double longest_alarm = 0;
};

class Simulator {
 public:
  explicit Simulator(const Design& design)
      : design_(design), states_(design.components.size()), random_(design.seed) {
    for (const Need& need : design.needs) {
      breakers_.emplace_back(need);
      timeouts_.emplace_back(events_, need.timeout);
    }
    for (std::size_t id = 0; id < states_.size(); ++id) {
      const Component& component = design.components[id];
      if (component.kind == Kind::kUsers) await_user(id);
      if (component.kind == Kind::kService) add_pools(id);
      if (component.kind == Kind::kQueue) add_subscriptions(id);
    }
    if (design.fault) schedule(*design.fault);
  }

  void run() {
    for (int second = 1; second <= design_.horizon; ++second) {
      events_.run_until(second);
      for (std::size_t id = 0; id < states_.size(); ++id) sample_wait(id);
    }
  }

  // `delivered` and `waiting` are sums over the consumers, and `waiting` includes open deliveries.
  void print(std::ostream& out) const {
    out << "{\"queues\": {";
    print_each(out, Kind::kQueue, [&out](const State& state) {
      std::size_t delivered = 0;
      std::size_t waiting = 0;
      for (const Subscription* consumer : state.consumers) {
        delivered += consumer->backlog.delivered();
        waiting += consumer->backlog.undelivered();
      }
      out << "\"longest_wait_s\": " << state.longest_wait
          << ", \"longest_alarm_s\": " << state.longest_alarm
          << ", \"accepted\": " << state.accepted << ", \"delivered\": " << delivered
          << ", \"waiting\": " << waiting;
    });
    out << "},\n\"capabilities\": {";
    print_each(out, Kind::kUsers, [&out](const State& state) {
      out << "\"requests\": " << state.requests << ", \"failures\": " << state.failures
          << ", \"mean_response_s\": "
          << state.response_seconds / std::max(1.0, static_cast<double>(state.successes));
    });
    out << "}}\n";
  }

 private:
  void add_pools(std::size_t id) {
    const double replicas = design_.components[id].replicas;
    double hit = 0;
    if (design_.fault && design_.fault->target == id) {
      hit = design_.fault->one_replica ? 1 : replicas;
    }
    for (int replica = 0; replica < replicas; ++replica) add_pool(id).is_hit = replica < hit;
  }

  Pool& add_pool(std::size_t id) {
    const Component& service = design_.components[id];
    Pool& pool = pools_.emplace_back();
    pool.component = id;
    pool.rate_limit = TokenBucket(service.rate_limit);
    pool.threads.count = service.threads;
    pool.threads.most_waiting = service.backlog;
    pool.workers.count = service.workers;
    pool.workers.most_waiting = service.queue_limit;
    pool.free_slots = pool.threads.count;
    if (std::isinf(service.threads) && std::isfinite(service.workers)) {  // Little's law
      pool.free_slots = std::ceil(pool.workers.count * service.usual / service.takes - 1e-6);
    }
    states_[id].pools.push_back(&pool);
    return pool;
  }

  void add_subscriptions(std::size_t id) {
    const Component& queue = design_.components[id];
    for (const std::size_t need : queue.needs) {
      Subscription& subscription = subscriptions_.emplace_back();
      subscription.queue = id;
      subscription.need = &design_.needs[need];
      double timeout = 30 + 10 * design_.components[subscription.need->target].usual;
      if (std::isfinite(subscription.need->timeout)) {
        timeout = std::max(timeout, subscription.need->timeout);
      }
      timeouts_[need] = Timeouts(events_, timeout);
      subscription.timeouts = &timeouts_[need];
      if (std::isfinite(queue.catches_up)) {
        subscription.deliveries = TokenBucket(queue.catches_up * queue.inflow);
      }
      subscription.repeats = TokenBucket(std::max(10.0, 20 * queue.inflow));
      states_[id].consumers.push_back(&subscription);
      states_[subscription.need->target].sources.push_back(&subscription);
    }
  }

  // Faults

  void schedule(const Fault& fault) {
    events_.after(fault.at, [this, &fault] { active_ = fault; });
    events_.after(fault.at + fault.lasts, [this] { active_ = Fault{}; });
    if (fault.effect != Effect::kDown) return;
    const Component& service = design_.components[fault.target];
    for (Pool* pool : states_[fault.target].pools) {
      if (!pool->is_hit) continue;
      events_.after(fault.at, [this, pool] { crash(*pool); });
      events_.after(fault.at + std::min(service.detection, fault.lasts),
                    [pool] { pool->passes_checks = false; });
      events_.after(fault.at + fault.lasts + service.startup, [this, pool] {
        pool->running = pool->passes_checks = true;
        fetch(pool->component);
      });
    }
  }

  void crash(Pool& pool) {
    pool.running = false;
    for (Servers* servers : {&pool.threads, &pool.workers}) {
      servers->busy = 0;
      servers->waiting.clear();
    }
    for (const RequestPtr& request : std::exchange(pool.open, {})) {
      request->crashed = true;
      answer(std::move(request->reply), false);
    }
  }

  // Callers

  void await_user(std::size_t id) {
    const double surge = active_.target == id ? active_.factor : 1;
    events_.after(exponential(1 / (surge * design_.components[id].rate)), [this, id] {
      ++states_[id].requests;
      const Component& users = design_.components[id];
      call(users.needs.at(0), {id, uniform(), users.priority}, 0,
           [this, id, asked = events_.now()](bool ok) {
             ++(ok ? states_[id].successes : states_[id].failures);
             if (ok) states_[id].response_seconds += events_.now() - asked;
           });
      await_user(id);
    });
  }

  // One attempt, and the retries after it.
  void call(std::size_t id, Origin origin, int retried, Reply reply) {
    const Need& need = design_.needs[id];
    const bool is_blocked = breakers_[id].is_open(events_.now());
    Reply settle = [=, this, &need, reply = std::move(reply)](bool ok) {
      if (!is_blocked) breakers_[id].record(events_.now(), ok);
      if (ok || retried >= need.retries) return reply(ok);
      events_.after(std::ldexp(need.backoff, retried),
                    [=, this] { call(id, origin, retried + 1, reply); });
    };
    if (is_blocked) return answer(std::move(settle), false);
    send(need.target, origin, timeouts_[id].guard(std::move(settle)));
  }

  // An answer is an event of its own, so that no caller is re-entered.
  void answer(Reply reply, bool ok, double delay = 0) {
    events_.after(delay, [reply = std::move(reply), ok] { reply(ok); });
  }

  void send(std::size_t id, Origin origin, Reply reply) {
    const Component& component = design_.components[id];
    if (component.kind == Kind::kQueue) return enqueue(id, origin, std::move(reply));
    if (component.kind == Kind::kChoice) {
      return send(choose(component, origin), origin, std::move(reply));
    }
    Pool* pool = balance(states_[id]);
    if (pool == nullptr || !pool->running || pool->threads.is_full(priority_at(*pool, origin))) {
      return answer(std::move(reply), false);
    }
    admit(*pool, origin, std::move(reply));
  }

  std::size_t choose(const Component& choice, Origin origin) {
    if (choice.sharded) {
      const double shard = origin.key * static_cast<double>(choice.needs.size());
      return design_.needs[choice.needs[static_cast<std::size_t>(shard)]].target;
    }
    std::size_t chosen = design_.needs[choice.needs.back()].target;
    double shares = 0;
    for (const std::size_t id : choice.needs) {
      const Need& alternative = design_.needs[id];
      if (std::ranges::none_of(states_[alternative.target].pools, &Pool::passes_checks)) continue;
      if (alternative.share == 0) return alternative.target;
      shares += alternative.share;
      if (uniform() * shares < alternative.share) chosen = alternative.target;
    }
    return chosen;
  }

  // Round robin over the replicas that pass their checks.
  static Pool* balance(State& service) {
    const auto healthy = std::ranges::count_if(service.pools, &Pool::passes_checks);
    if (healthy == 0) return nullptr;
    std::size_t turn = service.replica_turn++ % static_cast<std::size_t>(healthy);
    for (Pool* pool : service.pools) {
      if (pool->passes_checks && turn-- == 0) return pool;
    }
    return nullptr;
  }

  // The path of a request: rate limit, thread, worker, calls

  void admit(Pool& pool, Origin origin, Reply reply) {
    if (pool.rate_limit.delay(events_.now()) > 0) return answer(std::move(reply), false);
    pool.rate_limit.take();
    const auto request = std::make_shared<Request>();
    request->pool = &pool;
    request->origin = origin;
    request->reply = std::move(reply);
    request->entry = pool.open.insert(pool.open.end(), request);
    request->priority = priority_at(pool, origin);
    if (acquire(pool.threads, request)) await_worker(request);
  }

  double priority_at(const Pool& pool, Origin origin) const {
    return design_.components[pool.component].fifo ? 0 : origin.priority;
  }

  // Returns false if the request must wait.
  bool acquire(Servers& servers, const RequestPtr& request) {
    if (servers.acquire(request)) return true;
    const double longest = design_.components[request->pool->component].shed_above;
    if (std::isfinite(longest)) {
      events_.after(longest, [this, &servers, request] {
        if (servers.remove_if_first(request)) shed(servers, request);
      });
    }
    if (const RequestPtr displaced = servers.displace(request->priority)) shed(servers, displaced);
    return false;
  }

  void shed(const Servers& from, const RequestPtr& request) {
    if (&from == &request->pool->workers) return finish(request, false);  // it has a thread
    request->pool->open.erase(request->entry);
    answer(std::move(request->reply), false);
  }

  void await_worker(const RequestPtr& request) {
    Servers& workers = request->pool->workers;
    const Component& service = design_.components[request->pool->component];
    const double takes = service.takes * (request->pool->is_hit ? active_.factor : 1);
    const double wait = workers.ahead_of(request->priority) * takes / workers.count;
    if (workers.is_full(request->priority) || wait > service.shed_above + 1e-9)
      return finish(request, false);
    if (acquire(workers, request)) work(request);
  }

  void work(const RequestPtr& request) {
    const Component& service = design_.components[request->pool->component];
    double takes = service.exponential ? exponential(service.takes) : service.takes;
    if (request->pool->is_hit) takes = takes * active_.factor + active_.delay;
    events_.after(takes, [this, request] {
      if (request->crashed) return;
      if (const RequestPtr next = request->pool->workers.release()) work(next);
      if (request->pool->is_hit && uniform() < active_.share) return finish(request, false);
      call_next(request);
    });
  }

  void call_next(const RequestPtr& request) {
    const std::vector<std::size_t>& needs = design_.components[request->pool->component].needs;
    while (request->calls_left == 0) {
      if (request->needs_begun == needs.size()) return finish(request, true);
      const Need& need = design_.needs[needs[request->needs_begun++]];
      if (applies(need, request->origin)) {
        request->calls_left = static_cast<int>(need.calls + uniform());
      }
    }
    --request->calls_left;
    call(needs[request->needs_begun - 1], request->origin, 0, [this, request](bool ok) {
      if (request->crashed) return;
      if (!ok) return finish(request, false);
      call_next(request);
    });
  }

  void finish(const RequestPtr& request, bool ok) {
    Pool& pool = *request->pool;
    pool.open.erase(request->entry);
    answer(std::move(request->reply), ok);
    if (const RequestPtr next = pool.threads.release()) await_worker(next);
  }

  static bool applies(const Need& need, Origin origin) {
    return need.only_for.value_or(origin.users) == origin.users;
  }

  // Queues

  void enqueue(std::size_t id, Origin origin, Reply reply) {
    const Component& queue = design_.components[id];
    State& state = states_[id];
    const bool is_full = std::ranges::any_of(state.consumers, [&queue](const Subscription* one) {
      return static_cast<double>(one->backlog.waiting()) >= queue.max_length;
    });
    answer(std::move(reply), !is_full, queue.takes);
    if (is_full) return;
    ++state.accepted;
    origin.priority = 0;
    for (Subscription* consumer : state.consumers) {
      if (!applies(*consumer->need, origin)) continue;
      consumer->backlog.add(events_.now(), origin);
      fetch(consumer->need->target);
    }
  }

  void fetch(std::size_t consumer) {
    for (Pool* pool : states_[consumer].pools) {
      while (pool->running && pool->free_slots > 0) {
        Subscription* source = next_source(states_[consumer]);
        if (source == nullptr) return;
        deliver(*source, *pool);
      }
    }
  }

  // The queues of a consumer take turns.
  Subscription* next_source(State& consumer) {
    for (std::size_t tried = 0; tried < consumer.sources.size(); ++tried) {
      Subscription* source = consumer.sources[consumer.source_turn++ % consumer.sources.size()];
      if (source->is_paused || source->backlog.waiting() == 0) continue;
      double delay = source->deliveries.delay(events_.now());
      if (source->backlog.next_is_repeat()) {
        delay = std::max(delay, source->repeats.delay(events_.now()));
      }
      if (delay == 0) return source;
      source->is_paused = true;
      events_.after(delay, [this, source] {
        source->is_paused = false;
        fetch(source->need->target);
      });
    }
    return nullptr;
  }

  void deliver(Subscription& source, Pool& pool) {
    source.deliveries.take();
    if (source.backlog.next_is_repeat()) source.repeats.take();
    const auto [number, origin] = source.backlog.fetch_oldest();
    Reply settle = source.timeouts->guard([this, &source, number](bool ok) {
      measure_wait(source);
      source.backlog.settle(number, ok);
      fetch(source.need->target);
    });
    pool.free_slots -= 1;
    admit(pool, origin, [this, &pool, settle = std::move(settle)](bool ok) {
      pool.free_slots += 1;
      settle(ok);
      fetch(pool.component);
    });
  }

  double measure_wait(const Subscription& source) {
    const double wait =
        source.backlog.oldest_age(events_.now()) - design_.components[source.need->target].usual;
    double& longest = states_[source.queue].longest_wait;
    if (wait >= 1) longest = std::max(longest, wait);
    return wait;
  }

  void sample_wait(std::size_t id) {
    State& state = states_[id];
    double wait = 0;
    for (const Subscription* consumer : state.consumers) {
      wait = std::max(wait, measure_wait(*consumer));
    }
    state.alarm_seconds = wait > design_.components[id].alarm ? state.alarm_seconds + 1 : 0;
    state.longest_alarm = std::max(state.longest_alarm, state.alarm_seconds);
  }

  void print_each(std::ostream& out, Kind kind,
                  const std::function<void(const State&)>& print_fields) const {
    const char* separator = "";
    for (std::size_t id = 0; id < states_.size(); ++id) {
      if (design_.components[id].kind != kind) continue;
      out << std::exchange(separator, ",") << "\n  \"" << design_.components[id].name << "\": {";
      print_fields(states_[id]);
      out << "}";
    }
  }

  // The standard's distributions differ between libraries.
  double uniform() { return static_cast<double>(random_() >> 32) * 0x1p-32; }
  double exponential(double mean) { return -mean * std::log(1 - uniform()); }

  const Design& design_;
  std::vector<State> states_;       // by component
  std::vector<Breaker> breakers_;   // by need
  std::vector<Timeouts> timeouts_;  // by need
  std::deque<Pool> pools_;
  std::deque<Subscription> subscriptions_;
  Fault active_;  // has no effect before and after the fault
  EventHeap events_;
  std::mt19937_64 random_;
};

}  // namespace
}  // namespace reference

int main() {
  try {
    const reference::Design design = reference::read_design(std::cin);
    reference::Simulator simulator(design);
    simulator.run();
    simulator.print(std::cout);
    return 0;
  } catch (const std::exception& error) {
    std::cerr << "reference: " << error.what() << "\n";
    return 2;
  }
}
