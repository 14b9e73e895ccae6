#pragma once
// The exit code of judged runs, and its reason.

#include <string>
#include <vector>

#include "chokepoint/v1/bad_days.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "cli/terminal/exit.h"

namespace chokepoint::cli {

class VerdictExit {
 public:
  // `--fail-on system`: a missed default objective counts too.
  explicit VerdictExit(bool fails_on_system) : fails_on_system_(fails_on_system) {}

  void add(const v1::RunRecord& record);
  void add(const v1::DesignTable& table);

  Exit code() const;

  // The last line of a screen; empty for the exit code 0.
  std::string line() const;

 private:
  void add(const std::string& design, v1::Outcome outcome, v1::Answer answer);

  bool fails_on_system_;
  std::vector<std::string> missing_ = {};  // designs that miss what the file states
  std::vector<std::string> failing_ = {};
  std::vector<std::string> missed_ = {};  // objectives and expectations, where they are known
};

// "Exit code 1: REASON."
std::string exit_line(Exit exit, const std::string& reason);

}  // namespace chokepoint::cli
