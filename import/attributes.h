#pragma once
// What the attributes of a span say about the other side of a call: OpenTelemetry's semantic
// conventions, older and newer names, and the tags of OpenTracing.

#include <map>
#include <string>

#include "import/spans.h"

namespace chokepoint::import {

using Attributes = std::map<std::string, std::string>;

// The kind in the spelling of Jaeger (client) or Zipkin (CLIENT).
SpanKind kind_named(const std::string& name);

// Sets peer, type of the peer, and the name of the operation where the attributes know it better.
void read_attributes(const Attributes& attributes, Span& span, Spans& spans);

}  // namespace chokepoint::import
