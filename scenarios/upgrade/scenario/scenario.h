#pragma once
// A scenario file of version 0.1, with its variants.

#include <deque>
#include <string>
#include <vector>

#include "scenarios/upgrade/scenario/legacy_tree.h"
#include "scenarios/upgrade/upgrade.h"

namespace chokepoint::upgrade {

class LegacyScenario {
 public:
  LegacyScenario(std::string_view text, const std::string& name);
  LegacyScenario(const LegacyScenario&) = delete;
  LegacyScenario& operator=(const LegacyScenario&) = delete;

  // By the rules of 0.1.
  const Errors& errors() const { return errors_; }
  const Renames& renames() const { return renames_; }

  // One design, normalized but not converted. The overrides have the paths of 0.1.
  Result<Tree> design(const Selection& selection) const;

  // Adds a design that design() accepts as a variant. Returns `name`, changed if it is taken.
  std::string add_variant(std::string name, const Selection& selection);

  // The whole file, to be stored as `output`.
  Conversion convert(const std::filesystem::path& output) const;

 private:
  // The result points into `changes`.
  Result<NodePtr> select(const Selection& selection, std::deque<Source>& changes) const;
  Tree convert_variant(const std::string& variant, Notes& notes) const;
  // Empty when no single change has the same effect.
  std::string convert_override(const std::string& variant, const Tree& converted,
                               const std::string& change) const;

  Source source_;
  std::deque<Source> changes_;  // of added variants
  NodePtr root_;
  std::vector<std::string> variants_;  // in the order of the file; the first is the base, ""
  std::vector<NodePtr> designs_;       // merged, in the same order
  Renames renames_;
  Notes rename_notes_;
  Errors errors_;
};

}  // namespace chokepoint::upgrade
