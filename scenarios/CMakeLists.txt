# What a scenario is: schema, loader, validation, the shipped library. libyaml stays private.
file(GLOB protos CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/schema
     schema/chokepoint/v1/*.proto)
set(generated ${CMAKE_CURRENT_BINARY_DIR}/generated)
file(MAKE_DIRECTORY ${generated})

set(proto_sources)
set(proto_headers)  # named as outputs, so that whatever includes one is built again in the same run
set(proto_paths)
foreach(proto IN LISTS protos)
  string(REGEX REPLACE "\\.proto$" ".pb.cc" source ${generated}/${proto})
  string(REGEX REPLACE "\\.proto$" ".pb.h" header ${generated}/${proto})
  list(APPEND proto_sources ${source})
  list(APPEND proto_headers ${header})
  list(APPEND proto_paths schema/${proto})
endforeach()
set(descriptors ${generated}/descriptors.binpb)
add_custom_command(
  OUTPUT ${proto_sources} ${proto_headers} ${descriptors}
  COMMAND protobuf::protoc -I ${CMAKE_CURRENT_SOURCE_DIR}/schema --cpp_out=${generated}
          --include_imports --include_source_info --descriptor_set_out=${descriptors} ${protos}
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/schema
  DEPENDS ${proto_paths}
  COMMENT "Generating the schema"
  VERBATIM)

# Files made by protoc are quick to compile together, once what they call by the same names has others.
set(schema_parts ${proto_sources})
if(CHOKEPOINT_MERGE_SCHEMA)
  set(parts 2)
  set(number 0)
  foreach(source IN LISTS proto_sources)
    math(EXPR part "${number} % ${parts}")
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${generated})
    string(APPEND text_${part}
      "#define schemas schemas_${number}\n#define file_default_instances instances_${number}\n"
      "#include \"${source}\"\n#undef schemas\n#undef file_default_instances\n")
    math(EXPR number "${number} + 1")
  endforeach()
  set(schema_parts)
  math(EXPR last "${parts} - 1")
  foreach(part RANGE ${last})
    set(file ${CMAKE_CURRENT_BINARY_DIR}/schema_${part}.cpp)
    file(CONFIGURE OUTPUT ${file} CONTENT "${text_${part}}")
    set_source_files_properties(${file} PROPERTIES OBJECT_DEPENDS "${proto_sources}")
    list(APPEND schema_parts ${file})
  endforeach()
endif()
add_library(chokepoint_schema STATIC ${schema_parts})
add_library(chokepoint::schema ALIAS chokepoint_schema)
target_include_directories(chokepoint_schema SYSTEM PUBLIC ${generated} ${Protobuf_INCLUDE_DIRS})
target_link_libraries(chokepoint_schema PUBLIC protobuf::libprotobuf)

# How the programs speak to each other; only those that speak need it.
find_program(GRPC_CPP_PLUGIN grpc_cpp_plugin REQUIRED)
set(service_files)
foreach(service IN ITEMS agent_link game_days)
  list(APPEND service_files ${generated}/chokepoint/v1/${service}.grpc.pb.cc)
  add_custom_command(
    OUTPUT ${generated}/chokepoint/v1/${service}.grpc.pb.cc
           ${generated}/chokepoint/v1/${service}.grpc.pb.h
    COMMAND protobuf::protoc -I ${CMAKE_CURRENT_SOURCE_DIR}/schema --grpc_out=${generated}
            --plugin=protoc-gen-grpc=${GRPC_CPP_PLUGIN}
            chokepoint/v1/${service}.proto
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/schema
    DEPENDS schema/chokepoint/v1/${service}.proto ${proto_headers}
    COMMENT "Generating the service ${service}"
    VERBATIM)
endforeach()
set(services ${CMAKE_CURRENT_BINARY_DIR}/services.cpp)  # one unit, because gRPC's headers take most of the time
file(CONFIGURE OUTPUT ${services} CONTENT
  "#include \"chokepoint/v1/agent_link.grpc.pb.cc\"\n#include \"chokepoint/v1/game_days.grpc.pb.cc\"\n")
set_source_files_properties(${service_files} PROPERTIES HEADER_FILE_ONLY ON)
add_library(chokepoint_calls STATIC ${services} ${service_files})
set_target_properties(chokepoint_schema chokepoint_calls PROPERTIES UNITY_BUILD OFF)
# Four programs contain the generated code, so it decides the size of the archive.
target_compile_options(chokepoint_schema PRIVATE $<$<CONFIG:Release>:-Os>)
if(CHOKEPOINT_QUICK)
  target_compile_options(chokepoint_schema PRIVATE -O1)  # each run copies its scenario and writes a record
endif()
add_custom_target(chokepoint_generated DEPENDS ${proto_headers} ${service_files})
target_link_libraries(chokepoint_calls PUBLIC chokepoint::schema chokepoint::grpc)

find_package(nlohmann_json 3.11 REQUIRED)
chokepoint_layer(scenarios BUSY PUBLIC chokepoint::base chokepoint::schema
  PRIVATE fmt::fmt nlohmann_json::nlohmann_json chokepoint::re2 chokepoint::yaml FOLDERS model loader text workload yaml)
set_target_properties(chokepoint_scenarios PROPERTIES UNITY_BUILD_BATCH_SIZE 48)  # optimizes shared templates less often

# Files that the program carries with it.
embed(chokepoint_scenarios ${descriptors} descriptor_bytes)
include(library.cmake)
embed(chokepoint_scenarios ${CMAKE_CURRENT_SOURCE_DIR}/types.yaml built_in_types)
embed(chokepoint_scenarios ${CMAKE_CURRENT_SOURCE_DIR}/products.yaml known_products)
embed(chokepoint_scenarios ${CMAKE_CURRENT_SOURCE_DIR}/services.yaml service_table_text)
embed(chokepoint_scenarios ${PROJECT_SOURCE_DIR}/docs/reference/glossary.md glossary)
