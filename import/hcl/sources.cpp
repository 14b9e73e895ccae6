#include "import/hcl/sources.h"

#include <algorithm>
#include <cctype>
#include <memory>
#include <utility>

namespace chokepoint::import::hcl {
namespace {

using SharedSource = std::shared_ptr<const Source>;

constexpr std::size_t kLongestSettingName = 64;
constexpr std::size_t kLongestQuotedNumber = 5;  // a longer one may be an account or a password

// Any other key may be private, such as a mail address.
bool is_setting_name(const std::string& text) {
  return !text.empty() && text.size() <= kLongestSettingName &&
         std::ranges::all_of(text, [](unsigned char c) {
           return std::isalnum(c) != 0 || c == '_' || c == '-' || c == '.';
         });
}

// A number, true or false, with or without quotes; otherwise empty.
std::string quotable_value(const Value& value) {
  if (!value.is_primitive()) return {};
  if (value.kind() != Value::Kind::string) return value.as_text();
  const std::string& text = value.text();
  const bool is_number =
      text.size() <= kLongestQuotedNumber && text.find_first_not_of("0123456789") == text.npos;
  return is_number || text == "true" || text == "false" ? text : "";
}

class SourceMarker {
 public:
  SourceMarker(std::string variable, bool is_json)
      : variable_(std::move(variable)), is_json_(is_json) {}

  void mark_block(Block& block) const {
    const bool is_pair = block.find("value") != nullptr;
    for (Argument& one : block.arguments) mark_setting(one.name, one.where, one.value, is_pair);
    for (Block& inner : block.blocks) mark_block(inner);
  }

 private:
  // In a pair such as {name = "DB_HOST", value = …}, the setting is DB_HOST.
  void mark_setting(const std::string& name, const Position& where, Expression& value,
                    bool is_pair) const {
    const bool is_named = is_pair && name == "name" && value.where.line == where.line &&
                          is_setting_name(value.value.text());
    const auto source = std::make_shared<const Source>(Source{
        .where = where, .name = is_named ? value.value.text() : name, .variable = variable_});
    mark(value, source, true);
  }

  void mark(Expression& expression, const SharedSource& setting, bool is_whole) const {
    expression.source = setting;
    if (expression.kind == Expression::Kind::object) return mark_object(expression, setting);
    for (Expression& operand : expression.operands) {
      const bool is_key = expression.kind == Expression::Kind::index &&
                          &operand != expression.operands.data() && operand.operands.empty();
      if (!is_key) mark(operand, setting, false);
    }
    // The expressions within the strings of JSON have no exact position.
    const bool is_exact = is_whole ? !is_json_ || !expression.is_template : !is_json_;
    if (!is_exact || expression.where.line != setting->where.line) return;
    if (std::string value = quotable_value(expression.value); !value.empty()) {
      Source literal = *setting;
      literal.value = std::move(value);
      literal.slot = expression.where;
      expression.source = std::make_shared<const Source>(std::move(literal));
    }
  }

  void mark_object(Expression& object, const SharedSource& setting) const {
    std::vector<Expression>& operands = object.operands;
    bool is_pair = false;
    for (std::size_t i = 0; i < operands.size(); i += 2)
      is_pair |= operands[i].value.text().starts_with("value");
    for (std::size_t i = 0; i < operands.size(); i += 2) {
      const std::string& key = operands[i].value.text();
      if (is_setting_name(key)) {
        mark_setting(key, operands[i].where, operands[i + 1], is_pair);
      } else {
        mark(operands[i + 1], setting, false);
      }
    }
  }

  std::string variable_;
  bool is_json_;
};

}  // namespace

std::vector<const Source*> parts_of(const Source* source) {
  if (source == nullptr) return {};
  return source->parts.empty() ? std::vector{source} : source->parts;
}

void attach_sources(Block& file) {
  const bool is_json = file.where.file->ends_with(".json");
  std::vector<Block> blocks = std::exchange(file.blocks, {});
  SourceMarker({}, is_json).mark_block(file);
  for (Block& block : blocks) {
    const bool is_variable = block.type == "variable" && !block.labels.empty();
    SourceMarker(is_variable ? block.labels.front() : "", is_json).mark_block(block);
  }
  file.blocks = std::move(blocks);
}

const Source* Sources::both(const Source* first, const Source* second) {
  if (first == nullptr || first == second) return second;
  if (second == nullptr) return first;
  std::vector<const Source*> parts = parts_of(first);
  for (const Source* part : parts_of(second)) {
    if (!std::ranges::contains(parts, part)) parts.push_back(part);
  }
  // An omitted setting without a known default says least.
  std::ranges::stable_partition(
      parts, [](const Source* part) { return !part->is_default || !part->value.empty(); });
  parts.resize(std::min(parts.size(), kMostSources));
  const auto [entry, is_new] = joined_.try_emplace(parts);
  if (is_new) entry->second.parts = std::move(parts);
  return &entry->second;
}

}  // namespace chokepoint::import::hcl
