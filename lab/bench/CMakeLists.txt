# What is timed, and the peers that do the same work. lab/bench/run.py runs them all.
find_library(NS3_CORE ns3-core REQUIRED)  # its pkg-config file asks for libraries that this needs not

add_executable(bench_mm10 mm10.cpp)
target_link_libraries(bench_mm10 PRIVATE chokepoint::traffic chokepoint::warnings)

add_executable(bench_run run_scenario.cpp)
target_link_libraries(bench_run PRIVATE chokepoint::sim chokepoint::warnings)

add_executable(bench_cut_sets cut_sets.cpp)
target_link_libraries(bench_cut_sets PRIVATE chokepoint::solvers chokepoint::warnings)

add_executable(bench_ns3_mm10 peers/ns3_mm10.cpp)
set_target_properties(bench_ns3_mm10 PROPERTIES CXX_STANDARD 17)  # its headers are not C++23
target_link_libraries(bench_ns3_mm10 PRIVATE ${NS3_CORE})

add_executable(bench_chain peers/chain.cpp)
target_link_libraries(bench_chain PRIVATE chokepoint::warnings)

find_package(benchmark REQUIRED)
add_executable(bench_traffic traffic_bench.cpp)
target_link_libraries(bench_traffic PRIVATE chokepoint::traffic benchmark::benchmark_main chokepoint::warnings)

add_executable(bench_wire wire.cpp)
target_link_libraries(bench_wire PRIVATE Threads::Threads chokepoint::warnings)

add_executable(bench_many_agents many_agents.cpp)
target_link_libraries(bench_many_agents PRIVATE chokepoint::services Threads::Threads chokepoint::warnings)
