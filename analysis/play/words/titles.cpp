#include "analysis/play/words/titles.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <set>

#include "analysis/design/failures/gray_failures.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/record/plain_words.h"

namespace chokepoint::sim {
namespace {

std::string failure_subject(const v1::Scenario& scenario, const v1::Candidate& failure) {
  const FailureKind& kind = kind_of(failure);
  const auto spec = scenario.components().find(failure.name());
  const bool hits_node = kind.id == kinds::kNode || kind.id == kinds::kDrain;
  if (hits_node && spec != scenario.components().end() &&
      !spec->second.scheduling().node().empty()) {
    const std::string& node = spec->second.scheduling().node();
    return node.starts_with("node") ? node : "the node " + node;
  }
  return fmt::format(fmt::runtime(kind.subject), kind.id == kinds::kReplica
                                                     ? owner_of(scenario, failure.name())
                                                     : failure.name());
}

std::string failure_verb(const v1::Scenario& scenario, const v1::Candidate& failure) {
  const bool lends =
      failure.kind() == kinds::kExploit && !scenario.components().at(failure.name()).has_funds();
  return lends ? "accepts worthless collateral" : std::string(kind_of(failure).verb);
}

// Such a check sends a real request, so it sees the errors of an alternative.
bool is_checked_deeply(const v1::Scenario& scenario, const std::string& name) {
  return std::ranges::any_of(scenario.components(), [&](const auto& caller) {
    return caller.second.health_check().deep() &&
           std::ranges::contains(caller.second.one_of(), name, &v1::Choice::name);
  });
}

// "one replica of web returns errors but passes its checks". The first failure sets the subject.
std::string gray_title(const v1::Scenario& scenario, const Failures& failures) {
  // In the order of GrayRole.
  constexpr std::array kSubjects = {
      "one replica of ", "the primary of ", "the leader of ", "the standby of ", "", ""};
  const GrayRole role = gray_role(scenario, failures.front());
  std::set<std::string> names;
  std::set<std::string> verbs;
  for (const v1::Candidate& one : failures) {
    if (!is_gray(one) || gray_role(scenario, one) != role) continue;
    names.insert(role == GrayRole::zone ? one.name() : owner_of(scenario, one.name()));
    verbs.insert(std::string(kind_of(one).verb));
  }
  const bool is_noticed =
      verbs.contains("returns errors") && is_checked_deeply(scenario, failures.front().name());
  const char* checks = is_noticed         ? ""
                       : verbs.size() > 1 ? ", but passes its checks"
                                          : " but passes its checks";
  return fmt::format("{}{} {}{}", kSubjects.at(static_cast<std::size_t>(role)),
                     any_of_list({names.begin(), names.end()}),
                     any_of_list({verbs.rbegin(), verbs.rend()}), checks);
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
    if (!std::ranges::contains(list, text)) list.push_back(text);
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

}  // namespace chokepoint::sim
