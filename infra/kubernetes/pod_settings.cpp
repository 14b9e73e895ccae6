#include "infra/kubernetes/pod_settings.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <optional>
#include <utility>

#include "scenarios/model/pod_address.h"

namespace chokepoint::kubernetes {
namespace {

constexpr std::size_t kMostServers = 200;  // of one pod

constexpr std::array<std::pair<std::string_view, int>, 13> kUsualPorts = {{{"amqp", 5672},
                                                                           {"amqps", 5671},
                                                                           {"http", 80},
                                                                           {"https", 443},
                                                                           {"mongodb", 27017},
                                                                           {"mysql", 3306},
                                                                           {"nats", 4222},
                                                                           {"postgres", 5432},
                                                                           {"postgresql", 5432},
                                                                           {"redis", 6379},
                                                                           {"rediss", 6379},
                                                                           {"ws", 80},
                                                                           {"wss", 443}}};

std::string name_in(const Json& value) { return text(at(value, "name")); }

const Json& data_of(const std::string& name, const Object& pod, const Objects& objects) {
  static const Json kEmpty = Json::object();
  const Object* map = objects.find("ConfigMap", name, pod.space);
  return map != nullptr && at(map->json, "data").is_object() ? at(map->json, "data") : kEmpty;
}

// With paths within the volume.
std::vector<v1::MountedKey> keys_of_volume(const Json& volume, const Object& pod,
                                           const Objects& objects) {
  std::vector<const Json*> sources = {&at(volume, "configMap")};
  for (const Json& source : at(volume, {"projected", "sources"}))
    sources.push_back(&at(source, "configMap"));
  std::vector<v1::MountedKey> keys;
  for (const Json* source : sources) {
    const auto add = [&](const std::string& key, const std::string& path) {
      v1::MountedKey& one = keys.emplace_back();
      one.set_config_map(name_in(*source));
      one.set_key(key);
      one.set_path(path);
    };
    const Json& items = at(*source, "items");
    for (const Json& item : items) add(text(at(item, "key")), text(at(item, "path")));
    if (!items.empty()) continue;
    for (const auto& entry : data_of(name_in(*source), pod, objects).items())
      add(entry.key(), entry.key());
  }
  return keys;
}

void add_keys_of_mount(const Json& container, const Json& mount, std::vector<v1::MountedKey> keys,
                       std::vector<v1::MountedKey>& mounted) {
  const std::string point = text(at(mount, "mountPath"));
  const std::string only = text(at(mount, "subPath"));
  for (v1::MountedKey& key : keys) {
    if (!only.empty() && only != key.path()) continue;
    key.set_container(name_in(container));
    key.set_path(only.empty() ? point + (point.ends_with('/') ? "" : "/") + key.path() : point);
    mounted.push_back(std::move(key));
  }
}

// By name.
std::vector<std::pair<std::string, std::string>> variables_of(const Json& container,
                                                              const Object& pod,
                                                              const Objects& objects) {
  std::vector<std::pair<std::string, std::string>> variables;
  for (const Json& source : at(container, "envFrom")) {
    for (const auto& entry : data_of(name_in(at(source, "configMapRef")), pod, objects).items())
      variables.emplace_back(entry.key(), text(entry.value()));
  }
  for (const Json& variable : at(container, "env")) {
    const Json& key = at(variable, {"valueFrom", "configMapKeyRef"});
    const Json& value = key.is_null()
                            ? at(variable, "value")
                            : at(data_of(name_in(key), pod, objects), text(at(key, "key")));
    variables.emplace_back(name_in(variable), text(value));
  }
  return variables;
}

// DB_HOST and DB_PORT.
void add_split_addresses(const std::vector<std::pair<std::string, std::string>>& variables,
                         std::set<std::string>& servers) {
  constexpr std::string_view kHost = "HOST";
  for (const auto& [name, host] : variables) {
    if (!name.ends_with(kHost)) continue;
    const std::string port_name = name.substr(0, name.size() - kHost.size()) + "PORT";
    for (const auto& [other, port] : variables) {
      if (other == port_name) servers.merge(servers_in(host + ":" + port));
    }
  }
}

// A time such as 12:30 has neither a letter nor a dot.
std::optional<ServerAddress> server_of_word(std::string_view word) {
  std::string_view scheme;
  if (const std::size_t end = word.find("://"); end != std::string_view::npos) {
    scheme = word.substr(0, end);
    scheme.remove_prefix(scheme.find_last_of(":=") + 1);  // jdbc:mysql, --url=http
    scheme = scheme.substr(0, scheme.find('+'));
    word.remove_prefix(end + 3);
  }
  word.remove_prefix(word.rfind('@') + 1);
  word = word.substr(0, word.find_first_of("/?"));
  word.remove_prefix(word.rfind('=') + 1);
  const auto* const usual =
      std::ranges::find_if(kUsualPorts, [&](const auto& one) { return one.first == scheme; });
  std::optional<ServerAddress> server = ServerAddress::parse(word);
  if (!server && usual != kUsualPorts.end())
    server = ServerAddress::parse(std::string(word) + ":" + std::to_string(usual->second));
  const auto is_telling = [](unsigned char one) { return std::isalpha(one) != 0 || one == '.'; };
  return server && std::ranges::any_of(server->host, is_telling) ? server : std::nullopt;
}

}  // namespace

std::set<std::string> servers_in(std::string_view text) {
  constexpr std::string_view kBetweenWords = " \t\r\n\"',;(){}<>";
  std::set<std::string> servers;
  while (!text.empty() && servers.size() < kMostServers) {
    const std::size_t end = std::min(text.find_first_of(kBetweenWords), text.size());
    if (const auto server = server_of_word(text.substr(0, end))) servers.insert(server->text());
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return servers;
}

std::vector<v1::MountedKey> mounted_keys(const Object& pod, const Objects& objects) {
  std::vector<v1::MountedKey> mounted;
  for (const char* list : {"containers", "initContainers"}) {
    for (const Json& container : at(pod.spec(), list)) {
      for (const Json& mount : at(container, "volumeMounts")) {
        for (const Json& volume : at(pod.spec(), "volumes")) {
          if (name_in(volume) == name_in(mount))
            add_keys_of_mount(container, mount, keys_of_volume(volume, pod, objects), mounted);
        }
      }
    }
  }
  return mounted;
}

std::set<std::string> named_servers(const Object& pod, const Objects& objects) {
  std::set<std::string> servers;
  for (const Json& container : at(pod.spec(), "containers")) {
    const auto variables = variables_of(container, pod, objects);
    for (const auto& [name, value] : variables) servers.merge(servers_in(value));
    add_split_addresses(variables, servers);
    for (const char* key : {"command", "args"}) {
      for (const Json& word : at(container, key)) servers.merge(servers_in(text(word)));
    }
  }
  for (const v1::MountedKey& file : mounted_keys(pod, objects)) {
    if (servers.size() >= kMostServers) break;
    servers.merge(servers_in(text(at(data_of(file.config_map(), pod, objects), file.key()))));
  }
  return servers;
}

}  // namespace chokepoint::kubernetes
