#include "cli/app.h"

#include <spdlog/sinks/stdout_color_sinks.h>
#include <spdlog/spdlog.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "base/daemon/log.h"
#include "cli/commands/commands.h"
#include "cli/commands/repository_options.h"
#include "cli/terminal/complete.h"
#include "cli/terminal/fail.h"
#include "cli/terminal/help.h"
#include "cli/terminal/signals.h"

namespace chokepoint::cli {
namespace {

std::vector<Subcommand> describe(CLI::App& app, bool& is_quiet) {
  app.formatter(with_examples(
      "  chokepoint run may-2026                             simulate a real outage\n"
      "  chokepoint new my.yaml --from exchange              write a scenario of your own\n"
      "  chokepoint search my.yaml                           find its weaknesses, with fixes\n"
      "  chokepoint compare my.yaml --against design-review  compare its designs\n",
      {"library", "new", "run", "search", "compare", "report", "studio", "gameday", "import",
       "check", "explain", "year", "init", "calibrate"}));
  app.set_version_flag("--version", "chokepoint " CHOKEPOINT_VERSION);
  app.set_help_all_flag("--help-all",
                        "Explain all commands and flags; defaults are in parentheses");
  app.add_flag("-q,--quiet", is_quiet, "Print only results and errors");
  app.require_subcommand(1);
  app.fallthrough();  // --quiet may also follow the command
  std::vector<Subcommand> commands;
  const auto group = [&](const char* title, std::initializer_list<Subcommand> members) {
    for (const Subcommand& command : members) commands.emplace_back(command).parser->group(title);
  };
  group("Main commands", {add_library(app), add_new(app), add_run(app), add_search(app),
                          add_compare(app), add_report(app), add_studio(app), add_gameday(app)});
  group("Scenarios",
        {add_import(app), add_check(app), add_explain(app), add_schema(app), add_upgrade(app)});
  group("Simulations", {add_year(app), add_outages(app), add_concentration(app), add_sweep(app)});
  group("Game days", {add_init(app), add_calibrate(app), add_export(app), add_pki(app)});
  app.footer(
      "Exit codes: 0 done, 1 an objective or a prediction is missed, 2 invalid input or refused,\n"
      "3 no verdict or aborted, 4 a fault may still be active, 130 interrupted.");
  return commands;
}

void set_up_log(bool is_quiet, const Io& io) {
  const auto mode =
      colour_for(io.err) == Colour::always ? spdlog::color_mode::always : spdlog::color_mode::never;
  const auto logger = std::make_shared<spdlog::logger>(
      "chokepoint", std::make_shared<spdlog::sinks::stderr_color_sink_mt>(mode));
  logger->set_level(is_quiet ? spdlog::level::err : spdlog::level::info);
  spdlog::set_default_logger(logger);
  set_log_pattern("%^%l%$: %v");
}

// CLI11 throws for help, for the version and for every mistake; here that becomes an exit code.
Exit refuse(const CLI::App& app, const CLI::ParseError& error, const Io& io) {
  const bool is_asked_for = error.get_exit_code() == static_cast<int>(CLI::ExitCodes::Success);
  if (!is_asked_for) return fail(io, usage_error(app, error));
  std::ostringstream text;
  std::ostringstream none;
  app.exit(error, text, none);
  if (Status printed = print(io.out, text.str()); !printed) return fail(io, printed.error());
  return Exit::met;
}

Exit offer(const CLI::App& app, const std::vector<std::string>& words, const Io& io) {
  std::string text;
  for (const Offer& offer : complete(app, words, io)) {
    text += fmt::format("{}\t{}\n", offer.word, offer.about);
  }
  if (Status printed = print(io.out, text); !printed) return fail(io, printed.error());
  return Exit::met;
}

}  // namespace

int run_app(int argc, const char* const* argv, const Io& io) {
  handle_signals();
  CLI::App app(
      "Chaos engineering that starts with a prediction: simulate how a system fails, compare\n"
      "designs, then inject the same faults into staging to see whether the model was right.",
      "chokepoint");
  bool is_quiet = false;
  const std::vector<Subcommand> commands = describe(app, is_quiet);
  import::repository::Options repository;
  for (const char* name :
       {"import", "run", "search", "studio", "year", "compare", "concentration", "report"}) {
    add_repository_options(*app.get_subcommand(name), repository);
  }
  CLI::App* const gameday = app.get_subcommand("gameday");
  for (CLI::App* command :
       {app.get_subcommand("check"), app.get_subcommand("explain"), app.get_subcommand("export"),
        gameday->get_subcommand("plan"), gameday->get_subcommand("run")}) {
    add_allow_option(*command, repository);
  }
  // Asked by the shell, not by people; the words after it are not for this command.
  if (argc > 1 && std::string_view(argv[1]) == "complete") {
    return static_cast<int>(offer(app, {argv + 2, argv + argc}, io));
  }
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return static_cast<int>(refuse(app, error, io));
  }
  set_up_log(is_quiet, io);
  const auto chosen =
      std::ranges::find(commands, app.get_subcommands().front(), &Subcommand::parser);
  if (chosen->parser->get_option_no_throw("--unit") != nullptr) {
    repository.command = chosen->parser->get_name();
  }
  return static_cast<int>(chosen->execute({io.in, io.out, io.err, &repository}));
}

}  // namespace chokepoint::cli
