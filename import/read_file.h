#pragma once
// Reads one file of any format into the collectors.

#include <optional>

#include "base/result.h"
#include "import/import.h"
#include "import/sources.h"

namespace chokepoint::import {

inline constexpr const char* kImportableFormats =
    "use traces (OTLP, Jaeger or Zipkin JSON), `kubectl get ... -o json`, `docker compose config`, "
    "`terraform show -json`, a CloudFormation template, a service graph, a Hyperlane warp route, "
    "L2BEAT's discovered.json, or arrows: web -> database";

// Why a file was not imported.
struct Rejection {
  enum class Kind {
    broken,       // of an importable format
    unconverted,  // describes a system, but must be converted or rendered first
    unrelated,
    own,      // a file of Chokepoint
    diagram,  // and diagrams were not wanted
  };
  Kind kind = Kind::unrelated;
  Error error;
  bool deploys = false;  // an unconverted file that deploys something, unlike a picture or a log
};

struct ReadOptions {
  bool is_named = true;  // by the user; a file from a folder must clearly have a known format
  bool wants_diagrams = true;
};

std::optional<Rejection> read_file(const Input& input, const ReadOptions& options,
                                   Sources& sources);

}  // namespace chokepoint::import
