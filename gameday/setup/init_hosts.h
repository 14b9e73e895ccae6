#pragma once
// Drafts for `chokepoint init --host`: the controller's file, and the hosts that get a bundle.

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/scenario.pb.h"
#include "gameday/setup/init.h"

namespace chokepoint::controller {

// The place of each host.
using HostPlaces = std::map<std::string, std::string>;
// Why a certificate cannot have this name; empty if it can.
using NameCheck = std::function<std::string(std::string_view)>;

Result<HostPlaces> parse_hosts(const std::vector<std::string>& flags, const v1::Scenario& scenario,
                               const NameCheck& wrong_with_name);

Drafts init_hosts(const InitInput& input, const HostPlaces& hosts,
                  const ControllerLocation& location);

std::string bundle_name(const std::string& host);

// Tells the user what to do with the bundles.
std::string enrol_step(const HostPlaces& hosts);

}  // namespace chokepoint::controller
