#pragma once
// Room for more elements in an XML file. All other bytes stay.

#include <cstddef>
#include <string>
#include <string_view>

#include "infra/bloat/room.h"

namespace chokepoint::bloat {

// At the end of the root element, or of the first element at the path `under` below it.
Result<Room> xml_room(const std::string& original, const v1::FileTarget& file);

// The position after the markup that begins at `at`. A document type ends at its internal subset,
// whose declarations count as further markup. npos if it does not end.
std::size_t end_of_markup(std::string_view text, std::size_t at);

}  // namespace chokepoint::bloat
