#include "analysis/search/titles.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>

#include "analysis/judge/harm.h"
#include "analysis/search/data_loss.h"
#include "analysis/search/disruptions.h"
#include "analysis/search/gray_failures.h"

namespace chokepoint::sim {
namespace {

std::string failure_subject(const v1::Scenario& scenario, const v1::Candidate& failure) {
  if (failure.kind() == kinds::kReplica)
    return "one replica of " + owner_of(scenario, failure.name());
  if (is_disruption(failure.kind())) return disruption_subject(scenario, failure);
  if (failure.kind() == kinds::kRack) return "one rack of " + failure.name();
  if (failure.kind() == kinds::kFault) return "the fault " + failure.name();
  if (failure.kind() == kinds::kSurge) return "the peak load of " + failure.name();
  return failure.name();
}

std::string failure_verb(const v1::Scenario& scenario, const v1::Candidate& failure) {
  const std::string& kind = failure.kind();
  if (kind == kinds::kPlace || kind == kinds::kReplica || kind == kinds::kRack) return "is lost";
  if (is_disruption(kind)) return disruption_verb(kind);
  if (kind == kinds::kSoftware) return "crashes everywhere";
  if (kind == kinds::kNothing) return "fails";
  if (kind == kinds::kFault) return "happens";
  if (kind == kinds::kRestart) return "restarts";
  if (kind == kinds::kHang) return "hangs";
  if (kind == kinds::kSlow) return "is slow within its timeouts";
  if (kind == kinds::kErrors) return "returns errors";
  if (kind == kinds::kCutOff) return "is cut off";
  if (kind == kinds::kBadVersion) return "gets a bad version";
  if (kind == kinds::kEmpty) return "loses its content";
  if (kind == kinds::kDestroyed) return "loses its data";
  if (kind == kinds::kSurge) return "doubles";
  if (kind == kinds::kLying) return "is compromised";
  if (kind != kinds::kExploit) return "is down";
  return scenario.components().at(failure.name()).has_funds() ? "is exploited"
                                                              : "accepts worthless collateral";
}

// "a and b are compromised while c is down". Impairments come last in a set.
std::string joint_title(const v1::Scenario& scenario, const Failures& failures) {
  if (failures.back().kind() == kinds::kSurge) return "the peak load of all users doubles";
  std::vector<std::string> impaired;
  std::vector<std::string> down;
  std::vector<std::string> absent;
  for (const v1::Candidate& one : failures) {
    (one.kind() == kinds::kAbsentTeam ? absent
     : is_impairment(one)             ? impaired
                                      : down)
        .push_back(one.name());
  }
  std::string text =
      short_list(impaired) + " " +
      (impaired.size() > 1 ? "are compromised" : failure_verb(scenario, failures.back()));
  if (!down.empty())
    text += fmt::format(" while {} {} down", short_list(down), down.size() > 1 ? "are" : "is");
  if (!absent.empty())
    text +=
        fmt::format(", and {} {} not act", short_list(absent), absent.size() > 1 ? "do" : "does");
  return text;
}

}  // namespace

std::string any_of_list(const std::vector<std::string>& names, std::size_t most) {
  std::string text = short_list(names, most);
  const std::size_t last = text.rfind(" and ");
  return last == std::string::npos ? text : text.replace(last, 5, " or ");
}

std::string title_of(const v1::Scenario& scenario, const std::vector<Failures>& sets) {
  if (sets.front().size() > 1) return joint_title(scenario, sets.front());
  const v1::Candidate& first = sets.front().front();
  if (is_gray(first)) {
    Failures all;
    for (const Failures& set : sets) all.push_back(set.front());
    return gray_title(scenario, all);
  }
  std::vector<std::string> subjects;
  std::vector<std::string> verbs;
  const auto add = [](std::vector<std::string>& list, const std::string& text) {
    if (std::ranges::count(list, text) == 0) list.push_back(text);
  };
  for (const Failures& set : sets) {
    if (set.size() > 1) continue;
    if (set[0].kind() == first.kind()) add(subjects, failure_subject(scenario, set[0]));
    if (failure_subject(scenario, set[0]) == subjects.front())
      add(verbs, failure_verb(scenario, set[0]));
  }
  std::ranges::sort(subjects);
  verbs.resize(std::min<std::size_t>(verbs.size(), subjects.size() > 1 ? 1 : 4));
  return any_of_list(subjects) + " " + any_of_list(verbs);
}

void describe_failure_harm(const v1::Scenario& design, const Failures& failures, v1::Harm& harm) {
  if (std::ranges::count(failures, kinds::kSurge, &v1::Candidate::kind) > 0) {
    describe_harm(harm, design.currency(), "as long as it lasts");
  } else if (destroys_data(failures)) {
    describe_data_loss(design, failures.front().name(), harm);
  } else {
    describe_harm(harm, design.currency());
  }
}

}  // namespace chokepoint::sim
