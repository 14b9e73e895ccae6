#pragma once
// The harm to data that the checks of a game day show: duplicated writes and broken invariants.

#include <string>
#include <vector>

#include "chokepoint/v1/ledger.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::sim {

// Sets only the lines that the game day has checked.
void add_wrong_data(const v1::GameDayOrigin& day, v1::Ledger& ledger);

// Each makes the system fail: "the invariant 'ledger' is broken (exit code 1: ...)".
std::vector<std::string> wrong_data_in(const v1::GameDayOrigin& day);

bool has_broken_invariant(const v1::GameDayOrigin& day);

}  // namespace chokepoint::sim
