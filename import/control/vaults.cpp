#include "import/control/vaults.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "import/control/contract_kinds.h"
#include "import/names/words.h"

namespace chokepoint::import::control {
namespace {

// The addresses in all values whose names match.
std::vector<Account> accounts_in(const Contract& contract, const RE2& key) {
  std::vector<Account> accounts;
  for (const auto& [name, value] : contract.values.items()) {
    if (!RE2::FullMatch(name, key)) continue;
    for (const Account& account : accounts_of(value, contract.account.chain))
      accounts.push_back(account);
  }
  return accounts;
}

class VaultReader {
 public:
  VaultReader(const Discoveries& discoveries, Authorities& authorities, Graph& graph)
      : discoveries_(discoveries), authorities_(authorities), graph_(graph) {
    for (const auto& [account, contract] : discoveries.contracts) {
      for (const Account& one : contract.modules) {
        if (const Contract* module = discoveries.find(one)) modules_.push_back(module);
      }
    }
  }

  // `is_guess`: nothing suggests that it holds funds.
  void add(const Contract& contract, bool is_guess) {
    Powers powers{.released_by = validators(contract),
                  .controlled_by = authorities_.upgraders(contract),
                  .paused_by = authorities_.controllers(pausers(contract))};
    add_pausing_modules(contract, powers.paused_by);
    std::erase(powers.controlled_by, kNobody);
    if (powers.controlled_by.empty()) powers.controlled_by = {unknown_power(contract)};
    const PartyId vault = graph_.add_vault(label_of(contract), powers);
    if (is_guess) graph_.add_doubt(vault, doubt_about_funds());
    if (powers.released_by != kNobody) return;
    static const RE2 kMessenger("(?i).*(bridge|messenger|amb)(contract|address)?");
    for (const Account& account : accounts_in(contract, kMessenger)) {
      const Contract* messenger = discoveries_.find(account);
      const PartyId approvers = messenger == nullptr ? kNobody : validators(*messenger);
      if (approvers == kNobody) continue;
      graph_.add_doubt(vault, {fmt::format("<self> refers to {}, whose messages <other> approve",
                                           messenger->title()),
                               "Do these messages release the funds of <self>? If so, add "
                               "`released_by: <other>`.",
                               approvers});
    }
  }

 private:
  Doubt doubt_about_funds() const {
    std::set<std::string> missing = discoveries_.shared_modules;
    for (const std::string& project : discoveries_.projects) missing.erase(project);
    return {.text = "no contract seems to hold funds, so <self> is taken for a vault",
            .question = missing.empty()
                            ? "Does <self> hold funds, or decide about them?"
                            : "Which contract holds the funds? Add the discovered.json of " +
                                  words::name_list(missing, 3) + ".",
            .may_be_harmless = true};
  }

  // A module of a multisig that can pause may do so without its signers.
  void add_pausing_modules(const Contract& contract, PartyIds& paused_by) {
    for (const Account& account : pausers(contract)) {
      const Contract* safe = discoveries_.find(account);
      if (safe == nullptr) continue;
      for (const Account& one : safe->modules) {
        const Contract* module = discoveries_.find(one);
        if (module == nullptr || !module->functions.contains("pause")) continue;
        const Label label = label_of(*module, "users");
        const PartyId users = graph_.unknown(
            label.origin.resource + "users", label, "the module " + module->title() + " can pause",
            "Who can use this module? Give <self> `members` and a `quorum`.");
        if (!std::ranges::contains(paused_by, users)) paused_by.push_back(users);
      }
    }
  }

  PartyId unknown_power(const Contract& contract) {
    const std::vector<Account> owners = contract.accounts({"owner", "admin", "governance"});
    const PartyId owner = owners.empty() ? kNobody : authorities_.controller(owners.front());
    const Label label = label_of(contract, "operators");
    return graph_.unknown(
        label.origin.resource + "operators", label,
        fmt::format("the file shows no way to upgrade {}, and does not say who can move its funds",
                    contract.title()),
        owner == kNobody ? "Who can move these funds? Give <self> `members` and a `quorum`."
                         : "Can the owner move these funds? If so, make <other> the only member "
                           "of <self>, with `quorum: 1`.",
        owner);
  }

  // The validators that the contract lists itself, with their threshold.
  PartyId own_validators(const Contract& contract) {
    static const RE2 kList("(?i)(get)?(validator|signer|attester)(s|list|set)");
    static const RE2 kThreshold(
        "(?i)(get)?(requiredSignatures|(signature|validator|signer)?s?threshold|quorum)");
    const std::vector<Account> accounts = accounts_in(contract, kList);
    for (const auto& [name, value] : contract.values.items()) {
      if (accounts.empty() || !RE2::FullMatch(name, kThreshold)) continue;
      const auto threshold = static_cast<std::size_t>(whole_number(value).value_or(0));
      if (threshold == 0) continue;
      PartyIds members;
      for (const Account& account : accounts) {
        const bool signs =
            discoveries_.find(account) == nullptr && !is_burn_address(account.address);
        members.push_back(signs ? graph_.key(account.address) : authorities_.controller(account));
      }
      const Label label =
          label_of(contract, words::has_word(contract.name, {"validators"}) ? "" : "validators");
      return graph_.quorum(label.origin.resource + "validators", label, threshold, members);
    }
    return kNobody;
  }

  PartyId validators(const Contract& contract) {
    static const RE2 kSet("(?i)validators?(contract|set|manager)?");
    PartyId party = own_validators(contract);
    for (const Account& account : accounts_in(contract, kSet)) {
      const Contract* set = discoveries_.find(account);
      if (party == kNobody && set != nullptr) party = own_validators(*set);
    }
    return party;
  }

  std::vector<Account> pausers(const Contract& contract) const {
    static const RE2 kPauser("(?i)guardian|(emergency)?pausers?");
    static const RE2 kSwitch("(?i)pauserRegistry|superchainConfig");
    static const RE2 kPauseRole("(?i)(.*_)?pauser?(_.*)?");
    std::vector<Account> found = accounts_in(contract, kPauser);
    const auto append = [&](const std::vector<Account>& more) {
      found.insert(found.end(), more.begin(), more.end());
    };
    for (const Account& account : accounts_in(contract, kSwitch)) {
      if (const Contract* shared = discoveries_.find(account))
        append(accounts_in(*shared, kPauser));
    }
    for (const auto& [name, role] : contract.roles) {
      if (RE2::FullMatch(name, kPauseRole)) append(role.members);
    }
    for (const Grant& grant : contract.granted("guard")) found.push_back(grant.holder);
    for (const Contract* module : modules_) append(pausers_through(*module, contract.account));
    return found;
  }

  const Discoveries& discoveries_;
  Authorities& authorities_;
  Graph& graph_;
  std::vector<const Contract*> modules_;
};

}  // namespace

void add_discovered_vaults(const Discoveries& discoveries, Authorities& authorities, Graph& graph) {
  if (discoveries.projects.empty()) return;
  std::vector<const Contract*> vaults;
  std::vector<const Contract*> others;  // that can be upgraded
  for (const auto& [account, contract] : discoveries.contracts) {
    if (seems_to_hold_funds(contract)) {
      vaults.push_back(&contract);
    } else if (contract.is_upgradeable) {
      others.push_back(&contract);
    }
  }
  const bool are_guesses = vaults.empty();
  if (are_guesses) vaults.swap(others);
  if (vaults.empty()) return graph.add_note("no contract seems to hold funds or can be upgraded");
  VaultReader reader(discoveries, authorities, graph);
  for (const Contract* vault : vaults) reader.add(*vault, are_guesses);
  graph.add_note(
      "a vault is controlled by those who can replace its code; the count leaves out its other "
      "roles, and the contracts and proofs that it relies on");
  std::map<std::string, std::set<std::string>> left_out;  // by project
  for (const Contract* contract : others) left_out[contract->project].insert(contract->title());
  for (const auto& [project, names] : left_out) {
    graph.add_note(
        fmt::format("by their names and functions, these contracts of {} hold no funds: {}",
                    project, words::name_list(names, 20)));
  }
}

}  // namespace chokepoint::import::control
