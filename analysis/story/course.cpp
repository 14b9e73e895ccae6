#include "analysis/story/course.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "analysis/judge/course.h"
#include "analysis/judge/record/census.h"
#include "analysis/judge/record/plain_words.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/record/recorded.h"
#include "analysis/judge/slow_intervals.h"
#include "base/sorted.h"

namespace chokepoint::stories {
namespace {

constexpr std::size_t kMostLanesOfKind = 4;
constexpr std::size_t kMostMembersShown = 8;
// A lane shows no shorter gap than this share of its width, which bounds the size of a page.
constexpr double kFinestGap = 1.0 / 400;

using Spans = std::vector<v1::StorySpan>;

// When it does not work. A queue that drains its backlog works.
template <class Intervals>
Spans broken_spans_in(const Intervals& intervals, std::string_view scope,
                      const std::string& subject) {
  Spans spans;
  for (const v1::Interval& interval : intervals) {
    if (interval.scope() != scope || interval.subject() != subject || interval.state() == "up" ||
        interval.state() == "draining")
      continue;
    v1::StorySpan& span = spans.emplace_back();
    span.set_from_s(interval.from_s());
    span.set_to_s(interval.to_s());
    span.set_is_degraded(interval.state() == "degraded" || interval.state() == "slow" ||
                         interval.state() == "lying");
  }
  return spans;
}

Spans broken_spans(const Run& run, std::string_view scope, const std::string& subject) {
  return broken_spans_in(run.record->intervals(), scope, subject);
}

template <class Period>
double time_within(const Spans& spans, const Period& period) {
  double seconds = 0;
  for (const v1::StorySpan& span : spans) {
    seconds += std::max(
        0.0, std::min(span.to_s(), period.to_s()) - std::max(span.from_s(), period.from_s()));
  }
  return seconds;
}

const v1::Outage* longest_outage_of(const Run& run, const std::string& capability) {
  const v1::Outage* longest = nullptr;
  for (const v1::Outage& outage : run.record->outages()) {
    if (outage.capability() != capability) continue;
    if (longest == nullptr || outage.to_s() - outage.from_s() > longest->to_s() - longest->from_s())
      longest = &outage;
  }
  return longest;
}

template <class Entries>
std::vector<std::string> titled_names(const Entries& entries) {
  std::vector<std::string> names;
  for (const std::string& name : sorted_names(entries)) {
    if (has_title(entries, name)) names.push_back(name);
  }
  return names;
}

void add_moment(double at_s, std::string text, v1::Severity severity, v1::Story& story) {
  v1::StoryMoment& moment = *story.add_moments();
  moment.set_at_s(at_s);
  moment.set_text(std::move(text));
  moment.set_severity(severity);
}

// The phases of the capability, or else of the theft or of whatever suffers most.
void add_phase_moments(const Run& run, const std::string& capability, bool has_effects,
                       v1::Story& story) {
  const v1::Course course = findings::course_of(*run.record, run.found);
  if (course.storylines().empty()) return;
  const auto own = std::ranges::find(course.storylines(), capability, &v1::Storyline::capability);
  const v1::Storyline& line = own == course.storylines().end() ? course.storylines(0) : *own;
  for (const v1::Phase& phase : line.phases()) {
    if (!phase.event().empty())
      add_moment(phase.from_s(), phase.event(), v1::SEVERITY_WARNING, story);
    const bool does_harm = phase.down_s() + phase.impaired_s() + phase.stolen() > 0;
    if (has_effects && !phase.effect().empty())
      add_moment(phase.from_s(), phase.effect(),
                 does_harm ? v1::SEVERITY_CRITICAL : v1::SEVERITY_NONE, story);
  }
  if (!has_effects || line.ending().empty()) return;
  const v1::Phase& last = *line.phases().rbegin();
  add_moment(last.to_s(), line.ending(),
             last.is_lasting() ? v1::SEVERITY_CRITICAL : v1::SEVERITY_NONE, story);
}

void fill_lane(const std::string& title, const Spans& spans, double finest_gap_s,
               v1::StoryLane& lane) {
  lane.set_title(title);
  for (const v1::StorySpan& span : spans) {
    if (!span.is_degraded()) lane.set_down_s(lane.down_s() + span.to_s() - span.from_s());
    v1::StorySpan* last = lane.spans().empty() ? nullptr : &*lane.mutable_spans()->rbegin();
    const bool is_close = last != nullptr && span.from_s() - last->to_s() < finest_gap_s;
    const bool is_tiny = span.to_s() - span.from_s() < finest_gap_s;
    if (is_close && last->is_degraded() == span.is_degraded()) {
      last->set_to_s(span.to_s());
    } else if (!(is_close && is_tiny && span.is_degraded())) {
      *lane.add_spans() = span;
    }
  }
}

// Adds a capability for each run whose change of downtime none of `names` would show.
void add_changed_capabilities(const Runs& runs, std::vector<std::string>& names) {
  const std::vector<Yardstick> all = Yardstick::all_for(runs);
  for (const Run* run : runs) {
    std::vector<std::string> changed;
    for (const Yardstick& one : all) {
      if (one.kind() == Yardstick::Kind::outage &&
          (one.is_less(*run, *runs.front()) || one.is_less(*runs.front(), *run)))
        changed.push_back(one.capability());
    }
    if (!changed.empty() && std::ranges::find_first_of(changed, names) == changed.end())
      names.push_back(changed.front());
  }
}

// The measured one, and those with a title. Without titles, those that are down in any run.
std::vector<std::string> followed_capabilities(const Runs& runs, const std::string& measured) {
  std::vector<std::string> names = titled_names(runs.front()->record->design().capabilities());
  if (names.empty()) {
    for (const Yardstick& one : Yardstick::all_for(runs)) {
      const auto is_down = [&](const Run* run) { return one.is_notable(*run); };
      if (!one.capability().empty() && std::ranges::any_of(runs, is_down))
        names.push_back(one.capability());
    }
  }
  std::erase(names, measured);
  if (!measured.empty()) names.insert(names.begin(), measured);
  names.resize(std::min(names.size(), kMostLanesOfKind));
  add_changed_capabilities(runs, names);
  return names;
}

// The census of this capability, if any of its members stops.
std::optional<findings::Census> census_for(const Run& run, const std::string& capability) {
  std::optional<findings::Census> census = findings::Census::of(run.record->design());
  if (!census || census->whole != capability || census->stopped(run.found).empty()) return {};
  return census;
}

// The first member stops, and the last is back.
void add_census_moments(const Run& run, const findings::Census& census, v1::Story& story) {
  std::vector<std::string> titles;
  std::vector<const v1::Outage*> outages;
  for (const v1::CapabilityImpact* impact : census.stopped(run.found)) {
    titles.push_back(title_in(run.record->design().capabilities(), impact->capability()));
    if (const v1::Outage* outage = longest_outage_of(run, impact->capability()))
      outages.push_back(outage);
  }
  if (outages.empty()) return;
  if (titles.size() > kMostMembersShown) {
    titles[kMostMembersShown - 1] = fmt::format("{} more", titles.size() - kMostMembersShown + 1);
    titles.resize(kMostMembersShown);
  }
  add_moment(std::ranges::min(outages, {}, &v1::Outage::from_s)->from_s(),
             fmt::format("{}: {}.", census.clause(run.found), findings::listed(titles)),
             v1::SEVERITY_CRITICAL, story);
  const v1::Outage& last = *std::ranges::max(outages, {}, &v1::Outage::to_s);
  add_moment(last.to_s(),
             last.is_lasting() ? "Not all are back when the run ends." : "The last one is back.",
             last.is_lasting() ? v1::SEVERITY_CRITICAL : v1::SEVERITY_NONE, story);
  std::ranges::stable_sort(*story.mutable_moments(), {}, &v1::StoryMoment::at_s);
}

// From the first fault until a little after the last outage of these capabilities.
void set_covered_time(const Runs& runs, const std::vector<std::string>& capabilities,
                      v1::Story& story) {
  constexpr double kMargin = 0.04;
  double horizon_s = 0;
  double last_s = 0;
  for (const Run* run : runs) {
    horizon_s = std::max(horizon_s, run->record->horizon_s());
    for (const v1::Outage& outage : run->record->outages()) {
      if (std::ranges::contains(capabilities, outage.capability()))
        last_s = std::max(last_s, outage.to_s());
    }
    for (const std::string& name : capabilities) {
      const Spans spans =
          fails_in_part(*run, name) ? broken_spans(*run, "capability", name) : Spans();
      if (!spans.empty()) last_s = std::max(last_s, spans.back().to_s());
    }
  }
  const double first_s = story.moments().empty() ? 0 : story.moments(0).at_s();
  if (last_s <= first_s) last_s = horizon_s;
  story.set_from_s(std::max(0.0, first_s - kMargin * (last_s - first_s)));
  story.set_to_s(std::min(horizon_s, last_s + kMargin * (last_s - first_s)));
}

}  // namespace

std::vector<std::string> causes_of(const Run& run, const std::string& capability) {
  const v1::Outage* outage = longest_outage_of(run, capability);
  if (outage == nullptr) return {};
  const auto& components = run.record->design().components();
  const bool has_titles = !titled_names(components).empty();
  const auto is_component = [&](std::uint32_t link) {
    return outage->links(static_cast<int>(link)).scope() == "component";
  };
  const auto is_titled = [&](std::uint32_t link) {
    return is_component(link) &&
           has_title(components, outage->links(static_cast<int>(link)).subject());
  };
  std::set<std::tuple<bool, double, std::string>> ranked;
  for (const v1::Link& link : outage->links()) {
    const bool is_followed = has_titles ? has_title(components, link.subject())
                                        : std::ranges::none_of(link.causes(), is_component);
    if (link.scope() != "component" || !is_followed) continue;
    ranked.emplace(std::ranges::any_of(link.causes(), is_titled),
                   -time_within(broken_spans(run, "component", link.subject()), *outage),
                   link.subject());
  }
  std::vector<std::string> names;
  names.reserve(ranked.size());
  for (const auto& [is_effect, time, name] : ranked) names.push_back(name);
  return names;
}

std::string ways_to_members(const Run& run) {
  const v1::Scenario& design = run.record->design();
  const std::optional<findings::Census> census = findings::Census::of(design);
  if (!census) return "";
  std::map<std::string, int> counts;
  for (const v1::CapabilityImpact* impact : census->stopped(run.found)) {
    const v1::Outage* outage = longest_outage_of(run, impact->capability());
    if (outage == nullptr || !sim::has_causes(*outage)) return "";
    const sim::RecordedWay way = sim::way_to(*outage->links().rbegin(), *outage);
    const auto first = std::ranges::find(way, "component", &v1::Link::scope);
    if (first == way.end()) return "";
    const std::string& member = design.capabilities().at(impact->capability()).needs(0).name();
    const std::string& entry = (*first)->subject();
    ++counts[entry == member ? "directly" : "through " + title_in(design.components(), entry)];
  }
  std::vector<std::string> ways;
  ways.reserve(counts.size());
  for (const auto& [way, count] : counts) ways.push_back(fmt::format("{} {}", count, way));
  return fmt::format("{}", fmt::join(ways, ", "));
}

bool are_broken_together(const Run& run, const std::string& one, const std::string& other) {
  const Spans spans = broken_spans(run, "component", one);
  return std::ranges::any_of(broken_spans(run, "component", other), [&](const v1::StorySpan& span) {
    return time_within(spans, span) > 0;
  });
}

std::optional<double> first_stop(const Run& run, const std::string& capability) {
  const auto& outages = run.record->outages();
  const auto first = std::ranges::find(outages, capability, &v1::Outage::capability);
  return first == outages.end() ? std::nullopt : std::optional(first->from_s());
}

void add_moments(const Run& run, const std::string& capability, bool is_stop_guessed,
                 v1::Story& story) {
  const std::optional<findings::Census> census = census_for(run, capability);
  add_phase_moments(run, capability, !census, story);
  if (census) return add_census_moments(run, *census, story);
  auto& moments = *story.mutable_moments();
  const auto stop = std::ranges::find(moments, v1::SEVERITY_CRITICAL, &v1::StoryMoment::severity);
  if (stop != moments.end()) stop->set_is_guessed(is_stop_guessed);
}

void add_lanes(const Runs& runs, const std::string& capability, v1::Story& story) {
  const v1::Scenario& design = runs.front()->record->design();
  std::vector<std::string> components = titled_names(design.components());
  if (components.empty()) components = causes_of(*runs.front(), capability);
  components.resize(std::min(components.size(), kMostLanesOfKind));
  std::vector<std::string> capabilities = followed_capabilities(runs, capability);
  if (const std::optional<findings::Census> census = census_for(*runs.front(), capability)) {
    components.clear();
    capabilities.clear();
    for (const v1::CapabilityImpact* impact : census->stopped(runs.front()->found))
      capabilities.push_back(impact->capability());
    capabilities.resize(std::min(capabilities.size(), kMostMembersShown));
  }
  set_covered_time(runs, capabilities, story);
  const double gap_s = kFinestGap * (story.to_s() - story.from_s());
  for (std::size_t i = 0; i < runs.size(); ++i) {
    const Run& run = *runs[i];
    v1::StoryDesign& combination = *story.mutable_combinations(static_cast<int>(i));
    for (const std::string& name : components) {
      fill_lane(title_in(design.components(), name), broken_spans(run, "component", name), gap_s,
                *combination.add_lanes());
    }
    const std::vector<v1::Interval> intervals = sim::intervals_with_slowness(*run.record);
    for (const std::string& name : capabilities) {
      v1::StoryLane& lane = *combination.add_lanes();
      fill_lane(title_in(design.capabilities(), name),
                broken_spans_in(intervals, "capability", name), gap_s, lane);
      lane.set_is_measured(name == capability);
    }
  }
}

}  // namespace chokepoint::stories
