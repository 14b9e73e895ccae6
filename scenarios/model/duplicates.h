#pragma once
// Which components a design says must not execute a call twice.

#include <algorithm>
#include <string>

#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint {

// Most retried calls are reads, so only a statement counts: `idempotent: false`, or an
// `idempotency_key` in the retries of a call to it. A key that a caller sends with all its calls
// does not tell which of them write, so it counts only for vendors. The alternatives of a choice
// inherit the statement.
inline bool must_run_calls_once(const v1::Scenario& scenario, const std::string& name) {
  const v1::Component& spec = scenario.components().at(name);
  if (spec.has_idempotent()) return !spec.idempotent();
  return std::ranges::any_of(scenario.components(), [&](const auto& entry) {
    const auto& [caller, other] = entry;
    const auto mentions_key = [&](const v1::Need& need) {
      if (need.name() != name) return false;
      if (need.has_retries()) return need.retries().has_idempotency_key();
      return other.retries().has_idempotency_key() &&
             (spec.external() || !other.retries().idempotency_key());
    };
    return std::ranges::any_of(other.needs(), mentions_key) ||
           (std::ranges::contains(other.one_of(), name, &v1::Choice::name) &&
            must_run_calls_once(scenario, caller));
  });
}

}  // namespace chokepoint
