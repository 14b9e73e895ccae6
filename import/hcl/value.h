#pragma once
// The values of HCL expressions. They are immutable, and cheap to copy.
//
// Numbers have 15 digits, not Terraform's 150. A conditional converts its result only if the other
// result is a written string.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace chokepoint::import::hcl {

class LazyObject;
struct Source;  // sources.h

class Value {
 public:
  enum class Kind { null, boolean, number, string, tuple, list, set, object, map, unknown };
  // What is certain about an unknown value. Each includes those before it.
  enum class Certainty { nothing, not_null, not_empty, text };
  using Items = std::vector<Value>;
  using Members = std::map<std::string, Value, std::less<>>;

  Value();
  static Value of_bool(bool truth);
  static Value of_number(double number);
  // A text that contains marks (unknown.h) is an unknown value.
  static Value of_text(std::string text);
  // A set is sorted, and has each item once.
  static Value of_items(Items items, Kind kind = Kind::tuple);
  static Value of_members(Members members, Kind kind = Kind::object);
  // The object must outlive the value.
  static Value of_lazy(LazyObject& object);
  static Value of_unknown(std::string marks, Certainty certainty,
                          const std::optional<Value>& example = {});

  Kind kind() const { return kind_; }
  bool is_null() const { return kind_ == Kind::null; }
  bool is_unknown() const { return kind_ == Kind::unknown; }
  bool is_primitive() const { return kind_ >= Kind::boolean && kind_ <= Kind::string; }
  bool has_items() const { return kind_ >= Kind::tuple && kind_ <= Kind::set; }
  bool has_members() const { return kind_ == Kind::object || kind_ == Kind::map; }

  // These convert between primitive types as Terraform does, or throw Failure. The text of an
  // unknown value has its marks.
  bool as_bool() const;
  double as_number() const;
  std::int64_t as_integer() const;
  std::string as_text() const;
  const Items& items() const;
  const Members& members() const;

  // Of a string or an unknown value; otherwise empty.
  const std::string& text() const;
  // Computes only this member of a lazy object.
  std::optional<Value> find(std::string_view key) const;
  LazyObject* lazy() const;
  // The same without lazy objects at any depth.
  Value resolved() const;

  Certainty certainty() const;
  // A value that an unknown count or collection can have, and that leaves nothing out.
  std::optional<Value> example() const;

  // These two do not look into lazy objects.
  bool contains_unknown() const;
  std::size_t weight() const;
  bool has_unknown_keys() const;
  // Whether both are copies of one collection.
  bool shares_data_with(const Value& other) const { return data_ && data_ == other.data_; }

  // Where it is written, and the last setting that it passed; null if unknown. For a collection,
  // that is what decides its size. Neither affects comparisons.
  const Source* source() const { return source_; }
  const Source* use() const { return use_; }
  Value from(const Source* source) const;
  Value used_at(const Source* use) const;
  // The same with the source and use of another value.
  Value like(const Value& other) const { return from(other.source_).used_at(other.use_); }
  // Of a JSON text: the value that it encodes, with the sources of its parts.
  std::optional<Value> document() const;
  Value encoding(const Value& document) const;

 private:
  struct Data;
  Value(Kind kind, std::shared_ptr<const Data> data);
  static void include(const Value& child, Data& parent);

  Kind kind_ = Kind::null;
  double number_ = 0;
  std::shared_ptr<const Data> data_ = {};
  const Source* source_ = nullptr;
  const Source* use_ = nullptr;
};

inline Value::Value() = default;

// An object whose members are computed when they are read, such as a resource or a module.
class LazyObject {
 public:
  LazyObject() = default;
  LazyObject(const LazyObject&) = delete;
  LazyObject& operator=(const LazyObject&) = delete;
  virtual ~LazyObject() = default;

  virtual std::optional<Value> member(std::string_view name) = 0;
  virtual std::vector<std::string> names() = 0;
  // Marks that stand for the whole object; empty if only its members can.
  virtual std::string marks() const { return {}; }

  // All members, resolved.
  const Value& whole();

 private:
  std::optional<Value> whole_ = {};
};

// A total order, which is that of sets. Unknown values are equal when their marks are.
int compare(const Value& one, const Value& other);

// "a string", "a list" and so on.
std::string_view described(const Value& value);

}  // namespace chokepoint::import::hcl
