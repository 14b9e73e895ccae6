#include "scenarios/loader/read_message.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <memory>

#include "base/assert.h"
#include "base/instant.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/sweep.pb.h"
#include "scenarios/loader/first_guesses.h"
#include "scenarios/loader/read_scalar.h"
#include "scenarios/loader/rules.h"
#include "scenarios/loader/short_forms.h"
#include "scenarios/loader/spell_out.h"
#include "scenarios/loader/split_numbers.h"
#include "scenarios/loader/stated_ranges.h"
#include "scenarios/model/range_text.h"

namespace chokepoint {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::OneofDescriptor;

// What is being read, and where mistakes about it as a whole are shown.
struct Spot {
  const Path& path;
  Position key;
  std::string_view name;  // the key, for messages
};

class Reader {
 public:
  explicit Reader(Reading& reading)
      : problems_(reading.problems), unread_(reading.unread), start_(start_of(*reading.tree)) {}

  void read(const Node& node, const Spot& spot, Message& message) {
    const MessageRules& rules = rules_of(message.GetDescriptor());
    if (node.kind != Node::Kind::map && node.kind != Node::Kind::null) {
      return refuse(node.at, spot.path, fmt::format("{}: expected a mapping", spot.name),
                    advice_on_shape(node, spot.name, rules));
    }
    message.MergeFrom(defaults_of(message));
    Present present;
    if (rules.from != nullptr) are_ends_one_text_ = is_one_text(node);
    for (const Entry& entry : node.entries) {
      const FieldDescriptor* field = rules.find(entry.key);
      if (field == nullptr) {
        report_unknown(entry, spot, rules);
        continue;
      }
      const Path path = spot.path / entry.key;
      if (conflicts(entry, field, present)) {
        unread_.add(path);
        continue;
      }
      present.push_back(field);
      const Spot inside =
          node.is_short ? Spot{path, spot.key, spot.name} : Spot{path, entry.at, entry.key};
      read_field(*entry.value, inside, field, message);
    }
    report_missing(node, spot, rules, present);
    if (rules.from == nullptr || unread_.touches(spot.path)) return;
    if (const auto mistake = mistake_in_range(node, rules, message)) {
      refuse(node.at, spot.path, fmt::format("{}: {}", spot.name, mistake->message), mistake->hint);
    }
  }

  const std::string& currency() const { return currency_; }
  // From now on, numbers may be ranges, which it adds to the scenario.
  void allow_ranges(v1::Scenario& scenario) { with_ranges_ = &scenario; }

 private:
  using Present = std::vector<const FieldDescriptor*>;

  void refuse(const Position& at, const Path& path, std::string message, std::string hint = {}) {
    unread_.add(path);
    problems_.add({at, std::move(message), std::move(hint)});
  }

  // A message of this kind with nothing but its defaults; made once in each thread.
  static const Message& defaults_of(const Message& message) {
    thread_local std::map<const Descriptor*, std::unique_ptr<Message>> known;
    const Descriptor* type = message.GetDescriptor();
    std::unique_ptr<Message>& defaults = known[type];
    if (defaults != nullptr) return *defaults;
    defaults.reset(message.New());
    const MessageRules& rules = rules_of(type);
    std::string text;
    for (const FieldDescriptor* field : rules.fields) {
      const std::string& value = rule_of(field).default_();
      if (!value.empty()) text += fmt::format("{}: {}\n", field->name(), value);
    }
    const Source source(type->name(), text, 0);
    Problems problems;
    Reading reading{spelt_out(parse_document(source, problems), type), problems};
    Reader reader(reading);
    for (const Entry& entry : reading.tree->entries) {
      reader.read_field(*entry.value, {Path() / entry.key, entry.at, entry.key},
                        rules.find(entry.key), *defaults);
    }
    CHOKEPOINT_ASSERT(problems.empty(), "a default of the schema breaks its own rules");
    return *defaults;
  }

  void report_unknown(const Entry& entry, const Spot& spot, const MessageRules& rules) {
    if (!problems_.wants(entry.at)) {
      unread_.add(spot.path / entry.key);
      return;
    }
    const Guess guess = what_was_meant(entry, spot.name, rules);
    // What was meant is not missing, and nothing follows from its absence.
    if (!guess.field.empty()) unread_.add(spot.path / guess.field);
    problems_.add({entry.at, fmt::format("unknown key '{}'{}", entry.key, in(spot)), guess.hint});
  }

  // Whether a field read before cannot stand beside this one.
  bool conflicts(const Entry& entry, const FieldDescriptor* field, const Present& present) {
    for (const FieldDescriptor* other : present) {
      const OneofDescriptor* oneof = oneof_of(field);
      const bool same_oneof = oneof != nullptr && oneof_of(other) == oneof;
      if (!same_oneof && !excludes(field, other) && !excludes(other, field)) continue;
      problems_.add({entry.at, fmt::format("use '{}' or '{}', not both", other->name(), entry.key),
                     same_oneof ? fmt::format("only one of {}", names_of(oneof)) : ""});
      return true;
    }
    return false;
  }

  static std::string names_of(const OneofDescriptor* oneof) {
    std::vector<std::string> names;
    for (int i = 0; i < oneof->field_count(); ++i) names.push_back(oneof->field(i)->name());
    return fmt::format("{}", fmt::join(names, ", "));
  }

  void report_missing(const Node& node, const Spot& spot, const MessageRules& rules,
                      const Present& present) {
    for (const FieldDescriptor* field : rules.fields) {
      if (!rule_of(field).required()) continue;
      if (std::find(present.begin(), present.end(), field) != present.end()) continue;
      const auto is_written = [&](const FieldDescriptor* other) {
        return std::ranges::count(present, other) > 0 || unread_.touches(spot.path / other->name());
      };
      if (std::ranges::any_of(substitutes_of(field), is_written)) continue;
      const Path path = spot.path / field->name();
      if (unread_.touches(path)) continue;
      refuse(spot.key, path, fmt::format("'{}' is missing{}", field->name(), in(spot)),
             advice_on_missing(node, field));
    }
    for (const OneofDescriptor* oneof : rules.required_oneofs) {
      const bool there =
          std::any_of(present.begin(), present.end(),
                      [&](const FieldDescriptor* field) { return oneof_of(field) == oneof; });
      if (!there) report_missing(spot, oneof);
    }
  }

  static std::string in(const Spot& spot) {
    return spot.name.empty() ? "" : fmt::format(" in '{}'", spot.name);
  }

  void report_missing(const Spot& spot, const OneofDescriptor* oneof) {
    bool misspelt_only = false;
    for (int i = 0; i < oneof->field_count(); ++i) {
      const Path path = spot.path / oneof->field(i)->name();
      misspelt_only = misspelt_only || unread_.touches(path);
      unread_.add(path);
    }
    if (misspelt_only) return;
    problems_.add({spot.key, fmt::format("the {} is missing{}", oneof->name(), in(spot)),
                   fmt::format("write one of {}", names_of(oneof))});
  }

  void read_field(const Node& node, const Spot& spot, const FieldDescriptor* field,
                  Message& message) {
    const google::protobuf::Reflection& fields = *message.GetReflection();
    const bool is_unset = node.kind == Node::Kind::scalar && node.text == rule_of(field).unset();
    if (is_unset && !node.text.empty()) return;
    if (field->is_repeated() || message_of(field) != nullptr) {
      fields.ClearField(&message, field);  // its default
    }
    if (has_names(field)) {
      read_names(node, spot, field, message);
    } else if (field->is_repeated()) {
      read_list(node, spot, field, message);
    } else if (message_of(field) != nullptr) {
      read(node, spot, *fields.MutableMessage(&message, field));
    } else {
      read_value(node, spot, field, field, message);
    }
  }

  // `target` is the field itself, or the value of an entry of the map that the rules are about.
  void read_value(const Node& node, const Spot& spot, const FieldDescriptor* field,
                  const FieldDescriptor* target, Message& message) {
    if (node.kind == Node::Kind::list || node.kind == Node::Kind::map) {
      return refuse(node.at, spot.path, fmt::format("{}: expected a single value", spot.name),
                    example(field));
    }
    if (node.kind == Node::Kind::null) {
      return refuse(spot.key, spot.path, fmt::format("'{}' has no value", spot.name),
                    example(field));
    }
    const std::optional<WrittenRange> range =
        may_be_range(spot.path, target) ? split_range(node.text) : std::nullopt;
    if (range) return read_range(node, *range, spot, field, message);
    const Result<Scalar> value = read_one(node.text, field, target);
    if (value && is_of_currency(*value, node)) return store(*value, message, target);
    unread_.add(spot.path);
    if (value || !problems_.wants(node.at)) return;
    if (std::optional<Problem> split = split_number(node)) return problems_.add(std::move(*split));
    std::string advice = advice_on_value(node.text, field);
    if (advice.empty() && (is_end(field) || may_be_range(spot.path, target)))
      advice = advice_on_hyphen(node.text);
    problems_.add({node.at, fmt::format("{}: {}", spot.name, value.error().message),
                   advice.empty() ? value.error().hint : advice});
  }

  Result<Scalar> read_one(const std::string& text, const FieldDescriptor* field,
                          const FieldDescriptor* target) const {
    return rule_of(field).since_start() ? read_time(text, target, rule_of(field))
                                        : read_scalar(text, target, rule_of(field));
  }

  static bool is_end(const FieldDescriptor* field) {
    const MessageRules& rules = rules_of(field->containing_type());
    return field == rules.from || field == rules.to;
  }

  // Both ends of a count or a random value come from one text, such as 3 or "at least 3".
  static bool is_one_text(const Node& node) {
    return node.entries.size() == 2 && node.entries[0].value->text == node.entries[1].value->text &&
           !typed_ends(node.entries[0].value->text);
  }

  // Expectations have bounds of their own.
  bool may_be_range(const Path& path, const FieldDescriptor* field) const {
    const bool is_number = field->type() == FieldDescriptor::TYPE_DOUBLE ||
                           field->type() == FieldDescriptor::TYPE_UINT32;
    return with_ranges_ != nullptr && is_number && !field->is_repeated() &&
           !field->containing_type()->options().map_entry() && path.steps.size() > 1 &&
           path.steps.front() != "expect" && (!is_end(field) || are_ends_one_text_);
  }

  void read_range(const Node& node, const WrittenRange& written, const Spot& spot,
                  const FieldDescriptor* field, Message& message) {
    const auto refuse_range = [&](const std::string& why, const std::string& hint) {
      refuse(node.at, spot.path, fmt::format("{}: {}", spot.name, why), hint);
    };
    // The upper end comes first, because a bare lower end lacks only its unit.
    if (!written.most.empty()) {
      const Result<Scalar> most = read_one(written.most, field, field);
      if (!most) return refuse_range(most.error().message, most.error().hint);
    }
    v1::ValueRange range;
    std::optional<Number> first;
    for (const std::string* text : {&written.least, &written.most}) {
      if (text->empty()) continue;
      const Result<Scalar> end = read_one(*text, field, field);
      if (!end) return refuse_range(end.error().message, end.error().hint);
      if (!is_of_currency(*end, node)) return unread_.add(spot.path);
      const auto* count = std::get_if<std::uint32_t>(&*end);
      const Number number = count != nullptr ? Number{1. * *count} : std::get<Number>(*end);
      if (first && first->unit != number.unit)
        return refuse_range("the range has two units",
                            "write both ends with the same kind of unit");
      if (first && first->value > number.value) {
        return refuse_range(
            "the range ends before it begins",
            fmt::format(fmt::runtime(is_end(field) ? "write between {} and {}" : "write {}..{}"),
                        written.most, written.least));
      }
      text == &written.least ? range.set_least(number.value) : range.set_most(number.value);
      first = number;
    }
    if (const std::optional<double> usual = usual_value(range, field); usual && first) {
      // Where any unit may stand, a bare number counts something, such as votes.
      const bool counts = rule_of(field).unit() == v1::UNIT_ANY && first->unit == v1::UNIT_NONE;
      first->value = counts ? std::round(*usual) : *usual;
      const bool is_count = field->type() == FieldDescriptor::TYPE_UINT32;
      store(is_count ? Scalar{static_cast<std::uint32_t>(*usual)} : Scalar{*first}, message, field);
    }
    const bool is_factor = rule_of(field).unit() == v1::UNIT_ANY && first &&
                           first->unit == v1::UNIT_RATIO && range.most() > 1;
    // The factor of a fault is more than 1x.
    if (is_factor && !range.has_least()) range.set_least(1 + (range.most() - 1) / 1000);
    // Both ends of a random value read the same words.
    const std::vector<std::string>& steps = spot.path.steps;
    const bool is_single = range.has_least() && range.has_most() && range.least() == range.most();
    if (is_single || steps.front() == "types" || field == rules_of(field->containing_type()).from)
      return;
    range.set_path(
        fmt::format("{}", fmt::join(steps.begin(), steps.end() - (is_end(field) ? 1 : 0), ".")));
    *with_ranges_->add_ranges() = std::move(range);
  }

  // Of a scenario; other messages have no times of day.
  static std::chrono::sys_seconds start_of(const Node& tree) {
    const Entry* start = tree.kind == Node::Kind::map ? tree.find("start") : nullptr;
    const FieldDescriptor* field = v1::Scenario::descriptor()->FindFieldByName("start");
    if (start != nullptr) {
      if (const auto written = parse_instant(start->value->text)) return *written;
    }
    return *parse_instant(rule_of(field).default_());
  }

  // A duration since the start, or a time in UTC.
  Result<Scalar> read_time(const std::string& text, const FieldDescriptor* field,
                           const v1::FieldRule& rule) const {
    const std::optional<double> seconds = seconds_until(text, start_);
    if (!seconds) return read_scalar(text, field, rule);
    if (*seconds >= 0) return Scalar{Number{*seconds, v1::UNIT_DURATION}};
    return Error{.message = fmt::format("'{}' is before the start of the scenario, {}", text,
                                        format_instant(start_))};
  }

  // All amounts of a file are in one currency; the first one says in which.
  bool is_of_currency(const Scalar& value, const Node& node) {
    const auto* number = std::get_if<Number>(&value);
    if (number == nullptr || number->currency.empty()) return true;
    if (currency_.empty()) {
      currency_ = number->currency;
      first_amount_ = &node;
    }
    if (number->currency == currency_) return true;
    problems_.add({node.at,
                   fmt::format("'{}' is in {}, but '{}' is in {}", node.text, number->currency,
                               first_amount_->text, currency_),
                   "write all amounts of a file in one currency"});
    return false;
  }

  static std::string example(const FieldDescriptor* field) {
    const std::string& text = rule_of(field).example();
    return text.empty() ? "" : fmt::format("for example {}", text);
  }

  void read_list(const Node& node, const Spot& spot, const FieldDescriptor* field,
                 Message& message) {
    if (node.items.empty()) return refuse_emptiness(spot, field);
    // The lists of a sweep hold values of any kind, as text.
    const bool is_of_sweep = field->file() == v1::Sweep::descriptor()->file();
    for (std::size_t i = 0; is_of_sweep && i < node.items.size(); ++i) {
      if (const std::optional<Problem> split = split_number_in_list(*node.items[i]))
        return refuse(split->at, spot.path, split->message, split->hint);
    }
    for (std::size_t i = 0; i < node.items.size(); ++i) {
      const Path path = spot.path / i;
      const Node& item = *node.items[i];
      if (message_of(field) == nullptr) {
        read_value(item, {path, item.at, spot.name}, field, field, message);
      } else {
        read(item, {path, item.at, spot.name},
             *message.GetReflection()->AddMessage(&message, field));
      }
    }
  }

  void read_names(const Node& node, const Spot& spot, const FieldDescriptor* field,
                  Message& message) {
    if (node.kind == Node::Kind::list || node.kind == Node::Kind::scalar) {
      const auto mistake = std::get<Problem>(names_in(node, field));
      return refuse(mistake.at, spot.path, fmt::format("{}: {}", spot.name, mistake.message),
                    mistake.hint);
    }
    if (node.entries.empty()) return refuse_emptiness(spot, field);
    for (const Entry& entry : node.entries) {
      const Path path = spot.path / entry.key;
      const bool is_named = check_name(entry, spot, field);
      if (!is_named && node.is_short) continue;  // it was no name that somebody meant
      read_entry(entry, {path, entry.at, entry.key}, field, message);
    }
  }

  void read_entry(const Entry& entry, const Spot& spot, const FieldDescriptor* field,
                  Message& message) {
    Message* made = message.GetReflection()->AddMessage(&message, field);
    const google::protobuf::Reflection& fields = *made->GetReflection();
    if (name_field_of(field) != nullptr) {
      read(*entry.value, spot, *made);
      fields.SetString(made, name_field_of(field), entry.key);
      return;
    }
    const FieldDescriptor* value = field->message_type()->map_value();
    fields.SetString(made, field->message_type()->map_key(), entry.key);
    if (message_of(field) == nullptr) {
      read_value(*entry.value, spot, field, value, *made);
    } else {
      read(*entry.value, spot, *fields.MutableMessage(made, value));
    }
  }

  bool check_name(const Entry& entry, const Spot& spot, const FieldDescriptor* field) {
    if (entry.key.empty()) {
      problems_.add({entry.at, fmt::format("{}: a name must not be empty", spot.name)});
      return false;
    }
    const std::string wrong = misspelt(entry.key, spelling_of_names(rule_of_names(field)));
    if (!wrong.empty()) problems_.add({entry.at, fmt::format("{}: {}", spot.name, wrong)});
    return wrong.empty();
  }

  void refuse_emptiness(const Spot& spot, const FieldDescriptor* field) {
    if (!rule_of(field).required()) return;
    refuse(spot.key, spot.path, fmt::format("'{}' must not be empty", spot.name), example(field));
  }

  Problems& problems_;
  Unread& unread_;
  std::string currency_;
  v1::Scenario* with_ranges_ = nullptr;
  bool are_ends_one_text_ = false;  // of the message that is being read
  const Node* first_amount_ = nullptr;
  std::chrono::sys_seconds start_;
};

}  // namespace

Reading read_message(NodePtr tree, Message& message, Problems& problems) {
  Reading reading{std::move(tree), problems};
  Reader reader(reading);
  auto* scenario = dynamic_cast<v1::Scenario*>(&message);
  if (scenario != nullptr) reader.allow_ranges(*scenario);
  reader.read(*reading.tree, {{}, reading.tree->at, ""}, message);
  if (scenario != nullptr) {
    std::sort(scenario->mutable_ranges()->begin(), scenario->mutable_ranges()->end(),
              [](const auto& one, const auto& other) { return one.path() < other.path(); });
  }
  if (const auto* currency = message.GetDescriptor()->FindFieldByName("currency")) {
    message.GetReflection()->SetString(&message, currency,
                                       reader.currency().empty() ? "USD" : reader.currency());
  }
  return reading;
}

}  // namespace chokepoint
