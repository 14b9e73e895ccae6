#include "import/cloud/intrinsics.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "base/boolean.h"
#include "base/split.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::cloud {
namespace {

constexpr std::string_view kStackName = "\x03stack\x03";
constexpr int kDeepestCall = 150;
// Bytes that all evaluations may produce: functions can double a text at each step.
constexpr std::size_t kMostEvaluatedBytes = 400'000'000;
constexpr std::size_t kBytesPerValue = 100;
constexpr std::size_t kLongestValue = 1'000'000;

std::string unknown(std::string_view name) { return fmt::format("{0}{1}{0}", kUnknownMark, name); }

// An unknown list of subnets or zones is assumed to have two.
Json unknown_list(const std::string& name) {
  return Json::array({unknown(name + "#0"), unknown(name + "#1")});
}

const Json& element(const Json& list, std::size_t index) {
  static const Json kNull;
  return list.is_array() && index < list.size() ? list[index] : kNull;
}

std::string numbered_zone(std::size_t index) {
  return fmt::format("{}{}", kUnknownRegion, static_cast<char>('a' + index % 26));
}

std::string joined(const std::string& separator, const Json& list) {
  if (!list.is_array()) return text(list);
  std::string all;
  for (const Json& one : list) {
    if (all.size() > kLongestValue) break;
    all += (&one == &list.front() ? "" : separator) + joined(",", one);
  }
  return all;
}

Json split_list(const std::string& separator, const std::string& all) {
  Json list = Json::array();
  for (const std::string_view one : split(all, separator == "," ? ", " : separator)) {
    list.push_back(one);
  }
  const bool is_opaque = list.size() == 1 && is_unknown(all) && references_in(all).empty();
  return is_opaque ? unknown_list(all) : list;
}

Json selected(const Json& position, const Json& list) {
  const double wanted = number(position);
  const std::size_t index = wanted > 0 && wanted < 1e6 ? static_cast<std::size_t>(wanted) : 0;
  if (!list.is_array()) return text(list) + unknown(std::to_string(index));
  if (index < list.size()) return list[index];
  const std::string first = text(element(list, 0));
  return first == numbered_zone(0) ? numbered_zone(index)
                                   : unknown(fmt::format("{}#{}", field_name(first), index));
}

// Without the region, any entry shows which of its zones a template uses.
Json found_in_map(const Json& mappings, const Json& keys) {
  const Json& map = at(mappings, text(element(keys, 0)));
  const std::string top = text(element(keys, 1));
  const std::string second = text(element(keys, 2));
  if (const Json& value = at(map, {top, second}); !value.is_null()) return value;
  if (top == kUnknownRegion && map.is_object() && !map.empty()) {
    const std::string region = map.contains("us-east-1") ? "us-east-1" : map.begin().key();
    const Json& example = at(map, {region, second});
    Json zones = Json::array();
    for (const Json& one : example) {
      if (text(one).starts_with(region)) zones.push_back(top + text(one).substr(region.size()));
    }
    if (!zones.empty()) return example.is_array() ? zones : zones.front();
  }
  const Json& fallback = at(element(keys, 3), "DefaultValue");
  return fallback.is_null() ? Json(unknown(joined(".", keys))) : fallback;
}

// Null when it is unknown. A parameter without a default is assumed not to be empty.
Json equals(const std::string& left, const std::string& right) {
  if (left == right || left.empty() || right.empty()) return left == right;
  const std::string both = left + " " + right;
  const bool is_region =
      both.find(kUnknownRegion) != both.npos && !matches("*us-gov-*|*cn-*", both);
  return is_region || is_unknown(both) ? Json() : Json(false);
}

}  // namespace

Ids references_in(std::string_view value) {
  Ids ids;
  for (auto mark = value.find(kReferenceMark); mark != value.npos;
       mark = value.find(kReferenceMark, mark + 1)) {
    Id id = 0;
    if (std::from_chars(value.begin() + mark + 1, value.end(), id).ec == std::errc()) {
      ids.push_back(id);
    }
  }
  return ids;
}

Evaluator::Evaluator(const std::deque<Stack>& stacks) : budget_(kMostEvaluatedBytes) {
  for (const Stack& stack : stacks) {
    for (const Json& output : stack.section("Outputs")) {
      const std::string name = text(evaluate(at(output, {"Export", "Name"}), stack));
      if (name.empty() || !holds(text(at(output, "Condition")), stack)) continue;
      exports_.push_back({name, &at(output, "Value"), &stack});
    }
  }
}

bool Evaluator::spend(std::size_t amount) {
  budget_ -= std::min(budget_, amount);
  return budget_ > 0;
}

Json Evaluator::evaluate(const Json& value, const Stack& stack) {
  if (depth_ > kDeepestCall) budget_ = 0;  // a cycle
  if (!spend(kBytesPerValue)) return unknown("limit");
  ++depth_;
  Json result;
  if (value.is_object() && value.size() == 1 && matches("Ref|Fn::*", value.begin().key())) {
    result = call(value.begin().key(), value.front(), stack);
    spend(result.size() * kBytesPerValue);
  } else if (value.is_object()) {
    for (const auto& [key, inner] : value.items()) result[key] = evaluate(inner, stack);
  } else if (value.is_array()) {
    result = Json::array();
    for (const Json& inner : value) {
      if (Json one = evaluate(inner, stack); !one.is_null()) result.push_back(std::move(one));
    }
  } else {
    result = value;
  }
  --depth_;
  if (result.is_string()) spend(result.get_ref<const std::string&>().size());
  return result;
}

Json Evaluator::call(const std::string& function, const Json& argument, const Stack& stack) {
  if (function == "Fn::If") {
    return evaluate(element(argument, holds(text(element(argument, 0)), stack) ? 1 : 2), stack);
  }
  if (matches("Fn::And|Fn::Or|Fn::Not", function)) return logic(function, argument, stack);
  Json value = evaluate(argument, stack);
  const Json& first = element(value, 0);
  const Json& second = element(value, 1);
  if (function == "Ref") return ref(text(value), stack);
  if (function == "Fn::GetAtt") return attribute(joined(".", value), stack);
  if (function == "Fn::Sub") return substitute(value, stack);
  if (function == "Fn::Join") return joined(text(first), second);
  if (function == "Fn::Split") return split_list(text(first), text(second));
  if (function == "Fn::Select") return selected(first, second);
  if (function == "Fn::Equals") return equals(joined(",", first), joined(",", second));
  if (function == "Fn::ImportValue") return import_value(text(value), stack);
  if (function == "Fn::GetAZs") return {numbered_zone(0), numbered_zone(1), numbered_zone(2)};
  if (function == "Fn::FindInMap") {
    return evaluate(found_in_map(stack.section("Mappings"), value), stack);
  }
  if (matches("Fn::Base64|Fn::ToJsonString", function)) return value;
  return unknown(function);
}

// Three-valued logic: null is unknown.
Json Evaluator::logic(const std::string& function, const Json& argument, const Stack& stack) {
  const bool is_or = function == "Fn::Or";
  Json result = !is_or;
  for (const Json& operand : argument) {
    const Json value = operand.contains("Condition") ? condition(text(operand["Condition"]), stack)
                                                     : evaluate(operand, stack);
    if (!value.is_boolean()) {
      result = nullptr;
    } else if (function == "Fn::Not") {
      return !value.get<bool>();
    } else if (value == is_or) {
      return is_or;
    }
  }
  return result;
}

Json Evaluator::condition(const std::string& name, const Stack& stack) {
  const auto [entry, is_new] = conditions_.try_emplace({&stack, name});
  if (is_new) entry->second = evaluate(at(stack.section("Conditions"), name), stack);
  return entry->second;
}

bool Evaluator::holds(const std::string& condition, const Stack& stack) {
  if (condition.empty()) return true;
  const std::string value = text(this->condition(condition, stack));
  if (!matches("true|false", value)) undecided_.insert(condition);
  return value != "false";
}

Json Evaluator::ref(const std::string& name, const Stack& stack) {
  if (name == "AWS::NoValue") return nullptr;
  if (name == "AWS::Region") return kUnknownRegion;
  if (name == "AWS::StackName") return kStackName;
  if (name == "AWS::Partition") return "aws";
  if (name == "AWS::URLSuffix") return "amazonaws.com";
  if (name == "AWS::AccountId") return "000000000000";
  const auto resource = stack.resources.find(name);
  if (resource == stack.resources.end()) return parameter(name, stack);
  return unknown(fmt::format("{}{}", kReferenceMark, resource->second));
}

Json Evaluator::parameter(const std::string& name, const Stack& stack) {
  const Json& declared = at(stack.section("Parameters"), name);
  const std::string type = text(at(declared, "Type"));
  Json value;
  if (stack.parent != nullptr) value = evaluate(at(*stack.arguments, name), *stack.parent);
  // The default of an SSM type is the name of the value.
  const bool is_hidden =
      type.starts_with("AWS::SSM::") || parse_boolean(text(at(declared, "NoEcho"))) == true;
  if (value.is_null() && !is_hidden) value = at(declared, "Default");
  const std::string written = value.is_null() ? unknown(name) : joined(",", value);
  return matches("*List*", type) ? split_list(",", written) : Json(written);
}

Json Evaluator::attribute(const std::string& path, const Stack& stack) {
  const std::size_t dot = path.find('.');
  const std::string name = path.substr(0, dot);
  if (dot == std::string::npos) return ref(name, stack);
  const std::string last = path.substr(path.rfind('.') + 1);
  if (const auto child = stack.children.find(name); child != stack.children.end()) {
    return evaluate(at(child->second->section("Outputs"), {last, "Value"}), *child->second);
  }
  if (matches("*.Outputs.*", path)) return unknown(path);
  const Json& property = at(stack.section("Resources"), {name, "Properties", last});
  return last == "AvailabilityZone" && !property.is_null() ? evaluate(property, stack)
                                                           : ref(name, stack);
}

Json Evaluator::substitute(const Json& argument, const Stack& stack) {
  const std::string form = text(argument.is_array() ? element(argument, 0) : argument);
  std::string result;
  std::size_t done = 0;
  while (result.size() < kLongestValue) {
    const std::size_t open = form.find("${", done);
    const std::size_t close = form.find('}', open);
    if (close == std::string::npos) break;
    const std::string name = form.substr(open + 2, close - open - 2);
    const Json& given = at(element(argument, 1), name);
    result += form.substr(done, open - done);
    result += joined(",", given.is_null() ? attribute(name, stack) : given);
    done = close + 1;
  }
  return result + form.substr(done);
}

// Export names often contain the name of their stack, which no template has. Then the export with
// the longest matching rest is meant.
Json Evaluator::import_value(const std::string& name, const Stack& stack) {
  std::vector<const Export*> best;
  std::size_t longest = 0;
  spend(exports_.size());
  for (const Export& one : exports_) {
    const std::size_t open = one.name.find(kUnknownMark);
    std::size_t length = one.name == name ? name.size() : 0;
    if (length == 0 && open != std::string::npos) {
      const std::string rest = one.name.substr(one.name.rfind(kUnknownMark) + 1);
      if (name.starts_with(one.name.substr(0, open)) && name.ends_with(rest))
        length = open + rest.size();
    }
    if (length == 0 || length < longest || one.stack == &stack) continue;
    if (length > longest) best.clear();
    longest = length;
    best.push_back(&one);
  }
  if (best.size() == 1) return evaluate(*best.front()->value, *best.front()->stack);
  ++missing_imports_;
  return unknown(name);
}

}  // namespace chokepoint::import::cloud
