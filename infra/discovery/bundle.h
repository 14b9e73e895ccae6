#pragma once
// The file that `chokepoint init --host` writes for `chokepoint-agent enrol`.

#include <string>
#include <string_view>

#include "chokepoint/v1/bundle.pb.h"
#include "scenarios/loader/load.h"

namespace chokepoint::discovery {

std::string bundle_text(const v1::Bundle& bundle);

// Fills the empty `bundle`. The errors have their place, but never show the private key.
Errors load_bundle(std::string_view text, const std::string& name, v1::Bundle& bundle);

}  // namespace chokepoint::discovery
