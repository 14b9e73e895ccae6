#include "analysis/compare/recurring_faults.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "analysis/compare/days/variant_table.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/judgement.h"
#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/no_fault.h"

namespace chokepoint::sim {
namespace {

// The worst run of one design so far.
class WorstRun {
 public:
  // The run without faults has no `fault`.
  void add(const std::string& fault, const v1::RunRecord& record, const v1::Judgement& judgement) {
    const RunRank harm = rank_of_run(judgement, findings::assess(record));
    const Rank rank{record.outcome() == v1::OUTCOME_MISSED, harm.front(), !fault.empty(), harm};
    if (rank_ && rank <= *rank_) return;
    rank_ = rank;
    faults_.assign(record.judgement().faults().begin(), record.judgement().faults().end());
    command_ = record.reproduce();
  }

  const std::vector<std::string>& faults() const { return faults_; }
  const std::string& command() const { return command_; }

 private:
  // A missed verdict, because it decides the exit code; the answer; a fault; the harm.
  using Rank = std::tuple<bool, double, bool, RunRank>;

  std::optional<Rank> rank_;
  std::vector<std::string> faults_;
  std::string command_;
};

struct FaultCell {
  std::string fault;
  std::size_t design = 0;
  bool is_added = false;  // the base lacks the fault
};

// Those of one fault follow one another, and the base comes first.
std::vector<FaultCell> fault_cells(const std::vector<v1::RunRecord>& calm) {
  std::vector<std::size_t> order;
  for (std::size_t design = 0; design < calm.size(); ++design)
    order.insert(calm[design].variant().empty() ? order.begin() : order.end(), design);
  std::vector<FaultCell> cells;
  std::map<std::string, std::size_t> rows;  // by fault
  for (const std::size_t design : order) {
    for (const std::string& fault : findings::untimed_faults(calm[design].design())) {
      const bool is_new = rows.try_emplace(fault, rows.size()).second;
      cells.push_back({fault, design, is_new && design != order.front()});
    }
  }
  std::ranges::stable_sort(cells, {}, [&](const FaultCell& cell) { return rows.at(cell.fault); });
  return cells;
}

}  // namespace

bool has_only_recurring_faults(const std::vector<v1::RunRecord>& runs) {
  const auto is_quiet = [](const v1::RunRecord& record) {
    return findings::has_no_fault(record) &&
           std::ranges::none_of(record.design().faults(),
                                [](const auto& fault) { return fault.second.has_at(); });
  };
  const auto has_choice = [](const v1::RunRecord& record) {
    return !findings::untimed_faults(record.design()).empty();
  };
  return std::ranges::all_of(runs, is_quiet) && std::ranges::any_of(runs, has_choice);
}

Result<RecurringFaults> play_recurring_faults(const FaultsRequest& request, Effort effort) {
  const std::vector<v1::RunRecord>& calm = request.calm;
  VariantTable table(request.file, calm.front().seed());
  std::vector<WorstRun> worst;
  std::vector<Calm> designs;
  effort.measures_harm = effort.follows_demand = true;
  for (const v1::RunRecord& record : calm) {
    table.add_design(record);
    Result<Calm> one = calm_of(record, effort);
    if (!one) return one.error();
    worst.emplace_back().add("", record, designs.emplace_back(*std::move(one)).at_peak);
  }
  if (Status netted = table.check_currencies(); !netted) return netted.error();
  table.add_calm(designs);

  const std::vector<FaultCell> cells = fault_cells(calm);
  const auto play_at = [&](std::size_t index) {
    return request.play_of(cells[index].design, cells[index].fault);
  };
  std::vector<Played> row;
  std::size_t finished = 0;  // cells
  const auto keep = [&](std::size_t index, Result<Played> played) -> Status {
    if (!played) return played.error();
    row.push_back(*std::move(played));
    if (index + 1 < cells.size() && cells[index + 1].fault == cells[index].fault) return Ok{};
    for (Played& one : std::exchange(row, {})) {
      const auto& [fault, design, is_added] = cells[finished++];
      const v1::RunRecord record = request.label(design, fault, std::move(one.worst()));
      table.add(fault, static_cast<int>(design), record, one.harms, is_added);
      worst[design].add(fault, record, record.judgement());
    }
    return Ok{};
  };
  const Status done = play_each(cells.size(), play_at, effort, keep);
  if (!done && !(effort.is_cancelled && effort.is_cancelled())) return done.error();
  std::set<std::string> left;
  for (const FaultCell& cell : std::span(cells).subspan(finished)) left.insert(cell.fault);
  RecurringFaults played{std::move(table).finish(left.size()).table, worst.front().faults()};
  for (int design = 0; const WorstRun& run : worst)
    played.table.mutable_designs(design++)->set_worst_run(run.command());
  return played;
}

}  // namespace chokepoint::sim
