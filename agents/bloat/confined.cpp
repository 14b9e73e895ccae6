#include "agents/bloat/confined.h"

#include <fcntl.h>
#include <grp.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <exception>
#include <vector>

#include "agents/system/failure.h"
#include "base/descriptor.h"
#include "base/sanitizers.h"

namespace chokepoint::agents {
namespace {

constexpr rlim_t kMostMemory = 2'000'000'000;  // bytes
constexpr rlim_t kMostTime = 60;               // seconds of a processor
constexpr uid_t kNobody = 65534;
#ifdef __x86_64__
constexpr __u32 kMachine = AUDIT_ARCH_X86_64;
#else
constexpr __u32 kMachine = AUDIT_ARCH_AARCH64;
#endif

// All other calls fail with EPERM. Those of another machine, such as 32-bit ones, have other
// numbers.
bool allow_few_system_calls() {
  std::vector<sock_filter> filter = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, arch)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, kMachine, 1, 0),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_KILL_PROCESS),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr))};
  for (const int call : {SYS_read, SYS_pread64, SYS_write, SYS_brk, SYS_mmap, SYS_munmap,
                         SYS_mremap, SYS_madvise, SYS_futex, SYS_exit_group}) {
    filter.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, static_cast<__u32>(call), 0, 1));
    filter.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW));
  }
  filter.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM));
  const sock_fprog program{.len = static_cast<unsigned short>(filter.size()),
                           .filter = filter.data()};
  return ::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
}

bool give_up_privileges(std::vector<int> kept, pid_t parent) {
  std::erase(kept, -1);
  std::sort(kept.begin(), kept.end());
  unsigned next = 0;
  for (const int descriptor : kept) {
    const auto number = static_cast<unsigned>(descriptor);
    if (number > next) ::close_range(next, number - 1, 0);
    next = number + 1;
  }
  ::close_range(next, ~0U, 0);
  const rlimit time{.rlim_cur = kMostTime, .rlim_max = kMostTime};
  ::setrlimit(RLIMIT_CPU, &time);
#if !CHOKEPOINT_ASAN  // which reserves much more
  const rlimit memory{.rlim_cur = kMostMemory, .rlim_max = kMostMemory};
  ::setrlimit(RLIMIT_AS, &memory);
#endif
  // A user namespace may have no other user; the filter is enough there.
  (void)!::setgroups(0, nullptr);
  (void)!::setresgid(kNobody, kNobody, kNobody);
  (void)!::setresuid(kNobody, kNobody, kNobody);
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);  // which a change of the user clears
  return ::getppid() == parent && ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
         allow_few_system_calls();
}

// The code of an error, or 0, and the text behind it.
std::string packed(const Result<std::string>& result) {
  if (result) return '\0' + *result;
  return static_cast<char>(1 + static_cast<int>(result.error().code)) + result.error().message +
         '\0' + result.error().hint;
}

Result<std::string> unpacked(const std::string& text) {
  if (text.front() == '\0') return text.substr(1);
  const std::size_t end = text.find('\0');
  return Error{.code = static_cast<Code>(text.front() - 1),
               .message = text.substr(1, end - 1),
               .hint = text.substr(end + 1)};
}

}  // namespace

Result<std::string> confined(std::initializer_list<int> descriptors,
                             const std::function<Result<std::string>()>& work) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return system_error("cannot make a pipe");
  const Descriptor reading(ends[0]);
  Descriptor writing(ends[1]);
  const pid_t parent = ::getpid();
  const pid_t child = ::fork();
  if (child < 0) return system_error("cannot start a process");
  if (child == 0) {
    std::vector<int> kept = descriptors;
    kept.push_back(writing.number());
    std::string said;
    try {
      if (!give_up_privileges(std::move(kept), parent)) ::_exit(1);
      said = packed(work());
    } catch (const std::exception&) {  // no memory
      ::_exit(1);
    }
    (void)!::write(writing.number(), said.data(), said.size());
    ::_exit(0);
  }
  writing.reset();
  std::string said;
  std::array<char, 512> piece{};
  ssize_t got = 0;
  while ((got = ::read(reading.number(), piece.data(), piece.size())) > 0) {
    said.append(piece.data(), static_cast<std::size_t>(got));
  }
  ::waitpid(child, nullptr, 0);
  if (!said.empty()) return unpacked(said);
  return Error{.code = Code::unavailable,
               .message = "the process that reads the file died",
               .hint = "the file may need more than 2 GB of memory or a minute to read"};
}

}  // namespace chokepoint::agents
