#include "gameday/setup/init_drafts.h"

#include <fmt/format.h>

#include <filesystem>

#include "base/address.h"
#include "base/escape.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::controller {
namespace {

namespace fs = std::filesystem;

constexpr const char* kDraftHttpAddress = "127.0.0.1:9464";

// The scenario without its faults, and without what can refer to them. `text` has no errors.
std::string without_faults(const std::string& text) {
  Yaml yaml = Yaml::parse(text);
  for (const char* key :
       {"horizon", "faults", "teams", "expect", "variants", "switches", "designs"})
    yaml.erase(key);
  return yaml.lines();
}

}  // namespace

std::string first_scenario_draft(const std::string& file, const std::string& text,
                                 const std::string& target) {
  return fmt::format(
      "# {0} with one harmless fault: {1} answers 20 ms later for half a minute.\n"
      "{2}"
      "horizon: 2min\n"
      "faults:\n"
      "  harmless: {{at: 20s, for: 30s, slow: {3}, by: 20ms}}\n",
      escape_line(fs::path(file).filename().string()), target, without_faults(text),
      yaml_scalar(target));
}

std::string local_agent_draft(const std::string& targets) {
  return fmt::format(
      "# For the agent on the staging host. It changes nothing that is not listed here.\n"
      "agent: first-host\n"
      "discovery: true # lets a series compare the scenario with what runs\n"
      "{}"
      "controller: {{address: \"127.0.0.1:7443\"}} # on the same host\n",
      targets);
}

std::string local_controller_draft(std::uint32_t blast_radius, const std::string& probes) {
  return fmt::format(
      "# For the controller, on the same host. For several hosts: chokepoint init --host\n"
      "controller: staging\n"
      "listen: \"127.0.0.1:7443\"\n"
      "{}{}",
      blast_radius == 0 ? "" : fmt::format("blast_radius: {}\n", blast_radius),
      controller_draft_end(probes));
}

std::string tls_controller_draft(const ControllerLocation& location) {
  return fmt::format(
      "# For the controller, on a machine that all agents reach, and that reaches the URLs below.\n"
      "# `chokepoint gameday run` starts it. To keep it running, start it in this folder:\n"
      "#   chokepoint-controller run --config {0}\n"
      "controller: {1}\n"
      "listen: {2}\n"
      "state: state # history and audit log\n"
      "authority: {3}/ca.pem\n"
      "certificate: {3}/{1}.pem\n"
      "key: {3}/{1}.key\n"
      "revoked: {3}/revoked.pem\n",
      kControllerFile, kControllerName, yaml_scalar(location.listen), kPkiFolder);
}

std::string listen_note(const ControllerLocation& location) {
  return fmt::format(
      "the controller will listen on {}, {}; see 'listen' in {}\n"
      "its live page and metrics will be on {}; see 'http'\n",
      location.listen, is_loopback(location.listen) ? "for this machine only" : "on all interfaces",
      kControllerFile, kDraftHttpAddress);
}

std::string controller_draft_end(const std::string& probes) {
  return fmt::format(
      "http: \"{}\" # live page: chokepoint gameday page\n"
      "probes: # requests that show whether users can do this. There are no others.\n{}",
      kDraftHttpAddress, probes);
}

}  // namespace chokepoint::controller
