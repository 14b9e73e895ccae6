#pragma once
// Former names of flags. They keep working, but help and completion do not show them.

#include <CLI/CLI.hpp>
#include <string>

namespace chokepoint::cli {

// Makes `alias` another name of `flag`, which takes one value. The checks of `flag` apply.
inline void add_hidden_alias(CLI::App& command, const std::string& alias, const std::string& flag) {
  CLI::Option* option = command.get_option(flag);
  const auto forward = [option](const std::string& value) {
    option->add_result(value);
    option->run_callback();
  };
  command.add_option_function<std::string>(alias, forward)->group("");
}

}  // namespace chokepoint::cli
