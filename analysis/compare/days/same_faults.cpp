#include "analysis/compare/days/same_faults.h"

#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <array>
#include <vector>

#include "analysis/design/spared_parts.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/record/no_fault.h"
#include "scenarios/model/defects.h"

namespace chokepoint::sim {
namespace {

bool happens_in(const v1::RunRecord& record, const std::string& fault) {
  return std::ranges::any_of(record.intervals(), [&](const v1::Interval& interval) {
    return interval.scope() == "fault" && interval.subject() == fault;
  });
}

// `--fault` gives each design a start of its own, and the worst target that it has.
void clear_overridden_fields(const v1::RunRecord& record, const std::string& name,
                             v1::Fault& fault) {
  const std::string prefix = "faults." + name + ".";
  for (const std::string& change : record.overrides()) {
    if (!change.starts_with(prefix)) continue;
    const std::string key = change.substr(prefix.size(), change.find('=') - prefix.size());
    if (const auto* field = v1::Fault::descriptor()->FindFieldByName(key))
      v1::Fault::GetReflection()->ClearField(&fault, field);
  }
}

v1::Names targets_of(const v1::Fault& fault) {
  v1::Names targets;
  if (const auto* state = v1::Fault::descriptor()->FindFieldByNumber(fault.state_case()))
    targets.CopyFrom(v1::Fault::GetReflection()->GetMessage(fault, state));
  return targets;
}

// Whether `design` has the component of this target, and `other` has not.
bool is_only_in(const v1::Scenario& design, const v1::Scenario& other, const std::string& target) {
  const std::string component = target.substr(0, target.find('/'));
  return design.components().contains(component) && !other.components().contains(component);
}

// Whether it lacks an event of the baseline, although it still has something that the event hits.
bool omits_an_event(const v1::Scenario& design, const v1::RunRecord& baseline) {
  return std::ranges::any_of(baseline.design().faults(), [&](const auto& entry) {
    const auto& [name, fault] = entry;
    if (design.faults().contains(name) || is_defect(fault) || !happens_in(baseline, name))
      return false;
    const v1::Names targets = targets_of(fault);
    return !std::ranges::all_of(targets.of(), [&](const std::string& target) {
      return is_only_in(baseline.design(), design, target);
    });
  });
}

// A design that adds a provider or a copy may aim the same fault at it. Then this gives `fault` the
// targets that it had before.
void undo_new_targets(const v1::Scenario& design, const v1::Scenario& baseline,
                      const v1::Fault& before, v1::Fault& fault) {
  if (fault.state_case() != before.state_case() || fault.state_case() == v1::Fault::STATE_NOT_SET)
    return;
  const auto* state = v1::Fault::descriptor()->FindFieldByNumber(fault.state_case());
  const v1::Names old = targets_of(before);
  const v1::Names now = targets_of(fault);
  const auto is_new = [&](const std::string& target) {
    return is_only_in(design, baseline, target);
  };
  const auto is_new_or_kept = [&](const std::string& target) {
    return is_new(target) || std::ranges::contains(old.of(), target);
  };
  if (std::ranges::any_of(now.of(), is_new) && std::ranges::all_of(now.of(), is_new_or_kept))
    v1::Fault::GetReflection()->MutableMessage(&fault, state)->CopyFrom(old);
}

}  // namespace

bool has_same_faults(const v1::RunRecord& run, const v1::RunRecord& baseline) {
  const auto is_no_remedy = [](const v1::Scenario& design) {
    return design.has_remedy() && !design.remedy();
  };
  if (is_no_remedy(run.design()) && !is_no_remedy(baseline.design())) return false;
  if (omits_an_event(run.design(), baseline)) return false;
  const auto& known = baseline.design().faults();
  return std::ranges::all_of(run.design().faults(), [&](const auto& entry) {
    const std::string& name = entry.first;
    const bool happens = happens_in(run, name) || happens_in(baseline, name);
    if (entry.second.has_every() && !happens) return true;
    if (!known.contains(name)) return false;
    std::array faults = {entry.second, known.at(name)};
    undo_new_targets(run.design(), baseline.design(), faults[1], faults[0]);
    for (v1::Fault& fault : faults) {
      fault.clear_title();
      clear_overridden_fields(run, name, fault);
      clear_overridden_fields(baseline, name, fault);
    }
    return google::protobuf::util::MessageDifferencer::Equals(faults[0], faults[1]);
  });
}

std::string why_not_comparable(const v1::RunRecord& run, const v1::RunRecord& baseline) {
  if (findings::has_no_fault(run) && !findings::has_no_fault(baseline))
    return "no fault happens in it";
  if (!has_same_faults(run, baseline)) return "its faults differ";
  const v1::Scenario& reference = baseline.design();
  std::vector<v1::Fault> faults;
  for (const std::string& name : baseline.judgement().faults()) {
    if (reference.faults().contains(name)) faults.push_back(reference.faults().at(name));
  }
  if (const auto spared = spared_parts(run.design(), reference, faults); !spared.empty())
    return "the fault only misses the new place of " + short_list(spared);
  const auto is_cut_short = [&](const v1::Outage& one) { return one.to_s() >= run.horizon_s(); };
  const bool ends_sooner =
      run.design().horizon() != reference.horizon() && run.horizon_s() < baseline.horizon_s();
  return ends_sooner && std::ranges::any_of(run.outages(), is_cut_short) ? "its run ends sooner"
                                                                         : "";
}

}  // namespace chokepoint::sim
