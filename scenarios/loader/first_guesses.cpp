#include "scenarios/loader/first_guesses.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <charconv>
#include <cmath>

#include "scenarios/loader/types.h"
#include "scenarios/model/measures.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/numerals.h"
#include "scenarios/model/products.h"
#include "scenarios/model/quantity.h"

namespace chokepoint {
namespace {

using google::protobuf::FieldDescriptor;

// For guesses that need more than the right name; that is what `also` in the schema is for.
struct Advice {
  std::string_view message;
  std::string_view keys;  // separated by blanks
  std::string_view hint;  // NAME is what the message is about, KEY and VALUE what was written
};

constexpr std::string_view kOfNoUse =
    "leave it out: a scenario says only what matters in an outage";

constexpr Advice kAdvice[] = {
    {"Fault", "freeze hang hangs paused sigstop", "write 'cut_off: VALUE, frozen: true'"},
    {"HealthCheck", "enabled", "checks are on, unless you write 'disabled: true'"},
    {"Component", "at", "a place is 'in: VALUE'; 'at' is a time"},
    {"Component",
     "min_replicas max_replicas minReplicas maxReplicas min_size max_size min_capacity "
     "max_capacity "
     "desired_capacity autoscaling autoscale hpa",
     "write 'replicas: 2..10', and an autoscaler keeps to that range"},
    {"Component", "mtbf mttf mttr",
     "write a fault that says how often and for how long: 'NAME-down: {every: 60d, for: 1h, down: "
     "NAME}'"},
    {"Component", "error_rate failure_rate errors",
     "write a fault: 'NAME-errors: {every: 30d, for: 1h, failing: NAME, share: 10%}'"},
    {"Component", "multi_az replication replica_in", "write 'standby: ' and its place"},
    {"Component", "replica read_replica read_replicas",
     "write 'replicas: 2'; for a copy that takes over, 'standby: ' and its place"},
    {"Component", "failover failover_time takeover",
     "write where the standby is, and how long it takes: 'standby: {in: PLACE, takes: 1min}'"},
    {"Component", "consumes consumes_from reads_from subscribes subscribes_to listens_to",
     "write it the other way round: the queue '{needs: NAME}', because its messages go there"},
    {"Component", "backups snapshots",
     "write how old the newest one can be, 'backup: 24h', and a step in a team's 'runbook': "
     "{rebuild: NAME, takes: 2h}"},
    {"Component", "cpu memory resources limits requests",
     "write what one replica can serve: 'capacity: 100/s'"},
    {"Component", "optional only_for calls parallel",
     "write it where another component needs NAME: 'needs: [NAME: {KEY: VALUE}]'"},
    {"Component", "description notes owner team labels tags annotations",
     "write it as a comment, behind #"},
    {"Component",
     "image build ports port host url environment env env_file volumes networks command entrypoint "
     "container_name secrets provider",
     kOfNoUse},
    {"Capability", "max_delay max_lag delay late lateness deadline within",
     "for messages that may come late, write 'needs: {QUEUE: {within: VALUE}}'"},
    {"Quorum", "members nodes size replicas",
     "write 'replicas: VALUE' as a field of the component, outside 'quorum'"},
    {"Quorum", "at in places zones",
     "write 'in: VALUE' as a field of the component, outside 'quorum'"},
    {"Need", "required", "write 'optional: true' for what the caller can do without"},
    {"Fault", "component service target place zone in",
     "say what is wrong with it: 'down: VALUE', 'slow: VALUE', ..."},
    {"Fault", "type kind is", "say what is wrong, and with what: 'down: payment'"},
    {"Fault", "expired expires expiry", "write 'down: VALUE'"},
    {"Fault", "per_year per_month rate frequency probability",
     "write how often it happens, as the time between: 'every: 180d'"},
    {"Condition", "component capability service place fault step is",
     "write the state and whose it is: 'down: payment', 'done: power-cut'"},
    {"Expectation", "capability component service name",
     "write the measure and whose it is: 'outage: checkout'"},
    {"Expectation", "timing event", "write 'from: ', 'until: ' and 'is: ' for the time between"},
    {"Expectation", "tolerance", "write the range itself: 'is: 7h..9h'"},
    {"Step", "action do", "write the action and its target: 'repair: payment'"},
    {"Users", "count number size every interval",
     "write how many requests all of them send together: 'rate: 300/s'; if each waits for its "
     "answer: 'clients: 40, think: 2s'"},
    {"Users", "hours opening_hours schedule peak night day off_peak curve",
     "write how the rate changes: 'demand: {period: 24h, points: [{at: 4h, level: 10%}, {at: 19h, "
     "level: 100%}]}'"},
    {"Scenario", "apiVersion kind metadata spec resource",
     "begin with 'scenario: its-name'; 'chokepoint new' writes one to begin with"},
    {"Scenario", "version volumes networks traffic", kOfNoUse},
    {"Scenario", "seed", "use --seed"},
};

bool lists(std::string_view words, std::string_view word) {
  return fmt::format(" {} ", words).find(fmt::format(" {} ", word)) != std::string::npos;
}

std::string filled_in(std::string_view hint, std::string_view key, std::string_view name,
                      std::string_view value) {
  std::string text(hint);
  const auto fill = [&](std::string_view word, std::string_view with) {
    for (std::size_t at = text.find(word); at != std::string::npos; at = text.find(word, at)) {
      text.replace(at, word.size(), with);
      at += with.size();
    }
  };
  fill("KEY", key);
  fill("NAME", name);
  fill("VALUE", value.empty() ? "..." : value);
  return text;
}

// 99.95% of a component are outages of an hour every 83 days.
std::string as_fault(std::string_view availability, std::string_view name) {
  const Result<Number> share = parse_quantity(availability, v1::UNIT_RATIO);
  if (!share || share->value <= 0 || share->value >= 1) return {};
  constexpr double kHour = 3600, kDay = 24 * kHour;
  const double every = std::max(1.0, std::floor(kHour / (1 - share->value) / kDay)) * kDay;
  return fmt::format(
      "for outages of 1h, write the fault '{0}-down: {{every: {1}, for: 1h, down: {0}}}'", name,
      format_duration(every));
}

// Other words for types, besides the products of scenarios/model/products.h.
struct OtherWords {
  std::string_view type;
  std::string_view words;  // separated by blanks
};

constexpr OtherWords kOtherWords[] = {
    {"database", "db sql rdbms aurora rds"},
    {"cdn", "cloudfront cloudflare fastly akamai"},
    {"queue", "broker topic stream log"},
    {"external", "saas api third-party thirdparty vendor provider stripe paypal"},
    {"config", "configuration configmap secret"},
    {"certificate", "cert tls ssl"},
    {"service",
     "web website frontend backend app application server microservice container pod vm host "
     "loadbalancer load-balancer lb proxy gateway nginx haproxy ingress worker job"},
};

std::string inside(std::string_view place, std::string_view other) {
  return fmt::format("write a place inside another with a slash: 'places: [{}/{}]'", place, other);
}

std::string advice_on_key(std::string_view message, const Entry& entry, std::string_view owner) {
  if (message == "Component") {
    const std::vector<std::string> types = built_in_type_names();
    if (std::find(types.begin(), types.end(), entry.key) != types.end()) {
      return fmt::format("write 'type: {}'", entry.key);
    }
    if (lists("sla slo availability uptime", entry.key)) {
      return as_fault(entry.value->text, owner);
    }
  }
  if (message == "Place" && entry.value->kind != Node::Kind::scalar) {
    const bool is_list = entry.value->kind == Node::Kind::list && !entry.value->items.empty();
    return inside(owner, is_list ? entry.value->items.front()->text : entry.key);
  }
  for (const Advice& advice : kAdvice) {
    if (advice.message != message || !lists(advice.keys, entry.key)) continue;
    return filled_in(advice.hint, entry.key, owner, entry.value->text);
  }
  return {};
}

}  // namespace

std::string advice_on_shape(const Node& node, std::string_view name, const MessageRules& rules) {
  const std::string& message = rules.fields.front()->containing_type()->name();
  if (message == "Place" && node.kind == Node::Kind::list && !node.items.empty()) {
    return inside(name, node.items.front()->text);
  }
  if (rules.find(name) != nullptr) {
    return fmt::format("give it a name, and write this below: 'its-name: {{{}: {}}}'", name,
                       node.text.empty() ? "..." : node.text);
  }
  std::vector<std::string> examples;
  for (const auto* field : rules.fields) {
    const auto& rule = rule_of(field);
    if (rule.required()) examples.push_back(fmt::format("{}: {}", field->name(), rule.example()));
  }
  if (examples.empty()) return fmt::format("its keys: {}", fmt::join(rules.names, ", "));
  return fmt::format("for example {}: {{{}}}", name, fmt::join(examples, ", "));
}

std::string advice_on_missing(const Node& node, const google::protobuf::FieldDescriptor* field) {
  const std::string& example = rule_of(field).example();
  if (example.empty()) return "";
  std::string line = fmt::format("{}: {}", field->name(), example);
  if (field->containing_type()->name() != "Slo") return "for example " + line;
  for (const Entry& entry : node.entries) {
    if (entry.value->kind == Node::Kind::scalar &&
        field->containing_type()->FindFieldByName(entry.key) != nullptr)
      line += fmt::format(", {}: {}", entry.key, entry.value->text);
  }
  return fmt::format("write 'slo: {{{}}}', with the share of requests that must succeed", line);
}

std::string advice_on_type(std::string_view type) {
  std::string name(type);
  boost::to_lower(name);
  std::ranges::replace(name, '_', '-');
  for (const OtherWords& other : kOtherWords) {
    if (!lists(other.words, name)) continue;
    if (other.type == "service") return "leave 'type' out: it is a service";
    return fmt::format("write 'type: {}'", other.type);
  }
  const std::string known = type_of_product(name);
  return known.empty() ? "" : fmt::format("write 'type: {}'", known);
}

Guess what_was_meant(const Entry& entry, std::string_view owner, const MessageRules& rules) {
  Guess guess;
  std::vector<std::string> known = rules.names;
  for (const FieldDescriptor* field : rules.fields) {
    for (const std::string& other : rule_of(field).also()) {
      if (other == entry.key) guess.field = field->name();
      known.push_back(other);
    }
  }
  const std::string& message = rules.fields.front()->containing_type()->name();
  guess.hint = advice_on_key(message, entry, owner);
  if (!guess.hint.empty()) return guess;
  if (!guess.field.empty()) return {guess.field, fmt::format("write '{}'", guess.field)};
  if (rules.any_key != nullptr) {
    if (is_measure(entry.key)) return {"", "ask for one measure in each entry"};
    for (const MeasureInfo& measure : known_measures()) known.emplace_back(measure.name);
  }
  const std::string meant = nearest(entry.key, known);
  if (meant.empty()) return {"", hint_for_unknown(entry.key, rules.names, "known keys")};
  const bool is_any = rules.any_key != nullptr && is_measure(meant);
  if (rules.find(meant) != nullptr || is_any) {
    return {is_any ? rules.any_key->name() : meant, fmt::format("did you mean '{}'?", meant)};
  }
  return what_was_meant({meant, entry.at, entry.value}, owner, rules);
}

std::string advice_on_value(std::string_view text, const FieldDescriptor* field) {
  const v1::Unit unit = rule_of(field).unit();
  if (field->name() == "every") {
    const Result<Number> rate = parse_quantity(text, v1::UNIT_RATE);
    if (rate && rate->value > 0 && std::isfinite(1 / rate->value))
      return fmt::format("write the time between two: {}", format_duration(1 / rate->value));
  }
  if (field->type() == FieldDescriptor::TYPE_UINT32) {
    std::string_view behind = text;
    const std::optional<Numeral> count = take_numeral(behind);
    if (count && behind.empty() && count->has_comma() && field->is_repeated())
      return fmt::format("write a list in brackets: [{}]", text);
    if (count && behind.empty() && count->has_comma() && !count->with_decimal_point.empty())
      return fmt::format("write a count without commas: {}", count->with_decimal_point);
  }
  double number = 0;
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, number);
  if (error != std::errc{}) {
    if (field->name() == "backup" && lists("none never no false off", text))
      return "write 'no_backup: true'";
    if (field->name() == "frozen") return fmt::format("write 'cut_off: {}, frozen: true'", text);
    if (field->containing_type()->name() == "HealthCheck" && lists("none never no false off", text))
      return "without checks, write 'health_check: {disabled: true}'";
    if (field->name() != "at" || text.empty()) return {};
    return fmt::format("'at' is a time, for example 10min; a place is 'in: {0}', or 'down: {0}'",
                       text);
  }
  std::string_view behind(rest, static_cast<std::size_t>(end - rest));
  if (behind.starts_with(' ')) behind.remove_prefix(1);
  if (unit == v1::UNIT_RATIO && behind.empty() && number <= 1) {
    return fmt::format("write {}", format_quantity(number, unit));
  }
  if (unit == v1::UNIT_RATE && lists("rps qps tps", behind)) {
    return fmt::format("write {}/s", number);
  }
  return {};
}

}  // namespace chokepoint
