#include "analysis/sources/cure.h"

#include <google/protobuf/util/message_differencer.h>

#include <algorithm>

#include "analysis/sources/stated_copies.h"
#include "scenarios/model/scheduling.h"

namespace chokepoint::sim {
namespace {

bool needs_standby(const v1::SearchReport& report, const std::string& name) {
  return std::ranges::any_of(report.findings(), [&](const v1::Finding& finding) {
    return std::ranges::any_of(finding.remedies(), [&](const v1::Remedy& remedy) {
      return remedy.component() == name && remedy.move() == "standby";
    });
  });
}

// A service that defeats no redundancy may be single on purpose, as a scheduler is.
bool scales_other_singleton(const SearchedDesign& before, const v1::Scenario& after) {
  return std::ranges::any_of(before.report.source_review().parts(), [&](const v1::WeakPart& one) {
    const std::string& name = one.component();
    if (one.bearing() == v1::BEARING_DEFEATS || !is_single_copy(before.design, name)) return false;
    const v1::Component& spec = before.design.components().at(name);
    return spec.type() == "service" && !spec.external() && asks_for_copies(after, name);
  });
}

}  // namespace

bool may_cure(const SearchedDesign& before, const v1::WeakPart& part, const v1::Scenario& after) {
  const std::string& name = part.component();
  const auto is_kept = [&](const std::string& one) { return asks_for_copies(after, one); };
  if (after.components_size() < before.design.components_size() ||
      after.capabilities_size() < before.design.capabilities_size() ||
      !std::ranges::all_of(part.defeats(), is_kept))
    return false;
  if (scales_other_singleton(before, after)) return false;
  // More replicas would split the data that one node holds.
  if (is_single_copy(before.design, name) && is_bound_to_node(before.design.components().at(name)))
    return false;
  // A further replica would only hide a release that stops too many.
  if (std::ranges::count(part.lines(), name + ".rollout", &v1::SourceLine::of) > 0) return false;
  const auto changed = after.components().find(name);
  if (changed == after.components().end()) return true;  // copies may get other names
  const v1::Component& spec = changed->second;
  const bool is_managed_store = !spec.service().empty() && spec.type() != "service";
  if (needs_standby(before.report, name) && !spec.has_standby() && !spec.has_quorum() &&
      !is_managed_store)
    return false;
  return !google::protobuf::util::MessageDifferencer::Equals(spec,
                                                             before.design.components().at(name));
}

bool is_cured(const SearchedDesign& before, const v1::WeakPart& part, const SearchedDesign& after) {
  const auto& known = before.report.source_review().parts();
  return std::ranges::none_of(after.report.source_review().parts(), [&](const v1::WeakPart& one) {
    const std::string& name = one.component();
    const bool is_new = std::ranges::count(known, name, &v1::WeakPart::component) == 0;
    return (name == part.component() || is_new) &&
           (one.bearing() == v1::BEARING_DEFEATS || is_single_copy(after.design, name));
  });
}

}  // namespace chokepoint::sim
