#pragma once
// What an import wrote, as short hashes at the end of the file: the next import can tell its own
// values from those of people.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace chokepoint::import {

class Marks {
 public:
  // The marks at the end of a text, if it has any.
  static std::optional<Marks> find(std::string_view text);
  // The text in front of them.
  static std::string_view without(std::string_view text);

  void set(std::string_view path, std::string_view value);
  bool has(std::string_view path) const;
  bool has(std::string_view path, std::string_view value) const;

  // Lines of comments.
  std::string text() const;

 private:
  std::map<std::uint32_t, std::uint32_t> values_ = {};  // hashes: path, value
};

}  // namespace chokepoint::import
