#include "analysis/judge/record/missed_verdicts.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <vector>

#include "analysis/judge/record/reading.h"
#include "scenarios/model/objectives.h"
#include "scenarios/model/readable.h"

namespace chokepoint::findings {
namespace {

// The limit of the entry of an `slo` that the verdict judges; nothing for an expectation.
std::optional<double> objective_of(const v1::Verdict& verdict, const v1::Scenario& design) {
  if (design.expect().contains(verdict.name())) return std::nullopt;
  for (const auto& [name, spec] : design.capabilities()) {
    const v1::Slo& slo = spec.slo();
    if (verdict.name() == objective_name("p95", name)) return slo.p95();
    if (verdict.name() == objective_name("rto", name)) return slo.rto();
    if (verdict.name() == objective_name("rpo", name)) return slo.rpo();
  }
  return std::nullopt;
}

// Empty if the expectation is not about a number.
std::vector<double> expected_bounds(const v1::Verdict& verdict, const v1::Scenario& design) {
  std::vector<double> bounds;
  const auto found = design.expect().find(verdict.name());
  if (found == design.expect().end()) return bounds;
  if (found->second.is().has_least()) bounds.push_back(found->second.is().least().value());
  if (found->second.is().has_most()) bounds.push_back(found->second.is().most().value());
  return bounds;
}

// Rounded, unless a bound would be rounded to the same.
std::string observed_text(const v1::Verdict& verdict, const std::vector<double>& bounds,
                          const std::string& currency) {
  const auto rounded = [&](double value) { return reading(value, verdict.unit(), currency); };
  const bool may_round = verdict.has_value() && !bounds.empty() &&
                         !std::ranges::contains(bounds, rounded(verdict.value()), rounded);
  return may_round ? rounded(verdict.value()) : readable_text(verdict.observed(), currency);
}

}  // namespace

bool is_objective(const v1::Verdict& verdict, const v1::RunRecord& record) {
  return objective_of(verdict, record.design()).has_value();
}

bool is_expectation(const v1::Verdict& verdict, const v1::RunRecord& record) {
  return !is_objective(verdict, record) &&
         !verdict.name().starts_with(objective_name("target", ""));
}

bool is_missed_within_limit(const v1::Verdict& verdict, const v1::RunRecord& record) {
  const std::optional<double> objective = objective_of(verdict, record.design());
  return objective && !verdict.met() && verdict.has_value() && verdict.value() <= *objective;
}

std::string missed_expectation(const v1::Verdict& verdict, const v1::RunRecord& record) {
  return fmt::format(
      "{}: expected {}, observed {}", verdict.name(),
      readable_text(verdict.expected(), record.currency()),
      observed_text(verdict, expected_bounds(verdict, record.design()), record.currency()));
}

}  // namespace chokepoint::findings
