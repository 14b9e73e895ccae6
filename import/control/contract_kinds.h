#pragma once
// What a contract is for, by its name, its functions and its values.

#include <string>
#include <vector>

#include "import/control/discovery.h"
#include "import/control/graph.h"

namespace chokepoint::import::control {

// `role` is added to its name.
Label label_of(const Contract& contract, const std::string& role = {});

// Discovery files state no balances, so this is a guess.
bool seems_to_hold_funds(const Contract& contract);

// Whether it administers, verifies or reports for other contracts.
bool is_auxiliary(const Contract& contract);

// Whether only its owner makes it call or upgrade other contracts, as with a ProxyAdmin.
bool obeys_owner(const Contract& contract);

// Seconds between a proposal and its execution; 0 if it queues no proposals.
double queue_delay(const Contract& contract);

// Whether a module can make its Safe only pause, cancel, block or remove something.
bool is_limited_module(const Contract& module);

// Those whom a Zodiac Roles module lets pause the target.
std::vector<Account> pausers_through(const Contract& module, const Account& target);

}  // namespace chokepoint::import::control
