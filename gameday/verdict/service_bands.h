#pragma once
// What a prediction says about errors and response times, in the terms in which probes see them.

#include <optional>
#include <string>

#include "gameday/verdict/prediction.h"

namespace chokepoint::controller {

inline constexpr const char* kLostTime = "lost_time";

// The time about which a game day speaks. Once users are back, the rest of the scenario is up.
double known_until_s(const Prediction& prediction, const v1::RunRecord& observed);

// The lost time (share of failed requests, integrated over time) up to `until_s`, since a game day
// ends before its scenario does. Absent when no simulated user uses the capability.
std::optional<v1::Band> lost_time_band(const Prediction& prediction, const std::string& capability,
                                       double until_s);

// The mean added delay over a fault period of this length. Absent without predicted answers.
std::optional<v1::Band> added_delay_band(const Prediction& prediction,
                                         const std::string& capability, double period_s);

// How late (is_late) any predicting run answers.
struct PredictedLatency {
  double usual_s = 0;
  double fastest_s = 0;  // of the late medians; the usual response time if there is none
  double slowest_s = 0;
};
std::optional<PredictedLatency> predicted_latency(const Prediction& prediction,
                                                  const std::string& capability);

}  // namespace chokepoint::controller
