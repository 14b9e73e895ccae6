# Warnings for our own code; generated and third-party code is compiled as it is.
add_library(chokepoint_warnings INTERFACE)
add_library(chokepoint::warnings ALIAS chokepoint_warnings)
target_compile_options(chokepoint_warnings INTERFACE
  -Wall -Wextra -Wconversion -Wno-sign-conversion -Wshadow $<$<BOOL:${CHOKEPOINT_WERROR}>:-Werror>
  -Wno-deprecated-declarations)  # of what the standard library itself uses in std::stable_sort
# With these, GCC also warns of parameters named like members, and of defaults in designated initializers.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(chokepoint_warnings INTERFACE -Wno-shadow -Wno-missing-field-initializers)
  # It takes each lookup with a temporary key for a reference into that key.
  target_compile_options(chokepoint_warnings INTERFACE -Wno-dangling-reference)
  # Types of one source file as members of a private class or a coroutine frame.
  target_compile_options(chokepoint_warnings INTERFACE -Wno-subobject-linkage)
endif()

if(CHOKEPOINT_SANITIZE)
  add_compile_options(-fsanitize=${CHOKEPOINT_SANITIZE} -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${CHOKEPOINT_SANITIZE})
endif()
