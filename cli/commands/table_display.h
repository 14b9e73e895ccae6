#pragma once
// What a terminal shows while a table is played: the first runs, and then each confirmed cell.

#include "analysis/compare/days/play_table.h"
#include "cli/commands/playing.h"
#include "cli/terminal/io.h"
#include "cli/terminal/throttle.h"

namespace chokepoint::cli {

class TableDisplay {
 public:
  explicit TableDisplay(const Io& io) : io_(io), playing_(io, "table") {}

  // `shows_rows`: the terminal gets the provisional table, if it can be redrawn there.
  Result<sim::Comparison> play(sim::TableRequest request, sim::LimitDepth limits, bool shows_rows);

 private:
  void draw_news();

  Io io_;
  Playing playing_;
  Throttle throttle_{20};
  const sim::TableSoFar* news_ = nullptr;  // null if the screen is up to date
};

}  // namespace chokepoint::cli
