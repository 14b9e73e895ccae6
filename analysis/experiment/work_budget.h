#pragma once
// Bounds one step that follows the answer of a search, such as the trial of causes.

#include <cstdint>

namespace chokepoint::sim {

// Work is counted in events (RunOptions::on_work), and a remembered run counts like a new one. So
// each machine and each cache stops at the same run.
class WorkBudget {
 public:
  explicit WorkBudget(double work) : left_(work) {}

  // Ask before further work begins. A result is incomplete if it has met a refusal.
  bool allows_more() {
    if (left_ <= 0) ++refusals_;
    return left_ > 0;
  }
  void spend(double work) { left_ -= work; }
  std::uint64_t refusals() const { return refusals_; }

 private:
  double left_;
  std::uint64_t refusals_ = 0;
};

}  // namespace chokepoint::sim
