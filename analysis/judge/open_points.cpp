#include "analysis/judge/open_points.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/sorted.h"
#include "scenarios/model/replicas.h"

namespace chokepoint::sim {
namespace {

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
v1::Doubt point_of(const v1::Scenario& design, const std::string& name) {
  const v1::Assumption& one = design.assumptions().at(name);
  std::vector<std::string> about(one.about().begin(), one.about().end());
  if (is_about_waiting(design, make_doubt(v1::UNKNOWN_ASSUMPTION, one.topic(), about))) {
    std::erase_if(about, [&](const std::string& need) {
      return caller_in(design, need)->has_crashes_above();
    });
  }
  v1::Doubt point = make_doubt(v1::UNKNOWN_ASSUMPTION, one.topic(), about);
  point.set_assumption(name);
  return point;
}

}  // namespace

v1::Doubt make_doubt(v1::Unknown unknown, v1::Topic topic, const std::vector<std::string>& about,
                     double amount) {
  v1::Doubt doubt;
  doubt.set_unknown(unknown);
  doubt.set_topic(topic);
  doubt.mutable_about()->Assign(about.begin(), about.end());
  doubt.set_amount(amount);
  return doubt;
}

v1::Doubt range_doubt(const std::string& subject, std::string_view field) {
  std::string owner = subject;
  if (const std::size_t slash = owner.find('/'); slash != std::string::npos)
    owner.replace(slash, 1, ".needs.");
  v1::Doubt doubt = make_doubt(v1::UNKNOWN_RANGE, v1::TOPIC_UNSPECIFIED, {subject});
  doubt.set_path(fmt::format("components.{}.{}", owner, field));
  return doubt;
}

bool is_about_range(const v1::Doubt& doubt) {
  return doubt.unknown() == v1::UNKNOWN_RANGE || doubt.unknown() == v1::UNKNOWN_RTO;
}

bool is_same_doubt(const v1::Doubt& a, const v1::Doubt& b) {
  return a.unknown() == b.unknown() && a.assumption() == b.assumption() && a.path() == b.path() &&
         std::ranges::equal(a.about(), b.about());
}

bool is_about_waiting(const v1::Scenario& design, const v1::Doubt& point) {
  return point.topic() == v1::TOPIC_CAPACITY && !point.about().empty() &&
         std::ranges::all_of(point.about(), [&](const std::string& subject) {
           return caller_in(design, subject) != nullptr;
         });
}

std::vector<v1::Doubt> assumed_points(const v1::Scenario& design, v1::IfWrong direction) {
  std::vector<v1::Doubt> points;
  for (const std::string& name : sorted_names(design.assumptions())) {
    const v1::Assumption& one = design.assumptions().at(name);
    if (!can_be(one, direction)) continue;
    v1::Doubt point = point_of(design, name);
    if (!point.about().empty() || one.about().empty()) points.push_back(std::move(point));
  }
  return points;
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

std::optional<double> shortest_within(const v1::Scenario& design, const std::string& queue,
                                      bool counts_optional) {
  std::optional<double> shortest;
  const auto look_at = [&](const auto& spec) {
    for (const v1::Need& need : spec.needs()) {
      if (need.name() == queue && need.within() > 0 && (counts_optional || !need.optional()))
        shortest = std::min(shortest.value_or(need.within()), need.within());
    }
  };
  for (const auto& [name, spec] : design.components()) look_at(spec);
  for (const auto& [name, spec] : design.capabilities()) look_at(spec);
  return shortest;
}

bool is_hosted(const v1::Component& spec) {
  return spec.called() && !spec.external() && has_replicas(spec) && !spec.has_funds() &&
         !spec.has_lending();
}

}  // namespace chokepoint::sim
