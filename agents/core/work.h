#pragma once
// What workers do with one fault, step by step. Each step may be the last: the core can kill a
// worker at any time, and another one reverts. Thread rule: one thread in each process.

#include <string>
#include <vector>

#include "agents/core/setup.h"
#include "agents/faults/driver.h"
#include "agents/system/message_socket.h"
#include "chokepoint/v1/agent_link.pb.h"

namespace chokepoint::agents {

// A fault that could be made now, and nothing has changed yet.
struct Draft {
  v1::JournalEntry entry;
  std::vector<std::string> plan;  // what would be done, line by line
  double bytes = 0;               // as in Prepared
};
// Errors: denied when the configuration does not allow it; not_found; conflict with the state of
// the target.
Result<Draft> draft(const v1::AgentConfig& config, const v1::PrimitiveFault& fault, Driver& driver,
                    const std::string& id);

// Writes the entry to the journal, and only then changes the host. On error revert: the change may
// be there in part.
Status make(const Journal& journal, const v1::JournalEntry& entry, Driver& driver, double lease);

// Errors: unavailable when the fault has no effect.
Status verify(const v1::JournalEntry& entry);

// Reverts, verifies, and removes the entry from the journal. The outcome is done, not reverted, or
// pending while a command may act late. The hint of a done one says what people should know.
v1::OrderOutcome revert(const Journal& journal, const v1::JournalEntry& entry);

// What is active, as verified now.
std::vector<v1::StandingFault> look_at_all(const Journal& journal);

// Words of the core to the worker that makes a fault.
inline constexpr char kGo = 'g';        // change the host
inline constexpr char kRenew = 'r';     // keep the fault alive for another lease
inline constexpr char kVerified = 'v';  // take its further steps
inline constexpr char kFinish = 'f';    // report the final count, and exit

// The life of that worker. It reports an outcome when it has prepared the fault, when it has made
// it, and when the fault ends early. In between it reports its count, in outcomes without a code.
void hold(const Setup& setup, const v1::PrimitiveFault& requested, const std::string& id,
          MessageSocket& core);

}  // namespace chokepoint::agents
