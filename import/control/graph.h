#pragma once
// Who controls which funds: quorums over keys, other quorums and unresolved authorities.

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "import/facts.h"

namespace chokepoint::import::control {

using PartyId = std::size_t;
using PartyIds = std::vector<PartyId>;

inline constexpr PartyId kNobody = 0;
inline constexpr PartyId kAnyone = 1;

// Of parties with the same name, each also gets its project, and then its suffix.
struct Label {
  std::string name = {};
  std::string project = {};
  std::string suffix = {};
  Origin origin = {};
};

// What the files do not say about a party. In both texts, <self> stands for its name in the draft,
// and <other> for that of `other`.
struct Doubt {
  std::string text = {};
  std::string question = {};
  PartyId other = kNobody;
  bool may_be_harmless = false;  // true: the doubt is whether the vault holds funds at all
  bool operator==(const Doubt&) const = default;
};

struct Powers {
  PartyId released_by = kNobody;
  PartyIds controlled_by = {};
  PartyIds paused_by = {};
};

struct Party {
  enum class Kind { key, unknown, quorum, vault };
  Kind kind = Kind::key;
  Label label = {};
  std::size_t threshold = 0;
  PartyIds members = {};
  double delay_s = 0;
  PartyIds cancelled_by = {};
  Powers powers = {};
  std::vector<Doubt> doubts = {};
};

// Parties with the same `identity` and structure are one, and keep their first label.
// Thread rule: one thread.
class Graph {
 public:
  Graph();

  PartyId key(const std::string& address);
  // `reason` says why it is unresolved.
  PartyId unknown(const std::string& identity, const Label& label, const std::string& reason,
                  const std::string& question, PartyId other = kNobody);
  // A party of its own, also with one member. Nobody, if too few of the members exist.
  PartyId quorum(const std::string& identity, const Label& label, std::size_t threshold,
                 const PartyIds& members, double delay_s = 0);
  // These two give a single member itself, unless there is a delay.
  PartyId any_of(const std::string& identity, const Label& label, const PartyIds& members,
                 double delay_s = 0);
  PartyId all_of(const std::string& identity, const Label& label, const PartyIds& members);
  PartyId add_vault(const Label& label, const Powers& powers);

  void set_cancellers(PartyId timelock, const PartyIds& cancellers);
  void add_doubt(PartyId party, Doubt doubt);
  void add_note(const std::string& note) { notes_.insert(note); }

  const std::vector<Party>& parties() const { return parties_; }
  const std::set<std::string>& notes() const { return notes_; }

 private:
  PartyId add(const std::string& identity, Party party);
  // Only components have powers, so a key becomes a quorum of one.
  PartyIds as_components(const PartyIds& parties);

  std::vector<Party> parties_;
  std::map<std::tuple<Party::Kind, std::string, std::size_t, PartyIds, double>, PartyId> known_;
  std::set<std::string> notes_;
};

// "L1ERC20Bridge" gives "l1-erc20-bridge".
std::string dashed_name(std::string_view name);

// Adds the vaults and all that they refer to. With `has_projects`, names of vaults begin with their
// project.
void add_parties(const Graph& graph, bool has_projects, Facts& facts);

}  // namespace chokepoint::import::control
