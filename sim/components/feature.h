#pragma once
// One thing that a component can have: replicas, a standby, a quorum, funds. Each is a class in
// features/ and a line in features.cpp.

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/traffic/model.h"
#include "sim/world/causes.h"
#include "sim/world/entity.h"

namespace chokepoint::sim {

class Component;
class Rack;
class Recorder;
class Replica;

// What a component can do at the moment. Its features refine this one after the other.
struct Ability {
  double works = 1;  // share of its capacity, 0..1
  traffic::Status status = {.servers = traffic::kUnlimited};
  std::string doing = {};         // when that is neither up nor down: electing, halted, starting
  Causes causes = {};             // why it does not work fully
  double hits = 0;                // share of the requests that its cache answers now
  double chosen = 1;              // share of the requests that its alternatives can do
  double misdirected = 0;         // share of the requests that go to lost replicas needlessly
  double commit_time = 0;         // seconds that a write waits for a synchronous standby
  bool has_slow_standby = false;  // a fault delays a synchronous standby
  bool is_ejected = false;        // callers have ejected all replicas that serve
  double relayed_lies = 0;     // share of the requests that get a lie of a need or an alternative
  Causes causes_of_lies = {};  // why it gives some reader false answers, even if it works fully
  double answered = 1;         // see Component::most_answered
  double ejection_gain = 1;    // times as many calls succeed, because callers avoid some replicas
  bool has_split_brain = false;
  bool operator==(const Ability&) const = default;

  // At most this share works, because of that.
  void limit(double share, Causes why) {
    answered = std::min(answered, share);
    limit_capacity(share, std::move(why));
  }
  // The same where the rest of it may answer all requests.
  void limit_capacity(double share, Causes why) {
    if (share >= 1) return;
    if (share <= 0) answered = 0;
    if (share < works) std::swap(causes, why);  // what limits it most comes first
    causes.add(why);
    works = std::min(works, share);
  }
  void limit(double share, const std::string& why) { limit(share, Causes(why)); }
  // This share of those who would answer give errors instead.
  void fail(double share) {
    const double more = (1 - status.errors - status.silence) * share;
    status.errors += more;
    status.faulty += more;
  }
};

// Takes the HTTP status of the faults that make this entity fail.
inline void note_error_status(const Entity& entity, traffic::Status& status) {
  entity.for_each(v1::STATE_FAILING, [&](const Effect& effect) {
    if (effect.error_status != 0) status.error_status = effect.error_status;
  });
}

// The shares of the calls that `failing` faults hit before and after their execution.
struct FailingShares {
  double errors;
  double lost_answers;
};
inline FailingShares failing_shares(const Entity& entity) {
  double executed = 1;
  double delivered = 1;
  entity.for_each(v1::STATE_FAILING, [&](const Effect& effect) {
    (effect.loses_answers ? delivered : executed) *= 1 - effect.amount;
  });
  return {.errors = 1 - executed, .lost_answers = 1 - delivered};
}

// A measure in the base unit of scenarios/model/measures.h.
struct OwnMeasure {
  std::string_view name;
  double value;
};

class Feature {
 public:
  explicit Feature(Component& component) : component_(component) {}
  virtual ~Feature() = default;
  Feature(const Feature&) = delete;
  Feature& operator=(const Feature&) = delete;

  // Called at every update of the component, also when nothing has changed for this feature: then
  // it must refine in the same way. Draws only when something begins.
  virtual void refine(Ability& now) = 0;

  // Called once, when every component exists.
  virtual void start() {}
  // What requests meet there, before the first one comes.
  virtual void describe(traffic::Station& /*station*/) const {}
  // Whether the component is in this state; nothing: this feature cannot tell.
  virtual std::optional<bool> is(v1::State /*state*/, double /*amount*/) const { return {}; }
  // Where those are who answer requests; false: this feature cannot tell.
  virtual bool answers_from(std::vector<const Rack*>& /*racks*/) const { return false; }
  // The replica that leads or takes the writes; null: none, or this feature cannot tell.
  virtual const Replica* leader() const { return nullptr; }
  // Whether something that people have asked for is still going on.
  virtual bool is_busy() const { return false; }
  // Whether a step of an autoscaler is due.
  virtual bool is_scaling() const { return false; }
  // Whether something has begun that will go on without any further fault or request.
  virtual bool goes_on() const { return false; }
  // Parts of the component, besides replicas, of which a fault can put a share into this state.
  virtual void add_parts(v1::State /*state*/, std::vector<Entity*>& /*parts*/) const {}
  // Seconds of writes that it has lost bit by bit, and not told to Component::lose_data.
  virtual double lost_writes() const { return 0; }
  virtual std::vector<OwnMeasure> measures() const { return {}; }
  // Called after each update, in runs that record gauges.
  virtual void record_gauges(Recorder& /*recorder*/) const {}

 protected:
  Component& component_;
};

}  // namespace chokepoint::sim
