#include "agents/targets/docker.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <boost/algorithm/string/case_conv.hpp>
#include <charconv>
#include <nlohmann/json.hpp>
#include <sstream>
#include <vector>

#include "agents/system/process.h"
#include "agents/targets/runtime_socket.h"

namespace chokepoint::agents {
namespace {

using Json = nlohmann::json;

constexpr std::size_t kLargestAnswer = 16 << 20;  // bytes

// For a query: everything but letters, digits and -._~ is percent-encoded.
std::string encoded(std::string_view text) {
  std::string result;
  for (const char c : text) {
    const bool is_plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                          (c >= '0' && c <= '9') ||
                          std::string_view("-._~").find(c) != std::string_view::npos;
    result += is_plain ? std::string(1, c) : fmt::format("%{:02X}", static_cast<unsigned char>(c));
  }
  return result;
}

// Null where something else stands.
Json member(const Json& object, const char* name) {
  return object.is_object() ? object.value(name, Json()) : Json();
}

std::string text_in(const Json& value) { return value.is_string() ? value.get<std::string>() : ""; }

// "/v1.41" for the header "Api-Version: 1.41"; empty without a valid one.
std::string version_prefix(std::string head) {
  constexpr std::string_view kHeader = "\r\napi-version:";
  boost::to_lower(head);
  const std::size_t found = head.find(kHeader);
  if (found == std::string::npos) return "";
  std::string version;
  std::istringstream(head.substr(found + kHeader.size())) >> version;
  const bool is_valid = version.find('.') != std::string::npos && version.front() != '.' &&
                        version.find_first_not_of("0123456789.") == std::string::npos;
  return is_valid ? "/v" + version : "";
}

}  // namespace

// With HTTP/1.0, the answer is not in pieces and ends with the connection.
Result<Docker::Answer> Docker::exchange(const std::string& method, const std::string& path) const {
  Result<RuntimeSocket> socket = RuntimeSocket::connect(socket_);
  if (!socket) return socket.error();
  const std::string request =
      fmt::format("{} {} HTTP/1.0\r\nHost: docker\r\nContent-Length: 0\r\n\r\n", method, path);
  if (Status sent = socket->send(request); !sent) return sent.error();
  std::string text;
  while (true) {
    const Result<std::string> more = socket->receive();
    if (!more) return more.error();
    if (more->empty()) break;
    text += *more;
    if (text.size() > kLargestAnswer) {
      return Error{.code = Code::unavailable, .message = "the answer of Docker is too long"};
    }
  }
  Answer answer;
  const std::size_t space = text.find(' ');
  const std::size_t end = text.find("\r\n\r\n");
  if (space != std::string::npos && end != std::string::npos) {
    std::from_chars(text.data() + space + 1, text.data() + text.size(), answer.status);
    answer.head = text.substr(0, end);
    answer.body = text.substr(end + 4);
  }
  if (answer.status >= 200 && answer.status < 400) return answer;
  const std::string message = text_in(member(Json::parse(answer.body, nullptr, false), "message"));
  return Error{
      .code = answer.status == 404 ? Code::not_found : Code::unavailable,
      .message = fmt::format("Docker refuses: {}",
                             message.empty() ? fmt::format("status {}", answer.status) : message)};
}

// Paths without a version are deprecated, and no fixed version suits all daemons.
Result<Docker::Answer> Docker::ask(const std::string& method, const std::string& path) const {
  if (!version_prefix_) {
    const Result<Answer> ping = exchange("GET", "/_ping");
    // A proxy in front of the socket may refuse the ping and allow the request.
    if (!ping && ping.error().code == Code::timed_out) return ping.error();
    version_prefix_ = ping ? version_prefix(ping->head) : "";
  }
  return exchange(method, *version_prefix_ + path);
}

Result<std::string> Docker::find(const v1::ComposeTarget& target) const {
  const std::string& name = target.service();
  const std::size_t slash = name.find('/');
  const std::string prefix = "com.docker.compose.";
  const Json filters = {
      {"label",
       {prefix + "project=" + name.substr(0, slash), prefix + "service=" + name.substr(slash + 1),
        fmt::format("{}container-number={}", prefix, target.number())}}};
  const auto answer = ask("GET", "/containers/json?all=true&filters=" + encoded(filters.dump()));
  if (!answer) return answer.error();
  const Json containers = Json::parse(answer->body, nullptr, false);
  std::vector<std::string> ids;
  for (const Json& container : containers.is_array() ? containers : Json::array()) {
    // `docker compose run` gives its containers the labels of the service.
    if (member(member(container, "Labels"), "com.docker.compose.oneoff") == "True") continue;
    if (std::string id = text_in(member(container, "Id")); !id.empty())
      ids.push_back(std::move(id));
  }
  if (ids.size() == 1) return ids.front();
  if (ids.size() > 1) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("several containers are number {} of '{}': {:.12}",
                                        target.number(), name, fmt::join(ids, ", ")),
                 .hint = "remove those that are left over; nothing was changed"};
  }
  return Error{.code = Code::not_found,
               .message = fmt::format("Docker has no container {} of '{}'", target.number(), name),
               .hint = "start the Compose project, or correct the configuration of the agent"};
}

Result<Container> Docker::inspect(const std::string& id) const {
  const auto answer = ask("GET", "/containers/" + encoded(id) + "/json");
  if (!answer) return answer.error();
  const Json shown = Json::parse(answer->body, nullptr, false);
  Container container{.id = text_in(member(shown, "Id"))};
  if (container.id.empty()) {
    return Error{.code = Code::unavailable, .message = "Docker shows a container without an ID"};
  }
  const Json pid = member(member(shown, "State"), "Pid");
  if (pid.is_number_integer() && pid.get<std::int32_t>() > 0) {
    if (auto process = identify_process(pid.get<std::int32_t>())) container.process = *process;
    container.network = container.process;
  }
  return container;
}

Status Docker::kill(const std::string& id) const {
  const auto answer = ask("POST", "/containers/" + encoded(id) + "/kill");
  if (answer) return Ok{};
  // 409: it does not run.
  const auto now = inspect(id);
  return now && now->process.pid() == 0 ? Status(Ok{}) : Status(answer.error());
}

Status Docker::start(const std::string& id) const {
  const auto answer = ask("POST", "/containers/" + encoded(id) + "/start");  // 304: it runs
  return answer ? Status(Ok{}) : Status(answer.error());
}

}  // namespace chokepoint::agents
