#pragma once
// Plays real outages against a design.

#include <cstdint>
#include <functional>
#include <vector>

#include "analysis/play/event.h"
#include "analysis/play/experiment/event_run.h"
#include "base/result.h"
#include "chokepoint/v1/outage.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

struct ReplayOptions {
  std::uint64_t seed = 1;
  Effort effort = {};
  std::vector<v1::RealOutage> outages = {};  // empty: the whole catalog
  bool in_my_region = false;                 // as if they had happened in the design's regions
  bool exact = false;                        // see RunOptions
  // Gets the judged run of each case, and whether it is the worst of its outage.
  std::function<void(const EventRun&, bool)> on_run = {};
};

// Its cases are the places that it may hit. Code::not_found: it spares the design.
Event real_outage(const v1::RealOutage& outage);

// The caller sets the report's variant. An error if a run dies.
Result<v1::OutageReport> replay_outages(const v1::Scenario& scenario, const ReplayOptions& options);

}  // namespace chokepoint::sim
