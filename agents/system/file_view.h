#pragma once
// The files that another process sees: those of the host, or of a container.

#include "base/descriptor.h"
#include "base/result.h"
#include "chokepoint/v1/journal.pb.h"

namespace chokepoint::agents {

// While it lives, absolute paths and mounts are those of the other process. Its /proc may not know
// this process, so the working folder is the /proc of before: "self/fd/3". Thread rule: a process
// with one thread.
class FileView {
 public:
  // Without a PID: the host, whose files are those of process 1. Errors: denied; not_found if the
  // process has ended.
  static Result<FileView> of(const v1::ProcessIdentity& process);
  ~FileView();
  FileView(FileView&&) noexcept = default;
  FileView& operator=(FileView&&) = delete;

  // Goes back to these files, from a mount namespace that was made meanwhile.
  Status enter() const;

 private:
  FileView() = default;

  Descriptor home_;    // mount namespace
  Descriptor folder_;  // working folder there
  Descriptor proc_;
  Descriptor target_;
};

}  // namespace chokepoint::agents
