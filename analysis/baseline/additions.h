#pragma once
// Harm that has nothing to be compared with: that of a capability which an import has added, and
// that which only a newly assumed call passes on. It is listed, and fails no gate.

#include <map>
#include <set>
#include <string>

#include "analysis/baseline/baseline.h"
#include "analysis/chains/relations.h"

namespace chokepoint::sim {

// Why a finding was not compared, by its id. For readers.
using UncomparedFindings = std::map<std::string, std::string>;

// Keeps references to the design and the baseline.
class Additions {
 public:
  Additions(const v1::Scenario& design, const SearchBaseline& baseline,
            const v1::SearchReport& report);

  // Those in this harm of the finding that are not compared.
  std::set<std::string> capabilities_in(const v1::Finding& finding, const v1::Harm& harm) const;

  // Records that this harm is higher only because of them.
  void note(const v1::Finding& finding, const v1::Harm& harm);
  const UncomparedFindings& weaknesses() const { return weaknesses_; }

 private:
  const v1::Scenario& design_;
  const SearchBaseline& baseline_;
  Relations relations_;
  std::set<std::string> added_;  // capabilities
  UncomparedFindings weaknesses_;
};

// Empty if it has only these capabilities, because the lost data is then theirs too.
v1::Harm harm_without(v1::Harm harm, const std::set<std::string>& capabilities);

}  // namespace chokepoint::sim
