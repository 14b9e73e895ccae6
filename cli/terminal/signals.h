#pragma once
// What signals do to the program. Interrupted (SIGINT, SIGTERM, SIGHUP), it removes what it has
// begun and not finished, says so, and ends with 128 + the signal: 130 for SIGINT. A broken
// invariant (SIGABRT) removes it, too, and so does running out of memory.

#include <deque>
#include <string>

#include "base/interrupts.h"

namespace chokepoint::cli {

// Call once, at the start. From then on a file that grows too large (SIGXFSZ) is an error of the
// write that made it so, and no longer the end of the program.
void handle_signals();

// Replaces the last words of an interrupted program while this object lives.
class InterruptionNotice {
 public:
  InterruptionNotice() = default;
  ~InterruptionNotice();
  InterruptionNotice(const InterruptionNotice&) = delete;
  InterruptionNotice& operator=(const InterruptionNotice&) = delete;

  void set(const std::string& text);

 private:
  std::deque<std::string> texts_;  // a handler on another thread may still read an older one
};

// While this object lives, interruptions are only counted, so that the command can clean up. The
// third one ends the program. Writes to a closed pipe fail without a signal. At most one at a time.
class DeferredInterruptions {
 public:
  DeferredInterruptions();
  ~DeferredInterruptions();
  DeferredInterruptions(const DeferredInterruptions&) = delete;
  DeferredInterruptions& operator=(const DeferredInterruptions&) = delete;

 private:
  struct sigaction on_broken_pipe_ = {};
};

// While this object lives, the first Ctrl-C only asks the work to end, so that the command can show
// what it has. At most one at a time.
class CancelOnCtrlC {
 public:
  CancelOnCtrlC();
  ~CancelOnCtrlC();
  CancelOnCtrlC(const CancelOnCtrlC&) = delete;
  CancelOnCtrlC& operator=(const CancelOnCtrlC&) = delete;
};

// Whether a deferred interruption has arrived.
bool is_interrupted();
bool is_interrupted_twice();

}  // namespace chokepoint::cli
