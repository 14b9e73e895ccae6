#pragma once
// Finds what one change does to the model, by drafting the system with and without it.

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "import/changes/difference.h"
#include "import/changes/revision.h"

namespace chokepoint::import::changes {

// One difference of a declaration. If the whole is added or removed, one side is null.
struct Edit {
  const Declaration* before = nullptr;
  const Declaration* after = nullptr;
  Difference difference = {};

  const Declaration& owner() const { return after != nullptr ? *after : *before; }
  // The model is drafted from its declaration.
  bool is_drafted() const { return owner().form < Form::module; }
};

struct Effect {
  std::set<std::string> components = {};
  std::set<std::string> fields = {};  // as for --set
  bool removes = false;               // a component, a capability or a stated need
};

// Keeps references to the revisions.
class ModelTrials {
 public:
  // `ids` has the new position of each Terraform resource by its old one.
  ModelTrials(const Revision& before, const Revision& after, std::map<cloud::Id, cloud::Id> ids);

  bool do_models_differ() const { return before_.values != after_.values; }
  // False once the limit of work is reached.
  bool has_budget() const { return trials_left_ > 0; }
  // The edits must all remove declarations, or none of them.
  Effect effect_of(const std::vector<Edit>& edits);

  // The new inputs without these edits. For removals, the old inputs with them.
  Inputs inputs_without(const std::vector<Edit>& edits) const;

  // The component of the new revision that is defined there, or "".
  std::string component_of(Origin origin) const;

 private:
  struct Model {
    std::map<std::vector<std::string>, std::string> values = {};  // by their path in a draft
    std::map<std::string, std::string> components = {};           // by `origin_key`
    std::set<std::vector<std::string>> guesses = {};              // the paths of assumed values
  };

  static Model model_of(Inputs inputs);
  Effect effect_between(const Model& before, const Model& after) const;
  void take_back(const Edit& edit, Inputs& inputs) const;
  void take_back(const Difference& difference, const cloud::Resource& old,
                 cloud::Resource& resource) const;

  const Revision& old_revision_;
  const Revision& new_revision_;
  std::map<cloud::Id, cloud::Id> ids_;
  Model before_;
  Model after_;
  std::size_t trials_left_;
};

}  // namespace chokepoint::import::changes
