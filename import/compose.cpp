#include "import/compose.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>

#include "import/addresses.h"
#include "import/containers.h"

namespace chokepoint::import {
namespace {

// A list of NAME=VALUE, or a mapping.
std::vector<Setting> environment_of(const Json& service) {
  std::vector<Setting> settings;
  const Json& environment = at(service, "environment");
  if (environment.is_object()) {
    for (const auto& entry : environment.items())
      settings.push_back({entry.key(), text(entry.value())});
  } else if (environment.is_array()) {
    for (const Json& line : environment) {
      const std::string written = text(line);
      const std::size_t equals = std::min(written.find('='), written.size());
      settings.push_back(
          {written.substr(0, equals), written.substr(std::min(equals + 1, written.size()))});
    }
  }
  const Json& command = at(service, "command");
  if (command.is_string()) settings.push_back({{}, text(command)});
  if (command.is_array()) {
    for (const Json& word : command) settings.push_back({{}, text(word)});
  }
  return settings;
}

// `${NAME}`, but not the escaped `$${NAME}`.
bool has_variable(const std::string& text) {
  for (std::size_t at = text.find('$'); at < text.size(); at = text.find('$', at + 1)) {
    if (text.compare(at, 2, "${") == 0) return true;
    if (text.compare(at, 2, "$$") == 0) ++at;
  }
  return false;
}

// Whether users connect to one of its published ports. Programs connect to those of databases.
bool is_published(const Json& service) {
  static const std::set<int> kStores = {1433, 1521, 2181, 2379, 3306,  5432,  5672, 6379,
                                        6432, 6543, 9042, 9092, 11211, 26257, 27017};
  for (const Json& port : at(service, "ports")) {
    const std::string written = text(port.is_object() ? at(port, "target") : port);
    if (!kStores.contains(std::atoi(written.c_str() + written.rfind(':') + 1))) return true;
  }
  return false;
}

double replicas_of(const Json& service) {
  return number(at(service, {"deploy", "replicas"}), number(at(service, "scale"), 1));
}

// A volume is written as `name:/var/lib/mysql:ro` or {target: /var/lib/mysql}.
std::vector<std::string> volumes_of(const Json& service) {
  std::vector<std::string> folders;
  for (const Json& volume : at(service, "volumes")) {
    const std::string written = text(volume);
    const std::size_t colon = written.find(":/");
    folders.push_back(volume.is_object()           ? text(at(volume, "target"))
                      : colon == std::string::npos ? written
                                                   : written.substr(colon + 1));
  }
  return folders;
}

// Services that do not run while users use the system.
std::set<std::string> absent_services(const Json& services, Facts& facts) {
  std::map<std::string, std::set<std::string>> by_reason;
  for (const auto& entry : services.items()) {
    if (!at(entry.value(), "profiles").empty())
      by_reason["its profile is off by default"].insert(entry.key());
    if (replicas_of(entry.value()) == 0) by_reason["it has no replicas"].insert(entry.key());
    const Json& needed = at(entry.value(), "depends_on");
    if (!needed.is_object()) continue;
    for (const auto& one : needed.items()) {
      if (text(at(one.value(), "condition")) == "service_completed_successfully")
        by_reason["it runs once"].insert(one.key());
    }
  }
  std::set<std::string> absent;
  for (auto& [reason, names] : by_reason) {
    facts.notes.push_back(fmt::format("left out, because {}: {}", reason, fmt::join(names, ", ")));
    absent.merge(names);
  }
  return absent;
}

// `depends_on` is a list of names or a mapping.
void add_start_order(const Json& service, const std::string& name,
                     const std::map<std::string, std::string>& hosts, Facts& facts) {
  const Json& needed = at(service, "depends_on");
  const auto add = [&](const std::string& callee) {
    if (!hosts.contains(callee)) return;
    Call& call = facts.components[name].calls[hosts.at(callee)];
    if (call.seen.witness == Witness::assumed) call.seen = {{}, Witness::ordered};
  };
  if (needed.is_object()) {
    for (const auto& entry : needed.items()) add(entry.key());
  } else {
    for (const Json& one : needed) add(text(one));
  }
}

}  // namespace

bool add_compose(const Json& document, Facts& facts) {
  const Json& all = at(document, "services");
  if (!all.is_object()) return false;
  const std::set<std::string> absent = absent_services(all, facts);
  Json services = all;
  for (const std::string& name : absent) services.erase(name);
  std::map<std::string, std::string> hosts;
  for (const auto& entry : services.items()) {
    const Json& service = entry.value();
    const std::string name = plain_name(entry.key());
    for (const Json* host : {&at(service, "container_name"), &at(service, "hostname")}) {
      if (!text(*host).empty()) hosts[text(*host)] = name;
    }
    hosts[entry.key()] = name;
    Fields& fields = facts.components[name].fields;
    fields["replicas"] = {fmt::format("{:.0f}", std::max(1.0, replicas_of(service))),
                          Witness::configured};
    add_product(text(at(service, "image")), volumes_of(service), fields);
    if (is_published(service))
      facts.journeys["use-" + name] = {.enters = name, .is_published = true};
  }
  for (const auto& entry : services.items()) {
    const std::string name = plain_name(entry.key());
    add_addressed_calls(
        name, environment_of(entry.value()),
        [&](const std::string& host) {
          const auto found = hosts.find(host);
          return found == hosts.end() ? std::string() : found->second;
        },
        facts);
    add_start_order(entry.value(), name, hosts, facts);
  }
  if (has_variable(services.dump(-1, ' ', false, Json::error_handler_t::replace))) {
    facts.notes.emplace_back(
        "the Compose file contains variables: import what `docker compose config` prints");
  }
  return true;
}

}  // namespace chokepoint::import
