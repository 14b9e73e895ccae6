#pragma once
// chokepoint init: the files of a first game day.

#include "cli/gameday/local/probes.h"
#include "cli/terminal/exit.h"
#include "cli/terminal/io.h"
#include "gameday/setup/init.h"

namespace chokepoint::cli {

struct InitArguments : controller::InitArguments {
  ProbeDetails probe_details = {};
};

// Drafts a harmless fault, and the configurations that it takes: for this host, for a cluster, or
// for the `hosts`. Never overwrites, except for a renewal: a file that exists is Exit::invalid, as
// is a scenario with errors. Without a scenario and without `hosts`, see init_from_staging.
Exit init(const InitArguments& arguments, const Io& io);

}  // namespace chokepoint::cli
