#include "analysis/gate/acceptances.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>

#include "base/instant.h"
#include "base/sorted.h"

namespace chokepoint::sim {
namespace {

enum class Written : std::uint8_t { in_scenario, in_new_comment, in_old_comment };

class AcceptedRisk {
 public:
  AcceptedRisk(const v1::Acceptance& acceptance, Written written, const v1::Scenario& design,
               const v1::SearchReport& earlier)
      : acceptance_(acceptance), written_(written), design_(design), earlier_(earlier) {}

  // A finding with a further, new weak point is another risk.
  bool covers(const v1::Finding& finding) const {
    if (names(finding.id())) return true;
    const auto old = std::ranges::find(earlier_.findings(), finding.id(), &v1::Finding::id);
    bool has_any = false;
    for (const std::string& point : finding.weak_points()) {
      const bool is_covered = covers_part(point);
      has_any |= is_covered;
      if (!is_covered &&
          (old == earlier_.findings().end() || !std::ranges::contains(old->weak_points(), point)))
        return false;
    }
    return has_any;
  }

  // A comment at a changed line accepts that change. What changes cause follows from those alone.
  bool leaves_to_changes(const v1::Finding& finding, const v1::BaselineComparison& result) const {
    const auto causes_it = [&](const v1::SourceChange& one) {
      return std::ranges::contains(one.findings(), finding.id());
    };
    const auto is_here = [&](const v1::SourceChange& one) { return is_at(one.location()); };
    return acceptance_.about().empty() && std::ranges::any_of(result.changes(), causes_it) &&
           std::ranges::any_of(result.changes(), is_here);
  }

  bool covers(const v1::SourceChange& change) const {
    const auto is_named = [&](const std::string& name) { return names(name); };
    const bool is_old = written_ == Written::in_old_comment;
    // What is removed has the line of a neighbour, which an older comment is about.
    if (is_old && change.action() == v1::CHANGE_ACTION_REMOVED && change.attribute().empty())
      return false;
    // A broken change needs an acceptance of its own; one for the component does not cover it.
    if (change.change_class() == v1::CHANGE_CLASS_BROKEN)
      return !is_old && (is_at(change.location()) || names_resource(change.location()));
    const auto is_here = [&](const v1::SourceLine& line) { return is_at(line); };
    const auto is_of_named_part = [&](const v1::ProtectionChange& one) {
      return !one.is_worse() || names_resource(one.origin()) || is_at(one.origin());
    };
    const bool names_parts = change.is_worse() && !change.protections().empty() &&
                             std::ranges::all_of(change.protections(), is_of_named_part);
    return is_at(change.location()) || names_resource(change.location()) || names_parts ||
           std::ranges::any_of(change.location().lines(), is_here) ||
           (!change.components().empty() && std::ranges::all_of(change.components(), is_named));
  }

 private:
  // Other root modules and namespaces have resources of the same name.
  bool names_resource(const v1::Origin& origin) const {
    if (!names(origin.resource())) return false;
    if (written_ == Written::in_scenario) return true;
    const std::filesystem::path file = acceptance_.location().file();
    if (origin.type().starts_with("terraform/"))
      return std::filesystem::path(origin.file()).parent_path() == file.parent_path();
    const auto is_passed = [&](const v1::SourceLine& next) { return origin.line() >= next.line(); };
    return origin.file() == file && origin.line() >= acceptance_.location().line() &&
           std::ranges::none_of(acceptance_.location().lines(), is_passed);
  }
  bool names(const std::string& name) const {
    return std::ranges::contains(acceptance_.about(), name);
  }

  bool is_at(const auto& place) const {
    return place.line() > 0 && place.line() == acceptance_.location().line() &&
           place.file() == acceptance_.location().file();
  }

  bool covers_part(const std::string& name) const {
    const auto origin = design_.origins().find(name);
    if (origin == design_.origins().end()) return names(name);
    const auto is_here = [&](const v1::SourceLine& line) { return is_at(line); };
    return names(name) || names_resource(origin->second) || is_at(origin->second) ||
           std::ranges::any_of(origin->second.lines(), is_here);
  }

  const v1::Acceptance& acceptance_;
  Written written_;
  const v1::Scenario& design_;
  const v1::SearchReport& earlier_;
};

// To accept a change is to accept the findings that only it causes, and the other way round.
void pass_on(v1::SearchReport& report) {
  auto& findings = *report.mutable_findings();
  for (v1::Finding& finding : findings) {
    const auto first = std::ranges::find(findings, finding.same_cause_as(), &v1::Finding::id);
    if (!finding.has_acceptance() && first != findings.end() && first->has_acceptance())
      *finding.mutable_acceptance() = first->acceptance();
  }
  if (!report.has_baseline()) return;
  auto& changes = *report.mutable_baseline()->mutable_changes();
  for (v1::Finding& finding : findings) {
    std::vector<v1::SourceChange*> causes;
    for (v1::SourceChange& change : changes) {
      if (std::ranges::contains(change.findings(), finding.id())) causes.push_back(&change);
    }
    if (!finding.has_acceptance() && !causes.empty() &&
        std::ranges::all_of(causes, &v1::SourceChange::has_acceptance))
      *finding.mutable_acceptance() = causes.front()->acceptance();
  }
  for (v1::SourceChange& change : changes) {
    const v1::Acceptance* last = nullptr;
    const auto is_accepted = [&](const std::string& id) {
      const v1::Finding& finding = *std::ranges::find(findings, id, &v1::Finding::id);
      last = &finding.acceptance();
      return finding.has_acceptance();
    };
    if (!change.has_acceptance() && change.change_class() != v1::CHANGE_CLASS_BROKEN &&
        change.protections().empty() && std::ranges::all_of(change.findings(), is_accepted) &&
        last != nullptr)
      *change.mutable_acceptance() = *last;
  }
}

}  // namespace

std::chrono::sys_days current_day() {
  return std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());
}

void apply_acceptances(const v1::Scenario& design, const std::vector<v1::Acceptance>& comments,
                       std::chrono::sys_days today, const v1::SearchReport& earlier,
                       v1::SearchReport& report,
                       const std::vector<v1::Acceptance>& earlier_comments) {
  std::vector<v1::Acceptance> all = comments;
  for (const std::string& name : sorted_names(design.accepted())) {
    v1::Acceptance& entry = all.emplace_back(design.accepted().at(name));
    if (entry.about().empty()) entry.add_about(name);
  }
  v1::BaselineComparison unused;
  v1::BaselineComparison& result = report.has_baseline() ? *report.mutable_baseline() : unused;
  for (std::size_t index = 0; index < all.size(); ++index) {
    const v1::Acceptance& acceptance = all[index];
    const auto last = parse_instant(acceptance.until());
    if (acceptance.reason().empty() || (!acceptance.until().empty() && !last)) {
      result.add_caveats(fmt::format(
          "The acceptance for {}:{} does not count. Write: chokepoint:accept [until=2027-03-31] "
          "REASON.",
          acceptance.location().file(), acceptance.location().line()));
      *result.add_unmatched_acceptances() = acceptance;
      continue;
    }
    if (last && std::chrono::floor<std::chrono::days>(*last) < today) {
      *result.add_expired_acceptances() = acceptance;
      continue;
    }
    const auto count_in = [&](const std::vector<v1::Acceptance>& some) {
      return std::ranges::count(some, acceptance.reason(), &v1::Acceptance::reason);
    };
    const Written written = index >= comments.size() ? Written::in_scenario
                            : count_in(comments) > count_in(earlier_comments)
                                ? Written::in_new_comment
                                : Written::in_old_comment;
    const AcceptedRisk risk(acceptance, written, design, earlier);
    bool is_used = false;
    const auto apply = [&](auto& one) {
      if (!risk.covers(one)) return;
      is_used = true;
      if (!one.has_acceptance()) *one.mutable_acceptance() = acceptance;
    };
    for (auto* findings : {report.mutable_findings(), report.mutable_unconfirmed()}) {
      for (v1::Finding& finding : *findings) {
        if (!finding.is_inherent() && !risk.leaves_to_changes(finding, result)) apply(finding);
      }
    }
    for (v1::SourceChange& change : *result.mutable_changes()) {
      if (change.is_worse() || change.change_class() == v1::CHANGE_CLASS_NOT_JUDGED) apply(change);
    }
    // The weakness of an older comment is no part of this change.
    if (!is_used && written != Written::in_old_comment)
      *result.add_unmatched_acceptances() = acceptance;
  }
  if (!all.empty()) pass_on(report);
}

}  // namespace chokepoint::sim
