#include "scenarios/model/command_secrets.h"

#include <vector>

#include "base/shell.h"

namespace chokepoint {

namespace {

SecretMask credentials_of(const v1::CommandTarget& command) {
  SecretMask mask;
  for (const auto* words :
       {&command.environment(), &command.start(), &command.check(), &command.undo()})
    mask.add_credentials(std::vector<std::string>(words->begin(), words->end()));
  return mask;
}

}  // namespace

SecretMask secrets_of(const v1::CommandTarget& command) {
  SecretMask mask = credentials_of(command);
  for (const std::string& variable : command.environment()) mask.add_variable(variable);
  return mask;
}

// The owner approves these lines, so a harmless variable must not hide the target in them.
std::string shown_program(const google::protobuf::RepeatedPtrField<std::string>& program,
                          const v1::CommandTarget& command) {
  const SecretMask mask = credentials_of(command);
  std::string line;
  for (const std::string& word : program)
    line += (line.empty() ? "" : " ") + shell_quoted(mask.masked(word));
  return line;
}

}  // namespace chokepoint
