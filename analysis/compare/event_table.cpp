#include "analysis/compare/event_table.h"

#include <utility>

#include "analysis/compare/days/design_table.h"
#include "analysis/compare/outages/replay.h"
#include "analysis/design/failures/failures.h"
#include "analysis/play/harm_ranges.h"
#include "analysis/play/words/titles.h"
#include "analysis/search/repeat/named_failures.h"
#include "analysis/search/review/known_weaknesses.h"

namespace chokepoint::sim {
namespace {

DesignTableBuilder table_with_row(const std::vector<TableColumn>& columns, const std::string& name,
                                  const std::string& title) {
  DesignTableBuilder table(columns.front().design.options.seed);
  for (const TableColumn& one : columns)
    table.add_design(one.name, one.file, one.design.options.variant, one.design.scenario);
  v1::BadDay day;
  day.set_name(name);
  day.set_title(title);
  table.add_day(day);
  return table;
}

}  // namespace

Result<Comparison> table_of_outage(const std::vector<TableColumn>& columns,
                                   const v1::RealOutage& outage, Effort effort,
                                   const LabelRun& label) {
  DesignTableBuilder table = table_with_row(columns, outage.name(), outage.title());
  if (const Status netted = table.check_currencies(); !netted) return netted.error();
  effort.measures_harm = columns.size() > 1;
  for (int design = 0; const TableColumn& column : columns) {
    Result<Played> played = play(column.design, real_outage(outage), effort);
    if (!played && played.error().code == Code::timed_out) return played.error();
    if (played) label(column, {}, played->worst().record);
    table.set_played({0, design++}, played);
  }
  return std::move(table).finish();
}

Result<Comparison> table_of_failures(const std::vector<TableColumn>& columns,
                                     const ChosenFinding& chosen, const SearchOptions& options,
                                     const LabelRun& label) {
  const v1::Scenario& first = columns.front().design.scenario;
  std::vector<Result<RepeatedRun>> runs;
  for (const TableColumn& column : columns) {
    ChosenFinding own = chosen;
    if (!runs.empty())
      own.failures = equivalent_failures(first, chosen.failures, column.design.scenario);
    runs.push_back(repeat_failures(column.design.scenario, column.design.load, own, options));
    // The first design's error tells of a misspelt name.
    if (!runs.back() && (runs.size() == 1 || runs.back().error().code == Code::timed_out))
      return runs.back().error();
  }
  DesignTableBuilder table = table_with_row(columns, failure_name(chosen.failures.front()),
                                            title_of(first, {chosen.failures}));
  if (const Status netted = table.check_currencies(); !netted) return netted.error();
  for (std::size_t design = 0; design < runs.size(); ++design) {
    const TablePosition at{0, static_cast<int>(design)};
    if (Result<RepeatedRun>& run = runs[design]) {
      label(columns[design], run->failures, run->run.record);
      // The failure ends with the run, so only the harm of that run is priced.
      v1::Judgement ended = run->run.record.judgement();
      for (v1::CapabilityHarm& one : *ended.mutable_harm()->mutable_capabilities())
        one.set_until_repaired(false);
      table.set_run(at, run->run.record, "", {harm_of_run(run->run.record, ended)});
    } else {
      table.set_unplayed(at, run.error());
    }
  }
  return std::move(table).finish();
}

}  // namespace chokepoint::sim
