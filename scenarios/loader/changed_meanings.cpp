#include "scenarios/loader/changed_meanings.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "base/sorted.h"
#include "scenarios/loader/conditions.h"
#include "scenarios/loader/path.h"
#include "scenarios/loader/remarks.h"
#include "scenarios/model/needs.h"

namespace chokepoint {
namespace {

// A need that reaches a queue.
struct QueueNeed {
  Path path;
  std::string name;  // as in a fault: caller/queue
  const v1::Need* need;
  bool gets_requests;
};

bool has_users(const v1::Scenario& scenario, const std::string& capability) {
  return std::ranges::any_of(scenario.users(), [&](const auto& group) {
    return std::ranges::contains(group.second.uses(), capability, &v1::Use::name);
  });
}

std::vector<QueueNeed> queue_needs(const v1::Scenario& scenario) {
  std::vector<QueueNeed> found;
  const auto add = [&](const char* section, const std::string& caller, const auto& needs,
                       bool gets_requests) {
    for (const v1::Need& need : needs) {
      const v1::Component& callee = scenario.components().at(need.name());
      if (!callee.has_queue() || !is_called(callee, need)) continue;
      found.push_back({Path() / section / caller / "needs" / need.name(),
                       caller + "/" + need.name(), &need, gets_requests});
    }
  };
  for (const std::string& name : sorted_names(scenario.components())) {
    const v1::Component& spec = scenario.components().at(name);
    add("components", name, spec.needs(), spec.called());
  }
  // A capability without users still only watches the wait.
  for (const std::string& name : sorted_names(scenario.capabilities())) {
    if (has_users(scenario, name))
      add("capabilities", name, scenario.capabilities().at(name).needs(), true);
  }
  return found;
}

// Up to version 0.7, a need with `within` only watched the wait. Now it sends messages, and fails
// while its queue is down. That is what the only source of a queue must mean. Any other may be a
// reader.
Errors needs_that_now_send(const Node& tree, const v1::Scenario& scenario) {
  const std::vector<QueueNeed> needs = queue_needs(scenario);
  std::map<std::string, int> sources;  // by queue
  for (const QueueNeed& one : needs) sources[one.need->name()] += one.gets_requests ? 1 : 0;
  for (const auto& [name, spec] : scenario.components()) {
    if (spec.queue().has_inflow()) ++sources[name];
    for (const v1::Choice& choice : spec.one_of()) ++sources[choice.name()];
  }
  std::vector<std::string> names;
  Position first;
  for (const QueueNeed& one : needs) {
    const bool is_only_source = one.gets_requests && sources.at(one.need->name()) == 1;
    if (!one.need->has_within() || is_only_source) continue;
    const Node* calls = locate(tree, one.path / "calls").value;
    if (calls != nullptr && calls->kind != Node::Kind::null) continue;
    if (names.empty()) first = locate(tree, one.path / "within").key;
    names.push_back(one.name);
  }
  if (names.empty()) return {};
  return {error_from(
      {first,
       "since version 0.8, a need with 'within' also sends messages to its queue, and fails "
       "without it: " +
           names_in_remark(names),
       "write 'calls: 0%' if it only reads what the queue delivers, or 'calls: 1x' if it sends"})};
}

// Up to version 0.8, a component was `failing` while it lacked replicas, and `slow` while it was
// strained. Both now follow what its callers meet. A threshold shows that this is meant.
Errors conditions_that_now_watch_calls(const Node& tree, const v1::Scenario& scenario) {
  std::vector<std::string> names;
  Problem warning;
  for (const WrittenCondition& one : conditions_in(scenario)) {
    const v1::Condition& condition = *one.condition;
    const bool is_slow = condition.has_slow();
    const std::string& name = is_slow ? condition.slow() : condition.failing();
    const auto spec = scenario.components().find(name);
    if (spec == scenario.components().end() || condition.has_share() || condition.by() > 0)
      continue;
    if (spec->second.replicas().most() < 2 && spec->second.members().size() < 2) continue;
    if (names.empty()) {
      warning.at = locate(tree, one.path / (is_slow ? "slow" : "failing")).key;
      warning.hint = fmt::format(
          "write 'degraded: {}' to watch its replicas, or add 'share: {}' to watch its calls", name,
          is_slow ? "5%" : "1%");
    }
    if (!std::ranges::contains(names, name)) names.push_back(name);
  }
  if (names.empty()) return {};
  warning.message =
      "since version 0.9, 'failing' and 'slow' watch the calls to a component, and no longer its "
      "replicas: " +
      names_in_remark(names);
  return {error_from(warning)};
}

}  // namespace

Errors changed_meanings(const Node& tree, const v1::Scenario& scenario) {
  Errors warnings = needs_that_now_send(tree, scenario);
  for (Error& one : conditions_that_now_watch_calls(tree, scenario))
    warnings.push_back(std::move(one));
  return warnings;
}

}  // namespace chokepoint
