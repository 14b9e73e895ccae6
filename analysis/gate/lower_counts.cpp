#include "analysis/gate/lower_counts.h"

#include <algorithm>
#include <string>
#include <vector>

#include "analysis/design/trust/counts.h"
#include "analysis/judge/record/thresholds.h"
#include "analysis/search/review/identity.h"
#include "analysis/search/words/theft_words.h"

namespace chokepoint::sim {
namespace {

using Thefts = std::vector<const v1::Finding*>;

bool robs(const v1::Finding& finding, const std::string& vault) {
  return std::ranges::contains(finding.theft().vaults(), vault);
}

class TheftComparison {
 public:
  TheftComparison(const v1::Scenario& design, const v1::SearchReport& baseline,
                  const v1::SearchReport& report)
      : design_(design), baseline_(baseline), report_(report) {}

  v1::FindingBaseline change_of(const v1::Finding& finding) const {
    v1::FindingBaseline worst;
    for (const std::string& vault : finding.theft().vaults()) {
      const v1::FindingBaseline change = change_at(finding, vault);
      if (change.state() > worst.state()) worst = change;
    }
    return worst;
  }

 private:
  // A vault that the baseline lacks may have been renamed, or may have joined a known theft.
  Thefts earlier_thefts(const v1::Finding& finding, const std::string& vault) const {
    const bool is_known = count_of(baseline_, vault) != nullptr;
    const auto is_related = [&](const std::string& old) {
      return is_known ? old == vault : count_of(report_, old) == nullptr || robs(finding, old);
    };
    Thefts thefts;
    for (const v1::Finding& old : baseline_.findings()) {
      if (std::ranges::any_of(old.theft().vaults(), is_related)) thefts.push_back(&old);
    }
    return thefts;
  }

  bool is_no_easier(const v1::Finding& now, const v1::Finding& old) const {
    const v1::Theft& theft = now.theft();
    // Known vaults join a theft when their own counts change. They are judged by their own thefts.
    double amount = theft.amount();
    for (const std::string& vault : theft.vaults()) {
      if (!robs(old, vault) && count_of(baseline_, vault) != nullptr)
        amount -= design_.components().at(vault).funds().amount();
    }
    return theft.compromises() >= old.theft().compromises() &&
           theft.notice_s() >= old.theft().notice_s() &&
           (old.theft().absent_teams().empty() || !theft.absent_teams().empty()) &&
           (!old.theft().has_amount() || amount <= kClearFactor * old.theft().amount());
  }

  // A result without counts knows only a greedy set, and no places or travelling lies.
  v1::BaselineState state_against_greedy_sets(const v1::Finding& finding,
                                              const std::string& vault) const {
    const v1::SmallestSet& keys = count_of(report_, vault)->keys();
    v1::BaselineState state = v1::BASELINE_STATE_UNCERTAIN;
    for (const v1::Finding& old : baseline_.findings()) {
      if (!is_theft_finding(old) || !std::ranges::contains(old.affected(), vault)) continue;
      const unsigned before = compromises_in({old.failures().begin(), old.failures().end()});
      if (finding.theft().compromises() >= before) return v1::BASELINE_STATE_NOT_WORSE;
      if (keys.has_at_most() && keys.at_most() < before) state = v1::BASELINE_STATE_WORSE;
    }
    return state;
  }

  v1::FindingBaseline change_at(const v1::Finding& finding, const std::string& vault) const {
    v1::FindingBaseline change;
    if (baseline_.vaults().empty() &&
        std::ranges::contains(baseline_.candidates(), vault, &v1::Candidate::name)) {
      change.set_state(state_against_greedy_sets(finding, vault));
      return change;
    }
    const Thefts before = earlier_thefts(finding, vault);
    const v1::VaultCount* old = count_of(baseline_, vault);
    const v1::SmallestSet& keys = count_of(report_, vault)->keys();
    const bool is_covered = std::ranges::any_of(
        before, [&](const v1::Finding* one) { return is_no_easier(finding, *one); });
    if (is_covered && old != nullptr && keys.has_at_most() &&
        keys.at_most() < old->keys().at_most()) {
      change.set_state(v1::BASELINE_STATE_WORSE);
      change.mutable_harm()->set_text("Needs " + std::to_string(old->keys().at_most()) + " keys.");
    } else if (is_covered || (old == nullptr && before.empty() && finding.is_inherent())) {
      change.set_state(v1::BASELINE_STATE_NOT_WORSE);
    } else if (old != nullptr && old->has_theft() && !old->theft().has_at_most() &&
               old->theft().at_least() <= finding.theft().compromises()) {
      change.set_state(
          v1::BASELINE_STATE_UNCERTAIN);  // its unresolved authority may have been as weak
    } else if (before.empty()) {
      change.set_state(v1::BASELINE_STATE_NEW);
    } else {
      change.set_state(v1::BASELINE_STATE_WORSE);
      const auto same = std::ranges::find(before, finding.id(), &v1::Finding::id);
      *change.mutable_harm() = (same == before.end() ? before.front() : *same)->harm();
    }
    return change;
  }

  const v1::Scenario& design_;
  const v1::SearchReport& baseline_;
  const v1::SearchReport& report_;
};

}  // namespace

void compare_thefts(const v1::Scenario& design, const v1::SearchReport& baseline,
                    v1::SearchReport& report) {
  for (v1::Finding& finding : *report.mutable_findings()) {
    if (finding.has_theft())
      *finding.mutable_baseline() = TheftComparison(design, baseline, report).change_of(finding);
  }
}

bool is_theft_finding(const v1::Finding& finding) { return finding.kind() == weaknesses::kTheft; }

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
                  std::ranges::contains(old.theft().vaults(), row.theft().vaults(0));
         });
}

}  // namespace chokepoint::sim
