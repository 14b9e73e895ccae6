#pragma once
// Well-known products, and the component type of each.

#include <cstddef>
#include <string>
#include <string_view>

namespace chokepoint {

// "database", "cache" or "queue" for a name that contains a product, such as "orders-postgres",
// "RabbitMQ" or "rabbit-mq"; otherwise "". A program that uses the product is none:
// "mongo-express".
std::string type_of_product(std::string_view name);

// Whether its replicas elect a leader, so that it works only while most of them do.
bool is_voting_product(std::string_view name);

// Whether the word that begins at `word` is a product and goes on at `at`: "RabbitMQ" is one word,
// although a capital letter begins another one in "OrderDB".
bool is_inside_product(std::string_view name, std::size_t word, std::size_t at);

}  // namespace chokepoint
