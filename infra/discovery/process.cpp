#include "infra/discovery/process.h"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <cctype>
#include <cstdint>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string_view>
#include <utility>

#include "base/hyphenated.h"

namespace chokepoint::discovery {
namespace {

namespace fs = std::filesystem;

// "python" for /usr/bin/python3.11.
std::string without_version(const std::string& executable) {
  const std::string name = fs::path(executable).filename();
  return name.substr(0, name.find_last_not_of("0123456789.-") + 1);
}

bool is_interpreter(const std::string& executable) {
  constexpr auto kInterpreters = std::to_array<std::string_view>(
      {"python", "pypy", "node", "nodejs", "deno", "bun", "java", "ruby", "php", "perl", "dotnet",
       "lua", "luajit", "bash", "dash", "sh"});
  return std::ranges::contains(kInterpreters, without_version(executable));
}

bool is_python_module(const Process& process, std::size_t word) {
  return process.command[word - 1] == "-m" && without_version(process.executable) == "python";
}

// The position of the script or module among the words of an interpreter's command; 0 if it has
// none. The words after the first positional one belong to the program, and may be secret.
std::size_t script_position(const Process& process, const fs::path& folder) {
  constexpr auto kBeforeOtherFiles = std::to_array<std::string_view>(
      {"-r", "--require", "--import", "--loader", "--env-file", "--config"});
  const bool is_java = without_version(process.executable) == "java";
  const std::vector<std::string>& words = process.command;
  for (std::size_t i = 1; i < words.size() && words[i] != "-c" && words[i] != "-e"; ++i) {
    if (words[i].starts_with('-') || std::ranges::contains(kBeforeOtherFiles, words[i - 1]))
      continue;
    std::error_code error;
    const bool is_file =
        fs::is_regular_file(process.folder / "root" / (folder / words[i]).relative_path(), error);
    if (is_python_module(process, i) || (is_file && (!is_java || words[i - 1] == "-jar"))) return i;
    if (!words[i - 1].starts_with('-') && words[i] != "run") break;
  }
  return 0;
}

// A script such as server.js is named after its folder.
std::string name_of_script(const fs::path& script) {
  constexpr auto kCommonNames = std::to_array<std::string_view>(
      {"__main__", "app", "bin",   "build", "cli",    "current", "dist",
       "index",    "lib", "local", "main",  "manage", "opt",     "run",
       "server",   "src", "srv",   "start", "usr",    "var",     "www"});
  for (fs::path part = script.parent_path() / script.stem(); part.has_filename();
       part = part.parent_path()) {
    if (!std::ranges::contains(kCommonNames, part.filename().string())) return part.filename();
  }
  return script.stem();
}

std::string interpreted_name(const Process& process) {
  std::error_code error;
  const fs::path folder = fs::read_symlink(process.folder / "cwd", error);
  if (const std::size_t at = script_position(process, folder); at != 0) {
    const std::string& word = process.command[at];
    return is_python_module(process, at) ? word.substr(0, word.find('.'))
                                         : name_of_script((folder / word).lexically_normal());
  }
  // A program that has replaced its command line, as gunicorn does, puts its name first.
  const std::string first = process.command.empty() ? "" : process.command.front();
  const std::string title = fs::path(first.substr(0, first.find_first_of(" :"))).filename();
  return without_version(title.empty() ? process.executable : title);
}

std::optional<Process> parent_of(const Process& process) {
  return read_process(process.parent, process.folder.parent_path());
}

}  // namespace

std::vector<int> process_ids(const fs::path& proc) {
  std::vector<int> ids;
  std::error_code error;
  for (fs::directory_iterator entry(proc, error), end; !error && entry != end;
       entry.increment(error)) {
    const long pid = std::strtol(entry->path().filename().c_str(), nullptr, 10);
    if (pid > 0) ids.push_back(static_cast<int>(pid));
  }
  std::ranges::sort(ids);
  return ids;
}

std::optional<Process> read_process(int pid, const fs::path& proc) {
  Process process{.folder = proc / std::to_string(pid), .pid = pid};
  std::ifstream status(process.folder / "status");
  std::string line;
  while (!line.starts_with("PPid:")) {
    if (!std::getline(status, line)) return std::nullopt;
  }
  std::istringstream(line.substr(line.find(':') + 1)) >> process.parent;
  constexpr std::string_view kDeleted = " (deleted)";
  std::error_code error;
  process.executable = fs::read_symlink(process.folder / "exe", error);
  if (process.executable.ends_with(kDeleted))
    process.executable.resize(process.executable.size() - kDeleted.size());
  std::ifstream words(process.folder / "cmdline");
  for (std::string word; std::getline(words, word, '\0');) process.command.push_back(word);
  return process;
}

std::string unit_of(const fs::path& folder) {
  std::ifstream groups(folder / "cgroup");
  for (std::string line; std::getline(groups, line);) {
    std::string last = fs::path(line.substr(line.rfind(':') + 1)).filename();
    if (last.ends_with(".service") && !line.contains("/user@")) return last;
  }
  return "";
}

std::string script_of(const Process& process) {
  constexpr std::array<std::string_view, 11> kEndings = {
      ".py", ".js", ".mjs", ".cjs", ".ts", ".jar", ".rb", ".php", ".pl", ".dll", ".exs"};
  for (std::size_t i = 1; i < process.command.size(); ++i) {
    const fs::path word = process.command[i];
    if (std::ranges::contains(kEndings, word.extension().string())) return word.stem();
    if (is_python_module(process, i)) return word;
  }
  return "";
}

std::string valid_name(const std::string& text) {
  constexpr std::size_t kLongestName = 60;
  std::string name = boost::to_lower_copy(hyphenated(text.substr(0, kLongestName)));
  boost::trim_if(name, [](char letter) { return letter == '-'; });
  if (name.empty()) return "program";
  return std::isdigit(static_cast<unsigned char>(name.front())) != 0 ? "x-" + name : name;
}

std::string program_name(const Process& process) {
  constexpr std::string_view kServer = "-server";
  std::string name = valid_name(is_interpreter(process.executable)
                                    ? interpreted_name(process)
                                    : fs::path(process.executable).filename().string());
  if (name.ends_with(kServer)) name.resize(name.size() - kServer.size());
  return name;
}

Process first_process_of(Process process) {
  while (true) {
    std::optional<Process> parent = parent_of(process);
    // Python starts the workers of uvicorn and others with `-c "from multiprocessing..."`.
    const bool is_spawned = std::ranges::any_of(process.command, [](const std::string& word) {
      return word.starts_with("from multiprocessing.");
    });
    if (!parent || parent->executable != process.executable ||
        (!is_spawned && program_name(*parent) != program_name(process)))
      return process;
    process = *std::move(parent);
  }
}

bool is_plumbing(const Process& process) {
  constexpr auto kPlumbing =
      std::to_array<std::string_view>({"avahi-daemon",    "chronyd",     "containerd",
                                       "cupsd",           "docker",      "docker-proxy",
                                       "dockerd",         "epmd",        "inet_gethost",
                                       "kubectl",         "rootlesskit", "rootlessport",
                                       "rpcbind",         "ssh",         "sshd",
                                       "sshd-session",    "systemd",     "systemd-timesyncd",
                                       "tailscaled",      "openvpn",     "wireguard-go",
                                       "amazon-ssm-agent"});
  constexpr auto kOfPeople = std::to_array<std::string_view>(
      {"bash", "dash", "fish", "mongosh", "mysql", "psql", "redis-cli", "sh", "zsh"});
  const auto name_of = [](const Process& one) {
    return fs::path(one.executable).filename().string();
  };
  const std::string name = name_of(process);
  if (name.empty() || name == "chokepoint" || name.starts_with("chokepoint-") ||
      std::ranges::contains(kPlumbing, name) ||
      std::ranges::contains(kOfPeople, program_name(process)))
    return true;
  for (auto above = parent_of(process); above; above = parent_of(*above)) {
    if (name_of(*above) == "chokepoint-controller") return true;
  }
  return false;
}

std::uint64_t start_time_of(const Process& process) {
  constexpr int kFieldsBefore = 19;  // after the name
  std::string line;
  std::getline(std::ifstream(process.folder / "stat"), line);
  std::istringstream fields(line.substr(line.rfind(')') + 1));
  for (int i = 0; i < kFieldsBefore; ++i) fields >> line;
  std::uint64_t ticks = 0;
  fields >> ticks;
  return ticks;
}

std::string network_of(const fs::path& folder) {
  std::error_code error;
  return fs::read_symlink(folder / "ns/net", error);
}

}  // namespace chokepoint::discovery
