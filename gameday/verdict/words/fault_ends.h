#pragma once
// How the faults of a game day have ended, from the last event about each.

#include "chokepoint/v1/record.pb.h"
#include "gameday/plan/phrases.h"

namespace chokepoint::controller::words {

// Where a fault may still be active, why, and what to do. Empty unless the record is not reverted.
Items active_fault_alarm(const v1::RunRecord& record);

// Which faults are verified as reverted, and which cannot be.
Items ended_faults(const v1::RunRecord& record);

}  // namespace chokepoint::controller::words
