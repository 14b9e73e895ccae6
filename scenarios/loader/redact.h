#pragma once
// Keeps the secrets of an input file out of the errors about it.

#include <string_view>

#include "base/result.h"
#include "scenarios/loader/source.h"

namespace chokepoint {

// Whether a top-level key shows that the text is a scenario, deployment, sweep, fault or
// configuration. It need not be valid.
bool is_chokepoint_yaml(std::string_view text);

// Masks credentials in the error at this position. Of a file of another program, such as a
// Terraform state that was named by mistake, the error shows no line and no value.
Error redacted(Error error, const Position& at);

}  // namespace chokepoint
