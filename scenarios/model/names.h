#pragma once
// Everything in a scenario that has a name: what `down: postgres/standby` speaks of.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint {

enum class Kind {
  place,
  component,
  capability,
  users,
  fault,
  team,
  software,  // all that run it; nobody, if only other variants do
  step,      // TEAM/STEP
  rack,      // PLACE/rack-3
  // Parts of a component, written COMPONENT/PART.
  need,           // the way from a component to what it needs
  standby,        // COMPONENT/standby
  control_plane,  // COMPONENT/control-plane, of a queue
  member,
  replica,  // COMPONENT/0, one that is there from the start
};

// "a capability", "users"; with its article.
std::string_view name_of(Kind kind);

// The kinds that are parts of a component.
inline bool is_part(Kind kind) { return kind >= Kind::need; }

struct Named {
  Kind kind = Kind::place;
  std::string whole = {};    // itself, or what it is a part of: postgres
  std::string part = {};     // standby, payment, 3; empty for a whole
  std::uint32_t number = 0;  // of a replica or a rack
};

// The named parts of a component: its needs, its members, standby, control-plane. Its replicas are
// parts too, by number: web/0.
std::vector<std::string> parts_of(const v1::Component& component);

// Thread rule: may be read by many at once. Keeps a reference to the scenario.
class Names {
 public:
  explicit Names(const v1::Scenario& scenario);

  // What the name stands for; nothing when nothing is called so. Software comes last: a component
  // may be called like what it runs.
  std::optional<Named> find(std::string_view name) const;
  bool has(Kind kind, std::string_view name) const;

  // Names that somebody may have meant with this one, for a hint; sorted.
  std::vector<std::string> like(std::string_view name) const;
  // All of a kind other than parts, sorted; of places those on the way to a written one too.
  const std::vector<std::string>& of(Kind kind) const;

  // Names that are used twice, with both kinds; sorted.
  struct Clash {
    std::string name;
    Kind first, second;
  };
  const std::vector<Clash>& clashes() const { return clashes_; }

 private:
  void add(Kind kind, const std::string& name);
  std::optional<Named> find_part(std::string_view name) const;

  const v1::Scenario& scenario_;
  std::unordered_map<std::string, Kind> kinds_;
  std::unordered_map<std::string, bool> software_;
  std::vector<std::vector<std::string>> by_kind_;
  std::vector<Clash> clashes_;
};

}  // namespace chokepoint
