#include "analysis/search/words/concentration_words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "analysis/judge/harm.h"
#include "scenarios/model/readable.h"

namespace chokepoint::sim {
namespace {

using Effect = v1::ProviderEffect;

std::string names_of(const auto& names, std::size_t most = 3) {
  return short_list({names.begin(), names.end()}, most);
}

std::string harm_text(const Effect& effect) {
  std::string text = effect.effect() == Effect::EFFECT_IMPAIRED ? "It has errors or delays"
                     : effect.until_repaired()
                         ? "It stops until the provider is back"
                         : "It stops for " + readable_duration(effect.outage_s());
  if (!effect.through().empty()) text += ", through " + names_of(effect.through());
  if (effect.alternatives().empty()) return text + ".";
  return fmt::format("{}. Its alternatives {} fail together.", text,
                     names_of(effect.alternatives()));
}

}  // namespace

std::string effect_text(const Effect& effect, const std::string& larger_place) {
  const std::string doubt = effect.is_unsure() ? " That rests on an assumption." : "";
  switch (effect.effect()) {
    case Effect::EFFECT_STOPPED:
    case Effect::EFFECT_IMPAIRED:
      return harm_text(effect) + doubt;
    case Effect::EFFECT_SURVIVES:
      return (effect.alternatives().empty()
                  ? "It uses this provider, and meets its objectives without it."
                  : "It goes on with " + names_of(effect.alternatives()) + ".") +
             doubt;
    case Effect::EFFECT_UNKNOWN:
      if (effect.is_possible())
        return "A setting names this host, but no file shows that requests need it.";
      return "Its files say only that it uses " + larger_place + ".";
    default:
      return "Its files state no use of this provider.";
  }
}

std::string reach_text(const v1::ProviderReach& reach) {
  std::set<std::string> partners;
  unsigned indirect = 0;
  unsigned together = 0;
  unsigned unsure = 0;
  unsigned unknown = 0;
  unsigned survivors = 0;
  for (const Effect& effect : reach.effects()) {
    unknown += effect.effect() == Effect::EFFECT_UNKNOWN ? 1 : 0;
    survivors += effect.effect() == Effect::EFFECT_SURVIVES ? 1 : 0;
    if (effect.effect() != Effect::EFFECT_STOPPED) continue;
    partners.insert(effect.through().begin(), effect.through().end());
    indirect += effect.through().empty() ? 0 : 1;
    together += effect.alternatives().empty() ? 0 : 1;
    unsure += effect.is_unsure() ? 1 : 0;
  }
  std::vector<std::string> parts;
  const auto add = [&](unsigned count, const char* one, const char* many) {
    if (count > 0) parts.push_back(fmt::format("{} {}", count, count == 1 ? one : many));
  };
  if (indirect > 0) {
    const std::string some = indirect < reach.stops() ? fmt::format("{} of them ", indirect) : "";
    std::string ways = names_of(partners);
    if (const std::size_t last = ways.rfind(" and "); last != std::string::npos)
      ways.replace(last, 5, " or ");
    parts.push_back(some + "only through " + ways);
  } else if (reach.stops() > 0) {
    parts.emplace_back("directly");
  }
  add(together, "loses all its alternatives at once", "lose all their alternatives at once");
  add(unsure, "rests on an assumption", "rest on an assumption");
  add(reach.impairs(), "has errors or delays", "have errors or delays");
  add(reach.saved(), "has an alternative that worked", "have an alternative that worked");
  add(survivors - reach.saved(), "meets its objectives", "meet their objectives");
  add(reach.possible(), "possibly needs it", "possibly need it");
  add(unknown - reach.possible(), "names only a larger place", "name only a larger place");
  return fmt::format("{}", fmt::join(parts, "; "));
}

void describe_concentration(const ConcentrationGaps& gaps, v1::Concentration& result) {
  const v1::ProviderReach& first =
      result.providers().empty() ? v1::ProviderReach::default_instance() : result.providers(0);
  std::vector<std::string> leaders;
  std::set<std::string> possible;
  for (const v1::ProviderReach& one : result.providers()) {
    if (one.stops() == first.stops()) leaders.push_back(one.name());
    if (one.possible() > 0) possible.insert(one.name());
  }
  if (result.providers().empty()) {
    result.set_headline("The files name no place, vendor, cloud service or software.");
  } else if (first.stops() == 0) {
    result.set_headline(possible.empty()
                            ? "No provider that the files name stops a system by itself."
                            : fmt::format("No provider is known to stop a system, but {} may.",
                                          names_of(possible)));
  } else {
    result.set_headline(fmt::format("{} {} {} of {} system{}.", short_list(leaders),
                                    leaders.size() == 1 ? "stops" : "each stop", first.stops(),
                                    result.systems_size(), result.systems_size() == 1 ? "" : "s"));
  }
  result.add_notes(gaps.counts_capabilities
                       ? "Each capability counts as one system."
                       : "Each input is one system, which stops if any of its capabilities does.");
  if (gaps.designs > 1) {
    result.add_notes(
        "Across files, places are matched by their region and zone, vendors by their host or name, "
        "software by its name, and the services of a cloud by 'service'.");
  }
  const auto add = [&](const std::set<std::string>& names, const char* form) {
    if (!names.empty()) result.add_notes(fmt::format(fmt::runtime(form), names_of(names, 5)));
  };
  add(gaps.summaries, "Left out, because it only counts the others: {}.");
  add(gaps.described_elsewhere,
      "What one file says about {} is applied to those that say nothing.");
  add(gaps.bare_vendors,
      "The files do not say which providers {} use. A shared one would stop more systems.");
  add(possible,
      "Only a setting names {}. To confirm a call, add `CALLER -> NAME` to chokepoint.calls.");
  add(gaps.placeless, "No provider, region or zone is named by {}.");
  add(gaps.partly_read, "Parts of {} were not read, and may use more providers.");
}

}  // namespace chokepoint::sim
