#include "import/hcl/unknown.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>
#include <utility>

namespace chokepoint::import::hcl {
namespace {

using Certainty = Value::Certainty;

// Two characters of Unicode's private use area.
constexpr std::string_view kMarkBegin = "\xEF\xA3\xB0";
constexpr std::string_view kMarkEnd = "\xEF\xA3\xB1";

// Calls `plain` for the texts between marks, and `marked` for each mark.
template <class Plain, class Marked>
void scan_marks(std::string_view text, const Plain& plain, const Marked& marked) {
  for (std::size_t begin = 0; (begin = text.find(kMarkBegin)) != text.npos;) {
    plain(text.substr(0, begin));
    text.remove_prefix(begin + kMarkBegin.size());
    if (text.empty()) break;
    Mark mark{static_cast<Mark::Kind>(text.front())};
    const char* end = std::from_chars(text.data() + 1, text.data() + text.size(), mark.number).ptr;
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    if (text.starts_with(kMarkEnd)) text.remove_prefix(kMarkEnd.size());
    marked(mark);
  }
  plain(text);
}

// Collects the marks of values, and hashes all their content with FNV-1a.
class Summary {
 public:
  void add_text(std::string_view text) {
    for (const char c : text) hash_ = (hash_ ^ static_cast<unsigned char>(c)) * 0x100000001b3U;
    hash_ = (hash_ ^ text.size()) * 0x100000001b3U;
  }

  void add(const Value& value, bool is_candidate = false) {
    if (const LazyObject* object = value.lazy()) {
      const std::string marks = object->marks();
      return marks.empty() ? add(value.resolved(), is_candidate) : add_marked(marks, is_candidate);
    }
    if (value.has_items()) {
      for (const Value& item : value.items()) add(item, is_candidate);
    } else if (value.has_members()) {
      for (const auto& [key, member] : value.members()) {
        add_marked(key, is_candidate);
        add(member, is_candidate);
      }
    } else {
      add_marked(value.is_null() ? "" : value.as_text(), is_candidate);
    }
  }

  // Only the order of the other marks counts, so that a new resource changes no digest.
  Mark digest() const {
    Summary all;
    all.hash_ = hash_;
    const std::vector<Mark> sorted(marks_.begin(), marks_.end());
    for (const Mark& mark : sequence_)
      all.add_text(std::to_string(std::ranges::lower_bound(sorted, mark) - sorted.begin()));
    return {Mark::Kind::digest, all.hash_ >> 16U};
  }

  std::string text() const {
    std::string all;
    for (const Mark& mark : marks_) all += mark.text();
    return all + digest().text();
  }

 private:
  void add_marked(std::string_view text, bool is_candidate) {
    const auto add_mark = [&](Mark mark) {
      if (mark.kind == Mark::Kind::digest) return add_text(mark.text());
      add_text(Mark{mark.kind}.text());
      if (is_candidate && mark.kind == Mark::Kind::reference) mark.kind = Mark::Kind::candidate;
      marks_.insert(mark);
      sequence_.push_back(mark);
    };
    scan_marks(
        text, [&](std::string_view plain) { add_text(plain); }, add_mark);
  }

  std::set<Mark> marks_ = {};
  std::vector<Mark> sequence_ = {};
  std::uint64_t hash_ = 0xcbf29ce484222325U;
};

// Whether a count or collection creates nothing.
bool creates_nothing(const Value& value) {
  if (value.has_items()) return value.items().empty();
  if (value.has_members()) return value.lazy() == nullptr && value.members().empty();
  return value.is_null() || (value.kind() == Value::Kind::number && value.as_number() == 0);
}

bool have_same_keys(const Value& one, const Value& other) {
  const auto key = [](const auto& entry) -> const std::string& { return entry.first; };
  return std::ranges::equal(one.members(), other.members(), {}, key, key);
}

// The choice among collections of one shape, element by element.
std::optional<Value> common_shape(const Value& choice, const Value::Items& candidates) {
  const Value& first = candidates.front();
  const bool is_alike = std::ranges::all_of(candidates, [&](const Value& one) {
    if (first.has_items()) return one.has_items() && one.items().size() == first.items().size();
    return first.has_members() && one.has_members() && one.lazy() == nullptr &&
           have_same_keys(first, one);
  });
  if (!is_alike || first.kind() == Value::Kind::set) return std::nullopt;
  const auto chosen = [&](const auto& part) {
    Value::Items parts;
    for (const Value& one : candidates) parts.push_back(part(one));
    return one_of(choice, parts);
  };
  if (first.has_items()) {
    Value::Items items;
    for (std::size_t i = 0; i < first.items().size(); ++i) {
      items.push_back(chosen([&](const Value& one) { return one.items()[i]; }));
    }
    return Value::of_items(std::move(items), first.kind());
  }
  Value::Members members;
  for (const auto& entry : first.members()) {
    members[entry.first] = chosen([&](const Value& one) { return one.members().at(entry.first); });
  }
  return Value::of_members(std::move(members), first.kind());
}

// Whether an unknown value is certain to differ from a known one.
bool excludes(const Value& unknown, const Value& known) {
  if (known.is_null()) return unknown.certainty() >= Certainty::not_null;
  return known.kind() == Value::Kind::string && known.text().empty() &&
         unknown.certainty() >= Certainty::not_empty;
}

}  // namespace

std::string Mark::text() const {
  std::string text(kMarkBegin);
  text += static_cast<char>(kind);
  text += std::to_string(number);
  return text.append(kMarkEnd);
}

bool has_marks(std::string_view text) { return text.find(kMarkBegin) != text.npos; }

std::vector<Mark> marks_in(std::string_view text) {
  std::vector<Mark> marks;
  scan_marks(
      text, [](std::string_view) {}, [&](Mark mark) { marks.push_back(mark); });
  return marks;
}

std::string replace_marks(std::string_view text, const std::function<std::string(Mark)>& with) {
  std::string result;
  scan_marks(
      text, [&](std::string_view plain) { result += plain; },
      [&](Mark mark) { result += with(mark); });
  return result;
}

Mark digest_of(std::string_view text) {
  Summary summary;
  summary.add_text(text);
  return summary.digest();
}

Value derived(std::string_view operation, std::span<const Value> inputs,
              const std::optional<Value>& example) {
  Summary summary;
  summary.add_text(operation);
  Certainty certainty = Certainty::not_empty;
  for (const Value& input : inputs) {
    summary.add(input);
    if (input.is_unknown()) certainty = std::min(certainty, input.certainty());
  }
  return Value::of_unknown(summary.text(), std::max(certainty, Certainty::not_null), example);
}

bool has_cause(const Value& value) {
  return std::ranges::contains(marks_in(value.text()), Mark::Kind::cause, &Mark::kind);
}

Value causes_of(const Value& unknown) {
  const auto only_causes = [](Mark mark) {
    return mark.kind == Mark::Kind::cause || mark.kind == Mark::Kind::digest ? mark.text() : "";
  };
  return Value::of_unknown(replace_marks(unknown.text(), only_causes), Certainty::not_empty);
}

Value part_of(const Value& unknown, const Value& key) {
  const bool is_computed = unknown.certainty() >= Certainty::not_empty;
  return Value::of_unknown(derived("part", std::array{unknown, key}).text(),
                           is_computed ? Certainty::not_empty : Certainty::nothing);
}

Value one_of(const Value& choice, const Value::Items& candidates) {
  if (candidates.empty()) return derived("choice", std::array{choice});
  const Value& first = candidates.front();
  const bool is_one = std::ranges::all_of(candidates, [&](const Value& one) {
    return one.lazy() == first.lazy() && (one.lazy() != nullptr || compare(one, first) == 0);
  });
  if (is_one) return first;
  if (std::optional<Value> common = common_shape(choice, candidates)) return *common;
  Summary summary;
  summary.add(choice);
  Certainty certainty = Certainty::text;
  Value::Items filled;
  for (const Value& candidate : candidates) {
    summary.add(candidate, true);
    certainty = std::min(certainty, candidate.certainty());
    if (!creates_nothing(candidate)) filled.push_back(candidate);
  }
  return Value::of_unknown(summary.text(), certainty,
                           filled.size() == 1 ? filled.front().example() : std::nullopt);
}

Value equality(const Value& one, const Value& other) {
  if (one.is_unknown() != other.is_unknown()) {
    if (one.is_unknown() ? excludes(one, other) : excludes(other, one))
      return Value::of_bool(false);
  } else if (one.kind() == other.kind() && compare(one, other) == 0) {
    return Value::of_bool(true);
  } else if (one.kind() != other.kind() ||
             (one.has_items()
                  ? one.items().size() != other.items().size()
                  : one.has_members() && one.members().size() != other.members().size())) {
    return Value::of_bool(false);
  }
  const bool is_open = one.resolved().contains_unknown() || other.resolved().contains_unknown();
  return is_open ? derived("==", std::array{one, other}) : Value::of_bool(false);
}

}  // namespace chokepoint::import::hcl
