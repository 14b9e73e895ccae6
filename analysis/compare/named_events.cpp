#include "analysis/compare/named_events.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "analysis/compare/outages/catalog.h"
#include "analysis/search/repeat/finding_choice.h"
#include "analysis/search/repeat/named_failures.h"
#include "base/sorted.h"
#include "scenarios/model/names.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/quantity.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::sim {
namespace {

std::optional<std::string> loss_of(const std::string& word, const Names& names) {
  static const std::map<Kind, const char*> kinds = {{Kind::place, "place"},
                                                    {Kind::component, "component"},
                                                    {Kind::replica, "replica"},
                                                    {Kind::standby, "standby"}};
  const std::optional<Named> named = names.find(word);
  if (!named || !kinds.contains(named->kind)) return std::nullopt;
  return fmt::format("{}:{}", kinds.at(named->kind), word);
}

std::string unused_fault_name(std::string part, const Names& names) {
  std::ranges::replace(part, '/', '-');
  std::string name = part + "-lost";
  for (int number = 2; names.find(name); ++number) name = fmt::format("{}-lost-{}", part, number);
  return name;
}

using ListOfDay = std::map<std::string, std::string>;  // by the name of the day

// A file or folder with the name of a built-in list is no error, because the user has not named it.
Result<ListOfDay> days_to_choose(const std::string& against, const DaysOfList& days_of_list) {
  using Lists = std::vector<std::string>;
  ListOfDay days;
  for (const std::string& list :
       against.empty() ? Lists{"bad-days", "design-review"} : Lists{against}) {
    const Result<std::vector<Day>> listed = days_of_list(list);
    if (!listed && !against.empty()) return listed.error();
    if (!listed) continue;
    for (const Day& day : *listed) days.try_emplace(day.spec.name(), list);
  }
  return days;
}

// The catalogue also finds an outage by a part of its name, which here may be a misspelt fault.
bool is_outage(const std::string& word) {
  const Result<v1::RealOutage> outage = find_outage(word);
  return outage && (outage->name() == word || word.starts_with("20"));
}

}  // namespace

Result<NamedEvents> events_named(const std::vector<std::string>& words, const v1::Scenario& design,
                                 const DaysOfList& days_of_list, const std::string& against) {
  const Names names(design);
  NamedEvents events;
  for (const std::string& word : words) {
    if (design.faults().contains(word)) {
      events.faults.push_back(word);
      continue;
    }
    const std::string part = word.substr(word.find(':') + 1);  // all of a word without a kind
    if (const std::optional<std::string> loss = loss_of(part, names);
        loss && (part == word || loss == word)) {
      if (events.lost.try_emplace(part, unused_fault_name(part, names)).second)
        events.failures.push_back(*loss);
      continue;
    }
    const bool has_kind = word.contains(':');
    if (has_kind && !word.contains('+') && parse_failures({word})) {
      events.failures.push_back(word);
      continue;
    }
    const Result<ListOfDay> listed = days_to_choose(against, days_of_list);
    if (!listed) return listed.error();
    const ListOfDay& days = *listed;
    if (has_kind || finding_number_in(word)) {
      events.finding = word;
    } else if (days.contains(word)) {
      events.day = word;
      events.against = days.at(word);
    } else if (is_outage(word)) {
      events.outage = word;
    } else {
      std::vector<std::string> known = sorted_names(design.faults());
      for (const auto& more :
           {names.of(Kind::place), names.of(Kind::component), sorted_names(days)})
        known.insert(known.end(), more.begin(), more.end());
      std::string meant = nearest(word, known);
      for (const std::string& name : names.of(Kind::component)) {
        if (meant.empty() && !nearest(word, {design.components().at(name).title()}).empty())
          meant = name;
      }
      if (!meant.empty())
        return Error{.code = Code::not_found,
                     .message = fmt::format("there is no fault '{}'", word),
                     .hint = fmt::format("did you mean '{}'?", meant)};
      events.faults.push_back(word);
      continue;
    }
    if (words.size() > 1)
      return Error{.message = fmt::format("'{}' cannot be combined with another --fault", word),
                   .hint = "a bad day, a finding and an outage are played alone"};
  }
  return events;
}

void add_faults_for_lost(const NamedEvents& events, double seconds,
                         std::vector<std::string>& faults, std::vector<std::string>& overrides) {
  faults = events.faults;
  for (const auto& [part, name] : events.lost) {
    overrides.push_back(fmt::format("faults.{}={{down: {}, for: {}, every: 1y}}", name,
                                    yaml_scalar(part), format_duration(seconds)));
    faults.push_back(name);
  }
}

void unschedule_others(const v1::Scenario& design, const std::vector<std::string>& faults,
                       std::vector<std::string>& overrides) {
  for (const std::string& name : sorted_names(design.faults())) {
    const v1::Fault& fault = design.faults().at(name);
    if (!fault.has_at() || std::ranges::contains(faults, name)) continue;
    overrides.push_back(fmt::format("faults.{}.at=null", name));
    if (!fault.has_every()) overrides.push_back(fmt::format("faults.{}.every=1y", name));
  }
  if (design.has_horizon()) overrides.emplace_back("horizon=null");
  if (!design.expect().empty()) overrides.emplace_back("expect=null");
}

}  // namespace chokepoint::sim
