#pragma once
// One collector for each kind of source. Names are resolved once, when all files have been read.

#include <string>
#include <vector>

#include "import/changes/revision.h"
#include "import/cloud/cloud.h"
#include "import/control/collector.h"
#include "import/facts.h"
#include "import/files/records.h"
#include "import/terraform/roots.h"
#include "import/traces/call_graph.h"
#include "import/traces/calls.h"
#include "import/traces/spans.h"
#include "infra/kubernetes/objects.h"

namespace chokepoint::import {

// Thread rule: one thread.
class Sources {
 public:
  // Returns whether a collector knows the format of the record.
  bool add(const Record& record);
  // The same, also for topologies, and the files of bridges and multisigs. Their mistakes are
  // errors.
  Result<bool> add_checked(const Record& record);
  void add_diagram(Facts diagram);
  void add_terraform(terraform::Evaluated source);

  // From now on, it also keeps what a gate compares there.
  void keep_inputs(changes::Revision& revision) { listing_ = &revision; }

  // The merged facts of all collectors. Call it once.
  Facts resolve();

 private:
  bool collect(const Record& record);
  bool add_spans(const Record& record);
  void flush_spans();

  Spans spans_ = {};
  Calls calls_{spans_};
  bool has_traces_ = false;
  CallGraph graph_ = {};

  kubernetes::Objects cluster_ = {};
  std::vector<Record> compose_ = {};

  cloud::Collector cloud_ = {};
  control::Collector control_ = {};
  Facts seen_ = {};  // by agents
  Facts diagrams_ = {};
  std::vector<std::string> notes_ = {};  // of the records
  changes::Revision* listing_ = nullptr;
};

}  // namespace chokepoint::import
