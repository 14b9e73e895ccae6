#include "gameday/plan/service/bands.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "gameday/plan/service/fault_responses.h"
#include "gameday/plan/service/median.h"
#include "gameday/plan/service/service.h"

namespace chokepoint::controller {
namespace {

struct BandValues {
  std::vector<double> all;
  v1::Unit unit = v1::UNIT_NONE;
};

// The bands are added even if no run has a value, because the migration estimates missing ones.
void add_response_bands(const std::vector<v1::RunRecord>& records, const std::string& capability,
                        std::vector<v1::Band>& bands) {
  std::vector<FaultResponses> runs;
  for (const v1::RunRecord& record : records) {
    if (auto run = fault_responses_of(record, capability)) runs.push_back(std::move(*run));
  }
  for (const AddedResponse& percentile : kAddedResponses) {
    v1::Band& band = bands.emplace_back();
    std::vector<double> added;
    for (const FaultResponses& run : runs) {
      const double least_s = run.least_added_s(percentile);
      band.set_low(added.empty() ? least_s : std::min(band.low(), least_s));
      band.set_high(std::max(band.high(), run.most_added_s(percentile)));
      added.push_back(run.added_s(percentile.rank, percentile.rank));
    }
    band.set_capability(capability);
    band.set_measure(percentile.measure);
    band.set_median(median_of(added));
    band.set_share(static_cast<double>(runs.size()) / static_cast<double>(records.size()));
    band.set_unit(v1::UNIT_DURATION);
  }
}

}  // namespace

std::vector<v1::Band> bands_of(const std::vector<v1::RunRecord>& records) {
  std::set<std::string> capabilities;
  std::map<std::pair<std::string, std::string>, BandValues> values;
  for (const v1::RunRecord& record : records) {
    for (const v1::Measure& measure : record.measures()) {
      if (measure.scope() != "capability") continue;
      capabilities.insert(measure.subject());
      BandValues& all = values[{measure.subject(), measure.name()}];
      all.all.push_back(measure.value());
      all.unit = measure.unit();
    }
  }
  for (const v1::RunRecord& record : records) {
    for (const std::string& capability : capabilities) {
      const auto add = [&](const char* measure, std::optional<double> value, v1::Unit unit) {
        if (!value) return;
        BandValues& all = values[{capability, measure}];
        all.all.push_back(*value);
        all.unit = unit;
      };
      add(kDepth, depth_of(record, capability), v1::UNIT_RATIO);
      add(kFirstTrySuccess, first_try_success_of(record, capability), v1::UNIT_RATIO);
      const std::optional<Latency> latency = latency_of(record, capability);
      if (!latency) continue;
      add(kSlowTime, latency->slow_time_s, v1::UNIT_DURATION);
      add(kTailResponse, latency->tail_response_s, v1::UNIT_DURATION);
      add(kAddedDelay, latency->added_delay_s, v1::UNIT_DURATION);
    }
  }
  std::vector<std::string> names(std::begin(kComparedMeasures), std::end(kComparedMeasures));
  names.insert(names.end(), {kSlowTime, kDepth, kTailResponse, kAddedDelay, kFirstTrySuccess});
  std::vector<v1::Band> bands;
  for (const std::string& capability : capabilities) {
    for (const std::string& measure : names) {
      const auto found = values.find({capability, measure});
      if (found == values.end()) continue;
      std::vector<double>& sorted = found->second.all;
      std::sort(sorted.begin(), sorted.end());
      v1::Band& band = bands.emplace_back();
      band.set_capability(capability);
      band.set_measure(measure);
      band.set_low(sorted.front());
      band.set_median(median_of(sorted));
      band.set_high(sorted.back());
      band.set_share(static_cast<double>(sorted.size()) / static_cast<double>(records.size()));
      band.set_unit(found->second.unit);
    }
    add_response_bands(records, capability, bands);
  }
  return bands;
}

void clear_fault_ranges(v1::Scenario& scenario) {
  for (int i = scenario.ranges_size(); i-- > 0;) {
    if (scenario.ranges(i).path().starts_with("faults."))
      scenario.mutable_ranges()->DeleteSubrange(i, 1);
  }
}

std::uint32_t predicting_runs(const v1::GameDayPlan& plan) {
  return plan.has_range_bands() ? plan.range_bands().runs() : plan.seeds();
}

std::vector<v1::DownWindow> down_windows(const std::vector<v1::RunRecord>& records) {
  std::map<std::string, std::map<double, int>> changes;  // runs more, or less, that have it down
  for (const v1::RunRecord& record : records) {
    for (const v1::Interval& interval : record.intervals()) {
      if (interval.scope() != "capability" || interval.state() != "down") continue;
      ++changes[interval.subject()][interval.from_s()];
      --changes[interval.subject()][interval.to_s()];
    }
  }
  std::vector<v1::DownWindow> windows;
  for (const auto& [capability, by_time] : changes) {
    int down = 0;
    for (auto change = by_time.begin(); change != by_time.end(); ++change) {
      down += change->second;
      const auto next = std::next(change);
      if (down == 0 || next == by_time.end()) continue;
      const double share = static_cast<double>(down) / static_cast<double>(records.size());
      if (!windows.empty() && windows.back().capability() == capability &&
          windows.back().to_s() == change->first && windows.back().share() == share) {
        windows.back().set_to_s(next->first);
        continue;
      }
      v1::DownWindow& window = windows.emplace_back();
      window.set_capability(capability);
      window.set_from_s(change->first);
      window.set_to_s(next->first);
      window.set_share(share);
    }
  }
  return windows;
}

}  // namespace chokepoint::controller
