// Traces in Jaeger's JSON, as its page and its API give them.
#include "import/attributes.h"

namespace chokepoint::import {
namespace {

Attributes tags_of(const Json& list) {
  Attributes tags;
  if (!list.is_array()) return tags;
  for (const Json& tag : list) tags[text(at(tag, "key"))] = text(at(tag, "value"));
  return tags;
}

void add_jaeger_span(const Json& written, const Json& processes, Spans& spans) {
  Span span;
  span.trace = number_of(text(at(written, "traceID")));
  span.id = number_of(text(at(written, "spanID")));
  span.parent = number_of(text(at(written, "parentSpanID")));  // of old versions
  const Json& references = at(written, "references");
  if (references.is_array()) {
    for (const Json& reference : references) {
      if (text(at(reference, "refType")) == "CHILD_OF" || span.parent == 0) {
        span.parent = number_of(text(at(reference, "spanID")));
      }
    }
  }
  const double start_us = number(at(written, "startTime"));
  const double duration_us = number(at(written, "duration"));
  if (span.trace == 0 || span.id == 0 || !(duration_us >= 0) || !(start_us < 9e15)) return;
  span.start_ns = static_cast<std::int64_t>(start_us) * 1000;
  span.end_ns = span.start_ns + static_cast<std::int64_t>(std::min(duration_us, 1e14) * 1000);

  const Json& process = at(processes, text(at(written, "processID")));
  span.service = spans.id_of(text(at(process, "serviceName")));
  Attributes resource = tags_of(at(process, "tags"));
  std::string& instance = resource["k8s.pod.name"];
  span.instance = spans.id_of(instance.empty() ? resource["hostname"] : instance);
  span.name = spans.id_of(text(at(written, "operationName")));
  Attributes tags = tags_of(at(written, "tags"));
  span.kind = kind_named(tags["span.kind"]);
  span.is_error = tags["error"] == "true" || tags["otel.status_code"] == "ERROR";
  if (tags["sampler.type"] == "probabilistic") {
    const double share = number(Json(tags["sampler.param"]), 1);
    if (share > 0 && share <= 1) span.sampled = static_cast<float>(share);
  }
  read_attributes(tags, span, spans);
  spans.add(span);
}

}  // namespace

bool add_jaeger(const Record& record, Spans& spans) {
  const Json& list = at(record.value, "spans");
  const Json& processes = at(record.value, "processes");
  if (!list.is_array() || !processes.is_object()) return false;
  for (const Json& written : list) add_jaeger_span(written, processes, spans);
  return true;
}

}  // namespace chokepoint::import
