#pragma once
// How many draws a law makes. A test that asks needs the label `further`, which adds its extended
// version. Scripts have the same in tests/e2e/further.py.

#include <cstdlib>

namespace chokepoint {

template <typename Count>
Count usual_or_further(Count usual, Count further) {
  return std::getenv("CHOKEPOINT_FURTHER") == nullptr ? usual : further;
}

}  // namespace chokepoint
