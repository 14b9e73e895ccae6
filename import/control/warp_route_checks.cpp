// Recognizes a warp route, and finds its mistakes.
#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "import/control/warp_route.h"

namespace chokepoint::import::control {
namespace {

constexpr std::size_t kMaxRouteChains = 200;
constexpr const char* kTokenType = "(collateral|synthetic|native|xERC20|crossCollateral)";

// Each function gives the first mistake, after the path of its value.
using Mistake = std::optional<std::string>;

// Addresses of other virtual machines have 32 bytes, or are in base 58 or Bech32.
Mistake check_address(const Json& value, const std::string& path) {
  static const RE2 kAddress("0[xX]([[:xdigit:]]{40}|[[:xdigit:]]{60,64})|[a-zA-Z1-9]\\w{25,99}");
  if (RE2::FullMatch(text(value), kAddress)) return std::nullopt;
  return path + " must be an address";
}

Mistake check_threshold(const Json& module, const char* list, const std::string& path) {
  const Json& items = at(module, list);
  if (!items.is_array() || items.empty())
    return fmt::format("{}.{} must be a list with at least one entry", path, list);
  const double threshold = whole_number(at(module, "threshold")).value_or(0);
  if (threshold >= 1 && threshold <= static_cast<double>(items.size())) return std::nullopt;
  return fmt::format("{}.threshold must be a whole number from 1 to {}, the number of {}", path,
                     items.size(), list);
}

Mistake check_module(const Json& module, const std::string& path) {
  if (!module.is_object()) return check_address(module, path);
  const std::string type = text(at(module, "type"));
  if (type.empty()) return path + " needs a type";
  Mistake mistake;
  const auto check_each = [&](const char* key, const auto& check) {
    for (const auto& [name, item] : at(module, key).items()) {
      if (!mistake) mistake = check(item, fmt::format("{}.{}.{}", path, key, name));
    }
  };
  if (type.ends_with("MultisigIsm") && !type.starts_with("weighted")) {
    mistake = check_threshold(module, "validators", path);
    check_each("validators", check_address);
  } else if (type.ends_with("AggregationIsm")) {
    mistake = check_threshold(module, "modules", path);
    check_each("modules", check_module);
  } else if (type == "amountRoutingIsm") {
    mistake = check_module(at(module, "lowerIsm"), path + ".lowerIsm");
    if (!mistake) mistake = check_module(at(module, "upperIsm"), path + ".upperIsm");
  } else if (type.ends_with("RoutingIsm")) {
    const Json& domains = at(module, "domains");
    if (!domains.is_object() && !(domains.is_null() && type.starts_with("defaultFallback")))
      return path + ".domains must map chains to modules";
    check_each("domains", check_module);
  } else if (type == "trustedRelayerIsm") {
    mistake = check_address(at(module, "relayer"), path + ".relayer");
  }
  if (!mistake && module.contains("owner"))
    return check_address(at(module, "owner"), path + ".owner");
  return mistake;
}

Mistake check_router_key(const Json& router, const std::string& key, const std::string& chain) {
  const Json& value = at(router, key);
  const std::string path = chain + "." + key;
  if (key == "type") return text(value).empty() ? Mistake(path + " is missing") : std::nullopt;
  if (value.is_null()) return std::nullopt;
  if (key == "owner") return check_address(value, path);
  if (key == "interchainSecurityModule") return check_module(value, path);
  if (!value.is_object()) return path + " must be a mapping";
  for (const char* inner : {"owner", "proxyAdmin", "collateralToken", "collateralProxyAdmin"}) {
    if (!value.contains(inner)) continue;
    if (Mistake mistake = check_address(at(value, inner), path + "." + inner)) return mistake;
  }
  return std::nullopt;
}

}  // namespace

bool has_route_keys(std::string_view head) {
  static const RE2 kType(fmt::format(R"(type["']?\s*:\s*["']?{})", kTokenType));
  static const RE2 kSetting(
      R"((owner|mailbox|interchainSecurityModule)["']?\s*:\s*(["']?0x|\n|\r|\{))");
  const re2::StringPiece start(head.data(), head.size());
  return head.contains("0x") && RE2::PartialMatch(start, kType) &&
         RE2::PartialMatch(start, kSetting);
}

bool is_warp_route(const Json& document) {
  static const RE2 kType(std::string(kTokenType) + "\\w*");
  return document.is_object() &&
         std::any_of(document.begin(), document.end(), [](const Json& router) {
           return RE2::FullMatch(text(at(router, "type")), kType) ||
                  (router.contains("interchainSecurityModule") && router.contains("owner"));
         });
}

std::map<std::string, const Json*> routers_of(const Json& document) {
  std::map<std::string, const Json*> routers;
  for (const auto& [chain, router] : document.items()) {
    const std::string type = text(at(router, "type"));
    const bool is_anchor = chain.starts_with("x-") || chain.starts_with('.') ||
                           type.ends_with("Ism") || type.ends_with("Hook");
    if (router.is_object() && !is_anchor) routers[chain] = &router;
  }
  return routers;
}

Status check_warp_route(const Record& route) {
  const std::map<std::string, const Json*> routers = routers_of(route.value);
  if (routers.size() > kMaxRouteChains) {
    return Error{.message = fmt::format("a warp route may have at most {} chains", kMaxRouteChains),
                 .hint = "put each route into its own file"};
  }
  for (const auto& [chain, router] : routers) {
    for (const char* key :
         {"type", "owner", "proxyAdmin", "ownerOverrides", "interchainSecurityModule"}) {
      Mistake mistake = check_router_key(*router, key, chain);
      if (!mistake) continue;
      const auto line = static_cast<int>(route.line_of(chain, key));
      return Error{.code = Code::invalid_input,
                   .message = *std::move(mistake),
                   .where = chokepoint::Span{.file = {}, .line = line, .column = 1},
                   .hint = "correct it, or write the file again with `hyperlane warp read`"};
    }
  }
  return Ok{};
}

}  // namespace chokepoint::import::control
