#pragma once
// Well-known products, and the component type of each. The data is in scenarios/products.yaml.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace chokepoint {

enum class ProductRole {
  none,
  balancer,   // spreads requests over equal servers
  gateway,    // forwards requests to different services
  ingress,    // a balancer that routes or labels configure
  pooler,     // forwards connections to a store
  tunnel,     // connects its pod to a managed database
  failover,   // promotes a replica of a store
  admin,      // a tool for operators
  auxiliary,  // mail, scanners, converters: most requests work without them
  flags,      // feature flags: clients keep the last values
  telemetry,
  load,      // a load generator
  platform,  // manages the system, outside the path of requests
};

// How several instances of a product work together.
enum class Replication {
  none,
  peers,     // each serves requests
  quorum,    // most of them must agree
  primary,   // one serves, and people promote another
  failover,  // one serves, and another takes over automatically
};

struct Product {
  std::string name = {};  // empty: no known product
  std::string type = {};
  std::string protocol = {};
  ProductRole role = ProductRole::none;
  Replication replication = Replication::none;
  bool is_durable = false;
  bool speaks_http = false;  // only stated for stores
};

// The product that a text contains, that is exactly this text, or that listens on a port. The
// references stay valid; an unknown product has no name.
const Product& product_in(std::string_view text);
const Product& product_named(std::string_view name);
const Product& product_at_port(int port);

Replication replication_named(std::string_view name);

// Lower-case words and numbers: "ordersDB_2" has orders, db and 2.
std::vector<std::string> split_words(std::string_view text);

// The ASCII letters and digits of a name in lower case, without an ending such as "service".
std::string name_key(std::string_view name);

// "database", "cache" or "queue" for a name that contains a product, such as "orders-postgres",
// "RabbitMQ" or "rabbit-mq"; otherwise "". A program that uses the product is none:
// "mongo-express".
std::string type_of_product(std::string_view name);

// Whether a name, an image or a command suggests a program of which only one copy may run.
bool suggests_singleton(std::string_view text);

// Whether the word that begins at `word` is a product and goes on at `at`: "RabbitMQ" is one word,
// although a capital letter begins another one in "OrderDB".
bool is_inside_product(std::string_view name, std::size_t word, std::size_t at);

}  // namespace chokepoint
