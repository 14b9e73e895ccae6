#pragma once
// The components that are single, or whose copies fail together, with the lines that make them so.

#include <cstdint>
#include <string>
#include <vector>

#include "analysis/outcomes/design_view.h"
#include "analysis/review/exposure.h"
#include "analysis/sources/stakes.h"
#include "chokepoint/v1/source_review.pb.h"

namespace chokepoint::sim {

// What only the owner can answer.
enum class OpenLink : std::uint8_t { none, call, count, placement, rule, replication, waiting };

struct RankedPart {
  v1::WeakPart part;  // without any text
  Stake stake = {};
  // If it has several copies: why they do not protect it.
  v1::Cause flaw = {};
  OpenLink open = OpenLink::none;
  // What the loss of its machine does; null if that was not tried.
  const Outcome* loss = nullptr;

  bool has_copies() const { return flaw.flaw() != v1::FLAW_UNSPECIFIED; }
};

struct PartsReview {
  std::vector<RankedPart> parts;  // as in SourceReview
  std::vector<std::string> covered;
  std::vector<std::string> presumably_covered;  // if the assumptions about their copies are right
  std::vector<std::string> outside;
  std::vector<std::string> stopped;  // something calls them, but they have no replicas
};

// Whether `failure` says better than `other` what the loss of a component's machine does. A
// scheduler or a group replaces a lost machine, so a crash for good comes last. `other` may be
// null.
bool shows_machine_loss(const v1::Candidate& failure, const v1::Candidate* other);

// `all` must be ranked, and outlive the result.
PartsReview weak_parts(const DesignView& view, const std::vector<Evidence>& all);

}  // namespace chokepoint::sim
