#pragma once
// Calls that the user's code makes, as its settings and IAM policies show them.
//
// A reference, ARN, URL or host name is a configured call. A bare name or a policy is an assumed
// one, and permission only to receive makes a consumer.

#include "import/cloud/topology.h"

namespace chokepoint::import::cloud {

void connect_usage(Topology& topology);

}  // namespace chokepoint::import::cloud
