#pragma once
// Whether a program that runs as root can trust a file. A user who can change the configuration of
// such a program, or a program that it starts, is root, too.

#include <google/protobuf/repeated_field.h>

#include <filesystem>
#include <string>

#include "base/result.h"

namespace chokepoint {

// Root must own the file and its folder, and nobody else may write to them. All files pass when the
// caller is not root, or is root in a user namespace only. So does a path without a file. Errors:
// denied, with the command that corrects it.
Status check_trusted(const std::filesystem::path& path);

// The same for all files that a command names: the program, and scripts among its arguments.
Status check_trusted_command(const google::protobuf::RepeatedPtrField<std::string>& command);

}  // namespace chokepoint
