#include "scenarios/model/products.h"

#include <algorithm>
#include <array>
#include <cctype>

namespace chokepoint {
namespace {

struct Product {
  std::string_view name;
  std::string_view type;
  bool votes = false;  // its replicas elect a leader
};

constexpr auto kProducts = std::to_array<Product>({
    {"redis", "cache"},
    {"valkey", "cache"},
    {"memcache", "cache"},
    {"varnish", "cache"},
    {"kafka", "queue"},
    {"rabbitmq", "queue"},
    {"activemq", "queue"},
    {"artemis", "queue"},
    {"nats", "queue"},
    {"pulsar", "queue"},
    {"sqs", "queue"},
    {"pubsub", "queue"},
    {"servicebus", "queue"},
    {"kinesis", "queue"},
    {"eventhub", "queue"},
    {"postgres", "database"},
    {"mysql", "database"},
    {"postgresql", "database"},
    {"mariadb", "database"},
    {"mongo", "database", true},
    {"mongodb", "database", true},
    {"mssql", "database"},
    {"oracle", "database"},
    {"sqlserver", "database"},
    {"cassandra", "database"},
    {"scylla", "database"},
    {"scylladb", "database"},
    {"cockroach", "database", true},
    {"cockroachdb", "database", true},
    {"dynamodb", "database"},
    {"opensearch", "database"},
    {"clickhouse", "database"},
    {"elasticsearch", "database"},
    {"couchdb", "database"},
    {"neo4j", "database"},
    {"spanner", "database"},
    {"etcd", "database", true},
    {"consul", "database", true},
    {"zookeeper", "database", true},
    {"sqlite", "database"},
});

// What else may belong to the word: memcached, eventhubs, postgresdb, mysqlserver.
constexpr std::array<std::string_view, 6> kEndings = {"", "d", "s", "db", "server", "cluster"};

// After the name of a product, they name a program that uses it: mongo-express, redis_exporter.
constexpr std::array<std::string_view, 25> kTools = {
    "adapter",  "admin",   "backup",    "bridge",   "client",    "commander",  "connect",
    "consumer", "console", "dashboard", "exporter", "express",   "init",       "insight",
    "manager",  "meta",    "metrics",   "migrate",  "migration", "migrations", "operator",
    "producer", "proxy",   "rest",      "ui"};

std::string in_lower_case(std::string_view name) {
  std::string lower(name);
  std::ranges::transform(lower, lower.begin(), [](unsigned char c) { return std::tolower(c); });
  return lower;
}

bool is_letter(char character) { return std::isalpha(static_cast<unsigned char>(character)) != 0; }

bool is_letter_or_digit(char character) {
  return std::isalnum(static_cast<unsigned char>(character)) != 0;
}

// Whether a word that began before `at` ends there: "postgres-14" and "postgresDB", not
// "postgrest".
bool ends_word(std::string_view name, std::size_t at) {
  if (at < name.size() && std::isupper(static_cast<unsigned char>(name[at])) != 0 &&
      std::islower(static_cast<unsigned char>(name[at - 1])) != 0) {
    return true;
  }
  const std::string rest = in_lower_case(name.substr(at));
  return std::ranges::any_of(kEndings, [&](std::string_view ending) {
    return rest.starts_with(ending) &&
           (rest.size() == ending.size() || !is_letter(rest[ending.size()]));
  });
}

// Where the product ends in the name, or npos. Signs may divide it when it consists of whole words:
// "rabbit-mq", but not "nat-service" for NATS.
std::size_t end_of(std::string_view product, std::string_view name) {
  const std::string lower = in_lower_case(name);
  for (std::size_t begin = 0; begin < name.size(); ++begin) {
    if (lower.compare(begin, product.size(), product) == 0 &&
        ends_word(name, begin + product.size())) {
      return begin + product.size();
    }
    if (begin > 0 && is_letter_or_digit(name[begin - 1])) continue;
    std::size_t same = 0;
    std::size_t at = begin;
    for (; at < name.size() && same < product.size(); ++at) {
      if (lower[at] == product[same]) {
        ++same;
      } else if (is_letter_or_digit(name[at])) {
        break;
      }
    }
    if (same == product.size() && (at == name.size() || !is_letter_or_digit(name[at]))) return at;
  }
  return std::string_view::npos;
}

bool has_tool(std::string_view words) {
  const std::string lower = in_lower_case(words);
  for (std::size_t begin = 0; begin < lower.size();) {
    std::size_t end = begin;
    while (end < lower.size() && is_letter(lower[end])) ++end;
    if (std::ranges::find(kTools, lower.substr(begin, end - begin)) != kTools.end()) return true;
    begin = end + 1;
  }
  return false;
}

// nullptr when the name contains none, or that of a program that uses one.
const Product* product_in(std::string_view name) {
  for (const Product& product : kProducts) {
    const std::size_t end = end_of(product.name, name);
    if (end != std::string_view::npos) return has_tool(name.substr(end)) ? nullptr : &product;
  }
  return nullptr;
}

}  // namespace

std::string type_of_product(std::string_view name) {
  const Product* product = product_in(name);
  return std::string(product == nullptr ? "" : product->type);
}

bool is_voting_product(std::string_view name) {
  const Product* product = product_in(name);
  return product != nullptr && product->votes;
}

bool is_inside_product(std::string_view name, std::size_t word, std::size_t at) {
  const std::string lower = in_lower_case(name.substr(word));
  return std::ranges::any_of(kProducts, [&](const Product& one) {
    const std::size_t end = word + one.name.size();
    return end > at && lower.starts_with(one.name) &&
           (end == name.size() || std::islower(static_cast<unsigned char>(name[end])) == 0);
  });
}

}  // namespace chokepoint
