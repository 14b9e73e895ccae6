#include "analysis/design/protections.h"

#include <re2/re2.h>

#include <algorithm>
#include <cmath>
#include <tuple>

#include "analysis/design/failures/failures.h"
#include "analysis/design/stated_copies.h"
#include "analysis/judge/record/stored_words.h"
#include "base/sorted.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/origins.h"
#include "scenarios/model/placement.h"
#include "scenarios/model/readable.h"
#include "scenarios/model/scheduling.h"
#include "scenarios/model/standbys.h"

namespace chokepoint::sim {
namespace {

class ProtectionList {
 public:
  void start(const std::string& component, bool is_needed) {
    next_.set_component(component);
    next_.set_is_needed(is_needed);
  }

  v1::Protection& add(std::string_view name, double level, const std::string& text = {}) {
    v1::Protection& one = all_.emplace_back(next_);
    one.set_name(std::string(name));
    one.set_level(level);
    one.set_text(text);
    return one;
  }

  void add_either(std::string_view name, bool holds, const char* yes, const char* no) {
    add(name, holds ? 1 : 0, holds ? yes : no);
  }

  std::vector<v1::Protection> sorted() && {
    std::ranges::sort(all_, [](const v1::Protection& a, const v1::Protection& b) {
      return std::tie(a.component(), a.name()) < std::tie(b.component(), b.name());
    });
    return std::move(all_);
  }

 private:
  v1::Protection next_;
  std::vector<v1::Protection> all_;
};

// Of its replicas and its standby.
std::size_t count_places(const v1::Scenario& design, const v1::Component& spec) {
  const bool is_one_machine =
      spec.replicas().most() == 1 && !is_regional(spec) && !replaces_replicas(spec);
  if (!spec.has_standby() && !spec.in().empty() && (spec.one_place() || is_one_machine)) return 1;
  std::set<std::string> places;
  for (const std::string& place : places_with_standbys(spec)) {
    for (const std::string& below : places_with_racks(design, place)) places.insert(below);
  }
  return places.size();
}

// Whether this number or share of unavailable replicas can be all of them.
bool covers_all_replicas(const v1::Quantity& unavailable, const v1::Component& spec) {
  return unavailable.value() >= (unavailable.unit() == v1::UNIT_RATIO ? 1 : count_copies(spec));
}

void add_scheduling(const v1::Component& spec, ProtectionList& list) {
  const v1::Scheduling& rules = spec.scheduling();
  const bool stops_all = spec.rollout().has_max_unavailable() &&
                         covers_all_replicas(spec.rollout().max_unavailable(), spec);
  list.add_either(protections::kStrategy, !stops_all, "a rolling release",
                  "a release that stops all replicas at once");
  list.add_either(protections::kReadiness, waits_for_readiness(spec), "a readiness check",
                  "no readiness check");
  if (count_copies(spec) < 2) return;
  list.add_either(
      protections::kBudget,
      rules.has_disruption_budget() && !covers_all_replicas(rules.disruption_budget(), spec),
      "a disruption budget", "no budget that keeps a replica running");
  list.add_either(protections::kSpread, rules.apart(), "replicas on different nodes",
                  "no rule that keeps its replicas apart");
}

void add_backup(const v1::Component& spec, ProtectionList& list) {
  if (spec.has_backup()) {
    list.add(protections::kBackupAge, -spec.backup(),
             "a backup that is at most " + exact_duration(spec.backup()) + " old");
  } else if (spec.no_backup()) {
    list.add(protections::kBackupAge, protections::kNoBackup, "no backup");
  }
}

// No field has the retention of a backup, but a draft quotes the line that sets it.
void add_retention(const std::vector<v1::SourceLine>& lines, ProtectionList& list) {
  static const RE2 kSetting("(?i)retention|retained");
  const auto sets_it = [](const v1::SourceLine& one) {
    return RE2::PartialMatch(one.setting(), kSetting);
  };
  if (std::ranges::none_of(lines, sets_it)) return;
  for (const v1::SourceLine& line : lines) {
    if (unsigned amount = 0; RE2::FullMatch(line.value(), R"((\d+))", &amount)) {
      list.add(protections::kRetention, amount, "a backup retention of " + line.value());
      return;
    }
  }
}

double targets_level(const v1::Scenario& design, const std::string& name) {
  if (has_gap(design, name, BalancerGap::targets)) return protections::kNoTargets;
  return has_gap(design, name, BalancerGap::rules) ? protections::kNoRules
                                                   : protections::kHasTargets;
}

}  // namespace

unsigned count_copies(const v1::Component& spec) {
  return spec.replicas().least() + static_cast<unsigned>(standby_count(spec));
}

std::set<std::string> needed_components(const v1::Scenario& design) {
  std::set<std::string> needed;
  for (const auto& entry : design.capabilities()) needed.merge(needed_for(entry.first, design));
  return needed;
}

std::vector<v1::Protection> protections_of(const v1::Scenario& design) {
  const std::set<std::string> needed = needed_components(design);
  ProtectionList list;
  for (const auto& [name, spec] : design.components()) {
    list.start(name, needed.contains(name));
    list.add(protections::kRunning, 1, "replicas");
    if (const std::size_t places = count_places(design, spec); places > 0)
      list.add_either(protections::kZones, places > 1, "copies in several places", "one place");
    if (spec.has_scheduling()) add_scheduling(spec, list);
    add_backup(spec, list);
    add_retention(lines_of(design, name, "backup"), list);
    const double targets =
        spec.service().empty() ? protections::kHasTargets : targets_level(design, name);
    if (targets < protections::kHasTargets) {
      list.add(protections::kTargets, targets,
               targets == protections::kNoRules ? "no rules" : "no targets");
    } else if (!spec.service().empty() && !needed_by(spec).empty()) {
      list.add(protections::kTargets, targets, "targets");
    }
  }
  for (const auto& [name, origin] : design.origins()) {
    if (origin.type() != kStoppedOrigin || design.components().contains(name)) continue;
    list.start(name, true);
    list.add(protections::kRunning, 0, "no replicas");
  }
  return std::move(list).sorted();
}

}  // namespace chokepoint::sim
