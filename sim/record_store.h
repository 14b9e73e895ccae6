#pragma once
// Lets `run` reuse the records of equal runs, also those of other processes.

#include <functional>
#include <optional>
#include <string>

#include "sim/run.h"

namespace chokepoint::sim {

// While one exists, the runs of this process and its children use it. At most one may exist.
class RecordStore {
 public:
  RecordStore();
  virtual ~RecordStore();
  RecordStore(const RecordStore&) = delete;
  RecordStore& operator=(const RecordStore&) = delete;

  // A key holds all that decides a run. `load` returns exactly the saved bytes, or nothing.
  virtual std::optional<std::string> load(const std::string& key) const = 0;
  virtual void save(const std::string& key, const std::string& bytes) const = 0;
};

// All that decides the record of a run without a sampler.
std::string key_of_run(const v1::Scenario& scenario, const RunOptions& options);

// Calls `simulate` unless the store has the run. Either way, the options get their callbacks.
v1::RunRecord stored_or_simulated(const v1::Scenario& scenario, const RunOptions& options,
                                  const std::function<v1::RunRecord(const RunOptions&)>& simulate);

}  // namespace chokepoint::sim
