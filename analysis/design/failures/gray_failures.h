#pragma once
// Gray failures: one replica, one zone or one alternative of `one_of` is slow or gives errors, and
// passes its health checks.

#include <string>
#include <vector>

#include "analysis/design/failures/failures.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

bool is_gray(const v1::Candidate& failure);
bool is_gray_zone(const v1::Candidate& failure);
bool is_gray_alternative(const v1::Candidate& failure);
bool is_gray_delay(const v1::Candidate& failure);

// The zone that has the same racks as the place; may be empty. Other places have no gray failures.
std::string equal_zone(const v1::Scenario& scenario, const std::string& place);

// What the target of a gray failure is to the requests.
enum class GrayRole {
  replica,  // one of several that share them
  primary,  // it serves all of them, or all writes
  leader,   // of a quorum
  standby,  // a synchronous one
  zone,
  alternative,  // a whole component, such as a vendor, that `one_of` can replace
};
GrayRole gray_role(const v1::Scenario& scenario, const v1::Candidate& failure);
// That of the first replica.
GrayRole gray_role(const v1::Component& spec);

// Those of the components or zones that `crashes` take down. What no check can replace has none,
// because its hang and its errors are tried anyway. Nor has the only zone.
Failures gray_twins(const v1::Scenario& scenario, const Failures& crashes);

// The components whose health checks it passes, sorted: those that choose an alternative, or else
// the owner of the target. Not for a zone.
std::vector<std::string> checkers_of(const v1::Scenario& scenario, const v1::Candidate& failure);

// How long an answer of the target may take before it is replaced, seconds.
double check_limit(const v1::Scenario& scenario, const v1::Candidate& failure);
// How much later a slow target answers: just below that limit.
double gray_delay(const v1::Scenario& scenario, const v1::Candidate& failure);

v1::Fault gray_fault(const v1::Scenario& scenario, const v1::Candidate& failure);

}  // namespace chokepoint::sim
