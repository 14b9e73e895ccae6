find_package(GTest REQUIRED)
include(ChokepointTest)

if(CHOKEPOINT_PRECOMPILED_HEADERS)
  precompiled_headers(chokepoint_test_headers tests/headers.h fmt::fmt GTest::gmock)
endif()

# Only this file is compiled with the paths of the checkout, so ccache serves all other tests in any checkout.
add_library(chokepoint_test_paths STATIC paths.cpp)
target_include_directories(chokepoint_test_paths PUBLIC ${PROJECT_SOURCE_DIR})
target_compile_definitions(chokepoint_test_paths PRIVATE
  CHOKEPOINT_SOURCE_DIR="${PROJECT_SOURCE_DIR}" CHOKEPOINT_BINARY_DIR="${PROJECT_BINARY_DIR}")

find_package(nlohmann_json 3.11 REQUIRED)
set(program $<TARGET_FILE:chokepoint>)
set(bin ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set(all_programs chokepoint chokepoint-controller chokepoint-agent)
set(all_installed chokepoint_notices ${all_programs})
foreach(target IN ITEMS chokepoint-launcher chokepoint-pages chokepoint-controller-pages chokepoint-agent-pages)
  if(TARGET ${target})
    list(APPEND all_installed ${target})
  endif()
endforeach()

# Each folder mirrors a layer and lists its own tests.
foreach(layer IN ITEMS base scenarios infra import sim analysis repository gameday agents controller cli pages e2e
                       compatibility tidy tools validation portability)
  add_subdirectory(${layer})
endforeach()
