# Injects primitive faults on this host and reverts them. Can include scenarios/ only.
find_package(nlohmann_json 3.11 REQUIRED)
pkg_check_modules(MNL REQUIRED IMPORTED_TARGET libmnl)

# What the agent says to the container runtime of a Kubernetes node.
set(runtime ${CMAKE_CURRENT_BINARY_DIR}/generated/runtime.pb)
file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/generated)
add_custom_command(
  OUTPUT ${runtime}.cc ${runtime}.h
  COMMAND protobuf::protoc -I targets/schema --cpp_out=${CMAKE_CURRENT_BINARY_DIR}/generated runtime.proto
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
  DEPENDS targets/schema/runtime.proto
  COMMENT "Generating the messages of container runtimes"
  VERBATIM)
add_library(chokepoint_runtime STATIC ${runtime}.cc ${runtime}.h)
add_dependencies(chokepoint_generated chokepoint_runtime)
target_include_directories(chokepoint_runtime SYSTEM PUBLIC
  ${CMAKE_CURRENT_BINARY_DIR}/generated ${Protobuf_INCLUDE_DIRS})
target_link_libraries(chokepoint_runtime PUBLIC protobuf::libprotobuf)

chokepoint_layer(agents LIGHT
  PUBLIC chokepoint::scenarios chokepoint::bloat
  PRIVATE chokepoint::discovery fmt::fmt nlohmann_json::nlohmann_json PkgConfig::MNL
  FOLDERS bloat faults journal local system targets watch)
target_link_libraries(chokepoint_agents PRIVATE chokepoint_proxy_messages chokepoint_runtime)

# Small, static and without libraries: it must outlive the core and weigh nothing.
add_executable(chokepoint-guardian guardian/main.cpp)
if(CHOKEPOINT_HAS_STATIC_LIBC AND NOT CHOKEPOINT_SANITIZE)  # which cannot be linked statically
  target_link_options(chokepoint-guardian PRIVATE -static)
endif()
target_include_directories(chokepoint-guardian PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(chokepoint-guardian PRIVATE chokepoint::warnings)

# Takes processor time, memory and disk space; as small, and killed with the agent.
add_executable(chokepoint-load load/main.cpp)
if(CHOKEPOINT_HAS_STATIC_LIBC AND NOT CHOKEPOINT_SANITIZE)
  target_link_options(chokepoint-load PRIVATE -static)
endif()
target_include_directories(chokepoint-load PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(chokepoint-load PRIVATE chokepoint::warnings)

# Holds packets back, one process for each fault that delays.
add_executable(chokepoint-delay delay/main.cpp)
target_link_libraries(chokepoint-delay PRIVATE PkgConfig::MNL chokepoint::warnings)

# Stands before a service; one process for each. Knows nothing of the schema, and so stays light.
find_package(Threads REQUIRED)
find_package(Boost 1.74 REQUIRED)
# What it reads and writes; nothing that waits.
add_library(chokepoint_proxy_messages STATIC proxy/dns.cpp proxy/json_rpc.cpp proxy/stale_calls.cpp)
target_include_directories(chokepoint_proxy_messages PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(chokepoint_proxy_messages
  PUBLIC nlohmann_json::nlohmann_json PRIVATE chokepoint::warnings)
file(GLOB proxy_sources CONFIGURE_DEPENDS proxy/*.cpp)
list(FILTER proxy_sources EXCLUDE REGEX "/(main|dns|json_rpc|stale_calls)\\.cpp$")
add_library(chokepoint_proxy STATIC ${proxy_sources})
add_library(chokepoint::proxy ALIAS chokepoint_proxy)
target_include_directories(chokepoint_proxy PUBLIC ${PROJECT_SOURCE_DIR})
# Boost 1.74 does not know that Clang, which lints and fuzzes this code, has coroutines.
target_compile_definitions(chokepoint_proxy PUBLIC BOOST_ASIO_HAS_CO_AWAIT)
target_link_libraries(chokepoint_proxy
  PUBLIC chokepoint_proxy_messages Boost::headers Threads::Threads
  PRIVATE chokepoint::warnings)
add_executable(chokepoint-proxy proxy/main.cpp)
target_link_libraries(chokepoint-proxy
  PRIVATE chokepoint::proxy CLI11::CLI11 chokepoint::warnings)
target_compile_definitions(chokepoint-proxy PRIVATE CHOKEPOINT_VERSION="${PROJECT_VERSION}")

# The core, and the commands that talk to it. No gRPC and no OpenSSL: a test looks.
find_package(prometheus-cpp CONFIG REQUIRED)
file(GLOB core_sources CONFIGURE_DEPENDS core/*.cpp commands/*.cpp)
add_library(chokepoint_agent_core STATIC ${core_sources})
add_library(chokepoint::agent_core ALIAS chokepoint_agent_core)
target_link_libraries(chokepoint_agent_core
  PUBLIC chokepoint::agents chokepoint::discovery
  PRIVATE fmt::fmt spdlog::spdlog prometheus-cpp::core chokepoint::warnings)
chokepoint_quick(chokepoint_agent_core LIGHT)

add_executable(chokepoint-agent main.cpp app.cpp)
target_link_libraries(chokepoint-agent
  PRIVATE chokepoint::agent_core chokepoint::daemon fmt::fmt CLI11::CLI11 chokepoint::warnings)
chokepoint_quick(chokepoint-agent LIGHT)
target_compile_definitions(chokepoint-agent PRIVATE CHOKEPOINT_VERSION="${PROJECT_VERSION}")

# Talks to the controller, without any rights.
add_executable(chokepoint-link link/main.cpp link/confine.cpp link/local_peer.cpp)
target_link_libraries(chokepoint-link
  PRIVATE chokepoint::agents chokepoint::services fmt::fmt chokepoint::warnings)
chokepoint_quick(chokepoint-link)
add_dependencies(chokepoint-agent
  chokepoint-guardian chokepoint-link chokepoint-delay chokepoint-load chokepoint-proxy)

set_target_properties(chokepoint-agent PROPERTIES
  CHOKEPOINT_IN_SHORT "injects faults on this host and reverts them")
set_target_properties(chokepoint-proxy PROPERTIES
  CHOKEPOINT_IN_SHORT "stands before a service, for agents to make faults of it")
chokepoint_install(
  PACKAGE chokepoint-agent
  PROGRAMS chokepoint-agent chokepoint-guardian chokepoint-link chokepoint-delay chokepoint-load
           chokepoint-proxy
  PAGES chokepoint-agent chokepoint-proxy
  UNITS systemd/chokepoint-agent.service)
