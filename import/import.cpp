#include "import/import.h"

#include <fmt/format.h>

#include <algorithm>

#include "import/call_graph.h"
#include "import/calls.h"
#include "import/compose.h"
#include "import/diagram.h"
#include "import/kubernetes.h"
#include "import/records.h"
#include "import/spans.h"

namespace chokepoint::import {
namespace {

constexpr const char* kUsable =
    "use traces (OTLP, Jaeger or Zipkin JSON), `kubectl get ... -o json`, `docker compose config`, "
    "a service graph, or arrows: web -> database";
constexpr std::size_t kMostSpans = 4'000'000;  // kept at a time: about 300 MB

// Everything that one file says. Its records may be of different kinds.
class File {
 public:
  void take(const Record& record) {
    if (add_otlp(record, spans_) || add_jaeger(record, spans_) || add_zipkin(record, spans_)) {
      has_traces_ = true;
      if (spans_.size() >= kMostSpans) count();
    } else if (!graph_.add(record.value) && !cluster_.add(record.value) &&
               !add_compose(record.value, facts_)) {
      return;
    }
    is_known_ = true;
  }

  bool is_known() const { return is_known_; }

  Facts facts() {
    count();
    if (has_traces_) merge(facts_, calls_.facts());
    if (!graph_.is_empty()) merge(facts_, graph_.facts());
    if (!cluster_.is_empty()) merge(facts_, cluster_.facts());
    return std::move(facts_);
  }

 private:
  void count() {
    spans_.take_traces([&](const std::vector<Span>& trace) { calls_.add(trace); });
  }

  Spans spans_ = {};
  Calls calls_{spans_};
  CallGraph graph_ = {};
  Kubernetes cluster_ = {};
  Facts facts_ = {};
  bool has_traces_ = false;
  bool is_known_ = false;
};

}  // namespace

Result<Facts> read_facts(const std::vector<Input>& inputs) {
  Facts facts;
  for (const Input& input : inputs) {
    if (is_diagram(input.stream)) {
      merge(facts, read_diagram(input.stream));
      continue;
    }
    File file;
    const Status read =
        read_records(input.stream, [&](const Record& record) { file.take(record); });
    if (!read) {
      Error error = read.error();
      error.where = chokepoint::Span{.file = input.name};
      if (error.hint.empty()) error.hint = kUsable;
      return error;
    }
    if (!file.is_known()) {
      return Error{.message = "it contains nothing that can be imported",
                   .where = chokepoint::Span{.file = input.name},
                   .hint = kUsable};
    }
    merge(facts, file.facts());
  }
  return facts;
}

}  // namespace chokepoint::import
