#include "infra/discovery/containers.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string_view>

#include "base/split.h"
#include "base/subprocess.h"
#include "scenarios/model/products.h"

namespace chokepoint::discovery {
namespace {

// The number from 1 to 65535 with which the text begins, or 0.
int leading_number(std::string_view text) {
  constexpr int kHighest = 65535;
  int number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number > 0 && number <= kHighest ? number : 0;
}

std::string text_field(const nlohmann::json& container, const char* name) {
  const auto field = container.find(name);
  return field != container.end() && field->is_string() ? field->get<std::string>() : "";
}

// Of "com.docker.compose.service=web,other=x".
std::string compose_label(const std::string& labels, const std::string& name) {
  const std::string prefix = "com.docker.compose." + name + "=";
  for (const std::string& one : split_fields(labels, ',')) {
    if (one.starts_with(prefix)) return one.substr(prefix.size());
  }
  return "";
}

// Of "0.0.0.0:8080->80/tcp, 443/tcp".
std::map<int, int> container_ports(const std::string& text) {
  std::map<int, int> ports;
  std::istringstream each(text);
  for (std::string one; each >> one;) {
    const std::size_t arrow = one.find("->");
    const bool is_published = arrow != std::string::npos;
    const int port = leading_number(is_published ? one.substr(arrow + 2) : one);
    if (port == 0 || !one.contains("/tcp")) continue;
    int& on_host = ports[port];
    if (is_published) on_host = leading_number(one.substr(one.rfind(':', arrow) + 1));
  }
  return ports;
}

// A published port is the one that callers use, whatever else the image exposes.
Running at_called_port(const Running& running) {
  for (const auto& [port, on_host] : running.ports) {
    if (on_host != 0 && running.product.empty()) return at_port(running, port);
  }
  return at_usual_port(running);
}

}  // namespace

void add_containers(Candidates& found) {
  const Result<SubprocessResult> docker = run_subprocess(
      {.words = {"docker", "ps", "--no-trunc", "--format", "{{json .}}"}, .is_detached = true},
      {.time_limit = std::chrono::seconds(5)});
  std::istringstream lines(docker ? docker->output : "");
  for (std::string line; std::getline(lines, line);) {
    const auto container = nlohmann::json::parse(line, nullptr, /*allow_exceptions=*/false);
    if (!container.is_object()) continue;
    const std::string labels = text_field(container, "Labels");
    const std::string service = compose_label(labels, "service");
    const std::string project = compose_label(labels, "project");
    if (service.empty() || project.empty() || compose_label(labels, "oneoff") == "True") continue;
    const int number = std::max(1, leading_number(compose_label(labels, "container-number")));
    const Running running{.id = project + "/" + service,
                          .section = "containers",
                          .label = "container " + text_field(container, "Names"),
                          .ports = container_ports(text_field(container, "Ports")),
                          .product = product_in(text_field(container, "Image")).name,
                          .containers = {number}};
    const auto is_forwarder = [&](const Running& other) {
      return other.section != "containers" && std::ranges::any_of(running.ports, [&](auto port) {
               return other.ports.contains(port.second);
             });
    };
    for (auto& [key, others] : found) std::erase_if(others, is_forwarder);
    std::vector<Running>& candidates = found[name_key(service)];
    const auto same = std::ranges::find(candidates, running.id, &Running::id);
    if (same == candidates.end()) {
      candidates.push_back(at_called_port(running));
    } else {
      same->containers.insert(number);
    }
  }
}

}  // namespace chokepoint::discovery
