# Converts the files of version 0.1, and migrates the results of all earlier releases.
find_package(nlohmann_json 3.11 REQUIRED)
chokepoint_layer(upgrade LIGHT PUBLIC chokepoint::scenarios PRIVATE fmt::fmt nlohmann_json::nlohmann_json)
# The controller links only these files.
set_source_files_properties(results/stored_plan.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
set_source_files_properties(results/release_steps.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

set(schema ${PROJECT_SOURCE_DIR}/scenarios/schema)
set(descriptors ${CMAKE_CURRENT_BINARY_DIR}/legacy.binpb)
add_custom_command(
  OUTPUT ${descriptors}
  COMMAND protobuf::protoc -I ${schema} -I ${CMAKE_CURRENT_SOURCE_DIR}/scenario
          --descriptor_set_out=${descriptors} legacy.proto
  DEPENDS scenario/legacy.proto ${schema}/chokepoint/v1/rule.proto
  COMMENT "Generating the schema of version 0.1"
  VERBATIM)
embed(chokepoint_upgrade ${descriptors} legacy_descriptor_bytes)
