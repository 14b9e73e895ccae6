#pragma once
// The words for thefts and counts.

#include <string>
#include <vector>

#include "analysis/design/trust/counts.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// "2 compromises", "at most 9 compromises", "4 to 6 compromises".
std::string compromises_text(unsigned at_least, unsigned at_most);

// "2 compromises take 309 million USD, without notice".
std::string theft_outcome(const v1::Theft& theft, const std::string& currency);

// Why the attack works: from the compromised parts to the timelocks and limits.
std::vector<std::string> theft_causes(const v1::Scenario& scenario, const Attack& attack);

// The other sets that take the same funds; empty if there are none.
std::string other_ways_text(const v1::Finding& finding);

// What stops the releases of the vault, and how long they wait; empty if nothing does.
std::string freeze_text(const v1::VaultCount& count);

// The count of the vault; null if the report has none.
const v1::VaultCount* count_of(const v1::SearchReport& report, const std::string& vault);

inline constexpr const char* kSeparatePartiesNote =
    "Only the stated powers count, and each name or address is a separate party. A component of "
    "that "
    "name can say what stands behind it. 'min_compromises' says how many are enough.";

}  // namespace chokepoint::sim
