#pragma once
// One fault of the scenario: begins when it is due or its condition is true, puts what it hits into
// its state, and ends.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "chokepoint/v1/fault.pb.h"
#include "sim/actors/progress.h"
#include "sim/world/watch.h"

namespace chokepoint::sim {

// It is done when it has ended since it last began.
class Fault : public Progress {
 public:
  Fault(World& world, const std::string& name, const v1::Fault& spec);

  // `is_at_random`: it begins again and again, also if it only says how often.
  void start(bool is_at_random);
  // It does not begin at its `at` after all.
  void cancel() { is_cancelled_ = true; }
  // It is there and will end by itself, or a sampler has planned another occurrence.
  bool will_end() const {
    return is_pending_ || (has_started() && !is_done() && (spec_.has_for_() || spec_.has_until()));
  }

 private:
  struct Hit {
    Entity* target;
    double share;  // of it
  };

  void live(bool is_random);
  void follow_condition();
  void follow_sampler();
  void happen_by_chance();
  void happen(std::optional<double> length);
  void strike(double left);
  std::vector<Hit> targets();
  bool is_within_places(const Entity& part) const;
  std::size_t sample_observed(std::vector<Entity*>& parts, std::size_t count,
                              std::vector<Hit>& hits);
  void wait_for_end(double ends);
  void note(const char* what, const Causes& causes);

  const v1::Fault& spec_;
  Stream draws_;  // of what strikes, when and where
  std::unique_ptr<Watch> when_;
  std::unique_ptr<Watch> until_;
  std::vector<Hit> hits_;
  unsigned occurrences_ = 0;
  unsigned number_ = 0;  // of the sampled occurrence
  bool is_pending_ = false;
  bool is_cancelled_ = false;
};

}  // namespace chokepoint::sim
