#pragma once
// Tells apart what users do, from the patterns of their requests.

#include <map>
#include <string>

#include "import/calls.h"

namespace chokepoint::import {

struct Group {
  TextId service = 0;  // that gets the requests
  std::set<TextId> callees = {};
  Counts counts = {};
  std::string about = {};
};

// Groups by name. Requests whose first operation has a name of its own belong together. Where all
// have the same name, those that call the same components do. Rare groups join the most similar.
std::map<std::string, Group> journeys_of(const std::map<Pattern, Counts>& patterns,
                                         const Spans& spans);

}  // namespace chokepoint::import
