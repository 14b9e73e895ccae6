#include "import/names/private_values.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/case_conv.hpp>
#include <cctype>
#include <vector>

#include "base/secrets.h"
#include "import/names/url.h"
#include "import/names/words.h"
#include "import/passes/resolver.h"
#include "import/traces/spans.h"
#include "scenarios/model/products.h"

namespace chokepoint::import {
namespace {

constexpr std::size_t kAbsent = std::string_view::npos;
constexpr std::size_t kShortestHostToken = 16;  // clouds put shorter ids into ordinary hosts
constexpr std::size_t kShortestIdDigits = 5;
constexpr std::size_t kLongestOperation = 1000;
constexpr std::string_view kBlanks = " \t\r\n";

// Each list has a blank before and after each word.

// In a path, the segment after one of these is a credential or a person, unless it is an action.
constexpr std::string_view kBeforeValue =
    " accounts api-key api-keys api_key apikey apikeys bearer customers invitation invitations"
    " invite invites magic magic-link members otp passwd password password-reset passwords people"
    " profiles reset reset-password secret secrets session sessions token tokens u unsubscribe"
    " username users verify-email ";
constexpr std::string_view kActions =
    " accept access account activate active add address addresses admin all api auth authenticate"
    " authorize avatar balance batch billing bulk by callback cancel cards cart change check"
    " checkout code complete config confirm contacts count create current data deactivate decline"
    " delete destroy detail details disable download edit email enable end events exchange exists"
    " export extend favorites find finish followers following forgot form friends generate get"
    " groups health history id image import index info init internal introspect invite issue"
    " items jwks keys link list log login logout lookup me merge messages my name new notes"
    " notifications oauth online order orders overview password payment payments pending"
    " permissions phone photo post posts preferences preview profile public put query recent"
    " recover refresh register remove renew reports request resend reset reviews revoke roles"
    " rotate save search security self send session sessions set settings setup show sign signin"
    " signout signup sms start stats status submit subscribe subscriptions success summary sync"
    " templates token tokens transactions transfer unlock unsubscribe update upload user users v"
    " validate verify view wishlist ";
constexpr std::string_view kStatements =
    " select insert update delete replace merge upsert with call exec execute create alter drop"
    " grant set use match ";
// Commands of Redis and Memcached. Those of the second list also begin ordinary names.
constexpr std::string_view kStoreCommands =
    " auth blpop brpop decr decrby del eval evalsha getdel getex getset hdel hexists hget hgetall"
    " hincrby hmget hmset hset hsetnx incr incrby llen lpop lpush lrange lrem ltrim mget mset"
    " pexpire pfadd psetex pttl rpop rpush sadd scard setex setnx sismember smembers srem ttl xack"
    " xadd xread xreadgroup zadd zcard zincrby zrange zrangebyscore zrank zrem zrevrange zscore ";
constexpr std::string_view kWordCommands =
    " acl append config echo exists expire get hello keys persist publish rename scan set subscribe"
    " touch type unlink watch ";
constexpr std::string_view kTermsWithDigits =
    " sha256 sha384 sha512 x509 office365 o365 route53 base64url ed25519 secp256k1 ";

bool is_digit_sign(unsigned char c) { return std::isdigit(c) != 0; }
bool is_capital_sign(unsigned char c) { return std::isupper(c) != 0; }
bool is_small_sign(unsigned char c) { return std::islower(c) != 0; }
bool is_word_sign(unsigned char c) { return std::isalnum(c) != 0; }
bool is_hex_sign(unsigned char c) { return std::isxdigit(c) != 0; }
bool has_any(std::string_view text, std::string_view signs) {
  return text.find_first_of(signs) != kAbsent;
}

std::size_t count_of(std::string_view text, bool (*is_counted)(unsigned char)) {
  return static_cast<std::size_t>(std::ranges::count_if(text, is_counted));
}

bool is_all_digits(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, is_digit_sign);
}

bool is_listed(std::string_view word, std::string_view list) {
  return !word.empty() && list.find(" " + boost::to_lower_copy(std::string(word)) + " ") != kAbsent;
}

bool is_action(std::string_view text) {
  const std::vector<std::string> parts = split_words(text);
  return parts.empty() || (is_listed(parts.front(), kActions) && !has_any(text, "@%="));
}

// The longest stretches of letters and digits, as views into the text.
std::vector<std::string_view> runs_in(std::string_view text) {
  std::vector<std::string_view> runs;
  for (auto at = text.begin(); (at = std::find_if(at, text.end(), is_word_sign)) != text.end();) {
    const auto end = std::find_if_not(at, text.end(), is_word_sign);
    runs.emplace_back(at, end);
    at = end;
  }
  return runs;
}

std::size_t offset_in(std::string_view text, std::string_view part) {
  return static_cast<std::size_t>(part.data() - text.data());
}

bool begins_with_uuid(std::string_view text) {
  constexpr std::string_view kShape = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
  return std::ranges::equal(text.substr(0, kShape.size()), kShape, [](char c, char shape) {
    return shape == '-' ? c == '-' : is_hex_sign(c);
  });
}

// The prefixes by which issuers mark their keys.
bool begins_with_key(std::string_view text) {
  const auto prefixes = {"sk_live_", "sk_test_", "rk_live_", "pk_live_", "whsec_",      "ghp_",
                         "gho_",     "ghs_",     "glpat-",   "xoxb-",    "github_pat_", "xoxp-",
                         "eyJ",      "AKIA",     "AIza",     "sk-proj-", "sk-ant-"};
  return std::ranges::any_of(prefixes, [&](const char* one) { return text.starts_with(one); });
}

// Random letters have many pairs that are rare in words. The letters must be small ones.
bool has_rare_pairs(std::string_view letters) {
  // For a to z: the letters that follow it in at least three words of this project's manual.
  static constexpr std::array<std::string_view, 26> kFollowers = {"bcdfgiklmnprstuvwxy",
                                                                  "aeijlnorsuy",
                                                                  "acdehikloprstuy",
                                                                  "abdegilmorsuy",
                                                                  "abcdefgiklmnopqrstuvwxy",
                                                                  "aefilortuy",
                                                                  "aeghilnorstu",
                                                                  "adeimortuy",
                                                                  "abcdefgklmnoprstvxz",
                                                                  "eou",
                                                                  "aeilnsu",
                                                                  "abcdefilnopstuvy",
                                                                  "abeilmnopsu",
                                                                  "abcdefgijklnoprstuvy",
                                                                  "abcdefgiklmnoprstuvwxy",
                                                                  "adehiloprstu",
                                                                  "u",
                                                                  "acdefghiklmnoprstuvy",
                                                                  "acefhiklmoprstuvwy",
                                                                  "abcdefghilmoprstuwy",
                                                                  "abcdegilmnoprst",
                                                                  "aeiou",
                                                                  "aehinors",
                                                                  "aceipt",
                                                                  "eimnopst",
                                                                  "eo"};
  std::size_t pairs = 0;
  std::size_t rare = 0;
  for (std::size_t at = 1; at < letters.size(); ++at) {
    if (!is_small_sign(letters[at - 1]) || !is_small_sign(letters[at])) continue;
    ++pairs;
    rare += kFollowers.at(letters[at - 1] - 'a').find(letters[at]) == kAbsent ? 1 : 0;
  }
  // Half of all pairs are rare. Names in other languages have up to a third.
  return rare >= 6 && rare * 100 > pairs * (pairs < 22 ? 42 : 33);
}

// Whether letters and digits look like a key or a hash, and not like words.
bool is_random_word(std::string_view word) {
  if (word.size() < 8) return false;
  const std::size_t digits = count_of(word, is_digit_sign);
  if (std::ranges::all_of(word, is_hex_sign)) return digits > 0 || word.size() >= 12;
  const std::vector<std::string> parts = split_words(word);
  const auto numbers = static_cast<std::size_t>(std::ranges::count_if(parts, is_all_digits));
  if (numbers >= 3 || (word.size() >= 16 && digits >= 4)) return true;
  std::size_t short_parts = 0;
  for (const std::string& part : parts) short_parts += part.size() <= 2 ? 1 : 0;
  const bool is_mixed = count_of(word, is_small_sign) > 0 && count_of(word, is_capital_sign) > 0;
  if (word.size() >= 12 && parts.size() >= 4 && short_parts * 2 >= parts.size() &&
      parts.size() * 3 >= word.size() && !is_action(word)) {
    return true;
  }
  if (is_mixed && word.size() >= 12 && count_of(word, is_capital_sign) * 3 >= word.size() &&
      parts.size() >= 4 && parts.size() * 4 >= word.size()) {
    return true;
  }
  if (!is_mixed && word.size() >= 16 && numbers >= 2) return true;
  return has_rare_pairs(boost::to_lower_copy(std::string(word)));
}

bool has_id_number(std::string_view run, std::size_t digits) {
  return std::ranges::any_of(split_words(run), [&](const std::string& word) {
    return word.size() >= digits && is_all_digits(word);
  });
}

// Dashes and underscores are digits of base64, and cut a token into short runs.
bool is_split_token(std::string_view text) {
  if (count_of(text, is_capital_sign) < 4 || count_of(text, is_small_sign) < 4) return false;
  std::string joined(text);
  const auto dashes = std::erase_if(joined, [](char c) { return c == '-' || c == '_'; });
  return dashes > 0 && std::ranges::all_of(joined, is_word_sign) && is_random_word(joined);
}

// Where the first token or id begins in a text without blanks.
std::size_t find_identifier(std::string_view text) {
  const std::vector<std::string_view> runs = runs_in(text);
  const bool is_one_number = std::ranges::all_of(runs, is_all_digits);  // a phone, a card
  if (is_one_number && count_of(text, is_digit_sign) >= 9) return 0;
  for (const std::string_view run : runs) {
    const std::string_view rest = text.substr(offset_in(text, run));
    if (is_listed(run, kTermsWithDigits)) continue;
    if (begins_with_uuid(rest) || begins_with_key(rest) || is_random_word(run) ||
        has_id_number(run, kShortestIdDigits)) {
      return offset_in(text, run);
    }
  }
  return is_split_token(text) ? 0 : kAbsent;
}

bool has_mail_address(std::string_view text) {
  // URLs encode its signs once or twice. An @ at the beginning marks a handle or a scope.
  const std::size_t at = std::min({text.find('@', 1), text.find("%40", 1), text.find("%2540", 1)});
  return at != kAbsent && text.find_first_of(".%", at + 1) != kAbsent;
}

// For names whose parts are separated by dots and colons: order-12345.created -> order-*.created
std::string without_identifiers(std::string_view name) {
  if (has_mail_address(name)) return "*";
  std::string result;
  for (std::size_t from = 0; from < name.size();) {
    const std::size_t end = std::min(name.find_first_of(".:|,", from), name.size());
    const std::string_view part = name.substr(from, end - from);
    const bool is_port = from > 0 && name[from - 1] == ':' && part.size() <= 5 &&
                         is_all_digits(part) && name.find('.') < from;
    std::size_t kept = is_port ? kAbsent : find_identifier(part);
    if (kept != kAbsent) {  // what stands before it may be the beginning of the token
      const std::size_t other = part.find_first_not_of("abcdefghijklmnopqrstuvwxyz-_");
      if (other < kept) kept = part.find_last_of("-_", other) + 1;
    }
    result += part.substr(0, kept);
    if (kept != kAbsent) result += '*';
    if (kept != kAbsent && part.substr(kept).starts_with("eyJ")) break;  // a JWT has three parts
    result += name.substr(end, 1);
    from = end + 1;
  }
  return result;
}

// Words in paths have few digits: v1beta1, oauth2, i18n, Route53Service.
bool has_only_plain_digits(std::string_view run) {
  const std::size_t digits = count_of(run, is_digit_sign);
  if (digits == 0 || is_listed(run, kTermsWithDigits)) return true;
  if (has_id_number(run, 3)) return false;
  const bool is_version = run.size() > 1 && run[0] == 'v' && is_digit_sign(run[1]);
  const std::vector<std::string> parts = split_words(run);
  const bool is_camel_case = count_of(run, is_capital_sign) > 1 &&
                             count_of(run, is_small_sign) > 1 &&
                             (is_action(run) || parts.size() * 3 < run.size());
  return run.size() <= 6 || is_version || is_camel_case;
}

bool is_template(std::string_view segment) {
  if (segment.starts_with('@')) segment.remove_prefix(1);
  return segment.starts_with(':') || has_any(segment, "{<([");
}

bool is_private_segment(std::string_view segment, std::string_view before, PathKind kind) {
  if (segment.empty()) return false;
  if (without_identifiers(segment) != segment) return true;
  if (is_template(segment)) return false;
  if (has_any(segment, "=&'\"")) return true;
  if (kind == PathKind::route) return false;
  if (kind == PathKind::request &&
      (count_of(segment, is_digit_sign) * 3 > segment.size() || segment.size() > 40)) {
    return true;
  }
  const bool may_be_version = before.empty() || words::is_one_of(before, {"api", "rest"});
  if (is_all_digits(segment)) return !may_be_version || segment.size() > 1;
  return has_any(segment, "@%+~") || is_ip_address(segment) ||
         !std::ranges::all_of(runs_in(segment), has_only_plain_digits) ||
         (is_listed(before, kBeforeValue) && !is_action(segment));
}

// Where the query or the fragment begins. Templates have these signs too: /{id?}, /:id?, (?P<id>).
std::size_t end_of_path(std::string_view path) {
  for (std::size_t at = 0; (at = path.find_first_of("?#", at)) != kAbsent; ++at) {
    const std::string_view next = path.substr(at + 1, 2);
    const bool is_optional = next.empty() || has_any("/})]$", next.substr(0, 1));
    const bool is_group = at > 0 && path[at - 1] == '(';
    if (path[at] == '#' || (!is_optional && !is_group)) return at;
  }
  return path.size();
}

std::string public_url(std::string_view url) {
  const std::string_view rest = without_login(url);
  const std::string_view host = rest.substr(0, rest.find_first_of("/?#;"));
  return fmt::format("{}://{}{}", url.substr(0, url.find("://")), public_host(host),
                     public_path(rest.substr(host.size()), PathKind::name));
}

// Where the first value or comment of a statement begins.
std::size_t first_literal(std::string_view statement) {
  std::size_t first =
      std::min({statement.find('\''), statement.find("/*"), statement.find("--"),
                statement.find("$$"), statement.find('{'), statement.find('#'), statement.size()});
  bool has_values = false;  // before that, double quotes enclose names
  for (const std::string_view run : runs_in(statement.substr(0, first))) {
    const std::size_t at = offset_in(statement, run);
    const std::size_t sign = at == 0 ? kAbsent : statement.find_last_not_of(kBlanks, at - 1);
    const char before = sign == kAbsent ? ' ' : statement[sign];
    const bool is_number = is_digit_sign(run[0]) && !has_any("$_:?@", {&before, 1});
    if (has_values && (is_number || before == '"' || before == '(' || before == '=')) {
      return is_number ? at : sign;
    }
    has_values |= is_listed(run, " where values set by password like limit call exec execute ");
  }
  return first;
}

// Where the arguments of a command of a key-value store begin.
std::size_t first_argument(std::string_view name, bool is_of_store) {
  const std::size_t start =
      boost::to_lower_copy(std::string(name.substr(0, 6))) == "redis " ? 6 : 0;
  const std::size_t end = name.find_first_of(kBlanks, start);
  if (end == kAbsent) return kAbsent;
  const std::string_view command = name.substr(start, end - start);
  const std::string_view rest = name.substr(end + 1);
  const std::string_view key = rest.substr(0, rest.find_first_of(kBlanks));
  if (is_listed(command, kStoreCommands)) return is_action(rest) && rest == key ? kAbsent : end;
  if (!is_listed(command, kWordCommands) || key.starts_with('/') || key.find("://") != kAbsent) {
    return kAbsent;
  }
  const bool is_upper_case = count_of(command, is_small_sign) == 0 && command != "GET";
  const bool has_prefix = key.find(':') != kAbsent && key.find('/') == kAbsent;
  return is_of_store || start > 0 || is_upper_case || has_prefix ? end : kAbsent;
}

}  // namespace

std::string public_host(std::string_view host) {
  if (host.size() < kShortestHostToken || host.ends_with(".amazonaws.com")) {
    return std::string(host);
  }
  std::string result;
  std::size_t done = 0;
  for (const std::string_view run : runs_in(host)) {
    const std::size_t at = offset_in(host, run);
    if (at < done) continue;
    const std::string_view label = host.substr(at, host.find('.', at) - at);
    std::string token = boost::to_lower_copy(std::string(run));
    if (begins_with_uuid(label)) {
      token = boost::to_lower_copy(std::string(label.substr(0, 36)));
    } else if (begins_with_key(boost::to_lower_copy(std::string(label))) ||
               (label.size() >= kShortestHostToken && is_split_token(label))) {
      token = boost::to_lower_copy(std::string(label));
    } else if (run.size() < kShortestHostToken || !(is_random_word(run) || is_random_word(token))) {
      continue;
    }
    result += fmt::format("{}id{:04x}", host.substr(done, at - done), number_of(token) % 0xfff1);
    done = at + token.size();
  }
  return result.append(host.substr(done));
}

bool is_part_of_password(std::string_view variable, std::string_view key, std::string_view value) {
  const std::size_t at = value.find(fmt::format("${{{}", variable));
  if (at == kAbsent) return false;
  const std::size_t end = std::min(value.find('}', at), value.size() - 1) + 1;
  const bool is_whole = (at == 0 || has_any(":=/ \"'", value.substr(at - 1, 1))) &&
                        (end == value.size() || has_any("@:;& \"'\n", value.substr(end, 1)));
  if (is_whole) return false;
  return is_credential_name(key) ||
         std::ranges::any_of(find_secrets(value), [&](std::string_view secret) {
           return at >= offset_in(value, secret) && at < offset_in(value, secret) + secret.size();
         });
}

std::string public_service(std::string_view name) {
  const bool has_login = name.find('@') != kAbsent && has_any(name, ".:");
  if (has_login || name.find("://") != kAbsent) return public_host(host_of_address(name));
  const std::vector<std::string_view> secrets = find_secrets(name);
  std::size_t end = name.find_first_of("?;=");
  for (const std::string_view secret : secrets) {
    if (!is_all_digits(secret)) end = std::min(end, offset_in(name, secret));  // token:8080
  }
  name = name.substr(0, end);
  const std::size_t slash = std::min(name.find('/'), name.size());
  return public_host(name.substr(0, slash)) + public_path(name.substr(slash), PathKind::name);
}

std::string public_topic(std::string_view topic) {
  if (topic.find("://") != kAbsent) return public_url(topic);
  if (topic.find('/') != kAbsent) return public_path(topic, PathKind::name);
  return without_identifiers(topic.substr(0, topic.find_first_of("?;=")));
}

std::string public_path(std::string_view path, PathKind kind) {
  path = path.substr(0, end_of_path(path));
  std::string result;
  std::string_view before;
  for (std::size_t from = 0; from < path.size();) {
    const std::size_t slash = std::min(path.find('/', from), path.size());
    std::string_view segment = path.substr(from, slash - from);
    segment = segment.substr(0, segment.find(';'));
    // What stands before the first slash may be a host with a port.
    const bool is_host =
        from == 0 && slash < path.size() && has_any(segment, ".:") && !has_any(segment, "@=");
    if (is_host) {
      result += without_identifiers(segment);
    } else {
      result += is_private_segment(segment, before, kind) ? "*" : segment;
    }
    result += path.substr(slash, 1);
    before = segment;
    from = slash + 1;
  }
  return result;
}

std::string public_source(std::string_view address) {
  // Without a scheme, a login is the user of git@host:path.
  const std::size_t scheme = address.find("://");
  const std::string_view head = address.substr(0, scheme == kAbsent ? 0 : scheme + 3);
  const std::string_view rest = scheme == kAbsent ? address : without_login(address);
  const std::size_t path = std::min(rest.find_first_of("/?#"), rest.size());
  return mask_secrets(fmt::format("{}{}", head, rest.substr(0, path))) +
         public_path(rest.substr(path), PathKind::route) + (has_any(rest, "?") ? "?*" : "");
}

std::string public_operation(std::string_view name, bool is_of_store) {
  name = name.substr(0, kLongestOperation);
  const std::size_t size = name.size();
  name = name.substr(0, first_argument(name, is_of_store));
  const std::vector<std::string_view> runs = runs_in(name);
  const bool is_statement =
      runs.size() > 1 && is_listed(runs[0], kStatements) &&
      !name.substr(offset_in(name, runs[0]) + runs[0].size()).starts_with(" /") &&
      std::ranges::any_of(runs, [](std::string_view run) {
        return is_listed(run, " from into where values set user role call exec execute select ");
      });
  if (is_statement) name = name.substr(0, first_literal(name));
  std::string result;
  bool is_cut = name.size() < size;
  std::string_view before;
  for (std::size_t from = 0; from < name.size();) {
    const std::size_t end = std::min(name.find_first_of(kBlanks, from), name.size());
    std::string_view word = name.substr(from, end - from);
    const bool follows_credential =
        boost::to_lower_copy(std::string(before)) == "bearer" ||
        (before.ends_with(':') && is_credential_name(before.substr(0, before.size() - 1)));
    bool is_last = follows_credential;
    if (follows_credential) {
      word = {};
    } else if (const std::size_t scheme = word.find("://"); scheme < word.find_first_of("/?=")) {
      result += public_url(word);
      is_last = has_any(word, "?#;");
    } else if (word.find('/') < word.find_first_of(word.starts_with('{') ? "'\"" : "='\"")) {
      result += public_path(word, PathKind::name);
      is_last = end_of_path(word) < word.size() || has_any(word, ";") ||
                (result.ends_with('*') && !word.ends_with('*'));  // the value may have blanks
    } else {
      // Values follow: key=value, 'text', {"json": 1}, call("argument").
      const std::size_t value = is_statement ? kAbsent : word.find_first_of("='\"?;");
      const bool is_apostrophe = value != kAbsent && word[value] == '\'' && value > 0 &&
                                 is_word_sign(word[value - 1]);  // o'neil@example.com
      result += is_apostrophe && has_mail_address(word)
                    ? "*"
                    : without_identifiers(word.substr(0, value));
      is_last = value != kAbsent;
    }
    is_cut |= is_last;
    if (is_last) break;
    result += name.substr(end, 1);
    if (!word.empty()) before = word;
    from = end + 1;
  }
  if (is_cut) result.erase(result.find_last_not_of(" \t\r\n=({,") + 1);
  return result;
}

}  // namespace chokepoint::import
