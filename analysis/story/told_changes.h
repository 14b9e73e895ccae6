#pragma once
// How a story words what the comparison of two designs has found. The account decides what is a
// gain or a loss, and a yardstick only supplies the figures of the runs.

#include <string>
#include <vector>

#include "analysis/story/yardstick.h"

namespace chokepoint::stories {

// One run beside a reference. Keeps references to both.
class ToldChanges {
 public:
  ToldChanges(const Run& run, const Run& reference);

  const sim::Decision& decision() const { return decision_; }
  // Whether the design has a gain, or a loss, in the harm that `lead` measures.
  bool changes(const Yardstick& lead, bool is_gain) const;
  // The gains or the losses that the figures of `lead` do not show, the gravest first: "reading
  // stays up". With `compares`, they end with "instead of" and the figure of the reference.
  std::vector<std::string> other_clauses(const Yardstick& lead, bool are_gains,
                                         bool compares) const;

 private:
  bool is_shown_by(const Yardstick& harm, bool is_gain) const;
  std::string figures_of(const Yardstick& harm, bool compares) const;
  std::string clause_of(const sim::HarmChange& change, bool compares) const;

  const Run& run_;
  const Run& reference_;
  sim::Comparison comparison_;
  sim::Decision decision_;
};

}  // namespace chokepoint::stories
