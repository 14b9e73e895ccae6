// A ConfigMap, Secret or environment file that several programs load whole shows that one of them
// uses an address, but not which. Workloads with the same image are one program.
#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "import/passes/graph.h"
#include "import/passes/passes.h"

namespace chokepoint::import::passes {

void report_shared_addresses(Facts& facts) {
  std::map<std::pair<std::string, std::string>, NameSet> programs;  // by callee and bundle
  for (const auto& [name, component] : facts.components) {
    const std::string& program = component.runtime.program;
    for (const auto& [callee, call] : component.calls) {
      for (const std::string& bundle : call.bundles)
        programs[{callee, bundle}].insert(program.empty() ? name : program);
    }
  }
  std::map<std::string, NameSet> guessed;  // caller/callee, by callee
  for (auto& [name, component] : facts.components) {
    for (auto& entry : component.calls) {
      const std::string& callee = entry.first;
      Call& call = entry.second;
      const auto is_shared = [&](const std::string& bundle) {
        return !bundle.empty() && programs.at({callee, bundle}).size() > 1;
      };
      if (call.seen.witness != Witness::configured || call.bundles.empty() ||
          component.routes.contains(callee) || !std::ranges::all_of(call.bundles, is_shared)) {
        continue;
      }
      call.seen.witness = Witness::assumed;
      if (!call.seen.lines.empty()) call.seen.lines.front().meaning = "several programs load this";
      if (!call.fields.contains("optional")) guessed[callee].insert(name + "/" + callee);
    }
  }
  for (const auto& [callee, needs] : guessed) {
    ask_about(facts, needs,
              {.text = "several programs load the settings with the address of " + callee +
                       ", so each is assumed to call it",
               .topic = v1::TOPIC_CALLS,
               .if_wrong = v1::IF_WRONG_BETTER,
               .question = "Do requests need {}? Import traces, or correct 'needs'."});
  }
}

}  // namespace chokepoint::import::passes
