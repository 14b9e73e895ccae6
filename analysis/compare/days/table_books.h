#pragma once
// Enters the cells of a table into the books. A design that says less about itself, or meets an
// easier event, is charged the harm of the first design that has met the whole day.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "analysis/compare/days/design_differences.h"
#include "analysis/register/books.h"
#include "base/result.h"
#include "chokepoint/v1/bad_days.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

struct TablePosition {
  int day = 0;
  int design = 0;
  auto operator<=>(const TablePosition&) const = default;
};

// What a choice needs beyond the cells.
struct TableContext {
  std::vector<v1::Scenario> designs;
  std::map<int, ResponseTimes> response_times;  // by design
  bool has_calm_runs = false;                   // which have measured these times
  std::vector<std::string> short_titles;        // by day
  bool has_all_days = false;                    // of a list, or of a file's recurring faults
  // What the first fault of the worst case hits: components, or else the names as they are.
  std::map<TablePosition, std::set<std::string>> hit;
  // Why a design has met only a part of the day. It can beat only those with the same reason.
  std::map<TablePosition, std::string> omissions;
  // Cells whose faults are changed, or miss a component that has moved. They never win.
  std::set<TablePosition> discounted;
  // Replays of incidents that only default objectives could judge.
  std::set<TablePosition> without_verdict;
  // Cells that have played only some of their choices of targets.
  std::set<TablePosition> sampled;
};

bool fails_at_rest(const v1::DesignTable& table, int design);

// Refuses designs that state money in different currencies.
Status check_currencies(const v1::DesignTable& table, const TableContext& context);

// Its days and designs have the positions of the table.
Books books_of(const v1::DesignTable& table, const TableContext& context);

}  // namespace chokepoint::sim
