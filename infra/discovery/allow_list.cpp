#include "infra/discovery/allow_list.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "base/escape.h"
#include "base/sorted.h"
#include "infra/discovery/config_format.h"
#include "scenarios/model/command_secrets.h"
#include "scenarios/model/fault_methods.h"
#include "scenarios/model/http_errors.h"
#include "scenarios/model/names.h"
#include "scenarios/model/topology.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::discovery {
namespace {

namespace fs = std::filesystem;

// By the name, or else by the content of a small file. Empty if it is not clear.
std::string format_on_host(const std::string& path) {
  constexpr std::uintmax_t kMaxBytes = 16 << 20;
  std::error_code error;
  if (std::string named = format_of_name(path); !named.empty()) return named;
  if (fs::file_size(path, error) > kMaxBytes || error) return "";
  std::ostringstream content;
  content << std::ifstream(path, std::ios::binary).rdbuf();
  return config_format(path, content.str());
}

class TargetDraft {
 public:
  TargetDraft(const Expected& expected, const Found& found, const Additions& additions)
      : expected_(expected), found_(found), additions_(additions) {}

  Result<std::string> text() {
    for (const auto& [name, running] : found_) add_running(name, running);
    for (const std::string& file : additions_.files) {
      if (Status added = add_file(file); !added) return added.error();
    }
    for (const std::string& reload : additions_.reloads) {
      if (Status added = add_reload(reload); !added) return added.error();
    }
    for (const std::string& call : additions_.calls) {
      if (Status added = add_call(call); !added) return added.error();
    }
    for (const auto& [flag, names] :
         {std::pair("--http", additions_.http), {"--stale", additions_.stale}}) {
      for (const std::string& component : names) {
        if (with_service_.contains(component)) continue;
        return Error{
            .code = Code::not_found,
            .message = fmt::format("{} '{}' names no component with a port", flag, component),
            .hint = "add the port with --target or --calls"};
      }
    }
    Yaml yaml;
    for (const auto& [section, targets] : sections_) {
      for (const auto& [name, fields] : targets) yaml[section][name] = fields;
    }
    return yaml.lines();
  }

  // After text().
  std::string warnings() const {
    std::string text;
    for (const std::string& path : unknown_formats_) text += unknown_format_warning(path) + "\n";
    return text;
  }

 private:
  // Returns the name of the target.
  std::string add(const std::string& section, const std::string& wanted,
                  const std::string& component, Yaml fields, const std::string& comment = "") {
    auto& targets = sections_[section];
    std::string name = wanted;
    for (std::size_t index = 1; targets.contains(name); ++index) name = replica_name(wanted, index);
    if (section == "services") {
      with_service_.insert(component);
      const bool is_stale = std::ranges::contains(additions_.stale, component);
      if (is_stale || std::ranges::contains(additions_.http, component)) {
        fields.add("speaks", "http");
      } else if (expected_.contains(component) &&
                 expected_.at(component).product() == kDnsProduct) {
        fields.add("speaks", "dns");
      }
      if (is_stale) fields.add("stale", true);
      if (is_stale && !additions_.reads.empty()) fields.add("reads", Yaml::list(additions_.reads));
    }
    if (name != component) fields.add("component", component);
    targets[name] = fields.comment(comment);
    return name;
  }

  void add_portless(const std::string& component, const Running& running) {
    for (int number = 1; number <= running.copies && !running.section.empty(); ++number) {
      Yaml fields = running.target;
      if (running.copies > 1) fields.add("number", number);
      add(running.section, component, component, fields, "found: " + running.what);
    }
  }

  void add_running(const std::string& key, const Running& running) {
    const std::string& component = running.component.empty() ? key : running.component;
    if (running.copies > 0) return add_portless(component, running);
    const std::string comment = running.what.empty()
                                    ? "FILL IN: the port of " + component + " on this host"
                                    : "found: " + running.what;
    if (running.containers.empty()) {
      Yaml fields = Yaml::map({{"port", running.port}});
      if (!running.section.empty()) {
        const std::string process = add(running.section, key, component, running.target);
        if (running.is_whole) fields.add("process", process);
      }
      add("services", key, component, fields, comment);
      return;
    }
    std::size_t index = 0;
    for (const int number : running.containers) {
      const std::string name = replica_name(component, index++);
      const Yaml service =
          number == 1 ? Yaml(running.id) : Yaml::map({{"service", running.id}, {"number", number}});
      add("containers", name, component, Yaml::map({{"compose", service}}));
      if (running.port == 0) continue;
      Yaml fields = Yaml::map({{"port", running.port}, {"container", name}});
      if (running.is_whole) fields.add("process", name);
      add("services", name, component, fields, index == 1 ? comment : "");
    }
  }

  std::vector<std::string> containers_of(const std::string& component) const {
    std::vector<std::string> names;
    const std::size_t count =
        found_.contains(component) ? found_.at(component).containers.size() : 0;
    for (std::size_t index = 0; index < count; ++index) {
      names.push_back(replica_name(component, index));
    }
    return names;
  }

  Status add_file(const std::string& text) {
    const Result<Assignment> file =
        parse_assignment(text, "--file COMPONENT=PATH", expected_, {"file"});
    if (!file) return file.error();
    const std::size_t colon = file->value.find(":/");
    if (colon != std::string::npos) {
      const std::vector<std::string> containers = containers_of(file->value.substr(0, colon));
      const std::string inner = file->value.substr(colon + 1);
      for (const std::string& container : containers) {
        add_file_target(file->component, inner, format_of_name(inner), container);
      }
      if (!containers.empty()) return Ok{};
    }
    std::error_code error;
    const fs::path path = fs::canonical(file->value, error);  // the agent follows no links
    if (error || !fs::is_regular_file(path, error)) {
      return Error{.code = Code::not_found,
                   .message = fmt::format("--file '{}' names no file on this host", text),
                   .hint =
                       "for a file in the container of a component, write "
                       "--file COMPONENT=CONTAINER:/PATH"};
    }
    // The name of a link, such as app.toml, often says more than that of its target.
    const std::string named = format_of_name(file->value);
    add_file_target(file->component, path, named.empty() ? format_on_host(path) : named, "");
    return Ok{};
  }

  void add_file_target(const std::string& component, const std::string& path,
                       const std::string& format, const std::string& container) {
    const std::string name =
        add("files", component, component,
            Yaml::non_empty({{"path", path}, {"format", format}, {"container", container}}),
            format.empty() ? "FILL IN: its 'format', or a valid 'entry'" : "");
    if (format.empty()) unknown_formats_.insert(path);
    file_containers_[component][name] = container;
  }

  Status add_reload(const std::string& text) {
    constexpr const char* kForm = "--reload COMPONENT=READER";
    const Result<Assignment> reload = parse_assignment(text, kForm, expected_, {"file"});
    if (!reload) return reload.error();
    const std::size_t colon = reload->value.find(':');
    const std::string reader = reload->value.substr(0, colon);
    const std::string signal = colon == std::string::npos ? "HUP" : reload->value.substr(colon + 1);
    if (signal != "HUP" && signal != "USR1" && signal != "USR2") {
      return Error{.message = fmt::format("--reload '{}' has an unknown signal", text),
                   .hint = fmt::format("write {}:HUP, :USR1 or :USR2", kForm)};
    }
    if (!file_containers_.contains(reload->component)) {
      return Error{.code = Code::not_found,
                   .message = fmt::format("--reload '{}' names a component without a file", text),
                   .hint = fmt::format("add --file {}=PATH", reload->component)};
    }
    const std::string notice = reader + ":" + signal;
    if (reloads_.emplace(reload->component, notice).first->second != notice) {
      return Error{.message = fmt::format("--reload names '{}' twice", reload->component),
                   .hint = "the agent sends one signal to one reader of a file; name only one"};
    }
    const bool has_pid_file = found_.contains(reader) && found_.at(reader).has_pid_file;
    const std::vector<std::string> containers = containers_of(reader);
    for (const auto& [name, container] : file_containers_.at(reload->component)) {
      if (container.empty() ? !has_pid_file : !std::ranges::contains(containers, container)) {
        return Error{
            .code = Code::not_found,
            .message =
                fmt::format("--reload '{}' names no component that the agent can signal", text),
            .hint =
                "the reader needs a PID file, or a container that has the file; name it with "
                "--target, or write 'processes' and 'reload' in the agent's configuration"};
      }
      Yaml& file = sections_["files"].at(name);
      file["reload"] = container.empty() ? reader : container;
      if (signal != "HUP") file["signal"] = signal;
    }
    return Ok{};
  }

  // Each container has its own network, so each calling container gets a target.
  Status add_call(const std::string& text) {
    constexpr const char* kForm = "--calls COMPONENT=HOST:PORT";
    const Result<Assignment> call =
        parse_assignment(text, kForm, expected_, {"service", "external", "file"});
    if (!call) return call.error();
    const std::size_t colon = call->value.rfind(':');
    const int port = colon == std::string::npos ? 0 : parse_port(call->value.substr(colon + 1));
    std::string host = call->value.substr(0, colon);
    if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
    if (port == 0 || host.empty() || host.contains('/')) {
      return Error{.message = fmt::format("'{}' must be a host and a port", call->value),
                   .hint = fmt::format("write {}, such as payment=pay.example:443", kForm)};
    }
    const std::string& callee = call->component;
    const Yaml fields = Yaml::map({{"address", host}, {"port", port}});
    bool has_container = false;
    bool has_process = false;
    for (const auto& [caller, running] : found_) {
      if (!std::ranges::contains(expected_.at(caller).needs(), callee)) continue;
      (running.containers.empty() ? has_process : has_container) = true;
      for (const std::string& container : containers_of(caller)) {
        add("services", container + "-to-" + callee, callee,
            Yaml(fields).add("container", container));
      }
    }
    if (has_process || !has_container) {
      add("services", found_.contains(callee) ? "to-" + callee : callee, callee, fields);
    }
    return Ok{};
  }

  const Expected& expected_;
  const Found& found_;
  const Additions& additions_;
  std::map<std::string, std::map<std::string, Yaml>> sections_;
  std::set<std::string> with_service_;
  // By component and target; empty for a file of the host.
  std::map<std::string, std::map<std::string, std::string>> file_containers_;
  std::map<std::string, std::string> reloads_;  // READER:SIGNAL, by component
  std::set<std::string> unknown_formats_;       // paths
};

template <class Target>
std::string in_container(const Target& target) {
  return target.container().empty() ? "" : " in container " + target.container();
}

template <class Targets>
bool has_component(const Targets& targets, const std::string& component) {
  return std::ranges::any_of(targets, [&](const auto& target) {
    const std::string& named = target.second.component();
    return (named.empty() ? target.first : named) == component;
  });
}

}  // namespace

std::string replica_name(const std::string& component, std::size_t index) {
  return index == 0 ? component : fmt::format("{}-{}", component, index + 1);
}

Result<std::string> draft_targets(const Expected& expected, const Found& found,
                                  const Additions& additions, std::string* warnings) {
  TargetDraft draft(expected, found, additions);
  Result<std::string> text = draft.text();
  if (warnings != nullptr) *warnings = draft.warnings();
  return text;
}

void allow_http_faults(const v1::Scenario& scenario, const Found& found, Additions& additions) {
  const Names names(scenario);
  const auto add = [&](const v1::Names& targets, std::vector<std::string>& allowed) {
    for (const std::string& target : targets.of()) {
      const std::optional<Named> named = names.find(target);
      if (!named) continue;
      const std::string& name = named->kind == Kind::need ? named->part : named->whole;
      const auto is_its_call = [&](const std::string& call) {
        return call.starts_with(name + "=");
      };
      if ((found.contains(name) && found.at(name).port != 0) ||
          std::ranges::any_of(additions.calls, is_its_call))
        allowed.push_back(name);
    }
  };
  for (const auto& [name, fault] : scenario.faults()) {
    add(fault.lying(), additions.stale);
    const FaultMethod* const method = method_of(fault);
    if (describes_http_errors(fault) || (method != nullptr && method->reads_http))
      add(fault.has_slow() ? fault.slow() : fault.failing(), additions.http);
  }
}

std::string unknown_format_warning(const std::string& path) {
  return fmt::format(
      "the format of {} is not clear; for config bloat, write its 'format' or a valid 'entry' in "
      "the agent's configuration",
      escape_line(path));
}

std::string describe_targets(const v1::AgentConfig& config) {
  std::vector<std::pair<std::string, std::string>> rows;
  const auto add = [&](const auto& targets, auto describe) {
    for (const std::string& name : sorted_names(targets)) {
      rows.emplace_back(name, describe(targets.at(name)));
    }
  };
  add(config.units(), [](const auto& unit) { return "stop or pause " + unit.unit(); });
  add(config.processes(), [](const auto& process) {
    if (!process.program().empty())
      return fmt::format("pause the program {} ({})", process.program(), process.executable());
    const std::string which =
        process.port() != 0
            ? fmt::format("the process at port {} ({})", process.port(), process.executable())
            : fmt::format("the process of {} ({})", process.pid_file(), process.executable());
    if (process.restart().empty()) return "pause " + which;
    return fmt::format("stop or pause {}, and restart it with: {}", which,
                       fmt::join(process.restart(), " "));
  });
  add(config.containers(), [](const auto& container) {
    if (container.has_pod()) {
      return fmt::format("stop or pause a pod with {}", fmt::join(container.pod().labels(), ", "));
    }
    return fmt::format("stop or pause container {} of {}", container.compose().number(),
                       container.compose().service());
  });
  add(config.services(), [](const auto& service) {
    const std::string host = service.address().empty() ? "" : " of " + service.address();
    const std::string more = service.process().empty()
                                 ? ""
                                 : ", and break all other connections of " + service.process();
    return fmt::format("delay or break connections to port {}{}{}{}{}", service.port(), host,
                       in_container(service), service.stale() ? ", repeat its old answers" : "",
                       more);
  });
  add(config.files(), [](const auto& file) {
    const std::string reload =
        file.reload().empty() ? ""
                              : fmt::format(", and send SIG{} to {}", file.signal(), file.reload());
    return fmt::format("cover {}{} with a larger or unreadable copy{}", file.path(),
                       in_container(file), reload);
  });
  add(config.interfaces(), [](const auto& interface) {
    return fmt::format("drop or delay packets on {}{} to and from {}", interface.interface(),
                       in_container(interface), fmt::join(interface.peers(), ", "));
  });
  add(config.cgroups(), [](const auto& group) {
    return fmt::format("freeze or limit the control group{}{}",
                       group.path().empty() ? "" : " " + group.path(), in_container(group));
  });
  add(config.folders(), [](const auto& folder) { return "fill the disk of " + folder.path(); });
  add(config.commands(), [](const auto& command) {
    return fmt::format("run as {}: {}", command.user(), shown_program(command.start(), command));
  });
  if (config.load().cores() > 0 || config.load().memory() > 0) {
    rows.emplace_back("load", "use processor time or memory");
  }
  if (config.outgoing_calls())
    rows.emplace_back("calls", "delay or break connections from this host to any other");
  std::ranges::stable_sort(rows, {}, [](const auto& row) { return row.first; });
  std::size_t width = 0;
  for (const auto& [name, action] : rows) width = std::max(width, name.size());
  std::string text;
  for (const auto& [name, action] : rows) {
    text += fmt::format("  {:<{}}  {}\n", name, width, escape_line(action));
  }
  return text;
}

std::string describe_other_ports(const Found& found) {
  std::string text;
  for (const auto& [component, running] : found) {
    std::set<int> others;
    for (const auto& [port, on_host] : running.ports) others.insert(port);
    for (const auto& [name, other] : found) {
      if (other.id == running.id) others.erase(other.port);
    }
    if (others.empty()) continue;
    const std::string container = running.containers.empty() ? "" : escape_line(running.id) + ":";
    text += fmt::format("  {0} also listens on {1}: --target {0}={2}{3}\n", component,
                        fmt::join(others, ", "), container, *others.begin());
  }
  return text;
}

std::string describe_missing(const Expected& expected, const v1::AgentConfig& config) {
  std::string text;
  for (const std::string& name : sorted_names(expected)) {
    if (!expected.at(name).expected() || has_component(config.services(), name) ||
        has_component(config.containers(), name) || has_component(config.units(), name) ||
        has_component(config.processes(), name) || has_component(config.files(), name)) {
      continue;
    }
    const v1::ExpectedComponent& one = expected.at(name);
    text += is_server(one)         ? fmt::format("  --target {}=PORT\n", name)
            : one.kind() == "file" ? fmt::format("  --file {}=PATH\n", name)
                                   : fmt::format("  --calls {}=HOST:PORT\n", name);
  }
  return text;
}

}  // namespace chokepoint::discovery
