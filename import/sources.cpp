#include "import/sources.h"

#include <cstddef>
#include <utility>

#include "import/changes/listing.h"
#include "import/manifests/compose.h"
#include "import/manifests/gateways.h"
#include "import/manifests/kubernetes.h"
#include "import/staging/topology.h"

namespace chokepoint::import {
namespace {

constexpr std::size_t kMostSpans = 4'000'000;  // kept at a time: about 300 MB
constexpr std::size_t kMostRecordNotes = 10;

}  // namespace

bool Sources::add(const Record& record) {
  if (!collect(record)) return false;
  for (const std::string& note : record.notes) {
    if (notes_.size() > kMostRecordNotes) break;
    notes_.push_back(notes_.size() < kMostRecordNotes
                         ? record.file + ": " + note
                         : "more labels have two values; the last one counts");
  }
  return true;
}

Result<bool> Sources::add_checked(const Record& record) {
  if (add(record)) return true;
  if (!staging::is_topology(record.value)) return control_.add(record);
  Result<Facts> seen = staging::topology_facts(record);
  if (!seen) return seen.error();
  merge(seen_, *std::move(seen));
  return true;
}

bool Sources::collect(const Record& record) {
  if (add_spans(record) || graph_.add(record)) return true;

  if (manifests::is_kubernetes_object(record.value)) {
    cluster_.add(record.value, record.file, record.line, record.locator);
    return true;
  }
  if (manifests::is_compose_file(record.value)) {
    compose_.push_back(record);
    return true;
  }

  if (!cloud_.add(record)) return false;
  if (listing_ != nullptr) listing_->inputs.documents.push_back(record);
  return true;
}

void Sources::add_diagram(Facts diagram) { merge(diagrams_, std::move(diagram)); }

void Sources::add_terraform(terraform::Evaluated source) {
  cloud_.add(std::move(source.resources), std::move(source.assumptions));
}

// Of two similar names, that of the earlier source stays.
Facts Sources::resolve() {
  Facts facts;
  flush_spans();
  if (has_traces_) merge(facts, calls_.facts());
  graph_.merge_into(facts);

  if (listing_ != nullptr) {
    for (const kubernetes::Object* object : cluster_.all())
      listing_->inputs.cluster.push_back(*object);
    listing_->inputs.compose = manifests::load_compose_projects(compose_);
    changes::list_compose_sections(compose_, *listing_);
  }
  manifests::add_gateway_proxies(cluster_);
  if (!cluster_.is_empty()) merge(facts, manifests::cluster_facts(cluster_));
  merge(facts, manifests::compose_facts(std::move(compose_)));

  merge(facts, std::move(seen_));
  merge(facts, std::move(diagrams_));
  cloud_.merge_into(facts);
  control_.merge_into(facts);
  graph_.complete(facts);
  facts.notes.insert(facts.notes.end(), notes_.begin(), notes_.end());
  return facts;
}

bool Sources::add_spans(const Record& record) {
  if (!add_otlp(record, spans_) && !add_jaeger(record, spans_) && !add_zipkin(record, spans_)) {
    return false;
  }
  has_traces_ = true;
  if (spans_.size() >= kMostSpans) flush_spans();
  return true;
}

void Sources::flush_spans() {
  spans_.take_traces([&](const std::vector<Span>& trace) { calls_.add(trace); });
}

}  // namespace chokepoint::import
