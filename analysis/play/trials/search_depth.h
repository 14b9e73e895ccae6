#pragma once
// How much a search works out. No depth changes an answer that a smaller one gives.

#include <cstddef>
#include <cstdint>

namespace chokepoint::sim {

enum class SearchDepth : std::uint8_t {
  first_screen,  // later findings may be missing, and so may conditions that it does not show
  findings,      // all findings, without the runs that test causes and remedies
  explained,     // with those runs for the first findings
};

// What becomes of the result.
struct SearchUse {
  bool lists_all_findings = false;
  bool chooses_own_remedies = false;  // as a fix and a gate do
  std::size_t designs = 1;            // side by side, they show no causes
};

inline SearchDepth depth_for(const SearchUse& use) {
  if (use.chooses_own_remedies) return SearchDepth::findings;
  if (use.lists_all_findings) return SearchDepth::explained;
  return use.designs > 1 ? SearchDepth::findings : SearchDepth::first_screen;
}

}  // namespace chokepoint::sim
