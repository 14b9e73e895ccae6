#pragma once
// What a team's own fault keeps secret: its environment, and the credentials in its arguments.

#include <string>

#include "base/secret_mask.h"
#include "chokepoint/v1/agent.pb.h"

namespace chokepoint {

SecretMask secrets_of(const v1::CommandTarget& command);

// One of the command's programs as a line for a shell, without secrets.
std::string shown_program(const google::protobuf::RepeatedPtrField<std::string>& program,
                          const v1::CommandTarget& command);

}  // namespace chokepoint
