#include "import/clues.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace chokepoint::import {
namespace {

std::string type_of(const Component& component) {
  const auto type = component.fields.find("type");
  return type == component.fields.end() ? "" : type->second.value;
}

// Of several databases, orders calls orders-db.
std::vector<std::string> likely(const std::vector<std::string>& stores, const std::string& caller) {
  std::vector<std::string> own;
  std::ranges::copy_if(stores, std::back_inserter(own), [&](const std::string& store) {
    return key_of(store).find(key_of(caller)) != std::string::npos;
  });
  return own.size() == 1 ? own : stores;
}

}  // namespace

void follow_clues(Facts& facts) {
  std::map<std::string, std::vector<std::string>> stores;  // by type
  for (const auto& [name, component] : facts.components) {
    if (is_store(component)) stores[type_of(component)].push_back(name);
  }
  std::map<std::string, std::string> outside;  // by the origin of the address
  std::vector<Clue> open;
  for (Clue& clue : std::exchange(facts.clues, {})) {
    const auto caller = facts.components.find(clue.caller);
    if (caller == facts.components.end()) continue;
    auto& calls = caller->second.calls;
    const bool is_known = std::ranges::any_of(calls, [&](const auto& one) {
      return one.first == clue.callee || type_of(facts.components[one.first]) == clue.type;
    });
    if (is_known && clue.type != "external") continue;
    const std::vector<std::string> known = likely(stores[clue.type], clue.caller);
    if (clue.callee.empty() && known.size() < 2) {
      clue.callee =
          !known.empty()
              ? known.front()
              : outside.try_emplace(clue.origin, clue.caller + "-" + clue.type).first->second;
      Facts::add(facts.components[clue.callee].fields, "type", {clue.type, Witness::configured});
      calls[clue.callee].seen = {{}, Witness::configured};
      continue;
    }
    if (clue.callee.empty()) clue.callee = known.front();
    if (!calls.contains(clue.callee)) open.push_back(std::move(clue));
  }
  facts.clues = std::move(open);
}

}  // namespace chokepoint::import
