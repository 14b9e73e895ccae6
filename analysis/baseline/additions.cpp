#include "analysis/baseline/additions.h"

#include <algorithm>
#include <vector>

#include "analysis/failures/failures.h"
#include "scenarios/model/needs.h"

namespace chokepoint::sim {
namespace {

// The pairs of adjacent letters that both names have.
std::size_t likeness_of_names(const std::string& one, const std::string& other) {
  std::size_t count = 0;
  for (std::size_t at = 0; at + 1 < one.size(); ++at)
    count += other.find(one.substr(at, 2)) != std::string::npos ? 1 : 0;
  return count;
}

}  // namespace

Additions::Additions(const v1::Scenario& design, const SearchBaseline& baseline,
                     const v1::SearchReport& report)
    : design_(design), baseline_(baseline), relations_(design) {
  // A hand-written capability, or one with an objective, is always compared.
  if (design.origins().empty()) return;
  for (const auto& cuts : report.capabilities()) added_.insert(cuts.capability());
  std::vector<std::string> gone;
  for (const auto& cuts : baseline.report.capabilities()) {
    if (added_.erase(cuts.capability()) == 0) gone.push_back(cuts.capability());
  }
  // Each one that is gone may have been renamed.
  for (const std::string& old : gone) {
    const auto successor = std::ranges::max_element(
        added_, {}, [&](const std::string& name) { return likeness_of_names(old, name); });
    if (successor != added_.end()) added_.erase(successor);
  }
  for (const auto& [name, capability] : design.capabilities()) {
    if (capability.has_slo()) added_.erase(name);
  }
}

std::set<std::string> Additions::capabilities_in(const v1::Finding& finding,
                                                 const v1::Harm& harm) const {
  std::set<std::string> names = added_;
  if (!baseline_.design || !relations_.has_assumed_calls()) return names;
  std::set<std::string> weak;
  for (const std::string& point : finding.weak_points()) weak.insert(owner_of(design_, point));
  for (const v1::CapabilityHarm& one : harm.capabilities()) {
    const std::string& capability = one.capability();
    if (weak.empty() || !baseline_.design->capabilities().contains(capability)) continue;
    const std::set<std::string> before = needed_for(capability, *baseline_.design);
    const std::set<std::string> now = needed_for(capability, design_);
    // A new component may be a needed one under another name.
    const auto is_newly_assumed = [&](const std::string& name) {
      return now.contains(name) && !before.contains(name) &&
             baseline_.design->components().contains(name) &&
             !relations_.is_surely_needed(name, capability);
    };
    if (std::ranges::all_of(weak, is_newly_assumed)) names.insert(capability);
  }
  return names;
}

void Additions::note(const v1::Finding& finding, const v1::Harm& harm) {
  const bool has_added = std::ranges::any_of(
      harm.capabilities(), [&](const auto& one) { return added_.contains(one.capability()); });
  weaknesses_.try_emplace(finding.id(), (has_added ? "the new part fails if "
                                                   : "an assumed call may pass on the harm if ") +
                                            finding.title());
}

v1::Harm harm_without(v1::Harm harm, const std::set<std::string>& capabilities) {
  auto& all = *harm.mutable_capabilities();
  const auto rest = std::ranges::remove_if(
      all, [&](const v1::CapabilityHarm& one) { return capabilities.contains(one.capability()); });
  if (rest.empty()) return harm;
  all.erase(rest.begin(), rest.end());
  return all.empty() ? v1::Harm() : harm;
}

}  // namespace chokepoint::sim
