#pragma once
// What the design alone says about a capability: whether it can work while some things are down for
// good. Load, and the time until something takes over, are left to simulations.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"
#include "sim/work_progress.h"

namespace chokepoint::sim {

using Indices = std::vector<std::size_t>;  // of candidates, rising

class Structure {
 public:
  // Keeps a reference to the scenario. Its own faults take nothing down here.
  Structure(const v1::Scenario& scenario, const std::string& capability,
            const std::vector<v1::Candidate>& candidates);

  // Whether at most half of its requests succeed.
  bool is_down(const Indices& failed) const;

  // Whether it hits anything that the requests depend on, or that shares something with them.
  bool is_touched_by(std::size_t candidate) const { return touching_[candidate]; }

  // All minimal sets of at most so many candidates that take it down.
  // An error if there are too many sets to examine.
  Result<std::vector<Indices>> minimal_cuts(std::size_t most,
                                            const OnProgress& progress = {}) const;

 private:
  // Share of the requests that succeed: by its own work, and as callers see it, who may go past it.
  struct Level {
    double works;
    double gives;
  };
  using Failed = std::vector<bool>;   // by candidate
  using Levels = std::vector<Level>;  // by node

  // Something that is lost with each of these candidates.
  struct Part {
    Indices lost_with = {};
    bool is_lost(const Failed& failed) const;
  };
  struct Member {
    Part itself = {};
    std::vector<std::size_t> needs = {};  // nodes
    const v1::Party* spec = nullptr;
  };
  struct Link {
    std::size_t to;  // a node
    const v1::Need* spec;
  };
  struct Node {
    const v1::Component* spec = nullptr;
    Part whole = {};
    std::vector<Part> replicas = {};
    std::vector<Part> standby = {};  // one for each place
    Part control_plane = {};
    std::vector<Member> members = {};
    std::vector<std::size_t> choices = {};  // nodes
    std::vector<Link> needs = {};           // without which the requests fail
    std::optional<std::size_t> owner = {};  // the node that releases its funds
  };

  class Builder;

  bool is_down(const Failed& failed) const;
  Level level(const Node& node, const Failed& failed, const Levels& levels) const;
  double own_level(const Node& node, const Failed& failed, const Levels& levels) const;
  double met(const std::vector<Link>& needs, const Levels& levels) const;
  Indices enough(Failed failed, const std::function<void()>& on_step) const;

  std::vector<Node> nodes_;  // what others need comes first
  std::vector<Link> needs_;  // of the capability
  std::vector<bool> touching_;
};

}  // namespace chokepoint::sim
