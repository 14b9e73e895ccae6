#include "cli/commands/running.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <memory>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "gameday/export/cluster.h"
#include "import/facts.h"
#include "scenarios/loader/document_writer.h"
#include "scenarios/loader/text_file.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;

constexpr int kHighestPort = 65535;

std::string url_of(const std::string& host, int port) {
  return fmt::format("http://{}:{}/", host, port);
}

// Ports that listen on this host, by the number of their socket.
std::map<std::string, int> listening_ports() {
  constexpr const char* kListens = "0A";
  std::map<std::string, int> ports;
  for (const char* table : {"/proc/net/tcp6", "/proc/net/tcp"}) {
    std::ifstream file(table);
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
      ports[fmt::format("socket:[{}]", socket)] = std::stoi(local.substr(colon + 1), nullptr, 16);
    }
  }
  return ports;
}

// The lowest port on which the process listens; 0: none, or it may not be looked at.
int port_of(const fs::path& process, const std::map<std::string, int>& ports) {
  int lowest = 0;
  std::error_code error;
  for (fs::directory_iterator file(process / "fd", error), end; !error && file != end;
       file.increment(error)) {
    std::error_code gone;
    const auto found = ports.find(fs::read_symlink(file->path(), gone).string());
    if (found != ports.end() && (lowest == 0 || found->second < lowest)) lowest = found->second;
  }
  return lowest;
}

// The systemd service that the process belongs to, such as "nginx.service"; empty: none.
std::string unit_of(const fs::path& process) {
  std::ifstream groups(process / "cgroup");
  for (std::string line; std::getline(groups, line);) {
    std::string last = fs::path(line.substr(line.rfind(':') + 1)).filename();
    if (last.ends_with(".service") && !last.starts_with("user@")) return last;
  }
  return "";
}

// Workers of one server and replicas of one service have the same ID, and count once.
void add_candidate(std::vector<Running>& candidates, const Running& running) {
  if (std::ranges::count(candidates, running.id, &Running::id) == 0) candidates.push_back(running);
}

void add_processes(Candidates& found) {
  const std::map<std::string, int> ports = listening_ports();
  std::error_code error;
  for (fs::directory_iterator process("/proc", error), end; !error && process != end;
       process.increment(error)) {
    std::string name;
    if (!(std::ifstream(process->path() / "comm") >> name)) continue;  // no process, or it ended
    const int port = port_of(process->path(), ports);
    if (port == 0) continue;
    const std::string unit = unit_of(process->path());
    Running running{.id = unit.empty() ? fmt::format("{}:{}", name, port) : unit,
                    .what = fmt::format("{}, port {}", unit.empty() ? name : unit, port),
                    .port = port,
                    .url = url_of("127.0.0.1", port)};
    if (!unit.empty()) {
      running.section = "units";
      running.target = fmt::format("{{unit: {}}}", yaml_scalar(unit));
      add_candidate(found[import::key_of(unit.substr(0, unit.find_first_of("@.")))], running);
    }
    add_candidate(found[import::key_of(name)], running);
  }
}

// What a command prints, line by line; nothing if it fails.
std::vector<std::string> lines_of(const char* command) {
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> output(::popen(command, "r"), ::pclose);
  std::string text;
  for (int character = 0; output && (character = std::fgetc(output.get())) != EOF;) {
    text += static_cast<char>(character);
  }
  std::istringstream stream(text);
  std::vector<std::string> lines;
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

int number_at(std::string_view text) {
  int number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number > 0 && number <= kHighestPort ? number : 0;
}

// Of "com.docker.compose.service=web,other=x".
std::string label(const std::string& labels, const std::string& key) {
  std::istringstream each(labels);
  for (std::string one; std::getline(each, one, ',');) {
    if (one.starts_with(key + "=")) return one.substr(key.size() + 1);
  }
  return "";
}

void add_containers(Candidates& found) {
  const auto lines = lines_of("timeout 5 docker ps --no-trunc --format '{{json .}}' 2> /dev/null");
  for (const std::string& line : lines) {
    const auto container = nlohmann::json::parse(line, nullptr, /*allow_exceptions=*/false);
    if (!container.is_object()) continue;
    const std::string labels = container.value("Labels", "");
    const std::string service = label(labels, "com.docker.compose.service");
    const std::string project = label(labels, "com.docker.compose.project");
    const std::string ports = container.value("Ports", "");  // "0.0.0.0:8080->80/tcp", or "80/tcp"
    if (service.empty() || project.empty() || ports.empty()) continue;
    const std::string first = ports.substr(0, ports.find(','));
    const std::size_t arrow = first.find("->");
    const int port = number_at(arrow == std::string::npos ? first : first.substr(arrow + 2));
    const int published =
        arrow == std::string::npos ? 0 : number_at(first.substr(first.rfind(':', arrow) + 1));
    if (port == 0) continue;
    std::vector<Running>& candidates = found[import::key_of(service)];
    std::erase_if(candidates, [&](const Running& other) {  // its published port is a process, too
      return other.section != "containers" && other.port == published;
    });
    const std::string id = project + "/" + service;
    add_candidate(candidates, Running{.id = id,
                                      .what = fmt::format("container {}, port {}",
                                                          container.value("Names", ""), port),
                                      .port = port,
                                      .section = "containers",
                                      .target = fmt::format("{{compose: {}}}", yaml_scalar(id)),
                                      .url = published == 0 ? "" : url_of("127.0.0.1", published)});
  }
}

// Such as those of the deployment `web` and of the service `web-service`.
bool are_same_pods(const controller::Pods& one, const controller::Pods& other) {
  return one.in == other.in && one.nodes == other.nodes &&
         (std::ranges::includes(one.labels, other.labels) ||
          std::ranges::includes(other.labels, one.labels));
}

Running candidate_of(const std::string& name, const controller::Pods& pods) {
  std::vector<std::string> labels;
  for (const auto& [key, value] : pods.labels) labels.push_back(yaml_scalar(key + "=" + value));
  return {.id = pods.in + "/" + name,
          .what = fmt::format("pods of {}, port {}, in namespace {}", name, pods.port, pods.in),
          .port = pods.nodes.empty() ? 0 : pods.port,
          .section = "containers",
          .target = fmt::format("labels: [{}], namespace: {}", fmt::join(labels, ", "),
                                yaml_scalar(pods.in)),
          .nodes = pods.nodes,
          .url = pods.address.empty() ? "" : fmt::format("http://{}/", pods.address)};
}

}  // namespace

Candidates running_here() {
  Candidates found;
  add_processes(found);
  add_containers(found);
  return found;
}

Result<Candidates> running_in_cluster(const std::string& file, const std::string& in_namespace) {
  const Result<std::string> text = read_text_file(file);
  if (!text) return text.error();
  const Result<controller::Cluster> cluster = controller::Cluster::read(*text, file);
  if (!cluster) return cluster.error();
  Candidates found;
  std::map<std::string, std::vector<controller::Pods>> seen;  // parallel to `found`
  std::set<std::string> namespaces;
  for (const std::string& name : cluster->names()) {
    const std::string key = import::key_of(name);
    for (controller::Pods& pods : cluster->find(name)) {
      if (pods.in.empty()) pods.in = "default";
      namespaces.insert(pods.in);
      if (!in_namespace.empty() && pods.in != in_namespace) continue;
      const auto same = std::ranges::find_if(
          seen[key], [&](const auto& other) { return are_same_pods(pods, other); });
      if (same == seen[key].end()) {
        seen[key].push_back(pods);
        found[key].push_back(candidate_of(name, pods));
      } else if (Running& first = found[key][same - seen[key].begin()]; first.port == 0) {
        first = candidate_of(name, pods);
      }
    }
  }
  if (!found.empty()) return found;
  return Error{.code = Code::not_found,
               .message = fmt::format("{} has no namespace '{}'", file, in_namespace),
               .hint = fmt::format("choose one of {}", fmt::join(namespaces, ", "))};
}

}  // namespace chokepoint::cli
