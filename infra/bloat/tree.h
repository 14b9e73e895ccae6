#pragma once
// Room for made-up entries in YAML and JSON: in the outermost mapping or list, or in the one at
// `under`.

#include "infra/bloat/room.h"
#include "scenarios/yaml/tree.h"

namespace chokepoint::bloat {

// Errors: as for room_in.
Result<Room> yaml_room(const std::string& original, const v1::FileTarget& file, bool is_nested);
Result<Room> json_room(const std::string& original, const v1::FileTarget& file, bool is_nested);

// The offset of the first key or dash of a block collection, behind its anchor and tag.
std::size_t first_entry_of(std::string_view text, const yaml::Value& collection);

}  // namespace chokepoint::bloat
