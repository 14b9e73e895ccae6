#include "analysis/design/remedies/source_words.h"

#include <string_view>

#include "base/assert.h"
#include "scenarios/loader/document.h"

namespace chokepoint {
std::string_view remedy_source_words();  // embedded by the build
}

namespace chokepoint::sim {
namespace {

const chokepoint::Node& source_words_table() {
  static const chokepoint::Source source("source_words.yaml", remedy_source_words(), kBuiltIn);
  static const NodePtr table = [] {
    Problems problems;
    NodePtr root = parse_document(source, problems);
    CHOKEPOINT_ASSERT(root != nullptr && problems.empty(), "source_words.yaml is not valid YAML");
    return root;
  }();
  return *table;
}

}  // namespace

std::string source_words(const std::string& origin_type, const std::string& move,
                         const Placeholders& values) {
  const auto* moves = source_words_table().find(origin_type);
  const auto* row = moves == nullptr ? nullptr : moves->value->find(move);
  if (row == nullptr) return {};
  std::string text = row->value->text;
  for (const auto& [placeholder, value] : values) {
    const std::size_t at = text.find(placeholder);
    if (at != std::string::npos) text.replace(at, placeholder.size(), value);
  }
  return !text.contains('$') ? text : std::string();
}

}  // namespace chokepoint::sim
