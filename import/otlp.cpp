// Traces in OpenTelemetry's JSON, as collectors write them to files and as Tempo gives them.
#include <array>

#include "import/attributes.h"

namespace chokepoint::import {
namespace {

std::string value_of(const Json& value) {
  for (const char* kind : {"stringValue", "intValue", "boolValue", "doubleValue"}) {
    if (const Json& found = at(value, kind); !found.is_null()) return text(found);
  }
  return {};
}

Attributes attributes_of(const Json& list) {
  Attributes attributes;
  if (!list.is_array()) return attributes;
  for (const Json& one : list) attributes[text(at(one, "key"))] = value_of(at(one, "value"));
  return attributes;
}

SpanKind otlp_kind(const Json& kind) {
  static constexpr std::array<SpanKind, 6> kKinds = {SpanKind::unknown,  SpanKind::internal,
                                                     SpanKind::server,   SpanKind::client,
                                                     SpanKind::producer, SpanKind::consumer};
  static constexpr std::array<std::string_view, 6> kNames = {
      "SPAN_KIND_UNSPECIFIED", "SPAN_KIND_INTERNAL", "SPAN_KIND_SERVER",
      "SPAN_KIND_CLIENT",      "SPAN_KIND_PRODUCER", "SPAN_KIND_CONSUMER"};
  const std::string written = text(kind);
  for (std::size_t index = 0; index < kNames.size(); ++index) {
    if (written == kNames[index] || written == std::to_string(index)) return kKinds[index];
  }
  return SpanKind::unknown;
}

std::int64_t nanoseconds(const Json& value) {
  if (value.is_number()) return value.get<std::int64_t>();
  return std::strtoll(text(value).c_str(), nullptr, 10);
}

void add_span(const Json& written, const Span& resource, Spans& spans) {
  Span span = resource;
  span.trace = number_of(text(at(written, "traceId")));
  span.id = number_of(text(at(written, "spanId")));
  span.parent = number_of(text(at(written, "parentSpanId")));
  span.start_ns = nanoseconds(at(written, "startTimeUnixNano"));
  span.end_ns = nanoseconds(at(written, "endTimeUnixNano"));
  if (span.trace == 0 || span.id == 0 || span.end_ns < span.start_ns) return;
  span.kind = otlp_kind(at(written, "kind"));
  span.name = spans.id_of(text(at(written, "name")));
  const std::string status = text(at(written, {"status", "code"}));
  span.is_error = status == "2" || status == "STATUS_CODE_ERROR";
  read_attributes(attributes_of(at(written, "attributes")), span, spans);
  spans.add(span);
}

}  // namespace

bool add_otlp(const Record& record, Spans& spans) {
  const Json* scopes = &at(record.value, "scopeSpans");
  if (!scopes->is_array()) scopes = &at(record.value, "instrumentationLibrarySpans");
  if (!scopes->is_array()) return false;
  Attributes resource = attributes_of(at(record.value, {"resource", "attributes"}));
  Span span;
  span.service = spans.id_of(resource["service.name"]);
  std::string& instance = resource["k8s.pod.name"];
  if (instance.empty()) instance = resource["service.instance.id"];
  if (instance.empty()) instance = resource["host.name"];
  span.instance = spans.id_of(instance);
  for (const Json& scope : *scopes) {
    const Json& list = at(scope, "spans");
    if (!list.is_array()) continue;
    for (const Json& written : list) add_span(written, span, spans);
  }
  return true;
}

}  // namespace chokepoint::import
