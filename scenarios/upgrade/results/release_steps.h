#pragma once
// One step for each release whose results lack something that today's code reads. A step adds only
// what is missing, so a result that does not state its release can take all of them. Steps use no
// rule of today's code, because their output must never change.

#include <google/protobuf/message.h>

#include <utility>

namespace chokepoint::upgrade {

using Release = std::pair<int, int>;  // major and minor version
inline constexpr Release kUnknownRelease = {0, 0};

// Applies the step of this release, and then all later ones. It also takes the plans and notes of
// a controller's database. A plan takes all steps: its hash covers what was written, so even
// today's program stores an old plan unchanged.
void migrate(google::protobuf::Message& result, Release written_by = kUnknownRelease);

}  // namespace chokepoint::upgrade
