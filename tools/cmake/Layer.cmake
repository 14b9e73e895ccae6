# chokepoint_layer(NAME [LIGHT|BUSY|HOT] PUBLIC ... PRIVATE ... [FOLDERS ...]): one static library chokepoint_NAME,
# alias chokepoint::NAME, from every .cpp in the folders given (default: this one and all below).
function(chokepoint_layer name)
  cmake_parse_arguments(ARG "" "" "PUBLIC;PRIVATE;FOLDERS" ${ARGN})
  if(NOT ARG_FOLDERS)
    set(ARG_FOLDERS .)
  endif()
  set(sources)
  foreach(folder IN LISTS ARG_FOLDERS)
    file(GLOB_RECURSE found CONFIGURE_DEPENDS ${folder}/*.cpp)
    list(APPEND sources ${found})
  endforeach()
  add_library(chokepoint_${name} STATIC ${sources})
  add_library(chokepoint::${name} ALIAS chokepoint_${name})
  target_include_directories(chokepoint_${name} PUBLIC ${PROJECT_SOURCE_DIR})
  target_link_libraries(chokepoint_${name}
    PUBLIC ${ARG_PUBLIC}
    PRIVATE ${ARG_PRIVATE} chokepoint::warnings)
  chokepoint_quick(chokepoint_${name} ${ARG_UNPARSED_ARGUMENTS})
endfunction()

# chokepoint_quick(TARGET [LIGHT|BUSY|HOT]): shortens the target's build. It reuses the precompiled headers, and is
# optimized by how much time programs spend in it. Other build types keep their own level.
#
#                                             CHOKEPOINT_QUICK   Release
#   LIGHT  reads files, plans and prints      -O0                -Os
#          all else                           -O0                -O2
#   BUSY   works in each run or search        -O1                -O2
#   HOT    works for each simulated request   -O2                -O3
function(chokepoint_quick target)
  set(level)
  if(CHOKEPOINT_QUICK)
    if("${ARGN}" STREQUAL LIGHT)
      # Larger units repeat fewer headers. Unoptimized, they still take no longer than those of the simulator.
      set_target_properties(${target} PROPERTIES UNITY_BUILD_BATCH_SIZE 48)
    elseif("${ARGN}" STREQUAL BUSY)
      set(level -O1 -fno-omit-frame-pointer)  # for perf
    elseif("${ARGN}" STREQUAL HOT)
      set(level -O2 -fno-omit-frame-pointer)
    endif()
  elseif(CMAKE_BUILD_TYPE STREQUAL Release)
    if("${ARGN}" STREQUAL LIGHT)
      set(level -Os)
    elseif("${ARGN}" STREQUAL HOT)
      set(level -O3)
    endif()
  endif()
  target_compile_options(${target} PRIVATE ${level})
  # GCC needs a precompiled header for each level. The few HOT units would not repay theirs.
  if(CHOKEPOINT_PRECOMPILED_HEADERS AND NOT "${ARGN}" STREQUAL HOT)
    string(REGEX MATCH "-O." suffix "${level}")
    set(headers chokepoint_headers${suffix})
    if(NOT TARGET ${headers})
      precompiled_headers(${headers} scenarios/headers.h fmt::fmt)
      target_compile_options(${headers} PRIVATE ${level})
    endif()
    target_link_libraries(${target} PRIVATE fmt::fmt)  # GCC refuses a precompiled header that had other macros
    target_precompile_headers(${target} REUSE_FROM ${headers})
  endif()
endfunction()

# precompiled_headers(TARGET HEADER LIBRARY...): a target that compiles the header for others to reuse.
function(precompiled_headers target header)
  add_library(${target} STATIC ${PROJECT_SOURCE_DIR}/scenarios/headers.cpp)
  target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(${target} PRIVATE chokepoint::schema chokepoint::warnings ${ARGN})
  target_precompile_headers(${target} PRIVATE <${header}>)
endfunction()
