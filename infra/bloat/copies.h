#pragma once
// Room for copies of a list's own entries. A reader may drop or refuse an entry that it has seen,
// so each copy gets a number in its key, and in the names and IDs that differ among the entries.

#include <string_view>

#include "infra/bloat/largest_list.h"
#include "infra/bloat/room.h"

namespace chokepoint::bloat {

// Behind the last entry. All other bytes stay.
Room room_for_copies(std::string_view text, const Outline& outline, const FoundList& found);

}  // namespace chokepoint::bloat
