#include "import/terraform/terragrunt_file.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <system_error>
#include <utility>

#include "import/cloud/pattern.h"
#include "import/files/folder.h"
#include "import/hcl/limits.h"
#include "import/terraform/module.h"
#include "import/terraform/roots.h"
#include "import/terraform/terragrunt.h"

namespace chokepoint::import::terraform {
namespace {

namespace fs = std::filesystem;
using hcl::Value;

constexpr int kDeepestConfiguration = 20;  // files that read each other
constexpr std::size_t kStepsPerConfiguration = 200;

Value path_value(const fs::path& path) { return Value::of_text(tidy_path(path).string()); }

// The name for production with which the source compares its environment, or "".
std::string production_name_in(const fs::path& repository) {
  static const RE2 kComparison(R"re((?:env|environment|stage) *[=!]= *"(prod|production)")re");
  for (const fs::path& file : list_folder(repository).files) {
    if (!is_source_file(file) && file.extension() != ".hcl") continue;
    const Result<std::string> source = read_source_text(file);
    if (std::string name; source && RE2::PartialMatch(*source, kComparison, &name)) return name;
  }
  return {};
}

// Maps are merged and lists are joined, at all depths.
Value deep_merged(const Value& base, const Value& change) {
  if (base.has_items() && change.has_items()) {
    Value::Items items = base.items();
    items.insert(items.end(), change.items().begin(), change.items().end());
    return Value::of_items(std::move(items));
  }
  if (!base.has_members() || !change.has_members()) return change;
  Value::Members members = base.members();
  for (const auto& [key, value] : change.members()) members[key] = deep_merged(members[key], value);
  return Value::of_members(std::move(members));
}

}  // namespace

// `local` or `dependency`.
class TerragruntFile::Part final : public hcl::LazyObject {
 public:
  Part(TerragruntFile& owner, bool is_locals) : owner_(owner), is_locals_(is_locals) {}

  std::optional<Value> member(std::string_view name) override {
    if (!is_locals_) return owner_.dependency(name);
    for (const hcl::Block* block : owner_.blocks("locals")) {
      if (block->find(name) != nullptr) return owner_.value_of(*block, name);
    }
    return std::nullopt;
  }

  std::vector<std::string> names() override {
    std::vector<std::string> all;
    for (const hcl::Block* block : owner_.blocks(is_locals_ ? "locals" : "")) {
      for (const hcl::Argument& argument : block->arguments) all.push_back(argument.name);
    }
    return all;
  }

 private:
  TerragruntFile& owner_;
  bool is_locals_;
};

TerragruntFile::TerragruntFile(Context context, fs::path file)
    : file_(std::move(file)), context_(std::move(context)), evaluation_(context_.evaluation) {
  evaluation_.evaluator.spend(kStepsPerConfiguration);
  const fs::path shown =
      tidy_path(context_.root.folder / file_.lexically_relative(real_path(context_.root.folder)));
  syntax_ = or_stop(evaluation_.sources.file(shown));
  evaluation_.files.insert(shown.string());
}

std::vector<TerragruntFile*> TerragruntFile::layers() {
  std::vector<TerragruntFile*> all;
  for (const Include& one : includes()) {
    if (one.strategy != "no_merge") all.push_back(one.file);
  }
  all.push_back(this);
  return all;
}

std::vector<const hcl::Block*> TerragruntFile::blocks(std::string_view type) const {
  std::vector<const hcl::Block*> all;
  for (const hcl::Block& block : syntax_->blocks) {
    if (block.type == type) all.push_back(&block);
  }
  return all;
}

Value TerragruntFile::value_of(const hcl::Block& block, std::string_view name) {
  const hcl::Expression* expression = block.find(name);
  return expression == nullptr ? Value() : evaluated(*expression);
}

Value TerragruntFile::inputs() {
  Value::Members all;
  const bool is_deep = std::ranges::contains(includes(), "deep", &Include::strategy);
  for (TerragruntFile* layer : layers()) {
    const hcl::Expression* written = layer->syntax_->find("inputs");
    Value own = written == nullptr ? Value::of_members({}) : layer->each_alone(*written);
    if (!own.has_members()) return own;
    for (const auto& [key, value] : own.members())
      all[key] = is_deep ? deep_merged(all[key], value) : value;
  }
  return Value::of_members(std::move(all));
}

bool TerragruntFile::is_skipped() {
  const auto is_true = [](const Value& one) {
    return one.kind() == Value::Kind::boolean && one.as_bool();
  };
  return is_true(value_of(*syntax_, "skip")) ||
         std::ranges::any_of(blocks("exclude"), [&](const hcl::Block* block) {
           const Value actions = value_of(*block, "actions");
           const auto is_apply = [](const Value& one) {
             return cloud::matches("all|all_except_output|apply", one.text());
           };
           return is_true(value_of(*block, "if")) && actions.has_items() &&
                  std::ranges::any_of(actions.items(), is_apply);
         });
}

std::optional<Value> TerragruntFile::global(const std::string& name) {
  if (name == "local") return member("locals");
  if (name == "dependency") return member(name);
  if (name != "include") return std::nullopt;
  Value::Members all;
  for (const Include& one : includes()) {
    if (one.name.empty()) return Value::of_lazy(*one.file);
    all[one.name] = Value::of_lazy(*one.file);
  }
  return Value::of_members(std::move(all));
}

std::optional<Value> TerragruntFile::member(std::string_view name) {
  if (name == "inputs") {
    return evaluation_.once(inputs_, context_.root, where(), [&] { return inputs(); });
  }
  if (name != "locals" && name != "dependency") return std::nullopt;
  Value& part = name == "locals" ? locals_ : dependencies_;
  if (part.is_null()) part = Value::of_lazy(evaluation_.make<Part>(*this, name == "locals"));
  return part;
}

Value TerragruntFile::call(const std::string& function, const Value::Items& arguments) {
  const auto has_text = [&](std::size_t index) {
    return index < arguments.size() && arguments[index].kind() == Value::Kind::string;
  };
  if (function == "find_in_parent_folders" && (arguments.empty() || has_text(0))) {
    return find_above(arguments);
  }
  if (function == "read_terragrunt_config" && has_text(0)) return read_other(arguments);
  if (function == "read_tfvars_file" && has_text(0)) return read_values(arguments[0].text());
  if (function == "get_env" && has_text(0)) {
    const Value stage = stage_for(arguments[0].text(), has_text(1) ? arguments[1].text() : "");
    if (!stage.is_null() || arguments.size() == 2) return stage.is_null() ? arguments[1] : stage;
  }
  if (const std::optional<fs::path> path = path_function(function, arguments)) {
    return path_value(*path);
  }
  Value::Items anchored = arguments;
  if (has_text(0) && (function.starts_with("file") || function == "templatefile"))
    anchored[0] = path_value(file_.parent_path() / arguments[0].text());
  return context_.root.module->call(function, anchored);
}

hcl::Position TerragruntFile::where() const {
  return syntax_->blocks.empty() ? syntax_->where : syntax_->blocks.front().where;
}

Value TerragruntFile::evaluated(const hcl::Expression& expression) {
  return evaluation_.once(cells_[&expression], context_.root, expression.where,
                          [&] { return evaluation_.evaluator.evaluate(expression, {this}); });
}

Value TerragruntFile::each_alone(const hcl::Expression& expression) {
  const auto& operands = expression.operands;
  return evaluation_.guarded(context_.root, [&] {
    if (expression.kind == hcl::Expression::Kind::object) {
      Value::Members members;
      for (std::size_t i = 0; i < operands.size(); i += 2)
        members[evaluated(operands[i]).as_text()] =
            evaluated(operands[i + 1]).used_at(operands[i + 1].source.get());
      return Value::of_members(std::move(members));
    }
    const bool is_merge = expression.kind == hcl::Expression::Kind::call &&
                          expression.name == "merge" && !expression.has_ellipsis;
    if (!is_merge) return evaluated(expression);
    Value::Items parts;
    for (const hcl::Expression& operand : operands) {
      parts.push_back(each_alone(operand));
      if (!parts.back().is_unknown()) continue;
      // It is usually a file with secrets.
      parts.pop_back();
      evaluation_.partly_read.insert(
          fmt::format("{} line {}", operand.where.span().file, operand.where.line));
    }
    return evaluation_.evaluator.call("merge", parts, {this});
  });
}

TerragruntFile& TerragruntFile::open(const fs::path& path, const fs::path& folder) {
  if (context_.depth >= kDeepestConfiguration) {
    throw hcl::Refusal("with this line, files of Terragrunt read each other in a circle");
  }
  Context inner{evaluation_, context_.root, folder, context_.reads_dependencies,
                context_.depth + 1};
  return evaluation_.make<TerragruntFile>(std::move(inner), path);
}

const std::vector<TerragruntFile::Include>& TerragruntFile::includes() {
  if (std::exchange(has_includes_, true)) return includes_;
  for (const hcl::Block* block : blocks("include")) {
    const Value written = value_of(*block, "path");
    const fs::path path = real_path(context_.folder / written.text());
    if (written.is_unknown() || !is_file(context_.folder / written.text())) {
      throw Stop{{.message = "the file of this include block is not in the repository",
                  .where = block->where.span(),
                  .hint = "run the command on the whole repository, and add --unit FOLDER"}};
    }
    TerragruntFile& included = open(path, context_.folder);
    included.includer_ = this;
    includes_.push_back({block->labels.empty() ? "" : block->labels.front(),
                         block->constant("merge_strategy"), &included});
  }
  return includes_;
}

std::optional<Value> TerragruntFile::dependency(std::string_view name) {
  std::vector<TerragruntFile*> files = (includer_ != nullptr ? includer_ : this)->layers();
  std::ranges::reverse(files);
  for (TerragruntFile* one : files) {
    for (const hcl::Block* block : one->blocks("dependency")) {
      if (block->labels.size() != 1 || block->labels.front() != name) continue;
      const Value written = one->value_of(*block, "config_path");
      if (written.is_null()) continue;
      fs::path folder = tidy_path(context_.root.folder / written.text());
      if (folder.filename() == kTerragruntFile) folder = folder.parent_path();
      if (written.is_unknown() || !context_.reads_dependencies ||
          !is_file(folder / kTerragruntFile)) {
        throw hcl::Failure("the dependency is no unit of this repository");
      }
      const fs::path& own = context_.root.folder;
      return Value::of_members(
          {{"outputs", evaluation_.outputs_at(tidy_path(
                           own / real_path(folder).lexically_relative(real_path(own))))}});
    }
  }
  return std::nullopt;
}

Value TerragruntFile::find_above(const Value::Items& arguments) const {
  const std::string name = arguments.empty() ? kTerragruntFile : arguments[0].text();
  for (fs::path folder = context_.folder; folder.has_relative_path();) {
    folder = folder.parent_path();
    if (!is_inside(folder)) break;
    if (std::error_code ignored; fs::exists(folder / name, ignored))
      return path_value(folder / name);
  }
  if (arguments.size() > 1) return arguments[1];
  throw hcl::Failure("no folder above has this file");
}

Value TerragruntFile::read_other(const Value::Items& arguments) {
  const fs::path path = real_path(context_.folder / arguments[0].text());
  if (is_file(context_.folder / arguments[0].text()))
    return Value::of_lazy(open(path, path.parent_path()));
  if (arguments.size() > 1) return arguments[1];
  throw hcl::Failure("the file is not in the repository");
}

Value TerragruntFile::read_values(const std::string& name) {
  const fs::path path = real_path(context_.folder / name);
  if (!is_file(context_.folder / name)) throw hcl::Failure("the file is not in the repository");
  const Result<const hcl::Block*> file = evaluation_.sources.variable_file(path);
  if (!file) throw hcl::Failure("the variable file is not valid");
  Value::Members values;
  for (const hcl::Argument& one : (*file)->arguments) values[one.name] = evaluated(one.value);
  return evaluation_.evaluator.call("jsonencode", {Value::of_members(std::move(values))}, {});
}

Value TerragruntFile::stage_for(const std::string& variable, const std::string& fallback) const {
  const std::string name = boost::to_lower_copy(std::string(variable));
  const bool is_certain = cloud::matches("env|environment|stage|t*_env|t*_environment", name);
  const bool has_other_stage = cloud::matches("*env|*environment|*stage", name) &&
                               cloud::matches("staging|stage|dev|development|local", fallback);
  if (!is_certain && !has_other_stage) return {};
  for (const fs::path& part : real_path(root().folder).lexically_relative(root().repository)) {
    if (cloud::matches("prod|production|staging|stage|dev|development", part.string()))
      return is_certain ? Value::of_text(part.string()) : Value();
  }
  if (!has_other_stage) return {};
  const auto [known, is_new] = evaluation_.production_names.try_emplace(root().repository);
  if (is_new) known->second = production_name_in(root().repository);
  if (known->second.empty()) return {};
  evaluation_.chosen_stages.insert(variable + "=" + known->second);
  return Value::of_text(known->second);
}

fs::path TerragruntFile::parent_folder(const Value::Items& arguments) {
  if (includer_ != nullptr) return file_.parent_path();
  for (const Include& one : includes()) {
    if (arguments.empty() || arguments[0].text() == one.name) return one.file->file_.parent_path();
  }
  return context_.folder;
}

std::optional<fs::path> TerragruntFile::path_function(const std::string& name,
                                                      const Value::Items& arguments) {
  const fs::path& folder = context_.folder;
  const fs::path& top = context_.root.repository;
  if (name == "get_terragrunt_dir") return folder;
  if (name == "get_original_terragrunt_dir") return real_path(context_.root.folder);
  if (name == "get_repo_root") return top;
  if (name == "get_path_to_repo_root") return top.lexically_relative(folder);
  if (name == "get_path_from_repo_root") return folder.lexically_relative(top);
  if (name == "get_parent_terragrunt_dir") return parent_folder(arguments);
  if (name == "path_relative_to_include")
    return folder.lexically_relative(parent_folder(arguments));
  if (name == "path_relative_from_include")
    return parent_folder(arguments).lexically_relative(folder);
  return std::nullopt;
}

}  // namespace chokepoint::import::terraform
