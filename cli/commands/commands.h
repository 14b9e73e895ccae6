#pragma once
// All commands. Each add_NAME declares the flags of its command, in NAME_options.cpp.

#include <CLI/CLI.hpp>
#include <functional>
#include <memory>

#include "cli/terminal/exit.h"
#include "cli/terminal/io.h"

namespace chokepoint::cli {

struct Subcommand {
  CLI::App* parser;
  // Owns the values that the parser fills in, so it must exist while the parser is used.
  std::function<Exit(const Io&)> execute;
};

Subcommand add_calibrate(CLI::App& app);
Subcommand add_check(CLI::App& app);
Subcommand add_compare(CLI::App& app);
Subcommand add_concentration(CLI::App& app);
Subcommand add_explain(CLI::App& app);
Subcommand add_export(CLI::App& app);
Subcommand add_gameday(CLI::App& app);
Subcommand add_import(CLI::App& app);
Subcommand add_init(CLI::App& app);
Subcommand add_library(CLI::App& app);
Subcommand add_new(CLI::App& app);
Subcommand add_outages(CLI::App& app);
Subcommand add_pki(CLI::App& app);
Subcommand add_report(CLI::App& app);
Subcommand add_run(CLI::App& app);
Subcommand add_schema(CLI::App& app);
Subcommand add_search(CLI::App& app);
Subcommand add_studio(CLI::App& app);
Subcommand add_sweep(CLI::App& app);
Subcommand add_upgrade(CLI::App& app);
Subcommand add_year(CLI::App& app);

}  // namespace chokepoint::cli
