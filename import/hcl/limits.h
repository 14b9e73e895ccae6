#pragma once
// The two ways in which an evaluation ends early, and the limits of HCL files.
// Neither exception leaves import/hcl and import/terraform.

#include <cstddef>
#include <stdexcept>

namespace chokepoint::import::hcl {

// An expression has no value. `try` and `can` catch it. The message contains no values.
struct Failure : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// A cycle or an exceeded limit, which ends the import.
struct Refusal : std::runtime_error {
  using std::runtime_error::runtime_error;
};

inline constexpr std::size_t kMostSourceBytes = 16'000'000;
inline constexpr int kDeepestSyntax = 200;
inline constexpr int kDeepestValue = 100;
inline constexpr int kDeepestEvaluation = 1000;
// The weight of a value is 1 for each element, and 1 for each `kBytesPerWeight` of its texts.
inline constexpr std::size_t kBytesPerWeight = 16;
inline constexpr std::size_t kMostWeight = 500'000;
inline constexpr std::size_t kMostIterations = 200'000;  // of nested `for` expressions together
inline constexpr std::size_t kMostEvaluationSteps = 10'000'000;

// Refuses a value of this weight, or a text of this size, before it is built.
void check_weight(std::size_t weight);
inline void check_bytes(std::size_t bytes) { check_weight(bytes / kBytesPerWeight); }

}  // namespace chokepoint::import::hcl
