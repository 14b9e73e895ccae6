// with_examples of help.h.
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <regex>
#include <utility>
#include <vector>

#include "cli/render/paint.h"
#include "cli/render/table.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {
namespace {

constexpr std::size_t kHelpColumn = 28;

std::string help_row(const std::string& name, const std::string& about) {
  std::string text = "  " + name;
  std::size_t used = text.size();
  for (const std::string& line : wrap(about, kLineWidth - kHelpColumn)) {
    text += used + 2 > kHelpColumn ? "\n" + std::string(kHelpColumn, ' ')
                                   : std::string(kHelpColumn - used, ' ');
    text += line;
    used = kHelpColumn;
  }
  return text + "\n";
}

std::string help_section(const std::string& title, const std::string& body) {
  return body.empty() ? "" : fmt::format("\n{}:\n{}", title, body);
}

// CLI11 appends its checks to the type, as in "UINT:INT in [1 - 8]" and "TEXT:{a,b}".
std::string value_name(const CLI::Option& option) {
  static const std::regex limits(R"(:(\w+ in \[.*\]|POSITIVE|NONNEGATIVE))");
  static const std::regex number("^U?INT$");
  static const std::regex choices(R"(^TEXT:\{(.*)\}$)");
  std::string name = std::regex_replace(option.get_type_name(), limits, "");
  name = std::regex_replace(std::regex_replace(name, number, "N"), choices, "$1");
  std::ranges::replace(name, ',', '|');
  return name;
}

class HelpScreen : public CLI::Formatter {
 public:
  HelpScreen(std::string examples, std::vector<std::string> common)
      : examples_(std::move(examples)), common_(std::move(common)) {}

  std::string make_help(const CLI::App* app, std::string name,
                        CLI::AppFormatMode mode) const override {
    if (mode != CLI::AppFormatMode::Normal) return Formatter::make_help(app, std::move(name), mode);
    std::multimap<std::ptrdiff_t, std::string> rows;  // by position in `common_`
    std::string commands;
    for (const CLI::Option* option : app->get_options()) {
      if (option->get_group().empty() || !option->nonpositional()) continue;
      if (is_common(option->get_name()) && option != app->get_help_ptr() &&
          option != app->get_help_all_ptr()) {
        rows.emplace(std::ranges::find(common_, option->get_name()) - common_.begin(),
                     make_option(option, false));
      }
    }
    std::string flags;
    for (const auto& [position, row] : rows) flags += row;
    for (const CLI::App* command : app->get_subcommands({})) {
      if (is_common(command->get_name())) {
        commands += make_subcommand(command);
      }
    }
    const std::string footer = app->get_footer();
    return make_description(app) + make_usage(app, name) + positional_rows(*app) +
           help_section("Commands", commands) + help_section("Options", flags) +
           "\nMore in --help-all.\n" + (footer.empty() ? "" : "\n" + footer + "\n");
  }

  std::string make_description(const CLI::App* app) const override {
    return app->get_description() + "\n" + help_section("Examples", examples_) + "\n";
  }

  std::string make_option(const CLI::Option* option, bool is_positional) const override {
    if (is_positional) return help_row(option->get_name(true), option->get_description());
    std::string name = option->get_name(false, true);
    if (option->get_type_size() != 0 && option->get_expected_max() > 0)
      name += " " + value_name(*option);
    return help_row(name + (option->get_required() ? " REQUIRED" : ""), option->get_description());
  }

  std::string make_subcommand(const CLI::App* command) const override {
    return help_row(command->get_name(), command->get_description());
  }

 private:
  bool is_common(const std::string& name) const {
    return common_.empty() || std::ranges::contains(common_, name);
  }

  std::string positional_rows(const CLI::App& app) const {
    std::string rows;
    for (const CLI::Option* option : app.get_options()) {
      if (option->get_positional()) rows += make_option(option, true);
    }
    return rows;
  }

  std::string examples_;
  std::vector<std::string> common_;
};

}  // namespace

std::shared_ptr<CLI::FormatterBase> with_examples(std::string examples,
                                                  std::vector<std::string> common) {
  return std::make_shared<HelpScreen>(std::move(examples), std::move(common));
}

}  // namespace chokepoint::cli
