// Lists files of values that no unit uses.
#include <algorithm>
#include <filesystem>
#include <utility>

#include "import/changes/listing.h"
#include "import/terraform/source.h"

namespace chokepoint::import::changes {
namespace {

using Kind = hcl::Expression::Kind;

// Variable files have only constants.
Json constant_of(const hcl::Expression& expression, const Json::json_pointer& place,
                 Declaration& owner) {
  owner.lines.try_emplace(place.to_string(), expression.where.line);
  const std::vector<hcl::Expression>& parts = expression.operands;
  if (expression.kind == Kind::literal)
    return expression.value.is_primitive() ? Json(expression.value.as_text()) : Json();
  Json all = expression.kind == Kind::object ? Json::object() : Json::array();
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (all.is_array()) {
      all.push_back(constant_of(parts[i], place / i, owner));
    } else if (const hcl::Expression& key = parts[i++]; i < parts.size()) {
      const std::string name = key.value.is_primitive() ? key.value.as_text() : key.name;
      all[name] = constant_of(parts[i], place / name, owner);
    }
  }
  return all;
}

Declaration declaration_of(const ValuesFile& file) {
  return {.key = "values " + file.name,
          .type = kValuesType,
          .label = file.name,
          .origin = {file.path, 1, file.name, kValuesType}};
}

}  // namespace

void list_values(const ValuesFile& file, const Json& values, Revision& revision) {
  if (values.is_null()) {
    list_unread(file.name, {file.path}, "no reviewed unit uses it", revision);
    revision.declarations.back().type = kValuesType;
  } else {
    revision.declarations.emplace_back(declaration_of(file)).value = values;
  }
}

void list_variable_file(const ValuesFile& file, Revision& revision) {
  terraform::SourceCache sources;
  const Result<const hcl::Block*> parsed = sources.variable_file(file.path);
  if (!parsed) return list_values(file, {}, revision);
  Declaration one = declaration_of(file);
  for (const hcl::Argument& argument : (*parsed)->arguments)
    one.value[argument.name] =
        constant_of(argument.value, Json::json_pointer() / argument.name, one);
  revision.declarations.push_back(std::move(one));
}

void drop_read_values(Revision& revision) {
  std::set<std::filesystem::path> read;
  for (const std::filesystem::path file : revision.files) read.insert(file.lexically_normal());
  std::erase_if(revision.declarations, [&](const Declaration& one) {
    return one.type == kValuesType &&
           read.contains(std::filesystem::path(one.origin.file).lexically_normal());
  });
}

}  // namespace chokepoint::import::changes
