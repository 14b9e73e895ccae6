#include "base/atomic_file.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <linux/limits.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <thread>
#include <tuple>
#include <utility>

#include "base/encoding.h"
#include "base/shell.h"

namespace chokepoint {
namespace {

namespace fs = std::filesystem;

constexpr int kMaxLinks = 40;  // as in Linux
constexpr int kMaxAttempts = 100;
constexpr std::size_t kMaxStem = 200;  // keeps temporary names below NAME_MAX
constexpr std::chrono::seconds kLockTimeout(10);
constexpr std::chrono::milliseconds kLockInterval(2);

fs::path directory_of(const fs::path& path) {
  return path.has_parent_path() ? path.parent_path() : ".";
}

// Links in /proc stand for open descriptors, not for names.
bool is_in_proc(const fs::path& path) {
  std::error_code ignored;
  return fs::canonical(directory_of(path), ignored).string().starts_with("/proc/");
}

// Unlike fs::canonical, this also follows a link whose target does not exist yet.
fs::path follow_links(fs::path path) {
  for (int count = 0; count < kMaxLinks; ++count) {
    std::error_code error;
    const fs::path next = fs::read_symlink(path, error);
    if (error || is_in_proc(path)) break;
    path = path.parent_path() / next;
  }
  return path;
}

// The next four functions return 0 or an errno value.
int write_fully(int file, std::string_view content) {
  while (!content.empty()) {
    const ssize_t count = ::write(file, content.data(), content.size());
    if (count < 0 && errno != EINTR) return errno;
    if (count > 0) content.remove_prefix(static_cast<std::size_t>(count));
  }
  return 0;
}

int read_fully(int file, std::string& content) {
  std::array<char, 65536> buffer{};
  while (const ssize_t count = ::read(file, buffer.data(), buffer.size())) {
    if (count < 0 && errno != EINTR) return errno;
    if (count > 0) content.append(buffer.data(), static_cast<std::size_t>(count));
  }
  return 0;
}

// Truncates last, so that the blocks of the old content stay allocated for a rollback.
int set_content(int file, std::string_view content) {
  if (::lseek(file, 0, SEEK_SET) != 0) return errno;
  if (const int error = write_fully(file, content)) return error;
  const auto size = static_cast<off_t>(content.size());
  return ::ftruncate(file, size) == 0 && ::fsync(file) == 0 ? 0 : errno;
}

int rename_file(const fs::path& from, const fs::path& to, unsigned flags) {
  if (::renameat2(AT_FDCWD, from.c_str(), AT_FDCWD, to.c_str(), flags) == 0) return 0;
  if (errno == EEXIST) return errno;
  // NFS supports no flags, but a hard link is exclusive too.
  if (flags == RENAME_NOREPLACE) {
    if (::link(from.c_str(), to.c_str()) == 0) return ::unlink(from.c_str()) == 0 ? 0 : errno;
    if (errno == EEXIST) return errno;
  }
  return ::rename(from.c_str(), to.c_str()) == 0 ? 0 : errno;
}

// Access control lists are extended attributes too. Best effort: some need privileges.
void copy_extended_attributes(const fs::path& from, int to) {
  ::fremovexattr(to, "system.posix_acl_access");  // inherited from the directory
  std::string names(XATTR_LIST_MAX, '\0');
  std::string value(XATTR_SIZE_MAX, '\0');
  const ssize_t length = ::listxattr(from.c_str(), names.data(), names.size());
  for (std::size_t at = 0; std::cmp_less(at, length); at = names.find('\0', at) + 1) {
    const ssize_t size = ::getxattr(from.c_str(), &names[at], value.data(), value.size());
    if (size >= 0) ::fsetxattr(to, &names[at], value.data(), static_cast<std::size_t>(size), 0);
  }
}

bool copy_metadata(const fs::path& from, const struct stat& status, int to) {
  if (::fchown(to, status.st_uid, status.st_gid) != 0) return false;
  copy_extended_attributes(from, to);
  return ::fchmod(to, status.st_mode & ALLPERMS) == 0;
}

bool is_open_at(const Descriptor& file, const fs::path& path) {
  struct stat opened = {};
  struct stat named = {};
  return ::fstat(file.number(), &opened) == 0 && ::stat(path.c_str(), &named) == 0 &&
         opened.st_dev == named.st_dev && opened.st_ino == named.st_ino;
}

// Opens and locks the file that has this name when the lock is granted. Returns 0 or an errno
// value. The lock also excludes other threads, but not a caller that wraps us in flock(1).
int open_locked(const fs::path& path, int access, Descriptor& file) {
  const auto deadline = std::chrono::steady_clock::now() + kLockTimeout;
  while (std::chrono::steady_clock::now() < deadline) {
    if (!is_open_at(file, path)) {
      const int number = ::open(path.c_str(), access | O_NONBLOCK | O_CLOEXEC);
      if (number < 0) return errno;
      file = Descriptor(number);
    }
    struct flock whole = {};
    whole.l_type = F_WRLCK;
    // Any other error means that the file system has no locks.
    const bool is_busy =
        ::fcntl(file.number(), F_OFD_SETLK, &whole) != 0 && (errno == EAGAIN || errno == EACCES);
    if (!is_busy && is_open_at(file, path)) return 0;
    std::this_thread::sleep_for(kLockInterval);
  }
  return EBUSY;
}

Error changed_meanwhile(const fs::path& path) {
  return {.code = Code::conflict,
          .message = fmt::format("'{}' was changed while this command ran", path.string()),
          .hint = "run the command again; the file was left as it is"};
}

}  // namespace

Status check_not_read_only(const fs::path& path) {
  struct stat status = {};
  if (::stat(path.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) return Ok{};
  // The kernel lets root write any file, so root gets the permission of the owner.
  const bool acts_as_owner = ::geteuid() == 0 || ::geteuid() == status.st_uid;
  const mode_t needed = acts_as_owner ? S_IWUSR : S_IWGRP | S_IWOTH;
  if ((status.st_mode & needed) != 0) return Ok{};
  return Error{.code = Code::denied,
               .message = fmt::format("'{}' is read-only and was left as it is", path.string()),
               .hint = acts_as_owner ? fmt::format("to allow the change: chmod u+w {}",
                                                   shell_quoted(path.string()))
                                     : "ask its owner for write permission, or work on a copy"};
}

Result<AtomicFile> AtomicFile::create(const fs::path& path, FileOptions options) {
  const auto failure = [&](int number) { return system_error(number, "write", path); };
  struct stat old = {};
  if (options.exclusive && ::lstat(path.c_str(), &old) == 0) return failure(EEXIST);
  const bool exists = ::stat(path.c_str(), &old) == 0;
  if (!exists && errno != ENOENT) return failure(errno);
  if (exists && S_ISDIR(old.st_mode)) return failure(EISDIR);

  AtomicFile file;
  file.path_ = path;
  file.target_ = follow_links(path);
  if (exists && (!S_ISREG(old.st_mode) || is_in_proc(file.target_))) {
    file.method_ = Method::stream;
    return file;
  }
  if (Status allowed = check_not_read_only(path); !allowed) return allowed.error();
  if (exists && ::faccessat(AT_FDCWD, path.c_str(), W_OK, AT_EACCESS) != 0) return failure(errno);
  const bool starts_private = exists || options.mode.has_value();
  if (const int error = file.open_temporary(starts_private ? 0600 : 0666)) return failure(error);
  if (!exists) {
    if (options.mode && ::fchmod(file.staged_.number(), *options.mode) != 0) return failure(errno);
  } else if (old.st_nlink == 1 && copy_metadata(path, old, file.staged_.number())) {
    file.method_ = Method::replace;
  } else {
    file.method_ = Method::overwrite;
  }
  file.options_ = std::move(options);
  return file;
}

int AtomicFile::open_temporary(mode_t mode) {
  const InterruptsHeld until_registered;
  const std::string stem = target_.filename().string().substr(0, kMaxStem);
  for (int attempt = 0; attempt < kMaxAttempts; ++attempt) {
    temporary_ = target_.parent_path() /
                 fmt::format(".{}.{}-{}{}", stem, ::getpid(), attempt, kTemporarySuffix);
    staged_ = Descriptor(::open(temporary_.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode));
    if (staged_.is_open()) {
      cleanup_ = std::make_unique<RemovedOnInterrupt>(temporary_);
      return 0;
    }
    if (errno != EEXIST) return errno;
  }
  return EEXIST;
}

AtomicFile::~AtomicFile() {
  if (cleanup_) ::unlink(temporary_.c_str());
}

Status AtomicFile::reserve(std::uintmax_t bytes) {
  if (method_ == Method::stream) return Ok{};
  const int error = ::posix_fallocate(staged_.number(), 0, static_cast<off_t>(bytes));
  return error == 0 ? Status(Ok{}) : system_error(error, "write", path_);
}

Status AtomicFile::write(std::string_view content) {
  if (method_ == Method::stream || method_ == Method::overwrite) content_ = content;
  if (method_ == Method::stream) return Ok{};
  // An overwrite is staged too: if the machine stops halfway, a complete copy remains.
  const int error = set_content(staged_.number(), content);
  staged_.reset();
  return error == 0 ? Status(Ok{}) : system_error(error, "write", path_);
}

Status AtomicFile::claim(std::span<const AtomicFile> claimed) {
  if (method_ == Method::stream || options_.exclusive) return Ok{};
  if (Status allowed = check_not_read_only(path_); !allowed) return allowed;
  const std::optional<std::string>& expected = options_.expected;
  if (method_ == Method::create) {
    return expected && !expected->empty() ? Status(changed_meanwhile(path_)) : Status(Ok{});
  }
  const bool is_read = expected || method_ == Method::overwrite;
  const auto twin = std::ranges::find_if(
      claimed, [&](const AtomicFile& other) { return is_open_at(other.original_, target_); });
  int error = 0;
  if (twin == claimed.end()) {
    error = open_locked(target_, is_read ? O_RDWR : O_WRONLY, original_);
  } else {  // another name of a file that this commit has locked
    original_ = Descriptor(::open(target_.c_str(), O_RDWR | O_CLOEXEC));
  }
  if (error == ENOENT && expected) return changed_meanwhile(path_);
  if (error == ENOENT) {
    method_ = Method::create;
    return Ok{};
  }
  if (error == EBUSY) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("another program has locked '{}'", path_.string()),
                 .hint = "close it there, and try again; the file was left as it is"};
  }
  if (error == 0 && is_read) error = read_fully(original_.number(), previous_);
  if (error != 0) return system_error(error, "write", path_);
  // Callers get a UTF-16 file as UTF-8.
  if (!expected || *expected == previous_ || *expected == decode_text(previous_, Decoding::exact))
    return Ok{};
  return changed_meanwhile(path_);
}

int AtomicFile::publish() {
  switch (method_) {
    case Method::create:
      return rename_file(temporary_, target_,
                         options_.exclusive || options_.expected ? RENAME_NOREPLACE : 0);
    case Method::replace:
      return rename_file(temporary_, target_, RENAME_EXCHANGE);
    case Method::overwrite: {
      const int error = set_content(original_.number(), content_);
      if (error != 0) roll_back();
      return error;
    }
    case Method::stream: {
      const Descriptor stream(::open(path_.c_str(), O_WRONLY | O_APPEND | O_NOCTTY | O_CLOEXEC));
      return stream.is_open() ? write_fully(stream.number(), content_) : errno;
    }
  }
  return EINVAL;
}

void AtomicFile::roll_back() {
  if (method_ == Method::create) ::unlink(target_.c_str());
  if (method_ == Method::replace) rename_file(temporary_, target_, 0);
  if (method_ == Method::overwrite) set_content(original_.number(), previous_);
}

Status AtomicFile::commit() {
  if (method_ != Method::stream) return commit_all({this, 1});
  const int error = publish();  // a pipe can block, so interrupts stay enabled
  return error == 0 ? Status(Ok{}) : system_error(error, "write", path_);
}

Status AtomicFile::commit_all(std::span<AtomicFile> files) {
  const auto unlock = [&] {
    for (AtomicFile& file : files) file.original_.reset();
  };
  for (std::size_t next = 0; next < files.size(); ++next) {
    if (Status claimed = files[next].claim(files.first(next)); !claimed) {
      unlock();
      return claimed;
    }
  }
  const InterruptsHeld until_done;
  for (std::size_t next = 0; next < files.size(); ++next) {
    if (const int error = files[next].publish()) {
      for (std::size_t done = next; done > 0; --done) files[done - 1].roll_back();
      unlock();
      const AtomicFile& failed = files[next];
      if (error == EEXIST && failed.options_.expected) return changed_meanwhile(failed.path_);
      return system_error(error, "write", failed.path_);
    }
  }
  unlock();
  for (AtomicFile& file : files) {
    if (!file.cleanup_) continue;
    if (file.method_ != Method::create) ::unlink(file.temporary_.c_str());
    file.cleanup_.reset();
    std::ignore = sync_directory(directory_of(file.target_));  // not every file system can
  }
  return Ok{};
}

Status write_file(const fs::path& path, std::string_view content, FileOptions options) {
  Result<AtomicFile> file = AtomicFile::create(path, std::move(options));
  if (!file) return file.error();
  if (Status written = file->write(content); !written) return written;
  return file->commit();
}

Status sync_directory(const fs::path& directory) {
  const Descriptor opened(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (opened.is_open() && ::fsync(opened.number()) == 0) return Ok{};
  return system_error(errno, "write to disk", directory);
}

}  // namespace chokepoint
