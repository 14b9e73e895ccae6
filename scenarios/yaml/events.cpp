// We use libyaml because libfyaml refuses some CloudFormation templates, and Debian 12's version of
// it contains code under the GPL. repairs.cpp respells the harmless forms that libyaml refuses.
#include "scenarios/yaml/events.h"

#include <yaml.h>

#include <algorithm>
#include <iterator>
#include <new>
#include <vector>

#include "base/encoding.h"
#include "base/utf8.h"

namespace chokepoint::yaml {
namespace {

// A masked character is moved by this much, into the private use area of plane 16.
constexpr std::uint32_t kMaskPlane = 0x100000;
constexpr std::uint32_t kByteOrderMark = 0xFEFF;

// libyaml refuses these characters, or takes them for line breaks as YAML 1.1 did.
bool needs_mask(std::uint32_t code) {
  return (code < 0x20 && code != '\t' && code != '\n' && code != '\r') ||
         (code >= 0x7F && code < 0xA0) || code == 0x2028 || code == 0x2029 || code == 0xFFFE ||
         code == 0xFFFF;
}

std::string unmasked(std::string_view text) {
  std::string plain;
  while (!text.empty()) {
    const CodePoint next = decode_utf8(text);
    const std::uint32_t code = next.value - kMaskPlane;
    append_utf8(next.value >= kMaskPlane && (code < 0x80 || needs_mask(code)) ? code : next.value,
                plain);
    text.remove_prefix(std::max<std::size_t>(next.bytes, 1));
  }
  return plain;
}

// Gives the parser a text that it accepts, and turns its counts of characters into offsets.
class Feed {
 public:
  Feed(std::string_view text, std::size_t start, const Replacements& replacements)
      : text_(text),
        offset_(start),
        replacement_(replacements.lower_bound(start)),
        last_replacement_(replacements.end()) {
    mark();
  }

  std::size_t read(unsigned char* buffer, std::size_t size) {
    size = std::min(size, kChunk);
    while (ready_.size() < size) {
      if (replacement_ != last_replacement_ && replacement_->first <= offset_) {
        add_replacement((replacement_++)->second);
      } else if (offset_ < text_.size()) {
        add_character();
      } else {
        break;
      }
    }
    size = std::min(size, ready_.size());
    std::copy_n(ready_.begin(), size, buffer);
    ready_.erase(0, size);
    return size;
  }

  std::uint32_t offset_of(std::size_t index) const {
    const auto after = std::ranges::upper_bound(marks_, index, {}, &Mark::index);
    const Mark& before = *std::prev(after);
    const std::size_t limit = after == marks_.end() ? text_.size() : after->offset;
    return static_cast<std::uint32_t>(std::min(before.offset + (index - before.index), limit));
  }

  bool has_masks() const { return has_masks_; }

 private:
  static constexpr std::size_t kChunk = 1024;  // small, because each repair starts a new parser

  // From here to the next mark, each character is one byte.
  struct Mark {
    std::size_t index = 0;
    std::size_t offset = 0;
  };

  void mark() { marks_.push_back({index_, offset_}); }

  void add_replacement(const Replacement& replacement) {
    ready_ += replacement.text;
    for (const char byte : replacement.text) {
      if ((static_cast<unsigned char>(byte) & 0xC0U) != 0x80U) ++index_;
      has_masks_ = has_masks_ || byte == '\xF4';
    }
    offset_ += replacement.length;
    mark();
  }

  void add_character() {
    const auto byte = static_cast<unsigned char>(text_[offset_]);
    if ((byte >= ' ' && byte < 0x7F) || byte == '\n') {
      ready_ += text_[offset_++];
      ++index_;
      return;
    }
    const CodePoint next = first_character(text_.substr(offset_));
    // Files that were joined keep their byte order marks.
    const bool begins_line =
        offset_ == 0 || text_[offset_ - 1] == '\n' || text_[offset_ - 1] == '\r';
    if (next.value != kByteOrderMark || !begins_line) {
      has_masks_ = has_masks_ || needs_mask(next.value);
      append_utf8(needs_mask(next.value) ? kMaskPlane + next.value : next.value, ready_);
      ++index_;
    }
    offset_ += next.bytes;
    if (next.bytes > 1) mark();
  }

  std::string_view text_;
  std::size_t offset_;
  std::size_t index_ = 0;  // characters made ready so far
  Replacements::const_iterator replacement_;
  Replacements::const_iterator last_replacement_;
  std::string ready_;
  std::vector<Mark> marks_;
  bool has_masks_ = false;
};

std::string_view view_of(const yaml_char_t* text) {
  return text == nullptr ? "" : reinterpret_cast<const char*>(text);
}

}  // namespace

std::string masked(char character) {
  std::string text;
  append_utf8(kMaskPlane + static_cast<unsigned char>(character), text);
  return text;
}

struct Events::Parser {
  Feed feed;
  yaml_parser_t state = {};
  yaml_event_t event = {};
  std::string scalar = {};
  std::string brackets = {};  // for each open collection '[', '{' or 0
};

Events::Events(std::string_view text, std::size_t start, const Replacements& replacements)
    : parser_(std::make_unique<Parser>(Parser{.feed = Feed(text, start, replacements)})) {
  if (yaml_parser_initialize(&parser_->state) == 0) throw std::bad_alloc();
  yaml_parser_set_encoding(&parser_->state, YAML_UTF8_ENCODING);
  const auto read = [](void* feed, unsigned char* buffer, std::size_t size, std::size_t* count) {
    *count = static_cast<Feed*>(feed)->read(buffer, size);
    return 1;
  };
  yaml_parser_set_input(&parser_->state, read, &parser_->feed);
}

Events::~Events() {
  yaml_event_delete(&parser_->event);
  yaml_parser_delete(&parser_->state);
}

std::optional<Event> Events::next() {
  const Feed& feed = parser_->feed;
  yaml_event_t& raw = parser_->event;
  do {
    yaml_event_delete(&raw);
    if (yaml_parser_parse(&parser_->state, &raw) == 0) return std::nullopt;
  } while (raw.type == YAML_STREAM_START_EVENT);

  Event event{.begin = feed.offset_of(raw.start_mark.index),
              .end = feed.offset_of(raw.end_mark.index)};
  switch (raw.type) {
    case YAML_DOCUMENT_START_EVENT:
      event.type = Event::Type::document_start;
      break;
    case YAML_DOCUMENT_END_EVENT:
      event.type = Event::Type::document_end;
      break;
    case YAML_ALIAS_EVENT:
      event.type = Event::Type::alias;
      event.anchor = view_of(raw.data.alias.anchor);
      break;
    case YAML_SCALAR_EVENT:
      event.type = Event::Type::scalar;
      event.anchor = view_of(raw.data.scalar.anchor);
      event.tag = view_of(raw.data.scalar.tag);
      event.is_plain = raw.data.scalar.style == YAML_PLAIN_SCALAR_STYLE;
      event.text = {reinterpret_cast<const char*>(raw.data.scalar.value), raw.data.scalar.length};
      if (feed.has_masks()) {
        parser_->scalar = unmasked(event.text);
        event.text = parser_->scalar;
      }
      break;
    case YAML_SEQUENCE_START_EVENT:
      event.type = Event::Type::list;
      event.anchor = view_of(raw.data.sequence_start.anchor);
      event.tag = view_of(raw.data.sequence_start.tag);
      event.is_flow = raw.data.sequence_start.style == YAML_FLOW_SEQUENCE_STYLE;
      parser_->brackets += event.is_flow ? '[' : '\0';
      break;
    case YAML_MAPPING_START_EVENT:
      event.type = Event::Type::map;
      event.anchor = view_of(raw.data.mapping_start.anchor);
      event.tag = view_of(raw.data.mapping_start.tag);
      event.is_flow = raw.data.mapping_start.style == YAML_FLOW_MAPPING_STYLE;
      // A pair in a list, as in [a: b], has no bracket of its own.
      parser_->brackets += !event.is_flow ? '\0' : event.begin == event.end ? '[' : '{';
      break;
    case YAML_SEQUENCE_END_EVENT:
    case YAML_MAPPING_END_EVENT:
      event.type = Event::Type::close;
      parser_->brackets.pop_back();
      break;
    default:
      break;
  }
  return event;
}

SyntaxError Events::error() const {
  const yaml_parser_t& state = parser_->state;
  if (state.error == YAML_MEMORY_ERROR) throw std::bad_alloc();
  return {.problem = state.problem == nullptr ? "" : state.problem,
          .at = parser_->feed.offset_of(state.problem_mark.index),
          .context_at = parser_->feed.offset_of(state.context_mark.index),
          .bracket = parser_->brackets.empty() ? '\0' : parser_->brackets.back()};
}

}  // namespace chokepoint::yaml
