#pragma once
// A probe that cannot see the harm of a fault can show that a system fails, but not that it holds.

#include <string>
#include <vector>

#include "chokepoint/v1/record.pb.h"
#include "gameday/verdict/terms.h"

namespace chokepoint::controller {

// What the probes may have missed, each with the flag that settles it.
std::vector<v1::OpenPoint> blind_spots(const Terms& terms, const v1::RunRecord& record);

// How much of an outage its probe may have missed, because it accepts old values up to an age. A
// run counts them from the first one. In scenario seconds.
double unnoticed_s(const v1::RunRecord& record, const std::string& capability);

// Whether the probe's writes pass the fault, and all of them were read back.
bool sees_duplicates_of(const v1::WriteCheck& check, const v1::FaultExtent& fault);

}  // namespace chokepoint::controller
