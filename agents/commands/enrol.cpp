#include "agents/commands/enrol.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <set>

#include "agents/commands/apply.h"
#include "agents/commands/enrol_start.h"
#include "agents/local/check_config.h"
#include "agents/watch/host_watch.h"
#include "base/atomic_file.h"
#include "base/escape.h"
#include "base/shell.h"
#include "base/sorted.h"
#include "infra/discovery/bundle.h"
#include "infra/discovery/interfaces.h"
#include "infra/discovery/seen_servers.h"
#include "scenarios/loader/load_message.h"
#include "scenarios/loader/text_file.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::agents {
namespace {

namespace fs = std::filesystem;

struct EnrolledFile {
  fs::path path;
  std::string content;
  mode_t mode = 0644;
};

bool file_exists(const fs::path& path) {
  std::error_code error;
  return fs::exists(fs::symlink_status(path, error));
}

// The section `interfaces`. A lost place must lose the right network, so it never guesses.
Result<std::string> interface_section(const EnrolArguments& arguments) {
  if (arguments.interface == "none") {
    if (!arguments.peers.empty())
      fmt::print(stderr, "warning: --peers has no effect with --interface none\n");
    return std::string();
  }
  std::vector<std::string> names;
  std::vector<discovery::HostInterface> chosen;
  for (const discovery::HostInterface& interface : discovery::host_interfaces()) {
    const bool is_named = interface.name == arguments.interface;
    if (!interface.is_virtual) names.push_back(interface.name);
    if (arguments.interface.empty() ? !interface.is_virtual : is_named) chosen.push_back(interface);
  }
  if (chosen.size() != 1) {
    names.emplace_back("none");
    return Error{.code = chosen.empty() ? Code::not_found : Code::conflict,
                 .message = chosen.empty() ? "found no such network interface with an address"
                                           : "this host has several network interfaces",
                 .hint = fmt::format("name the one to the other hosts with --interface: {}",
                                     fmt::join(names, ", "))};
  }
  std::vector<std::string> peers = arguments.peers;
  if (peers.empty()) peers.emplace_back("0.0.0.0/0");
  if (arguments.peers.empty() && chosen.front().has_ipv6) peers.emplace_back("::/0");
  const Yaml uplink = Yaml::map({{"interface", chosen.front().name}, {"peers", Yaml::list(peers)}});
  return Yaml::block({{"interfaces", Yaml::block({{"uplink", uplink}})}}).lines();
}

std::string describe_unmatched(const discovery::Candidates& candidates) {
  constexpr std::size_t kMostListed = 10;
  std::set<std::string> ids;
  for (const auto& [key, all] : candidates) {
    for (const discovery::Running& running : all) {
      if (running.port != 0 && ids.size() < kMostListed) ids.insert(escape_line(running.id));
    }
  }
  if (ids.empty()) return "";
  return fmt::format(
      "No server here is named like a component. Name one with --target COMPONENT=CHOICE; "
      "there are: {}\n",
      fmt::join(ids, ", "));
}

// For a bundle without a scenario: all programs that listen, or that call during a short watch.
discovery::SeenTargets watched_targets() {
  constexpr int kSeconds = 5;
  fmt::print("watching this host for {} s\n", kSeconds);
  (void)std::fflush(stdout);
  v1::AgentConfig config;
  (void)load_message_text("agent: enrol", "the defaults", config, "");
  HostWatch watch(config, {});
  watch.wait(-1, kSeconds);
  watch.end_period();
  const v1::HostView view = watch.view();
  for (const std::string& gap : view.gaps()) fmt::print(stderr, "warning: {}\n", escape_line(gap));
  std::vector<discovery::SeenServer> servers;
  for (const v1::WatchedProgram& program : view.programs()) {
    servers.push_back({.component = program.name(),
                       .product = program.product(),
                       .pid = program.pid(),
                       .container = program.container()});
  }
  return discovery::targets_of_seen(servers, discovery::running_here());
}

Result<discovery::SeenTargets> find_targets(const EnrolArguments& arguments,
                                            const v1::Bundle& bundle) {
  if (bundle.components().empty()) {
    if (arguments.targets.empty()) return watched_targets();
    return Error{.message = "--target needs a bundle that was written for a scenario",
                 .hint = "leave it out, and edit the agent's configuration afterwards"};
  }
  const discovery::Candidates candidates = discovery::running_here();
  auto found = discovery::choose_targets(bundle.components(), candidates, arguments.targets);
  if (!found) return found.error();
  if (found->empty()) fmt::print("{}", describe_unmatched(candidates));
  return discovery::SeenTargets{.expected = bundle.components(), .found = *std::move(found)};
}

Result<std::string> config_draft(const EnrolArguments& arguments, const v1::Bundle& bundle,
                                 const discovery::SeenTargets& seen, const fs::path& path) {
  std::string warnings;
  const auto targets =
      discovery::draft_targets(seen.expected, seen.found, arguments.additions, &warnings);
  if (!targets) return targets.error();
  fmt::print("{}", warnings);
  const Result<std::string> interfaces = interface_section(arguments);
  if (!interfaces) return interfaces.error();
  // An owner who limits the faults in packets does not want those in all calls.
  const bool allows_all_calls =
      bundle.components().empty() && arguments.interface != "none" && arguments.peers.empty();
  const auto sibling = [&](const std::string& ending) {
    return yaml_scalar(fs::path(path).replace_extension(ending));
  };
  return fmt::format(
      "# The agent changes nothing that is not listed here. Restart it after a change.\n"
      "# `chokepoint explain agent` lists all fields.\n"
      "agent: {}\n{}places: [{}]\ncomponents: {}\n{}{}{}{}"
      "controller:\n  address: {}\n  authority: {}\n  certificate: {}\n  key: {}\n",
      yaml_scalar(bundle.bundle()),
      arguments.state.empty()
          ? ""
          : fmt::format("state: {}\n", yaml_scalar(fs::absolute(arguments.state))),
      yaml_scalar(bundle.place()), Yaml::list(sorted_names(seen.found)).line(),
      arguments.hides_programs ? "" : "discovery: true\n",
      allows_all_calls ? "outgoing_calls: true\n" : "", *targets, *interfaces,
      yaml_scalar(bundle.address()), sibling(".ca.pem"), sibling(".pem"), sibling(".key"));
}

std::vector<EnrolledFile> certificate_files(const v1::Bundle& bundle,
                                            const v1::ControllerAddress& paths,
                                            const fs::path& folder) {
  return {{.path = folder / paths.authority(), .content = bundle.authority()},
          {.path = folder / paths.certificate(), .content = bundle.certificate()},
          {.path = folder / paths.key(), .content = bundle.key(), .mode = 0600}};
}

Status write_all(const std::vector<EnrolledFile>& files) {
  std::vector<AtomicFile> staged;
  for (const EnrolledFile& file : files) {
    std::error_code error;
    if (fs::create_directories(file.path.parent_path(), error)) {
      fs::permissions(file.path.parent_path(), fs::perms::group_write | fs::perms::others_write,
                      fs::perm_options::remove, error);
    }
    Result<AtomicFile> one = AtomicFile::create(file.path, {.mode = file.mode});
    if (!one) return one.error();
    if (Status written = one->write(file.content); !written) return written;
    staged.push_back(*std::move(one));
  }
  if (Status committed = AtomicFile::commit_all(staged); !committed) return committed;
  for (const EnrolledFile& file : files) fmt::print("wrote {}\n", escape_line(file.path.string()));
  return Ok{};
}

// Copies of the files that exist, under names that do not.
Result<std::vector<EnrolledFile>> backups_of(const std::vector<EnrolledFile>& files) {
  std::vector<EnrolledFile> backups;
  for (const EnrolledFile& file : files) {
    if (!file_exists(file.path)) continue;
    Result<std::string> content = read_text_file(file.path);
    if (!content) return content.error();
    fs::path path = file.path.string() + ".old";
    while (file_exists(path)) path += ".old";
    backups.push_back({.path = path, .content = *std::move(content), .mode = 0600});
  }
  return backups;
}

Status confirm(const EnrolArguments& arguments) {
  if (arguments.is_confirmed) return Ok{};
  fmt::print("Allow this? [y/N] ");
  (void)std::fflush(stdout);
  std::array<char, 16> line{};
  const std::string answer =
      std::fgets(line.data(), line.size(), stdin) == nullptr ? "" : line.data();
  if (::isatty(STDIN_FILENO) == 0 || answer.empty()) fmt::print("\n");
  const std::string word = answer.substr(0, answer.find_first_of("\r\n"));
  if (word == "y" || word == "Y" || word == "yes") return Ok{};
  return Error{.code = Code::denied,
               .message = "not confirmed; nothing was written",
               .hint = "answer y, or add --yes in scripts"};
}

Error enrolled_already(const fs::path& path, const std::string& why) {
  return {.code = Code::conflict,
          .message = fmt::format("{} exists already{}; nothing was changed", path.string(), why),
          .hint = "edit it, or add --replace, which keeps a copy"};
}

// A bundle of the same agent, controller and authority renews the certificate. The targets stay.
Result<v1::AgentConfig> renew(const EnrolArguments& arguments, const v1::Bundle& bundle,
                              const fs::path& path) {
  const discovery::Additions& more = arguments.additions;
  if (!arguments.targets.empty() || !more.files.empty() || !more.calls.empty() ||
      !more.http.empty() || !more.reloads.empty() || !arguments.interface.empty() ||
      !arguments.peers.empty() || arguments.hides_programs) {
    return enrolled_already(path, ", with its own targets");
  }
  v1::AgentConfig config;
  if (!load_message(path, config, "").empty()) return enrolled_already(path, ", and has errors");
  // The empty last part makes a trailing slash irrelevant.
  const auto folder = [](const fs::path& one) { return (one / "").lexically_normal(); };
  if (!arguments.state.empty() &&
      folder(fs::absolute(arguments.state)) != folder(path.parent_path() / config.state())) {
    fmt::print(stderr, "warning: --state has no effect without --replace\n");
  }
  std::vector<EnrolledFile> files =
      certificate_files(bundle, config.controller(), path.parent_path());
  const Result<std::string> authority = read_text_file(files.front().path);
  if (config.agent() != bundle.bundle() || config.controller().address() != bundle.address() ||
      !std::ranges::contains(config.places(), bundle.place()) || !authority ||
      *authority != bundle.authority()) {
    return enrolled_already(path, ", for another agent, place or controller");
  }
  fmt::print("{} is enrolled already. Its certificate is replaced, and its targets stay:\n{}",
             config.agent(), discovery::describe_targets(config));
  files.erase(files.begin());
  if (Status written = write_all(files); !written) return written.error();
  return config;
}

Result<v1::AgentConfig> enrol_anew(const EnrolArguments& arguments, const v1::Bundle& bundle,
                                   const fs::path& path) {
  const Result<discovery::SeenTargets> seen = find_targets(arguments, bundle);
  if (!seen) return seen.error();
  const Result<std::string> text = config_draft(arguments, bundle, *seen, path);
  if (!text) return text.error();
  v1::AgentConfig config;
  const Errors errors = load_message_text(*text, "the drafted configuration", config, "");
  if (!errors.empty()) return errors.front();
  if (Status usable = check_config(config); !usable) return usable.error();
  std::vector<EnrolledFile> files =
      certificate_files(bundle, config.controller(), path.parent_path());
  files.push_back({.path = path, .content = *text});
  Result<std::vector<EnrolledFile>> all = backups_of(files);
  if (!all) return all.error();
  for (const EnrolledFile& file : files) {
    if (!arguments.replaces && file_exists(file.path)) return enrolled_already(file.path, "");
  }

  const std::string targets = discovery::describe_targets(config);
  fmt::print("This host becomes the agent {} in {}. The controller at {} may then:\n{}",
             bundle.bundle(), bundle.place(), escape_line(bundle.address()),
             targets.empty() ? "  do nothing\n" : targets);
  if (config.discovery()) {
    fmt::print(
        "It may also see the programs here, their ports and the addresses that they call, but no\n"
        "arguments, variables or payloads. --no-discovery refuses that.\n");
  }
  const auto has_process = [](const auto& service) { return !service.second.process().empty(); };
  if (!config.interfaces().empty() || std::ranges::any_of(config.services(), has_process)) {
    fmt::print("SSH, DNS and the connection to the controller are always spared.\n");
  }
  if (const std::string ports = discovery::describe_other_ports(seen->found);
      !ports.empty() && !bundle.components().empty()) {
    fmt::print(
        "Delays and errors hit one port of each server. If its callers use another, name only "
        "that:\n{}",
        ports);
  }
  if (const std::string missing = discovery::describe_missing(bundle.components(), config);
      !missing.empty()) {
    fmt::print("The scenario expects more here. To allow faults in it, add:\n{}", missing);
  }
  if (!all->empty()) fmt::print("The present files are replaced, and kept as *.old.\n");
  if (Status confirmed = confirm(arguments); !confirmed) return confirmed.error();
  all->insert(all->end(), files.begin(), files.end());
  if (Status written = write_all(*all); !written) return written.error();
  return config;
}

}  // namespace

Exit enrol(const EnrolArguments& arguments) {
  const auto refuse = [](const Error& error) {
    (void)std::fflush(stdout);
    return report(error);
  };
  const Result<std::string> text = read_text_file(arguments.bundle);
  v1::Bundle bundle;
  const Errors errors =
      text ? discovery::load_bundle(*text, arguments.bundle, bundle) : Errors{text.error()};
  if (!errors.empty()) {
    fmt::print(stderr, "{}", format_errors(errors));
    return refuse({.message = arguments.bundle + " is not a valid bundle; nothing was changed",
                   .hint = "`chokepoint init --host NAME=PLACE` writes bundles"});
  }
  const fs::path path = fs::absolute(arguments.config).lexically_normal();
  const Enrolment enrolment = arguments.replaces  ? Enrolment::replaced
                              : file_exists(path) ? Enrolment::kept
                                                  : Enrolment::created;
  const Result<v1::AgentConfig> config = enrolment == Enrolment::kept
                                             ? renew(arguments, bundle, path)
                                             : enrol_anew(arguments, bundle, path);
  if (!config) return refuse(config.error());
  const Result<std::string> started =
      arguments.only_writes
          ? fmt::format("next: chokepoint-agent run --config {}\n", shell_quoted(path.string()))
          : start_enrolled(path, *config, enrolment);
  if (!started) return refuse(started.error());
  fmt::print("{}delete {} now: it contains the private key\n", escape_lines(*started),
             escape_line(arguments.bundle));
  return Exit::met;
}

}  // namespace chokepoint::agents
