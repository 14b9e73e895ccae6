#pragma once
// Child processes that never outlive their parent.

#include <sys/prctl.h>
#include <unistd.h>

#include <csignal>
#include <initializer_list>

namespace chokepoint {

// Like fork(2), but the kernel kills the child when the calling thread ends. The child leaves
// Ctrl-C to the parent and drops the parent's signal handlers, which remove the parent's unfinished
// files.
inline pid_t fork_tied_child() {
  sigset_t all;
  sigset_t mask;
  sigfillset(&all);
  pthread_sigmask(SIG_BLOCK, &all, &mask);
  const pid_t parent = getpid();
  const pid_t child = fork();
  if (child == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent) _exit(1);
    for (const int number : {SIGTERM, SIGHUP, SIGABRT}) std::signal(number, SIG_DFL);
    sigaddset(&mask, SIGINT);  // blocked, not ignored: SimGrid installs a handler of its own
  }
  pthread_sigmask(SIG_SETMASK, &mask, nullptr);
  return child;
}

}  // namespace chokepoint
