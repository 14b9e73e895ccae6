#pragma once
// The facts in a topology, which `chokepoint init` writes from what agents see.
//
// A connection shows that a call exists, and the probes show which journeys make it. Whether a
// program can do without a server that it calls in the background is a question.

#include "base/result.h"
#include "import/facts.h"
#include "import/files/records.h"

namespace chokepoint::import::staging {

bool is_topology(const Json& document);

// Errors: invalid_input.
Result<Facts> topology_facts(const Record& record);

}  // namespace chokepoint::import::staging
