# The libraries of others. With CHOKEPOINT_STATIC_LIBRARIES, programs carry gRPC, protobuf and libyaml with them:
# they start in half the time, and the host of an agent needs few other packages. OpenSSL stays the distribution's,
# so that it goes on being mended. TSan can only leave out shared libraries (tsan.supp).
set(Protobuf_USE_STATIC_LIBS ${CHOKEPOINT_STATIC_LIBRARIES})
find_package(Protobuf 3.21 REQUIRED)
find_package(fmt 9 REQUIRED)
find_package(spdlog 1.10 REQUIRED)
find_package(CLI11 2.1 REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(SIMGRID REQUIRED IMPORTED_TARGET simgrid>=3.32)
pkg_check_modules(LIBYAML REQUIRED IMPORTED_TARGET yaml-0.1>=0.2.5)
include(CheckLinkerFlag)
check_linker_flag(CXX -static CHOKEPOINT_HAS_STATIC_LIBC)

foreach(name IN ITEMS yaml grpc reflection re2)
  add_library(chokepoint_${name} INTERFACE)
  add_library(chokepoint::${name} ALIAS chokepoint_${name})
endforeach()

target_compile_options(chokepoint_grpc INTERFACE -Wno-cpp)  # Abseil includes <ciso646>

# pkg_check_modules would ask pkg-config 20 times, and each answer about gRPC takes a second.
function(query_package package result)
  execute_process(COMMAND ${PKG_CONFIG_EXECUTABLE} ${ARGN} ${package} OUTPUT_VARIABLE answer RESULT_VARIABLE failed)
  if(failed)
    message(FATAL_ERROR "pkg-config does not find ${package}. docs/guides/install.md lists what a build needs.")
  endif()
  separate_arguments(answer UNIX_COMMAND "${answer}")
  set(${result} ${answer} PARENT_SCOPE)
endfunction()

# A compiler that has another Abseil beside it, as in a conda environment with Node.js, would fail only at the last link.
if(NOT CHOKEPOINT_ABSEIL_LINKS)
  query_package(absl_time abseil_flags --cflags)
  query_package(absl_time abseil_libraries --libs)
  try_compile(CHOKEPOINT_ABSEIL_LINKS
    SOURCE_FROM_CONTENT abseil.cpp "#include <absl/time/clock.h>\nint main() { absl::Now(); }"
    COMPILE_DEFINITIONS ${abseil_flags} LINK_LIBRARIES ${abseil_libraries} OUTPUT_VARIABLE abseil_output)
  if(NOT CHOKEPOINT_ABSEIL_LINKS)
    message(FATAL_ERROR "${CMAKE_CXX_COMPILER} cannot link gRPC's Abseil, probably because it finds the headers of another "
                        "version. Install the compiler in a folder of its own, as docs/guides/install.md shows.\n"
                        "${abseil_output}")
  endif()
endif()

if(NOT CHOKEPOINT_STATIC_LIBRARIES)
  target_link_libraries(chokepoint_yaml INTERFACE PkgConfig::LIBYAML)
  query_package(grpc++ grpc_includes --variable=includedir)
  query_package(grpc++ grpc_libraries --libs-only-L --libs-only-l)
  target_include_directories(chokepoint_grpc SYSTEM INTERFACE ${grpc_includes})
  target_link_libraries(chokepoint_grpc INTERFACE ${grpc_libraries})
  target_link_libraries(chokepoint_reflection INTERFACE grpc++_reflection chokepoint::grpc)
  pkg_check_modules(RE2 REQUIRED IMPORTED_TARGET re2)
  target_link_libraries(chokepoint_re2 INTERFACE PkgConfig::RE2)
  return()
endif()

function(link_static_libraries target)
  foreach(name IN LISTS ARGN)
    find_library(STATIC_${name} NAMES lib${name}.a REQUIRED)
    target_link_libraries(${target} INTERFACE ${STATIC_${name}})
  endforeach()
endfunction()

link_static_libraries(chokepoint_yaml yaml)

if(CHOKEPOINT_WITHOUT_XDS)
  add_library(chokepoint_without_xds OBJECT ${CMAKE_CURRENT_LIST_DIR}/without_xds.cpp)
  target_link_libraries(chokepoint_grpc INTERFACE $<TARGET_OBJECTS:chokepoint_without_xds>)
endif()
query_package(grpc++ grpc_libraries --static --libs-only-l)
list(TRANSFORM grpc_libraries REPLACE "^-l" "")
list(REMOVE_DUPLICATES grpc_libraries)
list(REMOVE_ITEM grpc_libraries ssl crypto z zstd dl rt m pthread atomic)  # these stay shared
link_static_libraries(chokepoint_grpc ${grpc_libraries})
target_link_libraries(chokepoint_grpc INTERFACE ssl crypto z dl rt m)
find_library(STATIC_reflection NAMES libgrpc++_reflection.a REQUIRED)
target_link_libraries(chokepoint_reflection INTERFACE ${STATIC_reflection} chokepoint::grpc)

# Newer versions of RE2 need parts of Abseil that gRPC's list lacks.
query_package(re2 re2_libraries --libs-only-l)
list(TRANSFORM re2_libraries REPLACE "^-l" "")
list(FILTER re2_libraries INCLUDE REGEX "^(re2$|absl_)")
link_static_libraries(chokepoint_re2 ${re2_libraries})
target_link_libraries(chokepoint_grpc INTERFACE chokepoint::re2)
