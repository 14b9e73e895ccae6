#include "cli/terminal/help.h"

#include <fmt/format.h>

#include <vector>

#include "scenarios/model/nearest.h"

namespace chokepoint::cli {
namespace {

// The subcommand that was reached, or the program itself.
const CLI::App& reached(const CLI::App& app) {
  const auto subcommands = app.get_subcommands();
  return subcommands.empty() ? app : reached(*subcommands.front());
}

std::vector<std::string> known_flags(const CLI::App& app) {
  std::vector<std::string> flags;
  for (const CLI::Option* option : app.get_options()) {
    if (option->get_group().empty()) continue;  // hidden
    for (const std::string& name : option->get_lnames()) flags.push_back("--" + name);
  }
  return flags;
}

std::vector<std::string> known_commands(const CLI::App& app) {
  std::vector<std::string> names;
  const auto all = app.get_subcommands([](const CLI::App*) { return true; });
  for (const CLI::App* command : all) names.push_back(command->get_name());
  return names;
}

// The flag without a value that was glued to it.
std::string flag_name(const std::string& word) { return word.substr(0, word.find('=')); }

}  // namespace

Error usage_error(const CLI::App& app, const CLI::ParseError& error) {
  const CLI::App& command = reached(app);
  const bool has_command = &command != &app;
  std::string help = "--help";
  for (const CLI::App* one = &command; one != &app; one = one->get_parent())
    help.insert(0, one->get_name() + " ");
  help.insert(0, "see chokepoint ");
  const std::vector<std::string> extra = app.remaining(true);
  if (extra.empty()) return {.message = error.what(), .hint = help};

  const std::string word =
      extra.front().starts_with('-') ? flag_name(extra.front()) : extra.front();
  const bool is_flag = word.starts_with('-');
  const bool is_command = !is_flag && !has_command;
  const std::vector<std::string> known = is_flag      ? known_flags(command)
                                         : is_command ? known_commands(app)
                                                      : std::vector<std::string>{};
  const std::string meant = is_command && word == "simulate" ? "run" : nearest(word, known);
  return {.message = fmt::format("unknown {} '{}'",
                                 is_flag      ? "flag"
                                 : is_command ? "command"
                                              : "argument",
                                 word),
          .hint = meant.empty() ? help : fmt::format("did you mean '{}'?", meant)};
}

}  // namespace chokepoint::cli
