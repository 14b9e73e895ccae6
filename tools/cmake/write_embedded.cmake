# cmake -DINPUT=... -DOUTPUT=... -DFUNCTION=... -P write_embedded.cmake: writes a source file whose function
# std::string_view chokepoint::FUNCTION() returns the bytes of the input.
file(READ ${INPUT} hex HEX)
string(REGEX REPLACE "(..)" "\\\\x\\1" bytes "${hex}")
cmake_path(GET INPUT FILENAME name)
file(WRITE ${OUTPUT} "// Made from ${name}.
#include <string_view>

namespace chokepoint {

std::string_view ${FUNCTION}();

std::string_view ${FUNCTION}() {
  static constexpr char bytes[] = \"${bytes}\";
  return {bytes, sizeof bytes - 1};
}

}  // namespace chokepoint
")
