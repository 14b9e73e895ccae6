#pragma once
// What no file says, and only people know. How much an answer matters is up to the simulator.

#include <string>
#include <vector>

#include "import/facts.h"

namespace chokepoint::import {

struct Question {
  std::string about = {};                // questions about the same thing: zones, timeouts, ...
  std::string text = {};                 // and what to write in the scenario
  std::string fault = {};                // `--set` for a fault that shows the difference
  std::vector<std::string> answer = {};  // `--set` for one possible answer
};

// For settled facts (draft.h). At most 40, those about the most called components first.
std::vector<Question> questions_of(const Facts& facts);

}  // namespace chokepoint::import
