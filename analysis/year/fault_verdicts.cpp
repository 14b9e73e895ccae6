#include "analysis/year/fault_verdicts.h"

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "analysis/judge/harm.h"
#include "analysis/play/experiment/experiment.h"
#include "analysis/play/own_faults.h"
#include "analysis/play/play.h"
#include "analysis/play/risk.h"
#include "analysis/year/year_risks.h"

namespace chokepoint::sim {
namespace {

void correct(const v1::Judgement& played, v1::Judgement& of_year) {
  if (of_year.answer() == v1::ANSWER_HOLDS && played.answer() == v1::ANSWER_FAILS) {
    const auto faults = of_year.faults();
    of_year = played;
    *of_year.mutable_faults() = faults;
    return;
  }
  // The year may have drawn a longer fault, which fails with any guess.
  const bool is_worse =
      of_year.answer() == v1::ANSWER_FAILS && is_clearly_worse(of_year.harm(), played.harm(), {});
  const bool is_open = played.has_doubt() || played.harm().has_risk();
  if (played.answer() != v1::ANSWER_UNKNOWN || !is_open || is_worse) return;
  of_year.set_answer(v1::ANSWER_UNKNOWN);
  of_year.set_reason(played.reason());
  if (played.has_doubt()) *of_year.mutable_doubt() = played.doubt();
}

}  // namespace

Status add_fault_verdicts(const v1::Scenario& scenario, const YearOptions& options,
                          v1::YearOfDesign& design) {
  // Equal faults share one judgement.
  std::vector<std::pair<std::string, v1::Judgement*>> open;
  for (v1::Judgement& one : *design.mutable_judgements()) {
    for (const std::string& name : one.faults()) {
      if (one.answer() != v1::ANSWER_UNKNOWN && scenario.faults().contains(name))
        open.emplace_back(name, &one);
    }
  }
  const auto play_at = [&](std::size_t index) -> DesignAndEvent {
    const std::string& name = open[index].first;
    v1::Fault fault = scenario.faults().at(name);
    fault.clear_at();
    return {{with_faults(scenario, {{name, fault}}),
             {.seed = options.first_seed,
              .samples_components = false,
              .demand_from = demand_from_for_peak(scenario)}},
            own_faults()};
  };
  return play_each(open.size(), play_at, {.workers = options.workers},
                   [&](std::size_t index, const Result<Played>& played) -> Status {
                     if (!played) return played.error();
                     v1::Judgement& judgement = *open[index].second;
                     correct(played->worst().record.judgement(), judgement);
                     describe_risk(scenario, judgement, risk_of_faults(judgement.faults(), design));
                     return Ok{};
                   });
}

}  // namespace chokepoint::sim
