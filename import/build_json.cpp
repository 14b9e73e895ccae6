#include "import/build_json.h"

#include <fmt/format.h>

#include <utility>

namespace chokepoint::import {
namespace {

constexpr std::size_t kMostValues = 20'000'000;  // in one record: about 1 GB
constexpr std::size_t kMostLevels = 200;

}  // namespace

JsonBuilder::Json* JsonBuilder::place(Json value) {
  if (++size_ > kMostValues) {
    throw Refused(fmt::format("one record contains more than {} values", kMostValues));
  }
  if (open_.empty()) {
    root_ = std::move(value);
    return &root_;
  }
  Json& parent = *open_.back();
  if (parent.is_array()) {
    parent.push_back(std::move(value));
    return &parent.back();
  }
  Json& child = parent[key_];
  child = std::move(value);
  return &child;
}

void JsonBuilder::open(Json container) {
  if (open_.size() >= kMostLevels) {
    throw Refused(fmt::format("nested deeper than {} levels", kMostLevels));
  }
  open_.push_back(place(std::move(container)));
}

void JsonBuilder::key(std::string name) { key_ = std::move(name); }

void JsonBuilder::value(Json scalar) { place(std::move(scalar)); }

bool JsonBuilder::close() {
  open_.pop_back();
  return open_.empty();
}

JsonBuilder::Json JsonBuilder::take() {
  size_ = 0;
  return std::exchange(root_, Json());
}

}  // namespace chokepoint::import
