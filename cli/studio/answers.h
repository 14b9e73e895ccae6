#pragma once
// What the studio's page asks for, answered in a process of its own: see workers.h.

#include <string>
#include <string_view>

#include "cli/studio/workers.h"

namespace chokepoint::cli {

enum class Question : char {
  run = 'r',
  check = 'h',
  import = 'i',
  review = 'v',
  compare = 'c',
  risks = 'k'
};

// What is sent to a worker: the question, then the JSON of a StudioRun, StudioFile,
// StudioSearch or StudioImport.
std::string request_of(Question question, std::string_view json);

// The JSON of a StudioAnswer, Mistakes, a DesignTable, a StudioFile, or {"error": ...}.
// `name` is the scenario's file. A review and a register send their updates, one on each line.
std::string answer_to(const std::string& request, const std::string& name,
                      const Workers::Send& send = {});

}  // namespace chokepoint::cli
