#pragma once
// The patterns of the catalog, and the text operations around them.

#include <string>
#include <string_view>
#include <vector>

namespace chokepoint::import::cloud {

// Whether the whole text matches one of the alternatives in `a|b*`. `*` is any text.
bool matches(std::string_view pattern, std::string_view text);

// Lower-case letters and digits only, so that `multi_az` equals `MultiAZ`.
std::string field_name(std::string_view key);

bool is_digits(std::string_view text);

// A Terraform address without instance keys: module.a["x"].aws_eip.b[0] gives module.a.aws_eip.b.
std::string without_keys(std::string_view address);

// `module.db["a"].disk.d[0]` becomes `module.db.a.disk.d.0`.
std::string dotted_address(std::string_view address);

}  // namespace chokepoint::import::cloud
