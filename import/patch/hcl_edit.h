#pragma once
// Writes one value into Terraform source, a variable file or a Terragrunt unit.

#include <string>
#include <string_view>

#include "base/result.h"
#include "import/line.h"

namespace chokepoint::import {

// `text` is the content of `slot.file`. Replaces the literal at the slot, or sets `slot.keys` in
// the block that begins there; with line 0, in the file itself. A quoted literal stays quoted. All
// other bytes stay, except the blanks that `tofu fmt` aligns. Errors: the slot does not fit the
// text.
Result<std::string> with_hcl_value(std::string_view text, const Slot& slot, std::string_view value);

}  // namespace chokepoint::import
