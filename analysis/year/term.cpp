#include "analysis/year/term.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <map>
#include <numeric>
#include <span>

#include "analysis/play/harm_ranges.h"

namespace chokepoint::sim {
namespace {

// Controls cost no run, so they are drawn at more points.
constexpr std::size_t kControlsPerSample = 64;
constexpr std::size_t kEnoughControls = 8192;

// One episode for each subset that is not empty, in the order of their bit masks.
void add_subsets(const std::vector<Incident>& incidents, std::uint32_t sample,
                 std::vector<Episode>& episodes) {
  for (std::size_t mask = 1; mask < std::size_t{1} << incidents.size(); ++mask) {
    Episode episode{{}, sample};
    for (std::size_t i = 0; i < incidents.size(); ++i) {
      const std::vector<Occurrence>& more = incidents[i].occurrences;
      if ((mask >> i & 1) != 0)
        episode.occurrences.insert(episode.occurrences.end(), more.begin(), more.end());
    }
    episodes.push_back(std::move(episode));
  }
}

CapabilityLoss beyond_subsets(std::span<const EpisodeOutcome* const> subsets,
                              std::size_t capability) {
  const std::size_t all = subsets.size();
  CapabilityLoss beyond = subsets.back()->capabilities[capability];
  beyond.failed = beyond.lost = 0;
  for (std::size_t mask = 1; mask <= all; ++mask) {
    const CapabilityLoss& loss = subsets[mask - 1]->capabilities[capability];
    const double factor =
        (std::popcount(all ^ mask) % 2 == 0 ? 1 : -1) * subsets[mask - 1]->course.likelihood;
    beyond.failed += factor * loss.failed;
    beyond.lost += factor * loss.lost;
    beyond.misses_rto &= mask == all || !loss.misses_rto;
    beyond.misses_rpo &= mask == all || !loss.misses_rpo;
    beyond.misses_recovery &= mask == all || !loss.misses_recovery;
    beyond.is_unrecovered &= mask == all || !loss.is_unrecovered;
  }
  return beyond;
}

double writes_beyond_subsets(std::span<const EpisodeOutcome* const> subsets) {
  constexpr double kNoise = 0.01;
  double most = 0;
  for (const EpisodeOutcome* subset : subsets.first(subsets.size() - 1))
    most = std::max(most, subset->course.lost_writes);
  const double beyond = subsets.back()->course.lost_writes - most;
  return beyond > kNoise * most ? beyond : 0;
}

v1::TargetHarm harm_beyond_subsets(std::span<const EpisodeOutcome* const> subsets) {
  v1::TargetHarm beyond = subsets.back()->other_harm;
  for (v1::HarmRange& range : *beyond.mutable_ranges()) {
    double most = 0;
    for (const EpisodeOutcome* subset : subsets.first(subsets.size() - 1))
      most = std::max(most, range_like(subset->other_harm, range).value());
    range.set_value(std::max(0.0, range.value() - most));
  }
  return beyond;
}

}  // namespace

Status Term::grow(std::size_t count, std::size_t capabilities, const EncounterSampler& sampler,
                  EpisodeRunner& runner) {
  const std::size_t first = samples_.size();
  std::vector<Episode> episodes;
  for (auto index = static_cast<std::uint32_t>(first); index < count; ++index) {
    const Encounter encounter = sampler.draw(set_, index);
    add_subsets(encounter.incidents, index, episodes);
    samples_.push_back(
        {.weight = encounter.weight,
         .date_rank = encounter.date_rank,
         .length = encounter.incidents.empty() ? 0 : encounter.incidents.front().length,
         .capabilities = std::vector<CapabilityLoss>(capabilities)});
  }
  const double work_before = runner.work();
  const auto outcomes = runner.run(episodes);
  if (!outcomes) return outcomes.error();
  double own_work = 0;  // also if other terms have paid for it
  const std::size_t subsets = (std::size_t{1} << set_.size()) - 1;
  std::span<const EpisodeOutcome* const> rest = *outcomes;
  for (TermSample& sample : std::span(samples_).subspan(first)) {
    if (sample.weight <= 0) continue;
    sample.course = rest[subsets - 1]->course;
    keep_worse(rest[subsets - 1]->judgement, judgement_);
    sample.lost_writes = writes_beyond_subsets(rest.first(subsets));
    sample.other_harm = harm_beyond_subsets(rest.first(subsets));
    own_work += sample.course.work;
    for (std::size_t c = 0; c < capabilities; ++c)
      sample.capabilities[c] = beyond_subsets(rest.first(subsets), c);
    rest = rest.subspan(subsets);
  }
  work_ += std::max(own_work, runner.work() - work_before);
  const std::size_t points =
      std::max(4 * count, std::min(kControlsPerSample * count, kEnoughControls));
  for (auto index = static_cast<std::uint32_t>(controls_.front().size()); index < points; ++index) {
    const Encounter encounter = sampler.draw(set_, index);
    for (std::size_t i = 0; i < controls_.size(); ++i)
      controls_[i].push_back(encounter.controls[i]);
  }
  return Ok{};
}

double Term::per_year(const std::function<double(const TermSample&)>& value) const {
  double weights = 0;
  double sum = 0;
  for (const TermSample& sample : samples_) {
    const double weight = sample.weight * sample.course.likelihood;
    weights += weight;
    sum += weight * value(sample);
  }
  return weights > 0 ? times_ * sum / weights : 0;
}

void Term::estimate(const std::vector<FaultSource>& sources) {
  double rate = kYear;
  for (const std::size_t source : set_) rate *= sources[source].rate;
  const std::vector<double>& weights = controls_.front();
  times_ = set_.size() == 1 ? rate
                            : rate * std::accumulate(weights.begin(), weights.end(), 0.0) /
                                  static_cast<double>(weights.size());
  std::vector<std::size_t> by_date(
      set_.size() == 1 && samples_.front().date_rank > 0 ? samples_.size() : 0);
  std::iota(by_date.begin(), by_date.end(), std::size_t{0});
  std::ranges::sort(by_date, {}, [this](std::size_t i) { return samples_[i].date_rank; });
  const auto mean = [&](std::size_t capability, double CapabilityLoss::*loss) {
    std::vector<double> values;
    for (const TermSample& sample : samples_)
      values.push_back(rate * sample.weight * sample.capabilities[capability].*loss);
    return ratio_mean(values, controls_, by_date);
  };
  lost_.clear();
  failed_.clear();
  for (std::size_t capability = 0; capability < samples_.front().capabilities.size();
       ++capability) {
    lost_.push_back(mean(capability, &CapabilityLoss::lost));
    failed_.push_back(mean(capability, &CapabilityLoss::failed));
  }
}

SampleMean total_lost(const std::vector<Term>& terms, std::size_t capability) {
  SampleMean total;
  double squares = 0;
  double covariance = 0;
  std::map<std::size_t, std::vector<double>> sums;  // of the deviations, by number of samples
  for (const Term& term : terms) {
    const SampleMean& lost = term.lost(capability);
    total.value += lost.value;
    squares += lost.error * lost.error;
    std::vector<double>& sum = sums[term.samples().size()];
    sum.resize(lost.deviations.size());
    for (std::size_t block = 0; block < sum.size(); ++block) {
      covariance += 2 * sum[block] * lost.deviations[block];
      sum[block] += lost.deviations[block];
    }
  }
  total.error = std::sqrt(squares + std::max(0.0, covariance));
  return total;
}

}  // namespace chokepoint::sim
