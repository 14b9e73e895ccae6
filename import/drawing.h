#pragma once
// The nodes and arrows of a diagram, in whatever language it is written.

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "import/facts.h"

namespace chokepoint::import {

// Thread rule: one thread.
class Drawing {
 public:
  using Ids = std::vector<std::string>;  // of nodes

  // A node that no arrow leads to or from is a component too.
  void add(const std::string& id) { nodes_.try_emplace(id); }
  // What the node shows, and whether it has the shape of a store.
  void describe(const std::string& id, std::string label, bool is_store);
  // Each caller calls each of the others.
  void connect(const Ids& callers, const Ids& callees);
  // Arrows may also lead to and from a frame around nodes.
  void frame(const std::string& id, Ids members);

  // What no arrow leads to is asked by users, unless the diagram shows the users.
  Facts facts() const;

 private:
  struct Node {
    std::string label = {};
    bool is_store = false;
  };
  struct Named {
    std::string name;
    std::string type;
  };

  std::map<std::string, Named> named() const;

  std::map<std::string, Node> nodes_ = {};
  std::map<std::string, Ids> frames_ = {};
  std::vector<std::pair<std::string, std::string>> calls_ = {};
};

}  // namespace chokepoint::import
