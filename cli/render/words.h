#pragma once
// Names in sentences.

#include "analysis/record/reading.h"

namespace chokepoint::cli {

using findings::listed;

}  // namespace chokepoint::cli
