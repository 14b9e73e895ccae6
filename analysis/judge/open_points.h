#pragma once
// What a design assumes, and what it leaves to defaults.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/cause.pb.h"
#include "chokepoint/v1/scenario.pb.h"
#include "scenarios/model/defaults.h"

namespace chokepoint::sim {

v1::Doubt make_doubt(v1::Unknown unknown, v1::Topic topic, const std::vector<std::string>& about,
                     double amount = 0);

// About the value of a field of a component, or of a need (caller/callee).
v1::Doubt range_doubt(const std::string& subject, std::string_view field);

// The value at its `path` decides.
bool is_about_range(const v1::Doubt& doubt);

bool is_same_doubt(const v1::Doubt& a, const v1::Doubt& b);

// The assumptions that, if wrong, can make the real system `worse` or `better` than the design.
std::vector<v1::Doubt> assumed_points(const v1::Scenario& design, v1::IfWrong direction);

// Whether it is about the capacity of needs (caller/callee): how many requests can wait for them.
bool is_about_waiting(const v1::Scenario& design, const v1::Doubt& point);

// Whether a need says with `within` how late the queue's messages may be.
bool states_message_delay(const v1::Scenario& design, const std::string& queue);
// Among the required needs; seconds.
std::optional<double> shortest_within(const v1::Scenario& design, const std::string& queue,
                                      bool counts_optional = false);

// The user runs the component on machines, and it serves requests.
bool is_hosted(const v1::Component& spec);

}  // namespace chokepoint::sim
