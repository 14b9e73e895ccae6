#pragma once
// What is removed has no line in the new revision. It gets that of the nearest thing that remains.

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "import/changes/matching.h"

namespace chokepoint::import::changes {

// Keeps references to its arguments.
class Neighbours {
 public:
  Neighbours(const Revision& before, const Revision& after, const Matching& matching);

  Origin origin_of_removed(const Declaration& old) const;

 private:
  using Block = std::tuple<Form, std::string, std::string>;        // with its scope and its label
  using Text = std::tuple<std::string, std::vector<std::string>>;  // a file, and its module calls

  // What has followed it in its file and remains there, or else what has preceded it; may be null.
  const Declaration* neighbour_of(const Declaration& old) const;

  const Revision& before_;
  const Revision& after_;
  const Matching& matching_;
  std::map<Block, const Declaration*> instances_;  // the first one of each new block
  // The new declarations that have stayed in their file, by their old line.
  std::map<Text, std::map<std::uint32_t, const Declaration*>> remaining_;
  std::multimap<std::string, const Reference*> old_references_;  // by owner
};

}  // namespace chokepoint::import::changes
