#pragma once
// What the loss of a component means for the redundancy that the owner's files ask for. It follows
// from the calls alone, without a run.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/source_review.pb.h"

namespace chokepoint::sim {

enum class LossEffect : std::uint8_t {
  none,
  stops,         // redundant components need it
  blocks_start,  // their new replicas do
  cuts_off,      // users reach them only through it
  delays,        // it does their queued work
};

struct Stake {
  LossEffect effect = LossEffect::none;
  // The redundant components that it affects in this way, the nearest first.
  std::vector<std::string> redundant = {};
  // From the first of them to this component.
  std::vector<std::string> path = {};
  // The first call on the path that no file confirms; both are empty if there is none.
  std::string guessed_caller = {};
  std::string guessed_callee = {};
  // That call is confirmed, but the caller may answer without it.
  bool may_be_optional = false;
  // The owner's components that need it, and those that may; sorted.
  std::vector<std::string> needed_by = {};
  std::vector<std::string> maybe_needed_by = {};
  // A call or a common store links it to a redundant component.
  bool is_connected = false;
  // It works for no user's request.
  bool is_worker = false;

  bool is_guess() const { return !guessed_callee.empty(); }
};

// Keeps a reference to the design, and caches what it has looked up. Not thread-safe.
class Stakes {
 public:
  explicit Stakes(const v1::Scenario& design);

  // Sorted. Empty unless the design is judged by its files, and they ask for more than balancers
  // and gateways.
  const std::set<std::string>& redundant() const { return redundant_; }

  const Stake& of(const std::string& component) const;

  // The files ask for redundancy, and the loss of none of these components touches it.
  bool are_bystanders(const std::vector<std::string>& components) const;

 private:
  struct Way {
    int cost = 0;
    std::string next = {};  // towards the component that is lost
  };
  using Ways = std::map<std::string, Way>;  // by the component that depends on it

  Stake find(const std::string& component) const;
  Ways ways_to(const std::string& component) const;
  int cost_of_call(const std::string& caller, const std::string& callee) const;
  std::set<std::string> reached_by_users(const std::string& without) const;
  void add_stopped(const std::string& component, Stake& stake) const;
  void add_cut_off(const std::string& component, Stake& stake) const;
  void add_delayed(const std::string& component, Stake& stake) const;
  void note_guess(const std::string& caller, const std::string& callee, Stake& stake) const;

  const v1::Scenario& design_;
  std::set<std::string> redundant_;
  std::map<std::string, std::set<std::string>> callers_;
  std::set<std::string> routed_;
  mutable std::map<std::string, Stake> stakes_;
};

}  // namespace chokepoint::sim
