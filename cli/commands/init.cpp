#include "cli/commands/init.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <vector>

#include "base/escape.h"
#include "base/shell.h"
#include "base/sorted.h"
#include "cli/commands/init_cluster.h"
#include "cli/commands/init_targets.h"
#include "cli/commands/running.h"
#include "cli/files/run_folder.h"
#include "cli/terminal/fail.h"
#include "scenarios/loader/document_writer.h"
#include "scenarios/loader/text_file.h"
#include "scenarios/model/needs.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;

using Found = std::map<std::string, Running>;

// Components that requests of this capability reach and that run on hosts of the team, first the
// ones that users ask.
std::vector<std::string> own_components(const std::string& capability,
                                        const v1::Scenario& scenario) {
  std::vector<std::string> names;
  const auto add = [&](const std::string& name) {
    const v1::Component& component = scenario.components().at(name);
    if (component.called() && !component.external() && component.one_of().empty()) {
      names.push_back(name);
    }
  };
  for (const v1::Need& need : scenario.capabilities().at(capability).needs()) add(need.name());
  for (const std::string& name : needed_for(capability, scenario)) add(name);
  return names;
}

// The scenario without its faults, and without what can refer to them. `text` has no errors.
std::string without_faults(const std::string& text) {
  constexpr std::array kLeftOut = {"horizon", "faults", "teams", "expect", "variants"};
  const Source source("scenario", text, 0);
  Problems none;
  Node tree = *parse_document(source, none);
  std::erase_if(tree.entries, [&](const Entry& entry) {
    return std::find(kLeftOut.begin(), kLeftOut.end(), entry.key) != kLeftOut.end();
  });
  return yaml_of(tree, 0);
}

std::string scenario_draft(const std::string& file, const std::string& text,
                           const std::string& component) {
  return fmt::format(
      "# {0} with one harmless fault: {1} answers 20 ms later for half a minute.\n"
      "{2}"
      "horizon: 2min\n"
      "faults:\n"
      "  harmless: {{at: 20s, for: 30s, slow: {1}, by: 20ms}}\n",
      escape_line(fs::path(file).filename().string()), component, without_faults(text));
}

std::string agent_draft(const std::string& component, const Found& found) {
  std::string text = fmt::format(
      "# For the agent on a staging host that runs {0}. It changes nothing that is not listed "
      "here.\n"
      "agent: first-host\n",
      component);
  std::string services;
  std::map<std::string, std::string> sections;
  for (const auto& [name, running] : found) {
    if (!running.section.empty()) {
      sections[running.section] += fmt::format("  {}: {}\n", name, running.target);
    }
    const bool is_inside = running.section == "containers";
    services += fmt::format("  {}: {{port: {}{}}} # {}\n", name, running.port,
                            is_inside ? ", container: " + name : "",
                            running.what.empty() ? "FILL IN: the port of " + name + " on this host"
                                                 : "found: " + escape_line(running.what));
  }
  for (const auto& [section, targets] : sections) text += section + ":\n" + targets;
  return text + "services:\n" + services +
         "controller: {address: \"127.0.0.1:7443\"} # on the same host\n";
}

constexpr const char* kOnSameHost =
    "# For the controller, on the same host. Other hosts need certificates: chokepoint pki --help\n"
    "controller: staging\n"
    "listen: \"127.0.0.1:7443\"\n";
constexpr const char* kForCluster =
    "# For the controller, on a machine that all nodes reach, and that reaches the URLs below.\n"
    "controller: staging\n"
    "listen: \"0.0.0.0:7443\"\n"
    "authority: pki/ca.pem\n"
    "certificate: pki/staging.pem\n"
    "key: pki/staging.key\n";

std::string controller_draft(const std::vector<std::string>& capabilities,
                             const v1::Scenario& scenario, const Found& found,
                             const std::string& begin) {
  std::string text =
      begin +
      "http: \"127.0.0.1:9464\" # live page: chokepoint gameday page\n"
      "probes: # requests that show whether users can do this. There are no others.\n";
  for (const std::string& name : capabilities) {
    const std::vector<std::string> components = own_components(name, scenario);
    const auto nearest = std::ranges::find_if(
        components, [&](const std::string& component) { return found.contains(component); });
    const std::string url = nearest == components.end() ? "" : found.at(*nearest).url;
    text += fmt::format("  {}: {{http: {}}} # FILL IN: {}\n", name,
                        yaml_scalar(url.empty() ? "http://127.0.0.1:8080/" : url),
                        url.empty() ? "a URL" : "the path");
  }
  return text;
}

std::string deployment_draft(const std::vector<std::string>& capabilities, const Found& found) {
  std::string text =
      "# Maps names of the scenario to the staging system.\n"
      "deployment: staging\n"
      "components:\n";
  for (const auto& [name, running] : found) {
    const std::string here = fmt::format("{{agent: first-host, service: {}{}}}", name,
                                         running.section.empty() ? "" : ", process: " + name);
    text += fmt::format("  {}: {{members: [{}]}}\n", name,
                        running.nodes.empty() ? here : cluster_members(name, running));
  }
  text += "probes: # requests of the controller's configuration, repeated twice a second\n";
  for (const std::string& name : capabilities) text += fmt::format("  {}: {{}}\n", name);
  return text + fmt::format("guards: {{never_down: [{}]}} # abort if one of them fails\n",
                            fmt::join(capabilities, ", "));
}

std::string host_steps(const std::string& folder, const std::string& component) {
  return fmt::format(
      "Copy the folder to a staging host that runs {1}. Replace what is marked FILL IN. Then run "
      "there, as root:\n"
      "  chokepoint-controller run --config {0}/controller.yaml\n"
      "  chokepoint-agent run --config {0}/agent.yaml\n"
      "  chokepoint gameday plan {0}/first.yaml --deployment {0}/deployment.yaml --out plan.json\n"
      "  chokepoint gameday start plan.json\n",
      shell_quoted(folder), component);
}

Status write_drafts(const fs::path& folder, const std::vector<RunFile>& drafts) {
  std::error_code error;
  for (const RunFile& draft : drafts) {
    if (!fs::exists(fs::symlink_status(folder / draft.name, error))) continue;
    return Error{.code = Code::conflict,
                 .message = fmt::format("'{}' exists already", (folder / draft.name).string()),
                 .hint = "choose another folder with --out"};
  }
  Result<RunFolder> opened = RunFolder::open(folder, drafts.front().content.size());
  return opened ? opened->write(drafts) : opened.error();
}

}  // namespace

Exit init(const InitArguments& arguments, const Io& io) {
  const Result<std::string> text = read_text_file(arguments.file);
  if (!text) return fail(io, text.error());
  const LoadResult loaded = load_scenario_text(*text, arguments.file);
  if (!loaded.errors.empty()) return fail(io, loaded.errors);
  const std::vector<std::string> capabilities = sorted_names(loaded.scenario.capabilities());
  std::vector<std::string> components;
  for (const std::string& capability : capabilities) {
    for (const std::string& name : own_components(capability, loaded.scenario)) {
      components.push_back(name);
    }
  }
  if (components.empty()) {
    return fail(io,
                Error{.message = "no capability needs a component on your own hosts",
                      .hint = "write under 'capabilities' what users can do, and what that needs"});
  }
  const Result<Candidates> candidates =
      arguments.cluster.empty() ? running_here()
                                : running_in_cluster(arguments.cluster, arguments.in_namespace);
  if (!candidates) return fail(io, candidates.error());
  const Result<Found> found = choose_targets(components, *candidates, arguments);
  if (!found) return fail(io, found.error());
  const bool is_cluster = !arguments.cluster.empty();
  if (is_cluster && found->empty()) {
    return fail(io, Error{.message = arguments.cluster +
                                     " contains no running pod of the scenario's components",
                          .hint = "write it again while they run: "
                                  "kubectl get deploy,sts,svc,cm,hpa,ing,pods,nodes -A -o json"});
  }
  const auto here = std::ranges::find_if(
      components, [&](const std::string& name) { return found->contains(name); });
  const std::string component = here == components.end() ? components.front() : *here;
  Found drafted = *found;
  if (drafted.empty()) drafted[component].port = 8080;  // to be filled in
  const Status written =
      write_drafts(arguments.folder,
                   {{"first.yaml", scenario_draft(arguments.file, *text, component)},
                    {"deployment.yaml", deployment_draft(capabilities, drafted)},
                    {"controller.yaml", controller_draft(capabilities, loaded.scenario, drafted,
                                                         is_cluster ? kForCluster : kOnSameHost)},
                    {"agent.yaml",
                     is_cluster ? cluster_agent_draft(drafted) : agent_draft(component, drafted)}});
  if (!written) return fail(io, written.error());
  std::string next = found->empty() ? "nothing runs here under the name of a component\n" : "";
  for (const auto& [name, running] : *found) {
    next += fmt::format("found {}: {}\n", name, escape_line(running.what));
  }
  next += fmt::format("wrote first.yaml, deployment.yaml, controller.yaml and agent.yaml to {}\n\n",
                      arguments.folder);
  next += is_cluster ? cluster_steps(arguments.folder) : host_steps(arguments.folder, component);
  const Status printed = print(io.out, next);
  return printed ? Exit::met : fail(io, printed.error());
}

}  // namespace chokepoint::cli
