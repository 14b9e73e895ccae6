#include "import/terraform/inputs.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <optional>
#include <system_error>
#include <utility>

#include "import/cloud/pattern.h"
#include "import/hcl/limits.h"
#include "import/hcl/types.h"
#include "import/terraform/roots.h"
#include "import/terraform/terragrunt.h"

namespace chokepoint::import::terraform {
namespace {

namespace fs = std::filesystem;

constexpr int kDeepestVariableFolder = 2;
constexpr std::string_view kDecidingVariables =
    "*zone|*zones|*az|*azs|*subnet*|*count*|*size|*capacity|*replica*|*sku*|*tier|*availab*|env*";

bool is_default_file(const fs::path& file) {
  return file.filename() == "terraform.tfvars" || file.filename() == "terraform.tfvars.json";
}

void add_variable_files(const fs::path& folder, int depth, std::vector<fs::path>& found) {
  const std::vector<fs::path> files = files_in(folder);
  if (depth > 0 && std::ranges::any_of(files, is_source_file)) return;
  for (const fs::path& file : files) {
    if (is_variable_file(file) && (depth > 0 || !is_automatic_file(file))) found.push_back(file);
  }
  if (depth == kDeepestVariableFolder) return;
  for (const fs::path& entry : entries_of(folder)) {
    if (!entry.filename().string().starts_with('.') && is_inside(entry) && is_folder(entry))
      add_variable_files(entry, depth + 1, found);
  }
}

std::optional<fs::path> located_file(const fs::path& name, const fs::path& root) {
  for (const fs::path& path : {name, root / name}) {
    if (std::error_code ignored; fs::exists(path, ignored)) return tidy_path(path);
  }
  return std::nullopt;
}

class InputReader {
 public:
  InputReader(const ModuleSource& module, SourceCache& sources, hcl::Evaluator& evaluator)
      : module_(module), sources_(sources), evaluator_(evaluator) {}

  Status add_file(const fs::path& path) {
    const Result<const hcl::Block*> file = sources_.variable_file(path);
    if (!file) return file.error();
    inputs.files.push_back(path.string());
    for (const hcl::Argument& argument : (*file)->arguments) {
      if (is_declared(argument.name)) given_[argument.name] = &argument.value;
    }
    return Ok{};
  }

  // As in Terraform, the value is a plain string unless the variable is declared as a collection.
  Status add_assignment(const std::string& text, std::size_t index) {
    const std::size_t equals = text.find('=');
    if (equals == 0 || equals == std::string::npos) {
      return Error{.message = "--var needs a name and a value", .hint = "write --var NAME=VALUE"};
    }
    const std::string name = text.substr(0, equals);
    const std::string value = text.substr(equals + 1);
    const auto variable = module_.variables.find(name);
    if (!is_declared(name) && name != kWorkspaceVariable) return Ok{};
    inputs.used.insert(index);
    const hcl::Expression* type =
        variable == module_.variables.end() ? nullptr : variable->second.find("type");
    const std::string type_name = type == nullptr ? "string" : type->name + type->value.text();
    const bool is_plain = type_name == "string" || type_name == "number" || type_name == "bool";
    // An empty literal gives the value its place in errors.
    const Result<const hcl::Expression*> parsed =
        sources_.expression(is_plain ? "null" : value, "--var " + name, false);
    if (!parsed) {
      Error error = parsed.error();
      error.hint = R"(write the value as in a .tfvars file, such as --var 'zones=["a","b"]')";
      return error;
    }
    given_[name] = *parsed;
    if (is_plain) plain_[*parsed] = hcl::Value::of_text(value);
    return Ok{};
  }

  Status evaluate() {
    for (const auto& [name, expression] : given_) {
      try {
        hcl::Value value =
            plain_.contains(expression) ? plain_[expression] : evaluator_.evaluate(*expression, {});
        inputs.values[name] = hcl::converted(value, declared_type(name));
      } catch (const hcl::Failure& failure) {
        return Error{.message = fmt::format("var.{} has a wrong value: {}", name, failure.what()),
                     .where = expression->where.span(),
                     .hint = "give it a constant of its declared type"};
      }
    }
    return Ok{};
  }

  // Examples are often incomplete or invalid, so errors only leave their variables unknown.
  void add_example(const fs::path& path) {
    const Result<const hcl::Block*> file = sources_.variable_file(path);
    if (!file || !inputs.from_example.empty()) return;
    inputs.example_file = path.string();
    for (const auto& [name, where, expression] : (*file)->arguments) {
      const auto variable = module_.variables.find(name);
      if (variable == module_.variables.end() || variable->second.find("default") != nullptr ||
          inputs.values.contains(name)) {
        continue;
      }
      const hcl::Value value = example_value(name, expression);
      if (value.is_null()) continue;
      inputs.values[name] = value;
      inputs.from_example.push_back(name);
      inputs.may_example_decide |=
          value.kind() != hcl::Value::Kind::string ||
          cloud::matches(kDecidingVariables, boost::to_lower_copy(std::string(name)));
    }
  }

  bool sets_variables(const fs::path& path) {
    const Result<const hcl::Block*> file = sources_.variable_file(path);
    return file && std::ranges::any_of((*file)->arguments, [&](const hcl::Argument& argument) {
             return module_.variables.contains(argument.name);
           });
  }

  Inputs inputs = {};

 private:
  bool is_declared(const std::string& name) const {
    return module_.form == ModuleSource::Form::summary || module_.variables.contains(name);
  }

  // Null for a placeholder.
  hcl::Value example_value(const std::string& name, const hcl::Expression& expression) {
    try {
      const hcl::Value value = evaluator_.evaluate(expression, {});
      const bool is_placeholder =
          value.kind() == hcl::Value::Kind::string &&
          (value.text().empty() || cloud::matches("<*|*xxx*|*your*|*change*me*|*replace*",
                                                  boost::to_lower_copy(std::string(value.text()))));
      return is_placeholder || value.is_null() ? hcl::Value()
                                               : hcl::converted(value, declared_type(name));
    } catch (const hcl::Failure&) {
      return {};
    }
  }

  hcl::Type declared_type(const std::string& name) {
    const auto variable = module_.variables.find(name);
    const hcl::Expression* type =
        variable == module_.variables.end() ? nullptr : variable->second.find("type");
    return type == nullptr ? hcl::Type() : hcl::type_of(*type, evaluator_);
  }

  const ModuleSource& module_;
  SourceCache& sources_;
  hcl::Evaluator& evaluator_;
  ByName<const hcl::Expression*> given_ = {};
  std::map<const hcl::Expression*, hcl::Value> plain_ = {};
};

}  // namespace

bool is_example_file(const fs::path& file) {
  const std::string name = boost::to_lower_copy(file.filename().string());
  return cloud::matches("*tfvars*", name) &&
         cloud::matches("*example*|*sample*|*template*|*.dist|*.tpl|*.tmpl", name);
}

bool is_automatic_file(const fs::path& file) {
  return is_default_file(file) || file.string().ends_with(".auto.tfvars") ||
         file.string().ends_with(".auto.tfvars.json");
}

std::vector<fs::path> optional_variable_files(const fs::path& folder) {
  std::vector<fs::path> found;
  add_variable_files(folder, 0, found);
  std::ranges::sort(found);
  return found;
}

Result<Inputs> read_inputs(const fs::path& folder, const ModuleSource& module,
                           const Variables& arguments, SourceCache& sources,
                           hcl::Evaluator& evaluator, const std::vector<fs::path>& more_files) {
  InputReader reader(module, sources, evaluator);
  std::vector<fs::path> files = files_in(folder);
  std::ranges::stable_partition(files, is_default_file);
  for (const fs::path& file : files) {
    if (!is_automatic_file(file)) continue;
    if (Status added = reader.add_file(file); !added) return added.error();
  }
  for (const fs::path& file : more_files) {
    if (Status added = reader.add_file(file); !added) return added.error();
  }
  bool has_named_file = !more_files.empty();
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    Status added = Ok{};
    std::error_code ignored;
    if (!arguments[i].root.empty() && !fs::equivalent(arguments[i].root, folder, ignored)) continue;
    if (!arguments[i].is_file) {
      added = reader.add_assignment(arguments[i].text, i);
    } else if (const std::optional<fs::path> file = located_file(arguments[i].text, folder)) {
      reader.inputs.used.insert(i);
      has_named_file = true;
      added = reader.add_file(*file);
    }
    if (!added) return added.error();
  }
  if (Status evaluated = reader.evaluate(); !evaluated) return evaluated.error();
  if (const Result<std::string> selected = read_source_text(folder / ".terraform/environment")) {
    const std::string name = selected->substr(0, selected->find_first_of("\r\n"));
    reader.inputs.values.try_emplace(kWorkspaceVariable, hcl::Value::of_text(name));
  }
  if (has_named_file) return std::move(reader.inputs);
  for (const fs::path& file : optional_variable_files(folder)) {
    if (reader.sets_variables(file) && !is_example_file(file))
      reader.inputs.other_files.push_back(file.string());
  }
  std::error_code ignored;
  if (!reader.inputs.other_files.empty() || fs::exists(folder / kTerragruntFile, ignored))
    return std::move(reader.inputs);
  std::ranges::stable_partition(files, [](const fs::path& file) {
    return cloud::matches("*prod*", file.filename().string());
  });
  for (const fs::path& file : files) {
    if (is_example_file(file)) reader.add_example(file);
  }
  return std::move(reader.inputs);
}

}  // namespace chokepoint::import::terraform
