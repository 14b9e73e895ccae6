#pragma once
// Writes one value into a manifest, a values file, a kustomization or the template of a chart. All
// other bytes stay. A slot may lead into lists, braces and inline YAML.

#include <string>
#include <string_view>

#include "base/result.h"
#include "import/line.h"

namespace chokepoint::import {

// In the keys of a slot, an item of a list is its index, or this text and its `name`. A named item
// that is missing is added, as in {"replicas", "name=web", "count"}.
inline constexpr const char* kNamedItem = "name=";

// The keys {kNewPatch, API_VERSION, KIND, NAME, KEYS...} add a patch to a kustomization.
inline constexpr const char* kNewPatch = "<new patch>";

// `text` is the content of `slot.file`. Error (Code::invalid_input): the slot does not fit the
// text, as after an edit above it. So apply several slots of a file from its end to its beginning.
Result<std::string> with_yaml_value(std::string_view text, const Slot& slot,
                                    std::string_view value);

}  // namespace chokepoint::import
