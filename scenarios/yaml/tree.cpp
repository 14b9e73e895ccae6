// The tree is that of PyYAML, with these rules:
// - `~`, `null`, `Null`, `NULL` and an empty value are null, unless they have a tag but `!!null`.
// - Lines end with LF, CR LF or CR. U+0085, U+2028 and U+2029 are ordinary, as in YAML 1.2.
// - A list or mapping as a key is an error, and so is an alias inside its own value.
// - An alias means the last anchor of that name in its document.
// - In a merge, written keys win, then the earlier mapping of a list. Merged mappings bring their
//   own merges. A `<<` with any other value is an ordinary key.
// - The valid forms of repairs.h are read, although PyYAML refuses them.
// Like PyYAML, it refuses empty keys, keys that span lines without `?`, and a top-level block
// scalar without indentation.
#include "scenarios/yaml/tree.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <memory>
#include <memory_resource>
#include <set>
#include <utility>
#include <vector>

#include "scenarios/yaml/events.h"
#include "scenarios/yaml/lines.h"
#include "scenarios/yaml/mistakes.h"
#include "scenarios/yaml/repairs.h"

namespace chokepoint::yaml {
namespace {

constexpr std::uint64_t kMaxAliasedBytes = 67'108'864;
// After each repair, its document is parsed again.
constexpr std::size_t kMaxReparsedBytes = 268'435'456;

// The size of a value when its aliases are written out.
struct Extent {
  std::uint64_t values = 0;
  std::uint64_t bytes = 0;
  int depth = 0;
};

bool is_null(const Event& event) {
  const std::string_view text = event.text;
  if (event.tag == "tag:yaml.org,2002:null") return true;
  return event.is_plain && event.tag.empty() &&
         (text.empty() || text == "~" || text == "null" || text == "Null" || text == "NULL");
}

// The entries of a mapping with its merge keys resolved (yaml.org/type/merge.html). Written keys
// win, then the earlier mapping of a list. Of two merge keys the later one wins, as in PyYAML.
std::vector<Value> with_merged_keys(std::span<const Value> written) {
  std::vector<Value> entries;
  std::vector<const Value*> sources;  // the one that wins is last
  for (std::size_t i = 0; i < written.size(); i += 2) {
    const Value& value = written[i + 1];
    bool is_kept = !written[i].is_plain || written[i].text() != "<<";
    if (!is_kept) {
      const auto list = value.kind == Kind::list ? value.children() : std::span(&value, 1);
      for (auto one = list.rbegin(); one != list.rend(); ++one) {
        if (one->kind == Kind::map) sources.push_back(&*one);
        is_kept = is_kept || one->kind == Kind::scalar || one->kind == Kind::list;
      }
    }
    if (is_kept) entries.insert(entries.end(), {written[i], value});
  }
  std::set<std::string_view> taken;
  for (std::size_t known = 0; !sources.empty(); sources.pop_back()) {
    for (; known < entries.size(); known += 2) taken.insert(entries[known].text());
    const std::span<const Value> merged = sources.back()->children();
    for (std::size_t i = 0; i < merged.size(); i += 2) {
      if (taken.contains(merged[i].text())) continue;
      entries.insert(entries.end(), {merged[i], merged[i + 1]});
    }
  }
  return entries;
}

// Builds the tree of one document from its events.
class DocumentBuilder {
 public:
  DocumentBuilder(const Options& options, const Extent& aliased)
      : options_(options), aliased_(aliased) {}

  std::optional<Mistake> add(const Event& event) {
    if (event.type == Event::Type::alias) return add_alias(event);
    if (event.type == Event::Type::close) {
      close(event);
      return std::nullopt;
    }
    Value value{.is_plain = event.is_plain,
                .is_flow = event.is_flow,
                .anchor = new_anchor(event.anchor),
                .begin = event.begin,
                .end = event.end};
    if (!event.tag.empty()) value.tag = stored(event.tag);
    if (event.type == Event::Type::scalar) {
      value.kind = is_null(event) ? Kind::null : Kind::scalar;
      value.count = static_cast<std::uint32_t>(event.text.size());
      value.data = stored(event.text);
      place(value, {.values = 1, .bytes = value.count, .depth = 1});
      return std::nullopt;
    }
    if (depth() >= options_.max_depth) return too_deep(event.begin, 1);
    value.kind = event.type == Event::Type::list ? Kind::list : Kind::map;
    open_.push_back({.value = value, .first_child = finished_.size()});
    return std::nullopt;
  }

  const Value& root() const { return finished_.front(); }
  // What aliases have added, here and in earlier documents.
  const Extent& aliased() const { return aliased_; }

 private:
  struct Collection {
    Value value;
    std::size_t first_child = 0;  // in finished_
    Extent extent = {.values = 1, .bytes = 0, .depth = 1};
  };
  struct Anchored {
    Value value = {};
    Extent extent = {};  // without values while the collection is open
  };

  int depth() const { return static_cast<int>(open_.size()); }

  Mistake too_deep(std::size_t offset, std::size_t length) const {
    return {offset, length, fmt::format("nested deeper than {} levels", options_.max_depth), "",
            Mistake::Type::limit};
  }

  const char* stored(std::string_view text) {
    auto* copy = static_cast<char*>(memory_.allocate(text.size() + 1, 1));
    *std::ranges::copy(text, copy).out = '\0';
    return copy;
  }

  std::uint32_t new_anchor(std::string_view name) {
    if (name.empty()) return 0;
    anchored_.emplace_back();
    return anchors_[std::string(name)] = static_cast<std::uint32_t>(anchored_.size());
  }

  std::optional<Mistake> add_alias(const Event& event) {
    const std::size_t length = event.end - event.begin;
    const auto found = anchors_.find(event.anchor);
    if (found == anchors_.end()) {
      return Mistake{event.begin, 1, "an alias to an anchor that is not defined"};
    }
    auto [value, extent] = anchored_[found->second - 1];
    if (extent.values == 0) {
      return Mistake{event.begin, length, "an alias to a value that contains it",
                     "write the value out"};
    }
    aliased_.values += extent.values;
    aliased_.bytes += extent.bytes;
    if (aliased_.values > options_.max_aliased || aliased_.bytes > kMaxAliasedBytes) {
      const std::string limit = aliased_.values > options_.max_aliased
                                    ? fmt::format("{} values", options_.max_aliased)
                                    : fmt::format("{} MiB", kMaxAliasedBytes >> 20U);
      return Mistake{event.begin, length, "aliases expand to more than " + limit, "",
                     Mistake::Type::limit};
    }
    if (depth() + extent.depth > options_.max_depth) return too_deep(event.begin, length);
    value.is_alias = true;
    value.begin = event.begin;
    value.end = event.end;
    place(value, extent);
    return std::nullopt;
  }

  void close(const Event& event) {
    auto [value, first_child, extent] = open_.back();
    open_.pop_back();
    std::span<const Value> children = std::span(finished_).subspan(first_child);
    value.end = value.is_flow || children.empty() ? event.end : children.back().end;
    std::vector<Value> merged;
    if (options_.merges_keys && value.kind == Kind::map) {
      merged = with_merged_keys(children);
      children = merged;
    }
    if (!children.empty()) {
      auto* copy = static_cast<Value*>(memory_.allocate(children.size_bytes(), alignof(Value)));
      std::uninitialized_copy(children.begin(), children.end(), copy);
      value.data = copy;
      value.count = static_cast<std::uint32_t>(children.size());
    }
    finished_.resize(first_child);
    place(value, extent);
  }

  void place(const Value& value, const Extent& extent) {
    if (value.anchor != 0 && !value.is_alias) anchored_[value.anchor - 1] = {value, extent};
    finished_.push_back(value);
    if (open_.empty()) return;
    Collection& parent = open_.back();
    const bool is_key =
        parent.value.kind == Kind::map && (finished_.size() - parent.first_child) % 2 == 1;
    parent.extent.values += extent.values - (is_key ? 1 : 0);
    parent.extent.bytes += extent.bytes;
    parent.extent.depth = std::max(parent.extent.depth, extent.depth + 1);
  }

  const Options& options_;
  Extent aliased_;
  std::pmr::monotonic_buffer_resource memory_;
  std::vector<Collection> open_;
  std::vector<Value> finished_;  // the children of all open collections
  std::map<std::string, std::uint32_t, std::less<>> anchors_;
  std::vector<Anchored> anchored_;
};

class DocumentReader {
 public:
  DocumentReader(std::string_view text, const Options& options,
                 const std::function<void(const Value&)>& take)
      : text_(text), options_(options), take_(take) {
    if (options.from > 0) replacements_[0] = {options.from, std::string(options.from, ' ')};
  }

  std::optional<Mistake> read() {
    while (!parse()) {
    }
    if (!mistake_ && !options_.repairs_invalid) return control_character_in(text_);
    return std::move(mistake_);
  }

 private:
  // Returns false if it has made a repair, and must be called again.
  bool parse() {
    Events events(text_, start_, replacements_);
    auto builder = std::make_unique<DocumentBuilder>(options_, aliased_);
    while (const std::optional<Event> event = events.next()) {
      if (event->type == Event::Type::stream_end) return true;
      if (event->type == Event::Type::document_start) {
        if (is_second_document()) return true;
      } else if (event->type == Event::Type::document_end) {
        take_(builder->root());
        has_document_ = true;
        start_ = event->end;
        aliased_ = builder->aliased();
        builder = std::make_unique<DocumentBuilder>(options_, aliased_);
      } else {
        if (apply(repair_of(text_, *event))) return false;
        mistake_ = builder->add(*event);
        if (mistake_) return true;
      }
    }
    const SyntaxError error = events.error();
    if (apply(repair_of(text_, error))) return false;
    mistake_ = mistake_of(text_, error);
    return true;
  }

  bool is_second_document() {
    if (!has_document_ || options_.allows_several_documents) return false;
    const std::size_t at = next_token(text_, start_);
    mistake_ = {at, std::min(text_.find_first_of(" \t\r\n,]}", at), text_.size()) - at,
                "a second document in the file", "", Mistake::Type::second_document};
    return true;
  }

  bool apply(std::optional<Repair> repair) {
    if (!repair || repair->offset < std::max(start_, options_.from)) return false;
    if (!repair->is_valid_yaml && !options_.repairs_invalid) return false;
    reparsed_ += repair->offset - start_;
    return reparsed_ <= kMaxReparsedBytes &&
           replacements_.emplace(repair->offset, std::move(repair->replacement)).second;
  }

  std::string_view text_;
  const Options& options_;
  const std::function<void(const Value&)>& take_;
  Replacements replacements_;
  std::size_t start_ = 0;  // where the last whole document ended
  std::size_t reparsed_ = 0;
  bool has_document_ = false;
  Extent aliased_;
  std::optional<Mistake> mistake_;
};

}  // namespace

std::string_view Value::text() const {
  if (is_collection()) return {};
  return {static_cast<const char*>(data), count};
}

std::span<const Value> Value::children() const {
  if (!is_collection()) return {};
  return {static_cast<const Value*>(data), count};
}

const Value* Value::find(std::string_view key) const {
  if (kind != Kind::map) return nullptr;
  const std::span<const Value> entries = children();
  for (std::size_t i = entries.size(); i > 0; i -= 2) {
    if (entries[i - 2].text() == key) return &entries[i - 1];
  }
  return nullptr;
}

std::optional<Mistake> read_documents(std::string_view text, const Options& options,
                                      const std::function<void(const Value&)>& take) {
  return DocumentReader(text, options, take).read();
}

}  // namespace chokepoint::yaml
