#pragma once
// A table with one row: several designs meet a real outage, or failures of a search.

#include <vector>

#include "analysis/compare/days/play_table.h"
#include "analysis/search/repeat/repeat.h"
#include "chokepoint/v1/outage.pb.h"

namespace chokepoint::sim {

// Gets the run behind a cell before it is set, with the failures as that design has them.
using LabelRun = std::function<void(const TableColumn&, const Failures&, v1::RunRecord&)>;

Result<Comparison> table_of_outage(const std::vector<TableColumn>& columns,
                                   const v1::RealOutage& outage, Effort effort,
                                   const LabelRun& label);

// The failures are those of the first design. Each design needs its loader.
Result<Comparison> table_of_failures(const std::vector<TableColumn>& columns,
                                     const ChosenFinding& chosen, const SearchOptions& options,
                                     const LabelRun& label);

}  // namespace chokepoint::sim
