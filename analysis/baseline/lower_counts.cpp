#include "analysis/baseline/lower_counts.h"

#include <algorithm>
#include <string>
#include <vector>

#include "analysis/judge/harm.h"
#include "analysis/trust/counts.h"
#include "analysis/trust/theft_words.h"

namespace chokepoint::sim {
namespace {

using Thefts = std::vector<const v1::Finding*>;

// A vault that the report lacks may have been renamed, so it is compared with all thefts.
Thefts thefts_from(const v1::SearchReport& report, const std::string& vault) {
  const bool is_known = count_of(report, vault) != nullptr;
  Thefts thefts;
  for (const v1::Finding& finding : report.findings()) {
    if (is_theft_finding(finding) &&
        (!is_known || std::ranges::count(finding.theft().vaults(), vault) > 0))
      thefts.push_back(&finding);
  }
  return thefts;
}

bool is_no_easier(const v1::Finding& now, const v1::Finding& old) {
  const v1::Theft& theft = now.theft();
  if (!old.has_theft())
    return theft.compromises() >= compromises_in({old.failures().begin(), old.failures().end()});
  // Vaults join and leave a theft when other counts change, and so does their money.
  const bool has_same_vaults = std::ranges::equal(theft.vaults(), old.theft().vaults());
  return theft.compromises() >= old.theft().compromises() &&
         theft.notice_s() >= old.theft().notice_s() &&
         (old.theft().absent_teams().empty() || !theft.absent_teams().empty()) &&
         !(has_same_vaults && old.theft().has_amount() &&
           theft.compromises() == old.theft().compromises() &&
           is_clearly_worse(now.harm(), old.harm(), {}));
}

v1::FindingBaseline theft_change(const v1::SearchReport& baseline, const v1::SearchReport& report,
                                 const v1::Finding& finding) {
  v1::FindingBaseline change;
  change.set_state(v1::BASELINE_STATE_NOT_WORSE);
  for (const std::string& vault : finding.theft().vaults()) {
    const Thefts before = thefts_from(baseline, vault);
    const v1::VaultCount* old = count_of(baseline, vault);
    const v1::SmallestSet& keys = count_of(report, vault)->keys();
    const bool has_fewer_keys =
        old != nullptr && keys.has_at_most() && keys.at_most() < old->keys().at_most();
    const auto covers = [&](const v1::Finding* one) { return is_no_easier(finding, *one); };
    if (std::ranges::any_of(before, covers) && !has_fewer_keys) continue;
    // An older result has no counts, and an unresolved authority may have been as weak.
    const bool was_unknown =
        old != nullptr
            ? old->has_theft() && !old->theft().has_at_most() &&
                  old->theft().at_least() <= finding.theft().compromises()
            : baseline.vaults().empty() && before.empty() &&
                  std::ranges::count(baseline.candidates(), vault, &v1::Candidate::name) > 0;
    if (was_unknown) {
      change.set_state(v1::BASELINE_STATE_UNCERTAIN);
      continue;
    }
    change.set_state(before.empty() || old == nullptr ? v1::BASELINE_STATE_NEW
                                                      : v1::BASELINE_STATE_WORSE);
    if (!before.empty() && old != nullptr) *change.mutable_harm() = before.front()->harm();
    if (has_fewer_keys && std::ranges::any_of(before, covers))
      change.mutable_harm()->set_text("Needs " + std::to_string(old->keys().at_most()) + " keys.");
    break;
  }
  return change;
}

}  // namespace

void compare_thefts(const v1::SearchReport& baseline, v1::SearchReport& report) {
  for (v1::Finding& finding : *report.mutable_findings()) {
    if (finding.has_theft()) *finding.mutable_baseline() = theft_change(baseline, report, finding);
  }
}

bool is_theft_finding(const v1::Finding& finding) { return finding.id().starts_with("theft:"); }

bool is_theft_resolved(const v1::Finding& old, const v1::SearchReport& report) {
  return old.has_theft() && !old.is_inherent() &&
         std::ranges::none_of(old.theft().vaults(), [&](const std::string& vault) {
           const v1::VaultCount* now = count_of(report, vault);
           return now == nullptr
                      ? !report.vaults().empty()
                      : now->has_theft() && now->theft().at_least() <= old.theft().compromises();
         });
}

bool was_theft_known(const v1::EventVerdict& row, const v1::SearchReport& baseline) {
  return !baseline.vaults().empty() &&
         std::ranges::none_of(baseline.events(), [&](const v1::EventVerdict& old) {
           return old.answer() == v1::ANSWER_UNKNOWN &&
                  std::ranges::count(old.theft().vaults(), row.theft().vaults(0)) > 0;
         });
}

}  // namespace chokepoint::sim
