#include "sim/results/expectations.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "base/sorted.h"
#include "scenarios/model/bounds.h"
#include "scenarios/model/quantity.h"
#include "sim/world/watch.h"
#include "sim/world/world.h"

namespace chokepoint::sim {
namespace {

using Moment = std::optional<double>;

std::string at(double seconds) { return "+" + format_quantity(seconds, v1::UNIT_DURATION); }

const v1::Measure* find_measure_in(const v1::RunRecord& record, const v1::Expectation& wanted) {
  const auto found = std::ranges::find_if(record.measures(), [&](const v1::Measure& measure) {
    return measure.name() == wanted.measure() && measure.subject() == wanted.of();
  });
  return found == record.measures().end() ? nullptr : &*found;
}

}  // namespace

// One expectation and the moments that it has seen so far.
struct Expectations::Tracked {
  std::string name;
  const v1::Expectation* spec;
  std::vector<std::unique_ptr<Watch>> watches = {};  // until, from; or never; or each of an order
  std::vector<bool> held_before = {};
  std::vector<Moment> moments = {};

  void observe(double now) {
    if (spec->has_until()) observe_time(now);
    if (spec->has_order()) observe_order(now);
    if (spec->has_never() && watches[0]->holds() && !moments[0]) moments[0] = watches[0]->since();
  }

  void observe_time(double now) {
    Moment& until = moments[0];
    Moment& from = moments[1];
    if (!from && watches.size() < 2) from = 0;
    if (!from && watches[1]->holds()) from = std::min(watches[1]->since(), now);
    if (from && !until && watches[0]->holds()) until = std::max(*from, watches[0]->since());
  }

  // The first moment counts from the start; each other one when it *becomes* true from then on.
  void observe_order(double now) {
    for (std::size_t index = 0; index < watches.size(); ++index) {
      const bool holds = watches[index]->holds();
      const bool becomes_true = holds && !held_before[index] && moments[0].has_value();
      if (!moments[index] && (index == 0 ? holds : becomes_true)) moments[index] = now;
      held_before[index] = holds;
    }
  }

  void judge(const v1::RunRecord& record, v1::Verdict& verdict) const {
    verdict.set_name(name);
    verdict.set_basis(spec->basis());
    verdict.set_source(spec->source());
    verdict.set_grade(spec->grade());
    if (spec->has_until()) return judge_time(verdict);
    if (spec->has_never()) return judge_never(verdict);
    if (spec->has_order()) return judge_order(verdict);
    const v1::Measure* measure = find_measure_in(record, *spec);
    const bool has_least = spec->is().has_least();
    const v1::Unit written = (has_least ? spec->is().least() : spec->is().most()).unit();
    judge_number(measure == nullptr ? std::nullopt : std::optional(measure->value()),
                 measure == nullptr ? written : measure->unit(), "absent", verdict);
  }

  void judge_number(std::optional<double> seen, v1::Unit unit, const char* absent,
                    v1::Verdict& verdict) const {
    verdict.set_unit(unit);
    verdict.set_expected(in_words(spec->is(), unit));
    verdict.set_observed(seen ? format_quantity(*seen, unit) : absent);
    if (!seen) return;
    verdict.set_value(*seen);
    verdict.set_met(allows(spec->is(), *seen));
  }

  void judge_time(v1::Verdict& verdict) const {
    const Moment& until = moments[0];
    const Moment& from = moments[1];
    const bool has_both = until && from;
    judge_number(has_both ? std::optional(*until - *from) : std::nullopt, v1::UNIT_DURATION,
                 from ? "never came" : "never began", verdict);
  }

  void judge_never(v1::Verdict& verdict) const {
    verdict.set_expected("never");
    verdict.set_met(!moments[0]);
    verdict.set_observed(moments[0] ? "at " + at(*moments[0]) : "never");
    if (moments[0]) verdict.set_value(*moments[0]);
    verdict.set_unit(v1::UNIT_DURATION);
  }

  void judge_order(v1::Verdict& verdict) const {
    verdict.set_expected(fmt::format("{} events in order", moments.size()));
    bool is_met = true;
    std::string seen;
    for (std::size_t index = 0; index < moments.size(); ++index) {
      seen += (index == 0 ? "" : ", ") + (moments[index] ? at(*moments[index]) : "never");
      const bool is_before_last = index > 0 && moments[index - 1] && moments[index] &&
                                  *moments[index] < *moments[index - 1];
      if (!moments[index] || is_before_last) is_met = false;
    }
    const bool is_any =
        std::ranges::any_of(moments, [](const Moment& one) { return one.has_value(); });
    verdict.set_observed(is_any ? seen : "none of them");
    verdict.set_met(is_met);
  }
};

Expectations::Expectations(World& world) : world_(world) {
  for (const std::string& name : sorted_names(world.scenario.expect())) {
    const v1::Expectation& spec = world.scenario.expect().at(name);
    auto tracked = std::make_unique<Tracked>(Tracked{.name = name, .spec = &spec});
    const auto add = [&](const v1::Condition& condition) {
      tracked->watches.push_back(std::make_unique<Watch>(world, condition));
    };
    if (spec.has_until()) add(spec.until());
    if (spec.has_from()) add(spec.from());
    if (spec.has_never()) add(spec.never());
    for (const v1::Condition& condition : spec.order().of()) add(condition);
    tracked->moments.resize(std::max<std::size_t>(2, tracked->watches.size()));
    for (const auto& watch : tracked->watches) tracked->held_before.push_back(watch->holds());
    tracked_.push_back(std::move(tracked));
  }
}

Expectations::~Expectations() = default;

void Expectations::observe() {
  for (const auto& tracked : tracked_) tracked->observe(world_.now());
}

void Expectations::judge(v1::RunRecord& record) const {
  bool all_met = true;
  for (const auto& tracked : tracked_) {
    v1::Verdict* verdict = record.add_verdicts();
    tracked->judge(record, *verdict);
    all_met &= verdict->met();
  }
  record.set_outcome(all_met ? v1::OUTCOME_MET : v1::OUTCOME_MISSED);
}

}  // namespace chokepoint::sim
