#include "analysis/judge/course.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "analysis/judge/record/fault_words.h"
#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/phase_words.h"
#include "analysis/judge/record/phases.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/record/roles.h"
#include "analysis/judge/record/waits.h"
#include "analysis/judge/slow_intervals.h"

namespace chokepoint::findings {
namespace {

void add_hit(const v1::Interval& interval, v1::Course& course) {
  auto& parts = *course.mutable_parts();
  const auto known = std::ranges::find(parts, interval.subject(), &v1::PartCourse::subject);
  v1::PartCourse& part = known == parts.end() ? *parts.Add() : *known;
  part.set_scope(interval.scope());
  part.set_subject(interval.subject());
  v1::RoleSpan& span = *part.add_spans();
  span.set_from_s(interval.from_s());
  span.set_to_s(interval.to_s());
  span.set_role(v1::ROLE_HIT);
  span.set_state(interval.state());
}

// The innermost places that a fault has hit, and the faults that hit none and have no trigger.
void add_hits(const v1::RunRecord& record, v1::Course& course) {
  std::vector<const v1::Interval*> places;
  for (const v1::Interval& one : record.intervals()) {
    if (one.scope() == "place" && one.state() != "up" && !one.cause().empty())
      places.push_back(&one);
  }
  for (const v1::Interval* one : places) {
    const auto encloses = [&](const v1::Interval& outer, const v1::Interval& inner) {
      return inner.subject().starts_with(outer.subject() + "/") && inner.cause() == outer.cause();
    };
    // A lost region stands for its zones, whereas one that is degraded only contains what was hit.
    const bool is_implied = std::ranges::any_of(places, [&](const v1::Interval* other) {
      return (one->state() != "down" && encloses(*one, *other)) ||
             (other->state() == "down" && encloses(*other, *one));
    });
    if (!is_implied) add_hit(*one, course);
  }
  for (const v1::Interval* fault : told_faults(record)) {
    const auto spec = record.design().faults().find(fault->subject());
    const bool is_triggered = spec != record.design().faults().end() && spec->second.has_when();
    if (!is_triggered && !std::ranges::contains(places, fault->subject(), &v1::Interval::cause))
      add_hit(*fault, course);
  }
}

// The state that lasts longest in its gravest role, and all time in that role.
std::string summary_of(const v1::PartCourse& part, const v1::RunRecord& record,
                       const std::vector<Theft>& thefts) {
  v1::Role role = part.spans(0).role();
  for (const v1::RoleSpan& span : part.spans()) role = std::min(role, span.role());
  std::map<std::string, double> seconds;
  double all_s = 0;
  int stretches = 0;
  double until_s = -1;
  for (const v1::RoleSpan& span : part.spans()) {
    if (span.role() != role) continue;
    seconds[span.state()] += span.to_s() - span.from_s();
    all_s += span.to_s() - span.from_s();
    if (std::exchange(until_s, span.to_s()) < span.from_s()) ++stretches;
  }
  double stolen = 0;
  for (const Theft& theft : thefts) stolen += theft.component == part.subject() ? theft.amount : 0;
  if (stolen > 0) return "robbed of " + reading(stolen, v1::UNIT_MONEY, record.currency());
  const std::string& state =
      std::ranges::max_element(seconds, {}, [](const auto& one) { return one.second; })->first;
  const std::string time = (until_s >= record.horizon_s() ? "at least " : "") + length_of(all_s) +
                           (stretches > 1 ? " in all" : "");
  if (part.scope() == "fault") return "lasts " + time;
  if (part.scope() == "place" && state == "degraded") {
    std::uint32_t off = 0;
    for (const v1::Outage& outage : record.outages()) {
      for (const v1::Link& link : outage.links())
        off = std::max(off, link.subject() == part.subject() ? link.off() : 0);
    }
    if (off > 0)
      return fmt::format("up to {} {} off, harmed for {}", off, agreeing("[rack|racks]", off),
                         time);
  }
  if (role == v1::ROLE_CAUSE && state == "degraded") return "failing for " + time;
  return fmt::format("{} for {}", role == v1::ROLE_WAITS ? "waits" : state, time);
}

void add_main_parts(const RunParts& run, const v1::Course& course, v1::Storyline& line) {
  constexpr int kMostHits = 3;
  constexpr std::size_t kMostCauses = 6;
  for (const v1::PartCourse& part : course.parts()) {
    if (part.spans(0).role() == v1::ROLE_HIT && line.main_parts_size() < kMostHits)
      line.add_main_parts(part.subject());
  }
  std::map<std::string, double> seconds;
  for (const v1::RoleSpan& span : run.spans_of(line.capability())) {
    for (const std::string& cause : span.waits_for()) seconds[cause] += span.to_s() - span.from_s();
  }
  std::vector<std::string> causes;
  for (const v1::Phase& phase : line.phases()) {
    for (const std::string& cause : phase.causes()) {
      if (!std::ranges::contains(causes, cause)) causes.push_back(cause);
    }
  }
  std::ranges::stable_sort(causes, {}, [&](const std::string& name) { return -seconds[name]; });
  causes.resize(std::min(causes.size(), kMostCauses));
  std::ranges::stable_sort(causes, {}, [&](const std::string& name) {
    const auto& spans = run.spans_of(name);
    const auto first = std::ranges::find(spans, v1::ROLE_CAUSE, &v1::RoleSpan::role);
    return first == spans.end() ? run.record.horizon_s() : first->from_s();
  });
  for (std::string& name : causes) line.add_main_parts(std::move(name));
}

// A theft comes first if it is the worst harm, or if there is none.
std::vector<std::string> followed_capabilities(const RunParts& run, const v1::RunFindings& found) {
  constexpr std::size_t kMostStorylines = 12;
  std::vector<std::string> names;
  for (const v1::CapabilityImpact& impact : found.capabilities())
    names.push_back(impact.capability());
  const auto rest = std::ranges::stable_partition(
      names, [&](const std::string& name) { return run.parts.contains(name); });
  const bool is_harmless = rest.begin() == names.begin();
  names.resize(std::min(names.size(), kMostStorylines));
  if (std::ranges::contains(run.record.injections(), v1::STATE_ROBBED, &v1::Injection::state)) {
    const bool leads = is_harmless || found.headline().kind() == v1::Statement::KIND_LOST_MONEY;
    names.emplace(leads ? names.begin() : names.end());
  }
  return names;
}

}  // namespace

v1::Course course_of(const v1::RunRecord& record, const v1::RunFindings& found) {
  v1::Course course;
  add_hits(record, course);
  for (v1::PartCourse& part : roles_of(record, sim::intervals_with_slowness(record)))
    *course.add_parts() = std::move(part);
  RunParts run{
      .record = record, .parts = {}, .faults = told_faults(record), .thefts = thefts_in(record)};
  for (v1::PartCourse& part : *course.mutable_parts()) {
    part.set_title(part.scope() == "fault" ? label_of_fault(record.design(), part.subject())
                                           : title_of_part(record.design(), part.subject()));
    part.set_summary(summary_of(part, record, run.thefts));
    explain_waits(record, part);
    run.parts[part.subject()] = &part;
  }
  for (const std::string& capability : followed_capabilities(run, found)) {
    v1::Storyline& line = *course.add_storylines() = storyline_of(run, capability);
    add_phase_words(run, line);
    add_main_parts(run, course, line);
  }
  return course;
}

v1::RunFindings assess_with_course(const v1::RunRecord& record) {
  v1::RunFindings found = assess(record);
  *found.mutable_course() = course_of(record, found);
  return found;
}

}  // namespace chokepoint::findings
