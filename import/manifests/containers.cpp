#include "import/manifests/containers.h"

#include <algorithm>
#include <cmath>
#include <sstream>

#include "import/names/words.h"

namespace chokepoint::import::manifests {
namespace {

std::string base_name(const std::string& path) { return path.substr(path.rfind('/') + 1); }

// registry.example.com:5000/tools/postgres:16 without ":16".
std::string repository_of(const std::string& image) {
  return image.substr(0, image.find_first_of(":@", image.rfind('/') + 1));
}

// Roles are named by common words, so only the beginning of a name counts: not "user-mail".
const Product& product_leading(const std::string& name) {
  const Product& product = product_in(name);
  const bool is_left_out =
      product.role == ProductRole::telemetry || product.role == ProductRole::platform;
  if (!is_left_out) return product;
  std::string prefix;
  for (const std::string& word : split_words(name)) {
    prefix += word;
    if (&product_named(prefix) == &product) return product;
  }
  return product_named("");
}

// An application that is built for a store, such as zabbix-server-mysql.
bool is_build_variant(const std::string& image) {
  const std::string name = base_name(repository_of(image));
  const std::string application = name.substr(0, name.rfind('-') + 1);
  return !type_of_product(name).empty() && type_of_product(application).empty() &&
         words::has_word(application, {"server", "web", "proxy", "app", "api"});
}

const Product& product_by_evidence(const Container& container) {
  const std::string repository = repository_of(container.image);
  const Product& image = product_leading(base_name(repository));
  if (image.protocol == "redis" && !container.command.contains('\n') &&
      words::has_word(container.command + " " + container.name, {"sentinel"})) {
    return product_named("sentinel");
  }
  const Product& program =
      product_named(base_name(container.command.substr(0, container.command.find(' '))));
  const bool is_other = program.protocol != image.protocol || program.role != image.role;
  if (!program.name.empty() && is_other) return program;
  if (!image.name.empty()) return image;
  // mssql/server, ingress-nginx/controller, jaegertracing/all-in-one
  const Product& vendor = product_named(base_name(repository.substr(0, repository.rfind('/'))));
  const bool is_generic = words::is_one_of(base_name(repository), {"server", "controller"});
  if (!vendor.name.empty() && (is_generic || vendor.role == ProductRole::telemetry)) return vendor;
  if (words::has_word(base_name(repository), {"exporter"})) return product_named("prometheus");
  for (const std::string& path : container.mounts) {
    const bool is_data = path.starts_with("/var/lib/") || path.starts_with("/bitnami/") ||
                         path.starts_with("/usr/share/");
    if (is_data && !product_in(path).type.empty()) return product_in(path);
  }
  return image;
}

// Only the last command of a script keeps running. Options and addresses name other programs.
bool runs_singleton(const Container& container) {
  if (suggests_singleton(base_name(repository_of(container.image)))) return true;
  const std::size_t last = container.command.find_last_of("&;");
  std::istringstream words(container.command.substr(last == std::string::npos ? 0 : last + 1));
  bool is_value = false;
  for (std::string word; words >> word; is_value = word.starts_with('-') && word != "-c") {
    const bool is_plain = !word.starts_with('-') && word.find_first_of(":=") == std::string::npos;
    if (word == "--beat" || (is_plain && !is_value && suggests_singleton(base_name(word))))
      return true;
  }
  return false;
}

}  // namespace

const Product& product_of(const Container& container) {
  if (is_build_variant(container.image) || base_name(repository_of(container.image)) == "busybox") {
    return product_named("");
  }
  const Product& product = product_by_evidence(container);
  return product.name.empty() ? product_leading(container.name) : product;
}

void set_product(const Product& product, Witness witness, Component& component) {
  component.runtime.is_known = true;
  component.runtime.product = product.name;
  component.runtime.replication = product.replication;
  if (!product.type.empty()) Facts::add(component.fields, "type", {product.type, witness});
}

void describe_container(const Container& container, Component& component) {
  const Product& product = product_of(container);
  const bool is_guessed = product_by_evidence(container).name.empty();
  set_product(product, is_guessed ? Witness::assumed : Witness::configured, component);
  component.runtime.image = repository_of(container.image);
  component.runtime.program = container.image;
  if (runs_singleton(container)) Facts::add(component.fields, "singleton", {"true"});
  const std::vector<std::string> name = split_words(container.name);
  if (product.name.empty() && !name.empty() && words::is_one_of(name.back(), {"db", "database"})) {
    Facts::add(component.fields, "type", {"database"});
    component.runtime.replication = Replication::primary;
  }
}

std::string command_line(const Json& program, const Json& arguments) {
  std::string line;
  for (const Json* part : {&program, &arguments}) {
    for (const Json& word : *part) line += (line.empty() ? "" : " ") + text(word);
  }
  return line;
}

int replica_count(const Json& value, int otherwise) {
  constexpr double kMaxReplicas = 100'000;
  const double count = number(value, otherwise);
  return std::isnan(count) ? otherwise : static_cast<int>(std::clamp(count, 0.0, kMaxReplicas));
}

}  // namespace chokepoint::import::manifests
