#include "cli/gameday/local/probes.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <set>

#include "base/secrets.h"
#include "base/sorted.h"
#include "chokepoint/v1/controller.pb.h"
#include "scenarios/loader/load_message.h"
#include "scenarios/model/nearest.h"

namespace chokepoint::cli {
namespace {

Status add_detail(const std::string& flag, const std::string& text,
                  const v1::ControllerConfig& known,
                  std::map<std::string, std::vector<std::string>>& sent, Yaml& probes) {
  const std::size_t equals = text.find('=');
  if (equals == std::string::npos || equals + 1 == text.size())
    return Error{.message = fmt::format("--{} '{}' must be CAPABILITY=VALUE", flag, text)};
  const std::string name = text.substr(0, equals);
  const std::string value = text.substr(equals + 1);
  const auto probe = known.probes().find(name);
  if (probe == known.probes().end() ||
      !(probe->second.has_http() || probe->second.has_websocket())) {
    return Error{
        .code = Code::not_found,
        .message = fmt::format("--{} needs an HTTP or WebSocket probe of '{}'", flag, name),
        .hint = fmt::format("add --probe {}=URL, with http://, https://, ws:// or wss://", name)};
  }
  const bool is_http = probe->second.has_http();
  Yaml& fields = probes[name][is_http ? "http" : "websocket"];
  fields["url"] = is_http ? probe->second.http().url() : probe->second.websocket().url();
  const std::map<std::string, std::string> heartbeat_fields = {
      {"heartbeat", "send"}, {"server-heartbeat", "receive"}, {"heartbeat-every", "every"}};
  if (heartbeat_fields.contains(flag)) {
    if (is_http)
      return Error{.message = fmt::format("--{} needs a WebSocket probe of '{}'", flag, name),
                   .hint = "an HTTP probe keeps no feed open, so omit the flag"};
    fields["heartbeat"][heartbeat_fields.at(flag)] = value;
  } else if (flag == "send" && is_http) {
    if (probe->second.http().method() != "PUT") fields["method"] = "POST";
    fields["body"] = value;
  } else if (flag == "send") {
    sent[name].push_back(value);
    fields["send"] = Yaml::list(sent[name]);
  } else {
    fields[flag == "max-age" ? "max_age" : flag] = value;
  }
  return Ok{};
}

Result<v1::ControllerConfig> read_probes(const std::string& config) {
  v1::ControllerConfig read;
  const Errors errors = load_message_text(config, "the flags of the probes", read, "");
  if (errors.empty()) return read;
  return Error{.message = "in the flags of a probe: " + errors.front().message,
               .hint = errors.front().hint};
}

}  // namespace

Result<std::string> with_probe_details(const std::string& config, const ProbeDetails& details) {
  if (details.empty()) return config;
  const Result<v1::ControllerConfig> known = read_probes(config);
  if (!known) return known.error();
  Yaml yaml = Yaml::parse(config);
  std::map<std::string, std::vector<std::string>> sent;  // by feed; replaces those of the file
  for (const ProbeFlag& flag : kProbeFlags) {
    for (const std::string& text : details.*flag.values) {
      if (const Status added = add_detail(flag.name, text, *known, sent, yaml["probes"]); !added)
        return added.error();
    }
  }
  if (const auto changed = read_probes(yaml.lines()); !changed) return changed.error();
  return yaml.lines();
}

std::vector<std::string> advancing_methods(const std::string& config) {
  const Result<v1::ControllerConfig> known = read_probes(config);
  if (!known) return {};
  std::set<std::string> methods;
  for (const auto& [capability, probe] : known->probes()) {
    if (probe.http().advances().empty()) continue;
    // In a batch, only some calls may be reads.
    const auto call = nlohmann::json::parse(probe.http().body(), nullptr, false);
    if (call.is_object() && call.contains("method") && call["method"].is_string())
      methods.insert(call["method"].get<std::string>());
  }
  return {methods.begin(), methods.end()};
}

Result<std::map<std::string, Yaml>> parse_probes(const std::vector<std::string>& flags,
                                                 const v1::Scenario& scenario) {
  const std::map<std::string, std::string> kinds = {{"http", "http"},    {"https", "http"},
                                                    {"ws", "websocket"}, {"wss", "websocket"},
                                                    {"tcp", "tcp"},      {"grpc", "grpc_health"}};
  std::map<std::string, Yaml> probes;
  for (const std::string& flag : flags) {
    const std::size_t equals = flag.find('=');
    const std::string capability = flag.substr(0, equals);
    const std::string url = equals == std::string::npos ? "" : flag.substr(equals + 1);
    const std::size_t scheme_end = url.find("://");
    const auto kind = kinds.find(url.substr(0, scheme_end));
    if (scheme_end == std::string::npos || kind == kinds.end() || url.ends_with("://")) {
      return Error{
          .message = fmt::format("--probe '{}' must be CAPABILITY=URL", mask_secrets(flag)),
          .hint =
              "the URL begins with http://, https://, ws://, wss://, tcp:// or grpc://; "
              "for other protocols, write a `command` probe"};
    }
    if (!scenario.capabilities().contains(capability)) {
      return Error{
          .code = Code::not_found,
          .message = fmt::format("--probe '{}' must be a capability of the scenario", capability),
          .hint = hint_for_unknown(capability, sorted_names(scenario.capabilities()), "there are")};
    }
    const bool keeps_scheme = kind->second == "http" || kind->second == "websocket";
    const std::string value = keeps_scheme ? url : url.substr(url.find("://") + 3);
    if (!probes.emplace(capability, Yaml::map({{kind->second, value}})).second) {
      return Error{.message = fmt::format("--probe names '{}' twice", capability),
                   .hint = "a capability has one probe"};
    }
  }
  return probes;
}

Result<std::map<std::string, Yaml>> parse_probes(const std::vector<std::string>& flags,
                                                 const ProbeDetails& details,
                                                 const v1::Scenario& scenario) {
  Result<std::map<std::string, Yaml>> probes = parse_probes(flags, scenario);
  if (!probes || details.empty()) return probes;
  Yaml config = Yaml::parse("controller: local\n");
  for (const auto& [name, request] : *probes) config["probes"][name] = request;
  const Result<std::string> text = with_probe_details(config.lines(), details);
  if (!text) return text.error();
  config = Yaml::parse(*text);
  for (auto& [name, request] : *probes) request = config["probes"][name];
  return probes;
}

}  // namespace chokepoint::cli
