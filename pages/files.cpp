#include "pages/files.h"

#include <algorithm>
#include <iterator>

#include "base/assert.h"

namespace chokepoint {

#ifdef CHOKEPOINT_WITHOUT_PAGES

Result<std::string_view> page_file(std::string_view /*name*/) {
  return Error{.code = Code::not_found,
               .message = "this program was built without its pages",
               .hint = "install Node.js and npm, then build again: ./dev build release"};
}

#else

// Written by tools/cmake/Embed.cmake.
std::string_view report_html();
std::string_view studio_html();
std::string_view studio_js();
std::string_view studio_css();
std::string_view live_html();
std::string_view live_js();
std::string_view live_css();

Result<std::string_view> page_file(std::string_view name) {
  static constexpr struct {
    std::string_view name;
    std::string_view (*content)();
  } kFiles[] = {
      {"report.html", report_html}, {"studio.html", studio_html}, {"studio.js", studio_js},
      {"studio.css", studio_css},   {"live.html", live_html},     {"live.js", live_js},
      {"live.css", live_css},
  };
  const auto* found = std::ranges::find(kFiles, name, [](const auto& file) { return file.name; });
  CHOKEPOINT_ASSERT(found != std::end(kFiles), "callers name a file that there is");
  return found->content();
}

#endif

}  // namespace chokepoint
