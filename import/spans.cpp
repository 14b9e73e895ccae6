#include "import/spans.h"

#include <algorithm>
#include <tuple>

namespace chokepoint::import {

TextId Spans::id_of(const std::string& text) {
  const auto [found, is_new] = ids_.try_emplace(text, static_cast<TextId>(texts_.size()));
  if (is_new) texts_.push_back(text);
  return found->second;
}

void Spans::take_traces(const std::function<void(const std::vector<Span>&)>& take) {
  const auto order = [](const Span& span) {
    return std::tuple(span.trace, span.start_ns, -span.end_ns, span.id);
  };
  std::ranges::sort(spans_, {}, order);
  std::vector<Span> trace;
  for (auto next = spans_.begin(); next != spans_.end();) {
    const auto end = std::find_if(next, spans_.end(),
                                  [&](const Span& span) { return span.trace != next->trace; });
    trace.assign(next, end);
    take(trace);
    next = end;
  }
  spans_ = {};
}

// FNV-1a. Ids are random, so 64 bits tell them apart.
std::uint64_t number_of(std::string_view id) {
  if (id.empty()) return 0;
  std::uint64_t hash = 14695981039346656037U;
  for (const char character : id) {
    hash = (hash ^ static_cast<unsigned char>(character)) * 1099511628211U;
  }
  return hash == 0 ? 1 : hash;
}

}  // namespace chokepoint::import
