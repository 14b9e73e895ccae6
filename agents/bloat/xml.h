#pragma once
// Room for more elements in an XML file. All other bytes stay.

#include <string>

#include "agents/bloat/room.h"

namespace chokepoint::agents {

// At the end of the root element, or of the first element at the path `under` below it.
Result<Room> xml_room(const std::string& original, const v1::FileTarget& file);

}  // namespace chokepoint::agents
