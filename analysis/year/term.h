#pragma once
// One term of the inclusion-exclusion sum of a year: what a set of sources loses beyond all its
// subsets. For a pair, that is loss(A and B) - loss(A) - loss(B); it is negative if both stop the
// same requests.

#include <array>
#include <cstddef>
#include <functional>
#include <utility>
#include <vector>

#include "analysis/year/encounters.h"
#include "analysis/year/ratio.h"

namespace chokepoint::sim {

struct TermSample {
  double weight = 0;  // as in Encounter
  double date_rank = 0;
  double length = 0;  // of its first incident
  EpisodeCourse course = {};
  double lost_writes = 0;          // beyond the subset that loses most
  v1::TargetHarm other_harm = {};  // likewise
  // Beyond the subsets. `failed` and `lost` are multiplied by the likelihood of their runs.
  std::vector<CapabilityLoss> capabilities = {};
};

class Term {
 public:
  explicit Term(SourceSet set) : set_(std::move(set)) {}

  // Simulates until it has `count` samples, a power of two.
  Status grow(std::size_t count, std::size_t capabilities, const EncounterSampler& sampler,
              EpisodeRunner& runner);
  // Updates the figures below, which are per year.
  void estimate(const std::vector<FaultSource>& sources);

  double times() const { return times_; }
  // The sum of `value` over its incidents.
  double per_year(const std::function<double(const TermSample&)>& value) const;
  const SampleMean& lost(std::size_t capability) const { return lost_[capability]; }
  const SampleMean& failed(std::size_t capability) const { return failed_[capability]; }

  const SourceSet& set() const { return set_; }
  const std::vector<TermSample>& samples() const { return samples_; }
  // For the worst run in which all its sources fail together.
  const v1::Judgement& judgement() const { return judgement_; }
  // Of its runs so far, and so the expected work of doubling its samples.
  double work() const { return work_; }

 private:
  SourceSet set_;
  std::vector<TermSample> samples_;
  std::array<std::vector<double>, Encounter::kControls> controls_;
  v1::Judgement judgement_;
  double work_ = 0;
  double times_ = 0;
  std::vector<SampleMean> lost_;
  std::vector<SampleMean> failed_;
};

// The sum of the terms' lost time. Terms share their draws, so their errors may be correlated.
SampleMean total_lost(const std::vector<Term>& terms, std::size_t capability);

}  // namespace chokepoint::sim
