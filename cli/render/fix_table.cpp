#include "cli/render/fix_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdint>

namespace chokepoint::cli {

v1::DesignTable table_of_fix(const v1::DaysFix& report) {
  const v1::Fix& fix = report.fix();
  v1::DesignTable table;
  table.set_headline(report.headline());
  table.add_designs()->set_name("before");
  table.add_designs()->set_name("after");
  for (const v1::Remedy& remedy : fix.remedies())
    table.add_remarks(fmt::format("{}. {}", table.remarks_size() + 1, remedy.text()));
  if (!fix.remedies().empty()) table.add_remarks(fix.cost_text());
  for (const v1::FixedDay& day : report.days()) {
    table.add_day_order(static_cast<std::uint32_t>(table.days_size()));
    v1::TableDay& row = *table.add_days();
    row.set_name(day.name());
    row.set_title(day.title());
    (*row.add_cells() = day.before()).clear_note();
    (*row.add_cells() = day.after()).clear_note();
    if (!day.next_step().empty()) table.add_remarks(day.name() + ": " + day.next_step());
  }
  if (!fix.missed_expectations().empty()) {
    table.add_remarks(fmt::format("The variant misses these expectations: {}.",
                                  fmt::join(fix.missed_expectations(), ", ")));
  }
  return table;
}

}  // namespace chokepoint::cli
