#include "analysis/baseline/edits.h"

#include <algorithm>
#include <tuple>

namespace chokepoint::sim {
namespace {

bool is_module_update(const v1::SourceChange& change) {
  return change.location().type() == "terraform/module" &&
         change.change_class() == v1::CHANGE_CLASS_NOT_JUDGED &&
         (change.attribute() == "source" || change.attribute() == "version");
}

bool is_same_edit(const v1::SourceChange& one, const v1::SourceChange& other) {
  const auto verdict = [](const v1::SourceChange& change) {
    return std::tuple(change.change_class(), change.is_worse(), change.text(), change.action(),
                      change.has_acceptance(), change.attribute().empty());
  };
  const v1::Origin& here = one.location();
  const v1::Origin& there = other.location();
  const bool shares_line =
      here.line() > 0 && here.line() == there.line() && here.file() == there.file();
  const bool updates_modules =
      is_module_update(one) && is_module_update(other) && one.attribute() == other.attribute();
  return ((shares_line && here.resource() != there.resource()) || updates_modules) &&
         verdict(one) == verdict(other);
}

}  // namespace

std::vector<SharedEdit> edits_of(const v1::BaselineComparison& result) {
  std::vector<SharedEdit> edits;
  for (const v1::SourceChange& change : result.changes()) {
    const auto same = std::ranges::find_if(edits, [&](const SharedEdit& edit) {
      return std::ranges::all_of(
          edit, [&](const v1::SourceChange* one) { return is_same_edit(*one, change); });
    });
    (same == edits.end() ? edits.emplace_back() : *same).push_back(&change);
  }
  return edits;
}

}  // namespace chokepoint::sim
