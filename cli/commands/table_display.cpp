#include "cli/commands/table_display.h"

#include <utility>

#include "cli/render/provisional_table.h"

namespace chokepoint::cli {

Result<sim::Comparison> TableDisplay::play(sim::TableRequest request, sim::LimitDepth limits,
                                           bool shows_rows) {
  if (shows_rows && shows_rows_so_far(io_)) {
    request.on_news = [this](const sim::TableSoFar& so_far) {
      news_ = &so_far;
      draw_news();
    };
  }
  sim::Effort effort = playing_.effort();
  effort.limits = limits;
  effort.progress = [this](sim::WorkProgress work) {
    work.unit = "cells";
    playing_.progress().show(work);
    draw_news();
  };
  return sim::play_table(request, std::move(effort));
}

void TableDisplay::draw_news() {
  if (news_ == nullptr) return;
  throttle_.offer([this] {
    const v1::DesignTable table = (*std::exchange(news_, nullptr))();
    Progress& progress = playing_.progress();
    progress.set_label(table.has_days_left() ? "first runs" : "confirming");
    const TextArea area{terminal_size(io_.err).columns - 1, progress.most_lines_above()};
    progress.show_above(provisional_table_text(table, area, colour_for(io_.err)));
  });
}

}  // namespace chokepoint::cli
