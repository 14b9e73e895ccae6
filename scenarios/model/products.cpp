#include "scenarios/model/products.h"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/case_conv.hpp>
#include <cctype>
#include <map>

#include "base/assert.h"
#include "scenarios/yaml/tree.h"

namespace chokepoint {

std::string_view known_products();  // embedded

namespace {

// What else may belong to the word: memcached, eventhubs, postgresdb, mysqlserver.
constexpr std::array<std::string_view, 6> kEndings = {"", "d", "s", "db", "server", "cluster"};
constexpr std::size_t kMaxProductWords = 4;
constexpr std::size_t kMinProductSuffix = 5;  // shorter names end other words by chance

template <class Enum>
Enum enumerator_named(std::string_view name, std::initializer_list<std::string_view> names) {
  const auto* found = std::ranges::find(names, name);
  CHOKEPOINT_ASSERT(found != names.end(), "embedded tables use known roles and replications");
  return static_cast<Enum>(found - names.begin());
}

std::string product_field(const yaml::Value& row, std::string_view key,
                          std::string_view otherwise) {
  const yaml::Value* value = row.find(key);
  return std::string(value == nullptr ? otherwise : value->text());
}

std::vector<std::string> product_list(const yaml::Value& row, std::string_view key) {
  std::vector<std::string> texts;
  if (const yaml::Value* list = row.find(key)) {
    for (const yaml::Value& item : list->children()) texts.emplace_back(item.text());
  }
  return texts;
}

struct ProductTable {
  std::vector<Product> rows;  // the last one is the unknown product
  std::map<std::string, std::size_t, std::less<>> by_name;
  std::map<int, std::size_t> by_port;
  std::vector<std::string> clients;
  std::vector<std::string> single_words;
  std::vector<std::string> singletons;

  ProductTable() {
    const auto mistake = yaml::read_documents(known_products(), {}, [&](const yaml::Value& file) {
      for (const yaml::Value& row : file.find("products")->children()) add(row);
      clients = product_list(file, "clients");
      single_words = product_list(file, "single_words");
      singletons = product_list(file, "singletons");
    });
    CHOKEPOINT_ASSERT(!mistake, "products.yaml is valid YAML");
    rows.emplace_back();
  }

  void add(const yaml::Value& row) {
    const std::vector<std::string> names = product_list(row, "names");
    for (const std::string& name : names) by_name[name] = rows.size();
    for (const std::string& port : product_list(row, "ports"))
      by_port[std::stoi(port)] = rows.size();
    rows.push_back({.name = names.front(),
                    .type = product_field(row, "type", ""),
                    .protocol = product_field(row, "protocol", names.front()),
                    .role = enumerator_named<ProductRole>(
                        product_field(row, "role", ""),
                        {"", "balancer", "gateway", "ingress", "pooler", "tunnel", "failover",
                         "admin", "auxiliary", "flags", "telemetry", "load", "platform"}),
                    .replication = replication_named(product_field(row, "replication", "")),
                    .is_durable = product_field(row, "durable", "") == "true",
                    .speaks_http = product_field(row, "http", "") == "true"});
  }

  std::size_t unknown() const { return rows.size() - 1; }

  std::size_t exact(std::string_view name) const {
    const auto found = by_name.find(name);
    return found == by_name.end() ? unknown() : found->second;
  }

  // Stores also match as a part of one word: "ordersredis", "memcached".
  std::size_t in_word(std::string_view word) const {
    std::size_t best = exact(word);
    for (const std::string_view ending : kEndings) {
      if (!word.ends_with(ending)) continue;
      const std::string_view stem = word.substr(0, word.size() - ending.size());
      for (std::size_t begin = 0; begin == 0 || begin + kMinProductSuffix <= stem.size(); ++begin) {
        const std::size_t row = exact(stem.substr(begin));
        if (!rows[row].type.empty()) best = std::min(best, row);
      }
    }
    return best;
  }
};

const ProductTable& product_table() {
  static const ProductTable kTable;
  return kTable;
}

}  // namespace

Replication replication_named(std::string_view name) {
  return enumerator_named<Replication>(name, {"", "peers", "quorum", "primary", "failover"});
}

std::vector<std::string> split_words(std::string_view text) {
  std::vector<std::string> words;
  unsigned char before = ' ';
  for (const unsigned char c : text) {
    if (std::isalnum(c) != 0) {
      const bool begins_word = std::isalnum(before) == 0 ||
                               (std::isdigit(c) != 0) != (std::isdigit(before) != 0) ||
                               (std::isupper(c) != 0 && std::islower(before) != 0);
      if (begins_word) words.emplace_back();
      words.back() += static_cast<char>(std::tolower(c));
    }
    before = c;
  }
  return words;
}

std::string name_key(std::string_view name) {
  std::string key;
  for (const std::string& word : split_words(name)) key += word;
  for (const std::string_view ending : {"service", "svc", "server"}) {
    if (key.size() > ending.size() && key.ends_with(ending)) key.erase(key.size() - ending.size());
  }
  return key;
}

const Product& product_in(std::string_view text) {
  const ProductTable& table = product_table();
  const std::vector<std::string> words = split_words(text);
  std::size_t best = table.unknown();
  auto rest = words.end();
  for (auto first = words.begin(); first != words.end(); ++first) {
    std::string joined;
    auto last = first;
    for (std::size_t count = 0; count < kMaxProductWords && last != words.end(); ++count, ++last) {
      joined += *last;
      std::size_t row = count == 0 ? table.in_word(joined) : table.exact(joined);
      if (row == table.unknown() && count > 0 && joined.ends_with('s')) {  // EventHubs
        row = table.exact(joined.substr(0, joined.size() - 1));
      }
      if (row >= best) continue;
      best = row;
      rest = last + 1;
    }
  }
  const bool is_client = std::find_first_of(rest, words.end(), table.clients.begin(),
                                            table.clients.end()) != words.end();
  return is_client && !table.rows[best].type.empty() ? table.rows.back() : table.rows[best];
}

const Product& product_named(std::string_view name) {
  std::string joined;
  for (const std::string& word : split_words(name)) joined += word;
  return product_table().rows[product_table().exact(joined)];
}

const Product& product_at_port(int port) {
  const ProductTable& table = product_table();
  return table.by_port.contains(port) ? table.rows[table.by_port.at(port)] : table.rows.back();
}

std::string type_of_product(std::string_view name) { return product_in(name).type; }

bool suggests_singleton(std::string_view text) {
  const std::vector<std::string> words = split_words(text);
  return std::ranges::find_first_of(words, product_table().singletons) != words.end();
}

bool is_inside_product(std::string_view name, std::size_t word, std::size_t at) {
  const std::string lower = boost::to_lower_copy(std::string(name.substr(word)));
  return std::ranges::any_of(product_table().single_words, [&](const std::string& one) {
    const std::size_t end = word + one.size();
    return end > at && lower.starts_with(one) &&
           (end == name.size() || std::islower(static_cast<unsigned char>(name[end])) == 0);
  });
}

}  // namespace chokepoint
