// What comes from outside: faults, needs that are not met, and a halt when that lasts.
#include <algorithm>
#include <cmath>
#include <vector>

#include "scenarios/model/health_checks.h"
#include "scenarios/model/replicas.h"
#include "sim/components/component.h"
#include "sim/components/features.h"
#include "sim/components/features/answers.h"
#include "sim/components/features/lies.h"
#include "sim/components/loops.h"

namespace chokepoint::sim {
namespace {

// People start each replica again.
bool halts_by_replica(const Component& component) {
  const v1::Component& spec = component.spec();
  return spec.has_halts_after() && !spec.restarts() && !component.replicas().empty();
}

// After a halt, each replica draws its own time to start, as after a crash.
bool starts_one_by_one(const Component& component) {
  const v1::DrawnDuration& startup = component.spec().startup();
  return component.replicas().size() > 1 && mean_of(startup) > startup.from() &&
         component.may_start();
}

// What faults do to the answers of a component as a whole: errors, delays, silence.
class Impairments : public Feature {
 public:
  using Feature::Feature;

  void refine(Ability& now) override {
    // When all of it is down, that hits the replicas, or the answers about `one_of`.
    const double spared = component_.spared(v1::STATE_DOWN);
    const bool has_parts = !component_.replicas().empty() || component_.spec().one_of_size() > 0;
    if ((!has_parts || spared > 0) && spared < 1) {
      now.limit(spared, component_.find(v1::STATE_DOWN)->why());
      now.fail(1 - spared);
    }
    const Entity& active = component_.active();
    give_errors(now, active);
    note_error_status(active, now.status);
    for (const auto& replica : component_.replicas()) note_error_status(*replica, now.status);
    if (component_.others().follows_lies()) tell_lies(component_, now);
    // Callers keep the last answer of a resolver that nobody reaches.
    const bool is_silent_resolver =
        is_resolver(component_.spec()) && component_.spared(v1::STATE_CUT_OFF) <= 0;
    if (component_.replicas().empty() && component_.has(v1::STATE_CUT_OFF) && !is_silent_resolver) {
      const double reached = component_.spared(v1::STATE_CUT_OFF);
      now.limit(reached, component_.find(v1::STATE_CUT_OFF)->why());
      now.status.errors *= reached;
      now.status.silence = 1 - reached * (1 - now.status.silence);
    }
    double factor = 1;
    active.for_each(v1::STATE_SLOW, [&](const Effect& effect) {
      now.status.delay += effect.amount;
      factor *= effect.factor;
    });
    now.status.speed = 1 / factor;
  }

 private:
  // A share of the answers, by chance: the next one may be right.
  static void give_errors(Ability& now, const Entity& active) {
    const auto [errors, lost_answers] = failing_shares(active);
    if (errors <= 0 && lost_answers <= 0) return;
    now.limit((1 - errors) * (1 - lost_answers), active.find(v1::STATE_FAILING)->why());
    now.status.failing += (1 - now.status.failing) * errors;
    now.status.lost_answers = lost_answers;
  }
};

// What it needs: without that it does not work, and neither does what needs it. Those needs that
// are called fail the requests themselves; the others fail their share of the requests here.
class Dependencies : public Feature {
 public:
  using Feature::Feature;

  void refine(Ability& now) override {
    double met = 1;  // of the needs that are not called
    for (const auto& need : component_.needs()) {
      if (!need->is_vital()) continue;
      if (need->works() < 1) now.limit_capacity(need->works(), need->causes());
      if (!need->is_called()) now.answered = std::min(now.answered, need->works());
      if (need->is_deceived()) {
        now.relayed_lies = std::max(now.relayed_lies, need->to().lies());
        if (!need->is_called()) add_lies(1 - need->works(), now.status);
      } else if (!need->is_called()) {
        met = std::min(met, need->works());
      }
    }
    if (halts_by_replica(component_)) {  // those that have halted are off already
      const auto all = static_cast<double>(component_.replicas().size());
      const auto on = static_cast<double>(component_.replicas_on());
      met = std::min(1.0, met * all / std::max(1.0, on));
    }
    if (met >= 1) return;
    // A replica that lacks something refuses, and takes no work from the others.
    (now.status.servers < traffic::kUnlimited ? now.status.servers : now.status.sound_share) *= met;
    now.fail(1 - met);
  }
};

// When something that it needs is down or late for too long it halts, and has to start again: a
// market that must not trade at stale prices, a cluster that lost its state.
class Halt : public Feature {
 public:
  explicit Halt(Component& component) : Feature(component) {
    observe_answers(component, Queues::measured);
  }

  void refine(Ability& now) override {
    const v1::Component& spec = component_.spec();
    if (halts_by_replica(component_)) halt_some();
    if (has_replicas(spec) && component_.replicas_on() == 0) {
      is_halted_ = false;  // it starts again in any case
      patience_ = startup_ = {};
      return;
    }
    const bool is_late = now.works > 0 && answered_share_of_needs(component_) < kHealthyShare;
    const bool lacks = now.works <= 0 || is_late;
    if (!is_halted_) {
      // When health checks have left out slow replicas, nothing shows any more that they are slow.
      const Causes why = is_late ? troubles_of_needs(component_) : now.causes;
      if (!lacks || !why.empty()) causes_ = why;
    }
    if (patience_.rings(component_, !is_halted_ && lacks, [&] { return spec.halts_after(); })) {
      is_halted_ = true;
      halted_at_ = component_.now();
      if (std::exchange(has_halted_, true) && is_late) note_halt_loop(component_);
    }
    // People may rebuild only some replicas. The others wait for them.
    const bool is_rebuilt = component_.has(v1::STATE_REBUILT) && halts_by_replica(component_);
    if (is_halted_ && !lacks &&
        (is_rebuilt || (starts_one_by_one(component_) && !spec.has_restart_backoff()))) {
      for (const auto& replica : component_.replicas()) replica->stop(causes_);
      now.limit(0, causes_);
      is_halted_ = false;
      return;
    }
    const bool is_starting = is_halted_ && !lacks && component_.may_start();
    const auto startup = [&] {
      const double takes =
          component_.world().draw_duration(component_.name(), spec.startup(), component_.draws());
      return spec.has_restart_backoff() && !component_.has(v1::STATE_RESTARTED)
                 ? until_next_start(takes)
                 : takes;
    };
    if (startup_.rings(component_, is_starting, startup)) is_halted_ = false;
    if (!is_halted_) return;
    now.limit(0, causes_);
    now.status = {.servers = traffic::kUnlimited, .errors = 1};
    now.doing = is_starting ? "starting" : "halted";
  }

  bool is_busy() const override { return is_halted_; }

 private:
  // It has tried to start after each wait, and failed while it lacked something. Seconds until the
  // end of the next attempt.
  double until_next_start(double startup) const {
    const v1::RestartBackoff& backoff = component_.spec().restart_backoff();
    double left = halted_at_ - component_.now();
    for (int earlier = 0;; ++earlier) {
      const double wait = wait_before_restart(backoff, earlier);
      if (wait_before_restart(backoff, earlier + 1) <= wait)
        return wait + startup + std::fmod(left, wait + startup);
      left += wait + startup;
      if (left > 0) return left;
    }
  }

  // A bad version that reaches who needs it one after the other halts those that it has reached.
  void halt_some() {
    double met = 1;
    Causes why;
    for (const auto& need : component_.needs()) {
      if (!need->is_vital() || need->to().spec().called() || need->works() >= met) continue;
      met = need->works();
      why = Causes(need->to().name());
    }
    const auto& replicas = component_.replicas();
    const auto hit = static_cast<std::size_t>(
        std::floor((1 - met) * static_cast<double>(replicas.size()) + kRounding));
    patience_of_.resize(replicas.size());
    for (std::size_t number = 0; number < replicas.size(); ++number) {
      Replica& replica = *replicas[number];
      const bool is_hit = number < hit;
      if (patience_of_[number].rings(component_, is_hit && replica.is_on(),
                                     [&] { return component_.spec().halts_after(); })) {
        replica.stop(why);
      }
      replica.set_lacking(is_hit);
    }
  }

  bool has_halted_ = false;
  bool is_halted_ = false;
  double halted_at_ = 0;
  std::vector<HoldTimer> patience_of_;  // of each replica
  Causes causes_;
  HoldTimer patience_;
  HoldTimer startup_;
};

}  // namespace

const MakeFeature make_impairments = make_feature<Impairments>;
const MakeFeature make_dependencies = make_feature<Dependencies>;
const MakeFeature make_halt = make_feature<Halt>;

}  // namespace chokepoint::sim
