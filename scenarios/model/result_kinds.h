#pragma once
// The top-level key `kind`, which says what a JSON result is. docs/reference/report.md lists them.

#include <span>
#include <string_view>

namespace chokepoint {

inline constexpr const char* kKindKey = "kind";
inline constexpr std::string_view kLibraryKind = "library";

struct ResultKind {
  std::string_view name;
  std::string_view message;  // its type in the schema; empty if it has none
};

std::span<const ResultKind> result_kinds();

// Empty for a message that is only a part of results.
std::string_view kind_of_message(std::string_view message);

}  // namespace chokepoint
