#include "analysis/gate/edits.h"

#include <cstddef>
#include <map>
#include <string>
#include <tuple>

namespace chokepoint::sim {
namespace {

bool is_module_update(const v1::SourceChange& change) {
  return change.location().type() == "terraform/module" &&
         change.change_class() == v1::CHANGE_CLASS_NOT_JUDGED &&
         (change.attribute() == "source" || change.attribute() == "version");
}

// Changes can be one edit only if this is equal.
auto key_of_edit(const v1::SourceChange& change) {
  const v1::Origin& place = change.location();
  const bool updates_module = is_module_update(change);
  return std::tuple(change.change_class(), change.is_worse(), change.text(), change.action(),
                    change.has_acceptance(), change.attribute().empty(),
                    updates_module ? change.attribute() : place.file(),
                    updates_module ? 0 : place.line());
}

}  // namespace

std::vector<SharedEdit> edits_of(const v1::BaselineComparison& result) {
  // A further change of the same resource at one line is a further edit.
  struct AtOneLine {
    std::vector<std::size_t> edits;
    std::map<std::string, std::size_t> counts;  // by resource
  };
  std::map<decltype(key_of_edit({})), AtOneLine> lines;
  std::vector<SharedEdit> edits;
  for (const v1::SourceChange& change : result.changes()) {
    AtOneLine& line = lines[key_of_edit(change)];
    const bool has_line = change.location().line() > 0 || is_module_update(change);
    const std::size_t turn =
        has_line ? line.counts[change.location().resource()]++ : line.edits.size();
    if (turn == line.edits.size()) {
      line.edits.push_back(edits.size());
      edits.emplace_back();
    }
    edits[line.edits[turn]].push_back(&change);
  }
  return edits;
}

}  // namespace chokepoint::sim
