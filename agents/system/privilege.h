#pragma once
// What this process is allowed to do.

#include "base/result.h"

namespace chokepoint::agents {

// Whether faults on packets can work here. Errors: denied without CAP_NET_ADMIN.
Status may_filter_packets();
// Whether faults on files can work here. Errors: denied without CAP_SYS_ADMIN.
Status may_mount();

}  // namespace chokepoint::agents
