// Writes what gameday/setup drafts, with certificates and bundles.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "base/atomic_file.h"
#include "base/interrupts.h"
#include "base/sorted.h"
#include "base/wall_clock.h"
#include "cli/files/run_folder.h"
#include "cli/gameday/commands/discover.h"
#include "cli/gameday/commands/init.h"
#include "cli/gameday/local/endpoint.h"
#include "cli/gameday/local/probes.h"
#include "cli/gameday/local/setup_folder.h"
#include "cli/terminal/fail.h"
#include "controller/identity/identity.h"
#include "controller/pki/folder_lock.h"
#include "controller/pki/pki.h"
#include "gameday/setup/init_hosts.h"
#include "gameday/setup/init_seen.h"
#include "infra/discovery/bundle.h"
#include "infra/discovery/interfaces.h"
#include "scenarios/loader/library.h"
#include "scenarios/loader/text_file.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;
using controller::bundle_name;
using controller::HostPlaces;

bool is_taken(const fs::path& path) {
  std::error_code error;
  return fs::exists(fs::symlink_status(path, error));
}

// Issues or renews the certificates of the controller, the operator and these agents. Creates the
// certificate authority first, unless it is a renewal. `addresses` are those of the controller;
// for a renewal, none means the same as before.
Status issue_certificates(const fs::path& folder, std::vector<std::string> addresses,
                          const std::vector<std::string>& agents, bool is_renewal) {
  namespace pki = controller::pki;
  using controller::Role;
  const fs::path path = folder / kPkiFolder;
  const double now = seconds_since_1970();
  if (!is_renewal) {
    if (const auto made = pki::init(path, {.now = now}); !made) return made.error();
  }
  // The operator on the controller's machine calls it on the loopback interface.
  const std::string loopback = Endpoint().host;
  if (!addresses.empty() && !std::ranges::contains(addresses, loopback)) {
    addresses.push_back(loopback);
  }
  std::vector<pki::IssueOptions> all = {
      {.role = Role::controller, .name = kControllerName, .addresses = std::move(addresses)},
      {.role = Role::operator_, .name = kOperatorName}};
  for (const std::string& agent : agents) all.push_back({.role = Role::agent, .name = agent});
  for (pki::IssueOptions& options : all) {
    options.now = now;
    options.is_renewal = is_renewal;
    Result<pki::Made> made = pki::issue(path, options);
    if (!made && is_renewal && made.error().code == Code::not_found) {  // a new host
      options.is_renewal = false;
      made = pki::issue(path, options);
    }
    if (!made) return made.error();
  }
  return Ok{};
}

// Writes all drafts or none, and overwrites nothing. If given, `write_secrets` runs before and
// creates the entries that `secrets` names. They are removed again after an error.
Result<std::string> write_drafts(const fs::path& folder, const controller::Drafts& made,
                                 const std::vector<std::string>& secrets = {},
                                 const std::function<Status()>& write_secrets = {}) {
  std::vector<RunFile> drafts;
  drafts.reserve(made.files.size());
  for (const controller::DraftFile& file : made.files) drafts.push_back({file.name, file.content});
  std::vector<std::string> names;
  names.reserve(drafts.size() + secrets.size());
  for (const RunFile& draft : drafts) names.push_back(draft.name);
  names.insert(names.end(), secrets.begin(), secrets.end());
  Result<RunFolder> opened = RunFolder::open_for_new(folder);
  if (!opened) return opened.error();
  // A second init must find these files, or it would remove their secrets when it fails.
  const auto lock = controller::pki::FolderLock::take(fs::absolute(folder));
  if (!lock) return lock.error();
  for (const std::string& name : names) {
    if (!is_taken(folder / name)) continue;
    return Error{.code = Code::conflict,
                 .message = fmt::format("'{}' exists already", (folder / name).string()),
                 .hint = has_certificates(folder)
                             ? "add hosts with --renew, or choose another folder with --out"
                             : "choose another folder with --out"};
  }
  if (!secrets.empty() && !is_taken(folder / ".gitignore")) {
    drafts.push_back({".gitignore", fmt::format("/{}/\n/state/\n/*.bundle\n", kPkiFolder)});
  }
  const InterruptsHeld until_done;
  Status written = write_secrets ? write_secrets() : Status(Ok{});
  if (written) written = opened->write(drafts);
  if (written) return made.summary;
  std::error_code ignored;
  for (const std::string& name : secrets) fs::remove_all(folder / name, ignored);
  return written.error();
}

Status write_bundles(const fs::path& folder, const HostPlaces& hosts, const Endpoint& endpoint,
                     const v1::Scenario& scenario) {
  const fs::path pki = folder / kPkiFolder;
  for (const auto& [name, place] : hosts) {
    v1::Bundle bundle;
    bundle.set_bundle(name);
    bundle.set_place(place);
    bundle.set_address(endpoint.text());
    *bundle.mutable_components() = discovery::expected_in(place, scenario);
    for (const auto& [file, field] : {std::pair(std::string("ca.pem"), bundle.mutable_authority()),
                                      std::pair(name + ".pem", bundle.mutable_certificate()),
                                      std::pair(name + ".key", bundle.mutable_key())}) {
      Result<std::string> pem = read_text_file(pki / file);
      if (!pem) return pem.error();
      *field = *std::move(pem);
    }
    Status written =
        write_file(folder / bundle_name(name), discovery::bundle_text(bundle), {.mode = 0600});
    if (!written) return written;
  }
  return Ok{};
}

// Without --controller, the certificate is valid for all addresses of this machine.
std::vector<std::string> own_addresses() {
  std::vector<discovery::HostInterface> interfaces = discovery::host_interfaces();
  std::ranges::stable_sort(interfaces, {}, &discovery::HostInterface::is_virtual);
  std::vector<std::string> addresses;
  for (const auto& interface : interfaces) addresses.push_back(interface.addresses.front());
  if (addresses.empty()) addresses.push_back(Endpoint().host);
  return addresses;
}

Result<Endpoint> controller_endpoint(const std::string& flag) {
  if (!flag.empty()) return parse_endpoint(flag);
  std::vector<std::string> addresses;
  for (const discovery::HostInterface& interface : discovery::host_interfaces()) {
    if (!interface.is_virtual) addresses.push_back(interface.addresses.front());
  }
  if (addresses.size() == 1) return Endpoint{.host = addresses.front()};
  return Error{.message = "the address at which the hosts reach this machine is not clear",
               .hint = addresses.empty() ? "add --controller ADDRESS"
                                         : fmt::format("add --controller with one of {}",
                                                       fmt::join(addresses, ", "))};
}

// Any address but a loopback one may be that of a gateway, which this machine cannot listen on.
Endpoint listen_endpoint(const Endpoint& endpoint) {
  if (endpoint.host == "localhost") return {.port = endpoint.port};
  if (endpoint.is_loopback()) return endpoint;
  return {.host = endpoint.is_ipv6() ? "::" : "0.0.0.0", .port = endpoint.port};
}

controller::ControllerLocation location_of(const Endpoint& endpoint) {
  return {.address = endpoint.text(),
          .listen = listen_endpoint(endpoint).text(),
          .port = endpoint.port,
          .hosts = {endpoint.host}};
}

Result<std::string> write_for_cluster(const controller::InitInput& input) {
  const controller::InitArguments& arguments = input.arguments;
  const bool has_address = !arguments.controller.empty();
  const Result<Endpoint> endpoint = has_address ? parse_endpoint(arguments.controller) : Endpoint();
  if (!endpoint) return endpoint.error();
  const Result<std::string> cluster_text = read_text_file(arguments.cluster);
  if (!cluster_text) return cluster_text.error();
  controller::ControllerLocation location = location_of(*endpoint);
  if (!has_address) {
    location.address.clear();
    location.listen = Endpoint{.host = "0.0.0.0"}.text();
    location.hosts = own_addresses();
  }
  const auto made = controller::init_for_cluster(input, *cluster_text, location);
  if (!made) return made.error();
  return write_drafts(arguments.folder, *made, {kPkiFolder}, [&] {
    return issue_certificates(arguments.folder, location.hosts, made->agents, false);
  });
}

Result<std::string> write_for_hosts(const controller::InitInput& input) {
  const controller::InitArguments& arguments = input.arguments;
  const Result<HostPlaces> hosts =
      controller::parse_hosts(arguments.hosts, input.scenario, controller::wrong_with_name);
  if (!hosts) return hosts.error();
  const Result<Endpoint> endpoint = controller_endpoint(arguments.controller);
  if (!endpoint) return endpoint.error();
  const controller::Drafts made = controller::init_hosts(input, *hosts, location_of(*endpoint));
  std::vector<std::string> secrets;
  for (const auto& [name, place] : *hosts) secrets.push_back(bundle_name(name));
  secrets.emplace_back(kPkiFolder);
  return write_drafts(arguments.folder, made, secrets, [&] {
    const Status issued =
        issue_certificates(arguments.folder, {endpoint->host}, made.agents, false);
    return issued ? write_bundles(arguments.folder, *hosts, *endpoint, input.scenario) : issued;
  });
}

Result<std::string> renew_hosts(const InitArguments& arguments, const v1::Scenario& scenario) {
  const Result<HostPlaces> hosts =
      controller::parse_hosts(arguments.hosts, scenario, controller::wrong_with_name);
  if (!hosts) return hosts.error();
  if (!has_certificates(arguments.folder)) {
    return Error{.code = Code::not_found,
                 .message = fmt::format("'{}' has no certificates to renew", arguments.folder),
                 .hint = "leave out --renew, or name the folder with --out"};
  }
  const Result<SetupFolder> setup = read_setup_folder(arguments.folder);
  if (!setup) return setup.error();
  const InterruptsHeld until_done;
  Status done = issue_certificates(arguments.folder, {}, sorted_names(*hosts), true);
  if (done) done = write_bundles(arguments.folder, *hosts, setup->endpoint, scenario);
  if (!done) return done.error();
  std::string said = "renewed the certificates of the controller and the operator\n";
  for (const auto& [name, place] : *hosts) {
    said += fmt::format("wrote {}\n", (fs::path(arguments.folder) / bundle_name(name)).string());
  }
  if (hosts->empty()) return said;
  return fmt::format("{}'blast_radius' in {} is unchanged\n\n{}", said, kControllerFile,
                     controller::enrol_step(*hosts));
}

Result<std::string> write_files(const InitArguments& arguments, const v1::Scenario& scenario,
                                const std::string& text) {
  const Result<std::vector<std::string>> components =
      arguments.file.empty() ? std::vector<std::string>()
                             : controller::components_to_stage(scenario);
  if (!components) return components.error();
  if (arguments.is_renewal) return renew_hosts(arguments, scenario);
  const auto probes = parse_probes(arguments.probes, arguments.probe_details, scenario);
  if (!probes) return probes.error();
  const controller::InitInput input{.arguments = arguments,
                                    .scenario = scenario,
                                    .text = text,
                                    .components = *components,
                                    .probes = *probes};
  if (!arguments.hosts.empty()) return write_for_hosts(input);
  if (!arguments.cluster.empty()) return write_for_cluster(input);
  const auto made = controller::init_this_host(input, discovery::running_here());
  if (!made) return made.error();
  return write_drafts(arguments.folder, *made);
}

// The flags that say where the components of a scenario are.
bool names_components(const InitArguments& arguments) {
  const discovery::Additions& more = arguments.additions;
  return !arguments.cluster.empty() || !arguments.in_namespace.empty() ||
         arguments.cuts_whole_nodes || !arguments.targets.empty() || !more.files.empty() ||
         !more.calls.empty() || !more.http.empty() || !more.reloads.empty() || !more.stale.empty();
}

Status check_flags(const InitArguments& arguments) {
  if (arguments.is_renewal && !arguments.probe_details.empty())
    return Error{.message = "--renew changes no probe",
                 .hint = fmt::format("edit 'probes' in {}", kControllerFile)};
  if (!arguments.file.empty() && arguments.is_in_cluster) {
    return Error{.message = "with a scenario, --cluster needs a file",
                 .hint = "name the output of `kubectl get ... -o json`, or leave out the scenario"};
  }
  if (!arguments.file.empty()) return Ok{};
  if (names_components(arguments)) {
    return Error{
        .message = "these flags need a scenario",
        .hint = "name its file; without one, give only --local, --cluster or --host, and --probe"};
  }
  if (arguments.hosts.empty() && !arguments.controller.empty())
    return Error{.message = "--controller needs --host",
                 .hint = "add --host NAME=PLACE for each host"};
  return Ok{};
}

}  // namespace

Exit init(const InitArguments& arguments, const Io& io) {
  if (const Status fit = check_flags(arguments); !fit) return fail(io, fit.error());
  Result<std::string> text = std::string();
  Result<v1::Scenario> scenario = v1::Scenario();
  if (arguments.file.empty()) {
    scenario = controller::outline_of(arguments);
    if (!scenario) return fail(io, scenario.error());
    if (arguments.hosts.empty() && !arguments.is_renewal)
      return init_from_staging(arguments, *scenario, io);
  } else {
    text = read_scenario_text(arguments.file);
    if (!text) return fail(io, text.error());
    LoadResult loaded = load_scenario_text(*text, arguments.file);
    if (!loaded.errors.empty()) return fail(io, loaded.errors);
    scenario = std::move(loaded.scenario);
  }
  const Result<std::string> said = write_files(arguments, *scenario, *text);
  if (!said) return fail(io, said.error());
  const Status printed = print(io.out, *said);
  return printed ? Exit::met : fail(io, printed.error());
}

}  // namespace chokepoint::cli
