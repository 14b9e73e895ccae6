#pragma once
// Builds JSON values from the events of a parser, within bounds.

#include <cstddef>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <string>
#include <vector>

namespace chokepoint::import {

// Ends a parse from inside the parser; read_records turns it into an Error.
struct Refused : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// Thread rule: one thread.
class JsonBuilder {
 public:
  using Json = nlohmann::json;

  void open(Json container);  // an empty object or array
  void key(std::string name);
  void value(Json scalar);
  // Ends the container that was opened last, and gives it when it is a whole value.
  bool close();
  bool is_empty() const { return open_.empty(); }
  Json take();

 private:
  Json* place(Json value);

  Json root_ = {};
  std::vector<Json*> open_ = {};  // containers that are not closed yet, outermost first
  std::string key_ = {};
  std::size_t size_ = 0;  // values in the tree
};

}  // namespace chokepoint::import
