#include "base/system_error.h"

#include <fmt/format.h>

#include <cerrno>
#include <cstring>

namespace chokepoint {
namespace {

Code code_of(int number) {
  switch (number) {
    case ENOENT:
      return Code::not_found;
    case EACCES:
    case EPERM:
    case EROFS:
      return Code::denied;
    case EEXIST:
    case ENOTEMPTY:
    case ENOTDIR:
    case EISDIR:
    case EBUSY:
      return Code::conflict;
    case ENAMETOOLONG:
    case ELOOP:
    case EINVAL:
      return Code::invalid_input;
    default:
      return Code::unavailable;
  }
}

std::string hint_for(int number) {
  switch (number) {
    case EACCES:
    case EPERM:
    case EROFS:
    case ENOENT:
    case EEXIST:
    case ENOTDIR:
      return "name another folder";
    case EISDIR:
      return "name a file, not a folder";
    case ENOSPC:
    case EDQUOT:
      return "free some space, or name a folder on another disk";
    case EFBIG:
      return "raise the limit on the size of files (ulimit -f)";
    default:
      return "";
  }
}

}  // namespace

Error system_error(int number, std::string_view doing, const std::filesystem::path& path) {
  return {.code = code_of(number),
          .message = fmt::format("cannot {} '{}': {}", doing, path.string(), std::strerror(number)),
          .hint = hint_for(number)};
}

}  // namespace chokepoint
