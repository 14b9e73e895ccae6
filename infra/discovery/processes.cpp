#include "infra/discovery/processes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <fstream>
#include <optional>
#include <sstream>
#include <string_view>

#include "infra/discovery/process.h"
#include "scenarios/model/products.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::discovery {
namespace {

namespace fs = std::filesystem;

struct Listener : Process {
  std::string name = {};
  std::set<int> ports = {};
  std::string unit = {};
  std::set<int> ancestors = {};
  std::set<int> own_ports = {};  // see Running
  bool runs_us = false;          // it is PID 1, or an ancestor of this command

  std::string id() const { return fmt::format("{}:{}", name, *ports.begin()); }
};

// Ports that listen, by the link target of their socket.
std::map<std::string, int> listening_ports(const fs::path& proc) {
  constexpr const char* kListens = "0A";
  std::map<std::string, int> ports;
  for (const char* table : {"net/tcp6", "net/tcp"}) {
    std::ifstream file(proc / table);
    std::string line;
    std::getline(file, line);  // the titles
    while (std::getline(file, line)) {
      std::istringstream fields(line);
      std::string number, local, remote, state, skipped, socket;
      fields >> number >> local >> remote >> state;
      for (int field = 0; field < 5; ++field) fields >> skipped;
      fields >> socket;
      const std::size_t colon = local.find(':');
      if (state != kListens || colon == std::string::npos) continue;
      ports[fmt::format("socket:[{}]", socket)] =
          static_cast<int>(std::strtol(local.c_str() + colon + 1, nullptr, 16));
    }
  }
  return ports;
}

// Empty if the folder cannot be read.
std::vector<fs::path> entries_of(const fs::path& folder) {
  std::vector<fs::path> entries;
  std::error_code error;
  for (fs::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    entries.push_back(entry->path());
  }
  std::ranges::sort(entries);
  return entries;
}

fs::path link_target(const fs::path& link) {
  std::error_code gone;
  return fs::read_symlink(link, gone);
}

std::set<int> ancestors_of(const fs::path& proc, std::string process) {
  std::set<int> ancestors;
  while (true) {
    std::ifstream status(proc / process / "status");
    int parent = 0;
    for (std::string line; parent == 0 && std::getline(status, line);) {
      if (line.starts_with("PPid:")) std::istringstream(line.substr(line.find(':') + 1)) >> parent;
    }
    if (parent == 0 || !ancestors.insert(parent).second) return ancestors;
    process = std::to_string(parent);
  }
}

// The agent takes the topmost process of a program at a port, and refuses if there are several.
std::set<int> own_ports_of(const Listener& listener, const std::vector<Listener>& all) {
  // These carry the connections of others, and those of people.
  constexpr std::array<std::string_view, 4> kTunnels = {"ssh", "sshd", "sshd-session", "kubectl"};
  if (listener.runs_us || listener.executable.empty() ||
      std::ranges::contains(kTunnels, listener.name)) {
    return {};
  }
  std::set<int> ports = listener.ports;
  for (const Listener& other : all) {
    if (other.pid == listener.pid || other.executable != listener.executable ||
        other.ancestors.contains(listener.pid)) {
      continue;
    }
    std::erase_if(ports, [&](int port) { return other.ports.contains(port); });
  }
  return ports;
}

std::vector<Listener> listeners_in(const fs::path& proc) {
  // These forward the published ports of containers.
  constexpr std::array<std::string_view, 3> kForwarders = {"docker-proxy", "rootlesskit",
                                                           "rootlessport"};
  const std::map<std::string, int> ports = listening_ports(proc);
  // Stopping the service that runs this command, such as a CI runner, would be another fault.
  const std::string own_unit = unit_of(proc / "self");
  const std::set<int> own_ancestors = ancestors_of(proc, "self");
  std::vector<Listener> listeners;
  for (const int pid : process_ids(proc)) {
    const fs::path folder = proc / std::to_string(pid);
    Listener listener;
    if (!(std::ifstream(folder / "comm") >> listener.name)) continue;  // it has ended
    if (std::ranges::contains(kForwarders, listener.name)) continue;
    for (const fs::path& file : entries_of(folder / "fd")) {
      const auto port = ports.find(link_target(file).string());
      if (port != ports.end()) listener.ports.insert(port->second);
    }
    std::optional<Process> process =
        listener.ports.empty() ? std::nullopt : read_process(pid, proc);
    if (!process) continue;
    static_cast<Process&>(listener) = *std::move(process);
    if (std::string unit = unit_of(folder); unit != own_unit) listener.unit = std::move(unit);
    listener.ancestors = ancestors_of(proc, folder.filename());
    listener.runs_us = listener.pid <= 1 || own_ancestors.contains(listener.pid);
    listeners.push_back(std::move(listener));
  }
  for (Listener& listener : listeners) listener.own_ports = own_ports_of(listener, listeners);
  return listeners;
}

// Redis Sentinel is the program of Redis, and shows its role only in its command line.
bool is_failover(const Listener& listener) {
  const std::string line = fmt::format("{}", fmt::join(listener.command, " "));
  const Product& role = product_in(line);
  return role.role == ProductRole::failover && role.protocol == product_in(listener.name).protocol;
}

// Paths in the command line, also those of --option=PATH.
std::vector<fs::path> argument_paths(const Listener& listener) {
  const fs::path folder = link_target(listener.folder / "cwd");
  std::vector<fs::path> paths;
  for (std::size_t i = 1; i < listener.command.size(); ++i) {
    const std::string& word = listener.command[i];
    paths.push_back((folder / word.substr(word.find('=') + 1)).lexically_normal());
  }
  return paths;
}

// Looks in the command line, beside its paths, in the working directory and in /run.
fs::path pid_file_of(const Listener& listener) {
  std::vector<fs::path> folders = {link_target(listener.folder / "cwd"), "/run"};
  std::vector<fs::path> files = argument_paths(listener);
  for (const fs::path& path : files) folders.insert(folders.end(), {path, path.parent_path()});
  for (const fs::path& folder : entries_of("/run")) folders.push_back(folder);
  for (const fs::path& folder : folders) {
    for (const fs::path& file : entries_of(folder)) files.push_back(file);
  }
  for (const fs::path& file : files) {
    std::error_code error;
    if (file.extension() != ".pid" || !fs::is_regular_file(file, error)) continue;
    long pid = 0;
    if (std::ifstream(file) >> pid && std::to_string(pid) == listener.folder.filename())
      return file;
  }
  return {};
}

// A restart must write the PID file again. That is certain only if the command line names it.
void add_process_target(const Listener& listener, const fs::path& pid_file, Running& running) {
  running.is_pause_only = true;
  if (pid_file.empty() || listener.executable.empty() || listener.runs_us) return;
  running.has_pid_file = true;
  running.section = "processes";
  running.target =
      Yaml::map({{"pid_file", pid_file.string()}, {"executable", listener.executable}});
  std::error_code error;
  if (!std::ranges::contains(argument_paths(listener), pid_file) ||
      !listener.command.front().starts_with('/') ||
      !fs::equivalent(listener.command.front(), listener.executable, error)) {
    return;
  }
  running.target.add("restart", Yaml::list(listener.command));
  running.is_pause_only = false;
}

Running candidate_of(const Listener& listener, bool is_unit) {
  Running running{.id = is_unit ? listener.unit : listener.id(),
                  .label = is_unit ? listener.unit : listener.name,
                  .script = script_of(listener),
                  .product = is_failover(listener) ? "sentinel" : product_of_program(listener.name),
                  .pid = listener.pid,
                  .ancestors = listener.ancestors,
                  .executable = listener.executable,
                  .own_ports = listener.own_ports};
  for (const int port : listener.ports) running.ports[port] = port;
  const fs::path pid_file = pid_file_of(listener);
  if (is_unit) {
    running.section = "units";
    running.target = Yaml::map({{"unit", listener.unit}});
  } else {
    add_process_target(listener, pid_file, running);
  }
  if (!pid_file.empty()) running.aliases.insert(name_key(pid_file.stem().string()));
  if (const std::vector<std::string> words = split_words(listener.name); !words.empty())
    running.aliases.insert(name_key(words.back()));
  return at_usual_port(running);
}

// The workers of one server have the same ID, and count once.
void merge_candidate(std::vector<Running>& candidates, Running running) {
  const auto same = std::ranges::find(candidates, running.id, &Running::id);
  if (same == candidates.end()) {
    candidates.push_back(std::move(running));
    return;
  }
  if (same->section.empty() && (!running.section.empty() || same->own_ports.empty())) {
    std::swap(*same, running);
  }
  if (same->product.empty()) same->product = running.product;
  same->aliases.merge(running.aliases);
  same->ports.merge(running.ports);
  *same = at_usual_port(*same);
}

std::vector<Process> portless_among(const fs::path& proc, const std::vector<Listener>& listeners) {
  std::set<int> excluded = ancestors_of(proc, "self");
  excluded.insert(1);
  for (const Listener& listener : listeners) {
    excluded.insert(listener.pid);
    excluded.insert(listener.ancestors.begin(), listener.ancestors.end());
  }
  const std::string own_network = network_of(proc / "self");
  std::vector<Process> found;
  for (const int pid : process_ids(proc)) {
    auto process = excluded.contains(pid) ? std::nullopt : read_process(pid, proc);
    if (process && network_of(process->folder) == own_network && !is_plumbing(*process) &&
        first_process_of(*process).pid == pid)
      found.push_back(*std::move(process));
  }
  return found;
}

std::vector<Running> portless_programs(const fs::path& proc,
                                       const std::vector<Listener>& listeners) {
  std::vector<Running> programs;
  for (const Process& process : portless_among(proc, listeners)) {
    const std::string name = program_name(process);
    if (const auto same = std::ranges::find(programs, name, &Running::id); same != programs.end()) {
      if (same->executable == process.executable) ++same->copies;
      continue;
    }
    programs.push_back(
        {.id = name,
         .what = name + ", without a port",
         .section = "processes",
         .target = Yaml::map({{"program", name}, {"executable", process.executable}}),
         .pid = process.pid,
         .ancestors = ancestors_of(proc, std::to_string(process.pid)),
         .executable = process.executable,
         .is_pause_only = true,
         .copies = 1});
  }
  return programs;
}

}  // namespace

std::vector<Process> portless_processes(const std::string& program) {
  std::vector<Process> found = portless_among("/proc", listeners_in("/proc"));
  std::erase_if(found, [&](const Process& one) { return program_name(one) != program; });
  std::ranges::stable_sort(found, {}, start_time_of);
  return found;
}

void add_processes(Candidates& found, const fs::path& proc) {
  const std::vector<Listener> listeners = listeners_in(proc);
  found[kWithoutPort] = portless_programs(proc, listeners);
  for (const Listener& listener : listeners) {
    const std::string key = is_failover(listener) ? "sentinel" : name_key(listener.name);
    const std::string unit_key =
        name_key(listener.unit.substr(0, listener.unit.find_first_of("@.")));
    // A supervisor with several servers is not the service of one of them.
    const bool is_shared = std::ranges::any_of(listeners, [&](const Listener& other) {
      return other.unit == listener.unit && other.id() != listener.id();
    });
    if (!listener.unit.empty()) {
      Running unit = candidate_of(listener, true);
      if (is_shared) {
        unit.script.clear();
        unit.product = product_in(listener.unit).name;
      }
      merge_candidate(found[unit_key], std::move(unit));
      if (key == unit_key) continue;
    }
    merge_candidate(found[key], candidate_of(listener, !listener.unit.empty() && !is_shared));
  }
}

}  // namespace chokepoint::discovery
