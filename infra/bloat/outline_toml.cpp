// A table reaches from its header to its last key, or to that of its own tables that follow it.
#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "infra/bloat/outline.h"
#include "scenarios/yaml/lines.h"

namespace chokepoint::bloat {
namespace {

class TomlOutline {
 public:
  explicit TomlOutline(std::string_view text) : text_(text) {}

  std::optional<Outline> read() {
    for (at_ = yaml::next_token(text_, byte_order_mark_of(text_).size()); at_ < text_.size();
         at_ = yaml::next_token(text_, at_)) {
      const std::size_t begin = at_;
      if (!(text_[at_] == '[' ? read_header() : read_pair())) return std::nullopt;
      for (Part* table : open_) {
        const bool continues = table->whole.end == last_end_ || table->whole.begin == begin;
        if (continues) table->whole = {table->whole.begin, at_};
      }
      last_end_ = at_;
    }
    return std::move(outline_);
  }

 private:
  bool read_pair() {
    const std::size_t begin = at_;
    const std::vector<Span> steps = outline_key(text_, at_);
    if (steps.empty() || yaml::byte_at(text_, at_) != '=') return false;
    at_ = yaml::skip_over(text_, at_ + 1, " \t");
    std::optional<Part> part = outline_value(text_, at_);
    if (!part) return false;
    part->key = steps.back();
    part->whole = {begin, at_};
    open_.back()->parts.push_back(*std::move(part));
    return true;
  }

  bool read_header() {
    const std::size_t begin = at_;
    const bool is_item = text_.substr(at_).starts_with("[[");
    const std::string_view close = is_item ? "]]" : "]";
    at_ += close.size();
    const std::vector<Span> steps = outline_key(text_, at_);
    if (steps.empty() || std::ssize(steps) > kDeepestOutline ||
        !text_.substr(at_).starts_with(close)) {
      return false;
    }
    at_ += close.size();
    open_.resize(1);
    for (const Span& step : steps) {
      const bool is_last = &step == &steps.back();
      enter(step, begin, is_last && is_item ? Part::Kind::list : Part::Kind::map,
            is_last && !is_item);
      Part& entered = *open_.back();
      if (is_last && is_item) entered.parts.push_back(new_table(Part::Kind::map, {}, begin));
      if (entered.kind != Part::Kind::list) continue;
      if (entered.parts.empty()) return false;
      open_.push_back(&entered.parts.back());
    }
    return true;
  }

  static Part new_table(Part::Kind kind, Span key, std::size_t begin) {
    return {.kind = kind, .layout = Part::Layout::lines, .whole = {begin, begin}, .key = key};
  }

  void enter(Span key, std::size_t begin, Part::Kind kind, bool is_new) {
    std::vector<Part>& parts = open_.back()->parts;
    const auto has_key = [&](const Part& part) { return part.key.in(text_) == key.in(text_); };
    const auto known = is_new ? parts.rend() : std::find_if(parts.rbegin(), parts.rend(), has_key);
    if (known != parts.rend()) {
      outline_.key_repeats.emplace(known->key.begin, key);
      return open_.push_back(&*known);
    }
    // A copy of a plain key would land in the table behind it.
    if (!parts.empty() && text_[parts.front().whole.begin] != '[') {
      open_.back()->layout = Part::Layout::fixed;
    }
    open_.push_back(&parts.emplace_back(new_table(kind, key, begin)));
  }

  std::string_view text_;
  std::size_t at_ = 0;
  std::size_t last_end_ = 0;  // of the previous header or pair
  Outline outline_{.root = new_table(Part::Kind::map, {}, 0)};
  std::vector<Part*> open_ = {&outline_.root};  // from the root to the current table
};

}  // namespace

std::optional<Outline> outline_toml(std::string_view text) { return TomlOutline(text).read(); }

}  // namespace chokepoint::bloat
