#pragma once
// What a change takes out of a design. The findings about such parts disappear, but nothing is
// fixed, and no search can tell whether users still need them.

#include <vector>

#include "analysis/gate/baseline.h"

namespace chokepoint::sim {

// Components, capabilities and needs, as changes that are not judged. Each `text` names the part.
// A stored baseline does not say who needed a component, so only its last need shows.
std::vector<v1::SourceChange> removed_parts(const v1::Scenario& design,
                                            const SearchBaseline& baseline,
                                            const v1::SearchReport& report);

// Whether this finding of the baseline is about one of these parts.
bool is_about_removed(const v1::Finding& old, const std::vector<v1::SourceChange>& removed);

}  // namespace chokepoint::sim
