#include "gameday/setup/init_hosts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "base/shell.h"
#include "base/sorted.h"
#include "gameday/setup/init_drafts.h"
#include "scenarios/model/names.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/places.h"

namespace chokepoint::controller {
namespace {

namespace fs = std::filesystem;

std::size_t most_hosts_in_one_place(const HostPlaces& hosts) {
  std::size_t most = 1;
  for (const auto& [name, place] : hosts) {
    const std::string prefix = place + "/";
    const auto is_inside = [&](const auto& host) {
      return (host.second + "/").starts_with(prefix);
    };
    most = std::max<std::size_t>(most, std::ranges::count_if(hosts, is_inside));
  }
  return most;
}

std::string notes_on_places(const HostPlaces& hosts, const v1::Scenario& scenario) {
  std::vector<std::string> without = sorted_names(scenario.places());
  std::erase_if(without, [&](const std::string& place) {
    return std::ranges::any_of(
        hosts, [&](const auto& host) { return places_overlap(place, host.second); });
  });
  if (without.empty()) return "";
  return fmt::format("no host is in {}, so no fault can be played there\n",
                     fmt::join(without, ", "));
}

// The fault that takes down a place with a host, or else the drafted one.
std::string run_step(const InitArguments& arguments, const v1::Scenario& scenario,
                     const HostPlaces& hosts) {
  if (arguments.file.empty()) {
    return fmt::format("Then let the agents describe the system:\n  chokepoint init{}\n",
                       arguments.folder == InitArguments().folder
                           ? ""
                           : " --out " + shell_quoted(arguments.folder));
  }
  std::string what = shell_quoted((fs::path(arguments.folder) / "first.yaml").string());
  for (const std::string& name : sorted_names(scenario.faults())) {
    const v1::Fault& fault = scenario.faults().at(name);
    const auto is_down = [&](const auto& host) {
      return std::ranges::contains(fault.down().of(), host.second);
    };
    if (std::ranges::none_of(hosts, is_down)) continue;
    what = fmt::format("{} --fault {}", shell_quoted(arguments.file), name);
    break;
  }
  if (arguments.folder != InitArguments().folder) {
    what += " --setup " + shell_quoted(arguments.folder);
  }
  return fmt::format("Then play a game day here:\n  chokepoint gameday run {}\n", what);
}

}  // namespace

Result<HostPlaces> parse_hosts(const std::vector<std::string>& flags, const v1::Scenario& scenario,
                               const NameCheck& wrong_with_name) {
  const std::set<std::string> reserved = {kControllerName, kOperatorName, "ca", "revoked"};
  const Names names(scenario);
  HostPlaces hosts;
  for (const std::string& flag : flags) {
    const std::size_t equals = flag.find('=');
    if (equals == std::string::npos) {
      return Error{.message = fmt::format("--host '{}' must be NAME=PLACE", flag),
                   .hint = "for example --host a=zone-a"};
    }
    const std::string name = flag.substr(0, equals);
    const std::string place = flag.substr(equals + 1);
    if (const std::string wrong = wrong_with_name(name); !wrong.empty()) {
      return Error{.message = wrong, .hint = "NAME names the agent; it need not be a host name"};
    }
    if (!names.has(Kind::place, place)) {
      const std::vector<std::string>& places = names.of(Kind::place);
      return Error{.code = Code::not_found,
                   .message = fmt::format("'{}' must be a place of the scenario", place),
                   .hint = places.empty() ? "write 'places: [zone-a]' in the scenario"
                                          : hint_for_unknown(place, places,
                                                             "add it to 'places', or choose from")};
    }
    if (reserved.contains(name) || !hosts.emplace(name, place).second) {
      return Error{.code = Code::conflict,
                   .message = fmt::format("the name '{}' is taken", name),
                   .hint = fmt::format("give each host its own name, and none of {}",
                                       fmt::join(reserved, ", "))};
    }
  }
  return hosts;
}

std::string bundle_name(const std::string& host) { return host + ".bundle"; }

std::string enrol_step(const HostPlaces& hosts) {
  return fmt::format(
      "Each bundle contains a private key. Copy it to its host, and run there, as root:\n"
      "  chokepoint-agent enrol {}\n",
      bundle_name(hosts.begin()->first));
}

Drafts init_hosts(const InitInput& input, const HostPlaces& hosts,
                  const ControllerLocation& location) {
  const InitArguments& arguments = input.arguments;
  const v1::Scenario& scenario = input.scenario;
  std::string notes = notes_on_places(hosts, scenario);
  std::string lines;
  for (const std::string& name : sorted_names(scenario.capabilities())) {
    if (input.probes.contains(name)) {
      lines += Yaml::block({{name, input.probes.at(name)}}).lines(2);
    } else {
      lines += fmt::format("  # {}: {{http: URL}} # FILL IN\n", yaml_scalar(name));
      notes += fmt::format("nothing watches {} until {} has its URL\n", name, kControllerFile);
    }
  }
  const std::size_t radius =
      arguments.blast_radius > 0 ? arguments.blast_radius : most_hosts_in_one_place(hosts);
  const std::string config = fmt::format(
      "{}blast_radius: {} # hosts with faults at the same time; a fault on all hosts needs {}\n{}",
      tls_controller_draft(location), radius, hosts.size(), controller_draft_end(lines));
  std::vector<std::string> bundles;
  for (const auto& [name, place] : hosts) bundles.push_back(bundle_name(name));
  Drafts made;
  if (!arguments.file.empty()) {
    made.files.push_back(
        {"first.yaml", first_scenario_draft(arguments.file, input.text, hosts.begin()->second)});
  }
  made.files.push_back({kControllerFile, config});
  made.agents = sorted_names(hosts);
  made.summary = fmt::format(
      "wrote {}{}, certificates and {} to {}\n"
      "the hosts must reach this machine at {}\n{}{}\n{}{}",
      arguments.file.empty() ? "" : "first.yaml, ", kControllerFile, fmt::join(bundles, ", "),
      arguments.folder, location.address, listen_note(location), notes, enrol_step(hosts),
      run_step(arguments, scenario, hosts));
  return made;
}

}  // namespace chokepoint::controller
