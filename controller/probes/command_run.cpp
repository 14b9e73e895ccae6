#include "controller/probes/command_run.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <signal.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <array>
#include <cerrno>
#include <system_error>

#include "base/subprocess.h"
#include "controller/probes/known_secrets.h"

namespace chokepoint::controller {
namespace {

constexpr int kDeathMs = 500;               // in which what is killed is gone, as a rule
constexpr std::size_t kLongestLine = 1024;  // bytes that are kept of one

std::string message_of(int error) { return std::generic_category().message(error); }

// The last line that is not empty, of what comes in pieces.
class LastLine {
 public:
  void take(std::string_view piece) {
    for (const char c : piece) {
      if (c == '\n') {
        is_over_ = true;
      } else {
        if (is_over_) line_.clear();
        is_over_ = false;
        if (line_.size() < kLongestLine) line_.push_back(c);
      }
    }
  }
  const std::string& text() const { return line_; }

 private:
  std::string line_;
  bool is_over_ = false;
};

// What stands in the pipe now, but no more than a pipe holds: who writes without end must not keep
// us. False at its end.
bool drain(int pipe, LastLine& line, CommandRun::Outcome* kept = nullptr, std::size_t most = 0) {
  std::array<char, 65536> piece{};
  ssize_t got = 0;
  do {
    got = ::read(pipe, piece.data(), piece.size());
  } while (got < 0 && errno == EINTR);
  if (got > 0) line.take({piece.data(), static_cast<std::size_t>(got)});
  if (got > 0 && kept != nullptr && !kept->is_cut) {
    kept->output.append(piece.data(), static_cast<std::size_t>(got));
    kept->is_cut = kept->output.size() > most;
  }
  return got != 0;
}

// The read end does not block.
bool open_output_pipe(Descriptor& read_end, Descriptor& write_end) {
  std::array<int, 2> pipe{};
  if (::pipe2(pipe.data(), O_CLOEXEC) != 0) return false;
  read_end = Descriptor(pipe[0]);
  write_end = Descriptor(pipe[1]);
  ::fcntl(read_end.number(), F_SETFL, O_NONBLOCK);
  return true;
}

}  // namespace

Status check_command(const google::protobuf::RepeatedPtrField<std::string>& words) {
  if (words.empty()) return Error{.message = "the command is empty"};
  // A whole command line in the first word may contain credentials.
  const std::string program = words.Get(0).substr(0, words.Get(0).find(' '));
  const std::string shown = program == words.Get(0) ? program : program + " ...";
  if (!words.Get(0).starts_with('/')) {
    return Error{.code = Code::invalid_input,
                 .message = fmt::format("the command must start with an absolute path, not {}",
                                        one_line(shown)),
                 .hint = "write the whole path: commands run without PATH and without a shell"};
  }
  if (::access(words.Get(0).c_str(), X_OK) != 0) {
    return Error{
        .code = Code::not_found,
        .message = fmt::format("cannot run {}: {}", shown, std::generic_category().message(errno))};
  }
  return Ok{};
}

std::string describe(const CommandRun::Outcome& outcome, const Deadline& deadline) {
  if (!outcome.failure.empty()) return outcome.failure;
  const std::string& line = outcome.last_error.empty() ? outcome.last_line : outcome.last_error;
  const std::string said = line.empty() ? "" : ": " + without_secrets(line);
  if (!outcome.has_ended) return deadline.missed("end") + said;
  if (outcome.signal != 0) return fmt::format("ended by signal {}{}", outcome.signal, said);
  return fmt::format("exit code {}{}", outcome.exit_code, said);
}

CommandRun::~CommandRun() {
  Outcome ignored;
  if (process_ > 0) reap(kDeathMs, ignored);
}

bool CommandRun::start(Descriptor& output, Descriptor& errors, Outcome& outcome) {
  Descriptor written;
  Descriptor errors_written;
  if (!open_output_pipe(output, written) ||
      (options_.separates_errors && !open_output_pipe(errors, errors_written))) {
    outcome.failure = fmt::format("cannot make a pipe: {}", message_of(errno));
    return false;
  }
  const Result<pid_t> started =
      start_subprocess({.words = words_,
                        .input = options_.lifeline,
                        .output = written.number(),
                        .errors = (errors_written.is_open() ? errors_written : written).number(),
                        .is_detached = true,
                        .parent_death_signal = 0});
  if (!started) {
    outcome.failure = fmt::format("cannot run {}: {}", words_.front(), started.error().message);
    return false;
  }
  process_ = *started;
  handle_ = Descriptor(static_cast<int>(::syscall(SYS_pidfd_open, process_, 0)));
  if (!handle_.is_open()) {
    outcome.failure = fmt::format("cannot watch {}: {}", words_.front(), message_of(errno));
    ::kill(-process_, SIGKILL);
    ::waitpid(process_, nullptr, 0);
    process_ = -1;
    return false;
  }
  return true;
}

// Kills the group while its leader, ended or not, still holds the group's number.
bool CommandRun::reap(int at_most_ms, Outcome& outcome) {
  ::kill(-process_, SIGKILL);
  pollfd ended{.fd = handle_.number(), .events = POLLIN, .revents = 0};
  if (::poll(&ended, 1, at_most_ms) <= 0) return false;
  int status = 0;
  if (::waitpid(process_, &status, WNOHANG) == process_) {
    if (WIFEXITED(status)) outcome.exit_code = WEXITSTATUS(status);
    if (WIFSIGNALED(status)) outcome.signal = WTERMSIG(status);
  }
  process_ = -1;
  handle_.reset();
  return true;
}

CommandRun::Outcome CommandRun::run(Deadline deadline) {
  Outcome outcome;
  if (process_ > 0 && !reap(0, outcome)) {
    outcome.failure = "its last run cannot be ended";
    return outcome;
  }
  outcome = {};
  Descriptor output;
  Descriptor errors;
  if (!start(output, errors, outcome)) return outcome;
  LastLine line;
  LastLine error_line;
  Outcome* const kept = options_.keeps_output ? &outcome : nullptr;
  std::array<pollfd, 4> events{{{.fd = handle_.number(), .events = POLLIN, .revents = 0},
                                {.fd = output.number(), .events = POLLIN, .revents = 0},
                                {.fd = errors.number(), .events = POLLIN, .revents = 0},
                                {.fd = options_.lifeline, .events = 0, .revents = 0}}};
  while (!outcome.has_ended && !deadline.is_over()) {
    const int ready = ::poll(events.data(), events.size(), deadline.left_ms());
    if (ready <= 0) continue;
    if (events[1].revents != 0 && !drain(output.number(), line, kept, options_.most_output)) {
      events[1].fd = -1;  // closed its outputs, and may go on
    }
    if (events[2].revents != 0 && !drain(errors.number(), error_line)) events[2].fd = -1;
    if (events[3].revents != 0) {
      events[3].fd = -1;
      deadline = Deadline(options_.grace_s);
    }
    outcome.has_ended = events[0].revents != 0;
  }
  if (outcome.has_ended) drain(output.number(), line, kept, options_.most_output);
  if (outcome.has_ended && errors.is_open()) drain(errors.number(), error_line);
  reap(kDeathMs, outcome);
  outcome.last_error = error_line.text();
  outcome.last_line = line.text();
  return outcome;
}

Answer answer_of(const CommandRun::Outcome& outcome, const Deadline& deadline) {
  const bool has_exited = outcome.has_ended && outcome.signal == 0;
  if (has_exited && outcome.exit_code == 0) return deadline.good("exit code 0");
  const std::string text = describe(outcome, deadline);
  return has_exited && outcome.exit_code == 1 ? deadline.bad(text) : deadline.missing(text);
}

}  // namespace chokepoint::controller
