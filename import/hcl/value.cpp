#include "import/hcl/value.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <utility>

#include "import/hcl/limits.h"
#include "import/hcl/unknown.h"

namespace chokepoint::import::hcl {
namespace {

[[noreturn]] void fail_as(std::string_view wanted, const Value& value) {
  throw Failure(fmt::format("expected {}, but the value is {}", wanted, described(value)));
}

// Without an exponent. Terraform has 512 bits; 15 digits hide the rounding errors of 64.
std::string decimal_text(double number) {
  if (number == 0) return "0";
  if (number == std::trunc(number)) return fmt::format("{:.0f}", number);
  const int whole_digits = static_cast<int>(std::floor(std::log10(std::abs(number)))) + 1;
  std::string text = fmt::format("{:.{}f}", number, std::max(1, 15 - whole_digits));
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

template <class T>
int order_of(const T& one, const T& other) {
  return one < other ? -1 : other < one ? 1 : 0;
}

int compare_resolved(const Value& one, const Value& other) {
  if (one.kind() != other.kind()) return order_of(one.kind(), other.kind());
  if (one.is_null() || one.shares_data_with(other)) return 0;
  if (one.kind() == Value::Kind::boolean) return order_of(one.as_bool(), other.as_bool());
  if (one.kind() == Value::Kind::number) return order_of(one.as_number(), other.as_number());
  if (one.has_items()) {
    const Value::Items& ours = one.items();
    const Value::Items& theirs = other.items();
    for (std::size_t i = 0; i < ours.size() && i < theirs.size(); ++i) {
      if (const int order = compare_resolved(ours[i], theirs[i])) return order;
    }
    return order_of(ours.size(), theirs.size());
  }
  if (!one.has_members()) return one.text().compare(other.text());
  auto theirs = other.members().begin();
  for (const auto& [key, value] : one.members()) {
    if (theirs == other.members().end()) return 1;
    if (const int order = key.compare(theirs->first)) return order;
    if (const int order = compare_resolved(value, theirs->second)) return order;
    ++theirs;
  }
  return theirs == other.members().end() ? 0 : -1;
}

}  // namespace

void check_weight(std::size_t weight) {
  if (weight <= kMostWeight) return;
  throw Refusal(fmt::format("this value has more than {} elements or {} MB of text", kMostWeight,
                            kMostWeight * kBytesPerWeight / 1'000'000));
}

struct Value::Data {
  std::string text = {};
  Items items = {};  // of an unknown value: its example
  Members members = {};
  LazyObject* lazy = nullptr;
  std::shared_ptr<const Value> document = {};
  Certainty certainty = Certainty::text;
  std::size_t weight = 1;
  int depth = 0;
  bool has_unknown = false;
  bool has_unknown_keys = false;
  bool has_lazy = false;
};

Value::Value(Kind kind, std::shared_ptr<const Data> data) : kind_(kind), data_(std::move(data)) {
  check_weight(data_->weight);
  if (data_->depth > kDeepestValue) {
    throw Refusal(fmt::format("this value is nested more than {} levels deep", kDeepestValue));
  }
}

void Value::include(const Value& child, Data& parent) {
  const Data* data = child.data_.get();
  parent.weight += data == nullptr ? 1 : data->weight;
  if (data == nullptr) return;
  parent.depth = std::max(parent.depth, data->depth + 1);
  parent.has_unknown |= data->has_unknown;
  parent.has_lazy |= data->has_lazy;
}

Value Value::of_bool(bool truth) {
  Value value;
  value.kind_ = Kind::boolean;
  value.number_ = truth ? 1 : 0;
  return value;
}

Value Value::of_number(double number) {
  if (!std::isfinite(number)) throw Failure("the result is not a finite number");
  Value value;
  value.kind_ = Kind::number;
  value.number_ = number;
  return value;
}

Value Value::of_text(std::string text) {
  if (has_marks(text)) return of_unknown(std::move(text), Certainty::text);
  auto data = std::make_shared<Data>();
  data->weight += text.size() / kBytesPerWeight;
  data->text = std::move(text);
  return {Kind::string, std::move(data)};
}

Value Value::of_items(Items items, Kind kind) {
  if (kind == Kind::set) {
    items = of_items(std::move(items)).resolved().items();
    std::ranges::stable_sort(
        items, [](const Value& a, const Value& b) { return compare_resolved(a, b) < 0; });
    const auto repeated = std::ranges::unique(
        items, [](const Value& a, const Value& b) { return compare_resolved(a, b) == 0; });
    items.erase(repeated.begin(), repeated.end());
  }
  auto data = std::make_shared<Data>();
  for (const Value& item : items) include(item, *data);
  data->items = std::move(items);
  return {kind, std::move(data)};
}

Value Value::of_members(Members members, Kind kind) {
  auto data = std::make_shared<Data>();
  for (const auto& [key, value] : members) {
    include(value, *data);
    data->weight += key.size() / kBytesPerWeight;
    data->has_unknown_keys |= has_marks(key);
  }
  data->has_unknown |= data->has_unknown_keys;
  data->members = std::move(members);
  return {kind, std::move(data)};
}

Value Value::of_lazy(LazyObject& object) {
  auto data = std::make_shared<Data>();
  data->lazy = &object;
  data->has_lazy = true;
  return {Kind::object, std::move(data)};
}

Value Value::of_unknown(std::string marks, Certainty certainty,
                        const std::optional<Value>& example) {
  auto data = std::make_shared<Data>();
  if (example && !example->is_unknown()) {
    include(*example, *data);
    data->items.push_back(*example);
  }
  data->weight += marks.size() / kBytesPerWeight;
  data->text = std::move(marks);
  data->certainty = certainty;
  data->has_unknown = true;
  data->has_lazy = false;
  return {Kind::unknown, std::move(data)};
}

bool Value::as_bool() const {
  if (kind_ == Kind::boolean) return number_ != 0;
  if (text() == "true" || text() == "1") return true;
  if (text() == "false" || text() == "0") return false;
  fail_as("true or false", *this);
}

double Value::as_number() const {
  if (kind_ == Kind::number) return number_;
  std::string_view digits = text();
  if (digits.starts_with('+')) digits.remove_prefix(1);
  double number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (error != std::errc() || end != digits.data() + digits.size() || !std::isfinite(number)) {
    fail_as("a number", *this);
  }
  return number;
}

std::int64_t Value::as_integer() const {
  const double number = as_number();
  if (number != std::trunc(number)) throw Failure("expected a whole number");
  return static_cast<std::int64_t>(std::clamp(number, -4e18, 4e18));
}

std::string Value::as_text() const {
  if (kind_ == Kind::boolean) return number_ != 0 ? "true" : "false";
  if (kind_ == Kind::number) return decimal_text(number_);
  if (kind_ != Kind::string && kind_ != Kind::unknown) fail_as("a string", *this);
  return data_->text;
}

const Value::Items& Value::items() const {
  if (!has_items()) fail_as("a list", *this);
  return data_->items;
}

const Value::Members& Value::members() const {
  if (!has_members()) fail_as("a map", *this);
  return data_->lazy != nullptr ? data_->lazy->whole().members() : data_->members;
}

const std::string& Value::text() const {
  static const std::string kNone;
  return data_ ? data_->text : kNone;
}

std::optional<Value> Value::find(std::string_view key) const {
  if (LazyObject* object = lazy()) return object->member(key);
  const Members& all = members();
  const auto found = all.find(key);
  return found == all.end() ? std::nullopt : std::optional(found->second);
}

LazyObject* Value::lazy() const { return data_ ? data_->lazy : nullptr; }

Value Value::resolved() const {
  if (!data_ || !data_->has_lazy) return *this;
  if (data_->lazy != nullptr) return data_->lazy->whole();
  if (has_items()) {
    Items items;
    for (const Value& item : data_->items) items.push_back(item.resolved());
    return of_items(std::move(items), kind_).like(*this);
  }
  Members members;
  for (const auto& [key, value] : data_->members) members.emplace(key, value.resolved());
  return of_members(std::move(members), kind_).like(*this);
}

Value::Certainty Value::certainty() const {
  if (is_unknown()) return data_->certainty;
  if (is_null()) return Certainty::nothing;
  if (kind_ != Kind::string) return Certainty::not_empty;
  return text().empty() ? Certainty::not_null : Certainty::text;
}

std::optional<Value> Value::example() const {
  if (!is_unknown()) return *this;
  return data_->items.empty() ? std::nullopt : std::optional(data_->items.front());
}

bool Value::contains_unknown() const { return data_ && data_->has_unknown; }

std::size_t Value::weight() const { return data_ ? data_->weight : 1; }

bool Value::has_unknown_keys() const { return data_ && data_->has_unknown_keys; }

Value Value::from(const Source* source) const {
  Value value = *this;
  value.source_ = source;
  return value;
}

Value Value::used_at(const Source* use) const {
  Value value = *this;
  if (use != nullptr) value.use_ = use;
  return value;
}

std::optional<Value> Value::document() const {
  return data_ && data_->document ? std::optional(*data_->document) : std::nullopt;
}

Value Value::encoding(const Value& document) const {
  auto data = std::make_shared<Data>(*data_);
  data->document = std::make_shared<const Value>(document);
  return {kind_, std::move(data)};
}

const Value& LazyObject::whole() {
  if (!whole_) {
    static thread_local int depth = 0;
    struct Level {
      Level() { ++depth; }
      ~Level() { --depth; }
    } const level;
    if (depth > kDeepestValue) throw Refusal("this value contains itself, or is nested too deeply");
    Value::Members members;
    for (std::string& name : names()) {
      Value value = member(name).value_or(Value()).resolved();
      members.emplace(std::move(name), std::move(value));
    }
    whole_ = Value::of_members(std::move(members));
  }
  return *whole_;
}

int compare(const Value& one, const Value& other) {
  if (one.kind() != other.kind()) return order_of(one.kind(), other.kind());
  return compare_resolved(one.resolved(), other.resolved());
}

std::string_view described(const Value& value) {
  static constexpr std::array<std::string_view, 10> kWords = {
      "null",   "a bool", "a number",  "a string", "a tuple",
      "a list", "a set",  "an object", "a map",    "unknown"};
  return kWords.at(static_cast<std::size_t>(value.kind()));
}

}  // namespace chokepoint::import::hcl
