#pragma once
// Errors as people see them, on stderr.

#include <utility>

#include "cli/terminal/exit.h"
#include "cli/terminal/io.h"
#include "scenarios/loader/load.h"

namespace chokepoint::cli {

// Says what is wrong and what to do next, and returns what to end with.
Exit fail(const Io& io, const Error& error);

// All that is wrong with a scenario. Always Exit::invalid: a file that cannot be read is as invalid
// as one that is wrong.
Exit fail(const Io& io, const Errors& errors);

// What a command found out, or all errors that kept it from that.
template <class T>
struct Finding {
  Finding(T found) : value(std::move(found)) {}
  Finding(Errors wrong) : errors(std::move(wrong)), exit(Exit::invalid) {}
  Finding(const Error& error) : errors{error}, exit(exit_of(error.code)) {}

  explicit operator bool() const { return errors.empty(); }

  T value = {};
  Errors errors = {};
  Exit exit = Exit::met;
};

template <class T>
Exit fail(const Io& io, const Finding<T>& finding) {
  fail(io, finding.errors);
  return finding.exit;
}

}  // namespace chokepoint::cli
