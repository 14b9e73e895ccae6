#pragma once
// What a probe reads in the JSON of an answer. No function recurses without a limit, because the
// staging system chooses the depth.

#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace chokepoint::controller {

// A discarded value for a text that is not JSON.
nlohmann::json parse_answer(std::string_view text);

// The methods of a JSON-RPC request or batch that expect an answer.
std::set<std::string> rpc_methods_of(std::string_view request);

// "JSON-RPC error -32005: limit exceeded", also for GraphQL and inside a batch. Empty: none.
std::string protocol_error_in(const nlohmann::json& answer);

// Whether it is a JSON-RPC answer with a result, or a batch of them.
bool has_rpc_result(const nlohmann::json& answer);

// The number at a path such as "result.number". Text can be decimal, hexadecimal, or a time of
// RFC 3339, which gives seconds.
std::optional<long double> number_at(const nlohmann::json& answer, std::string_view path);

// Since 1970, for a time of RFC 3339. One without an offset counts as UTC.
std::optional<long double> seconds_of_time(const std::string& text);

// Where the answer has this value, as paths without the positions in lists.
std::set<std::string> paths_of(const nlohmann::json& value, const nlohmann::json& answer);

}  // namespace chokepoint::controller
