#pragma once
// A whole component that is slow, but answers in time. Breakers and health checks end the wait for
// one that hangs. They do not see this one, so its callers may run out of threads or memory.
// A brief slowdown asks another question: whether an overload feeds on itself once it has begun.

#include <set>
#include <string>

#include "analysis/design/failures/dependencies.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

inline constexpr double kBriefSlowdownFactor = 10;
inline constexpr double kBriefSlowdownLasts = 30;  // seconds

// Whether a brief slowdown overloads the component, and retries or lost replicas may keep it so.
bool may_stay_overloaded(const v1::Scenario& scenario, const Dependencies& dependencies,
                         const std::string& name);

// Seconds that it can add to each answer without missing a timeout or a health check.
double unnoticed_delay(const v1::Scenario& scenario, const std::string& name);

// The components for which that delay may do more harm than a hang.
std::set<std::string> risky_slowdowns(const v1::Scenario& scenario);

}  // namespace chokepoint::sim
