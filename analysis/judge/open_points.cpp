#include "analysis/judge/open_points.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "analysis/findings/reading.h"
#include "analysis/findings/statements.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/thresholds.h"
#include "analysis/places/zones.h"
#include "base/sorted.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/places.h"
#include "scenarios/model/replicas.h"

namespace chokepoint::sim {
namespace {

// The places and components that were not up at some time, or lost replicas.
std::set<std::string> hit_subjects(const v1::RunRecord& record) {
  std::set<std::string> hit;
  for (const v1::Interval& interval : record.intervals()) {
    const bool is_part = interval.scope() == "component" || interval.scope() == "place";
    if (is_part && interval.state() != "up") hit.insert(interval.subject());
  }
  for (const v1::Measure& measure : record.measures()) {
    if (measure.name() == "replicas_off_peak" && measure.value() > 0) hit.insert(measure.subject());
  }
  return hit;
}

// `subject` is a place, a component, or a need, which matters when what it calls is hit.
bool is_subject_hit(const v1::Scenario& design, const std::string& subject,
                    const std::set<std::string>& hit) {
  const std::size_t slash = subject.find('/');
  if (slash != std::string::npos && design.components().contains(subject.substr(0, slash)))
    return hit.contains(subject.substr(slash + 1));
  return std::ranges::any_of(hit, [&](const std::string& one) { return is_within(one, subject); });
}

bool states_message_delay(const v1::Scenario& design, const std::string& queue) {
  const auto limits_delay = [&](const auto& entry) {
    return std::ranges::any_of(entry.second.needs(), [&](const v1::Need& need) {
      return need.name() == queue && need.within() > 0;
    });
  };
  return std::ranges::any_of(design.components(), limits_delay) ||
         std::ranges::any_of(design.capabilities(), limits_delay);
}

// The needed components that run somewhere, but do not say where.
std::vector<std::string> unplaced_components(const v1::Scenario& design) {
  std::set<std::string> needed;
  for (const auto& [name, spec] : design.capabilities()) needed.merge(needed_for(name, design));
  std::erase_if(needed, [&](const std::string& name) {
    const v1::Component& spec = design.components().at(name);
    return !is_hosted(spec) || !spec.in().empty();
  });
  return {needed.begin(), needed.end()};
}

bool can_be(const v1::Assumption& assumption, v1::IfWrong direction) {
  const v1::IfWrong stated = assumption.if_wrong();
  return assumption.topic() != v1::TOPIC_REMARK && assumption.topic() != v1::TOPIC_CONTROL &&
         (stated == direction || stated == v1::IF_WRONG_EITHER ||
          (stated == v1::IF_WRONG_UNSPECIFIED && direction == v1::IF_WRONG_WORSE));
}

// The component that calls, if the subject is a need; otherwise null.
const v1::Component* caller_in(const v1::Scenario& design, const std::string& subject) {
  const std::size_t slash = subject.find('/');
  const auto caller = design.components().find(subject.substr(0, slash));
  return slash == std::string::npos || caller == design.components().end() ? nullptr
                                                                           : &caller->second;
}

// The point without the needs of callers that state how many requests they hold.
OpenPoint point_of(const v1::Scenario& design, const v1::Assumption& one) {
  OpenPoint point{one.topic(),
                  {one.about().begin(), one.about().end()},
                  one.question().empty() ? "Assumed: " + one.text() : one.question()};
  if (!is_about_waiting(design, point)) return point;
  std::erase_if(point.about, [&](const std::string& need) {
    const v1::Component* caller = caller_in(design, need);
    return caller != nullptr && caller->has_crashes_above();
  });
  return point;
}

}  // namespace

bool is_about_waiting(const v1::Scenario& design, const OpenPoint& point) {
  return point.topic == v1::TOPIC_CAPACITY && !point.about.empty() &&
         std::ranges::all_of(point.about, [&](const std::string& subject) {
           return caller_in(design, subject) != nullptr;
         });
}

std::vector<OpenPoint> assumed_points(const v1::Scenario& design, v1::IfWrong direction) {
  std::vector<OpenPoint> points;
  for (const std::string& name : sorted_names(design.assumptions())) {
    const v1::Assumption& one = design.assumptions().at(name);
    if (!can_be(one, direction)) continue;
    OpenPoint point = point_of(design, one);
    if (!point.about.empty() || one.about().empty()) points.push_back(std::move(point));
  }
  return points;
}

bool uses_default(const v1::Scenario& design, const std::string& component,
                  std::string_view field) {
  return std::ranges::count(design.defaults_used(), fmt::format("{}.{}", component, field)) > 0;
}

std::string standby_memory_question(const v1::Scenario& design, const std::string& component) {
  const auto spec = design.components().find(component);
  if (spec == design.components().end() || !spec->second.has_standby() ||
      !spec->second.has_crashes_above())
    return "";
  return fmt::format("Would the standby of {} run out of memory too? Search it without 'standby'.",
                     component);
}

std::string timeout_question(const std::string& caller, const std::string& callee) {
  return fmt::format("How long does {} wait for {}? State 'timeout'.", caller, callee);
}

std::string bypass_question(const std::string& name) {
  return fmt::format(
      "Do callers go on when {} returns errors? Then mark the need 'optional: true'.", name);
}

bool is_unjudged_delay(const v1::Scenario& design, const std::string& queue, double delay_s) {
  return delay_s > kSlowRecovery && !states_message_delay(design, queue);
}

bool is_hosted(const v1::Component& spec) {
  return spec.called() && !spec.external() && has_replicas(spec) && !spec.has_funds() &&
         !spec.has_lending();
}

std::vector<std::string> open_points(const v1::Scenario& design, const v1::RunRecord& record) {
  std::vector<std::string> points;
  for (const v1::Measure& measure : record.measures()) {
    if (measure.name() != findings::kMessageDelay ||
        !is_unjudged_delay(design, measure.subject(), measure.value()))
      continue;
    points.push_back(fmt::format(
        "{} delivers messages up to {} late; say with 'within' on a need how late they may be",
        measure.subject(), findings::length_of(measure.value())));
  }
  for (const v1::Interval& interval : record.intervals()) {
    if (interval.scope() != "component" || interval.state() != "out of memory") continue;
    std::string question = standby_memory_question(design, interval.subject());
    if (!question.empty() && std::ranges::count(points, question) == 0)
      points.push_back(std::move(question));
  }
  const std::set<std::string> hit = hit_subjects(record);
  const auto is_place = [&](const std::string& name) { return design.places().contains(name); };
  const std::vector<std::string> unplaced = unplaced_components(design);
  if (!unplaced.empty() && std::ranges::any_of(hit, is_place))
    points.push_back(fmt::format("no place is given for {}; state 'in'", short_list(unplaced)));
  for (const std::string& site : guessed_regions(design)) {
    const auto is_part = [&](const std::string& one) {
      return is_place(one) && is_within(one, site);
    };
    const auto is_spared = [&](const std::string& one) { return !hit.contains(one); };
    if (std::ranges::any_of(hit, is_part) &&
        std::ranges::any_of(places_with_racks(design, site), is_spared))
      points.push_back(level_question(site));
  }
  const auto was_played = [&](v1::State state) {
    return std::ranges::count(record.injections(), state, &v1::Injection::state) > 0;
  };
  for (const std::string& name : sorted_names(design.assumptions())) {
    const v1::Assumption& assumption = design.assumptions().at(name);
    const OpenPoint point = point_of(design, assumption);
    if (point.about.empty() && !assumption.about().empty()) continue;
    const bool has_long_waits = is_about_waiting(design, point) && !was_played(v1::STATE_BUSY) &&
                                (was_played(v1::STATE_SLOW) || was_played(v1::STATE_CUT_OFF));
    const bool is_about_load = assumption.topic() == v1::TOPIC_CAPACITY && !has_long_waits;
    if (!can_be(assumption, v1::IF_WRONG_WORSE) || (is_about_load && !was_played(v1::STATE_BUSY)) ||
        (assumption.topic() == v1::TOPIC_BACKUPS && !was_played(v1::STATE_DESTROYED)))
      continue;
    const auto is_hit = [&](const std::string& one) { return is_subject_hit(design, one, hit); };
    if (is_about_load || assumption.about().empty() || std::ranges::any_of(point.about, is_hit))
      points.push_back(assumption.text());
  }
  return points;
}

}  // namespace chokepoint::sim
