#include "import/addresses.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <set>
#include <utility>

#include "base/secrets.h"
#include "scenarios/model/products.h"

namespace chokepoint::import {
namespace {

struct Address {
  std::string host = {};
  bool has_port = false;
  bool is_url = false;
};

bool is_host_character(char character) {
  return std::isalnum(static_cast<unsigned char>(character)) != 0 || character == '-' ||
         character == '.' || character == '_';
}

// The length of "user:password" if the text begins with it and an '@'; otherwise 0. Passwords may
// contain '/' and '@', but "host/@name" and "host:80/@name" are paths.
std::size_t login_length(std::string_view text) {
  constexpr std::size_t kMaxLogin = 1024;
  text = text.substr(0, kMaxLogin);
  text = text.substr(0, std::min(text.find_first_of(" \t\n,;\""), text.find("://")));
  const std::size_t at = text.rfind('@');
  if (at == text.npos) return 0;
  std::size_t next = text.find_first_of(":/?@");
  if (text[next] == ':') next = text.find_first_not_of("0123456789", next + 1);
  if (text[next] == '/' || text[next] == '?') return 0;
  return text.substr(0, text.find('?', text.find('@'))).rfind('@');
}

// Words of the text that may be host names, with what stands around them.
std::vector<Address> addresses_in(std::string_view text) {
  std::vector<Address> found;
  std::size_t next = 0;
  while (next < text.size()) {
    if (!is_host_character(text[next])) {
      ++next;
      continue;
    }
    // Credentials must not become the names of components.
    if (const std::size_t login = login_length(text.substr(next))) {
      next += login;
      continue;
    }
    std::size_t end = next;
    while (end < text.size() && is_host_character(text[end])) ++end;
    if (text.substr(end).starts_with('=') && is_credential_name(text.substr(next, end - next))) {
      next = text.find_first_of(" \n,;&", end);
      continue;
    }
    const bool is_url = next >= 3 && text.substr(next - 3, 3) == "://";
    const bool is_after_login = next >= 1 && text[next - 1] == '@';
    const bool has_port = end + 1 < text.size() && text[end] == ':' &&
                          std::isdigit(static_cast<unsigned char>(text[end + 1])) != 0;
    found.push_back({.host = std::string(text.substr(next, end - next)),
                     .has_port = has_port,
                     .is_url = is_url || is_after_login});
    next = end;
  }
  return found;
}

using Words = std::set<std::string, std::less<>>;

Words words_of(std::string_view text) {
  Words words;
  std::string word;
  for (const char character : text) {
    if (std::isalnum(static_cast<unsigned char>(character)) != 0) {
      word += static_cast<char>(std::tolower(static_cast<unsigned char>(character)));
    } else if (!word.empty()) {
      words.insert(std::exchange(word, {}));
    }
  }
  if (!word.empty()) words.insert(word);
  return words;
}

bool share_a_word(const Words& some, const Words& others) {
  return std::ranges::any_of(some, [&](const auto& word) { return others.contains(word); });
}

// CART_ADDR, DATABASE_URL, and the like: their value is an address without a port too.
bool names_address(std::string name) {
  static constexpr std::array<std::string_view, 9> kWords = {
      "HOST", "ADDR", "URL", "URI", "ENDPOINT", "SERVER", "BROKER", "UPSTREAM", "DSN"};
  std::ranges::transform(name, name.begin(), [](unsigned char c) { return std::toupper(c); });
  return std::ranges::any_of(
      kWords, [&](std::string_view word) { return name.find(word) != std::string::npos; });
}

// "database", "cache" or "queue" for the name or address of one; otherwise "".
std::string type_of_store(std::string_view text) {
  std::string type = type_of_product(text);
  if (!type.empty()) return type;
  const Words words = words_of(text);
  if (share_a_word(words, {"database", "db", "rds", "pghost"})) return "database";
  if (share_a_word(words, {"cache", "elasticache"})) return "cache";
  if (share_a_word(words, {"queue", "broker", "brokers", "amqp", "amqps", "mq"})) return "queue";
  return {};
}

// The system sends them what happens in it, but works without them.
bool is_telemetry(const Words& words) {
  return share_a_word(words, {"sentry", "otel", "opentelemetry", "datadog", "newrelic", "honeycomb",
                              "statsd", "telemetry", "tracing", "analytics"});
}

enum class Host { called, own, unclear };

// Whose host it is, judged by the name of the setting: STRIPE_URL names api.stripe.com, but
// SITE_URL names the system itself.
Host judge(const Setting& setting, const std::string& host, const std::string& component) {
  static const Words kOwn = {"public",   "site",    "website",  "origin",   "origins",
                             "cors",     "domain",  "redirect", "callback", "frontend",
                             "external", "allowed", "webhook"};
  static const Words kMaybeOwn = {"base", "root", "app", "web", "home", "ui"};
  static const Words kCommon = {"api",   "auth",  "cdn", "com", "docs",   "http",   "https", "io",
                                "login", "media", "net", "org", "server", "static", "www"};
  const Words name = words_of(setting.name);
  if (share_a_word(name, kOwn)) return Host::own;
  Words other = words_of(host);
  for (const Words& words : {kMaybeOwn, kCommon, words_of(component)}) {
    for (const std::string& word : words) other.erase(word);
  }
  if (share_a_word(name, other)) return Host::called;
  return share_a_word(name, kMaybeOwn) ? Host::own : Host::unclear;
}

// Whether the value leads to something that the files do not contain: POSTGRES_HOST, and not
// POSTGRES_HOST_AUTH_METHOD.
bool is_elsewhere(const Setting& setting) {
  static const Words kAddresses = {
      "host",   "hosts",   "hostname", "addr",      "address", "url", "urls",    "uri",
      "server", "servers", "endpoint", "endpoints", "broker",  "dsn", "brokers", "pghost"};
  const std::string last = setting.name.substr(setting.name.rfind('_') + 1);
  if (!share_a_word(words_of(last), kAddresses)) return false;
  static constexpr std::array<std::string_view, 5> kHere = {"localhost", "127.0.0.1", "0.0.0.0",
                                                            "sqlite", "file:"};
  if (setting.value.empty()) return !setting.origin.empty();
  return !setting.value.starts_with("/") && std::ranges::none_of(kHere, [&](auto one) {
    return setting.value.find(one) != std::string::npos;
  });
}

// api.stripe.com; not 10.0.0.1, localhost or a file.
bool is_foreign(const std::string& host) {
  const std::size_t dot = host.rfind('.');
  if (dot == std::string::npos || dot + 2 >= host.size()) return false;
  const std::string ending = host.substr(dot + 1);
  const bool is_word = std::ranges::all_of(
      ending, [](unsigned char character) { return std::isalpha(character) != 0; });
  return is_word && ending != "local" && ending != "internal" && ending != "svc";
}

// The new component for a host that the files do not contain; "" if nobody calls it, or if that is
// not clear.
std::string add_host(const std::string& component, const Setting& setting, const Address& address,
                     Facts& facts) {
  if (is_telemetry(words_of(setting.name + " " + address.host))) return {};
  const bool has_data =
      !type_of_store(setting.name).empty() || !type_of_store(address.host).empty();
  const Host host = has_data ? Host::called : judge(setting, address.host, component);
  std::string name = plain_name(address.host);
  if (host == Host::called) {
    add_outside(address.host, setting.name, facts.components[name].fields);
    return name;
  }
  if (host == Host::unclear && address.is_url) {
    facts.clues.push_back({component, setting.name, "external", {}, std::move(name)});
  }
  return {};
}

}  // namespace

void add_outside(const std::string& host, const std::string& name, Fields& fields) {
  std::string type = type_of_store(name);
  if (type.empty()) type = type_of_store(host);
  if (!type.empty()) Facts::add(fields, "external", {"true", Witness::configured});
  Facts::add(fields, "type", {type.empty() ? "external" : type, Witness::configured});
}

void add_addressed_calls(const std::string& component, const std::vector<Setting>& settings,
                         const std::function<std::string(const std::string& host)>& component_at,
                         Facts& facts) {
  double position = 0;
  for (const Setting& setting : settings) {
    const bool is_address = names_address(setting.name) && !is_credential_name(setting.name);
    bool is_clear = false;
    for (const Address& address : addresses_in(setting.value)) {
      if (!is_address && !address.has_port && !address.is_url) continue;
      std::string callee = component_at(address.host);
      const bool may_be_outside =
          !setting.name.empty() && (is_address || address.is_url) && is_foreign(address.host);
      if (callee.empty() && may_be_outside) callee = add_host(component, setting, address, facts);
      if (callee.empty()) continue;
      is_clear = true;
      if (callee == component) continue;
      Call& call = facts.components[component].calls[callee];
      if (call.seen.witness == Witness::configured) continue;
      call.seen = {.value = {}, .witness = Witness::configured};
      call.position = position++;
    }
    if (is_clear || !is_elsewhere(setting) || is_store(facts.components[component])) continue;
    const std::string type = type_of_store(setting.name);
    const std::string& origin = setting.origin.empty() ? setting.value : setting.origin;
    if (!type.empty()) facts.clues.push_back({component, setting.name, type, origin, {}});
  }
}

}  // namespace chokepoint::import
