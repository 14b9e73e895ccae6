#pragma once
// The components that resources form, while their places and calls are worked out.

#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "import/cloud/catalog.h"
#include "import/cloud/geography.h"
#include "import/cloud/resource.h"
#include "import/facts.h"

namespace chokepoint::import::cloud {

struct Node {
  Kind kind;
  Ids members = {};  // interchangeable resources; at least one
  Ids parts = {};    // the members and what describes them, such as launch templates
  std::string name = {};
  std::string own_name = {};  // the name that it would have alone
  Component component = {};
  Places zones = {};              // where it may run
  bool is_in_zones = false;       // not in a whole region
  bool has_stated_zones = false;  // the files name all of `zones`, and it runs in each
  std::map<Id, Places> member_zones = {};
  Ids subnets = {};
  int replicas = 1;
  std::vector<Node*> hosts = {};            // the machines that run its containers
  std::vector<const Node*> balancers = {};  // those that reach it only in their own zones
  std::vector<Node*> callees = {};
  std::vector<Node*> callers = {};
  bool is_dropped = false;  // it is not a component of the draft
  bool is_stopped = false;  // it is dropped, because it is scaled to zero
  bool is_missed = false;   // it is stopped, but a route or call leads to it
  bool is_pooled = false;   // a NAT gateway that another node includes

  const std::string& region() const { return component.cloud.region; }
};

struct Target {
  Node* node = nullptr;
  bool is_guessed = false;
  Lines lines = {};  // of the last reference on the way to it
};

// Thread rule: one thread.
class Topology {
 public:
  // Groups and names the resources. `known` has the components of the other sources.
  Topology(const ResourceGraph& resources, const Facts& known);

  // The node that a resource is a member of, or null.
  Node* node_of(Id id) const { return node_of_[id]; }
  // The nodes that these resources are or lead to, as a listener leads to its servers.
  std::vector<Target> targets(const Reached& start) const;
  // All nodes that are not dropped; first those that are public or called.
  std::vector<Node*> from_users_inwards();

  // Adds a call unless it exists or closes a cycle. Returns whether it did.
  // Without `lines`, the call has that of the caller.
  bool connect(Node& caller, Node& callee, bool is_guessed, const Lines& lines = {});
  // The name, or with a number if it is taken.
  std::string claim_name(const std::string& wanted);
  // A further node for a resource. The resource stays a member of its first node.
  Node& add_node(const Kind& kind, Id member, const std::string& name);
  void assume(Assumption assumption) { assumptions.push_back(std::move(assumption)); }
  // Records that a call rests only on a permission.
  void assume_call(const Node& caller, const Node& callee, std::string_view permission);
  // An assumption that changes no answer.
  void remark(std::string text, std::string about);

  const ResourceGraph& graph;
  Geography geography;
  std::deque<Node> nodes = {};
  std::vector<Assumption> assumptions = {};
  std::set<Id> located = {};  // disks and interfaces whose zone has confined a node

 private:
  void group();
  std::string group_key(Id id, const Kind& kind) const;
  void describe(Node& node);
  void name_nodes(const Facts& known);

  std::vector<Node*> node_of_;
  std::map<std::string, int> names_ = {};  // how often each `key_of` was wanted
};

inline Witness witness_of(bool is_guessed) {
  return is_guessed ? Witness::assumed : Witness::configured;
}

}  // namespace chokepoint::import::cloud
