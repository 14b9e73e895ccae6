#include "agents/system/file_view.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>

#include <cerrno>
#include <fstream>

#include "agents/system/failure.h"
#include "agents/system/process.h"

namespace chokepoint::agents {
namespace {

// Each mount has a number of its own in all namespaces.
std::string first_mount_of(const std::string& process) {
  std::ifstream file(fmt::format("/proc/{}/mountinfo", process));
  std::string number;
  file >> number;
  return number;
}

Descriptor open_files_of(const std::string& process) {
  return Descriptor(::open(fmt::format("/proc/{}/ns/mnt", process).c_str(), O_RDONLY | O_CLOEXEC));
}

}  // namespace

Result<FileView> FileView::of(const v1::ProcessIdentity& process) {
  const std::string wanted = process.pid() == 0 ? "1" : std::to_string(process.pid());
  FileView view;
  view.home_ = open_files_of("self");
  view.folder_ = Descriptor(::open(".", O_PATH | O_DIRECTORY | O_CLOEXEC));
  view.proc_ = Descriptor(::open("/proc", O_PATH | O_DIRECTORY | O_CLOEXEC));
  view.target_ = open_files_of(first_mount_of(wanted) == first_mount_of("self") ? "self" : wanted);
  const int open_error = errno;
  if (process.pid() != 0 && state_of(process) == ProcessState::gone) {
    return Error{.code = Code::not_found, .message = "the container ended, with all its mounts"};
  }
  if (!view.target_.is_open()) {
    errno = open_error;
    Error error = system_error(fmt::format("cannot open /proc/{}/ns/mnt", wanted));
    error.hint = "the agent needs CAP_SYS_PTRACE, and no security module may hide this process";
    return error;
  }
  if (Status entered = view.enter(); !entered) return entered.error();
  return view;
}

Status FileView::enter() const {
  if (::setns(target_.number(), CLONE_NEWNS) == 0 && ::fchdir(proc_.number()) == 0) return Ok{};
  Error error = system_error("cannot see the files of the host or container");
  error.hint = "give the agent CAP_SYS_ADMIN, CAP_SYS_CHROOT and CAP_SYS_PTRACE";
  return error;
}

FileView::~FileView() {
  if (!home_.is_open()) return;  // moved
  (void)::setns(home_.number(), CLONE_NEWNS);
  (void)!::fchdir(folder_.number());
}

}  // namespace chokepoint::agents
