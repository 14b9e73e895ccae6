#include "scenarios/model/pod_address.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "base/address.h"

namespace chokepoint {
namespace {

using google::protobuf::FieldDescriptor;

constexpr std::string_view kPodPrefix = "pod/";

std::optional<std::uint32_t> parse_port(std::string_view text) {
  std::uint16_t port = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), port);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return port;
}

bool is_object_name(std::string_view name) {
  const auto is_allowed = [](char letter) {
    return (letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9') || letter == '-' ||
           letter == '.';
  };
  return name == kEachPod || (!name.empty() && std::ranges::all_of(name, is_allowed));
}

// `rest` follows the name of the pod.
bool read_part(std::string_view rest, PodAddress& address) {
  if (rest.empty()) return true;
  const char mark = rest.front();
  rest.remove_prefix(1);
  if (mark == ':') return (address.port = parse_port(rest)).has_value();
  if (mark == '>') {
    const std::optional<ServerAddress> server = ServerAddress::parse(rest);
    if (!server) return false;
    address.host = server->host;
    address.port = server->port;
    return true;
  }
  const std::size_t path = rest.find("#/");
  if (path == std::string_view::npos) return false;
  address.container = rest.substr(0, path);
  address.path = rest.substr(path + 1);
  return is_object_name(address.container);
}

const FieldDescriptor* kind_field(const v1::PrimitiveFault& fault) {
  return v1::PrimitiveFault::descriptor()->FindFieldByNumber(fault.kind_case());
}

const FieldDescriptor* target_field(const FieldDescriptor* kind) {
  for (int i = 0; kind != nullptr && i < kind->message_type()->field_count(); ++i) {
    const FieldDescriptor* field = kind->message_type()->field(i);
    if (field->options().GetExtension(v1::bound) == v1::BOUND_TARGET) return field;
  }
  return nullptr;
}

}  // namespace

std::optional<PodAddress> PodAddress::parse(std::string_view name) {
  if (!name.starts_with(kPodPrefix)) return std::nullopt;
  name.remove_prefix(kPodPrefix.size());
  const std::size_t slash = name.find('/');
  const std::size_t end = std::min(name.find_first_of(":>@"), name.size());
  if (slash >= end) return std::nullopt;
  PodAddress address{.space = std::string(name.substr(0, slash)),
                     .pod = std::string(name.substr(slash + 1, end - slash - 1))};
  const bool is_valid = is_object_name(address.space) && is_object_name(address.pod) &&
                        read_part(name.substr(end), address);
  return is_valid ? std::optional(address) : std::nullopt;
}

std::string PodAddress::name() const {
  std::string text = fmt::format("{}{}/{}", kPodPrefix, space, pod);
  if (!path.empty()) return fmt::format("{}@{}#{}", text, container, path);
  if (!port) return text;
  return host.empty() ? fmt::format("{}:{}", text, *port)
                      : text + ">" + ServerAddress{host, *port}.text();
}

std::optional<ServerAddress> ServerAddress::parse(std::string_view text) {
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos) return std::nullopt;
  std::string host(text.substr(0, colon));
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  const std::uint32_t port = parse_port(text.substr(colon + 1)).value_or(0);
  if (port == 0 || !is_host(host)) return std::nullopt;
  return ServerAddress{host, port};
}

std::string ServerAddress::text() const {
  return !host.contains(':') ? fmt::format("{}:{}", host, port)
                             : fmt::format("[{}]:{}", host, port);
}

std::optional<CallAddress> CallAddress::parse(std::string_view name) {
  constexpr std::string_view kPrefix = "call/";
  const std::size_t arrow = name.find('>');
  if (!name.starts_with(kPrefix) || arrow == std::string_view::npos) return std::nullopt;
  const std::optional<ServerAddress> server = ServerAddress::parse(name.substr(arrow + 1));
  if (!server) return std::nullopt;
  return CallAddress{std::string(name.substr(kPrefix.size(), arrow - kPrefix.size())), *server};
}

std::string CallAddress::name() const {
  return fmt::format("call/{}>{}", container, server.text());
}

std::string target_name(const v1::PrimitiveFault& fault) {
  const FieldDescriptor* target = target_field(kind_field(fault));
  if (target == nullptr) return "";
  const auto& body = v1::PrimitiveFault::GetReflection()->GetMessage(fault, kind_field(fault));
  return body.GetReflection()->GetString(body, target);
}

void set_target_name(const std::string& name, v1::PrimitiveFault& fault) {
  auto& body = *v1::PrimitiveFault::GetReflection()->MutableMessage(&fault, kind_field(fault));
  body.GetReflection()->SetString(&body, target_field(kind_field(fault)), name);
}

}  // namespace chokepoint
