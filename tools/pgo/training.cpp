// Plays one scenario with the instrumented engine, and writes the profile.
// Usage: pgo_training FILE [--exact] CHANGE...
#include <cstdio>
#include <cstdlib>
#include <string>
#include <vector>

#include "scenarios/loader/load.h"
#include "sim/run.h"

// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming): from Clang's runtime
extern "C" int __llvm_profile_write_file();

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
  std::_Exit(__llvm_profile_write_file());  // a run is never taken apart, so no destructors
}
