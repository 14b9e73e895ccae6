#include "import/terraform/evaluation.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <system_error>
#include <utility>

#include "import/files/records.h"
#include "import/hcl/limits.h"
#include "import/hcl/unknown.h"
#include "import/terraform/module.h"
#include "import/terraform/roots.h"
#include "import/terraform/summaries.h"
#include "import/terraform/terragrunt.h"

namespace chokepoint::import::terraform {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kStepsPerFailure = 50;

ByName<InstalledModule> installed_modules(const fs::path& root) {
  ByName<InstalledModule> all;
  const Result<std::string> manifest = read_source_text(root / ".terraform/modules/modules.json");
  const Json document = Json::parse(manifest ? *manifest : "", nullptr, false);
  for (const Json& module : at(document, "Modules")) {
    std::string folder = text(at(module, "Dir"));
    std::ranges::replace(folder, '\\', '/');
    if (folder.empty()) continue;
    all[text(at(module, "Key"))] = {tidy_path(root / folder), text(at(module, "Source")),
                                    text(at(module, "Version"))};
  }
  return all;
}

}  // namespace

fs::path repository_of(const fs::path& root, const std::vector<fs::path>& named) {
  fs::path shared = real_path(root);
  if (fs::path checkout = checkout_of(shared); !checkout.empty()) return checkout;
  for (const fs::path& other : named) {
    while (!is_below(real_path(other), shared)) shared = shared.parent_path();
  }
  return shared.has_relative_path() ? shared : real_path(root);
}

// Terraform rewrites sources, so only registry addresses, Git references and exact versions
// compare.
bool InstalledModule::is_outdated(const std::string& wanted_source,
                                  const std::string& wanted_version) const {
  static const RE2 kRegistry(R"([\w-]+/[\w-]+/\w+(//[\w/-]*\w)?)");
  static const RE2 kReference(R"([?&]ref=([\w.-]+)(?:&|$))");
  static const RE2 kExact(R"(=?\s*v?(\d+\.\d+\.\d+))");
  std::string wanted;
  std::string found;
  if (RE2::FullMatch(wanted_version, kExact, &wanted) && RE2::FullMatch(version, kExact, &found) &&
      wanted != found) {
    return true;
  }
  if (source.empty()) return false;
  if (RE2::FullMatch(wanted_source, kRegistry)) {
    return !boost::to_lower_copy(std::string(source))
                .ends_with(boost::to_lower_copy(std::string(wanted_source)));
  }
  return RE2::PartialMatch(wanted_source, kReference, &wanted) &&
         RE2::PartialMatch(source, kReference, &found) && wanted != found;
}

Evaluation::Evaluation(std::vector<fs::path> folders, const Variables& variables,
                       const fs::path& top)
    : folders_(std::move(folders)), named_(folders_), variables_(variables) {
  if (!top.empty()) named_.push_back(top);
}

Evaluation::~Evaluation() = default;

RootModule& Evaluation::root_at(const fs::path& folder) {
  for (RootModule& root : roots) {
    if (real_path(root.folder) == real_path(folder)) return root;
  }
  if (is_file(folder / kTerragruntFile)) {
    auto& generated = make<ModuleSource>(ModuleSource{.form = ModuleSource::Form::terragrunt});
    RootModule& unit = roots.emplace_back(RootModule{.folder = tidy_path(folder),
                                                     .repository = repository_of(folder, named_),
                                                     .is_terragrunt = true});
    unit.module = &make<Module>(*this, unit, generated, unit.folder, Caller());
    read_terragrunt(*this, variables_, unit, generated);
    files.insert(unit.inputs.files.begin(), unit.inputs.files.end());
    return unit;
  }
  const ModuleSource& source = *or_stop(sources.module(folder));
  if (source.files.empty()) {
    throw Stop{{.message = "the folder has no Terraform files",
                .where = chokepoint::Span{.file = folder.string()},
                .hint = "name the folder in which you run terraform, and add --var-file FILE"}};
  }
  RootModule& root = roots.emplace_back(
      RootModule{.folder = tidy_path(folder),
                 .repository = repository_of(folder, named_),
                 .inputs = or_stop(read_inputs(folder, source, variables_, sources, evaluator)),
                 .installed = installed_modules(folder)});
  files.insert(root.inputs.files.begin(), root.inputs.files.end());
  root.module = &make<Module>(*this, root, source, root.folder, Caller());
  return root;
}

std::vector<Instance*> Evaluation::expand() {
  for (const fs::path& folder : folders_) root_at(folder);
  std::vector<Instance*> all;
  // `roots` grows on the way.
  for (std::size_t done = 0; done < roots.size();) roots[done++].module->expand(all);
  return all;
}

std::optional<hcl::Value> Evaluation::outputs_of(const StateSettings& state,
                                                 const RootModule& reader) {
  if (!state_owners_) {
    state_owners_.emplace();
    // The other roots get paths in the style of the reader's.
    const fs::path top =
        tidy_path(reader.folder / reader.repository.lexically_relative(real_path(reader.folder)));
    for (const Root& root : find_roots(top)) {
      const Result<const ModuleSource*> source = sources.module(root.folder);
      if (source) state_owners_->push_back({root.folder, constant_settings((*source)->backend)});
    }
  }
  const std::optional<fs::path> folder = owner_of(state, reader.folder, *state_owners_);
  if (!folder) return std::nullopt;
  return outputs_at(*folder);
}

hcl::Value Evaluation::outputs_at(const fs::path& folder) {
  return root_at(folder).module->outputs();
}

hcl::Value Evaluation::unknown(const Cause& cause, hcl::Value::Certainty certainty) {
  const std::string key = cause.root->folder.string() + '\0' + cause.subject;
  const auto [entry, is_new] = cause_numbers_.try_emplace(key, causes.size());
  if (is_new) causes.push_back(cause);
  return hcl::Value::of_unknown(hcl::Mark{hcl::Mark::Kind::cause, entry->second}.text(), certainty);
}

hcl::Value Evaluation::failed(const RootModule& root, const std::string& message) {
  evaluator.spend(kStepsPerFailure);
  const chokepoint::Span where = evaluator.position().span();
  if (where.file == kSummaryFile) {
    return unknown({Cause::Kind::module, &root, "a module of the registry"},
                   hcl::Value::Certainty::nothing);
  }
  return unknown({Cause::Kind::failure, &root,
                  fmt::format("{} line {} ({})", where.file, where.line, message)},
                 hcl::Value::Certainty::nothing);
}

hcl::Value Evaluation::guarded(const RootModule& root, const std::function<hcl::Value()>& compute) {
  try {
    return compute();
  } catch (const hcl::Failure& failure) {
    return failed(root, failure.what());
  }
}

hcl::Value Evaluation::once(Cell& cell, const RootModule& root, const hcl::Position& where,
                            const std::function<hcl::Value()>& compute) {
  if (cell.value) return *cell.value;
  evaluator.move_to(where);
  if (cell.is_running) {
    throw Stop{{.message = "this value depends on itself",
                .where = where.span(),
                .hint = "break the cycle; `terraform validate` lists its members"}};
  }
  cell.is_running = true;
  try {
    hcl::Value value = guarded(root, compute);
    cell.value = value;
    return value;
  } catch (const Stop&) {
    cell.is_running = false;  // a lookup may have asked too early
    throw;
  }
}

void Evaluation::count_instances(std::size_t more, bool are_modules) {
  instances_ += std::min(more, kMostInstances + 1);
  if (are_modules) modules_ += std::min(more, kMostInstances + 1);
  if (modules_ > kMostModuleInstances) {
    throw hcl::Refusal(
        fmt::format("with this block, there are more than {} modules", kMostModuleInstances));
  }
  if (instances_ > kMostInstances) {
    throw hcl::Refusal(
        fmt::format("with this block, there are more than {} resources", kMostInstances));
  }
}

}  // namespace chokepoint::import::terraform
