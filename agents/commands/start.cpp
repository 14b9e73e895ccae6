#include "agents/commands/start.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <signal.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cmath>
#include <fstream>

#include "agents/guardian/descriptors.h"
#include "agents/journal/registry.h"
#include "agents/system/failure.h"
#include "agents/system/process.h"
#include "agents/system/wait.h"

namespace chokepoint::agents {
namespace {

namespace fs = std::filesystem;

constexpr double kOwnersDeath = 5;      // seconds
constexpr double kShortestSilence = 2;  // seconds, after which a core hangs

Result<Descriptor> in_memory(const v1::AgentConfig& config) {
  Descriptor file(::memfd_create("chokepoint-config", MFD_CLOEXEC));
  if (!file.is_open() || !config.SerializeToFileDescriptor(file.number())) {
    return system_error("cannot pass the configuration on");
  }
  return file;
}

// Becomes the guardian; returns only when it cannot.
void become_guardian(const std::array<int, 4>& given, const std::string& folder, Life life,
                     double silence) {
  constexpr std::array<int, 4> kNumbers = {kFolder, kConfig, kListener, kProgram};
  std::array<int, 4> high{};
  for (std::size_t i = 0; i < given.size(); ++i) {
    high[i] = ::fcntl(given[i], F_DUPFD_CLOEXEC, kProgram + 1);
  }
  for (std::size_t i = 0; i < given.size(); ++i) ::dup2(high[i], kNumbers[i]);
  const std::string program = (own_program().parent_path() / "chokepoint-guardian").string();
  const std::string silence_ms = std::to_string(std::lround(silence * 1000));
  ::execl(program.c_str(), "chokepoint-guardian", folder.c_str(),
          life == Life::temporary ? "temporary" : "service", silence_ms.c_str(), nullptr);
}

}  // namespace

sockaddr_un socket_in(int folder) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  fmt::format_to_n(address.sun_path, sizeof address.sun_path - 1, "/proc/self/fd/{}/socket",
                   folder);
  return address;
}

Result<Descriptor> listen_in(const Journal& journal) {
  const sockaddr_un address = socket_in(journal.folder());
  ::unlinkat(journal.folder(), "socket", 0);
  Descriptor socket(::socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  constexpr int kWaiting = 64;
  if (::bind(socket.number(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 ||
      ::listen(socket.number(), kWaiting) != 0) {
    return system_error("cannot listen in the folder of the journal");
  }
  return socket;
}

Status start_agent(const v1::AgentConfig& config, const std::string& config_path, Life life) {
  const Result<Journal> journal = Journal::open(config.state());
  if (!journal) return journal.error();
  if (::flock(journal->folder(), LOCK_EX | LOCK_NB) != 0) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("another agent owns {}", config.state()),
                 .hint = "end it first, or give this one another folder in 'state'"};
  }
  const Result<Descriptor> listener = listen_in(*journal);
  if (!listener) return listener.error();
  const Result<Descriptor> passed = in_memory(config);
  if (!passed) return passed.error();
  const Descriptor program(::open("/proc/self/exe", O_RDONLY | O_CLOEXEC));
  if (!config_path.empty()) register_journal(*journal, config.state(), config_path);
  const std::array<int, 4> given = {journal->folder(), passed->number(), listener->number(),
                                    program.number()};
  const double silence = std::max(kShortestSilence, config.lease() / 3);
  if (life == Life::service) {
    become_guardian(given, config.state(), life, silence);
    return system_error("cannot start chokepoint-guardian");
  }
  const pid_t child = ::fork();
  if (child < 0) return system_error("cannot start a process");
  if (child == 0) {
    ::setsid();  // a signal to the command's group is not for the faults
    const int nothing = ::open("/dev/null", O_RDWR | O_CLOEXEC);
    for (const int number : {0, 1, 2}) ::dup2(nothing, number);
    become_guardian(given, config.state(), life, silence);
    ::_exit(127);
  }
  return Ok{};
}

// The kernel shows the lock at each descriptor that holds it.
Status end_owners(const fs::path& folder) {
  struct stat status = {};
  if (::stat(folder.c_str(), &status) != 0) return Ok{};
  const std::string lock =
      fmt::format("{:02x}:{:02x}:{} ", major(status.st_dev), minor(status.st_dev), status.st_ino);
  const auto owners = [&] {
    std::vector<v1::ProcessIdentity> found;
    for (const v1::ProcessIdentity& process : all_processes()) {
      std::error_code error;
      for (const auto& file :
           fs::directory_iterator(fmt::format("/proc/{}/fdinfo", process.pid()), error)) {
        std::ifstream about(file.path());
        for (std::string line; std::getline(about, line);) {
          if (!line.starts_with("lock:") || line.find("FLOCK") == std::string::npos) continue;
          if (line.find(lock) != std::string::npos) found.push_back(process);
        }
      }
    }
    return found;
  };
  const bool are_dead = wait_until(
      [&] {
        const auto left = owners();
        for (const v1::ProcessIdentity& process : left) (void)send_if_there(process, SIGKILL);
        return left.empty();
      },
      kOwnersDeath);
  if (are_dead) return Ok{};
  return Error{.code = Code::timed_out,
               .message = fmt::format("the agent of {} neither answers nor dies", folder.string())};
}

std::vector<fs::path> folders_of(const v1::AgentConfig& config, const std::string& config_path) {
  std::vector<fs::path> folders = {config.state()};
  for (const RegisteredJournal& journal : registered_journals()) {
    if (journal.owner == ::geteuid() && journal.config == config_path &&
        journal.folder != config.state())
      folders.push_back(journal.folder);
  }
  return folders;
}

}  // namespace chokepoint::agents
