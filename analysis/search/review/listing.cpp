#include "analysis/search/review/listing.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>

#include "analysis/design/failures/failures.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/record/reading.h"
#include "analysis/search/review/identity.h"

namespace chokepoint::sim {

namespace {

// One finding for each cause, also those that rest on a guess.
FindingList leading_findings(const v1::SearchReport& report) {
  FindingList leading;
  for (const v1::Finding& finding : report.findings()) {
    if (!finding.is_inherent() && finding.same_cause_as().empty()) leading.push_back(&finding);
  }
  for (const v1::Finding& finding : report.unconfirmed()) leading.push_back(&finding);
  // A hang that the user can prevent matters more than a provider's outage.
  std::ranges::stable_partition(leading, [](const v1::Finding* one) {
    return one->question().empty() ? !is_service_outage(*one)
                                   : one->kind() == weaknesses::kTimeouts;
  });
  return leading;
}

bool is_added_to_search(const v1::Finding* finding) {
  constexpr std::array kAddedKinds = {weaknesses::kGameDay, weaknesses::kRelease,
                                      weaknesses::kBackup, weaknesses::kStopped,
                                      weaknesses::kTargets};
  return std::ranges::contains(kAddedKinds, finding->kind());
}

}  // namespace

FindingList listed_findings(const v1::SearchReport& report) {
  if (!report.has_baseline()) return leading_findings(report);
  FindingList listed;
  for (const v1::Finding& finding : report.findings()) {
    const bool has_changed = finding.baseline().state() > v1::BASELINE_STATE_NOT_WORSE;
    if (!finding.is_inherent() && (finding.same_cause_as().empty() || has_changed))
      listed.push_back(&finding);
  }
  return listed;
}

FindingList numbered_findings(const v1::SearchReport& report) {
  FindingList numbered = leading_findings(report);
  for (const v1::Finding& finding : report.findings()) {
    if (finding.is_inherent() || !finding.same_cause_as().empty()) numbered.push_back(&finding);
  }
  std::erase_if(numbered, is_added_to_search);
  return numbered;
}

FindingList first_findings(const v1::SearchReport& report) {
  FindingList first = listed_findings(report);
  std::erase_if(first, [&](const v1::Finding* one) {
    return !one->question().empty() ||
           (report.has_baseline() && one->baseline().state() <= v1::BASELINE_STATE_NOT_WORSE);
  });
  first.resize(std::min(first.size(), kFirstFindings));
  return first;
}

FindingList questioned_findings(const v1::SearchReport& report) {
  if (report.has_baseline()) return {};
  FindingList open = leading_findings(report);
  std::erase_if(open, [](const v1::Finding* one) {
    return one->question().empty() || one->doubt().unknown() == v1::UNKNOWN_ENDS;
  });
  open.resize(std::min(open.size(), kFirstFindings - first_findings(report).size()));
  return open;
}

void number_findings(v1::SearchReport& report) {
  std::map<const v1::Finding*, std::uint32_t> numbers;
  std::uint32_t next = 0;
  for (const v1::Finding* finding : numbered_findings(report)) numbers[finding] = ++next;
  for (auto* findings : {report.mutable_findings(), report.mutable_unconfirmed()}) {
    for (v1::Finding& finding : *findings) finding.set_number(numbers[&finding]);
  }
}

const v1::Finding* finding_with_id(const v1::SearchReport& report, const std::string& id) {
  for (const auto* findings : {&report.findings(), &report.unconfirmed()}) {
    const auto found = std::ranges::find(*findings, id, &v1::Finding::id);
    if (found != findings->end()) return &*found;
  }
  return nullptr;
}

bool is_shown_row(const v1::SearchReport& report, const v1::EventVerdict& row) {
  if (!row.is_inherent()) return true;
  const v1::Finding* finding = finding_with_id(report, row.finding());
  return row.answer() == v1::ANSWER_FAILS && finding != nullptr && !finding->is_inherent();
}

}  // namespace chokepoint::sim
