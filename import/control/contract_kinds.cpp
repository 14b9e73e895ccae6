#include "import/control/contract_kinds.h"

#include <re2/re2.h>

#include <algorithm>

#include "import/names/words.h"

namespace chokepoint::import::control {
namespace {

bool has_function(const Contract& contract, const RE2& pattern) {
  return std::ranges::any_of(
      contract.functions, [&](const std::string& name) { return RE2::FullMatch(name, pattern); });
}

bool name_has(const std::string& name, words::WordList wanted) {
  const std::string dashed = "-" + dashed_name(name) + "-";
  return std::ranges::any_of(wanted, [&](std::string_view word) {
    return dashed.contains("-" + std::string(word) + "-");
  });
}

// The roles of a Zodiac Roles module, by number.
const Json& module_roles(const Contract& module) { return at(module.values, {"roles", "roles"}); }

bool only_pauses(const Json& role) {
  const Json& targets = at(role, "targets");
  if (!targets.is_object()) return false;
  for (const auto& [target, access] : targets.items()) {
    if (text(at(access, "clearance")) == "None") continue;
    const Json& functions = at(role, {"functions", target});
    if (text(at(access, "clearance")) != "Function" || !functions.is_object()) return false;
    for (const auto& [function, scope] : functions.items()) {
      if (!function.starts_with("pause") || text(at(scope, "options")) != "None") return false;
    }
  }
  return true;
}

std::vector<Account> accounts_in_keys(const Json& map, const std::string& chain) {
  Json keys = Json::array();
  if (map.is_object()) {
    for (const auto& [key, value] : map.items()) {
      if (text(value) != "false") keys.push_back(key);
    }
  }
  return accounts_of(keys, chain);
}

}  // namespace

Label label_of(const Contract& contract, const std::string& role) {
  const std::string& address = contract.account.address;
  const std::string name = dashed_name(contract.name);
  const bool is_generic = words::is_one_of(name, {"unnamed", "safe", "gnosis-safe", "safe-l2"});
  const std::string kind = contract.signers.empty() ? "contract-" : "multisig-";
  return {.name = (is_generic ? kind + short_address(address) : name) +
                  (role.empty() ? "" : "-" + role),
          .project = contract.project,
          .suffix = address.substr(0, 6),
          .origin = {.file = contract.file, .resource = contract.account.chain + ":" + address}};
}

bool is_auxiliary(const Contract& contract) {
  return contract.proxy_type.starts_with("gnosis safe") ||
         name_has(contract.name,
                  {"admin", "owner", "multisig", "timelock", "executor", "governor", "governance",
                   "council", "validator", "validators", "prover", "verifier", "oracle", "factory",
                   "registry", "config", "adapter", "fallback"});
}

bool seems_to_hold_funds(const Contract& contract) {
  static const RE2 kMovesFunds(
      "(?i)(deposit|withdraw|finalize.*withdraw|lock(tokens|ether)|exit|claim(asset|message)|"
      "bridge(asset|token|eth|erc)|relaytokens|sendtoken|transfertokens|outboundtransfer|"
      "(consume|relay)message).*");
  const std::string name = dashed_name(contract.name);
  const std::string last_word = name.substr(name.rfind('-') + 1);
  const bool is_holder =
      words::is_one_of(last_word, {"bridge", "escrow", "vault", "portal", "lockbox", "custody"});
  if (is_holder && !contract.proxy_type.starts_with("gnosis safe")) return true;
  if (is_auxiliary(contract)) return false;
  const bool moves_funds = has_function(contract, kMovesFunds);
  if (name_has(contract.name, {"bridge", "escrow", "vault", "portal", "pool", "exchange"}) ||
      key_of(name) == key_of(dashed_name(contract.project)))
    return true;
  if (!contract.is_upgradeable)
    return moves_funds && name_has(contract.name, {"deposit", "gateway"});
  return moves_funds || name_has(contract.name, {"gateway", "messenger", "treasury", "yield"});
}

bool obeys_owner(const Contract& contract) {
  static const RE2 kForwards("upgrade|upgradeAndCall|setAddress|transact|execute|multicall");
  static const RE2 kVotes("(castVote|submitVote|vote|propose|confirm).*");
  if (contract.accounts({"owner"}).empty()) return false;
  const auto is_admin = [](const std::string& name) {
    return name_has(name, {"proxy-admin", "address-manager", "upgradeable-beacon"});
  };
  const bool has_roles = contract.functions.contains("grantRole") || !contract.roles.empty();
  if (has_roles || has_function(contract, kVotes)) return false;
  return is_admin(contract.name) || is_admin(contract.code_name) ||
         (!contract.is_upgradeable && has_function(contract, kForwards));
}

double queue_delay(const Contract& contract) {
  static const RE2 kQueues("(queue|schedule).*");
  for (const char* key : {"getMinDelay", "minDelay", "secondsTimeLocked"}) {
    if (const auto delay = whole_number(at(contract.values, key))) return *delay;
  }
  if (!has_function(contract, kQueues) && !contract.values.contains("GRACE_PERIOD")) return 0;
  return std::max(whole_number(at(contract.values, "delay")).value_or(0),
                  whole_number(at(contract.values, "getDelay")).value_or(0));
}

bool is_limited_module(const Contract& module) {
  static const RE2 kLimited("(pause|unpause|freeze|cancel|veto|blacklist|remove|set)([A-Z].*)?");
  static const RE2 kSetsControl("set.*(Owner|Threshold|Admin|Implementation|Module|Guard|Up).*");
  if (module.is_upgradeable) return false;
  if (const Json& roles = module_roles(module); roles.is_object())
    return std::all_of(roles.begin(), roles.end(), only_pauses);
  return !module.functions.empty() && !has_function(module, kSetsControl) &&
         std::ranges::all_of(module.functions, [](const std::string& name) {
           return RE2::FullMatch(name, kLimited);
         });
}

std::vector<Account> pausers_through(const Contract& module, const Account& target) {
  std::vector<Account> pausers;
  for (const Json& role : module_roles(module)) {
    const std::string& chain = module.account.chain;
    if (!only_pauses(role) ||
        !std::ranges::contains(accounts_in_keys(at(role, "targets"), chain), target))
      continue;
    for (const Account& member : accounts_in_keys(at(role, "members"), chain))
      pausers.push_back(member);
  }
  return pausers;
}

}  // namespace chokepoint::import::control
