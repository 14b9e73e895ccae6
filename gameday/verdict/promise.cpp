#include "gameday/verdict/promise.h"

#include <algorithm>
#include <cmath>

#include "gameday/verdict/service_bands.h"

namespace chokepoint::controller {
namespace {

// When only some requests fail, runs and probes disagree about "down": a run is down while most of
// its requests fail for some time, and a probe whenever a few tests in a row do.
bool accounts_for_failures(const v1::Band& outage, const v1::Band& lost) {
  if (lost.high() <= 0) return true;
  if (outage.median() <= 0) return lost.median() <= 0 && lost.high() * 3 / 4 <= outage.high();
  return std::abs(lost.median() - outage.median()) <= std::max(lost.median(), outage.median()) / 4;
}

}  // namespace

Promise promise_of(const Prediction& prediction, const std::string& capability) {
  Promise promise;
  if (const v1::Band* outage = prediction.band(capability, "outage")) {
    const auto lost = lost_time_band(prediction, capability, prediction.horizon_s);
    promise.downtime = !lost || accounts_for_failures(*outage, *lost) ? *outage : *lost;
  }
  for (const AddedResponse& percentile : kAddedResponses) {
    const v1::Band* band = prediction.band(capability, percentile.measure);
    if (band != nullptr && band->share() >= 1) promise.responses.push_back({percentile, *band});
  }
  return promise;
}

}  // namespace chokepoint::controller
