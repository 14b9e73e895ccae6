#include "cli/commands/concentration.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <set>

#include "analysis/briefing/providers.h"
#include "base/atomic_file.h"
#include "base/processors.h"
#include "base/shell.h"
#include "cli/files/output_guard.h"
#include "cli/files/scenario_source.h"
#include "cli/files/system_files.h"
#include "cli/files/user_cache.h"
#include "cli/render/briefing.h"
#include "cli/render/csv.h"
#include "cli/render/json.h"
#include "cli/render/page.h"
#include "cli/terminal/fail.h"
#include "cli/terminal/progress.h"
#include "import/files/border.h"
#include "scenarios/model/nearest.h"

namespace chokepoint::cli {
namespace {

// Each flag begins with a space.
std::string design_flags(const ConcentrationArguments& arguments, const std::string& variant,
                         const Io& io) {
  std::string flags = " " + repository_flags(repository_options(io));
  if (!variant.empty()) flags += "--variant " + shell_quoted(variant) + " ";
  for (const std::string& change : arguments.overrides)
    flags += "--set " + shell_quoted(change) + " ";
  if (arguments.seed != 1) flags += fmt::format("--seed {} ", arguments.seed);
  flags.pop_back();
  return flags;
}

std::string as_argument(const std::string& input) {
  return shell_quoted(input.starts_with('-') && input != "-" ? "./" + input : input);
}

std::string run_command(const std::string& source, const std::string& flags) {
  return source == "-" ? "" : "chokepoint run " + as_argument(source) + flags;
}

// Of several inputs, each one that lacks the variant counts with its base.
Finding<std::vector<sim::SourcedDesign>> load_designs(const ConcentrationArguments& arguments,
                                                      const Io& io) {
  std::vector<sim::SourcedDesign> designs;
  std::set<std::filesystem::path> seen;
  bool has_variant = false;
  Errors unknown;
  RepositoryOptions options = repository_options(io);
  options.shows_source_hosts = true;
  Io reading = io;
  reading.repository = &options;
  for (const std::string& input : arguments.inputs) {
    if (!seen.insert(import::real_path(input)).second) continue;
    const ScenarioSource source(input, reading, ScenarioSource::Import::quiet);
    const Errors lack = source.load({.variant = arguments.variant}).errors;
    if (!lack.empty()) unknown = lack;
    has_variant |= lack.empty();
    const Selection selection{.variant = lack.empty() ? arguments.variant : "",
                              .overrides = arguments.overrides};
    const std::string& variant = selection.variant;
    LoadResult loaded = source.load(selection);
    source.warn_of_ignored_fields({variant}, arguments.overrides);
    if (!loaded.errors.empty()) return loaded.errors;
    designs.push_back({input, std::move(loaded.scenario),
                       run_command(input, design_flags(arguments, variant, io))});
  }
  if (!has_variant) return unknown;
  return designs;
}

Result<v1::Concentration> play(const std::vector<sim::SourcedDesign>& designs, sim::SystemUnit unit,
                               std::uint64_t seed, const Io& io) {
  Progress progress(io.err, "failures of providers");
  const sim::SearchOptions options{
      .seed = seed, .workers = usable_processors(), .memory = memory_with_cache()};
  return sim::concentration_of(designs, unit, options, [&](std::size_t done) {
    progress.show({.done = done, .total = designs.size(), .unit = "designs"});
  });
}

// A page, unless the name of the file asks for CSV or JSON.
Status write_concentration(const v1::Concentration& result, const std::string& path) {
  if (path.ends_with(".csv")) return write_file(path, concentration_csv(result));
  if (path.ends_with(".json")) {
    const Result<std::string> json = message_json(result);
    return json ? write_file(path, *json) : json.error();
  }
  v1::Report report;
  *report.add_concentrations() = result;
  const Result<std::string> page = report_page(std::move(report));
  if (!page) return page.error();
  if (Status written = write_file(path, *page); !written) return written;
  spdlog::info("wrote {}: open it in a browser", path);
  return Ok{};
}

Result<std::string> screen_of(const v1::Concentration& result,
                              const ConcentrationArguments& arguments, const Io& io) {
  if (arguments.is_json) return message_json(result);
  if (arguments.is_csv) return concentration_csv(result);
  const Colour colour = colour_for(io.out);
  if (arguments.provider.empty()) {
    constexpr std::size_t kMostShownInputs = 3;
    std::string command = "chokepoint concentration";
    for (const std::string& input : arguments.inputs) command += " " + as_argument(input);
    if (!arguments.by.empty()) command += " --by " + arguments.by;
    command += design_flags(arguments, arguments.variant, io);
    if (arguments.inputs.size() > kMostShownInputs) command = "the same command with";
    return briefing_text(briefing::concentration_briefing(result, command),
                         {.has_details = arguments.shows_all}, colour);
  }
  std::string text;
  std::vector<std::string> names;
  for (const v1::ProviderReach& one : result.providers()) {
    names.push_back(one.name());
    if (sim::is_known_as(one, arguments.provider))
      text +=
          (text.empty() ? "" : "\n") + briefing_text(briefing::provider_briefing(result, one),
                                                     {.has_details = arguments.shows_all}, colour);
  }
  if (!text.empty()) return text;
  return Error{.code = Code::not_found,
               .message = fmt::format("no system uses a provider '{}'", arguments.provider),
               .hint = hint_for_unknown(arguments.provider, names, "there are")};
}

}  // namespace

Result<v1::Concentration> concentration_of_design(const v1::Scenario& design,
                                                  const std::string& source, std::uint64_t seed,
                                                  const Io& io) {
  const std::string command = run_command(source, design_flags({.seed = seed}, "", io));
  return play({{source, design, command}}, sim::SystemUnit::capability, seed, io);
}

Exit concentration(const ConcentrationArguments& arguments, const Io& io) {
  if (!arguments.out.empty()) {
    if (const Status allowed = check_output(arguments.out, arguments.inputs); !allowed)
      return fail(io, allowed.error());
  }
  const Finding<std::vector<sim::SourcedDesign>> designs = load_designs(arguments, io);
  if (!designs) return fail(io, designs);
  const bool counts_files =
      arguments.by.empty() ? designs.value.size() > 1 : arguments.by == "file";
  const Result<v1::Concentration> result =
      play(designs.value, counts_files ? sim::SystemUnit::design : sim::SystemUnit::capability,
           arguments.seed, io);
  if (!result) return fail(io, result.error());
  const Result<std::string> screen = screen_of(*result, arguments, io);
  if (!screen) return fail(io, screen.error());
  // The file comes first, because standard output may be closed.
  Status done = arguments.out.empty() ? Status(Ok{}) : write_concentration(*result, arguments.out);
  if (done) done = print(io.out, *screen);
  return done ? Exit::met : fail(io, done.error());
}

}  // namespace chokepoint::cli
