#include "scenarios/loader/config_rules.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <nlohmann/json.hpp>
#include <vector>

#include "base/address.h"
#include "base/sorted.h"
#include "scenarios/loader/read_message.h"
#include "scenarios/model/pod_address.h"

namespace chokepoint {
namespace {

struct BrokenRule {
  Path message;       // that has the field
  std::string field;  // empty: the message as a whole
  Mistake mistake;
};
using BrokenRules = std::vector<BrokenRule>;

// As the kernel takes them, and nothing that a rule could be made of.
bool is_interface_name(const std::string& name) {
  constexpr std::size_t kLongestName = 15;
  return !name.empty() && name.size() <= kLongestName &&
         std::ranges::all_of(name, [](unsigned char letter) {
           return std::isalnum(letter) != 0 || letter == '.' || letter == '_' || letter == '-';
         });
}

template <class WithFiles>
int count_certificate_files(const WithFiles& files) {
  return (files.authority().empty() ? 0 : 1) + (files.certificate().empty() ? 0 : 1) +
         (files.key().empty() ? 0 : 1);
}

class AgentRules {
 public:
  explicit AgentRules(const v1::AgentConfig& config) : config_(config) {}

  BrokenRules run() {
    absolute(Path(), "state", config_.state());
    if (!config_.metrics().empty()) absolute(Path(), "metrics", config_.metrics());
    if (count_certificate_files(config_.controller()) % 3 != 0) {
      refuse(Path(), "controller", "'authority', 'certificate' and 'key' belong together");
    }
    each("containers", config_.containers());
    each("services", config_.services());
    each("cgroups", config_.cgroups());
    each("folders", config_.folders());
    each("commands", config_.commands());
    each("processes", config_.processes());
    each("files", config_.files());
    each("interfaces", config_.interfaces());
    for (const std::string& name : sorted_names(config_.pods().calls())) {
      const std::string& address = config_.pods().calls().at(name);
      if (ServerAddress::parse(address)) continue;
      refuse(Path() / "pods" / "calls", name, fmt::format("'{}' must be HOST:PORT", address),
             "for example db.example.com:5432");
    }
    return std::move(broken_);
  }

 private:
  template <class Targets>
  void each(std::string_view section, const Targets& targets) {
    for (const std::string& name : sorted_names(targets)) {
      check(Path() / section / name, targets.at(name));
    }
  }

  void refuse(const Path& path, const std::string& field, const std::string& message,
              const std::string& hint = "") {
    broken_.push_back({.message = path, .field = field, .mistake = {message, hint}});
  }

  // The guardian works in another folder.
  void absolute(const Path& path, const std::string& field, const std::string& file) {
    if (file.starts_with('/')) return;
    refuse(path, field, fmt::format("'{}' must be an absolute path", file), "begin with /");
  }

  void known_container(const Path& path, const std::string& container) {
    if (container.empty() || config_.containers().contains(container)) return;
    refuse(path, "container", fmt::format("there is no container '{}'", container),
           "name one of 'containers'");
  }

  void check(const Path& path, const v1::ContainerTarget& container) {
    const std::string& service = container.compose().service();
    const std::size_t slash = service.find('/');
    const bool is_whole = slash != 0 && slash != std::string::npos && slash + 1 < service.size();
    if (!container.has_compose() || is_whole) return;
    refuse(path, "", fmt::format("'{}' must be PROJECT/SERVICE", service), "for example shop/cart");
  }

  void check(const Path& path, const v1::ServiceTarget& service) {
    known_container(path, service.container());
    if (!service.address().empty() && !is_host(service.address())) {
      refuse(path, "address",
             fmt::format("'{}' must be the IP address or the name of a host", service.address()),
             "write it without a port or a scheme, for example api.example.com");
    }
    if (!service.false_address().empty() && !is_ip_address(service.false_address())) {
      refuse(path, "false_address",
             fmt::format("'{}' must be an IP address", service.false_address()));
    }
    for (const std::string& name : sorted_names(service.false_results())) {
      const std::string& json = service.false_results().at(name).result();
      if (nlohmann::json::accept(json)) continue;
      refuse(path / "false_results" / name, "result", fmt::format("'{}' must be JSON", json),
             "a text needs quotes of its own: result: '\"0x0\"'");
    }
    if (!service.proxy().empty()) absolute(path, "proxy", service.proxy());
    const std::string& process = service.process();
    if (process.empty()) return;
    if (!service.address().empty()) {
      refuse(path, "process", "a service with an 'address' has no process on this host",
             "remove one of them");
    } else if (!config_.processes().contains(process) && !config_.units().contains(process) &&
               !config_.containers().contains(process)) {
      refuse(path, "process", fmt::format("there is no process '{}'", process),
             "name one of 'processes', 'units' or 'containers'");
    }
  }

  void check(const Path& path, const v1::CgroupTarget& group) {
    known_container(path, group.container());
    if (group.container().empty()) absolute(path, "", group.path());
  }

  void check(const Path& path, const v1::CommandTarget& command) {
    for (const auto& [field, program] : {std::pair("start", &command.start()),
                                         {"check", &command.check()},
                                         {"undo", &command.undo()}}) {
      if (program->empty() || program->Get(0).starts_with('/')) continue;
      refuse(path, field, fmt::format("'{}' must be an absolute path", program->Get(0)),
             "programs run without PATH and without a shell: [/usr/bin/redis-cli, flushall]");
    }
    if (command.undo().empty() && !command.one_time()) {
      refuse(path, "", "a command needs an 'undo'",
             "if it has nothing to undo, like a failover or a flush, write 'one_time: true'");
    }
    for (const std::string& variable : command.environment()) {
      const std::size_t equals = variable.find('=');
      if (equals != 0 && equals != std::string::npos) continue;
      refuse(path, "environment", "each variable must be NAME=VALUE", "for example LANG=C");
    }
  }

  void check(const Path& path, const v1::FolderTarget& folder) {
    absolute(path, "", folder.path());
  }

  void check(const Path& path, const v1::ProcessTarget& process) {
    const char* const by = process.port() != 0          ? "port"
                           : !process.program().empty() ? "program"
                                                        : "pid_file";
    const bool has_pid_file = process.port() == 0 && process.program().empty();
    if (has_pid_file == process.pid_file().empty() ||
        (!has_pid_file && !process.restart().empty())) {
      return refuse(path, "", "a process needs either 'pid_file' or 'port'",
                    "for example pid_file: /run/nginx.pid; only with that can it have a 'restart'. "
                    "One without a port can be named by its 'program'");
    }
    if (process.number() != 0 && process.program().empty())
      refuse(path, "number", "'number' needs a 'program'", "remove it");
    if (has_pid_file) absolute(path, "pid_file", process.pid_file());
    absolute(path, "executable", process.executable());
    if (!process.restart().empty()) absolute(path, "restart", process.restart(0));
    const auto [other, is_first] = process_names_.emplace(
        has_pid_file ? process.pid_file()
                     : fmt::format("{} {} {} {}", process.port(), process.program(),
                                   std::max(process.number(), 1U), process.executable()),
        path.steps.back());
    if (is_first) return;
    refuse(path, "", fmt::format("'{}' has the same {}", other->second, by),
           "give each process one name, so that it has one fault at a time");
  }

  void check(const Path& path, const v1::FileTarget& file) {
    absolute(path, "path", file.path());
    known_container(path, file.container());
    const bool is_reader = file.container().empty() ? config_.processes().contains(file.reload())
                                                    : file.reload() == file.container();
    if (is_reader && file.container().empty() &&
        config_.processes().at(file.reload()).pid_file().empty()) {
      refuse(path, "reload", fmt::format("the agent can only pause '{}'", file.reload()),
             "name that process by its 'pid_file'");
    }
    if (file.reload().empty() || is_reader) return;
    refuse(path, "reload", fmt::format("there is no process '{}'", file.reload()),
           "name one that stands under 'processes'");
  }

  void check(const Path& path, const v1::InterfaceTarget& target) {
    if (target.interface() != "*" && !is_interface_name(target.interface())) {
      refuse(path, "", fmt::format("'{}' must be the name of an interface", target.interface()),
             "for example eth0");
    }
    for (const std::string& peer : target.peers()) {
      if (is_network(peer)) continue;
      refuse(path, "", fmt::format("'{}' is no network", peer), "for example 10.77.0.0/16");
    }
    known_container(path, target.container());
  }

  const v1::AgentConfig& config_;
  std::map<std::string, std::string> process_names_;  // by what identifies them
  BrokenRules broken_;
};

BrokenRules broken_rules(const v1::AgentConfig& config) { return AgentRules(config).run(); }

BrokenRules broken_rules(const v1::ControllerConfig& config) {
  constexpr const char* kAddCertificates =
      "write 'authority', 'certificate' and 'key', made by: chokepoint pki; or ";
  const int given = count_certificate_files(config);
  BrokenRules broken;
  if (given == 0 && !is_loopback(config.listen())) {
    broken.push_back(
        {Path(),
         "listen",
         {fmt::format("{} can be reached from other hosts, and there are no certificates",
                      config.listen()),
          fmt::format("{}listen on 127.0.0.1", kAddCertificates), Code::denied}});
  }
  if (given % 3 != 0) {
    broken.push_back({Path(),
                      !config.authority().empty() ? "authority"
                      : config.key().empty()      ? "certificate"
                                                  : "key",
                      {"'authority', 'certificate' and 'key' come together",
                       "write all three, or, on the loopback interface, none"}});
  }
  if (given == 0 && !config.http().empty() && !is_loopback(config.http())) {
    broken.push_back(
        {Path(),
         "http",
         {fmt::format("'http' is {}, which other hosts can reach, and there are no certificates",
                      config.http()),
          fmt::format("{}set 'http' to 127.0.0.1:PORT", kAddCertificates), Code::denied}});
  }
  return broken;
}

template <class Config>
Errors check_config_text(std::string_view text, const std::string& name, std::string_view hint) {
  const Source source(name, text, 0);
  Problems problems;
  Config config;
  if (const auto read = read_source(source, config, hint, problems)) {
    for (const BrokenRule& rule : broken_rules(config)) {
      if (!rule.field.empty()) {
        read->refuse(rule.message, {rule.field}, rule.mistake);
      } else if (!read->unread.touches(rule.message)) {
        read->refuse(rule.message, {}, rule.mistake);
      }
    }
  }
  return problems.take();
}

}  // namespace

Status check_config_rules(const v1::AgentConfig& config) {
  const BrokenRules broken = broken_rules(config);
  if (broken.empty()) return Ok{};
  const BrokenRule& first = broken.front();
  const Path path = first.field.empty() ? first.message : first.message / first.field;
  return Error{.message = fmt::format("{}: {}", fmt::join(path.steps, "."), first.mistake.message),
               .hint = first.mistake.hint};
}

Status check_config_rules(const v1::ControllerConfig& config) {
  const BrokenRules broken = broken_rules(config);
  if (broken.empty()) return Ok{};
  const Mistake& first = broken.front().mistake;
  return Error{.code = first.code, .message = first.message, .hint = first.hint};
}

Errors check_agent_config_text(std::string_view text, const std::string& name) {
  return check_config_text<v1::AgentConfig>(text, name, "begin with 'agent: its-name'");
}

Errors check_controller_config_text(std::string_view text, const std::string& name) {
  return check_config_text<v1::ControllerConfig>(text, name, "begin with 'controller: its-name'");
}

}  // namespace chokepoint
