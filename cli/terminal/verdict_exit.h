#pragma once
// The exit code of judged runs.

#include <string>

#include "chokepoint/v1/bad_days.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "cli/terminal/exit.h"

namespace chokepoint::cli {

class VerdictExit {
 public:
  // `--fail-on system`: a missed default objective counts too.
  explicit VerdictExit(bool fails_on_system) : fails_on_system_(fails_on_system) {}

  void add(v1::Outcome outcome, v1::Answer answer) {
    misses_stated_ |= outcome == v1::OUTCOME_MISSED;
    fails_ |= answer == v1::ANSWER_FAILS;
  }
  void add(const v1::RunRecord& record) { add(record.outcome(), record.judgement().answer()); }
  void add(const v1::DesignTable& table) {
    for (const v1::TableDay& day : table.days()) {
      for (const v1::TableCell& cell : day.cells()) add(cell.outcome(), cell.judgement().answer());
    }
  }

  Exit code() const {
    return misses_stated_ || (fails_ && fails_on_system_) ? Exit::missed : Exit::met;
  }

 private:
  bool fails_on_system_;
  bool misses_stated_ = false;
  bool fails_ = false;
};

}  // namespace chokepoint::cli
