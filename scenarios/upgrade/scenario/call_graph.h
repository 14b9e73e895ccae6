#pragma once
// Which requests reach which component. Version 0.1 derived this from the needs of capabilities;
// today `only_for` says it.

#include <map>
#include <set>
#include <string>

#include "scenarios/upgrade/scenario/design.h"

namespace chokepoint::upgrade {

class CallGraph {
 public:
  explicit CallGraph(const Design& design);

  // The component at which requests arrive; empty if there is none.
  std::string entry(const Tree& capability) const;
  // The capabilities for which the call is made; empty when it is made for all.
  std::set<std::string> only_for(const std::string& caller, const std::string& callee) const;
  // Whether every request for the capability fails without an answer of `target`.
  bool always_calls(const Tree& capability, const std::string& target) const;
  bool is_called(const std::string& name) const { return called_.contains(name); }

 private:
  const Design& design_;
  std::map<std::string, std::set<std::string>> capabilities_;  // that can reach each component
  std::set<std::string> called_;
};

}  // namespace chokepoint::upgrade
