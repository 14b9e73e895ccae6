#pragma once
// Spans as all sources of traces give them, and their collection by trace.

#include <cstdint>
#include <functional>
#include <string>
#include <unordered_map>
#include <vector>

#include "import/records.h"

namespace chokepoint::import {

enum class SpanKind : std::uint8_t { unknown, internal, server, client, producer, consumer };

using TextId = std::uint32_t;  // a text of Spans; 0 is the empty one

// One operation of one service. 72 bytes: there can be millions.
struct Span {
  std::uint64_t trace = 0;
  std::uint64_t id = 0;
  std::uint64_t parent = 0;  // 0: the first of its trace
  std::int64_t start_ns = 0;
  std::int64_t end_ns = 0;
  TextId service = 0;
  TextId name = 0;
  TextId peer = 0;       // whom a client span calls, as far as it says
  TextId peer_type = 0;  // the component type of the peer: database, cache, queue, external
  TextId instance = 0;   // pod or host
  SpanKind kind = SpanKind::unknown;
  bool is_error = false;
  float sampled = 1;  // share of the traces that are kept
};

// Thread rule: one thread.
class Spans {
 public:
  Spans() : texts_{""} { ids_.emplace("", 0); }

  TextId id_of(const std::string& text);
  const std::string& text(TextId id) const { return texts_[id]; }

  void add(const Span& span) { spans_.push_back(span); }
  std::size_t size() const { return spans_.size(); }

  // Gives all spans of one trace after another, in the order of their start, and forgets them.
  void take_traces(const std::function<void(const std::vector<Span>&)>& take);

 private:
  std::vector<Span> spans_ = {};
  std::vector<std::string> texts_;
  std::unordered_map<std::string, TextId> ids_ = {};
};

// A number for an id of any length and spelling; 0 only for an empty one.
std::uint64_t number_of(std::string_view id);

// Adds the spans of a record, if it is one of this format: whether it was.
bool add_otlp(const Record& record, Spans& spans);
bool add_jaeger(const Record& record, Spans& spans);
bool add_zipkin(const Record& record, Spans& spans);

}  // namespace chokepoint::import
