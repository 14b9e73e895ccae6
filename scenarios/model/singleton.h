#pragma once
// Which components must never have two copies at work.

#include "chokepoint/v1/component.pb.h"

namespace chokepoint {

// Two live order books can sell one coin twice. A quorum has one leader, and shards share no book.
inline bool is_singleton(const v1::Component& spec) {
  if (spec.has_singleton()) return spec.singleton();
  return spec.role() == "matching-engine" && !spec.has_quorum() && !spec.has_shard_size();
}

}  // namespace chokepoint
