#include "sim/components/features/answers.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <set>
#include <string_view>
#include <utility>

#include "scenarios/model/caches.h"
#include "scenarios/model/calls.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/replicas.h"
#include "sim/components/fallbacks.h"
#include "sim/components/path_delays.h"

namespace chokepoint::sim {
namespace {

ResponseTimes paths_between(const Places& places, const std::vector<const Rack*>& from,
                            const std::vector<const Rack*>& to) {
  if (!places.has_delays() || from.empty() || to.empty()) return ResponseTimes::fixed(0);
  ResponseTimes paths;
  for (const Places::Segment& here : places.segments(from)) {
    for (const Places::Segment& there : places.segments(to)) {
      paths.add(ResponseTimes::fixed(places.round_trip(here.rack, there.rack)),
                here.share * there.share);
    }
  }
  return paths;
}

// What the requests of a capability meet at a pool; without one, all requests together.
Congestion congestion_for(const Component& component, std::size_t pool,
                          std::string_view capability) {
  Congestion load = component.congestion(pool);
  if (load.ranks.empty() || capability.empty()) return load;
  const v1::Capability& spec =
      component.world().scenario.capabilities().at(std::string(capability));
  const auto own = std::ranges::find(load.ranks, spec.priority(), &Congestion::Rank::priority);
  if (own == load.ranks.end()) return load;
  return {.wait = own->wait, .refused = own->refused, .rate_limited = load.rate_limited};
}

// Where its calls start. Replicas that wait to start call too.
std::vector<const Rack*> calls_from(const Component& component) {
  if (!component.places().has_delays()) return {};
  std::vector<const Rack*> racks = component.answers_from();
  if (!racks.empty()) return racks;
  for (const auto& replica : component.replicas()) {
    if (!replica->is_silent()) racks.push_back(replica->rack());
  }
  return racks;
}

// Checks ignore lost packets and the circuit breakers of their component.
enum class Timing { checks, calls };

// Follows calls down the graph; each component is computed once.
class Estimator {
 public:
  // Without a capability, it leaves out the needs that are only for some.
  explicit Estimator(Queues queues, std::string_view capability = "",
                     Timing timing = Timing::checks)
      : queues_(queues), capability_(capability), timing_(timing) {}

  CallOutcomes call(const Component& to, const std::vector<const Rack*>& from) {
    if (is_direct_choice(to.spec())) return with_calls(to, from);
    if (timing_ == Timing::calls) {
      const auto callers = from.empty() ? std::vector<const Rack*>{nullptr} : from;
      const auto paths = path_delays(to.places(), callers, to.answers_from(), to, own_loss(to));
      return CallOutcomes{round_trips_of(paths)}.then(of(to));
    }
    if (!to.places().has_delays()) return of(to);
    return CallOutcomes{paths_between(to.places(), from, to.answers_from())}.then(of(to));
  }

  // With a fallback, the calls to all alternatives count as one attempt.
  CallOutcomes attempt(const Need& need, const std::vector<const Rack*>& from) {
    if (need.is_bypassed()) return CallOutcomes::answered_after(0);
    double delay = 0;
    need.for_each(v1::STATE_SLOW, [&](const Effect& effect) { delay += effect.amount; });
    const double reaches = need.spared(v1::STATE_CUT_OFF);
    ResponseTimes connection;
    connection.add(ResponseTimes::fixed(delay), reaches * need.spared(v1::STATE_DOWN) *
                                                    need.spared(v1::STATE_FAILING) *
                                                    (1 - need.stranded().share()));
    return with_errors(connection, reaches * (1 - need.stranded().unanswered))
        .then(need.falls_back() ? with_fallbacks(need, from) : call(need.to(), from));
  }

  // All attempts, each with its timeout, and the pauses between them.
  CallOutcomes attempts(const Need& need) { return attempts(need, calls_from(need.owner())); }
  CallOutcomes attempts(const Need& need, const std::vector<const Rack*>& from) {
    const v1::Retry& retry = need.retries();
    const double timeout = need.timeout() + (need.is_called() ? 0 : need.to().usual_response());
    const CallOutcomes any = hedged(attempt(need, from), need.spec().hedge());
    CallOutcomes one = need.falls_back() ? any : any.with_timeout(timeout);
    if (one.answers.answered() >= 1) return one;
    const bool has_breaker = need.spec().has_breaker() || need.owner().spec().has_breaker();
    const double hangs = 1 - any.ends().within(timeout).answered();
    if (timing_ == Timing::calls && has_breaker && hangs > kHealthyShare)
      one = with_errors(one.answers, 1);
    CallOutcomes all = one;
    const std::uint32_t repeats = need.falls_back() || need.is_deceived() ? 0 : retry.attempts();
    for (std::uint32_t again = 0; again < repeats; ++again) {
      const double pause =
          std::min(retry.backoff_max(), retry.backoff() * std::pow(retry.factor(), again));
      const ResponseTimes failed = std::exchange(all.errors, {});
      all.add(CallOutcomes{failed.then(ResponseTimes::fixed(pause))}.then(one), 1);
    }
    bypass_when_late(need, timeout, all);
    if (retry.has_deadline()) all = all.with_timeout(retry.deadline());
    const v1::Component& owner = need.owner().spec();
    if (has_deadline(owner) && owner.called()) all = all.with_timeout(owner.deadline());
    return need.spec().optional() ? CallOutcomes{all.ends()} : all;
  }

  // The least share of answers from the needs that every request calls.
  double answers_of_needs(const Component& component) {
    double least = 1;
    for (const auto& need : component.needs()) {
      if (need->is_called() && need->is_vital())
        least = std::min(least, attempts(*need).answers.answered());
    }
    return least;
  }

 private:
  // Of this share of calls that get a reply, those without an answer get an error at once.
  static CallOutcomes with_errors(const ResponseTimes& answers, double replies) {
    CallOutcomes outcomes{answers};
    outcomes.errors.add(ResponseTimes::fixed(0), replies - answers.answered());
    return outcomes;
  }

  static CallOutcomes hedged(CallOutcomes all, const v1::Hedge& hedge) {
    if (hedge.attempts() == 0) return all;
    const ResponseTimes one = all.answers;
    all.errors = all.errors.within(hedge.after());
    for (std::uint32_t copy = 1; copy <= hedge.attempts(); ++copy) {
      all.answers = all.answers.raced(ResponseTimes::fixed(copy * hedge.after()).then(one),
                                      all.errors.answered());
    }
    return all;
  }

  // Callers that have waited in vain for what fails open make its calls themselves.
  void bypass_when_late(const Need& need, double timeout, CallOutcomes& all) {
    const Component& to = need.to();
    const double fails = all.errors.answered();
    if (fails <= 0 || !is_bypassed_by_replica(to.spec()) || to.spec().has_bypass_after()) return;
    const double late = 1 - own(to).ends().within(timeout).answered();
    const double share = std::min(1.0, std::pow(late, 1 + need.retries().attempts()) / fails);
    const ResponseTimes failed = std::exchange(all.errors, {});
    all.errors.add(failed, 1 - share);
    all.add(CallOutcomes{failed}.then(calls_of(to, calls_from(to)).with_timeout(timeout)), share);
  }

  // A need that has lost some capacity may still answer all calls.
  double needs_met(const Component& component) {
    const double capacity = component.needs_met();
    return capacity > 0 && capacity < 1 ? answers_of_needs(component) : capacity;
  }

  CallOutcomes with_fallbacks(const Need& need, const std::vector<const Rack*>& from) {
    CallOutcomes all;
    for (const FallbackChain& chain : fallback_chains(need)) {
      double open = chain.share * needs_met(need.to());
      double waited = 0;
      for (const Component* next : chain.alternatives) {
        const CallOutcomes one = call(*next, from).with_timeout(need.timeout());
        const double fails = one.errors.answered();
        const double retried = next == chain.alternatives.back()
                                   ? 0
                                   : fails - final_failures(need, *next, needs_met(*next));
        const CallOutcomes ended = CallOutcomes::answered_after(waited).then(one);
        all.answers.add(ended.answers, open);
        if (fails > 0) all.errors.add(ended.errors, open * std::min(1.0, 1 - retried / fails));
        if (retried <= kRounding) break;
        waited += one.errors.mean() + need.retries().backoff();
        open *= retried;
      }
    }
    all.errors.add(ResponseTimes::fixed(0), 1 - all.ends().answered());
    return need.retries().has_deadline() ? all.with_timeout(need.retries().deadline()) : all;
  }

  // Without its calls.
  CallOutcomes own(const Component& component) const {
    const traffic::Status& status = component.ability().status;
    const double work =
        status.service_time.value_or(mean_of(component.spec().takes())) / status.speed;
    std::vector<traffic::Pool> pools = status.pools;
    double replicas = 0;
    for (const traffic::Pool& pool : pools) replicas += pool.in_rotation;
    const bool is_any_asked = replicas > 0;
    if (!is_any_asked) pools = {{.in_rotation = replicas = 1}};
    // Of what is never called, `works` tells the failures. Replicas that work count also before
    // their first health check.
    double in_rotation = status.servers > 0 ? status.answers() * (1 - status.lost_answers) : 0;
    if (queues_ == Queues::measured) {
      in_rotation = std::min(1.0, in_rotation * component.ability().ejection_gain) *
                    (1 - component.measured().failed);
    }
    const double answers = !component.spec().called()
                               ? 1
                               : std::max(in_rotation, is_any_asked ? 0 : component.works());
    const double held =
        status.holds_impossible || status.ignores_impossible ? status.impossible : 0;
    const double replies = (1 - status.silence) * (1 - held);
    ResponseTimes times;
    if (queues_ == Queues::measured && component.ability().is_ejected)
      return with_errors(times, replies);
    for (std::size_t index = 0; index < pools.size(); ++index) {
      const traffic::Pool& pool = pools[index];
      const Congestion load = queues_ == Queues::measured
                                  ? congestion_for(component, index, capability_)
                                  : Congestion{};
      times.add(
          ResponseTimes::fixed(load.wait + work / pool.speed + pool.delay + status.delay),
          answers * (1 - load.refused) * (1 - load.rate_limited) * pool.in_rotation / replicas);
    }
    return with_errors(times, replies);
  }

  const CallOutcomes& of(const Component& component) {
    if (const auto found = known_.find(&component); found != known_.end()) return found->second;
    CallOutcomes outcomes = with_calls(component, calls_from(component));
    return known_[&component] = std::move(outcomes);
  }

  CallOutcomes chosen(const Component& by, const std::vector<const Rack*>& from) {
    const std::vector<double>& routes = by.ability().status.routes;
    CallOutcomes all = with_errors({}, 1 - std::accumulate(routes.begin(), routes.end(), 0.0));
    for (std::size_t route = 0; route < routes.size(); ++route) {
      if (routes[route] <= 0) continue;
      all.add(call(by.others().find(by.spec().one_of(static_cast<int>(route)).name()), from),
              routes[route]);
    }
    return all;
  }

  // Of a request that misses its cache. Its alternatives are called from these racks.
  CallOutcomes calls_of(const Component& component, const std::vector<const Rack*>& from) {
    CallOutcomes in_turn = CallOutcomes::answered_after(0);
    CallOutcomes together = in_turn;
    const bool answers_alone = component.spec().has_queue() || component.spec().has_leases();
    for (const auto& need : component.needs()) {
      const v1::Need& spec = need->spec();
      if (!need->is_called() || !is_for(spec, capability_) || answers_alone) continue;
      const CallOutcomes calls =
          attempts(*need).repeated(calls_per_request(spec, capability_), spec.parallel());
      spec.parallel() ? together = together.alongside(calls) : in_turn = in_turn.then(calls);
    }
    if (!component.spec().one_of().empty()) in_turn = in_turn.then(chosen(component, from));
    return in_turn.then(together);
  }

  CallOutcomes with_calls(const Component& component, const std::vector<const Rack*>& from) {
    const v1::Component& spec = component.spec();
    const CallOutcomes miss = calls_of(component, from);
    const double hits =
        capability_.empty() || may_hit(spec, capability_) ? component.ability().hits : 0;
    CallOutcomes calls;
    calls.add(CallOutcomes::answered_after(0), hits);
    calls.add(miss, 1 - hits);
    const CallOutcomes before_calls = own(component);
    CallOutcomes all = before_calls.then(calls);
    if (has_deadline(spec) && spec.called()) {  // a silent replica sends no error then
      all = {all.answers.within(spec.deadline()), all.errors.within(spec.deadline())};
      all.errors.add(ResponseTimes::fixed(spec.deadline()),
                     before_calls.ends().answered() - all.ends().answered());
    }
    if (is_bypassed_by_replica(spec) && spec.has_bypass_after()) {
      all.add(CallOutcomes::answered_after(spec.bypass_after()).then(miss),
              component.ability().status.silence);
    }
    return all;
  }

  Queues queues_;
  std::string_view capability_;
  Timing timing_;
  std::map<const Component*, CallOutcomes> known_;
};

// `only_waits`: the way there has an optional call, so an error does no harm, but a wait does.
void add_troubles(Causes& causes, const Component& component, bool only_waits,
                  std::set<std::pair<const Component*, bool>>& seen) {
  const auto add = [&](const Component& asked, bool is_avoidable) {
    if (!seen.emplace(&asked, is_avoidable).second) return;
    if (is_avoidable ? keeps_callers_waiting(asked) : asked.fails() > 0 || asked.is_slow())
      causes.add(asked.name());
    add_troubles(causes, asked, is_avoidable, seen);
  };
  for (const auto& need : component.needs()) {
    const bool is_optional = need->spec().optional();
    if (!need->is_called() || (is_optional ? need->is_bypassed() : !need->is_vital())) continue;
    causes.add(need->causes_of(v1::STATE_SLOW));
    if (is_optional) causes.add(need->causes_of(v1::STATE_CUT_OFF));
    causes.add(
        component.places().slow_between(component.answers_from(), need->to().answers_from()));
    add(need->to(), only_waits || is_optional);
  }
  for (const v1::Choice& choice : component.spec().one_of()) {
    add(component.others().find(choice.name()), only_waits);
  }
}

// Looks at a component and at all that it calls.
struct GrayTroubles {
  double timeout;
  bool has_gray = false;
  bool has_other = false;
  std::set<const Component*> seen = {};

  void add_effects(const Entity& entity) {
    for (const v1::State state : {v1::STATE_DOWN, v1::STATE_SLOW, v1::STATE_FAILING,
                                  v1::STATE_CUT_OFF, v1::STATE_BAD_VERSION, v1::STATE_LYING}) {
      entity.for_each(
          state, [this](const Effect& effect) { (effect.is_gray ? has_gray : has_other) = true; });
    }
  }

  void add(const Component& component) {
    if (has_other || !seen.insert(&component).second) return;
    add_effects(component.active());
    has_other |= component.works() <= 0 && !component.ability().doing.empty();
    for (const Congestion& load : component.measured().pools)
      has_other |= load.wait > timeout || load.refused > 0;
    for (const auto& replica : component.replicas()) {
      add_effects(*replica);
      if (replica->rack() != nullptr) add_effects(*replica->rack());
    }
    for (const auto& need : component.needs()) {
      add_effects(*need);
      add(need->to());
    }
    for (const v1::Choice& choice : component.spec().one_of())
      add(component.others().find(choice.name()));
  }
};

void observe_all(Entity& observer, Component& component, double timeout,
                 std::set<const Component*>& seen) {
  if (!seen.insert(&component).second) return;
  observer.observe(component);
  component.monitor(timeout);
  for (const auto& need : component.needs()) {
    if (!need->is_called() || component.spec().has_queue()) continue;
    observer.observe(*need);
    observe_all(observer, need->to(), timeout, seen);
  }
  for (const v1::Choice& choice : component.spec().one_of()) {
    observe_all(observer, component.others().find(choice.name()), timeout, seen);
  }
}

}  // namespace

double work_of(const Component& component) {
  const traffic::Status& status = component.ability().status;
  const double work = status.service_time.value_or(mean_of(component.station().service_time));
  return work / status.speed;
}

ResponseTimes response_times(const Need& need, const std::vector<const Rack*>& from,
                             Queues queues) {
  return Estimator(queues).attempt(need, from).answers;
}

ResponseTimes response_times_with_retries(const Need& need, const std::vector<const Rack*>& from) {
  return Estimator(Queues::measured).attempts(need, from).answers;
}

double answered_share(const Need& need, Queues queues) {
  return Estimator(queues).attempts(need).answers.answered();
}

double answered_share_of_needs(const Component& component, Queues queues) {
  return Estimator(queues).answers_of_needs(component);
}

double answered_share(const Component& component, double timeout, std::string_view capability) {
  return Estimator(Queues::measured, capability)
      .call(component, {nullptr})
      .answers.within(timeout + component.usual_response())
      .answered();
}

double answered_share(const Component& component, const std::vector<const Rack*>& from,
                      double timeout, const std::string& capability) {
  return Estimator(Queues::measured, capability)
      .call(component, from)
      .answers.within(timeout)
      .answered();
}

double answered_share(const Component& component, const Replica& replica,
                      const std::vector<const Rack*>& from, double timeout,
                      const std::string& capability) {
  const Congestion load = congestion_for(component, replica.pool(), capability);
  const double work = mean_of(component.spec().takes()) * replica.own_factor();
  const ResponseTimes times =
      paths_between(component.places(), from, {replica.rack()})
          .then(ResponseTimes::fixed(load.wait + work + replica.own_delay()));
  return times.within(timeout).answered() * (1 - replica.errors()) * (1 - load.refused);
}

CallOutcomes call_outcomes(const Component& component, const std::vector<const Rack*>& from,
                           const std::string& capability, Queues queues) {
  return Estimator(queues, capability, Timing::calls).call(component, from);
}

CallOutcomes call_outcomes(const Need& need, const std::string& capability, Queues queues) {
  return Estimator(queues, capability, Timing::calls).attempt(need, calls_from(need.owner()));
}

bool keeps_callers_waiting(const Component& component) {
  const traffic::Status& status = component.ability().status;
  return component.is_slow() || component.is_strained() || status.silence > 0 || status.cut_off > 0;
}

Causes troubles_of_needs(const Component& component) {
  Causes causes;
  std::set<std::pair<const Component*, bool>> seen;
  add_troubles(causes, component, false, seen);
  return causes;
}

bool has_only_gray_troubles(const Component& component, double timeout) {
  if (!component.world().had_gray_effect()) return false;
  GrayTroubles troubles{.timeout = timeout};
  troubles.add(component);
  return troubles.has_gray && !troubles.has_other;
}

void observe_answers(Entity& observer, Component& asked, double timeout) {
  for (const auto& place : asked.places().all()) observer.observe(*place);
  std::set<const Component*> seen;
  observe_all(observer, asked, timeout, seen);
  asked.set_usual_response(Estimator(Queues::ignored).call(asked, {}).answers.longest());
}

void observe_answers(Component& component, Queues queues) {
  for (const auto& need : component.needs()) {
    if (!need->is_called()) continue;
    observe_answers(component, need->to(), queues == Queues::measured ? need->timeout() : 0);
    need->notify_owner();
  }
}

}  // namespace chokepoint::sim
