#pragma once
// The secrets that this controller has read. A server or a command can repeat any of them, so all
// their words pass through without_secrets before they are kept. Thread rule: any thread.

#include <string>
#include <string_view>

#include "chokepoint/v1/controller.pb.h"

namespace chokepoint::controller {

// The credentials in its requests and commands, and in the environment that the commands inherit.
void remember_secrets(const v1::ControllerConfig& config);

// For what comes from a file, which can change while the controller runs.
void remember_secret(std::string_view secret);
// A value that is hidden only as a whole, such as that of a header.
void remember_private(std::string_view text);

std::string without_secrets(std::string_view text);

}  // namespace chokepoint::controller
