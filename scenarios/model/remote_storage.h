#pragma once
// Managed databases whose data outlives their server.

#include <algorithm>
#include <array>
#include <string_view>

#include "chokepoint/v1/component.pb.h"

namespace chokepoint {

// The provider attaches the storage of its only server to the replacement, so no write is lost.
inline bool has_remote_storage(const v1::Component& spec) {
  constexpr std::array<std::string_view, 6> kServices = {"aws/documentdb", "aws/neptune",
                                                         "aws/rds",        "azure/mariadb",
                                                         "azure/mysql",    "azure/postgresql"};
  return spec.replicas().most() == 1 && spec.replicas().is_fixed_group() &&
         std::ranges::contains(kServices, spec.service());
}

}  // namespace chokepoint
