#include "import/manifests/pod_settings.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "base/boolean.h"
#include "base/secrets.h"
#include "import/lines/locator.h"
#include "import/manifests/kinds.h"
#include "import/manifests/variables.h"
#include "import/names/words.h"
#include "import/passes/addresses.h"

namespace chokepoint::import::manifests {
namespace {

std::string decode_base64(std::string_view encoded) {
  constexpr std::string_view kDigits =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::string bytes;
  std::size_t buffer = 0;
  unsigned bits = 0;
  for (const char c : encoded) {
    if (c == '=' || c == '\n' || c == '\r' || c == ' ') continue;
    const std::size_t digit = kDigits.find(c);
    if (digit == std::string_view::npos) return {};  // encrypted, or a placeholder
    buffer = (buffer << 6U | digit) & 0xffffU;
    bits += 6;
    if (bits < 8) continue;
    bits -= 8;
    bytes += static_cast<char>(buffer >> bits & 0xffU);
  }
  return bytes;
}

// Most settings have no address, and need no lines.
bool may_have_address(const Setting& setting) {
  return passes::is_address_name(setting.name) || setting.name.ends_with("_CONFIG") ||
         !passes::find_hosts(setting).empty();
}

// The value may be secret, and no patch changes it.
void add_setting_lines(const kubernetes::Object& object, const Json& part, Setting& setting) {
  Found found = locate(object, part);
  for (Line& line : found.lines) {
    line.value.clear();
    line.slot = {};
  }
  const bool is_unchanged =
      std::ranges::count(setting.value, '\n') == std::ranges::count(text(part), '\n');
  if (setting.lines.empty() && is_unchanged) setting.text_line = found.text_line;
  add_lines(setting.lines, found.lines);
}

class PodReader {
 public:
  PodReader(const Unit& unit, const Units& units) : unit_(unit), units_(units) {}

  PodSettings read() {
    const Json& pod = *unit_.workload.pod;
    for (const char* list : {"containers", "initContainers"}) {
      for (const Json& container : at(pod, list)) add_container(container);
    }
    for (const Json& volume : at(pod, "volumes")) {
      add_volume(volume);
      add_file_server(text(at(volume, {"nfs", "server"})));
      const std::string claim = text(at(volume, {"persistentVolumeClaim", "claimName"}));
      if (const auto* found = find("PersistentVolumeClaim", claim)) add_claim_server(found->spec());
      for (const Json& source : at(volume, {"projected", "sources"})) add_volume(source);
    }
    for (const Json* claim : values_at(unit_.object().spec(), "volumeClaimTemplates.spec"))
      add_claim_server(*claim);
    return std::move(result_);
  }

 private:
  const kubernetes::Object* find(const std::string& kind, const std::string& name) const {
    return units_.objects().find(kind, name, unit_.object().space);
  }

  // One entry of a ConfigMap or Secret. An unknown value is empty, and has an origin.
  Setting entry(const std::string& kind, const std::string& name, const std::string& key) const {
    Setting setting{.name = key, .is_secret = kind == "Secret"};
    if (const kubernetes::Object* object = find(kind, name)) {
      const Json& plain = at(object->json, {setting.is_secret ? "stringData" : "data", key});
      setting.value =
          plain.is_null() ? decode_base64(text(at(object->json, {"data", key}))) : text(plain);
      if (setting.value.starts_with("ENC[")) setting.value.clear();  // by SOPS
      const Json& written = plain.is_null() ? at(object->json, {"data", key}) : plain;
      if (!written.is_null() && may_have_address(setting))
        add_setting_lines(*object, written, setting);
      if (!setting.is_secret) return setting;
    } else if (setting.is_secret && !units_.host_in_secret(name).empty()) {
      setting.value = "tcp://" + units_.host_in_secret(name);
    }
    setting.origin = name + "/" + key;
    return setting;
  }

  std::vector<Setting> entries(const std::string& kind, const std::string& name, bool is_needed) {
    if (name.empty()) return {};
    const kubernetes::Object* object = find(kind, name);
    if (object == nullptr) {
      if (!units_.host_in_secret(name).empty()) return {entry(kind, name, "host")};
      if (is_needed) result_.missing.insert(kind + " " + name);
      return {};
    }
    std::vector<Setting> all;
    for (const char* field : {"data", "stringData"}) {
      for (const auto& item : at(object->json, field).items()) {
        all.push_back(entry(kind, name, item.key()));
        all.back().bundle = object->space + "/" + name;
      }
    }
    return all;
  }

  // Kubernetes replaces $(NAME); shells replace $NAME.
  std::string expanded(std::string value) const {
    for (auto open = value.find("$("); open != std::string::npos; open = value.find("$(", open)) {
      const std::size_t close = value.find_first_of(") $", ++open);
      if (close == std::string::npos || value[close] != ')') continue;
      value[open] = '{';
      value[close] = '}';
    }
    std::set<std::string> unset;
    return interpolate(value, variables_, unset);
  }

  // A text is as secret as the variables in it.
  Setting literal(const std::string& value) const {
    const bool uses_secret = std::ranges::any_of(
        secrets_, [&](const std::string& name) { return value.contains(name); });
    return {.value = expanded(value), .is_secret = uses_secret};
  }

  Setting variable(const Json& written) const {
    const Json& from = at(written, "valueFrom");
    Setting setting = literal(text(at(written, "value")));
    for (const auto& [kind, field] :
         {std::pair("ConfigMap", "configMapKeyRef"), std::pair("Secret", "secretKeyRef")}) {
      const Json& reference = at(from, field);
      if (!reference.is_object()) continue;
      setting = entry(kind, text(at(reference, "name")), text(at(reference, "key")));
    }
    if (text(at(from, {"fieldRef", "fieldPath"})) == "metadata.namespace") {
      setting.value = unit_.object().space;
    }
    setting.name = text(at(written, "name"));
    if (!may_have_address(setting)) return setting;
    add_setting_lines(unit_.object(), at(written, written.contains("value") ? "value" : "name"),
                      setting);
    // Where a chart defines the variable in several ways, its reference tells which one counts.
    const auto sources =
        values_at(from, Json::array({"secretKeyRef.name", "configMapKeyRef.name"}));
    if (setting.lines.back().setting.empty() && !sources.empty()) {
      setting.lines.pop_back();
      add_setting_lines(unit_.object(), *sources.front(), setting);
    }
    Line& first = setting.lines.front();
    if (words::is_one_of(first.setting, {"value", "name"})) first.meaning = "of " + setting.name;
    return setting;
  }

  void define(Setting setting) {
    if (!setting.value.empty() && !is_credential_name(setting.name)) {
      variables_[setting.name] = setting.value;
      if (setting.is_secret) secrets_.insert(setting.name);
    }
    const auto [position, is_new] = positions_.try_emplace(setting.name, result_.settings.size());
    if (is_new) result_.settings.emplace_back();
    result_.settings[position->second] = std::move(setting);
  }

  void add_container(const Json& container) {
    const std::string name = text(at(container, "name"));
    const ProductRole role = product_of(unit_.described(&container)).role;
    if (&container != unit_.container &&
        (role == ProductRole::telemetry || words::has_word(name, {"istio", "linkerd"}))) {
      return;
    }
    positions_.clear();
    for (const Json& source : at(container, "envFrom")) {
      for (const auto& [kind, field] :
           {std::pair("ConfigMap", "configMapRef"), std::pair("Secret", "secretRef")}) {
        for (Setting& setting : entries(kind, text(at(source, {field, "name"})), true)) {
          setting.name.insert(0, text(at(source, "prefix")));
          if (setting.lines.empty() && may_have_address(setting))
            add_setting_lines(unit_.object(), at(source, field), setting);
          define(std::move(setting));
        }
      }
    }
    for (const Json& written : at(container, "env")) define(variable(written));
    const std::string command = command_line(at(container, "command"), at(container, "args"));
    result_.settings.push_back(literal(command));
    add_command_lines(container, result_.settings.back());
    if (role == ProductRole::tunnel) {
      result_.settings.push_back({.name = "Cloud SQL database host",
                                  .origin = "proxy " + command,
                                  .lines = {home_of(unit_.object())}});
    }
  }

  void add_command_lines(const Json& container, Setting& command) const {
    const char* key = container.contains("args") ? "args" : "command";
    if (!may_have_address(command)) return;
    if (container.contains("args") && container.contains("command")) {
      const Setting program = literal(command_line(at(container, "command"), Json()));
      if (std::ranges::any_of(passes::find_hosts(program), &passes::HostReference::is_certain))
        add_setting_lines(unit_.object(), at(container, "command"), command);
    }
    add_setting_lines(unit_.object(), at(container, key), command);
    command.text_line = 0;
  }

  void add_file_server(const std::string& host) {
    if (host.empty()) return;
    Line line = home_of(unit_.object());
    line.meaning = "one of its volumes is on this server";
    result_.settings.push_back({.name = "NFS_SERVER", .value = "nfs://" + host, .lines = {line}});
  }

  // The NFS server of the claim's volume, of its class, or of the provisioner of that class.
  void add_claim_server(const Json& claim) {
    const kubernetes::Objects& objects = units_.objects();
    if (const auto* volume = objects.find("PersistentVolume", text(at(claim, "volumeName")))) {
      const Json paths = Json::array({"nfs.server", "csi.volumeAttributes.server"});
      for (const Json* host : values_at(volume->spec(), paths)) add_file_server(text(*host));
      return;
    }
    std::string class_name = text(at(claim, "storageClassName"));
    for (const kubernetes::Object* one : objects.of("StorageClass")) {
      if (at(claim, "storageClassName").is_null() &&
          one->annotation("storageclass.kubernetes.io/is-default-class") == "true")
        class_name = one->name;
    }
    if (class_name.empty()) return;
    for (const kubernetes::Object* volume : objects.of("PersistentVolume")) {
      if (text(at(volume->spec(), "storageClassName")) == class_name)
        return add_file_server(text(at(volume->spec(), {"nfs", "server"})));
    }
    const auto* storage = objects.find("StorageClass", class_name);
    if (storage == nullptr) return;
    add_file_server(text(at(storage->json, {"parameters", "server"})));
    const auto names_provisioner = [&](const Json* value) {
      const std::string provisioner = text(at(storage->json, "provisioner"));
      return !provisioner.empty() &&
             (text(*value) == provisioner || text(*value).ends_with("=" + provisioner));
    };
    for (const Unit& other : units_.all()) {
      const Json& pod = *other.workload.pod;
      const Json paths = Json::array({"containers.env.value", "containers.args"});
      if (std::ranges::none_of(values_at(pod, paths), names_provisioner)) continue;
      const std::vector<const Json*> hosts = values_at(pod, "volumes.nfs.server");
      for (const Json* host : hosts) add_file_server(text(*host));
      // It is the server itself.
      if (hosts.empty() && !other.services.empty() &&
          words::has_word(other.described().image, {"nfs"})) {
        const kubernetes::Object& service = *other.services.front();
        add_file_server(service.name + (service.space.empty() ? "" : "." + service.space + ".svc"));
      }
    }
  }

  void add_volume(const Json& volume) {
    const bool is_secret = volume.contains("secret");
    const Json& source = at(volume, is_secret ? "secret" : "configMap");
    const std::string name = text(at(source, "name")) + text(at(source, "secretName"));
    const bool is_needed =
        parse_boolean(text(at(source, "optional"))) != true &&
        !words::has_word(name, {"tls", "ssl", "ca", "cert", "certs", "key", "keys", "token"});
    const Json& items = at(source, "items");
    for (const Setting& file : entries(is_secret ? "Secret" : "ConfigMap", name, is_needed)) {
      const auto is_it = [&](const Json& item) { return text(at(item, "key")) == file.name; };
      if (!items.empty() && std::ranges::none_of(items, is_it)) continue;
      Setting setting = literal(file.value);
      setting.is_secret |= is_secret;
      setting.bundle = file.bundle;
      setting.lines = file.lines;
      if (std::ranges::count(setting.value, '\n') == std::ranges::count(file.value, '\n'))
        setting.text_line = file.text_line;
      // A file with a single value is named like a variable.
      if (file.value.find_first_of(" \n") >= file.value.size() - 1) setting.name = file.name;
      result_.settings.push_back(std::move(setting));
    }
  }

  const Unit& unit_;
  const Units& units_;
  PodSettings result_;
  Variables variables_;
  std::set<std::string> secrets_;
  std::map<std::string, std::size_t> positions_;  // of the current container's variables
};

PodSettings operator_settings(const Unit& unit, const Units& units) {
  const kubernetes::Object& object = unit.object();
  PodSettings result;
  for (const Json& path : at(*unit.row, "needs_at")) {
    for (const Json* host : values_at(object.spec(), path)) {
      result.settings.push_back({text(path) + " address", text(*host)});
      add_setting_lines(object, *host, result.settings.back());
    }
  }
  for (const Json* config : values_at(object.spec(), at(*unit.row, "config"))) {
    for (const auto& [key, value] : config->items()) result.settings.push_back({key, text(value)});
  }
  if (object.kind != "Kafka") return result;
  for (const kubernetes::Object* topic : units.objects().of("KafkaTopic")) {
    if (kubernetes::label_value(topic->labels, "strimzi.io/cluster") != object.name) continue;
    result.settings.push_back({"default.replication.factor", text(at(topic->spec(), "replicas"))});
  }
  return result;
}

}  // namespace

PodSettings settings_of(const Unit& unit, const Units& units) {
  return unit.row == nullptr ? PodReader(unit, units).read() : operator_settings(unit, units);
}

}  // namespace chokepoint::import::manifests
