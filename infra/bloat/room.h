#pragma once
// Where in a configuration there is room for more entries, and what they look like there.

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/agent.pb.h"

namespace chokepoint::bloat {

// An entry with numbers between its texts. Each is its `first` plus the position of the entry.
struct Pattern {
  std::vector<std::string> texts;
  std::vector<std::uint64_t> firsts;  // one less than `texts`
};

// A text that entries stand in: `before`, the entries with `between` in between, `after`.
struct Room {
  std::string before;
  std::string entry;  // {n} is its number, wherever it stands
  std::string between;
  std::string after;
  bool is_nested = false;            // `entry` has one hole, {n}, in which the next one stands
  std::vector<Pattern> copies = {};  // instead of `entry`; they take turns
  std::string description = {};      // of the entries: "like its own in markets (5 now)"
  bool has_new_keys = true;          // false: the entries are items of a sequence
  bool is_stand_in = false;          // they are repeats or made up, so a reader may ignore them

  // Bytes of the whole text with so many entries.
  double size(std::uint64_t entries) const;
  // How many entries make it at least so large.
  std::uint64_t entries_for(double bytes) const;
  // Gives the whole text in pieces of some kB, until `put` returns false. Returns whether it never
  // did.
  bool write(std::uint64_t entries, const std::function<bool(std::string_view)>& put) const;
};

// Errors: invalid_input for an unknown format, a text or an entry that is invalid in the format,
// and an `under` that the file lacks.
Result<Room> room_in(const std::string& original, const v1::FileTarget& file, bool is_nested);

// For a single try, which cannot tell a file that is too large from one that is invalid. It adds
// only entries that the file or its owner shows to be valid: items of a sequence, or those that
// `entry` or `under` name. Any other file gets blank lines, which test only its size.
Result<Room> room_or_blank_lines(const std::string& original, const v1::FileTarget& file);

}  // namespace chokepoint::bloat
