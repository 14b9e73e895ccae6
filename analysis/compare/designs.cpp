#include "analysis/compare/designs.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "analysis/compare/days/same_faults.h"
#include "analysis/compare/days/variant_table.h"
#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/impact.h"
#include "analysis/judge/record/sentence.h"
#include "scenarios/model/user_share.h"
#include "sim/users/price.h"

namespace chokepoint::sim {
namespace {

using findings::Sentence;

struct DamageKind {
  const char* title;
  v1::Statement::Kind kind;
  double (v1::RunFindings::*seconds)() const;
};

constexpr std::array kDamageKinds = {
    DamageKind{"lost writes", v1::Statement::KIND_LOST_WRITES, &v1::RunFindings::lost_writes_s},
    DamageKind{"split brain", v1::Statement::KIND_SPLIT_BRAIN, &v1::RunFindings::split_brain_s},
    DamageKind{"late messages", v1::Statement::KIND_LATE_MESSAGES,
               &v1::RunFindings::message_delay_s},
    DamageKind{"slow answers", v1::Statement::KIND_SLOW_ANSWERS, &v1::RunFindings::slow_s}};

v1::Statement unharmed_cell(const std::string& text) {
  return Sentence(v1::Statement::KIND_UNHARMED, v1::SEVERITY_NONE).words(text).build();
}

// The longest outage, or the share of failed requests when that is the larger harm. Empty when the
// design lacks the capability.
v1::Statement capability_cell(const std::string& name, const v1::RunFindings& found) {
  const auto impact =
      std::ranges::find(found.capabilities(), name, &v1::CapabilityImpact::capability);
  if (impact == found.capabilities().end()) return {};
  if (findings::is_explained_by_outages(*impact) ||
      (impact->is_down() && !findings::loses_requests(*impact, found))) {
    Sentence cell(v1::Statement::KIND_OUTAGE,
                  impact->is_down() ? v1::SEVERITY_CRITICAL : v1::SEVERITY_WARNING);
    cell.duration(impact->longest_outage_s()).words(for_users_hit(*impact));
    // The longest outage alone would hide most of the downtime.
    if (impact->is_down() && impact->outage_s() >= 2 * impact->longest_outage_s()) {
      cell.words(" (total ").duration(impact->outage_s()).words(")");
    }
    return cell.build();
  }
  if (!findings::loses_requests(*impact, found)) return unharmed_cell("up");
  Sentence cell(v1::Statement::KIND_PARTIAL_FAILURE, v1::SEVERITY_WARNING);
  return cell.quantity(impact->failed_share(), v1::UNIT_RATIO).words(" fail").build();
}

void set_common_result(v1::DesignColumn& column) {
  const v1::Statement& first = column.cells(0);
  const auto same = std::ranges::count(column.cells(), first.text(), &v1::Statement::text);
  if (column.cells_size() < 2 || same < column.cells_size()) return;
  if (first.kind() == v1::Statement::KIND_OUTAGE) {
    column.set_common(fmt::format("{} down for {}", column.title(), first.text()));
  } else if (first.kind() == v1::Statement::KIND_UNHARMED) {
    column.set_common(fmt::format("{} {}", column.title(), first.text()));
  } else {
    column.set_common(fmt::format("{} ({})", column.title(), first.text()));
  }
}

void add_capability_columns(const std::vector<AssessedRun>& runs, v1::DesignComparison& result) {
  std::set<std::string> seen;
  for (const AssessedRun& run : runs) {
    for (const v1::CapabilityImpact& impact : run.found.capabilities()) {
      if (seen.insert(impact.capability()).second)
        result.add_capabilities()->set_title(impact.capability());
    }
  }
  for (v1::DesignColumn& column : *result.mutable_capabilities()) {
    for (const AssessedRun& run : runs)
      *column.add_cells() = capability_cell(column.title(), run.found);
    set_common_result(column);
  }
}

void add_damage_columns(const std::vector<AssessedRun>& runs, v1::DesignComparison& result) {
  for (const DamageKind& damage : kDamageKinds) {
    v1::DesignColumn column;
    column.set_title(damage.title);
    bool occurs = false;
    for (const AssessedRun& run : runs) {
      if (damage.kind == v1::Statement::KIND_LOST_WRITES && !run.found.without_data().empty()) {
        occurs = true;
        *column.add_cells() = Sentence(damage.kind, v1::SEVERITY_CRITICAL).words("all").build();
        continue;
      }
      const double seconds = (run.found.*damage.seconds)();
      occurs |= seconds > 0;
      *column.add_cells() =
          seconds > 0 ? Sentence(damage.kind, v1::SEVERITY_WARNING).duration(seconds).build()
                      : unharmed_cell("none");
    }
    set_common_result(column);
    if (occurs) *result.add_damages() = std::move(column);
  }
}

bool has_same_figures(const AssessedRun& run, const AssessedRun& first) {
  const auto figures = [](const AssessedRun& one) {
    const v1::RunFindings& found = one.found;
    return std::array{static_cast<double>(one.record->judgement().answer()),
                      found.cost(),
                      found.failed(),
                      found.longest_outage_s(),
                      found.lost_writes_s(),
                      found.split_brain_s(),
                      found.message_delay_s(),
                      found.slow_s()};
  };
  return std::ranges::equal(figures(run), figures(first), [](double a, double b) {
    return std::abs(a - b) <= 1e-7 * std::max(a, b);
  });
}

}  // namespace

std::vector<AssessedRun> ComparedRuns::assessed() const {
  std::vector<AssessedRun> runs;
  runs.reserve(records.size());
  for (const v1::RunRecord& record : records) {
    runs.push_back({&record, findings::assess(record)});
    if (runs.size() <= harms.size()) runs.back().harms = harms[runs.size() - 1];
  }
  return runs;
}

Comparison compare_runs(const std::vector<const AssessedRun*>& runs, const std::string& file) {
  VariantTable table(file, runs.front()->record->seed());
  for (const AssessedRun* run : runs) table.add_design(*run->record);
  const auto& faults = runs.front()->record->judgement().faults();
  const std::string day = faults.size() == 1 ? faults[0] : "as written";
  for (std::size_t design = 0; design < runs.size(); ++design)
    table.add(day, static_cast<int>(design), *runs[design]->record, runs[design]->harms);
  return std::move(table).finish();
}

Comparison compare_runs(const std::vector<AssessedRun>& runs, const std::string& file) {
  std::vector<const AssessedRun*> pointers(runs.size());
  std::ranges::transform(runs, pointers.begin(), [](const AssessedRun& run) { return &run; });
  return compare_runs(pointers, file);
}

v1::DesignComparison compare_designs(const std::vector<AssessedRun>& runs) {
  v1::DesignComparison result;
  result.set_scenario(runs.front().record->scenario());
  const Comparison comparison = compare_runs(runs);
  for (const std::uint32_t position : comparison.table.ranking()) {
    const v1::RunRecord& record = *runs[position].record;
    v1::RankedDesign& design = *result.add_ranking();
    design.set_run(position);
    design.set_has_same_faults(has_same_faults(record, *runs.front().record));
    design.set_is_unchanged(position > 0 && has_same_figures(runs[position], runs.front()));
    if (const std::optional<double> price = price_of(record.design())) design.set_price(*price);
  }
  for (const AssessedRun& run : runs) {
    for (const std::string& text : run.found.assumptions()) {
      if (!std::ranges::contains(result.assumptions(), text)) result.add_assumptions(text);
    }
  }
  add_capability_columns(runs, result);
  add_damage_columns(runs, result);
  return result;
}

}  // namespace chokepoint::sim
