#include "analysis/play/ranges/conditions.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <tuple>

namespace chokepoint::sim {
namespace {

bool is_stricter(const v1::Precondition& one, const v1::Precondition& other) {
  return one.has_at_most() ? one.at_most() < other.at_most() : one.at_least() > other.at_least();
}

// components.*.needs.*.timeout, or the name of its assumption.
std::string path_without_names(const v1::Precondition& one) {
  if (one.path().empty()) return one.assumption();
  const std::size_t slash = one.subject().find('/');
  const bool is_need = slash != std::string::npos;
  const std::string any = is_need ? "components.*.needs.*" : "components.*";
  return any + one.path().substr(any.size() + one.subject().size() - (is_need ? 3 : 1));
}

}  // namespace

std::vector<v1::Precondition> strictest_conditions(const std::vector<v1::Precondition>& all) {
  std::vector<v1::Precondition> kept;
  std::map<std::tuple<std::string, std::string, bool>, std::size_t> positions;
  for (const v1::Precondition& one : all) {
    const auto [at, is_new] = positions.try_emplace(
        {one.path() + one.assumption(), one.subject(), one.has_at_most()}, kept.size());
    if (is_new) kept.push_back(one);
    v1::Precondition& same = kept[at->second];
    google::protobuf::RepeatedPtrField<std::string> events = same.events();
    for (const std::string& event : one.events()) {
      if (!std::ranges::contains(events, event)) events.Add(std::string(event));
    }
    const bool is_usual = same.is_usual() && one.is_usual();
    if (is_stricter(one, same)) same = one;
    same.set_is_usual(is_usual);
    *same.mutable_events() = events;
  }
  // No real system takes no time, so such an assumption is the most doubtful one.
  const auto needs_no_time = [](const v1::Precondition& one) {
    return one.unit() == v1::UNIT_DURATION && one.has_at_most() && one.at_most() <= 0;
  };
  std::ranges::stable_sort(kept, {}, [&](const v1::Precondition& one) {
    return std::pair(one.is_usual(), one.is_usual() && !needs_no_time(one));
  });
  return kept;
}

std::vector<v1::Precondition> shortened_conditions(const std::vector<v1::Precondition>& all) {
  constexpr int kMostOfOneField = 6;
  const auto can_merge = [](const v1::Precondition& one) {
    return !one.is_stated() && !one.subject().empty();
  };
  std::map<std::pair<std::string, bool>, int> counts;
  for (const v1::Precondition& one : all) {
    if (can_merge(one)) ++counts[{path_without_names(one), one.has_at_most()}];
  }
  std::vector<v1::Precondition> shortened = all;
  for (v1::Precondition& one : shortened) {
    if (!can_merge(one) || counts[{path_without_names(one), one.has_at_most()}] <= kMostOfOneField)
      continue;
    if (!one.path().empty()) {
      one.set_path(path_without_names(one));
      one.mutable_range()->set_path(one.path());
    }
    one.clear_subject();
  }
  return strictest_conditions(shortened);
}

bool is_about_stated_range(const v1::Scenario& design, const v1::Doubt& doubt) {
  return std::ranges::contains(design.ranges(), doubt.path(), &v1::ValueRange::path);
}

v1::Doubt doubt_behind(const v1::Precondition& condition) {
  v1::Doubt doubt;
  doubt.set_unknown(v1::UNKNOWN_RANGE);
  if (!condition.subject().empty()) doubt.add_about(condition.subject());
  doubt.set_path(condition.path());
  return doubt;
}

}  // namespace chokepoint::sim
