#pragma once
// The studio's risk register and comparison, with the figures of `year` and `compare`.

#include <string>

#include "chokepoint/v1/page.pb.h"
#include "cli/studio/workers.h"

namespace chokepoint::cli {

// Sends StudioRegisterUpdates, one on each line, and returns the last, or {"error": ...}. Stops
// when nobody listens. `name` is the scenario's file.
std::string register_updates(const v1::StudioSearch& question, const std::string& name,
                             const Workers::Send& send);

// The DesignTable of the base and the variant. An incident's designs meet its own faults. Others
// meet design-review, because a file's few faults seldom separate two designs. Empty lines come
// first, to notice when nobody listens any more.
std::string comparison_answer(const v1::StudioSearch& question, const std::string& name,
                              const Workers::Send& send);

}  // namespace chokepoint::cli
