#pragma once
// Which components matter for the redundancy that the owner's files ask for. It ranks findings, so
// it follows guessed calls too. What a review states rests on quoted_calls.h instead.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::sim {

// The components that requests of users reach without passing `without`, or a queue.
std::set<std::string> reached_by_users(const v1::Scenario& design, const std::string& without = "");

// Keeps a reference to the design, and caches what it has looked up. Not thread-safe.
class Stakes {
 public:
  explicit Stakes(const v1::Scenario& design);

  // The files ask for redundancy, and the loss of none of these components touches it.
  bool are_bystanders(const std::vector<std::string>& components) const;

 private:
  bool cuts_off_redundancy(const std::string& component) const;
  bool works_for_redundancy(const std::string& component) const;

  const v1::Scenario& design_;
  std::set<std::string> redundant_;
  std::set<std::string> needed_;  // by the redundant components, which are among them
  std::set<std::string> routed_;  // requests of users reach them
  mutable std::map<std::string, bool> bystanders_;
};

}  // namespace chokepoint::sim
