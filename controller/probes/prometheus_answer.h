#pragma once
// What a Prometheus server answers, read with suspicion.

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace chokepoint::controller {

struct SeriesValue {
  std::string labels;  // {instance="a:80", job="shop"} on one line; empty without labels
  double value = 0;    // may be NaN or infinite
};

// All series of an answer to /api/v1/query, in order of their labels; a scalar is one series.
// Errors, with whole texts for people: unavailable when the server says that it failed or warns,
// and when the text is no such answer.
Result<std::vector<SeriesValue>> series_values(std::string_view json);

}  // namespace chokepoint::controller
