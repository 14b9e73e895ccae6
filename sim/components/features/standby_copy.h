#pragma once
// The machine of a standby: where it runs, and whether it is ready.

#include <algorithm>
#include <iterator>
#include <string>
#include <vector>

#include "scenarios/model/standbys.h"
#include "sim/components/component.h"
#include "sim/components/features/disruptions.h"

namespace chokepoint::sim {

// The copy itself: "postgres/standby". It runs the same software as the component.
class StandbyCopy : public Part {
 public:
  StandbyCopy(Component& component, const v1::Standby& spec)
      : Part(component, standby_name(spec),
             component.others().software(component.spec().software())),
        spec_(spec) {
    for (const std::string& path : spec.in()) {
      for (Place* place : component.places().with_racks(path)) {
        for (Rack* rack : place->racks()) {
          observe(*rack);
          racks_.push_back(rack);
        }
      }
    }
  }

  bool is_ready() const { return is_ready_ && !is_broken_; }
  bool is_starting() const { return startup_.is_running(); }

  bool is_silent() const {
    return has(v1::STATE_CUT_OFF) || racks().empty() || !node_losses().empty();
  }

  // Those that are on and in reach.
  std::vector<const Rack*> racks() const {
    std::vector<const Rack*> on;
    std::ranges::copy_if(racks_, std::back_inserter(on), &Rack::is_in_reach);
    return on;
  }

  // The first of those, if there is one.
  const Rack* rack() const {
    const auto found = std::ranges::find_if(racks_, &Rack::is_in_reach);
    return found == racks_.end() ? racks_.front() : *found;
  }

  bool is(v1::State state, double amount) const override {
    if (state == v1::STATE_UP) return is_ready();
    if (state == v1::STATE_PROMOTED) return &component_.active() == this;
    return (state == v1::STATE_DOWN && !is_ready()) || Entity::is(state, amount);
  }

  // Share of its answers that its place turns into errors.
  double errors_of_place() const {
    double right = 0;
    const std::vector<const Rack*> on = racks();
    for (const Rack* rack : on) right = std::max(right, rack->spared(v1::STATE_FAILING));
    return on.empty() ? 0 : 1 - right;
  }

  // The faults that put it or its place into this state.
  Causes troubles(v1::State state) const {
    Causes causes = causes_of(state);
    for (const Rack* rack : racks()) causes.add(rack->place_with(state));
    return causes;
  }

  // Why it is not ready.
  Causes causes() const {
    Causes causes = causes_of(v1::STATE_DOWN);
    causes.add(node_losses());
    causes.add(causes_of(v1::STATE_CUT_OFF));
    if (is_broken_) causes.add(component_.causes_of(v1::STATE_BAD_VERSION));
    for (const Rack* rack : racks_) {
      causes.add(rack->place_with(v1::STATE_DOWN));
      causes.add(rack->place_with(v1::STATE_CUT_OFF));
    }
    return causes;
  }

  void look() {
    is_broken_ = has_bad_version();
    // A bad version ends what does not restart by itself.
    const bool is_ended = has(v1::STATE_DOWN) || !node_losses().empty() ||
                          (is_broken_ && !component_.spec().restarts());
    const bool is_up = !is_ended && !has(v1::STATE_CUT_OFF) && !racks().empty();
    if (!is_up) is_ready_ = false;
    was_off_ |= is_ended || std::ranges::none_of(racks_, &Rack::is_on);
    const bool may_start = !was_off_ || component_.spec().restarts() ||
                           component_.has(v1::STATE_RESTARTED) || component_.has(v1::STATE_REBUILT);
    const auto startup = [this] {
      return component_.draws().duration(component_.spec().startup());
    };
    if (startup_.rings(*this, is_up && !is_ready_ && may_start, startup)) is_ready_ = true;
    if (is_ready_) was_off_ = false;
    if (is_ready() != is_written_ready_) changed();
  }

 protected:
  void publish() override {
    is_written_ready_ = is_ready();
    world_.recorder.state("standby", name(), is_ready() ? "up" : "down", causes(), now());
  }

 private:
  Causes node_losses() const {
    const auto* scheduler = component_.feature<Disruptions>();
    return scheduler == nullptr ? Causes() : scheduler->standby_losses(spec_);
  }

  // A release of the component or of its software reaches the standby last. The standby of an
  // external service is another vendor's, so it shares only what its `software` says.
  bool has_bad_version() const {
    return (component_.spec().external() ? has(v1::STATE_BAD_VERSION)
                                         : component_.has(v1::STATE_BAD_VERSION)) &&
           std::ranges::all_of(component_.replicas(),
                               [](const auto& replica) { return replica->is_broken(); });
  }

  const v1::Standby& spec_;
  std::vector<const Rack*> racks_;
  bool is_ready_ = true;
  bool is_broken_ = false;        // by a bad version
  bool is_written_ready_ = true;  // in the record
  bool was_off_ = false;          // not only out of reach: it may have to wait for people
  HoldTimer startup_;
};

}  // namespace chokepoint::sim
