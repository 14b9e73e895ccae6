#include "cli/gameday/local/configs.h"

#include <fmt/format.h>

#include <filesystem>

#include "base/sorted.h"
#include "chokepoint/v1/controller.pb.h"
#include "cli/gameday/local/probes.h"
#include "cli/gameday/local/setup_folder.h"
#include "infra/discovery/allow_list.h"
#include "scenarios/loader/load_message.h"
#include "scenarios/loader/text_file.h"
#include "scenarios/loader/trusted_file.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;

// A copy would pass the checks of a controller or agent that runs as root, so check the original.
Result<std::string> read_config(const fs::path& path, google::protobuf::Message& config) {
  Result<std::string> text = read_text_file(path);
  if (!text) return text;
  const Errors errors = load_message_text(*text, path, config, "write it again: chokepoint init");
  if (!errors.empty()) return errors.front();
  if (Status trusted = check_trusted(path); !trusted) return trusted.error();
  return text;
}

// No flag declares commands or resources to starve, so those of the file stay, with its name and
// its limits. Flags replace any other file, which therefore need not be valid.
Result<std::string> with_own_sections_of(const fs::path& file, const std::string& config) {
  const Result<std::string> unchecked = read_text_file(file);
  const auto has = [&](const std::string& key) { return unchecked && unchecked->contains(key); };
  if (!has("commands:") && !has("\nload:") && !has("folders:") && !has("cgroups:")) return config;
  v1::AgentConfig own;
  const Result<std::string> text = read_config(file, own);
  if (!text) return text.error();
  if (own.commands().empty() && !own.has_load() && own.folders().empty() && own.cgroups().empty())
    return config;
  Yaml from = Yaml::parse(*text);
  Yaml yaml = Yaml::parse(config);
  for (const char* key : {"agent", "commands", "load", "folders", "cgroups", "limits", "longest"}) {
    if (!from[key].empty()) yaml[key] = from[key];
  }
  return yaml.lines();
}

Result<std::string> with_probes(const std::string& config, const SessionOptions& options,
                                const v1::Scenario& scenario) {
  const auto probes = parse_probes(options.probes, scenario);
  if (!probes) return probes.error();
  if (!options.changes_probes()) return config;
  Yaml yaml = Yaml::parse(config);
  for (const auto& [name, request] : *probes) yaml["probes"][name] = request;
  return with_probe_details(yaml.lines(), options.probe_details);
}

Result<std::string> discovered_targets(const SessionOptions& options, const v1::Scenario& scenario,
                                       const std::string& controller) {
  const discovery::Expected expected = discovery::expected_in("", scenario);
  const auto found =
      discovery::choose_targets(expected, discovery::running_here(), options.targets);
  if (!found) return found.error();
  discovery::Additions additions{.files = options.files,
                                 .calls = options.calls,
                                 .http = options.http,
                                 .reloads = options.reloads,
                                 .reads = advancing_methods(controller)};
  discovery::allow_http_faults(scenario, *found, additions);
  return discovery::draft_targets(expected, *found, additions);
}

}  // namespace

Result<std::string> folder_controller_config(const SessionOptions& options,
                                             const v1::Scenario& scenario) {
  v1::ControllerConfig config;
  Result<std::string> text = read_config(fs::path(options.folder) / kControllerFile, config);
  return text ? with_probes(*text, options, scenario) : text;
}

Result<std::string> local_controller_config(const SessionOptions& options,
                                            const v1::Scenario& scenario, const Endpoint& endpoint,
                                            const std::string& state) {
  std::error_code error;
  const bool has_file = fs::exists(fs::path(options.folder) / kControllerFile, error);
  if (!has_file && options.probes.empty()) {
    const std::vector<std::string> names = sorted_names(scenario.capabilities());
    return Error{.message = "a game day needs a probe that shows what users can do",
                 .hint = fmt::format("add --probe {}=URL", names.empty() ? "NAME" : names.front())};
  }
  Result<std::string> text = has_file ? folder_controller_config(options, scenario)
                                      : with_probes("controller: local\n", options, scenario);
  if (!text) return text;
  Yaml yaml = Yaml::parse(*text);
  for (const char* key :
       {"listen", "state", "http", "authority", "certificate", "key", "revoked"}) {
    yaml.erase(key);
  }
  return yaml.add("listen", endpoint.text()).add("state", state).lines();
}

Result<LocalAgent> local_agent_config(const SessionOptions& options, const v1::Scenario& scenario,
                                      const std::string& controller, const Endpoint& endpoint,
                                      const std::string& state) {
  const fs::path file = fs::path(options.folder) / kAgentFile;
  std::error_code error;
  const bool has_flags = !options.targets.empty() || !options.files.empty() ||
                         !options.calls.empty() || !options.http.empty() ||
                         !options.reloads.empty();
  const bool has_file = fs::exists(file, error) && !has_certificates(options.folder);
  const bool uses_file = has_file && !has_flags;
  v1::AgentConfig config;
  Result<std::string> text =
      uses_file ? read_config(file, config) : discovered_targets(options, scenario, controller);
  if (!text) return text.error();
  if (!uses_file) {
    text->insert(0, "agent: local\ndiscovery: true\n");
    if (has_file) text = with_own_sections_of(file, *text);
    if (!text) return text.error();
    const Errors errors = load_message_text(*text, "the targets of this host", config, "");
    if (!errors.empty()) return errors.front();
  }
  const std::string targets = discovery::describe_targets(config);
  const bool only_watches = scenario.components().empty();
  if (targets.empty() && !only_watches) {
    return Error{.code = Code::not_found,
                 .message = uses_file ? file.string() + " allows no target"
                                      : "nothing runs here under the name of a component",
                 .hint = "start the system first, or name its ports with --target COMPONENT=PORT"};
  }
  Yaml yaml = Yaml::parse(*text);
  yaml["state"] = state;
  yaml["controller"] = Yaml::map({{"address", endpoint.text()}});
  return LocalAgent{
      .config = yaml.lines(),
      .summary = only_watches
                     ? ""
                     : fmt::format("The agent may touch only this{}:\n{}",
                                   uses_file ? ", as " + file.string() + " says" : "", targets)};
}

}  // namespace chokepoint::cli
