#pragma once
// The errors of libyaml in our words, with a next step.

#include <optional>
#include <string_view>

#include "scenarios/yaml/events.h"
#include "scenarios/yaml/tree.h"

namespace chokepoint::yaml {

// The message quotes nothing of the text, which may hold secrets.
Mistake mistake_of(std::string_view text, const SyntaxError& error);

// A no-break space in the indentation, or after a key or a dash, can be valid YAML: it turns the
// line into one scalar. Files that no schema checks would lose that line without an error.
std::optional<Mistake> no_break_space_in(std::string_view text, const Value& scalar);

// The first ASCII control character that YAML forbids.
std::optional<Mistake> control_character_in(std::string_view text);

}  // namespace chokepoint::yaml
