#include "analysis/experiment/run_memory.h"

#include <algorithm>
#include <cstddef>

#include "scenarios/model/canonical_bytes.h"

namespace chokepoint::sim {

const KnownRun* DesignRuns::find(const std::string& key) {
  if (const auto own = runs_.find(key); own != runs_.end()) return &own->second;
  if (at_rest_.empty()) return nullptr;
  for (const auto& [other, change] : earlier_) {
    const auto found = other->runs_.find(key);
    if (found == other->runs_.end() || change.reaches(found->second.stress) ||
        change.shows_at_rest(other->at_rest_, at_rest_))
      continue;
    ++reused_;
    return &add(key, found->second);
  }
  return nullptr;
}

const KnownRun& DesignRuns::add(const std::string& key, KnownRun run) {
  return runs_.insert({key, std::move(run)}).first->second;
}

// The first run gives the response times.
void DesignRuns::add_at_rest(const std::vector<ComponentStress>& stress) {
  if (at_rest_.size() != stress.size()) at_rest_ = stress;
  for (std::size_t index = 0; index < stress.size(); ++index)
    at_rest_[index] |= stress[index] % stress::kResponseStep;
}

DesignRuns& RunMemory::of(const v1::Scenario& design) {
  constexpr std::size_t kMostCompared = 8;  // --fix tries hundreds, all close to the first
  v1::Scenario simulated = as_simulated(design);
  DesignRuns*& known = by_bytes_[canonical_bytes(simulated)];
  if (known != nullptr) return *known;
  known = &designs_.emplace_back(std::move(simulated));
  for (std::size_t index = 0; index < std::min(designs_.size() - 1, kMostCompared); ++index) {
    known->earlier_.emplace_back(&designs_[index],
                                 DesignChange(designs_[index].design(), known->design()));
  }
  return *known;
}

DesignRuns& RunMemory::add_stored(const v1::Scenario& design) {
  return designs_.emplace_back(as_simulated(design));
}

std::uint64_t RunMemory::reused() const {
  std::uint64_t sum = 0;
  for (const DesignRuns& one : designs_) sum += one.reused();
  return sum;
}

}  // namespace chokepoint::sim
