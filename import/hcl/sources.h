#pragma once
// Where values are written. Each value points to its source, which the evaluator passes on.

#include <cstddef>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include "import/hcl/syntax.h"

namespace chokepoint::import::hcl {

inline constexpr std::size_t kMostSources = 3;

// A setting in a file of the user, or several that decide a value together.
struct Source {
  Position where = {};  // of the name; with `is_default`, of the block that omits it
  std::string name = {};
  std::string variable = {};  // the one whose block it is in
  std::string value = {};     // of a number, true or false on the line of the name
  bool is_default = false;
  // The literal to replace, or else the block or file that gets `keys`. Without a file: neither.
  Position slot = {};
  std::vector<std::string> keys = {};
  std::vector<const Source*> parts = {};  // of several: the one that decides most comes first
};

// The source itself or its parts; none for null.
std::vector<const Source*> parts_of(const Source* source);

// Gives each expression of a file the source of the nearest argument or key around it.
void attach_sources(Block& file);

// Owns the sources that an evaluation makes. Thread rule: one thread.
class Sources {
 public:
  // Either may be null.
  const Source* both(const Source* first, const Source* second);
  const Source* keep(Source source) { return &kept_.emplace_back(std::move(source)); }

 private:
  std::map<std::vector<const Source*>, Source> joined_ = {};
  std::deque<Source> kept_ = {};
};

}  // namespace chokepoint::import::hcl
