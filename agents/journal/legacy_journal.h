#pragma once
// The journal of version 0.1: one file to which records are appended. It stays in that format, so
// that the agent of 0.1 can revert the faults that this one cannot.

#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/journal.pb.h"

namespace chokepoint::agents {

// The active faults in the open `folder`. An entry has no undo when this version cannot revert it.
// A damaged or unreadable journal adds such an entry.
std::vector<v1::JournalEntry> read_legacy_journal(int folder);

// Records that the fault was reverted, if the journal lists it as active.
Status close_legacy_fault(int folder, const std::string& id);

}  // namespace chokepoint::agents
