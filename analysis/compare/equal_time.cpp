#include "analysis/compare/equal_time.h"

#include <algorithm>
#include <utility>

#include "analysis/judge/harm.h"
#include "analysis/judge/objectives.h"
#include "scenarios/loader/digest.h"

namespace chokepoint::sim {
namespace {

// Only the judged record has the rows of targets that are missed even without a fault.
void take_verdict(const v1::RunRecord& judged, v1::RunRecord& longer) {
  for (const v1::Verdict& row : judged.verdicts()) {
    if (!std::ranges::contains(longer.verdicts(), row.name(), &v1::Verdict::name))
      *longer.add_verdicts() = row;
  }
  set_judgement(judged.judgement(), longer);
}

}  // namespace

Result<std::vector<AlignedRun>> play_for_equal_time(
    std::size_t count, const std::function<DesignAndEvent(std::size_t)>& play_at,
    const Effort& effort) {
  std::vector<AlignedRun> runs;
  double longest = 0;
  const auto keep = [&](std::size_t /*index*/, Result<Played> played) -> Status {
    if (!played) return played.error();
    longest = std::max(longest, played->worst().record.horizon_s());
    runs.push_back({std::move(played->worst()), std::move(played->harms)});
    return check_results_fit(runs.back().worst.record.ByteSizeLong(), count);
  };
  if (const Status done = play_each(count, play_at, effort, keep); !done) return done.error();

  std::vector<PlayedCase*> shorter;
  for (auto& [worst, harms, is_lengthened] : runs) {
    is_lengthened = !worst.job.scenario.has_horizon() && worst.record.horizon_s() < longest;
    if (!is_lengthened) continue;
    worst.job.scenario.set_horizon(longest);
    worst.job.options.digest = digest_of(worst.job.scenario);
    shorter.push_back(&worst);
  }
  const auto again_at = [&](std::size_t index) -> DesignAndEvent {
    return {{shorter[index]->job.scenario, shorter[index]->job.options}, as_drawn()};
  };
  const auto replace = [&](std::size_t index, Result<Played> played) -> Status {
    if (!played) return played.error();
    v1::RunRecord& judged = shorter[index]->record;
    const bool shows_new_harm = is_harmful(played->worst().record.judgement().harm()) &&
                                !is_harmful(judged.judgement().harm());
    if (effort.compares_with_rest && shows_new_harm) {
      played = play(again_at(index).first, as_drawn(), effort);
      if (!played) return played.error();
    }
    v1::RunRecord& longer = played->worst().record;
    if (effort.compares_with_rest && (!shows_new_harm || !is_harmful(longer.judgement().harm())))
      take_verdict(judged, longer);
    judged = std::move(longer);
    return Ok{};
  };
  if (const Status done = play_each(shorter.size(), again_at, effort.for_figures(), replace); !done)
    return done.error();
  return runs;
}

}  // namespace chokepoint::sim
