#pragma once
// The runs that one command has made, so that it repeats none: neither for the same design, nor for
// one whose changes cannot reach the run (design_change.h). Not thread-safe.

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "analysis/experiment/design_change.h"
#include "chokepoint/v1/scenario.pb.h"
#include "sim/results/stress.h"

namespace chokepoint::sim {

struct KnownRun {
  std::string summary;
  std::vector<ComponentStress> stress;
  double work = 0;  // see RunOptions::on_work
};

// Those of one design. A key names all that decides a summary, except for the design.
class DesignRuns {
 public:
  explicit DesignRuns(v1::Scenario design) : design_(std::move(design)) {}

  const v1::Scenario& design() const { return design_; }
  const std::map<std::string, KnownRun>& runs() const { return runs_; }
  std::uint64_t reused() const { return reused_; }  // of other designs

  // Null if it must be simulated. Other designs count once both have a run without failures.
  const KnownRun* find(const std::string& key);
  const KnownRun& add(const std::string& key, KnownRun run);

  const std::vector<ComponentStress>& at_rest() const { return at_rest_; }
  // Call it for each run without failures.
  void add_at_rest(const std::vector<ComponentStress>& stress);

 private:
  friend class RunMemory;

  v1::Scenario design_;
  std::map<std::string, KnownRun> runs_;
  std::vector<ComponentStress> at_rest_;
  std::vector<std::pair<const DesignRuns*, DesignChange>> earlier_;
  std::uint64_t reused_ = 0;
};

class RunMemory {
 public:
  // The result lives as long as the memory.
  DesignRuns& of(const v1::Scenario& design);
  // Adds a design that was not checked. It is only compared with later ones.
  DesignRuns& add_stored(const v1::Scenario& design);
  std::uint64_t reused() const;

 private:
  std::deque<DesignRuns> designs_;
  std::map<std::string, DesignRuns*> by_bytes_;
};

}  // namespace chokepoint::sim
