#include "gameday/calibrate/fit_score.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <string>

#include "gameday/compare/comparison.h"
#include "gameday/compare/observation.h"
#include "gameday/plan/service_samples.h"

namespace chokepoint::controller {
namespace {

// Response times count by their ratio, and those far below this hardly at all.
constexpr double kShortResponse = 0.01;  // seconds
// A probe records the median of its latest five tests, so only every fifth value is independent.
constexpr double kDependentSamples = 5;

double first_fault_of(const v1::RunRecord& record) {
  return record.injections().empty() ? record.horizon_s() : record.injections(0).at_s();
}

// Appends the logarithm of the response time of each sample that has ended by then.
void add_usual_magnitudes(const v1::RunRecord& record, const std::string& capability,
                          double until_s, std::vector<double>& magnitudes) {
  const ServiceSamples samples(record, capability);
  for (int i = 0; i < samples.size() && (i + 1) * record.samples().step_s() <= until_s; ++i) {
    const double response = samples.response_s(i);
    if (response > 0) magnitudes.push_back(std::log10(response + kShortResponse));
  }
}

double middle_of(std::vector<double> values) {
  const auto middle = values.begin() + static_cast<std::ptrdiff_t>(values.size() / 2);
  std::ranges::nth_element(values, middle);
  return *middle;
}

}  // namespace

double fit_score(const std::vector<v1::RunRecord>& runs, const v1::RunRecord& observed) {
  const Resolutions capabilities = resolutions_of(observed);
  const double until_s = first_fault_of(observed);
  double score = score_against(prediction_of(runs), observed);
  for (const auto& [capability, resolution] : capabilities) {
    std::vector<double> seen;
    std::vector<double> simulated;
    add_usual_magnitudes(observed, capability, until_s, seen);
    for (const v1::RunRecord& run : runs) add_usual_magnitudes(run, capability, until_s, simulated);
    if (seen.empty() || simulated.empty()) continue;
    score +=
        std::abs(middle_of(seen) - middle_of(simulated)) / static_cast<double>(capabilities.size());
  }
  return score;
}

double fit_score_error(const v1::RunRecord& observed) {
  const Resolutions capabilities = resolutions_of(observed);
  double variance = std::pow(score_error_of_probes(observed), 2);
  for (const auto& [capability, resolution] : capabilities) {
    std::vector<double> seen;
    add_usual_magnitudes(observed, capability, first_fault_of(observed), seen);
    if (seen.empty()) continue;
    const double middle = middle_of(seen);
    const auto count = static_cast<double>(seen.size());
    double squares = 0;
    for (const double one : seen) squares += (one - middle) * (one - middle);
    variance += squares / count / std::max(1.0, count / kDependentSamples) /
                std::pow(static_cast<double>(capabilities.size()), 2);
  }
  return std::sqrt(variance);
}

}  // namespace chokepoint::controller
