#pragma once
// What all modules of one import share. Values are computed when they are first read.

#include <cstddef>
#include <deque>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "import/hcl/evaluator.h"
#include "import/terraform/inputs.h"
#include "import/terraform/source.h"
#include "import/terraform/states.h"
#include "import/terraform/variables.h"

namespace chokepoint::import::terraform {

class Instance;
class Module;
struct Caller;

inline constexpr std::size_t kMostInstances = 50'000;  // of resources and modules together
inline constexpr std::size_t kMostModuleInstances = 5'000;
inline constexpr std::size_t kMostNestedBlocks = 20'000;  // in one resource
inline constexpr int kDeepestModule = 50;

// Ends the import with this error. It does not leave import/terraform.
struct Stop {
  Error error;
};

template <class T>
T or_stop(Result<T> result) {
  if (!result) throw Stop{result.error()};
  return *std::move(result);
}

// An entry in the list that `terraform get` writes.
struct InstalledModule {
  std::filesystem::path folder = {};
  std::string source = {};
  std::string version = {};

  // Whether it is clearly not what a `module` block now asks for.
  bool is_outdated(const std::string& wanted_source, const std::string& wanted_version) const;
};

struct RootModule {
  std::filesystem::path folder = {};
  std::filesystem::path repository = {};  // real path; functions read only files below it
  Inputs inputs = {};
  ByName<InstalledModule> installed = {};  // by the names of the calls that lead to it: a.b
  Module* module = nullptr;
  bool is_terragrunt = false;
  const ModuleSource* generated =
      nullptr;  // the local module of a unit, with its `generate` blocks
};

// The checkout that contains the root; without one, the folder that all named folders share.
std::filesystem::path repository_of(const std::filesystem::path& root,
                                    const std::vector<std::filesystem::path>& named);

// Why a value is unknown.
struct Cause {
  enum class Kind { variable, module, account, failure, apply };
  Kind kind = Kind::failure;
  const RootModule* root = nullptr;
  std::string subject = {};  // a name or an address; of a failure, its place and message
};

// A call of a module that is not on disk.
struct UnreadModule {
  const RootModule* root = nullptr;
  std::string source = {};  // may contain a password
  hcl::Position where = {};
};

// A value that is computed at most once.
struct Cell {
  std::optional<hcl::Value> value = {};
  bool is_running = false;
};

// Thread rule: one thread.
class Evaluation {
 public:
  // `top` is the folder that the user named, if any.
  Evaluation(std::vector<std::filesystem::path> folders, const Variables& variables,
             const std::filesystem::path& top = {});
  Evaluation(const Evaluation&) = delete;
  Evaluation& operator=(const Evaluation&) = delete;
  ~Evaluation();

  // All resources, in a fixed order. Roots whose state is read join the others.
  std::vector<Instance*> expand();

  // The outputs of the root with this state, if it is in the repository.
  std::optional<hcl::Value> outputs_of(const StateSettings& state, const RootModule& reader);

  // The outputs of the root in this folder, which joins the others.
  hcl::Value outputs_at(const std::filesystem::path& folder);

  // An unknown value with this cause.
  hcl::Value unknown(const Cause& cause, hcl::Value::Certainty certainty);
  // The result of `compute`, or an unknown value if it fails.
  hcl::Value guarded(const RootModule& root, const std::function<hcl::Value()>& compute);
  hcl::Value failed(const RootModule& root, const std::string& message);
  // The same, but only once. Refuses a value that needs itself.
  hcl::Value once(Cell& cell, const RootModule& root, const hcl::Position& where,
                  const std::function<hcl::Value()>& compute);

  // Refuses to go beyond the limits.
  void count_instances(std::size_t more, bool are_modules);

  // Keeps an object until the evaluation ends.
  template <class T, class... Arguments>
  T& make(Arguments&&... arguments) {
    auto object = std::make_shared<T>(std::forward<Arguments>(arguments)...);
    objects_.push_back(object);
    return *object;
  }

  SourceCache sources = {};
  hcl::Evaluator evaluator = {};
  std::deque<RootModule> roots = {};
  std::vector<Cause> causes = {};
  // All module calls, and whether the user's files lack their source.
  std::vector<std::pair<const Caller*, bool>> calls = {};
  std::map<std::string, UnreadModule> unread = {};         // by root and address
  std::map<std::string, UnreadModule> unread_inputs = {};  // of summaries, by module.a.INPUT
  std::set<std::string> summarized = {};                   // addresses in the registry
  std::set<std::string> taken_as_local = {};               // folders that stand for Git sources
  std::set<std::string> refused_reads = {};                // the places of file() and the like
  std::set<std::string> partly_read = {};      // the places of unknown inputs of Terragrunt
  std::set<std::string> files = {};            // the user's own
  std::set<std::string> secrets = {};          // values of variables
  std::set<std::string> assumed_regions = {};  // whose list of zones was assumed
  std::map<std::filesystem::path, Dialect> dialects = {};      // by the folder of the root
  std::map<std::filesystem::path, ListReading> readings = {};  // likewise; `nested` if absent
  std::set<std::string> chosen_stages = {};  // NAME=production, for variables of the environment
  std::map<std::filesystem::path, std::string> production_names = {};  // by repository; may be ""
  std::size_t resources = 0;

 private:
  RootModule& root_at(const std::filesystem::path& folder);

  std::vector<std::filesystem::path> folders_;
  std::vector<std::filesystem::path> named_;  // the same, with `top`
  const Variables& variables_;
  std::map<std::string, std::size_t> cause_numbers_ = {};
  std::optional<std::vector<StateOwner>> state_owners_ = {};
  std::vector<std::shared_ptr<void>> objects_ = {};
  std::size_t instances_ = 0;
  std::size_t modules_ = 0;
};

}  // namespace chokepoint::import::terraform
