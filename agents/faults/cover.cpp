#include "agents/faults/cover.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>
#include <vector>

#include "agents/faults/target_process.h"
#include "agents/system/change_notice.h"
#include "agents/system/failure.h"
#include "agents/system/file_view.h"
#include "agents/system/open_exactly.h"
#include "agents/system/privilege.h"
#include "agents/system/process.h"
#include "agents/system/replace_file.h"
#include "agents/system/step.h"

namespace chokepoint::agents {
namespace {

// All functions here need a FileView, and paths in /proc are relative to it.

struct Mount {
  std::string number;
  std::string point;

  bool operator==(const Mount&) const = default;
};

// The path as the kernel writes it: \040 for a blank.
std::string unescaped(const std::string& text) {
  std::string plain;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '\\' && i + 3 < text.size()) {
      plain += static_cast<char>(std::stoi(text.substr(i + 1, 3), nullptr, 8));
      i += 3;
    } else {
      plain += text[i];
    }
  }
  return plain;
}

// "88 46 0:40 /f /etc/x ro,nosuid shared:1 - tmpfs SOURCE rw": those with this source.
std::vector<Mount> mounts_of(const std::string& source) {
  std::vector<Mount> found;
  std::ifstream file("self/mountinfo");
  for (std::string line; std::getline(file, line);) {
    std::istringstream fields(line);
    Mount mount;
    std::string skipped;
    fields >> mount.number >> skipped >> skipped >> skipped >> mount.point;
    while (fields >> skipped && skipped != "-") {
    }
    std::string name;
    fields >> skipped >> name;
    if (name == source) found.push_back({mount.number, unescaped(mount.point)});
  }
  return found;
}

std::string path_of(const Descriptor& file) { return fmt::format("self/fd/{}", file.number()); }

// Of the mount that the file was opened in.
std::string mount_of(const Descriptor& file) {
  std::ifstream info(fmt::format("self/fdinfo/{}", file.number()));
  for (std::string key, value; info >> key >> value;) {
    if (key == "mnt_id:") return value;
  }
  return "";
}

// A link in a read-only mount, to a file below its folder: nobody who sees the mount can redirect
// us. Kubernetes mounts the files of ConfigMaps and Secrets like this.
Descriptor open_link(const std::filesystem::path& path) {
  const Descriptor folder(open_exactly(path.parent_path().c_str(), O_DIRECTORY));
  struct statvfs mount = {};
  if (!folder.is_open() || ::fstatvfs(folder.number(), &mount) != 0) return {};
  open_how how{};
  how.flags = O_PATH | O_CLOEXEC;
  how.resolve = RESOLVE_BENEATH | RESOLVE_NO_XDEV | RESOLVE_NO_MAGICLINKS;
  if ((mount.f_flag & ST_RDONLY) == 0) how.resolve |= RESOLVE_NO_SYMLINKS;
  return Descriptor(static_cast<int>(
      ::syscall(SYS_openat2, folder.number(), path.filename().c_str(), &how, sizeof how)));
}

// A descriptor for the path itself; not open on error, with errno.
Descriptor open_path(const std::string& path) {
  Descriptor file(open_exactly(path.c_str(), O_NOFOLLOW));
  struct stat status = {};
  if (file.is_open() && ::fstat(file.number(), &status) == 0 && S_ISLNK(status.st_mode)) {
    return open_link(path);
  }
  return file;
}

// Whoever opens the mount's path gets into the mount.
Descriptor open_visible(const Mount& mount) {
  Descriptor file(open_exactly(mount.point.c_str(), O_NOFOLLOW));
  return file.is_open() && mount_of(file) == mount.number ? std::move(file) : Descriptor();
}

// Opens nothing: the inotify of older kernels reports even O_PATH, which would count as a read.
bool is_visible(const Mount& mount) {
  struct statx status = {};
  return ::statx(AT_FDCWD, mount.point.c_str(), AT_SYMLINK_NOFOLLOW, STATX_MNT_ID, &status) == 0 &&
         std::to_string(status.stx_mnt_id) == mount.number;
}

// Access lists and security labels are extended attributes. The kernel may keep no attributes of
// users in memory.
Status copy_attributes(int from, int to) {
  const ssize_t length = ::flistxattr(from, nullptr, 0);
  if (length <= 0) return Ok{};  // none, or a file system without
  std::string names(static_cast<std::size_t>(length), '\0');
  const ssize_t have = ::flistxattr(from, names.data(), names.size());
  for (std::size_t at = 0; have > 0 && at < static_cast<std::size_t>(have);) {
    const char* name = names.c_str() + at;
    at += std::strlen(name) + 1;
    const ssize_t size = ::fgetxattr(from, name, nullptr, 0);
    if (size < 0) continue;
    std::string value(static_cast<std::size_t>(size), '\0');
    if (::fgetxattr(from, name, value.data(), value.size()) == size &&
        ::fsetxattr(to, name, value.data(), value.size(), 0) != 0 && errno != EOPNOTSUPP) {
      return system_error(fmt::format("cannot copy the attribute {}", name));
    }
  }
  return Ok{};
}

Status make_like(int copy, const Descriptor& original, bool is_denied) {
  struct stat status = {};
  if (::fstat(original.number(), &status) != 0 ||
      ::fchown(copy, status.st_uid, status.st_gid) != 0) {
    return system_error("cannot give the copy the owner of the file");
  }
  if (!is_denied) {
    if (Status copied = copy_attributes(original.number(), copy); !copied) return copied;
  }
  if (::fchmod(copy, is_denied ? 0 : status.st_mode & 07777U) == 0) return Ok{};
  return system_error("cannot give the copy the mode of the file");
}

// A file system in memory, mounted over the root of a mount namespace of our own. It goes with the
// last mount of its files.
Result<Descriptor> private_folder(const Cover& cover) {
  constexpr double kPage = 65536;  // the largest that machines have, and room for the folder
  const std::string size = fmt::format("{:.0f}", cover.largest + 2 * kPage);
  const Descriptor made(::fsopen("tmpfs", FSOPEN_CLOEXEC));
  if (::unshare(CLONE_NEWNS) != 0 ||
      ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
      ::fsconfig(made.number(), FSCONFIG_SET_STRING, "source", cover.source.c_str(), 0) != 0 ||
      ::fsconfig(made.number(), FSCONFIG_SET_STRING, "size", size.c_str(), 0) != 0 ||
      ::fsconfig(made.number(), FSCONFIG_SET_STRING, "mode", "0700", 0) != 0 ||
      ::fsconfig(made.number(), FSCONFIG_CMD_CREATE, nullptr, nullptr, 0) != 0) {
    return system_error("cannot make a file system in memory");
  }
  Descriptor folder(::fsmount(made.number(), FSMOUNT_CLOEXEC, 0));
  if (!folder.is_open() ||
      ::move_mount(folder.number(), "", AT_FDCWD, "/", MOVE_MOUNT_F_EMPTY_PATH) != 0) {
    return system_error("cannot mount a file system in memory");
  }
  return folder;
}

// A mount of the new file that is nowhere yet.
Result<Descriptor> detached(const Descriptor& original, const Cover& cover,
                            const std::function<Status(int copy)>& fill) {
  const Result<Descriptor> folder = private_folder(cover);
  if (!folder) return folder.error();
  const Descriptor copy(
      ::openat(folder->number(), "copy", O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  if (!copy.is_open()) return system_error("cannot make a copy");
  if (Status filled = fill(copy.number()); !filled) return filled.error();
  if (Status like = make_like(copy.number(), original, cover.is_denied); !like) return like.error();
  Descriptor tree(::open_tree(folder->number(), "copy", OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC));
  mount_attr attributes{};
  attributes.attr_set = MOUNT_ATTR_RDONLY | MOUNT_ATTR_NOSUID | MOUNT_ATTR_NODEV;
  if (!tree.is_open() ||
      ::mount_setattr(tree.number(), "", AT_EMPTY_PATH, &attributes, sizeof attributes) != 0) {
    return system_error("cannot mount the copy");
  }
  return tree;
}

// Adds the covers to `notice`: a program that has read one may watch it now.
Status remove_covers(const std::string& source, ChangeNotice& notice) {
  const std::vector<Mount> mounts = mounts_of(source);
  // The last one first: it may be on top of another.
  for (auto mount = mounts.rbegin(); mount != mounts.rend(); ++mount) {
    const std::vector<Mount> left = mounts_of(source);
    // The kernel copies mounts to other places, and removes the copies with the original.
    if (std::find(left.begin(), left.end(), *mount) == left.end()) continue;
    const Descriptor file = open_visible(*mount);
    if (!file.is_open()) {
      return Error{.code = Code::not_reverted,
                   .message = fmt::format("something else is mounted over {}", mount->point),
                   .hint = "unmount it first"};
    }
    notice.add(file);
    step("file: uncover");
    // By the descriptor: nobody can put another mount in the place of the path meanwhile.
    if (::umount2(path_of(file).c_str(), MNT_DETACH) != 0) {
      return system_error(fmt::format("cannot unmount the cover of {}", mount->point));
    }
    step("file: uncovered");
  }
  return Ok{};
}

// Notifies also if no cover is left: an earlier revert may have died just before it could.
Status remove_and_notify(const std::string& source, const std::string& path) {
  ChangeNotice notice;
  if (Status removed = remove_covers(source, notice); !removed) return removed;
  if (const Descriptor original = open_path(path); original.is_open()) {
    notice.add(original);
    notice.add_entry(path, original);
  }
  notice.send();
  return Ok{};
}

// A container or service that was started during the fault has mounts of its own, with copies of
// the covers. A user can lock such a copy, but only for programs of this user.
void remove_copies(const std::string& source) {
  std::set<std::string> seen;
  for (const v1::ProcessIdentity& process : all_processes()) {
    const std::string about = fmt::format("/proc/{}", process.pid());
    std::error_code error;
    if (!seen.insert(std::filesystem::read_symlink(about + "/ns/mnt", error)).second) continue;
    const Result<std::string> mounts = read_whole(about + "/mountinfo");
    if (!mounts || mounts->find(source) == std::string::npos) continue;
    ChangeNotice unsent;
    if (const Result<FileView> files = FileView::of(process)) (void)remove_covers(source, unsent);
  }
}

}  // namespace

Result<Prepared> prepare_cover(const v1::AgentConfig& config, const v1::FileTarget& file,
                               const std::string& unique_name) {
  Prepared prepared;
  prepared.object = "file " + file.path();
  v1::RemoveCover& undo = *prepared.undo.mutable_remove_cover();
  undo.set_path(file.path());
  undo.set_source("chokepoint-" + unique_name);
  if (file.container().empty()) return prepared;
  const Result<v1::ProcessIdentity> container = target_process(config, file.container());
  if (!container) return container.error();
  *undo.mutable_container() = *container;
  prepared.object += " in container " + file.container();
  return prepared;
}

Result<Descriptor> open_original(const std::string& path, const v1::ProcessIdentity& container) {
  if (Status may = may_mount(); !may) return may.error();
  const Result<FileView> files = FileView::of(container);
  if (!files) return files.error();
  const Descriptor file = open_path(path);
  struct stat status = {};
  if (!file.is_open() && errno == ELOOP) {
    return Error{.code = Code::invalid_input,
                 .message = fmt::format("the path {} contains a symbolic link", path),
                 .hint = "write the path of the file itself, as 'realpath' prints it"};
  }
  if (!file.is_open() && (errno == ENOENT || errno == ENOTDIR)) {
    return Error{.code = Code::not_found, .message = fmt::format("there is no file {}", path)};
  }
  if (!file.is_open() || ::fstat(file.number(), &status) != 0) {
    return system_error(fmt::format("cannot open {}", path));
  }
  if (!S_ISREG(status.st_mode)) {
    return Error{.code = Code::invalid_input,
                 .message = fmt::format("{} must be a regular file", path)};
  }
  Descriptor readable(::open(path_of(file).c_str(), O_RDONLY | O_CLOEXEC));
  if (!readable.is_open()) return system_error(fmt::format("cannot read {}", path));
  return readable;
}

Status cover(const Descriptor& original, const Cover& cover,
             const std::function<Status(int copy)>& fill) {
  const Result<FileView> files = FileView::of(cover.container);
  if (!files) return files.error();
  const Result<Descriptor> tree = detached(original, cover, fill);
  if (!tree) return tree.error();
  if (Status back = files->enter(); !back) return back;
  ChangeNotice notice;
  if (Status removed = remove_covers(cover.source, notice); !removed) return removed;
  step("file: cover");
  if (::move_mount(tree->number(), "", original.number(), "",
                   MOVE_MOUNT_F_EMPTY_PATH | MOVE_MOUNT_T_EMPTY_PATH) != 0) {
    return system_error("cannot mount the copy over the file");
  }
  step("file: covered");
  notice.add(original);
  if (!cover.path.empty()) notice.add_entry(cover.path, original);
  notice.send();
  return Ok{};
}

Status uncover(const std::string& source, const v1::ProcessIdentity& container,
               const std::string& path) {
  {
    const Result<FileView> files = FileView::of(container);
    if (!files && files.error().code != Code::not_found) return files.error();
    if (Status removed = files ? remove_and_notify(source, path) : Status(Ok{}); !removed) {
      return removed;
    }
  }
  remove_copies(source);
  return Ok{};
}

Seen look_at_cover(const v1::RemoveCover& undo) {
  const Result<FileView> files = FileView::of(undo.container());
  if (!files) return files.error().code == Code::not_found ? Seen::baseline : Seen::unknown;
  const std::vector<Mount> mounts = mounts_of(undo.source());
  if (mounts.empty()) return Seen::baseline;
  return is_visible(mounts.back()) ? Seen::injected : Seen::unknown;
}

Result<double> watch_cover(const v1::RemoveCover& undo) {
  constexpr double kNextLook = 1;  // seconds
  if (look_at_cover(undo) == Seen::injected) return kNextLook;
  return Error{.code = Code::conflict,
               .message = fmt::format("somebody replaced {} during the fault", undo.path())};
}

}  // namespace chokepoint::agents
