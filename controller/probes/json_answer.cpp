#include "controller/probes/json_answer.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <span>

namespace chokepoint::controller {
namespace {

using nlohmann::json;

const json& member_of(const json& object, const std::string& key) {
  static const json kAbsent;
  const auto found = object.find(key);
  return found == object.end() ? kAbsent : *found;
}

std::span<const json> batch_of(const json& value) {
  return value.is_array() ? std::span(value.get_ref<const json::array_t&>()) : std::span(&value, 1);
}

std::string error_text(const char* protocol, const json& error) {
  const json& code = member_of(error, "code");
  const json& message = error.is_string() ? error : member_of(error, "message");
  return fmt::format("{} error{}{}", protocol, code.is_number() ? " " + code.dump() : "",
                     message.is_string() ? ": " + message.get<std::string>() : "");
}

std::string graphql_error_in(const json& errors) {
  const bool is_one = errors.is_array() && !errors.empty() && errors.front().contains("message");
  return is_one ? error_text("GraphQL", errors.front()) : "";
}

std::string error_of_one(const json& answer) {
  const json& error = member_of(answer, "error");
  // Version 1.0, as in Bitcoin, has no key "jsonrpc".
  const bool is_rpc =
      answer.contains("jsonrpc") || (answer.contains("id") && error.contains("code"));
  if (is_rpc && !error.is_null()) return error_text("JSON-RPC", error);
  // GraphQL over WebSocket wraps each result.
  const json& type = member_of(answer, "type");
  if (type == "error") return graphql_error_in(member_of(answer, "payload"));
  const bool is_wrapped = type == "next" || type == "data";
  return graphql_error_in(member_of(is_wrapped ? member_of(answer, "payload") : answer, "errors"));
}

std::optional<long double> number_in(const std::string& text) {
  if (const std::optional<long double> seconds = seconds_of_time(text)) return seconds;
  char* end = nullptr;
  const long double number = std::strtold(text.c_str(), &end);
  return !text.empty() && *end == '\0' && std::isfinite(number) ? std::optional(number)
                                                                : std::nullopt;
}

void find_paths(const json& wanted, const json& at, const std::string& path,
                std::set<std::string>& found) {
  constexpr std::size_t kLongestPath = 200;
  if (at == wanted) found.insert(path);
  if (!at.is_structured() || path.size() > kLongestPath) return;
  for (auto item = at.begin(); item != at.end(); ++item)
    find_paths(wanted, *item, path + "." + (at.is_object() ? item.key() : ""), found);
}

}  // namespace

json parse_answer(std::string_view text) { return json::parse(text, nullptr, false); }

std::set<std::string> rpc_methods_of(std::string_view request) {
  const json calls = parse_answer(request);
  std::set<std::string> methods;
  for (const json& call : batch_of(calls)) {
    const json& method = member_of(call, "method");
    if (method.is_string() && call.contains("id") && call.contains("jsonrpc"))
      methods.insert(method.get<std::string>());
  }
  return methods;
}

std::string protocol_error_in(const json& answer) {
  for (const json& one : batch_of(answer)) {
    if (std::string error = error_of_one(one); !error.empty()) return error;
  }
  return "";
}

bool has_rpc_result(const json& answer) {
  const auto has_result = [](const json& one) {
    return one.contains("result") && one.contains("id");
  };
  return !batch_of(answer).empty() && std::ranges::all_of(batch_of(answer), has_result);
}

std::optional<long double> number_at(const json& answer, std::string_view path) {
  const json* value = &answer;
  while (!path.empty()) {
    const std::string key(path.substr(0, path.find('.')));
    path.remove_prefix(std::min(path.size(), key.size() + 1));
    if (key.empty()) continue;
    std::size_t position = value->size();
    std::from_chars(key.data(), key.data() + key.size(), position);
    value = value->is_array() && position < value->size() ? &(*value)[position]
                                                          : &member_of(*value, key);
  }
  if (value->is_number()) return value->get<long double>();
  return value->is_string() ? number_in(value->get<std::string>()) : std::nullopt;
}

std::optional<long double> seconds_of_time(const std::string& text) {
  std::tm time{};
  const char* rest = ::strptime(text.c_str(), "%Y-%m-%d", &time);
  if (rest == nullptr || (*rest != 'T' && *rest != 't' && *rest != ' ')) return std::nullopt;
  rest = ::strptime(rest + 1, "%H:%M:%S", &time);
  if (rest == nullptr) return std::nullopt;
  const long double fraction = *rest == '.' ? std::strtold(rest, nullptr) : 0;
  std::tm zone{};
  ::strptime(rest + std::strspn(rest, ".,0123456789"), "%z", &zone);
  return static_cast<long double>(::timegm(&time) - zone.tm_gmtoff) + fraction;
}

std::set<std::string> paths_of(const json& value, const json& answer) {
  std::set<std::string> found;
  find_paths(value, answer, "", found);
  return found;
}

}  // namespace chokepoint::controller
