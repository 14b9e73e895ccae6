#include "cli/render/concentration.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <vector>

#include "analysis/judge/harm.h"
#include "base/escape.h"
#include "base/shell.h"
#include "cli/render/csv.h"
#include "cli/render/table.h"

namespace chokepoint::cli {
namespace {

using Effect = v1::ProviderEffect;

// EFFECT_NOT_STATED gives "not stated".
std::string effect_word(const Effect& effect) {
  std::string word = Effect::Effect_Name(effect.effect()).substr(sizeof("EFFECT"));
  std::ranges::replace(word, '_', ' ');
  return boost::to_lower_copy(word);
}

}  // namespace

std::string concentration_text(const v1::Concentration& result, const std::string& command,
                               bool shows_all, Colour colour) {
  constexpr int kMostRows = 10;
  const int count =
      shows_all ? result.providers_size() : std::min(result.providers_size(), kMostRows);
  std::string text = hanging_lines("", result.headline(), colour, Tone::strong) + "\n";
  Table table({Align::left, Align::left, Align::right, Align::left});
  table.add(
      {{"provider", Tone::dim}, {"kind", Tone::dim}, {"stops", Tone::dim}, {"how", Tone::dim}});
  for (int row = 0; row < count; ++row) {
    const v1::ProviderReach& one = result.providers(row);
    table.add({{escape_line(one.name())},
               {one.kind()},
               {fmt::format("{} of {}", one.stops(), result.systems_size()),
                one.stops() > 0 ? Tone::bad : Tone::plain},
               {escape_line(one.how())}});
  }
  if (count > 0) text += table.text(colour) + "\n";
  for (const std::string& note : result.notes()) text += hanging_lines("- ", note, colour);
  if (count < result.providers_size())
    text += fmt::format("- --all shows {} more providers.\n", result.providers_size() - count);
  if (count == 0) return text;
  return text + fmt::format("Which ones: {} --provider {}\n", escape_line(command),
                            escape_line(shell_quoted(result.providers(0).name())));
}

std::string provider_text(const v1::Concentration& result, const v1::ProviderReach& provider,
                          bool shows_all, Colour colour) {
  std::string text =
      hanging_lines("",
                    fmt::format("{} stops {} of {}: {}.", provider.name(), provider.stops(),
                                result.systems_size(), provider.how()),
                    colour, Tone::strong);
  std::vector<const Effect*> effects;
  std::vector<std::string> silent;
  for (const Effect& effect : provider.effects()) {
    if (effect.effect() == Effect::EFFECT_NOT_STATED) {
      silent.push_back(effect.system());
    } else {
      effects.push_back(&effect);
    }
  }
  std::ranges::stable_sort(effects, {}, &Effect::effect);
  Table table({Align::left, Align::left});
  std::vector<std::string> commands;
  for (const Effect* effect : effects) {
    table.add({{escape_line(effect->system()),
                effect->effect() == Effect::EFFECT_STOPPED ? Tone::bad : Tone::plain},
               {escape_line(effect->text())}});
    if (!effect->command().empty() && !std::ranges::contains(commands, effect->command()))
      commands.push_back(effect->command());
  }
  text += "\n" + table.text(colour) + "\n";
  if (!silent.empty())
    text += hanging_lines("State nothing about it: ", sim::short_list(silent, silent.size()) + ".",
                          colour);
  if (!shows_all) commands.resize(std::min<std::size_t>(commands.size(), 1));
  for (const std::string& command : commands) text += "Repeat it: " + escape_line(command) + "\n";
  return text;
}

std::string concentration_csv(const v1::Concentration& result) {
  std::string text =
      "provider,kind,system,source,effect,outage_s,until_repaired,is_unsure,through,alternatives,"
      "command\n";
  for (const v1::ProviderReach& provider : result.providers()) {
    for (int system = 0; system < provider.effects_size(); ++system) {
      const Effect& effect = provider.effects(system);
      text += fmt::format("{},{},{},{},{},{},{},{},{},{},{}\n", csv_field(provider.name()),
                          provider.kind(), csv_field(effect.system()),
                          csv_field(result.systems(system).source()), effect_word(effect),
                          effect.outage_s(), effect.until_repaired(), effect.is_unsure(),
                          csv_field(fmt::format("{}", fmt::join(effect.through(), " "))),
                          csv_field(fmt::format("{}", fmt::join(effect.alternatives(), " "))),
                          csv_field(effect.command()));
    }
  }
  return text;
}

}  // namespace chokepoint::cli
