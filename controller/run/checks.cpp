#include "controller/run/checks.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace chokepoint::controller {

Checks::Checks(const v1::Guards& guards, Askers askers) : guards_(guards) {
  for (const auto& [name, asker] : askers) {
    if (guards.checks().at(name).invariant()) {
      v1::CheckResult& result = invariants_[name].result;
      result.set_name(name);
      result.set_is_invariant(true);
      result.set_answer(v1::ANSWER_UNKNOWN);
    }
    unsteady_[name] = fmt::format("the check '{}' has no result", name);
  }
  for (auto& [name, asker] : askers) {
    probers_.push_back(
        std::make_unique<Prober>(name, guards.checks().at(name), std::move(asker), *this));
  }
}

Checks::~Checks() {
  for (const auto& prober : probers_) prober->stop();
  probers_.clear();
}

std::string Checks::unsteady() const {
  const std::lock_guard lock(mutex_);
  return unsteady_.empty() ? "" : unsteady_.begin()->second;
}

std::string Checks::tripped() const {
  const std::lock_guard lock(mutex_);
  return tripped_;
}

void Checks::arm() {
  const std::lock_guard lock(mutex_);
  tripped_ = unsteady_.empty() ? "" : unsteady_.begin()->second;
  is_armed_ = true;
}

bool Checks::has_final_results() {
  const std::lock_guard lock(mutex_);
  if (!recovered_) recovered_ = std::chrono::steady_clock::now();
  return std::ranges::none_of(invariants_, [](const auto& one) {
    return one.second.result.answer() == v1::ANSWER_UNKNOWN;
  });
}

std::vector<v1::CheckResult> Checks::results() const {
  const std::lock_guard lock(mutex_);
  std::vector<v1::CheckResult> all = failed_;
  for (const auto& [name, invariant] : invariants_) all.push_back(invariant.result);
  return all;
}

double Checks::longest_test_s() const {
  double longest = 0;
  for (const auto& [name, probe] : guards_.checks()) {
    // One test may be under way already.
    if (probe.invariant())
      longest = std::max(longest, (probe.failures() + 1) * (probe.every() + probe.timeout()));
  }
  return longest;
}

void Checks::judge_invariant(const std::string& name, const Asked& asked) {
  auto& [result, failures] = invariants_.at(name);
  if (result.answer() == v1::ANSWER_FAILS) return;
  if (asked.answer.is_assumed) {
    if (result.answer() != v1::ANSWER_HOLDS) result.set_text("the query has no data");
    return;
  }
  if (asked.answer.is_good) {
    failures = 0;
    result.clear_text();
    if (recovered_ && asked.began >= *recovered_) result.set_answer(v1::ANSWER_HOLDS);
    return;
  }
  if (result.answer() == v1::ANSWER_HOLDS && asked.answer.is_missing) return;
  result.set_text(asked.answer.text);
  if (asked.answer.is_missing || ++failures < guards_.checks().at(name).failures()) return;
  result.set_answer(v1::ANSWER_FAILS);
  if (tripped_.empty()) tripped_ = fmt::format("the invariant '{}' is broken", name);
}

std::set<std::string> Checks::assumed() const {
  const std::lock_guard lock(mutex_);
  return assumed_;
}

void Checks::asked(const std::string& name, const Asked& asked) {
  const std::lock_guard lock(mutex_);
  if (asked.answer.is_assumed) assumed_.insert(name);
  if (is_armed_ && invariants_.contains(name)) judge_invariant(name, asked);
}

void Checks::turned(const std::string& name, const Turn& turn) {
  const std::lock_guard lock(mutex_);
  if (turn.is_up) {
    unsteady_.erase(name);
    return;
  }
  unsteady_[name] = fmt::format("the check '{}' failed: {}", name, turn.text);
  if (!tripped_.empty() || (is_armed_ && invariants_.contains(name))) return;
  tripped_ = unsteady_[name];
  if (!is_armed_) return;
  v1::CheckResult& result = failed_.emplace_back();
  result.set_name(name);
  result.set_answer(v1::ANSWER_FAILS);
  result.set_text(turn.text);
}

}  // namespace chokepoint::controller
