#pragma once
// The traffic counts that agents keep for one baseline. Thread rule: one thread.

#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "chokepoint/v1/baseline.pb.h"
#include "controller/registry/registry.h"

namespace chokepoint::controller {

class TrafficCounts {
 public:
  // Starts to count the copies that have no `reason`. A copy whose count fails, now or later, gets
  // one. The copies must outlive this object.
  TrafficCounts(Registry& registry, std::vector<v1::CopyBaseline*> copies);
  // Ends the counts.
  ~TrafficCounts();
  TrafficCounts(const TrafficCounts&) = delete;
  TrafficCounts& operator=(const TrafficCounts&) = delete;

  bool counts_anything() const;
  // The traffic of each copy since the previous call, or since the start. It has no meaning for a
  // copy with a `reason`.
  std::vector<v1::TrafficCount> next_period();

 private:
  enum class Step { start, read, end };
  std::vector<std::pair<std::string, v1::ToAgent>> orders_for(Step step);
  std::vector<v1::TrafficCount> ask(Step step);

  Registry& registry_;
  const std::vector<v1::CopyBaseline*> copies_;
  std::string id_;
  int orders_ = 0;
  std::map<std::string, std::vector<std::size_t>> by_agent_;  // positions in `copies_`
  std::vector<v1::TrafficCount> totals_;
};

}  // namespace chokepoint::controller
