#include "analysis/story/remedy_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <optional>
#include <tuple>
#include <utility>

#include "analysis/compare/days/same_faults.h"
#include "analysis/judge/record/amounts.h"
#include "analysis/judge/record/plain_words.h"
#include "analysis/judge/record/reading.h"
#include "analysis/story/course.h"
#include "analysis/story/told_changes.h"
#include "scenarios/model/canonical_bytes.h"
#include "scenarios/model/design_name.h"
#include "sim/users/price.h"

namespace chokepoint::stories {
namespace {

// A remedy helps if at most this share of the harm remains.
constexpr double kSmallRemainder = 0.1;

bool is_guessed_price(const v1::Scenario& design, const v1::Scenario& base) {
  return std::ranges::any_of(design.components(), [&](const auto& entry) {
    const v1::Price& price = entry.second.price();
    const auto before = base.components().find(entry.first);
    return price.grade() == "G" &&
           (before == base.components().end() ||
            canonical_bytes(before->second.price()) != canonical_bytes(price));
  });
}

void add_price(const v1::RunRecord& record, const v1::Scenario& base, v1::StoryRow& row) {
  const std::optional<double> price = sim::price_of(record.design());
  if (!price || price == sim::price_of(base)) {
    row.set_price_text("no price stated");
    return;
  }
  row.set_price(*price - sim::price_of(base).value_or(0));
  row.set_price_text(fmt::format(
      "{} a year{}{}", findings::reading(std::abs(row.price()), v1::UNIT_MONEY, record.currency()),
      row.price() < 0 ? " less" : "", is_guessed_price(record.design(), base) ? " (assumed)" : ""));
}

void add_rows(const std::vector<Run>& runs, v1::Story& story) {
  const v1::Scenario& base = runs.front().record->design();
  const v1::DesignTable table = sim::compare_runs(runs).table;
  for (const Run& run : runs) {
    const std::vector<std::string> on = DesignName::parse(run.record->variant()).switches;
    const v1::TableDesign& entry = table.designs(story.rows_size());
    v1::StoryRow& row = *story.add_rows();
    row.mutable_switches()->Assign(on.begin(), on.end());
    row.set_title(on.size() > 1 ? "all of them" : design_title(*run.record));
    *row.mutable_drawbacks() = entry.drawbacks();
    if (!on.empty()) add_price(*run.record, base, row);
  }
  if (std::ranges::any_of(story.rows(), &v1::StoryRow::has_price)) return;
  for (v1::StoryRow& row : *story.mutable_rows()) row.clear_price_text();
}

std::string first_of(const std::vector<std::string>& clauses) {
  return clauses.empty() ? "" : clauses.front();
}

// What the figure of the cell leaves out.
std::string note_of_effect(const Yardstick& lead, const Run& run, const ToldChanges& changes) {
  const std::string loss = first_of(changes.other_clauses(lead, false, true));
  if (!changes.changes(lead, true)) {
    const std::string gain = first_of(changes.other_clauses(lead, true, true));
    return gain.empty() || loss.empty() ? gain + loss : gain + ", but " + loss;
  }
  if (lead.kind() == Yardstick::Kind::stopped_members && loss.empty()) return ways_to_members(run);
  if (std::string payout = findings::bounty_clause(*run.record); !payout.empty()) return payout;
  return loss.empty() ? "" : "but " + loss;
}

void add_effect(const Yardstick& lead, const Run& run, const Run& reference, v1::StoryCell& cell) {
  if (std::string why = sim::why_not_comparable(*run.record, *reference.record); !why.empty()) {
    cell.set_note(std::move(why));
    return;
  }
  const ToldChanges changes(run, reference);
  const sim::Decision& decision = changes.decision();
  cell.set_note(note_of_effect(lead, run, changes));
  const bool gains = changes.changes(lead, true);
  // The note of a trade-off names what the day's measure does not show.
  const bool helps = decision.standing == v1::STANDING_TRADE_OFF
                         ? gains || (decision.leads && !changes.changes(lead, false))
                         : decision.leads;
  if (decision.standing == v1::STANDING_SAME) {
    cell.set_effect(v1::StoryCell::EFFECT_NONE);
  } else if (!helps) {
    cell.set_effect(v1::StoryCell::EFFECT_HARMS);
  } else if (gains && cell.amount() <= kSmallRemainder * lead.amount(reference).value_or(0)) {
    cell.set_effect(v1::StoryCell::EFFECT_HELPS);
  } else {
    cell.set_effect(v1::StoryCell::EFFECT_HELPS_IN_PART);
  }
}

void rank_remedies(const v1::Story& story, v1::StoryDay& day) {
  for (int row = 0; row < story.rows_size(); ++row) {
    if (story.rows(row).switches_size() == 1) day.add_best_rows(static_cast<std::uint32_t>(row));
  }
  std::ranges::stable_sort(*day.mutable_best_rows(), {}, [&](std::uint32_t row) {
    const v1::StoryCell& cell = day.cells(static_cast<int>(row));
    return std::tuple(cell.effect() == v1::StoryCell::EFFECT_UNSPECIFIED, cell.effect(),
                      cell.amount());
  });
}

}  // namespace

void add_bad_day(const std::string& title, const sim::ComparedRuns& designs, v1::Story& story) {
  const std::vector<Run> runs = designs.assessed();
  if (story.rows().empty()) add_rows(runs, story);
  // The day's own harm decides, even if no remedy changes it.
  std::optional<Yardstick> lead = Yardstick::lead_for({&runs.front()});
  if (!lead) lead = Yardstick::lead_for(pointers_to(runs));
  v1::StoryDay& day = *story.add_days();
  day.set_title(title);
  if (lead) day.set_measure(lead->heading(runs.front()));
  for (const Run& run : runs) {
    v1::StoryCell& cell = *day.add_cells();
    cell.set_reproduce(run.record->reproduce());
    cell.set_amount_text(lead ? lead->amount_text(run) : "no harm");
    cell.set_clause(lead ? lead->clause(run) : "no harm is done");
    if (!lead) continue;
    cell.set_amount(lead->amount(run).value_or(0));
    if (lead->kind() == Yardstick::Kind::lost_funds && cell.amount() <= 0)
      cell.set_amount_text("nothing stolen");
    if (&run == &runs.front()) {
      cell.set_note(ways_to_members(run));
    } else {
      add_effect(*lead, run, runs.front(), cell);
    }
  }
  rank_remedies(story, day);
}

}  // namespace chokepoint::stories
