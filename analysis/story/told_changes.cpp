#include "analysis/story/told_changes.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "analysis/judge/record/damages.h"

namespace chokepoint::stories {
namespace {

using v1::AccountLine;

bool measures(const Yardstick& harm, const sim::EntryKey& key) {
  const bool is_downtime = sim::counts_downtime(key.line);
  switch (harm.kind()) {
    case Yardstick::Kind::lost_funds:
    case Yardstick::Kind::bad_debt:
      return key.line == AccountLine::KIND_FUNDS;
    case Yardstick::Kind::lost_data:
      return key.line == AccountLine::KIND_ALL_DATA;
    case Yardstick::Kind::outage:
      return is_downtime && (key.capability.empty() || key.capability == harm.capability());
    case Yardstick::Kind::stopped_members:
    case Yardstick::Kind::failed_requests:
      return is_downtime;
    case Yardstick::Kind::lost_writes:
      return key.line == AccountLine::KIND_LOST_WRITES;
    case Yardstick::Kind::damage:
      return key.line == harm.damage()->line;
    case Yardstick::Kind::late_messages:
      return key.line == AccountLine::KIND_LATE_WORK;
    case Yardstick::Kind::slow_answers:
      return key.line == AccountLine::KIND_SLOW_ANSWERS;
  }
  return false;
}

}  // namespace

ToldChanges::ToldChanges(const Run& run, const Run& reference)
    : run_(run),
      reference_(reference),
      comparison_(sim::compare_runs(Runs{&reference, &run})),
      decision_(sim::decide_day(comparison_.books, 0, 1, 0)) {}

bool ToldChanges::is_shown_by(const Yardstick& harm, bool is_gain) const {
  return is_gain ? harm.is_less(run_, reference_) : harm.is_less(reference_, run_);
}

bool ToldChanges::changes(const Yardstick& lead, bool is_gain) const {
  return is_shown_by(lead, is_gain) &&
         std::ranges::any_of(decision_.changes, [&](const sim::HarmChange& one) {
           return (one.saved > 0) == is_gain && measures(lead, one.key);
         });
}

std::string ToldChanges::figures_of(const Yardstick& harm, bool compares) const {
  const bool has_both =
      harm.amount(run_).value_or(0) > 0 && harm.amount(reference_).value_or(0) > 0;
  return harm.clause(run_) +
         (compares && has_both ? " instead of " + harm.amount_text(reference_) : "");
}

std::string ToldChanges::clause_of(const sim::HarmChange& change, bool compares) const {
  const bool is_gain = change.saved > 0;
  for (const Yardstick& harm : Yardstick::all_for({&reference_, &run_})) {
    if (measures(harm, change.key) && is_shown_by(harm, is_gain)) return figures_of(harm, compares);
  }
  if (change.key.line == AccountLine::KIND_MISSED_OBJECTIVES)
    return is_gain ? "it meets its objectives" : "it misses its objectives";
  // Only other seeds or targets show it.
  const v1::DayDifference one = comparison_.difference_of(change, 1, 0);
  return fmt::format("all runs together give {} instead of {}", one.harm_text(),
                     one.first_harm_text());
}

std::vector<std::string> ToldChanges::other_clauses(const Yardstick& lead, bool are_gains,
                                                    bool compares) const {
  std::vector<std::string> clauses;
  const v1::Harm& harm = run_.record->judgement().harm();
  const bool is_risky = !are_gains && harm.has_risk() && comparison_.books.days[0].designs[0].holds;
  if (is_risky)
    clauses.push_back(
        fmt::format("it fails in {} of {} runs", harm.risk().bad_runs(), harm.risk().runs()));
  const auto& designs = comparison_.books.designs;
  if (!are_gains && designs[1].fails_at_rest && !designs[0].fails_at_rest)
    clauses.emplace_back("it fails even without a fault");
  for (const sim::HarmChange& change : decision_.changes) {
    const bool is_verdict = change.key.line == AccountLine::KIND_MISSED_OBJECTIVES;
    // The figure of a gain or a loss needs no word on its verdict.
    if ((change.saved > 0) != are_gains || change.key.line == AccountLine::KIND_USER_SHARE ||
        (measures(lead, change.key) && (is_risky || is_shown_by(lead, are_gains))) ||
        (is_verdict && (is_risky || is_shown_by(lead, are_gains) || !clauses.empty())))
      continue;
    if (std::string clause = clause_of(change, compares); !std::ranges::contains(clauses, clause))
      clauses.push_back(std::move(clause));
  }
  // Bad debt passes on a theft, so the account may have no entry for it. The lender has.
  for (const Yardstick& debt : Yardstick::all_for({&reference_, &run_})) {
    if (debt.kind() != Yardstick::Kind::bad_debt || lead.kind() == debt.kind() ||
        is_shown_by(lead, are_gains) || !is_shown_by(debt, are_gains))
      continue;
    if (std::string clause = figures_of(debt, compares); !std::ranges::contains(clauses, clause))
      clauses.push_back(std::move(clause));
  }
  return clauses;
}

}  // namespace chokepoint::stories
