// Keeps the core of an agent alive. When the core dies or hangs, the guardian kills it with all its
// workers, waits until they are dead, and starts another one, which reverts what is left. Each
// core starts from an open file, so an upgrade cannot remove the code that reverts.
//
// chokepoint-guardian FOLDER MODE SILENCE_MS, with the descriptors of descriptors.h. FOLDER and
// MODE go to the core; FOLDER only tells people what the process is for. Exit: that of the core.
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <cstdlib>
#include <initializer_list>

#include "agents/guardian/descriptors.h"

namespace {

using namespace chokepoint::agents;

constexpr int kStartMs = 10'000;  // until the first sign of life
constexpr int kDeathMs = 10'000;
constexpr int kPauseMs = 1'000;  // after a core that died soon

bool is_told_to_end = false;

struct Core {
  pid_t process = -1;
  int socket = -1;  // closed on the other side when the core and all its workers are dead
};

Core start(char** argv) {
  int ends[2] = {-1, -1};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) ::_exit(1);
  const pid_t process = ::fork();
  if (process == 0) {
    ::setpgid(0, 0);
    const int high = ::fcntl(ends[1], F_DUPFD_CLOEXEC, kProgram + 1);
    ::dup2(high, kGuardian);
    char name[] = "chokepoint-agent";
    char command[] = "core";
    char* words[] = {name, command, argv[1], argv[2], nullptr};
    ::fexecve(kProgram, words, environ);
    ::_exit(127);
  }
  ::setpgid(process, process);
  ::close(ends[1]);
  return {.process = process, .socket = ends[0]};
}

// Until it has ended, or says nothing for too long. Passes the signals on that end us.
void watch(const Core& core, int signals, int silence_ms) {
  const int death = static_cast<int>(::syscall(SYS_pidfd_open, core.process, 0));
  pollfd events[] = {{.fd = death, .events = POLLIN, .revents = 0},
                     {.fd = core.socket, .events = POLLIN, .revents = 0},
                     {.fd = signals, .events = POLLIN, .revents = 0}};
  int patience_ms = kStartMs;
  while (::poll(events, 3, patience_ms) > 0 && events[0].revents == 0) {
    char beats[64];
    if (events[1].revents != 0 && ::read(core.socket, beats, sizeof beats) > 0) {
      patience_ms = silence_ms;
    }
    signalfd_siginfo signal;
    if (events[2].revents != 0 && ::read(signals, &signal, sizeof signal) > 0) {
      is_told_to_end = true;
      ::kill(core.process, SIGTERM);
    }
  }
  ::close(death);
}

// Kills the core with its workers, and waits until none of them can change anything.
int end(const Core& core) {
  int status = 0;
  const bool has_ended = ::waitpid(core.process, &status, WNOHANG) == core.process;
  if (!has_ended || !WIFEXITED(status)) ::kill(-core.process, SIGKILL);
  if (!has_ended) ::waitpid(core.process, &status, 0);
  pollfd rest{.fd = core.socket, .events = POLLIN, .revents = 0};
  char beats[64];
  while (::poll(&rest, 1, kDeathMs) > 0 && ::read(core.socket, beats, sizeof beats) > 0) {
  }
  ::close(core.socket);
  return status;
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 4) return 2;
  sigset_t ending;
  ::sigemptyset(&ending);
  for (const int signal : {SIGHUP, SIGINT, SIGTERM}) ::sigaddset(&ending, signal);
  ::sigprocmask(SIG_BLOCK, &ending, nullptr);
  const int signals = ::signalfd(-1, &ending, SFD_CLOEXEC);
  while (true) {
    const time_t begun = ::time(nullptr);
    const Core core = start(argv);
    if (is_told_to_end) ::kill(core.process, SIGTERM);  // which the one before did not live to do
    watch(core, signals, std::atoi(argv[3]));
    const int status = end(core);
    if (WIFEXITED(status)) return WEXITSTATUS(status);
    if (::time(nullptr) - begun < 2) ::poll(nullptr, 0, kPauseMs);
  }
}
