#include "gameday/learn/measure/trial_faults.h"

#include <algorithm>

#include "base/sorted.h"
#include "gameday/learn/measure/sighting.h"
#include "gameday/plan/faults/bindings.h"
#include "gameday/plan/faults/primitives.h"
#include "scenarios/model/names.h"

namespace chokepoint::controller {
namespace {

using Members = std::vector<v1::MemberBinding>;

v1::MemberBinding without_process(v1::MemberBinding member) {
  member.clear_process();
  member.clear_pause();
  member.clear_cgroup();
  member.clear_all_ports();
  return member;
}

std::vector<BoundFault> faults_on(const Members& members, const v1::Trial& trial,
                                  const Staging& staging) {
  v1::Injection injection;
  injection.set_state(state_for(trial.kind()));
  injection.set_amount(trial.kind() == v1::Trial::KIND_ERRORS ? trial.share() : trial.delay_s());
  injection.set_target(trial.component());
  v1::Deployment deployment = staging.deployment();
  deployment.clear_cluster();  // a trial hits the chosen copies, and kills none
  auto& bound = *(*deployment.mutable_components())[trial.component()].mutable_members();
  for (v1::MemberBinding& member : bound) member = without_process(member);
  if (!members.empty()) bound.Assign(members.begin(), members.end());
  std::vector<BoundFault> faults =
      primitives_of(injection, Names(staging.scenario), staging.scenario, deployment).faults;
  std::ranges::sort(faults);
  faults.erase(std::unique(faults.begin(), faults.end()), faults.end());
  return faults;
}

}  // namespace

TrialFaults faults_of(const v1::Trial& trial, const std::vector<StagedCopy>& copies,
                      const Staging& staging) {
  Members mild;
  Members whole;
  for (const StagedCopy& copy : copies) {
    v1::MemberBinding member = copy.member;
    // The packets that its port refuses count the attempts of the callers.
    if (is_refusal(trial) && !member.service().empty()) member.clear_interface();
    member.set_pause(process_to_pause(copy.member));
    member.clear_process();
    mild.push_back(without_process(member));
    if (!member.interface().empty() || !member.pause().empty() || !member.cgroup().empty())
      whole.push_back(member);
  }
  TrialFaults faults{.mild = faults_on(mild, trial, staging)};
  // A fault that spares a copy would be taken for one that all of them have.
  if (faults.mild.size() < copies.size()) return {};
  const v1::State state = state_for(trial.kind());
  const bool is_loss = state == v1::STATE_DOWN || state == v1::STATE_CUT_OFF;
  if (is_loss && !copies.empty() && whole.size() == copies.size())
    faults.whole = faults_on(whole, trial, staging);
  return faults;
}

std::optional<BoundFault> host_fault(const StagedCopy& copy, const Staging& staging) {
  if (!copy.member.interface().empty()) return std::nullopt;
  for (const std::string& name : sorted_names(staging.deployment().places())) {
    const v1::PlaceBinding& place = staging.deployment().places().at(name);
    if (!place.interface().empty() && std::ranges::contains(place.agents(), copy.member.agent()))
      return packet_fault(copy.member.agent(), {.interface = place.interface()});
  }
  return std::nullopt;
}

v1::State state_for(v1::Trial::Kind kind) {
  if (kind == v1::Trial::KIND_DELAY) return v1::STATE_SLOW;
  if (kind == v1::Trial::KIND_ERRORS) return v1::STATE_FAILING;
  const bool is_down = kind == v1::Trial::KIND_REFUSE || kind == v1::Trial::KIND_MAJORITY;
  return is_down ? v1::STATE_DOWN : v1::STATE_CUT_OFF;
}

}  // namespace chokepoint::controller
