#pragma once
// A range that the user writes is a question: up to which values does the design hold? All other
// values stay as they are written.

#include <functional>
#include <string>
#include <vector>

#include "analysis/compare/days/day.h"
#include "analysis/play/event.h"
#include "analysis/play/trials/search_options.h"
#include "analysis/search/repeat/finding_choice.h"
#include "base/result.h"
#include "chokepoint/v1/bad_days.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::sim {

// Returns the run of an event's worst case, with its design and judgement.
using PlayForVerdict = std::function<Result<v1::RunRecord>(const Design&, const Effort&)>;

// The event that a range is asked about.
struct AskedEvent {
  PlayForVerdict play;
  Event cases = {};  // empty if it has no choice of targets
};

AskedEvent worst_run_of(Event event);
// As a search plays them.
AskedEvent run_of_failures(ChosenFinding chosen, SearchOptions options);

// Those of --set. Many ranges in a file describe what is known, so they are questions only with
// `takes_all`. A range of money is none: see break_even.h.
std::vector<v1::ValueRange> asked_ranges(const Design& design, bool takes_all);

// `verdict` is that of the event over the whole ranges. Within the limits, the design also holds
// without a fault. If no value holds for all of a few targets, each target gets an answer too.
// Errors: unavailable (a run has died) and timed_out (cancelled).
Result<v1::RangeAnswers> answer_for_event(const Design& design,
                                          const std::vector<v1::ValueRange>& ranges,
                                          const AskedEvent& event, const v1::Judgement& verdict,
                                          const Effort& effort);

// Adds the limits of each risk that a range decides, and of all these risks together. The column of
// the table is that design, with the harm of each target. Errors: as above.
Status answer_for_days(const Design& design, const std::vector<v1::ValueRange>& ranges,
                       const std::vector<Day>& days, int column, const Effort& effort,
                       v1::DesignTable& table);

}  // namespace chokepoint::sim
