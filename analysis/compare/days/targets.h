#pragma once
// What the targets of a bad day stand for in one design.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "analysis/design/failures/target_kinds.h"
#include "chokepoint/v1/scenario.pb.h"
#include "scenarios/model/target_selector.h"

namespace chokepoint::sim {

// One thing that can fail, such as a region.
struct DayTarget {
  std::string label;
  std::vector<std::string> names;  // as a fault names its parts, such as the zones
  double copies = 1;               // the like targets that it stands for, with itself
};

// Of targets that differ only in their names, it returns at most `most_alike`. Components that
// cannot matter to users or funds are left out.
std::vector<DayTarget> targets_of_kind(const v1::Scenario& design, TargetKind kind,
                                       std::size_t most_alike);

// Services with the same `software` get a release together, so they are one target. One whose
// rollout is staged stays a target of its own.
std::vector<DayTarget> targets_of_release(const v1::Scenario& design);

// Stores that mirror each other hold one set of data, so one of them stands for all.
std::vector<DayTarget> targets_of_data_loss(const v1::Scenario& design);

// The name itself if the design has it, or else the components of this service or provider.
std::vector<std::string> targets_named(const v1::Scenario& design, const std::string& name);

// What a name without targets may have meant.
struct SimilarTarget {
  std::string name = {};  // or a choice, such as `any zone`; empty if nothing is similar
  // They differ only in case, separators or one slip of the pen. Any other name can be right for
  // another design, as orders-db is beside users-db.
  bool is_misspelt = false;
};
SimilarTarget similar_target(const v1::Scenario& design, const std::string& name);

}  // namespace chokepoint::sim
