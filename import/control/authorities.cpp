#include "import/control/authorities.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "import/control/contract_kinds.h"
#include "import/names/words.h"

namespace chokepoint::import::control {
namespace {

constexpr std::size_t kMaxAuthorityDepth = 50;
constexpr std::size_t kMaxAuthoritySteps = 2000;

constexpr const char* kAskForMembers = "Who controls <self>? Give it `members` and a `quorum`.";

std::string identity_of(const Account& account) { return account.chain + ":" + account.address; }

std::vector<Account> members_of(const Contract& contract, const std::string& role) {
  const auto found = contract.roles.find(role);
  return found == contract.roles.end() ? std::vector<Account>() : found->second.members;
}

}  // namespace

Authorities::Authorities(const Discoveries& discoveries, Graph& graph)
    : discoveries_(discoveries), graph_(graph) {
  for (const auto& [account, contract] : discoveries.contracts)
    contracts_by_address_[account.address].push_back(account);
}

PartyIds Authorities::controllers(const std::vector<Account>& accounts) {
  PartyIds parties;
  for (const Account& account : accounts) parties.push_back(controller(account));
  return parties;
}

// A way that leads back to a contract on the path adds nothing to it. A result without such a way
// is only valid below that contract, so it is not kept.
PartyId Authorities::controller(const Account& account) {
  if (is_burn_address(account.address)) return kNobody;
  const Contract* contract = discoveries_.find(account);
  if (contract == nullptr) return of_plain_address(account);
  if (const auto found = std::ranges::find(path_, account); found != path_.end()) {
    circle_top_ = std::min(circle_top_, static_cast<std::size_t>(found - path_.begin()));
    return kNobody;
  }
  if (const auto found = resolved_.find(account); found != resolved_.end()) return found->second;
  if (path_.empty()) steps_ = 0;
  if (++steps_ > kMaxAuthoritySteps || path_.size() >= kMaxAuthorityDepth) {
    return graph_.unknown("limit " + identity_of(account), label_of(*contract, "controller"),
                          "too many contracts control each other", kAskForMembers);
  }
  const std::size_t outer_top = std::exchange(circle_top_, path_.size());
  path_.push_back(account);
  const PartyId party = of_contract(*contract);
  path_.pop_back();
  if (circle_top_ == path_.size()) resolved_[account] = party;
  circle_top_ = std::min(circle_top_, outer_top);
  return party;
}

PartyId Authorities::of_plain_address(const Account& account) {
  const std::string& address = account.address;
  const auto unknown = [&](const std::string& reason, const std::string& question) {
    return graph_.unknown(identity_of(account),
                          {.name = "address-" + short_address(address),
                           .suffix = account.chain,
                           .origin = {.resource = identity_of(account)}},
                          reason, question);
  };
  if (const auto parent = contracts_by_address_.find(without_alias(address));
      parent != contracts_by_address_.end()) {
    for (const Account& caller : parent->second) {
      if (caller.chain != account.chain) return controller(caller);
    }
  }
  if (const auto found = discoveries_.references.find(account);
      found != discoveries_.references.end()) {
    return unknown("the project " + found->second + " describes this contract",
                   "Add the discovered.json of " + found->second + ".");
  }
  if (!discoveries_.keys.contains(account))
    return unknown("no file describes this address, and it may be a contract", kAskForMembers);
  if (is_system_address(address) || contracts_by_address_.contains(address))
    return unknown("this address belongs to a contract on another chain", kAskForMembers);
  // Only a direct call can come from an alias. The owners of a Safe sign.
  const Contract* caller = path_.empty() ? nullptr : discoveries_.find(path_.back());
  const bool is_signer = caller != nullptr && std::ranges::contains(caller->signers, account);
  if (!is_signer && discoveries_.possible_aliases.contains(account)) {
    return unknown(
        fmt::format("it is a key, or the alias of {} on the parent chain", without_alias(address)),
        kAskForMembers);
  }
  return graph_.key(address);
}

PartyId Authorities::any_of(const Contract& contract, const std::string& role,
                            const PartyIds& members, double delay_s) {
  return graph_.any_of(identity_of(contract.account) + role, label_of(contract, role), members,
                       delay_s);
}

PartyId Authorities::unresolved(const Contract& contract) {
  return graph_.unknown(
      identity_of(contract.account),
      label_of(contract, seems_to_hold_funds(contract) ? "callers" : ""),
      "the file does not say who can act through the contract " + contract.title(), kAskForMembers);
}

PartyId Authorities::of_contract(const Contract& contract) {
  std::optional<PartyId> party = of_multisig(contract);
  if (!party) party = of_timelock(contract);
  if (!party) party = of_delegates(contract);
  if (!party) return unresolved(contract);
  PartyIds ways = upgraders(contract);
  ways.insert(ways.begin(), *party);
  return any_of(contract, "or-admin", ways);
}

std::optional<PartyId> Authorities::of_multisig(const Contract& contract) {
  if (contract.signers.empty()) return std::nullopt;
  const PartyId signers =
      graph_.quorum(identity_of(contract.account), label_of(contract), contract.threshold,
                    controllers(contract.signers), queue_delay(contract));
  PartyIds ways = {signers};
  for (const Account& module : contract.modules)
    ways.push_back(of_module(contract, signers, module));
  if (contract.modules.empty()) {
    for (const Grant& grant : contract.granted("act")) {
      if (!std::ranges::contains(contract.signers, grant.holder))
        ways.push_back(of_grant(contract, grant, grant.delay_s));
    }
  }
  return any_of(contract, "or-module", ways);
}

PartyId Authorities::of_module(const Contract& safe, PartyId signers, const Account& account) {
  const Contract* module = discoveries_.find(account);
  if (module != nullptr && is_limited_module(*module)) {
    graph_.add_note(fmt::format(
        "the count leaves out the module {} of {}: its functions only pause, block, configure or "
        "remove",
        module->title(), safe.title()));
    return any_of(*module, "owner", controllers(module->accounts({"owner"})));
  }
  const PartyId party = controller(account);
  if (graph_.parties()[party].kind != Party::Kind::unknown || signers == kNobody) return party;
  graph_.add_doubt(
      signers, {fmt::format("the module {} can act for <self> without its signers",
                            module == nullptr ? account.address : module->title()),
                "Who can use the module of <self>? Add them to `controlled_by` of its vaults."});
  return kNobody;
}

std::optional<PartyId> Authorities::of_timelock(const Contract& contract) {
  const double delay_s = queue_delay(contract);
  std::vector<Account> cancellers;
  PartyIds ways;
  if (contract.values.contains("getMinDelay") && contract.roles.contains("PROPOSER_ROLE")) {
    const std::vector<Account> executors = contract.possible_members("EXECUTOR_ROLE");
    const bool is_open =
        std::ranges::any_of(members_of(contract, "EXECUTOR_ROLE"), [](const Account& one) {
          return one.address.find_first_not_of("0x") == std::string::npos;
        });
    const PartyIds proposers = controllers(contract.possible_members("PROPOSER_ROLE"));
    const PartyIds finishers = controllers(executors);
    const bool proposers_suffice = is_open || !contract.roles.contains("EXECUTOR_ROLE") ||
                                   std::ranges::all_of(proposers, [&](PartyId one) {
                                     return one == kNobody || std::ranges::contains(finishers, one);
                                   });
    ways = proposers_suffice
               ? proposers
               : PartyIds{graph_.all_of(identity_of(contract.account), label_of(contract, "roles"),
                                        {any_of(contract, "proposers", proposers),
                                         any_of(contract, "executors", finishers)})};
    cancellers = members_of(
        contract, contract.roles.contains("CANCELLER_ROLE") ? "CANCELLER_ROLE" : "PROPOSER_ROLE");
  } else if (contract.values.contains("GRACE_PERIOD") ||
             contract.functions.contains("queueTransaction")) {
    cancellers = contract.accounts({"admin", "getAdmin"});
    if (cancellers.empty()) return std::nullopt;
    ways = controllers(cancellers);
  } else {
    return std::nullopt;
  }
  const PartyId party = any_of(contract, "", ways, delay_s);
  for (const char* key : {"getMinDelay", "delay"}) {
    if (delay_s == 0 && contract.values.contains(key) && !whole_number(at(contract.values, key)))
      graph_.add_note("the delay of " + contract.title() +
                      " is not in seconds, so it counts as none");
  }
  if (delay_s > 0 && party != kNobody) timelocks_.push_back({party, contract.account, cancellers});
  for (const Grant& grant : contract.granted("act")) {
    if (!grant.condition.empty())
      graph_.add_note(fmt::format("{} has a condition: {}", contract.title(), grant.condition));
  }
  return party;
}

std::optional<PartyId> Authorities::of_delegates(const Contract& contract) {
  const double delay_s = queue_delay(contract);
  if (contract.roles.contains("EXECUTOR_ROLE") && !contract.roles.contains("PROPOSER_ROLE") &&
      (contract.functions.contains("execute") || words::has_word(contract.name, {"executor"}))) {
    return any_of(contract, "", controllers(contract.possible_members("EXECUTOR_ROLE")), delay_s);
  }
  if (const std::vector<Grant>& grants = contract.granted("act"); !grants.empty()) {
    PartyIds ways;
    for (const Grant& grant : grants) ways.push_back(of_grant(contract, grant, grant.delay_s));
    if (contract.acts_alone) ways.push_back(unresolved(contract));
    return any_of(contract, contract.acts_alone ? "or-delegates" : "", ways);
  }
  if (!obeys_owner(contract)) return std::nullopt;
  return any_of(contract, "", controllers(contract.accounts({"owner"})), delay_s);
}

PartyId Authorities::of_grant(const Contract& giver, const Grant& grant, double delay_s) {
  const PartyId holder = controller(grant.holder);
  if (grant.condition.empty() || holder == kNobody)
    return any_of(giver, "delay", {holder}, delay_s);
  return graph_.unknown(identity_of(giver.account) + identity_of(grant.holder),
                        label_of(giver, "delegate"),
                        fmt::format("<other> has a power over {} with a condition: {}",
                                    giver.title(), grant.condition),
                        "Can attackers meet the condition of <self>? If so, make <other> its only "
                        "member, with `quorum: 1`.",
                        holder);
}

PartyIds Authorities::upgraders(const Contract& contract) {
  std::vector<Grant> grants = contract.granted("upgrade");
  if (!contract.is_upgradeable && grants.empty()) return {};
  std::vector<Account> admins =
      contract.is_upgradeable ? contract.proxy_admins : std::vector<Account>();
  // Where the proxy leaves upgrades to its implementation, that may use a role.
  if (admins.empty() || contract.proxy_type.starts_with("StarkWare")) {
    for (const auto& [name, role] : contract.roles) {
      if (!name.starts_with("UPGRADE")) continue;
      for (const Account& member : contract.possible_members(name)) admins.push_back(member);
    }
  }
  for (const Account& admin : admins) {
    if (!std::ranges::contains(grants, admin, &Grant::holder)) grants.push_back({admin});
  }
  if (grants.empty()) {
    const std::vector<Account> owners = contract.accounts({"owner"});
    const PartyId owner = owners.empty() ? kNobody : controller(owners.front());
    return {graph_.unknown(identity_of(contract.account) + "upgrader",
                           label_of(contract, "upgrader"),
                           "the file does not say who can upgrade " + contract.title(),
                           owner == kNobody ? kAskForMembers
                                            : "Who controls <self>? If it is the owner, make "
                                              "<other> its only member, with `quorum: 1`.",
                           owner)};
  }
  std::map<double, PartyIds> by_delay;
  for (const Grant& grant : grants) {
    by_delay[std::max(grant.delay_s, contract.upgrade_delay_s)].push_back(
        of_grant(contract, grant, 0));
  }
  PartyIds ways = std::move(by_delay[0]);
  by_delay.erase(0);
  for (const auto& [delay_s, holders] : by_delay)
    ways.push_back(any_of(contract, "upgrade-delay", holders, delay_s));
  return ways;
}

void Authorities::add_cancellers() {
  std::set<PartyId> done;
  while (!timelocks_.empty()) {
    const Timelock timelock = std::move(timelocks_.back());
    timelocks_.pop_back();
    if (!done.insert(timelock.party).second || done.size() > kMaxAuthoritySteps) continue;
    // A proposal to cancel comes too late if it must pass the same timelock.
    resolved_.clear();
    path_ = {timelock.account};
    steps_ = 0;
    graph_.set_cancellers(timelock.party, controllers(timelock.cancellers));
  }
}

}  // namespace chokepoint::import::control
