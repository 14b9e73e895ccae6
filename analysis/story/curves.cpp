#include "analysis/story/curves.h"

#include <algorithm>
#include <array>
#include <cstddef>

namespace chokepoint::stories {
namespace {

constexpr int kCurvePoints = 80;

struct CurveKind {
  const char* metric;
  const char* title;
  v1::Unit unit;
};
constexpr std::array<CurveKind, 4> kCurveKinds = {
    {{"requested", "requests of users", v1::UNIT_RATE},
     {"retried", "retries of users", v1::UNIT_RATE},
     {"failed", "requests that fail", v1::UNIT_RATE},
     {"response_p50_s", "median response time", v1::UNIT_DURATION}}};

// Each point is the mean of its samples. Response times skip samples with no responses.
void fill_curve(const v1::Column& column, double step_s, const v1::Story& story,
                v1::StoryCurve& curve) {
  const bool is_rate = curve.unit() == v1::UNIT_RATE;
  const auto sample_at = [&](int point) {
    return static_cast<int>(
        (story.from_s() + (story.to_s() - story.from_s()) * point / kCurvePoints) / step_s);
  };
  for (int point = 0; point < kCurvePoints; ++point) {
    const int end =
        std::min(column.values_size(), std::max(sample_at(point) + 1, sample_at(point + 1)));
    double sum = 0;
    int count = 0;
    for (int i = sample_at(point); i < end; ++i) {
      sum += column.values(i);
      count += is_rate || column.values(i) > 0 ? 1 : 0;
    }
    curve.add_values(count == 0 ? -1 : static_cast<float>(sum / count / (is_rate ? step_s : 1)));
  }
}

}  // namespace

void add_curves(const Runs& runs, const std::string& capability, v1::Story& story) {
  if (!std::ranges::contains(runs.front()->record->intervals(), "overloaded", &v1::Interval::state))
    return;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    const v1::Samples& samples = runs[i]->record->samples();
    for (const CurveKind& kind : kCurveKinds) {
      const auto column = std::ranges::find_if(samples.columns(), [&](const v1::Column& one) {
        return one.scope() == "capability" && one.subject() == capability &&
               one.metric() == kind.metric;
      });
      if (column == samples.columns().end()) continue;
      v1::StoryCurve& curve = *story.mutable_combinations(static_cast<int>(i))->add_curves();
      curve.set_title(kind.title);
      curve.set_unit(kind.unit);
      fill_curve(*column, samples.step_s(), story, curve);
    }
  }
}

}  // namespace chokepoint::stories
