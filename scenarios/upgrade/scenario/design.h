#pragma once
// Converts one design of a 0.1 scenario: the base, or the base merged with a variant.

#include <string>

#include "scenarios/upgrade/tree.h"

namespace chokepoint::upgrade {

// As a `share`: any part at all.
inline constexpr const char* kAnyShare = "0.001%";

// The state of one conversion.
class Design {
 public:
  Design(const Tree& legacy, Notes& notes) : old(legacy), notes_(notes) {}

  const Tree& component(const std::string& name) const;
  // service, quorum, log, ...; empty for an unknown component.
  std::string kind(const std::string& name) const;
  // The fields below that kind.
  const Tree& settings(const std::string& name) const;

  // `wanted`, changed if the old design uses that name.
  std::string fresh_name(std::string wanted) const;
  // A member must not have the name of another component, which it would now stand for.
  std::string member_name(const std::string& owner, const std::string& member) const;
  // Each gate becomes a component. The last one keeps the name of the gated component.
  std::string gate_name(const std::string& owner, const std::string& gate) const;
  // The component that is down when `name` was: its first gate, or itself.
  std::string first_stage(const std::string& name) const;
  // Adds a component that works as far as its need of `target` is met, and sends it no requests.
  std::string add_observer(const std::string& wanted, const std::string& target, const Tree& need);

  void note(const std::string& path, const std::string& message);

  const Tree& old;              // normalized
  Tree added = Tree::object();  // new entries by section, which express what has no field today

 private:
  Notes& notes_;
};

// `falsified_by` stays as it is.
Tree convert_design(const Tree& legacy, Notes& notes);

// The mean of a fixed or random duration, in seconds.
double mean_duration(const Tree& tree, const std::string& key, double fallback);

}  // namespace chokepoint::upgrade
