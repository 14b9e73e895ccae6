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
  # Clang would refuse the precompiled headers, only because they were compiled with another level.
  set(any_level "$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-validate-pch>")
  if(CHOKEPOINT_QUICK)
    if("${ARGN}" MATCHES "BUSY|HOT")
      target_compile_options(${target} PRIVATE $<IF:$<STREQUAL:${ARGN},HOT>,-O2,-O1> -fno-omit-frame-pointer)  # for perf
      target_compile_options(${target} PRIVATE "${any_level}")
    elseif("${ARGN}" STREQUAL "LIGHT")
      # Larger units repeat fewer headers. Unoptimized, they still take no longer than those of the simulator.
      set_target_properties(${target} PROPERTIES UNITY_BUILD_BATCH_SIZE 48)
    endif()
  elseif("${ARGN}" MATCHES "LIGHT|HOT")
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:$<IF:$<STREQUAL:${ARGN},HOT>,-O3,-Os>>)
    if("${ARGN}" STREQUAL "LIGHT")
      target_compile_options(${target} PRIVATE "${any_level}")
    endif()
  endif()
  if(CHOKEPOINT_PRECOMPILED_HEADERS)
    target_precompile_headers(${target} REUSE_FROM chokepoint_headers)
  endif()
endfunction()

# precompiled_headers(TARGET HEADER LIBRARY...): a target that compiles the header for others to reuse.
function(precompiled_headers target header)
  add_library(${target} STATIC ${PROJECT_SOURCE_DIR}/scenarios/headers.cpp)
  target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(${target} PRIVATE chokepoint::schema chokepoint::warnings ${ARGN})
  target_precompile_headers(${target} PRIVATE <${header}>)
endfunction()
