#pragma once
// The files of the pages that programs write and serve. pages/build.mjs makes them.

#include <string_view>

#include "base/result.h"

namespace chokepoint {

// report.html, or .html, .js and .css of studio and live. Text in HTML files has placeholders such
// as {{TITLE}}. Error: this program was built without Node.js (Code::not_found).
Result<std::string_view> page_file(std::string_view name);

}  // namespace chokepoint
