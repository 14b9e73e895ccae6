// Plays one scenario with the instrumented engine, and writes the profile.
// Usage: pgo_training FILE [--exact] CHANGE...
#include <cstdio>
#include <cstdlib>
#include <string>
#include <vector>

#include "scenarios/loader/load.h"
#include "sim/run.h"

extern "C" void __gcov_dump();  // from GCC's runtime

int main(int argc, char** argv) {
  using namespace chokepoint;
  if (argc < 2) return 2;
  std::vector<std::string> changes(argv + 2, argv + argc);
  const bool is_exact = std::erase(changes, "--exact") > 0;
  const LoadResult loaded = load_scenario(argv[1], {.overrides = changes});
  if (!loaded.errors.empty()) {
    std::fputs(format_errors(loaded.errors).c_str(), stderr);
    return 2;
  }
  sim::run(loaded.scenario, {.exact = is_exact, .measures_waits = false});
  __gcov_dump();
  std::_Exit(0);  // a run is never taken apart, so no destructors
}
