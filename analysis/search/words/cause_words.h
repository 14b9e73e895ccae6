#pragma once
// Causes and chains in words.

#include <string>
#include <vector>

#include "chokepoint/v1/cause.pb.h"
#include "chokepoint/v1/chain.pb.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

struct CauseClause {
  std::string text;
  v1::Cause first;  // of those that it words
};

// The facts of the structure among the causes. Components with the same flaw share a clause: "db-1
// and db-2 run only in zone-a".
std::vector<CauseClause> cause_clauses(const v1::Scenario& design,
                                       const std::vector<v1::Cause>& causes);

// From the capability down to the first component that the failure hits: "buy → web → (waits for)
// tips".
std::string chain_text(const v1::Chain& chain);

// Fills `cause` from `reasons`, or else from `chain_text`.
void word_reasons(v1::Finding& finding);

}  // namespace chokepoint::sim
