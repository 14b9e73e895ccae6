#include "analysis/gate/baseline_search.h"

#include <fmt/format.h>

#include <vector>

#include "analysis/search/search.h"
#include "scenarios/model/names.h"

namespace chokepoint::sim {

Result<SearchBaseline> search_as_baseline(const v1::Scenario& design, const std::string& name,
                                          SearchOptions options) {
  const Names names(design);
  const auto is_unknown = [&](const std::string& one) { return !names.find(one); };
  std::erase_if(options.without, is_unknown);
  std::erase_if(options.capabilities, is_unknown);
  options.seeks_conditions = false;
  const Result<v1::SearchReport> report = search(design, options);
  if (report) return SearchBaseline{name, *report, design};
  Error error = report.error();
  error.message = fmt::format("in the baseline {}: {}", name, error.message);
  return error;
}

}  // namespace chokepoint::sim
