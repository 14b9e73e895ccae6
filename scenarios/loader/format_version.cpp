#include "scenarios/loader/format_version.h"

#include <fmt/format.h>

#include <array>
#include <charconv>
#include <string_view>

#include "base/shell.h"

namespace chokepoint {
namespace {

// Every valid file of 0.1 that no longer loads has one of these paths. `*` is any key.
constexpr std::array kLegacyPaths = {"components.*.service.at",
                                     "components.*.quorum.at",
                                     "components.*.log.brokers",
                                     "components.*.gated.gates",
                                     "components.*.config.readers",
                                     "components.*.chain.validators",
                                     "components.*.pool.providers",
                                     "components.*.authority.signers",
                                     "components.*.vault.assets",
                                     "components.*.dns.answers",
                                     "components.*.leases.renewed_every",
                                     "components.*.lender.supplied",
                                     "measures.*.name",
                                     "blast_radius.agents",
                                     "commands.*.command",
                                     "config_bloat.line",
                                     "config_bloat.format",
                                     "config_bloat.under",
                                     "rpc_answer.method",
                                     "dns_answer.address"};

const Entry* find_key_path(const Node& node, std::string_view path) {
  const std::size_t dot = path.find('.');
  const std::string_view head = path.substr(0, dot);
  if (dot == std::string_view::npos) return node.find(head);
  for (const Entry& entry : node.entries) {
    if (head != "*" && head != entry.key) continue;
    if (const Entry* found = find_key_path(*entry.value, path.substr(dot + 1))) return found;
  }
  return nullptr;
}

}  // namespace

Status check_format_version(std::uint64_t found, const std::string& what) {
  if (found <= kFormatVersion) return Ok{};
  return Error{
      .code = Code::conflict,
      .message = fmt::format("{} has format version {}, which is newer than this program's ({})",
                             what, found, kFormatVersion),
      .hint = "install a newer version of Chokepoint"};
}

Error legacy_format_error(const std::string& path) {
  return {.message = fmt::format("{} has the format of Chokepoint 0.1", path),
          .hint = fmt::format("convert it: chokepoint upgrade {} --out NEW", shell_quoted(path))};
}

const Entry* find_legacy_key(const Node& root) {
  for (const char* path : kLegacyPaths) {
    if (const Entry* found = find_key_path(root, path)) return found;
  }
  return nullptr;
}

NodePtr accept_format(const NodePtr& root, Problems& problems) {
  if (root == nullptr || root->kind != Node::Kind::map) return root;
  const auto reject = [&](const Position& at, const Error& error) {
    problems.add({at, error.message, error.hint});
    return NodePtr();
  };
  if (const Entry* version = root->find(kFormatVersionKey)) {
    const std::string& text = version->value->text;
    std::uint64_t found = 0;
    const char* end = text.data() + text.size();
    constexpr std::uint64_t kFirstWritten = 2;
    if (std::from_chars(text.data(), end, found).ptr != end || found < kFirstWritten) {
      return reject(version->at, {.message = "format_version: expected a whole number, at least 2",
                                  .hint = "leave it out"});
    }
    const Status known = check_format_version(found, "the file");
    return known ? without(*root, kFormatVersionKey) : reject(version->at, known.error());
  }
  if (const Entry* clock = root->find("process_clock")) {
    return reject(clock->at,
                  {.message = "'process_clock' of Chokepoint 0.1 was removed as unsafe",
                   .hint = "no fault replaces it, so chokepoint upgrade cannot convert it"});
  }
  const Entry* legacy = find_legacy_key(*root);
  return legacy == nullptr ? root
                           : reject(legacy->at, legacy_format_error(legacy->at.source->name()));
}

}  // namespace chokepoint
