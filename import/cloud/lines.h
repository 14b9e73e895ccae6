#pragma once
// Finds the lines that decide the facts of a cloud component.

#include <string>
#include <string_view>

#include "import/cloud/topology.h"

namespace chokepoint::import::cloud {

// Appends those that are new, up to the most that a fact has.
void append_lines(Lines& lines, const Lines& more);

// The line at which it is defined; none if that is unknown.
Lines object_lines(const Resource& resource);
// Of the first attribute that has one of these fields.
Lines field_lines(const Resource& resource, std::string_view fields);
// Of the attributes that a condition of the catalog reads.
Lines condition_lines(const Resource& resource, std::string_view condition);
// The entry of a row of defaults for the format of the resource; empty for a state or plan.
std::string_view documented_defaults(const Resource& resource, const Json& by_format);
// Of an omitted setting, which is written NAME=DEFAULT or NAME.
Lines default_lines(const Resource& resource, std::string_view setting);

// Only the line at which a resource sets an attribute, as that of a reference: nothing to patch.
Lines reference_lines(const Lines& attribute);
// The same lines; the first has this meaning.
Lines meaning(Lines lines, std::string text);

// Gives lines to the places and the standby of a placed node, or says what leaves it without one.
void add_place_lines(const ResourceGraph& graph, Node& node);

}  // namespace chokepoint::import::cloud
