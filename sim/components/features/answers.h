#pragma once
// Which share of the calls to a component is answered in time now. Health checks, halts, standbys,
// starts, renewals, caches and queues all ask here. The answer combines faults, network paths and
// the waits and refusals that the traffic has measured, so it is known also where no requests come.

#include "sim/components/call_outcomes.h"
#include "sim/components/component.h"
#include "sim/components/response_times.h"

namespace chokepoint::sim {

// Who gets a smaller share of answers treats the other side as failed.
inline constexpr double kHealthyShare = .5;

enum class Queues { ignored, measured };

// Of one attempt at a need from these racks, without a timeout.
ResponseTimes response_times(const Need& need, const std::vector<const Rack*>& from, Queues queues);
// Of all attempts, with their timeouts. The call of an optional need always ends.
ResponseTimes response_times_with_retries(const Need& need, const std::vector<const Rack*>& from);
// Share of the owner's calls for a need that succeed, with its timeout and retries.
double answered_share(const Need& need, Queues queues = Queues::measured);
// The least of the needs that every request calls.
double answered_share_of_needs(const Component& component, Queues queues = Queues::measured);
// Share of the calls from outside that take at most `timeout` seconds longer than usual.
double answered_share(const Component& component, double timeout, std::string_view capability = "");
// Share of the calls for a capability from these racks that take at most `timeout` seconds.
double answered_share(const Component& component, const std::vector<const Rack*>& from,
                      double timeout, const std::string& capability);
// The same for the own work of a replica that serves.
double answered_share(const Component& component, const Replica& replica,
                      const std::vector<const Rack*>& from, double timeout,
                      const std::string& capability);

// Of calls without a timeout of their own, with lost packets and the waits for a standby.
// Without a capability, it leaves out the needs that are only for some.
CallOutcomes call_outcomes(const Component& component, const std::vector<const Rack*>& from,
                           const std::string& capability, Queues queues);
// Of one attempt.
CallOutcomes call_outcomes(const Need& need, const std::string& capability, Queues queues);

// Seconds that one request keeps a worker busy.
double work_of(const Component& component);

// Calls to it take long, or get no answer.
bool keeps_callers_waiting(const Component& component);

// What is slow or fails in its needs, and in all that they wait for. Behind an optional call, only
// what keeps callers waiting counts.
Causes troubles_of_needs(const Component& component);

// Whether gray faults are all that is wrong with it and with what it calls. A wait of more than
// `timeout` seconds is not gray, whatever has caused it.
bool has_only_gray_troubles(const Component& component, double timeout);

// From now on, the observer is updated when the answers of `asked` may change. With a `timeout`
// above zero, the traffic measures its queues. Call it before the first fault.
void observe_answers(Entity& observer, Component& asked, double timeout);
// The same for all needs of the component that it calls.
void observe_answers(Component& component, Queues queues);

}  // namespace chokepoint::sim
