#pragma once
// A copy of a file that has more entries.

#include <cstdint>
#include <string>

#include "chokepoint/v1/primitive_fault.pb.h"
#include "infra/bloat/room.h"

namespace chokepoint::agents {

struct Growth {
  double bytes = 0;
  std::string entries;       // "300 entries like its own in markets (5 now)"
  bool is_stand_in = false;  // as in Room
};

// Writes the copy that the file has at this stage, counted from 1.
// With `copy` -1 it only counts. A process without privileges reads the file. Errors: those of
// room_in; denied when the copy would be larger than `file.largest`; unavailable (no memory left
// for the copy). Thread rule: forks.
Result<Growth> grow(int original, int copy, const v1::FileTarget& file,
                    const v1::ConfigBloat& fault, std::uint32_t stage);

}  // namespace chokepoint::agents
