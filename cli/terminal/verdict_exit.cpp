#include "cli/terminal/verdict_exit.h"

#include <fmt/format.h>

#include <algorithm>

#include "analysis/judge/harm.h"
#include "analysis/judge/record/missed_verdicts.h"
#include "base/escape.h"

namespace chokepoint::cli {
namespace {

void add_name_once(const std::string& name, std::vector<std::string>& names) {
  if (!std::ranges::contains(names, name)) names.push_back(name);
}

}  // namespace

void VerdictExit::add(const std::string& design, v1::Outcome outcome, v1::Answer answer) {
  if (outcome == v1::OUTCOME_MISSED) add_name_once(design, missing_);
  if (answer == v1::ANSWER_FAILS) add_name_once(design, failing_);
}

void VerdictExit::add(const v1::RunRecord& record) {
  add(record.variant().empty() ? "base" : record.variant(), record.outcome(),
      record.judgement().answer());
  for (const v1::Verdict& one : record.verdicts()) {
    const bool is_expectation = findings::is_expectation(one, record);
    const char* const lead = is_expectation    ? "the expectation "
                             : one.has_value() ? "the "
                                               : "a proof of the ";
    if (!one.met()) add_name_once(lead + one.name(), missed_);
  }
}

void VerdictExit::add(const v1::DesignTable& table) {
  for (const v1::TableDay& day : table.days()) {
    for (int design = 0; const v1::TableCell& cell : day.cells())
      add(table.designs(design++).name(), cell.outcome(), cell.judgement().answer());
  }
}

Exit VerdictExit::code() const {
  return !missing_.empty() || (!failing_.empty() && fails_on_system_) ? Exit::missed : Exit::met;
}

std::string VerdictExit::line() const {
  if (missing_.empty())
    return exit_line(code(), "--fail-on system, and FAILS in " + sim::short_list(failing_, 2));
  return exit_line(
      code(),
      fmt::format("{} miss{} {}", sim::short_list(missing_, 2), missing_.size() == 1 ? "es" : "",
                  missed_.empty() || (missing_.size() > 1 && missed_.size() > 1)
                      ? "an objective or an expectation of the file"
                      : sim::short_list(missed_, 1)));
}

std::string exit_line(Exit exit, const std::string& reason) {
  if (exit == Exit::met) return "";
  return fmt::format("Exit code {}: {}.\n", static_cast<int>(exit), escape_line(reason));
}

}  // namespace chokepoint::cli
