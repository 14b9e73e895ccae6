#include "cli/gameday/render/gameday_result.h"

#include <fmt/format.h>

#include "cli/gameday/render/down_lanes.h"
#include "cli/gameday/render/observed.h"
#include "cli/render/briefing.h"
#include "gameday/plan/phrases.h"
#include "gameday/verdict/words/result_briefing.h"

namespace chokepoint::cli {
namespace {

// Empty if the exit code is what the system's verdict suggests.
std::string reason_for_exit(const GameDayResult& result) {
  const v1::Comparison& comparison = result.comparison;
  const v1::Outcome outcome = result.record.outcome();
  if (!comparison.has_judgement() || outcome == v1::OUTCOME_UNSPECIFIED) return "";
  const v1::Answer answer = comparison.judgement().answer();
  if (result.exit == Exit::met && answer != v1::ANSWER_HOLDS)
    return "because the system's verdict does not count";
  if (result.exit == Exit::missed && answer != v1::ANSWER_FAILS) {
    if (comparison.objectives().result() == v1::GameDayVerdict::RESULT_MISSED)
      return "because an objective was missed";
    if (comparison.prediction().result() == v1::GameDayVerdict::RESULT_MISSED)
      return "because the prediction was missed";
    return "as it was recorded";
  }
  if (result.exit != Exit::aborted || (answer != v1::ANSWER_HOLDS && answer != v1::ANSWER_FAILS))
    return "";
  return comparison.is_whole() ? "because another verdict is unknown" : "because of the abort";
}

}  // namespace

std::string result_screen(const GameDayResult& result, bool has_details, Colour colour) {
  namespace words = controller::words;
  v1::Briefing briefing = words::result_briefing(result.record, result.comparison, result.planned);
  if (const std::string reason = reason_for_exit(result); !reason.empty()) {
    words::add_part("exit code", words::kAll,
                    {words::item(fmt::format("{}, {}; see `gameday run --fail-on system`",
                                             static_cast<int>(result.exit), reason))},
                    briefing);
  }
  if (!has_details)
    return short_briefing(briefing, colour, worst_down_lanes(result.comparison, colour));
  return whole_briefing(briefing, colour) + "\n" +
         comparison_tables(result.comparison, result.record, colour, result.range_bands);
}

}  // namespace chokepoint::cli
