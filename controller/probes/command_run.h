#pragma once
// One run of a program, in bounded time, with everything that it started.

#include <google/protobuf/repeated_field.h>

#include <string>
#include <vector>

#include "base/descriptor.h"
#include "controller/probes/deadline.h"

namespace chokepoint::controller {

// Errors: invalid_input without an absolute path; not_found for a program that cannot be run.
Status check_command(const google::protobuf::RepeatedPtrField<std::string>& words);

struct CommandOptions {
  // Standard error goes to Outcome::last_error, and not to last_line.
  bool separates_errors = false;
  // The read end of a pipe, which becomes standard input. When the other end is closed, the
  // deadline is at most `grace_s` away.
  int lifeline = -1;
  double grace_s = 0;
  // Outcome::output gets the output, up to about `most_output` bytes.
  bool keeps_output = false;
  std::size_t most_output = 1 << 20;
};

// What a run came to. A process that the kernel cannot end at once (one that waits for a broken
// disk) is kept in mind, and until it is gone no other run is started.
class CommandRun {
 public:
  // An absolute path and arguments. No shell, no search path.
  explicit CommandRun(std::vector<std::string> words, CommandOptions options = {})
      : words_(std::move(words)), options_(options) {}
  CommandRun(const CommandRun&) = delete;
  CommandRun& operator=(const CommandRun&) = delete;
  ~CommandRun();

  struct Outcome {
    bool has_ended = false;  // by itself and in time
    int exit_code = -1;      // when it has
    int signal = 0;          // that ended it; 0 for none
    std::string last_line;   // of what it wrote to either output; may be empty
    std::string last_error;  // of its standard error, if that is separate
    std::string failure;     // why it did not start at all; else empty
    std::string output;      // only with `keeps_output`
    bool is_cut = false;     // there was more output
  };

  // Standard input is empty, the environment ours, signals as in a new shell, the process group its
  // own. When the program ends, and at the deadline, the whole group is killed: what it left in the
  // background as well. A process that made itself another group is out of reach.
  Outcome run(Deadline deadline);
  // For the following runs.
  void set_words(std::vector<std::string> words) { words_ = std::move(words); }

 private:
  bool start(Descriptor& output, Descriptor& errors, Outcome& outcome);
  bool reap(int at_most_ms, Outcome& outcome);

  std::vector<std::string> words_;
  CommandOptions options_;
  pid_t process_ = -1;  // not yet waited for; also its group
  Descriptor handle_;   // of process_: readable once it has ended
};

// "exit code 1: its last line", or why it did not start or end.
std::string describe(const CommandRun::Outcome& outcome, const Deadline& deadline);

// Good for exit code 0, and bad for 1. With any other end, the program could not tell.
Answer answer_of(const CommandRun::Outcome& outcome, const Deadline& deadline);

}  // namespace chokepoint::controller
