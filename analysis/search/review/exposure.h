#pragma once
// Which finding an outcome belongs to, and how likely its failures are.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "analysis/play/outcomes/design_view.h"
#include "analysis/play/outcomes/outcome.h"
#include "analysis/play/trials/failure_space.h"
#include "analysis/search/review/identity.h"

namespace chokepoint::sim {

// An order, not probabilities. It decides between findings whose losses are about equal.
enum class Likelihood : std::uint8_t {
  inherent,    // no design contains it, so it is not ranked
  remote,      // a cloud service, a whole provider or an exploit: it ranks after all others
  rare,        // a region, a surge, or two failures at once
  occasional,  // a provider, a fault of the scenario, or one that gets past redundancy
  site,        // the only site, or a coordination service
  machine,
  zone,
};

struct Exposure {
  std::string_view kind;
  std::string subject;
  Likelihood likelihood;
  // The owner's files ask for redundancy, and its weak points touch none of it.
  bool is_bystander = false;
};

// One set of failures that a search has judged.
struct Evidence {
  Indices set;
  Outcome outcome;
  // The rest is set only if it belongs to a finding.
  Exposure exposure = {};
  std::string finding = {};  // the id
  int rank = 0;              // of that finding
  v1::Loss yearly = {};      // see yearly_loss.h
  v1::Loss yearly_of_finding = {};
  // The result of exposure_of, which each ranking starts from.
  std::optional<Exposure> own_exposure = {};
};

// Of any capability, in seconds. Data that is lost for good counts as an outage without an end.
double longest_outage(const v1::Harm& harm);

Exposure exposure_of(const FailureSpace& space, const DesignView& view, const Evidence& evidence);

}  // namespace chokepoint::sim
