#pragma once
// Something that a fault can hit and a condition can ask about: a place, a rack, a component, one
// of its replicas, its standby, a need, users, a team. Its state follows from the effects on it and
// from what it observes, so that nobody has to undo anything.

#include <cstdint>
#include <string>
#include <vector>

#include "chokepoint/v1/state.pb.h"
#include "sim/world/causes.h"

namespace chokepoint::sim {

class World;

// Lasts until whoever applied it reverts it.
struct Effect {
  std::string by;  // a fault, a cooling plant, a step of a runbook
  v1::State state = {};
  double amount = 1;                 // a share, seconds, a factor, money: as the state needs it
  double factor = 1;                 // for slow: times as long
  double spreads_over = 0;           // for a bad version: until each new one is bad, seconds
  std::string cause = {};            // what led to it, for people; empty: `by`
  std::string towards = {};          // only towards this; empty: everybody
  std::vector<std::string> in = {};  // where new replicas go
  bool is_gray = false;              // only deep health checks see it
  bool is_frozen = false;            // for cut off: the process stands still
  double packet_loss = 0;            // for slow: a share
  std::uint32_t error_status = 0;    // for failing; 0: the usual one
  bool loses_answers = false;        // for failing: the calls are executed first
  double since = 0;                  // filled in by World::apply
  const std::string& why() const { return cause.empty() ? by : cause; }
};

class Entity {
 public:
  // What hits one of `part_of` hits this too.
  Entity(World& world, std::string name, std::vector<Entity*> part_of = {});
  virtual ~Entity() = default;
  Entity(const Entity&) = delete;
  Entity& operator=(const Entity&) = delete;

  const std::string& name() const { return name_; }
  const std::vector<Effect>& effects() const { return effects_; }  // on this alone

  // The oldest effect of this kind on it, or on what it is a part of; null if there is none.
  const Effect* find(v1::State state) const;
  const Effect* newest(v1::State state) const;
  bool has(v1::State state) const { return find(state) != nullptr; }
  // Share of it that effects of this kind leave alone.
  double spared(v1::State state) const;
  // The same without gray effects.
  double visibly_spared(v1::State state) const;
  // Whether there is one on this alone.
  bool has_own(v1::State state) const;
  // What led to the effects of this kind.
  Causes causes_of(v1::State state) const;
  // Calls `visit` for each effect of this kind on the entity itself.
  template <class Visit>
  void for_each_own(v1::State state, Visit visit) const {
    for (const Effect& effect : effects_) {
      if (effect.state == state) visit(effect);
    }
  }
  // The same, with the effects on what it is a part of.
  template <class Visit>
  void for_each(v1::State state, Visit visit) const {
    for_each_own(state, visit);
    for (const Entity* whole : part_of_) whole->for_each(state, visit);
  }

  // update() is called whenever the other one changes, or what that is a part of. It must be older.
  void observe(Entity& other);
  std::size_t observer_count() const { return observers_.size(); }

  // What a fault that puts a share of it into this state picks from: replicas, members, racks. Of
  // software: the parts of all that run it. Empty: it is hit as a whole, with the share as the
  // amount.
  virtual std::vector<Entity*> parts(v1::State state) const;

  // Whether it is in this state, for conditions. `amount`: at least this share of it, 0: any; for
  // `behind`, at least so many seconds.
  virtual bool is(v1::State state, double amount) const;

  // Whoever observes this must look again, and publish() is due.
  void changed();
  // The same for a change that nothing publishes.
  void touch_observers();
  // update() is called at that time, at the latest.
  void update_at(double time);
  double now() const;

 protected:
  friend class World;
  // Computes its state anew. Safe to call more often than needed: then nothing changes.
  virtual void update() { changed(); }
  // Tells traffic, SimGrid or the record what has changed; once for each date.
  virtual void publish() {}

  World& world_;

 private:
  std::string name_;
  std::vector<Entity*> part_of_;
  std::vector<Entity*> parts_;  // those that are part of this
  std::vector<Effect> effects_;
  std::vector<Entity*> observers_;
  std::uint32_t number_ = 0;   // by age
  std::vector<double> wakes_;  // when update_at will come
  bool is_queued_ = false;
  bool has_changed_ = false;
};

}  // namespace chokepoint::sim
