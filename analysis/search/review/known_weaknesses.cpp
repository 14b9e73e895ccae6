#include "analysis/search/review/known_weaknesses.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <tuple>
#include <utility>
#include <vector>

#include "analysis/design/failures/gray_failures.h"
#include "analysis/design/failures/redundancy.h"
#include "analysis/judge/harm.h"

namespace chokepoint::sim {
namespace {

// Whether `failure` says better than `other` what the loss of a component's machine does. A
// scheduler or a group replaces a lost machine, so a crash for good comes last.
bool shows_machine_loss(const v1::Candidate& failure, const v1::Candidate& other) {
  constexpr std::array kOrder = {kinds::kNode, kinds::kReplica, kinds::kComponent};
  return std::ranges::find(kOrder, failure.kind()) < std::ranges::find(kOrder, other.kind());
}

std::set<std::string> weak_components(const v1::Finding& finding) {
  std::set<std::string> names;
  for (const std::string& point : finding.weak_points()) {
    const std::size_t slash = point.find('/');
    names.insert(point.substr(0, slash));
    if (slash != std::string::npos) names.insert(point.substr(slash + 1));
  }
  return names;
}

// Empty unless the set is the loss of a node that the design names.
std::string lost_node(const v1::Scenario& design, const v1::FailureSet& set) {
  if (set.failures_size() != 1 || set.failures(0).kind() != kinds::kNode) return {};
  const auto spec = design.components().find(set.failures(0).name());
  return spec == design.components().end() ? "" : spec->second.scheduling().node();
}

bool hits_single_instance(const v1::Scenario& design, const v1::Candidate& failure) {
  const auto spec = design.components().find(failure.name());
  return spec != design.components().end() && is_single_instance(spec->second);
}

}  // namespace

Failures equivalent_failures(const v1::Scenario& design, Failures failures,
                             const v1::Scenario& other) {
  for (v1::Candidate& failure : failures) {
    const std::string kind = failure.kind();
    const bool is_of_machine = kind == kinds::kComponent || kind_of(failure).is_like_crash;
    if (!is_of_machine || !hits_single_instance(design, failure) ||
        hits_single_instance(other, failure))
      continue;
    if (kind == kinds::kComponent) failure.set_kind(std::string(kinds::kReplica));
    failure.set_name(failure.name() + "/0");
  }
  return failures;
}

KnownWeaknesses::KnownWeaknesses(const v1::SearchReport& baseline, const v1::SearchReport& report,
                                 const v1::Scenario& design)
    : design_(design),
      before_(index_of(baseline)),
      after_(index_of(report)),
      margin_{.min_outage = report.min_outage_s()} {
  for (const v1::Candidate& one : baseline.candidates()) old_names_.insert(one.name());
  for (const auto& cuts : report.capabilities()) margin_.unmatched.insert(cuts.capability());
  for (const auto& cuts : baseline.capabilities()) margin_.unmatched.erase(cuts.capability());
}

KnownWeaknesses::SetIndex KnownWeaknesses::index_of(const v1::SearchReport& report) {
  SetIndex index;
  for (const v1::Finding& finding : report.findings()) {
    for (const v1::FailureSet& set : failure_sets(finding)) {
      index[failure_key(failures_in(set))] = {set, &finding};
    }
  }
  return index;
}

bool KnownWeaknesses::has_improved(const FailureKey& key, const IndexedSet& old) const {
  const auto now = after_.find(key);
  return now == after_.end() || now->second.finding->is_inherent() ||
         severity_of(old.set.harm()) > 2 * severity_of(now->second.set.harm());
}

// Each weak component was weak in `old` too, or is new and takes the place of one that is gone.
bool KnownWeaknesses::match_weak_points(const v1::Finding& finding, const v1::Finding& old,
                                        Renames& renames) const {
  const std::set<std::string> before = weak_components(old);
  for (const std::string& name : weak_components(finding)) {
    if (before.contains(name)) continue;
    if (old_names_.contains(name)) return false;
    const auto known = std::ranges::find(renames, name, &Renames::value_type::second);
    const auto gone = std::ranges::find_if(before, [&](const std::string& other) {
      if (known != renames.end()) return other == known->first;
      return !design_.components().contains(other) && !renames.contains(other);
    });
    if (gone == before.end()) return false;
    renames[*gone] = name;
  }
  return true;
}

const KnownWeaknesses::IndexedSet* KnownWeaknesses::predecessor(const v1::Finding& finding,
                                                                const v1::FailureSet& set) {
  const IndexedSet* best = nullptr;
  Renames best_renames = renames_;
  const auto likeness = [&](const IndexedSet& old) {
    return std::tuple(!is_clearly_worse(set.harm(), old.set.harm(), margin_),
                      old.set.failures(0).kind() == set.failures(0).kind(),
                      -std::abs(severity_of(old.set.harm()) - severity_of(set.harm())));
  };
  for (const auto& [key, old] : before_) {
    const std::size_t size = count_failures(old.set);
    const bool is_comparable =
        size > 0 && size <= count_failures(set) && !is_gray(old.set.failures(0));
    if (!is_comparable || old.finding->is_inherent() || !has_improved(key, old)) continue;
    Renames renames = renames_;
    if (!match_weak_points(finding, *old.finding, renames)) continue;
    if (best != nullptr && likeness(old) <= likeness(*best)) continue;
    best = &old;
    best_renames = std::move(renames);
  }
  renames_ = std::move(best_renames);
  if (best != nullptr) moved_.insert(best->finding->id());
  return best;
}

v1::FailureSet KnownWeaknesses::counterpart(const v1::Finding& finding, const v1::FailureSet& set) {
  const auto same = before_.find(failure_key(failures_in(set)));
  if (same == before_.end()) {
    // The loss of a node is named after a component on it, so a new one gives it a second name.
    const std::string node = lost_node(design_, set);
    if (!node.empty() && !old_names_.contains(set.failures(0).name())) {
      for (const auto& [key, old] : before_) {
        if (lost_node(design_, old.set) == node) return old.set;
      }
    }
    // A component whose crash did no harm cannot have inherited a weakness.
    const bool has_held = set.failures_size() == 1 && set.failures(0).kind() == kinds::kComponent &&
                          was_harmless(set.failures(0));
    const IndexedSet* old = has_held ? nullptr : predecessor(finding, set);
    if (old != nullptr) return old->set;
  } else {
    // What took the failure of all replicas now takes that of one machine.
    const v1::Candidate& failure = set.failures(0);
    const bool has_lost_redundancy = same->second.finding->is_inherent() &&
                                     failure.kind() != kinds::kRestart &&
                                     hits_single_instance(design_, failure);
    if (!has_lost_redundancy) return same->second.set;
  }
  v1::FailureSet harmless = set;
  harmless.clear_harm();
  return harmless;
}

Failures KnownWeaknesses::new_failures_to_report(const v1::Finding& finding,
                                                 const Failures& failures) const {
  if (failures.size() != 1 || failures.front().kind() != kinds::kComponent) return failures;
  v1::Candidate best = failures.front();
  for (const v1::FailureSet& set : failure_sets(finding)) {
    if (set.failures_size() == 1 && shows_machine_loss(set.failures(0), best) &&
        owner_of(design_, set.failures(0).name()) == failures.front().name() &&
        !before_.contains(failure_key(failures_in(set))))
      best = set.failures(0);
  }
  return {best};
}

bool KnownWeaknesses::is_resolved(const v1::Finding& old) const {
  if (old.is_inherent() || moved_.contains(old.id())) return false;
  return std::ranges::all_of(failure_sets(old), [&](const v1::FailureSet& set) {
    const auto now = after_.find(failure_key(failures_in(set)));
    return now == after_.end() || now->second.finding->is_inherent();
  });
}

}  // namespace chokepoint::sim
