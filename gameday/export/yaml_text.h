#pragma once
// Objects of other tools as the YAML that people write for them.

#include <nlohmann/json.hpp>
#include <string>

namespace chokepoint::controller {

using Object = nlohmann::ordered_json;

// One entry a line. Quotes each text that some version of YAML reads as something else, such as
// `on`. Ends with a line end. `object` is a mapping.
std::string yaml_text(const Object& object);

}  // namespace chokepoint::controller
