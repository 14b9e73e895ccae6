#pragma once
// How the gate writes a protection that has changed.

#include <string>

#include "chokepoint/v1/source_change.pb.h"

namespace chokepoint {

// "replicas 4 → 1"
inline std::string protection_text(const v1::ProtectionChange& protection) {
  return protection.name() + " " + protection.before() + " → " + protection.after();
}

}  // namespace chokepoint
