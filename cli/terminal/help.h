#pragma once
// How help and mistakes on the command line look.

#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"

namespace chokepoint::cli {

// Help that starts with what a command is for and how it is used. `--help` then explains the flags
// and commands in `common`, or all without it, and only names the others. `--help-all` explains
// all.
std::shared_ptr<CLI::FormatterBase> with_examples(std::string examples,
                                                  std::vector<std::string> common = {});

// What is wrong with a command line that CLI11 refused, with the nearest known command or flag as
// hint.
Error usage_error(const CLI::App& app, const CLI::ParseError& error);

}  // namespace chokepoint::cli
