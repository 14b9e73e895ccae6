#pragma once
// libyaml refuses some texts that YAML 1.2 allows, and some invalid ones that stored scenarios may
// contain. A repair spells such a place in a way that libyaml reads with the same meaning.

#include <cstddef>
#include <optional>
#include <string_view>

#include "scenarios/yaml/events.h"

namespace chokepoint::yaml {

struct Repair {
  std::size_t offset = 0;
  Replacement replacement = {};
  bool is_valid_yaml = true;  // false if YAML 1.2 forbids the original text, except for \'
};

// Nothing if the text is really wrong.
std::optional<Repair> repair_of(std::string_view text, const SyntaxError& error);

// libyaml ends the name of an anchor or alias at a colon, and reads on without an error.
std::optional<Repair> repair_of(std::string_view text, const Event& event);

}  // namespace chokepoint::yaml
