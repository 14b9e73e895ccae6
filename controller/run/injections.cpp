#include "controller/run/injections.h"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <set>
#include <span>

#include "controller/probes/one_line.h"
#include "gameday/plan/faults/actions.h"
#include "gameday/plan/make_plan.h"
#include "gameday/plan/states.h"

namespace chokepoint::controller {
namespace {

constexpr std::size_t kLongestSaid = 1000;  // bytes of what an agent says that are kept

std::string said(const v1::OrderOutcome& outcome) {
  std::string text = outcome.message();
  if (!outcome.hint().empty()) text += (text.empty() ? "" : "; ") + outcome.hint();
  return one_line(text, kLongestSaid);
}

double end_of(const v1::PlannedInjection& planned) { return planned.at_s() + planned.duration_s(); }

}  // namespace

v1::Touched sanitized(const v1::Touched& touched) {
  constexpr std::size_t kLongestUnit = 32;
  constexpr std::size_t kLongestMethod = 100;
  constexpr int kMostMethods = 16;
  v1::Touched clean;
  clean.set_count(touched.count());
  clean.set_spared_connections(touched.spared_connections());
  clean.set_unread_connections(touched.unread_connections());
  for (int i = 0; i < std::min(touched.skipped_methods_size(), kMostMethods); ++i)
    clean.add_skipped_methods(one_line(touched.skipped_methods(i), kLongestMethod));
  if (touched.has_is_one_time()) clean.set_is_one_time(touched.is_one_time());
  clean.set_has_stand_in_entries(touched.has_stand_in_entries());
  clean.set_unit(one_line(touched.unit(), kLongestUnit));
  for (int i = 0; i < std::min(touched.census_size(), 2); ++i) {
    v1::Census& census = *clean.add_census() = touched.census(i);
    census.DiscardUnknownFields();
    census.set_unit(one_line(census.unit(), kLongestUnit));
    census.set_gap(one_line(census.gap(), kLongestSaid));
    census.set_cure(one_line(census.cure(), kLongestSaid));
    for (auto* texts : {census.mutable_protections(), census.mutable_deleted_data()}) {
      for (std::string& text : *texts) text = one_line(text, kLongestSaid);
    }
    for (v1::EarlyReturn& early : *census.mutable_early_returns())
      early.set_text(one_line(early.text(), kLongestSaid));
  }
  return clean;
}

Injections::Injections(const v1::GameDayPlan& plan, std::string game_day)
    : game_day_(std::move(game_day)) {
  for (const v1::PlannedInjection& planned : plan.injections())
    all_.push_back({.planned = planned, .is_command = primitive_fault(planned).has_command()});
  std::stable_sort(all_.begin(), all_.end(),
                   [](const One& a, const One& b) { return a.planned.at_s() < b.planned.at_s(); });
  std::set<std::string> agents;
  for (std::size_t i = 0; i < all_.size(); ++i) {
    by_fault_[fault_id(all_[i].planned.id())] = i;
    agents.insert(all_[i].planned.agent());
  }
  agents_ = {agents.begin(), agents.end()};
}

bool Injections::is_about(const std::string& agent, const v1::OrderOutcome& outcome) const {
  return planned_id(agent, outcome.id()) != nullptr;
}

const std::string* Injections::planned_id(const std::string& agent,
                                          const std::string& fault) const {
  const auto found = by_fault_.find(fault);
  if (found == by_fault_.end()) return nullptr;
  const v1::PlannedInjection& planned = all_[found->second].planned;
  return planned.agent() == agent ? &planned.id() : nullptr;
}

InjectionChange Injections::set(One& one, v1::InjectionStep step, const std::string& text,
                                double took_s) {
  one.step = step;
  one.text = text;
  InjectionChange change;
  change.note.set_id(one.planned.id());
  change.note.set_step(step);
  change.note.set_text(text);
  change.note.set_took_s(took_s);
  return change;
}

InjectionChange Injections::set_gone(One& one, v1::InjectionStep step, const std::string& text,
                                     double took_s) {
  if (one.is_command && !one.was_seen) step = v1::INJECTION_STEP_ENDED;
  if (one.is_one_time && one.was_seen) step = v1::INJECTION_STEP_DONE;
  return set(one, step, text, took_s);
}

InjectionChange Injections::revert(One& one, double at_s) {
  one.revert_ordered_s = at_s;
  // Another attempt does not hide why the last one failed.
  InjectionChange change = one.step == v1::INJECTION_STEP_UNKNOWN
                               ? set(one, one.step, one.text)
                               : set(one, v1::INJECTION_STEP_REVERT_ORDERED, "");
  const std::string fault = fault_id(one.planned.id());
  change.order = AgentOrder{.agent = one.planned.agent(), .message = {}};
  change.order->message.set_order(fmt::format("{}/revert-{}", fault, ++one.reverts));
  change.order->message.mutable_revert()->set_id(fault);
  return change;
}

std::size_t Injections::first_held() const {
  double first_end_s = std::numeric_limits<double>::infinity();  // of those that are not over
  for (std::size_t i = 0; i < all_.size(); ++i) {
    const One& one = all_[i];
    const bool is_to_come = one.step == v1::INJECTION_STEP_UNSPECIFIED;
    if (is_to_come && is_followed(first_end_s, one.planned.at_s())) return i;
    if (is_to_come || is_out(one.step)) first_end_s = std::min(first_end_s, end_of(one.planned));
  }
  return all_.size();
}

std::vector<InjectionChange> Injections::due(double at_s) {
  now_s_ = at_s;
  std::vector<InjectionChange> changes;
  for (One& one : std::span(all_).first(first_held())) {
    if (one.ends_on_time() && end_of(one.planned) <= at_s) {
      changes.push_back(revert(one, at_s));
      continue;
    }
    if (one.step != v1::INJECTION_STEP_UNSPECIFIED || one.planned.at_s() > at_s) continue;
    const std::string fault = fault_id(one.planned.id());
    InjectionChange change = set(one, v1::INJECTION_STEP_ORDERED, "");
    change.order = AgentOrder{.agent = one.planned.agent(), .message = {}};
    change.order->message.set_order(fault + "/inject");
    change.order->message.mutable_inject()->set_id(fault);
    set_fault(one.planned, *change.order->message.mutable_inject());
    changes.push_back(std::move(change));
  }
  return changes;
}

std::optional<double> Injections::next_due() const {
  std::optional<double> next;
  const auto consider = [&](double at_s) { next = std::min(next.value_or(at_s), at_s); };
  for (const One& one : std::span(all_).first(first_held())) {
    if (one.step == v1::INJECTION_STEP_UNSPECIFIED) consider(one.planned.at_s());
    if (one.ends_on_time()) consider(end_of(one.planned));
  }
  return next;
}

std::vector<InjectionChange> Injections::revert_all(double at_s) {
  now_s_ = at_s;
  std::vector<InjectionChange> changes;
  for (One& one : all_) {
    if (is_out(one.step)) {
      changes.push_back(revert(one, now_s_));
    } else if (one.step == v1::INJECTION_STEP_UNSPECIFIED) {
      changes.push_back(set(one, v1::INJECTION_STEP_REFUSED, "not injected: the game day ended"));
    }
  }
  return changes;
}

std::optional<InjectionChange> Injections::take(const std::string& agent,
                                                const v1::OrderOutcome& outcome) {
  if (!is_about(agent, outcome)) return std::nullopt;
  One& one = all_[by_fault_.find(outcome.id())->second];
  one.take(outcome.touched());
  std::optional<InjectionChange> change = next_step(one, outcome);
  if (!outcome.has_touched()) return change;
  // A fault that ends by its duration can report its total after the answer to the revert.
  if (!change && has_ended(one.step) && !one.has_total) change = set(one, one.step, one.text);
  if (!change) return std::nullopt;
  one.has_total = has_ended(one.step);
  *change->note.mutable_touched() = sanitized(outcome.touched());
  return change;
}

std::optional<InjectionChange> Injections::next_step(One& one, const v1::OrderOutcome& outcome) {
  const bool is_about_injection = outcome.order() == outcome.id() + "/inject";
  const bool is_done = outcome.code() == v1::OUTCOME_CODE_DONE;
  if (is_about_injection && is_done && outcome.seen() == v1::SIGHT_INJECTED) {
    one.was_seen = true;
    if (one.step == v1::INJECTION_STEP_ORDERED) {
      return set(one, v1::INJECTION_STEP_INJECTED, said(outcome), outcome.took());
    }
    if (is_out(one.step)) return std::nullopt;  // it is to be reverted, and will be
    return revert(one, now_s_);                 // we had given it up
  }
  if (!is_out(one.step)) return std::nullopt;
  // Whoever does not know of the fault has nothing of it in the journal.
  const bool is_gone = outcome.seen() == v1::SIGHT_BASELINE ||
                       (!is_about_injection && outcome.code() == v1::OUTCOME_CODE_NOT_FOUND);
  if (!is_gone) {
    return set(one, v1::INJECTION_STEP_UNKNOWN,
               said(outcome).empty() ? "the agent could not verify the state of the fault"
                                     : said(outcome));
  }
  // A drain, for example, is over when its work is done.
  const bool has_finished = is_done && one.planned.agent() == kClusterAgent;
  if (has_finished || one.step == v1::INJECTION_STEP_REVERT_ORDERED ||
      one.step == v1::INJECTION_STEP_UNKNOWN) {
    return set_gone(one, v1::INJECTION_STEP_REVERTED, said(outcome), outcome.took());
  }
  if (is_about_injection) return set(one, v1::INJECTION_STEP_REFUSED, said(outcome));
  return set_gone(one, v1::INJECTION_STEP_ENDED, said(outcome), outcome.took());
}

std::vector<InjectionChange> Injections::take(const v1::Hello& hello) {
  std::vector<InjectionChange> changes;
  for (One& one : all_) {
    if (one.planned.agent() != hello.agent()) continue;
    const std::string fault = fault_id(one.planned.id());
    const bool stands = std::any_of(hello.standing().begin(), hello.standing().end(),
                                    [&](const auto& standing) { return standing.id() == fault; });
    const bool should_stand =
        one.step == v1::INJECTION_STEP_ORDERED || one.step == v1::INJECTION_STEP_INJECTED;
    if (stands && !should_stand) {
      changes.push_back(revert(one, now_s_));
    } else if (!stands && should_stand) {
      changes.push_back(
          set_gone(one, v1::INJECTION_STEP_ENDED, "it was not active when its agent came back"));
    } else if (!stands && is_out(one.step)) {
      changes.push_back(
          set_gone(one, v1::INJECTION_STEP_REVERTED, "it was not active when its agent came back"));
    }
  }
  return changes;
}

std::vector<InjectionChange> Injections::take(const std::string& agent,
                                              const v1::Heartbeat& heartbeat) {
  std::vector<InjectionChange> changes;
  for (One& one : all_) {
    if (one.step != v1::INJECTION_STEP_UNKNOWN || one.planned.agent() != agent) continue;
    const std::string fault = fault_id(one.planned.id());
    const bool stands = std::any_of(heartbeat.standing().begin(), heartbeat.standing().end(),
                                    [&](const auto& standing) { return standing.id() == fault; });
    if (stands) continue;
    changes.push_back(set_gone(one, v1::INJECTION_STEP_REVERTED,
                               "the agent reports that it is no longer active"));
  }
  return changes;
}

bool Injections::is_anything_unknown() const {
  return std::any_of(all_.begin(), all_.end(),
                     [](const One& one) { return one.step == v1::INJECTION_STEP_UNKNOWN; });
}

InjectionChange Injections::not_sent(const std::string& id, const std::string& why) {
  return set(all_[by_fault_.at(fault_id(id))], v1::INJECTION_STEP_REFUSED, why);
}

std::vector<InjectionChange> Injections::give_up(double ordered_before_s) {
  std::vector<InjectionChange> changes;
  for (One& one : all_) {
    if (one.step != v1::INJECTION_STEP_REVERT_ORDERED) continue;
    if (one.revert_ordered_s > ordered_before_s) continue;
    changes.push_back(set(one, v1::INJECTION_STEP_UNKNOWN, "the agent did not confirm the revert"));
  }
  return changes;
}

std::vector<AgentOrder> Injections::renewals() const {
  std::map<std::string, v1::ToAgent> by_agent;
  for (const One& one : all_) {
    if (one.step != v1::INJECTION_STEP_ORDERED && one.step != v1::INJECTION_STEP_INJECTED) continue;
    by_agent[one.planned.agent()].mutable_renew()->add_ids(fault_id(one.planned.id()));
  }
  std::vector<AgentOrder> orders;
  for (auto& [agent, message] : by_agent) orders.push_back({agent, std::move(message)});
  return orders;
}

bool Injections::is_anything_out() const {
  return std::any_of(all_.begin(), all_.end(), [](const One& one) { return is_out(one.step); });
}

bool Injections::is_over() const { return !is_anything_out() && !next_due(); }

std::size_t Injections::agents_hit() const {
  std::set<std::string> agents;
  for (const One& one : all_) {
    if (is_out(one.step)) agents.insert(one.planned.agent());
  }
  return agents.size();
}

std::vector<v1::InjectionStatus> Injections::status() const {
  std::vector<v1::InjectionStatus> all;
  for (const One& one : all_) {
    v1::InjectionStatus& status = all.emplace_back();
    status.set_id(one.planned.id());
    status.set_agent(one.planned.agent());
    status.set_step(one.step);
    status.set_text(one.text);
  }
  return all;
}

void Injections::replay(const v1::InjectionNote& note, double at_s) {
  now_s_ = std::max(now_s_, at_s);
  const auto found = by_fault_.find(fault_id(note.id()));
  if (found == by_fault_.end()) return;
  One& one = all_[found->second];
  one.step = note.step();
  one.text = note.text();
  one.take(note.touched());
  one.was_seen = one.was_seen || note.step() == v1::INJECTION_STEP_INJECTED;
  // An unknown fault stays so when it is ordered to be reverted again.
  if (note.step() == v1::INJECTION_STEP_REVERT_ORDERED ||
      note.step() == v1::INJECTION_STEP_UNKNOWN) {
    one.revert_ordered_s = at_s;
    ++one.reverts;
  }
}

}  // namespace chokepoint::controller
