#pragma once
// What the probes of a game day saw, read from its record. All times are scenario seconds.

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::controller {

// The game day ran to its planned end.
bool is_whole(const v1::RunRecord& record);

// Scenario seconds per real second; 1 for a simulated record.
double pace_of(const v1::RunRecord& record);

// Probe resolution by capability. A simulated record has all its capabilities, seen exactly.
using Resolutions = std::map<std::string, double>;
Resolutions resolutions_of(const v1::RunRecord& record);

std::optional<double> measure_of(const v1::RunRecord& record, const std::string& capability,
                                 std::string_view measure);

std::vector<v1::DownWindow> observed_down(const v1::RunRecord& record,
                                          const std::string& capability);

// One level for each sample in which a test ended; `response_s` is 0 if none succeeded.
std::vector<v1::ServiceLevel> observed_service(const v1::RunRecord& record,
                                               const std::string& capability);

// The time that the samples cover. Without a watch for the recovery, it can exceed the record's
// horizon.
double probed_s(const v1::RunRecord& record);

// The share of failed requests, integrated over time. Absent without any test.
std::optional<double> lost_time_of(const v1::RunRecord& record, const std::string& capability);

// The mean time between two tests while faults were active. Slow tests make it longer.
double seconds_per_test(const v1::RunRecord& record, const std::string& capability);

// How long all tests had been waiting when the game day ended; 0 if they were answered as usual.
double unanswered_at_end_s(const v1::RunRecord& record, const std::string& capability);

// The longest time around an outage in which no test ended with success; 0 without an outage. An
// outage ends when its first good test began, and that test may have waited.
double unanswered_around_outage_s(const v1::RunRecord& record, const std::string& capability);

// The share of its tests that a probe skipped during the faults, because it waited for an answer.
double skipped_test_share(const v1::RunRecord& record, const std::string& capability);

// The share of a probe's tests that failed before the first fault; 0 if they made an outage.
double healthy_failure_share(const v1::RunRecord& record, const std::string& capability);

}  // namespace chokepoint::controller
