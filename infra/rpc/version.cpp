#include "infra/rpc/version.h"

#include <fmt/format.h>

#include "base/escape.h"

namespace chokepoint {
namespace {

constexpr std::string_view kUserAgentName = "chokepoint/";
constexpr std::size_t kLongestVersion = 40;

// The other program chooses the text.
std::string version_words(std::string_view version) {
  return version.empty() ? "an older version"
                         : "version " + escape_line(version.substr(0, kLongestVersion));
}

}  // namespace

std::string_view own_version() { return CHOKEPOINT_VERSION; }

std::string own_user_agent() { return fmt::format("{}{}", kUserAgentName, own_version()); }

std::string_view version_in_user_agent(std::string_view header) {
  if (!header.starts_with(kUserAgentName)) return {};
  header.remove_prefix(kUserAgentName.size());
  return header.substr(0, header.find(' '));
}

Status check_same_version(std::string_view caller, std::string_view of_caller,
                          std::string_view of_controller) {
  if (of_caller == of_controller) return Ok{};
  return Error{.code = Code::denied,
               .message = fmt::format("{} has {}, but the controller has {}", caller,
                                      version_words(of_caller), version_words(of_controller)),
               .hint =
                   "install one version everywhere, and restart the controller and the agents; "
                   "`chokepoint gameday stop` and `chokepoint-agent revert` work until then"};
}

}  // namespace chokepoint
