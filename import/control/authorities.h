#pragma once
// Follows owners, roles, timelocks and multisigs from an address down to keys.
//
// To pass a timelock, attackers need a proposer and an executor, or the admin of these roles.
// Unresolved are an address that no file describes or that may stand for a contract on another
// chain, a vote, a contract with its own kind of roles, and a permission with a condition. So is a
// module of a Safe, unless its controller is known or it can only pause, block, configure or
// remove.

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "import/control/discovery.h"
#include "import/control/graph.h"

namespace chokepoint::import::control {

// What the files do not settle becomes an unknown party. Thread rule: one thread.
class Authorities {
 public:
  Authorities(const Discoveries& discoveries, Graph& graph);

  // Who can send any transaction from this account.
  PartyId controller(const Account& account);
  PartyIds controllers(const std::vector<Account>& accounts);
  // Each of these can replace the code of the contract.
  PartyIds upgraders(const Contract& contract);
  // Adds who can cancel to each timelock. Call it last.
  void add_cancellers();

 private:
  struct Timelock {
    PartyId party = kNobody;
    Account account = {};
    std::vector<Account> cancellers = {};
  };

  PartyId of_plain_address(const Account& account);
  PartyId of_contract(const Contract& contract);
  // Each of these gives nothing if the contract is of another kind.
  std::optional<PartyId> of_multisig(const Contract& contract);
  std::optional<PartyId> of_timelock(const Contract& contract);
  std::optional<PartyId> of_delegates(const Contract& contract);
  PartyId of_module(const Contract& safe, PartyId signers, const Account& account);
  PartyId of_grant(const Contract& giver, const Grant& grant, double delay_s);
  PartyId unresolved(const Contract& contract);
  PartyId any_of(const Contract& contract, const std::string& role, const PartyIds& members,
                 double delay_s = 0);

  const Discoveries& discoveries_;
  Graph& graph_;
  std::map<std::string, std::vector<Account>> contracts_by_address_;
  std::vector<Account> path_;   // contracts that are being resolved, outermost first
  std::size_t circle_top_ = 0;  // the outermost of them to which a circle has led back
  std::size_t steps_ = 0;       // since the path was empty
  std::map<Account, PartyId> resolved_;
  std::vector<Timelock> timelocks_;
};

}  // namespace chokepoint::import::control
