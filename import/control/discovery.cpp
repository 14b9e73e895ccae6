#include "import/control/discovery.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>

namespace chokepoint::import::control {
namespace {

using Keys = std::initializer_list<std::string_view>;

const Json& first_value(const Json& values, Keys keys) {
  for (const std::string_view key : keys) {
    if (!at(values, key).is_null()) return at(values, key);
  }
  return at(values, "");
}

const Json& list_at(const Json& value, std::string_view key) {
  static const Json kEmpty = Json::array();
  return at(value, key).is_array() ? at(value, key) : kEmpty;
}

Error broken_discovery(std::string message) {
  return {.code = Code::invalid_input,
          .message = std::move(message),
          .hint = "copy discovered.json from L2BEAT again, or correct that entry"};
}

class DiscoveryReader {
 public:
  DiscoveryReader(const Record& record, Discoveries& all)
      : record_(record),
        document_(record.value),
        all_(all),
        project_(text(at(document_, "name"))),
        chain_(short_chain_name(text(at(document_, "chain")))) {
    if (chain_.empty()) chain_ = "eth";
  }

  Status read() && {
    for (const char* list : {"contracts", "entries", "eoas"}) {
      if (!at(document_, list).is_null() && !at(document_, list).is_array())
        return broken_discovery(fmt::format("'{}' must be a list", list));
      std::size_t number = 0;
      for (const Json& entry : list_at(document_, list)) {
        if (Status added = add_entry(entry, list, ++number); !added) return added;
      }
    }
    for (const auto& [holder, entry] : entries_) {
      for (const Json* grants :
           {entry, &at(document_, {"permissions", text(at(*entry, "address"))})}) {
        if (Status added = add_grants(holder, *grants); !added) return added;
      }
    }
    merge();
    return Ok{};
  }

 private:
  Status add_entry(const Json& entry, std::string_view list, std::size_t number) {
    const std::optional<Account> account =
        account_of(text(entry.is_object() ? at(entry, "address") : entry), chain_);
    if (!account) {
      return broken_discovery(
          fmt::format("entry {} of '{}' needs an address of 40 hexadecimal digits", number, list));
    }
    entries_.emplace_back(*account, &entry);
    chains_.insert(account->chain);
    const std::string type = text(at(entry, "type"));
    if (list == "eoas" || type == "EOA" || text(at(entry, "targetType")) == "EOA") {
      keys_.insert(*account);
      return Ok{};
    }
    if (type == "Reference") {
      all_.references[*account] = text(at(entry, "targetProject"));
      return Ok{};
    }
    Contract& contract = contracts_[*account] = contract_of(*account, entry);
    return add_signers(contract);
  }

  Contract contract_of(const Account& account, const Json& entry) const {
    Contract contract{.account = account,
                      .name = text(at(entry, "name")),
                      .code_name = text(first_value(entry, {"derivedName", "template"})),
                      .project = project_,
                      .file = record_.file,
                      .date = number(first_value(document_, {"timestamp", "blockNumber"})),
                      .values = at(entry, "values")};
    if (!contract.values.is_object()) contract.values = Json::object();
    add_proxy(entry, contract);
    add_roles(contract);
    add_functions(text(at(entry, "address")), contract);
    for (const Json* code :
         {&at(entry, "implementations"), &at(contract.values, "$implementation")}) {
      for (const Json& address : *code) add_functions(text(address), contract);
    }
    return contract;
  }

  static void add_proxy(const Json& entry, Contract& contract) {
    const Json& proxy = at(entry, "upgradeability");
    const Json& values = contract.values;
    const std::string& chain = contract.account.chain;
    contract.proxy_type = text(proxy.is_object() ? at(proxy, "type") : at(entry, "proxyType"));
    const bool is_safe = contract.proxy_type == "gnosis safe";
    const std::string is_immutable = text(at(values, "$immutable"));
    const bool is_fixed = contract.proxy_type == "immutable" || is_immutable == "true" ||
                          contract.proxy_type.starts_with("gnosis safe") ||
                          contract.proxy_type.starts_with("EIP1167") ||
                          text(at(proxy, "isFinal")) == "true" ||
                          text(at(proxy, "isUpgradable")) == "false";
    contract.proxy_admins = contract.accounts({"$admin", "ResolvedDelegateProxy_addressManager"});
    for (const char* key : {"proxyGovernance", "admin", "owner", "addressManager", "beaconAdmin",
                            "beaconController"}) {
      for (Account& admin : accounts_of(at(proxy, key), chain))
        contract.proxy_admins.push_back(std::move(admin));
    }
    std::erase_if(contract.proxy_admins,
                  [](const Account& admin) { return is_burn_address(admin.address); });
    contract.is_upgradeable =
        !is_fixed && (!contract.proxy_type.empty() || !contract.proxy_admins.empty());
    contract.upgrade_delay_s =
        std::max(whole_number(at(proxy, "upgradeDelay")).value_or(0),
                 whole_number(at(values, "StarkWareProxy_upgradeDelay")).value_or(0));
    contract.modules = contract.accounts({"GnosisSafe_modules"});
    if (is_safe && contract.modules.empty())
      contract.modules = accounts_of(at(proxy, "modules"), chain);
  }

  // The name of the value with OpenZeppelin's roles varies, so its shape decides.
  static void add_roles(Contract& contract) {
    for (const Json& value : contract.values) {
      if (!value.is_object()) continue;
      for (const auto& [name, role] : value.items()) {
        if (!at(role, "members").is_array()) continue;
        contract.roles[name] = {accounts_of(at(role, "members"), contract.account.chain),
                                text(at(role, "adminRole"))};
      }
    }
  }

  void add_functions(const std::string& address, Contract& contract) const {
    constexpr std::string_view kStart = "function ";
    for (const Json& line : list_at(at(document_, "abis"), address)) {
      const std::string declaration = text(line);
      if (!declaration.starts_with(kStart) || declaration.contains(") view") ||
          declaration.contains(") pure"))
        continue;
      contract.functions.insert(
          declaration.substr(kStart.size(), declaration.find('(') - kStart.size()));
    }
  }

  // Other contracts use these names for other things, so only a Safe must make sense.
  static Status add_signers(Contract& contract) {
    const Json& owners = first_value(contract.values, {"$members", "getOwners"});
    const Json& written = first_value(contract.values, {"$threshold", "getThreshold", "required"});
    if (owners.is_null() || written.is_null()) return Ok{};
    std::vector<Account> signers = accounts_of(owners, contract.account.chain);
    const auto threshold = static_cast<std::size_t>(whole_number(written).value_or(0));
    const bool has_addresses = owners.is_array() && signers.size() == owners.size();
    if (has_addresses && threshold >= 1 && threshold <= signers.size()) {
      contract.signers = std::move(signers);
      contract.threshold = threshold;
      return Ok{};
    }
    // A Safe that was never set up has no owners.
    if (contract.proxy_type != "gnosis safe" || owners.empty()) return Ok{};
    return broken_discovery(
        has_addresses
            ? fmt::format("the threshold of the Safe {} must be a whole number from 1 to {}",
                          contract.title(), signers.size())
            : fmt::format("the owners of the Safe {} must be a list of addresses",
                          contract.title()));
  }

  // Permissions with `via` follow from the direct ones.
  Status add_grants(const Account& holder, const Json& entry) {
    for (const char* list : {"directlyReceivedPermissions", "receivedPermissions"}) {
      for (const Json& grant : list_at(entry, list)) {
        const std::optional<Account> giver =
            account_of(text(first_value(grant, {"from", "target"})), holder.chain);
        if (!giver || !contracts_.contains(*giver) || !list_at(grant, "via").empty()) continue;
        if (!at(grant, "delay").is_null() && !whole_number(at(grant, "delay"))) {
          return broken_discovery(fmt::format(
              "the delay of a permission of {} must be a number of seconds", holder.address));
        }
        contracts_.at(*giver).grants[text(at(grant, "permission"))].push_back(
            {holder, whole_number(at(grant, "delay")).value_or(0), text(at(grant, "condition"))});
      }
    }
    if (contracts_.contains(holder) && !list_at(entry, "receivedPermissions").empty())
      contracts_.at(holder).acts_alone = true;
    return Ok{};
  }

  void merge() {
    all_.projects.insert(project_);
    for (const Json& name : list_at(record_.value, "sharedModules"))
      all_.shared_modules.insert(text(name));
    const bool has_own_chain = chains_.size() > 1 || short_chain_name(project_) == chain_;
    for (const Account& key : keys_) {
      all_.keys.insert(key);
      if (has_own_chain && key.chain != "eth") all_.possible_aliases.insert(key);
    }
    for (auto& [account, contract] : contracts_) {
      const Contract* earlier = all_.find(account);
      if (earlier == nullptr || earlier->date < contract.date)
        all_.contracts[account] = std::move(contract);
    }
  }

  const Record& record_;
  const Json& document_;
  Discoveries& all_;
  std::string project_;
  std::string chain_;  // of addresses without a prefix
  std::vector<std::pair<Account, const Json*>> entries_;
  std::map<Account, Contract> contracts_;
  std::set<Account> keys_;
  std::set<std::string> chains_;
};

}  // namespace

std::vector<Account> Contract::accounts(Keys keys) const {
  for (const std::string_view key : keys) {
    std::vector<Account> found = accounts_of(at(values, key), account.chain);
    if (!found.empty()) return found;
  }
  return {};
}

std::vector<Account> Contract::possible_members(const std::string& role) const {
  std::vector<Account> members;
  std::set<std::string> seen;
  for (auto found = roles.find(role); found != roles.end() && seen.insert(found->first).second;
       found = roles.find(found->second.admin)) {
    members.insert(members.end(), found->second.members.begin(), found->second.members.end());
  }
  return members;
}

const std::vector<Grant>& Contract::granted(const std::string& permission) const {
  static const std::vector<Grant> kNone;
  const auto found = grants.find(permission);
  return found == grants.end() ? kNone : found->second;
}

const Contract* Discoveries::find(const Account& account) const {
  const auto found = contracts.find(account);
  return found == contracts.end() ? nullptr : &found->second;
}

Status Discoveries::add(const Record& record) { return DiscoveryReader(record, *this).read(); }

bool has_discovery_keys(std::string_view head) {
  const auto has = [&](std::string_view part) { return head.contains(part); };
  return (has("\"entries\"") || has("\"contracts\"")) &&
         (has("\"configHash\"") || has("\"proxyType\"") || has("\"upgradeability\""));
}

bool is_discovery(const Json& document) {
  const Json& entries = first_value(document, {"entries", "contracts"});
  if (entries.is_null()) return false;
  return document.contains("configHash") || document.contains("eoas") ||
         std::any_of(entries.begin(), entries.end(), [](const Json& entry) {
           return entry.contains("proxyType") || entry.contains("upgradeability");
         });
}

}  // namespace chokepoint::import::control
