#include "gameday/plan/service.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace chokepoint::controller {
namespace {

constexpr double kClearlySlower = 0.1;  // seconds

// The columns of one capability. Values that are missing are 0.
class ServiceSamples {
 public:
  ServiceSamples(const v1::RunRecord& record, const std::string& capability) {
    for (const v1::Column& column : record.samples().columns()) {
      if (column.scope() != "capability" || column.subject() != capability) continue;
      if (column.metric() == "response_p50_s") responses_ = &column;
      if (column.metric() == "failed") failed_ = &column;
      if (column.metric() == "succeeded") succeeded_ = &column;
    }
  }

  int size() const {
    int size = 0;
    for (const v1::Column* column : {responses_, failed_, succeeded_}) {
      if (column != nullptr) size = std::max(size, column->values_size());
    }
    return size;
  }
  // Median; 0 if nothing succeeded.
  double response_s(int sample) const { return value(responses_, sample); }
  // Nothing if no request ended.
  std::optional<double> failed(int sample) const {
    const double ended = value(failed_, sample) + value(succeeded_, sample);
    if (ended <= 0) return std::nullopt;
    return value(failed_, sample) / ended;
  }

 private:
  static double value(const v1::Column* column, int sample) {
    return column == nullptr || sample >= column->values_size() ? 0 : column->values(sample);
  }
  const v1::Column* responses_ = nullptr;
  const v1::Column* failed_ = nullptr;
  const v1::Column* succeeded_ = nullptr;
};

// The median response time before the first fault, or else the shortest one.
std::optional<double> usual_response(const ServiceSamples& samples, const v1::RunRecord& record) {
  const double first_fault = record.injections().empty() ? 0 : record.injections(0).at_s();
  std::vector<double> before;
  std::optional<double> shortest;
  for (int i = 0; i < samples.size(); ++i) {
    const double response = samples.response_s(i);
    if (response <= 0) continue;
    shortest = std::min(shortest.value_or(response), response);
    if ((i + 1) * record.samples().step_s() <= first_fault) before.push_back(response);
  }
  if (before.empty()) return shortest;
  const auto middle = before.begin() + static_cast<std::ptrdiff_t>(before.size() / 2);
  std::nth_element(before.begin(), middle, before.end());
  return *middle;
}

// Rounded up by less than is_slower notices, so that many samples are equal.
double rounded_up(double response_s) {
  return response_s <= 0 ? 0 : std::exp2(std::ceil(2 * std::log2(response_s)) / 2);
}

}  // namespace

std::optional<double> depth_of(const v1::RunRecord& record, const std::string& capability) {
  const ServiceSamples samples(record, capability);
  std::optional<double> worst;
  for (int i = 0; i < samples.size(); ++i) {
    if (const auto failed = samples.failed(i)) worst = std::max(worst.value_or(0), *failed);
  }
  return worst;
}

std::optional<double> slow_time_of(const v1::RunRecord& record, const std::string& capability) {
  const ServiceSamples samples(record, capability);
  const std::optional<double> usual = usual_response(samples, record);
  if (!usual) return std::nullopt;
  int slow = 0;
  double latest = 0;  // few requests, or slow ones, do not end in each sample
  for (int i = 0; i < samples.size(); ++i) {
    if (samples.response_s(i) > 0) latest = samples.response_s(i);
    slow += is_slower(latest, *usual);
  }
  return slow * record.samples().step_s();
}

bool is_slower(double response_s, double than_s) {
  return response_s > 2 * than_s && response_s > than_s + kClearlySlower;
}

std::vector<v1::ServiceLevel> service_levels(const std::vector<v1::RunRecord>& records) {
  std::set<std::string> capabilities;
  for (const v1::Column& column : records.front().samples().columns()) {
    if (column.scope() == "capability") capabilities.insert(column.subject());
  }
  const double step = records.front().samples().step_s();
  std::vector<v1::ServiceLevel> levels;
  for (const std::string& capability : capabilities) {
    std::vector<ServiceSamples> runs;
    int size = 0;
    for (const v1::RunRecord& record : records) {
      size = std::max(size, runs.emplace_back(record, capability).size());
    }
    double response = 0;  // stays as it was while nothing succeeds
    for (int i = 0; i < size; ++i) {
      double slowest = 0;
      double failed = 0;
      for (const ServiceSamples& run : runs) {
        slowest = std::max(slowest, run.response_s(i));
        failed = std::max(failed, run.failed(i).value_or(0));
      }
      if (slowest > 0) response = rounded_up(slowest);
      failed = std::ceil(failed * 10) / 10;
      if (i > 0 && levels.back().response_s() == response && levels.back().failed() == failed) {
        levels.back().set_to_s((i + 1) * step);
        continue;
      }
      v1::ServiceLevel& level = levels.emplace_back();
      level.set_capability(capability);
      level.set_from_s(i * step);
      level.set_to_s((i + 1) * step);
      level.set_response_s(response);
      level.set_failed(failed);
    }
  }
  return levels;
}

const v1::ServiceLevel* service_level_at(const v1::GameDayPlan& plan, const std::string& capability,
                                         double at_s) {
  const v1::ServiceLevel* latest = nullptr;
  for (const v1::ServiceLevel& level : plan.levels()) {
    if (level.capability() != capability) continue;
    if (latest == nullptr || level.from_s() <= at_s) latest = &level;
  }
  return latest;
}

}  // namespace chokepoint::controller
