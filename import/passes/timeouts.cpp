// A hang of something that callers can do without does harm only if they wait long for it.
#include <cstddef>
#include <string>

#include "import/passes/graph.h"
#include "import/passes/passes.h"

namespace chokepoint::import::passes {

void report_assumed_timeouts(Facts& facts) {
  constexpr std::size_t kMaxNames = 20;
  NameSet needs;
  for (const std::string& name : reached_by_users(facts)) {
    const Component& caller = facts.components.at(name);
    if (caller.fields.contains("timeout")) continue;
    for (const auto& [callee, call] : caller.calls) {
      const bool can_do_without =
          call.fields.contains("optional") || is_dispensable(facts.components.at(callee));
      if (can_do_without && !call.fields.contains("timeout")) needs.insert(name + "/" + callee);
    }
  }
  ask_about(facts, needs,
            {.text = "no timeout was found for these calls, so a long one is assumed",
             .topic = v1::TOPIC_TIMEOUTS,
             .if_wrong = v1::IF_WRONG_BETTER,
             .question = "How long do callers wait in {}? State 'timeout'."},
            kMaxNames);
}

}  // namespace chokepoint::import::passes
