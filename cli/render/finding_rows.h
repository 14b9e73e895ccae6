#pragma once
// The numbers of findings, and the table of those about single replicas.

#include <span>
#include <string>

#include "analysis/review/listing.h"
#include "cli/render/paint.h"

namespace chokepoint::cli {

// "2. ", or nothing for a finding without a number.
std::string number_label(const sim::FindingList& numbered, const v1::Finding& finding);

// One line each. A location that does not fit loses its first folders.
std::string single_replica_rows(std::span<const v1::Finding* const> findings,
                                const sim::FindingList& numbered, Colour colour);

}  // namespace chokepoint::cli
