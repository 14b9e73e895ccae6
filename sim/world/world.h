#pragma once
// The simulated world of one run: entities, and the effects on them. One date is one transaction:
// anybody may apply and revert effects, and the consequences are computed once, when all who act at
// that date have acted. So nobody ever sees half a fault.

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "sim/platform/kernel.h"
#include "sim/random/stream.h"
#include "sim/record/recorder.h"
#include "sim/world/entity.h"
#include "sim/world/sampler.h"

namespace chokepoint::sim {

class World {
 public:
  World(const v1::Scenario& scenario, const Streams& streams, Sampler* sampler = nullptr);

  const v1::Scenario& scenario;
  const Streams streams;
  Sampler* const sampler;  // may be null
  Kernel kernel;
  Recorder recorder;
  std::uint64_t incidents = 0;    // occurrences of faults without `when`, so far
  std::uint64_t recurrences = 0;  // those of them that were not the first of their fault

  std::function<void(const v1::Step&)> reconfigure = {};  // does what its `set` says
  // Since the start, at a component. Those of its readers count for one that is not called.
  std::function<double(const std::string&)> count_requests = {};

  double now() const { return kernel.now(); }

  // The length of a fault, a repair or a start: from the sampler, or else from the stream.
  double draw_duration(const std::string& subject, const v1::DrawnDuration& law, Stream& stream) {
    return sampler != nullptr ? sampler->duration(subject, law) : stream.duration(law);
  }

  // The entity of this name; asserts that there is one, as the loader has checked.
  Entity& entity(const std::string& name) const;

  // Whether a fault or a step of a runbook names it.
  bool is_target(const std::string& name) const { return targets_.contains(name); }
  // Whether a step changes a setting of this component, or of one of its needs.
  bool is_reconfigured(const std::string& name) const { return reconfigured_.contains(name); }
  // Whether any runbook drains a place.
  bool has_drains() const { return has_drains_; }

  // The targets of a fault at one of its occurrences, with a drawn zone or machine for `any`.
  std::vector<std::string> targets_of(const std::string& fault, unsigned occurrence) const;

  // The only ways to change the world.
  void apply(Entity& to, Effect effect);
  void revert(const std::string& by);  // everything that a fault or a step has applied
  // Ends all that is wrong with it and its parts, or one state, which people may have caused.
  // Destroyed data counts only when it is that state.
  void repair(Entity& entity, v1::State state = v1::STATE_UNSPECIFIED);
  bool had_gray_effect() const { return had_gray_effect_; }
  // Whether anything is left of what somebody has applied.
  bool has_effects(const std::string& by) const;

  // Called before entities are updated at a date, and after they were, if that changed any.
  void before_updates(std::function<void()> action) { before_.push_back(std::move(action)); }
  void after_updates(std::function<void()> action) { after_.push_back(std::move(action)); }

  // Computes the consequences of what was changed since the last time. False if nothing was.
  bool settle();

  // Counts the changes of entities, so that what follows from them is computed only after one.
  std::uint64_t changes() const { return changes_; }
  // For a change that needs no update of any entity.
  void count_change() { ++changes_; }

  // For entities alone.
  std::uint32_t add(Entity& entity);
  void touch(Entity& entity);
  void touch_all();
  void touch_at(Entity& entity, double time);
  void publish_later(Entity& entity);

 private:
  void touch_with_observers(Entity& entity);
  void drop(Entity& entity, const std::function<bool(const Effect&)>& is_dropped);

  std::unordered_set<std::string> targets_;
  std::set<std::string> reconfigured_;
  bool has_drains_ = false;
  bool had_gray_effect_ = false;
  std::uint64_t changes_ = 0;
  std::unordered_map<std::string, Entity*> by_name_;
  std::vector<Entity*> entities_;                        // by age
  std::vector<std::uint32_t> queue_;                     // a heap: the oldest first
  std::vector<std::uint32_t> changed_;                   // to be published
  std::map<std::string, std::vector<Entity*>> applied_;  // where each has applied effects
  std::vector<std::function<void()>> before_;
  std::vector<std::function<void()>> after_;
};

}  // namespace chokepoint::sim
