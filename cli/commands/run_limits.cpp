#include "cli/commands/run_limits.h"

#include <spdlog/spdlog.h>

#include <utility>
#include <vector>

#include "analysis/briefing/calls.h"
#include "cli/commands/playing.h"

namespace chokepoint::cli {
namespace {

std::vector<v1::ValueRange> ranges_of_run(const sim::Design& design,
                                          const RunArguments& arguments) {
  // These ask for single runs, or join two events.
  if (!arguments.tries_other_seeds || arguments.at_random ||
      (!arguments.day.empty() && !arguments.faults.empty()))
    return {};
  return sim::asked_ranges(design, arguments.seeks_all_limits);
}

}  // namespace

sim::LimitDepth limits_of_run(const sim::Design& design, const RunArguments& arguments) {
  if (arguments.seeks_all_limits) return sim::LimitDepth::all;
  // Several ranges may only hold together.
  const bool is_answered =
      design.scenario.ranges_size() == 1 && !ranges_of_run(design, arguments).empty();
  return is_answered ? sim::LimitDepth::assumed : sim::LimitDepth::first;
}

Status add_range_answers(const sim::Design& design, const RunArguments& arguments,
                         const sim::AskedEvent& event, v1::RunRecord& record, const Io& io) {
  const std::vector<v1::ValueRange> ranges = ranges_of_run(design, arguments);
  if (ranges.empty()) return Ok{};
  const Playing playing(io, "limits of the ranges");
  Result<v1::RangeAnswers> answers =
      sim::answer_for_event(design, ranges, event, record.judgement(), playing.effort());
  if (!answers) return answers.error();
  if (!answers->answers().empty()) *record.mutable_range_answers() = *std::move(answers);
  return Ok{};
}

v1::Briefing::Section calls_of_design(const v1::Scenario& design, std::uint64_t seed,
                                      const Io& io) {
  const Playing playing(io, "calls");
  const Result<v1::RunRecord> calm =
      sim::calm_run_at_peak(design, {.seed = seed}, playing.effort());
  if (calm) return briefing::calls_section(*calm);
  spdlog::warn("the calls are not listed: {}", calm.error().message);
  return {};
}

}  // namespace chokepoint::cli
