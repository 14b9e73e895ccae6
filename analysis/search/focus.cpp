#include "analysis/search/focus.h"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "analysis/design/failures/events.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/loss.h"
#include "analysis/search/review/listing.h"

namespace chokepoint::sim {
namespace {

std::vector<const Evidence*> first_leads(const std::vector<RankedFinding>& findings) {
  std::vector<const Evidence*> leads;
  for (const RankedFinding& ranked : findings) {
    if (leads.size() < kFirstFindings && ranked.lead != nullptr && !ranked.is_unconfirmed &&
        !ranked.finding.is_inherent() && ranked.finding.same_cause_as().empty())
      leads.push_back(ranked.lead);
  }
  return leads;
}

// Only a larger loss can rank above it.
bool is_in_first_tier(const Evidence* one) {
  return one->outcome.is_fact() && one->exposure.likelihood > Likelihood::remote &&
         !one->exposure.is_bystander;
}

// Its harm rests on something that the design leaves open, and that no run can settle.
bool stays_a_guess(const Evidence& one) {
  const std::optional<v1::Doubt>& doubt = one.outcome.doubt;
  return doubt && is_harmful(one.outcome.harm) && doubt->unknown() != v1::UNKNOWN_RTO;
}

// An estimate or an extrapolation may be too low by this factor.
v1::Loss with_margin(v1::Loss loss) {
  loss.set_budget_share(kClearFactor * loss.budget_share());
  loss.set_seconds(kClearFactor * loss.seconds());
  loss.set_money(kClearFactor * loss.money());
  loss.set_requests(kClearFactor * loss.requests());
  return loss;
}

// Within a finding, the loss of one occurrence decides. Between findings, that of a year does.
bool may_outrank(const Evidence& one, const Evidence& lead) {
  if (one.finding == lead.finding)
    return largest_loss({with_margin(one.outcome.loss), lead.outcome.loss}) == 0;
  const bool is_large_part =
      (kClearFactor - 1) * one.yearly_of_finding.seconds() <= one.yearly.seconds();
  return is_large_part &&
         largest_loss({with_margin(one.yearly_of_finding), lead.yearly_of_finding}) == 0;
}

bool is_close(const Evidence& one, std::vector<const Evidence*> leads, bool has_room) {
  if (stays_a_guess(one)) {
    if (leads.size() < kFirstFindings) return true;
    std::erase_if(leads, [](const Evidence* lead) { return lead->outcome.is_fact(); });
  } else if (has_room) {
    return true;
  }
  const bool is_only_region = one.exposure.likelihood == Likelihood::inherent &&
                              one.outcome.failures.front().kind() == kinds::kPlace;
  if (one.finding.empty() || one.outcome.is_unconfirmed || is_only_region) return false;
  const auto own = std::ranges::find(leads, one.finding, &Evidence::finding);
  if (own != leads.end()) return may_outrank(one, **own);
  return std::ranges::any_of(leads, [&](const Evidence* lead) { return may_outrank(one, *lead); });
}

}  // namespace

Focus focus_of(const SearchEvidence& found, const std::vector<EventRow>& rows) {
  const v1::Scenario& design = found.space.scenario;
  const std::vector<const Evidence*> leads = first_leads(found.findings);
  std::set<const Outcome*> told;
  std::set<const Outcome*> hidden;
  std::set<std::string_view> failing;
  std::map<std::string, std::size_t, std::less<>> passed;  // by event: its place in the focus
  for (const Evidence* lead : leads) told.insert(&lead->outcome);
  for (const EventRow& row : rows) {
    if (row.verdict.answer() == v1::ANSWER_HOLDS)
      passed.emplace(row.verdict.event(), passed.size());
    if (row.verdict.answer() != v1::ANSWER_FAILS || row.outcome == nullptr) continue;
    // Any further harm of a component would bring a hidden row back.
    const std::string_view event = event_of(design, row.outcome->failures);
    if (!row.verdict.is_inherent() || is_place_event(event) || event == events::kFault)
      failing.insert(event);
    (row.verdict.is_inherent() ? hidden : told).insert(row.outcome);
  }
  Focus focus{.has_room =
                  leads.size() < kFirstFindings || !std::ranges::all_of(leads, is_in_first_tier)};
  focus.of_passed_rows.resize(passed.size());
  for (std::size_t index = 0; index < found.all.size(); ++index) {
    const Evidence& one = found.all[index];
    if (told.contains(&one.outcome)) focus.told.push_back(index);
    if (hidden.contains(&one.outcome)) focus.hidden.push_back(index);
    const std::string_view event = event_of(design, one.outcome.failures);
    const bool is_open = !failing.contains(event);
    if (const auto row = passed.find(event); row != passed.end())
      focus.of_passed_rows[row->second].push_back(index);
    if (is_open) focus.of_open_rows.push_back(index);
    if (is_open && !(stays_a_guess(one) && one.outcome.harm.is_estimate() &&
                     !one.outcome.harm.is_extrapolated()))
      focus.decisive.push_back(index);
    if (is_close(one, leads, focus.has_room)) focus.close.push_back(index);
  }
  return focus;
}

}  // namespace chokepoint::sim
