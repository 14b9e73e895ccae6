#include "gameday/learn/rules/losses.h"

#include <algorithm>
#include <set>
#include <utility>

#include "gameday/plan/deployment/cluster_deployment.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {
namespace {

// A crash repeats the loss of a copy with which callers stayed.
bool is_of_busy_copy(const PlayedTrial& one, const std::vector<const PlayedTrial*>& all) {
  return std::ranges::any_of(all, [&](const PlayedTrial* other) {
    return other->planned.hits_primary &&
           (other == &one || (is_crash(one.trial()) && other->is_open_ended() &&
                              other->trial().agent() == one.trial().agent()));
  });
}

}  // namespace

Losses::Losses(const Lessons& lessons, const std::string& component)
    : copies(lessons.staging.copies_of(component).size()),
      are_interchangeable(has_interchangeable_pods(component, lessons.staging.deployment())) {
  for (const PlayedTrial* one : lessons.of(component, &v1::Trial::is_whole_process)) {
    if (loses_one_copy(one->trial())) singles.push_back(one);
    if (is_crash(one->trial())) crash = one;
    if (one->trial().kind() == v1::Trial::KIND_MAJORITY) majority = one;
  }
}

std::vector<const PlayedTrial*> Losses::failovers() const {
  if (are_interchangeable) return {};
  std::vector<const PlayedTrial*> found = singles;
  std::erase_if(found, [&](const PlayedTrial* one) {
    // Before a crash, a silent copy has shown that it is in use.
    const bool was_in_use = one->seen.harmed() >= kFewestHarmed || one == crash;
    return !is_of_busy_copy(*one, singles) || !was_in_use || !one->seen.is_quiet();
  });
  return found;
}

bool Losses::does_busy_copy_lead() const {
  const auto is_harm = [](const PlayedTrial* one) { return one->seen.harmed() >= kFewestHarmed; };
  return std::ranges::any_of(failovers(), is_harm) &&
         std::ranges::none_of(singles, [&](const PlayedTrial* one) {
           return is_harm(one) && !is_of_busy_copy(*one, singles);
         });
}

bool Losses::has_met_any_leader() const {
  std::set<std::uint32_t> seen;
  for (const PlayedTrial* one : singles) {
    if (one->seen.down_s() <= 0) seen.insert(one->trial().copy());
  }
  return seen.size() == copies;
}

bool Losses::has_lost_quorum() const {
  if (majority == nullptr) return false;
  // An election that was still under way looks the same.
  const double down_s = majority->seen.down_s();
  const auto is_as_long = [&](const PlayedTrial* one) { return one->seen.stall_s() >= down_s; };
  if (down_s <= 0 || std::ranges::any_of(singles, is_as_long)) return false;
  const std::vector<v1::Reach>& reach = majority->planned.reach;
  bool is_rest_used = false;
  bool are_all_left = true;
  for (std::uint32_t copy = 0; copy < copies; ++copy) {
    const v1::Reach own = copy < reach.size() ? reach[copy] : v1::REACH_UNKNOWN;
    if (!std::ranges::contains(majority->trial().lost_copies(), copy)) {
      is_rest_used = is_rest_used || own == v1::REACH_REACHED;
      continue;
    }
    bool is_survived = false;
    bool is_left = false;
    for (const PlayedTrial* one : singles) {
      if (one->trial().copy() != copy) continue;
      is_survived = is_survived || one->seen.down_s() <= 0;
      is_left = is_left || (one->seen.is_quiet() && one->seen.harm_lasts_s() < down_s);
    }
    // Each request may need this very copy.
    if (!is_survived && own != v1::REACH_NOT_REACHED) return false;
    are_all_left = are_all_left && is_left;
  }
  return is_rest_used || are_all_left;
}

bool Losses::works_without_majority() const {
  return majority != nullptr && majority->seen.is_quiet() &&
         majority->seen.length_s >= kShortestLoss;
}

bool Losses::do_callers_spread() const {
  return crash != nullptr && majority != nullptr &&
         std::cmp_equal(std::ranges::count(majority->planned.reach, v1::REACH_REACHED), copies);
}

std::string durations_text(double shortest, double longest) {
  const std::string from = readable_duration(shortest);
  const std::string to = readable_duration(longest);
  return from == to ? to : from + " to " + to;
}

}  // namespace chokepoint::controller
