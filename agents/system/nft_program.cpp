#include "agents/system/nft_program.h"

#include <fmt/format.h>
#include <linux/capability.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>

#include "agents/system/failure.h"
#include "agents/system/netfilter_socket.h"
#include "agents/system/nftables.h"
#include "agents/system/privilege.h"
#include "agents/system/step.h"
#include "base/child_process.h"
#include "base/descriptor.h"

namespace chokepoint::agents {
namespace {

// PATH is not searched, because the agent runs as root.
Result<std::string> find_nft() {
  for (const char* const path : {"/usr/sbin/nft", "/sbin/nft"}) {
    if (::access(path, X_OK) == 0) return std::string(path);
  }
  return Error{.code = Code::unavailable,
               .message = "a fault on packets needs the program /usr/sbin/nft",
               .hint = "install the package nftables"};
}

// exec drops the capabilities of any user but root, and preflight's user namespace maps no root.
void pass_on_net_admin() {
  __user_cap_header_struct header{.version = _LINUX_CAPABILITY_VERSION_3, .pid = 0};
  std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3> sets{};
  if (::syscall(SYS_capget, &header, sets.data()) != 0) return;
  sets[0].inheritable |= 1U << CAP_NET_ADMIN;
  ::syscall(SYS_capset, &header, sets.data());
  ::prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, CAP_NET_ADMIN, 0, 0);
}

[[noreturn]] void become_nft(const std::string& path, int input, int output) {
  ::dup2(input, STDIN_FILENO);
  ::dup2(output, STDOUT_FILENO);
  ::dup2(output, STDERR_FILENO);
  ::syscall(SYS_close_range, STDERR_FILENO + 1, ~0U, 0);
  pass_on_net_admin();
  const std::array<const char*, 1> environment = {nullptr};
  // Not "-", for which nft needs the link /dev/stdin.
  ::execle(path.c_str(), "nft", "--file", "/proc/self/fd/0", nullptr, environment.data());
  ::_exit(127);
}

Status wait_for_nft(pid_t child, double seconds) {
  const Descriptor process(static_cast<int>(::syscall(SYS_pidfd_open, child, 0)));
  if (!process.is_open()) return system_error("cannot wait for nft");
  pollfd end{.fd = process.number(), .events = POLLIN, .revents = 0};
  const auto ready = TEMP_FAILURE_RETRY(::poll(&end, 1, static_cast<int>(seconds * 1000)));
  if (ready < 0) return system_error("cannot wait for nft");
  if (ready > 0) return Ok{};
  return Error{.code = Code::unavailable,
               .message = fmt::format("packet filter: nft did not end within {} s", seconds)};
}

// nft gives no error numbers, only text.
Error error_of_nft(const Descriptor& output, int status) {
  std::array<char, 1024> start{};
  (void)!::pread(output.number(), start.data(), start.size() - 1, 0);
  std::string line(start.data(), std::strcspn(start.data(), "\n"));
  if (const std::size_t at = line.find("Error: "); at != std::string::npos) line.erase(0, at);
  Error error{.code = Code::unavailable, .message = ""};
  for (const int number : {EPERM, ENOENT}) {
    if (line.starts_with("Error: ") && line.contains(std::strerror(number))) {
      error = netfilter_error(number);
    }
  }
  if (line.empty()) {
    line = WIFSIGNALED(status) ? fmt::format("nft was ended by signal {}", WTERMSIG(status))
                               : fmt::format("nft failed with exit code {}", WEXITSTATUS(status));
  }
  error.message = "packet filter: " + line;
  return error;
}

}  // namespace

Status may_run_nft() {
  if (Status may = may_filter_packets(); !may) return may;
  const Result<std::string> path = find_nft();
  if (!path) return path.error();
  // Without nftables in the kernel, no revert could be verified.
  const Result<TableState> state = table_state(kInet, "chokepoint", {});
  return state ? Status(Ok{}) : state.error();
}

Status run_nft(const std::string& commands, double seconds) {
  const Result<std::string> path = find_nft();
  if (!path) return path.error();
  // Files in memory: unlike pipes they never block, and they need no disk space.
  const Descriptor input(::memfd_create("nft-input", MFD_CLOEXEC));
  const Descriptor output(::memfd_create("nft-output", MFD_CLOEXEC));
  if (!input.is_open() || !output.is_open() ||
      ::pwrite(input.number(), commands.data(), commands.size(), 0) != std::ssize(commands)) {
    return system_error("cannot write the input of nft");
  }
  step("packet filter: change");
  const pid_t child = fork_tied_child();
  if (child < 0) return system_error("cannot start nft");
  if (child == 0) become_nft(*path, input.number(), output.number());
  step("packet filter: nft runs");
  Status ended = wait_for_nft(child, seconds);
  if (!ended) ::kill(child, SIGKILL);
  int status = 0;
  if (::waitpid(child, &status, 0) != child) return system_error("cannot wait for nft");
  if (!ended) return ended;
  if (status != 0) return error_of_nft(output, status);
  step("packet filter: changed");
  return Ok{};
}

}  // namespace chokepoint::agents
