#pragma once
// The YAML reader of scenarios, imports and agents. It gives each document as a compact tree whose
// scalars are all text. tree.cpp lists where it differs from PyYAML.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace chokepoint::yaml {

enum class Kind : std::uint8_t { null, scalar, list, map };

// A view of a node. An alias is a copy of the anchored node, except for `begin` and `end`.
struct Value {
  Kind kind = Kind::null;
  bool is_plain = false;  // a scalar without quotes, `|` or `>`
  bool is_flow = false;   // a list or mapping in brackets
  bool is_alias = false;
  std::uint32_t anchor = 0;  // numbers the anchors of a document from 1
  std::uint32_t begin = 0;   // byte offset of its anchor or tag, or else of its content
  std::uint32_t end = 0;
  std::uint32_t count = 0;  // of bytes or children at `data`
  const void* data = nullptr;
  const char* tag = "";

  bool is_collection() const { return kind == Kind::list || kind == Kind::map; }
  // Of a scalar. A null has its spelling.
  std::string_view text() const;
  // The items of a list, or the keys and values of a mapping in turn. Keys may repeat.
  std::span<const Value> children() const;
  // The value of the last entry with this key, or nullptr.
  const Value* find(std::string_view key) const;
};

struct Options {
  std::size_t from = 0;  // the text before this offset is ignored
  bool allows_several_documents = false;
  bool merges_keys = false;      // otherwise `<<` is an ordinary key
  bool repairs_invalid = false;  // reads the invalid forms of repairs.h, and control characters
  int max_depth = 64;
  std::uint64_t max_aliased = 1'000'000;  // values that aliases add, in all documents together
};

struct Mistake {
  std::size_t offset = 0;
  std::size_t length = 1;  // bytes; may reach beyond the line
  std::string message = {};
  std::string hint = {};
  enum class Type { syntax, limit, second_document } type = Type::syntax;
};

// Calls `take` with the root of each document; the tree lives until `take` returns. Stops at the
// first mistake. The text is UTF-8 of less than 4 GB; other bytes are read as Windows-1252.
std::optional<Mistake> read_documents(std::string_view text, const Options& options,
                                      const std::function<void(const Value&)>& take);

}  // namespace chokepoint::yaml
