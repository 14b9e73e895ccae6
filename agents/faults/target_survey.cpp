#include "agents/faults/target_survey.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <map>
#include <string>
#include <vector>

#include "agents/faults/target_process.h"
#include "agents/system/process.h"
#include "agents/system/sockets.h"
#include "agents/targets/containers.h"
#include "base/shell.h"

namespace chokepoint::agents {
namespace {

v1::PartStart start_of_process(const v1::ProcessIdentity& process) {
  timespec now{};
  ::clock_gettime(CLOCK_BOOTTIME, &now);
  v1::PartStart start;
  start.set_id(fmt::format("{}/{}", process.pid(), process.started()));
  start.set_age_s(static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) / 1e9 -
                  static_cast<double>(process.started()) /
                      static_cast<double>(::sysconf(_SC_CLK_TCK)));
  return start;
}

// That of the oldest process with one of the sockets, because workers come and go. If the agent may
// not see it, a new socket shows a new start.
v1::PartStart start_of_port(const Inodes& sockets, std::vector<v1::ProcessIdentity> processes) {
  std::ranges::stable_sort(processes, {}, &v1::ProcessIdentity::started);
  for (const v1::ProcessIdentity& process : processes) {
    if (std::ranges::any_of(sockets_of({process.pid()}),
                            [&](std::uint64_t one) { return sockets.contains(one); }))
      return start_of_process(process);
  }
  v1::PartStart start;
  start.set_id(std::to_string(*sockets.begin()));
  return start;
}

class TargetSurvey {
 public:
  explicit TargetSurvey(const v1::AgentConfig& config) : config_(config) {}

  void add_process(const std::string& name) {
    // A program may listen on a port that the kernel chooses anew at each start.
    constexpr std::uint16_t kFirstEphemeralPort = 32768;
    if (is_pod(name)) return;
    const Result<v1::ProcessIdentity> process = target_process(config_, name);
    if (!process && process.error().code == Code::denied) return;
    const std::string part = "the process " + name;
    add(part, process ? "" : "it does not run", name);
    if (!process) return;
    starts_[part] = start_of_process(*process);
    std::map<std::string, Inodes> ports;
    for (const InetSocket& listener : listeners_of(*process)) {
      if (listener.local.port < kFirstEphemeralPort)
        ports[fmt::format("port {} of {}", listener.local.port, name)].insert(listener.inode);
    }
    for (const auto& [port, sockets] : ports) {
      add(port, "", name);
      starts_[port] = start_of_port(sockets, family_of(*process));
    }
  }

  void add_service(const std::string& name) {
    const auto found = config_.services().find(name);
    if (found == config_.services().end()) return;
    const v1::ServiceTarget& service = found->second;
    if (!service.address().empty() || is_pod(service.container())) return;
    const std::string& owner =
        service.container().empty() ? service.process() : service.container();
    const std::string part = fmt::format("port {} of {}", service.port(), name);
    const Inodes sockets = listeners_at(service);
    add(part, sockets.empty() ? "nothing listens there" : "", owner.empty() ? name : owner);
    if (!sockets.empty() && !starts_.contains(part))
      starts_[part] = start_of_port(sockets, all_processes());
  }

  void write(v1::OrderOutcome& outcome) const {
    for (const auto& [name, part] : parts_) *outcome.add_parts() = part;
    for (const auto& [name, start] : starts_) (*outcome.add_starts() = start).set_part(name);
  }

 private:
  // A pod may come back on another node.
  bool is_pod(const std::string& name) const {
    return config_.containers().contains(name) && config_.containers().at(name).has_pod();
  }

  Inodes listeners_at(const v1::ServiceTarget& service) const {
    std::string network = "self";
    if (!service.container().empty()) {
      const Result<Container> container = find_container(config_, service.container());
      if (!container) return {};
      network = std::to_string(container->network.pid());
    }
    Inodes sockets;
    for (const InetSocket& one :
         service.speaks() == "dns" ? udp_sockets(network) : tcp_sockets(network)) {
      if (one.is_listener() && one.local.port == service.port()) sockets.insert(one.inode);
    }
    return sockets;
  }

  // The `restart` command of a process is not shown: it may contain secrets.
  std::string cure_for(const std::string& target) const {
    if (config_.units().contains(target))
      return fmt::format("run `systemctl restart {}` there",
                         shell_quoted(config_.units().at(target).unit()));
    if (!config_.containers().contains(target))
      return fmt::format("start {} again, and check it with `ss -ltnp`", target);
    const std::string& service = config_.containers().at(target).compose().service();
    const std::size_t slash = service.find('/');
    return fmt::format("run `docker compose -p {} restart {}` there",
                       shell_quoted(service.substr(0, slash)),
                       shell_quoted(service.substr(slash + 1)));
  }

  void add(const std::string& name, const std::string& problem, const std::string& target) {
    v1::SurveyedPart& part = parts_[name];
    part.set_name(name);
    part.set_ready(problem.empty() ? 1 : 0);
    part.set_problem(problem);
    part.set_cure(cure_for(target));
  }

  const v1::AgentConfig& config_;
  std::map<std::string, v1::SurveyedPart> parts_;
  std::map<std::string, v1::PartStart> starts_;
};

}  // namespace

void survey_targets(const v1::AgentConfig& config, const v1::SurveyOrder& order,
                    v1::OrderOutcome& outcome) {
  TargetSurvey survey(config);
  for (const v1::CountedTarget& target : order.targets())
    target.has_service() ? survey.add_service(target.service())
                         : survey.add_process(target.process());
  survey.write(outcome);
}

}  // namespace chokepoint::agents
