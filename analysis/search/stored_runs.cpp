#include "analysis/search/stored_runs.h"

#include <fmt/format.h>
#include <google/protobuf/stubs/strutil.h>

#include <cstddef>
#include <vector>

#include "base/assert.h"
#include "chokepoint/v1/search.pb.h"
#include "scenarios/model/canonical_bytes.h"
#include "sim/random/stream.h"
#include "sim/results/stress.h"

namespace chokepoint::sim {
namespace {

constexpr const char* kAtRestKey = "at rest";
constexpr std::size_t kChecksumDigits = 16;

std::string checksum_of(const std::string& text) {
  return fmt::format("{:016x}", fnv1a(kFnvStart, text));
}

}  // namespace

std::string store_runs(const DesignRuns& runs, const std::string& version) {
  v1::StoredRuns stored;
  stored.set_version(version);
  *stored.mutable_design() = runs.design();
  v1::StoredRun& at_rest = *stored.add_runs();
  at_rest.set_key(kAtRestKey);
  at_rest.mutable_stress()->Assign(runs.at_rest().begin(), runs.at_rest().end());
  for (const auto& [key, run] : runs.runs()) {
    v1::StoredRun& one = *stored.add_runs();
    one.set_key(key);
    const bool is_parsed = one.mutable_result()->ParseFromString(run.summary);
    CHOKEPOINT_ASSERT(is_parsed, "the summary of a trial is a SearchRun");
    for (const ComponentStress bits : run.stress) one.add_stress(bits % stress::kResponseStep);
  }
  std::string text;
  google::protobuf::Base64Escape(canonical_bytes(stored), &text);
  return checksum_of(text) + text;
}

void restore_runs(const std::string& text, const std::string& version, RunMemory& memory) {
  if (text.size() < kChecksumDigits) return;
  const std::string encoded = text.substr(kChecksumDigits);
  std::string bytes;
  v1::StoredRuns stored;
  if (!text.starts_with(checksum_of(encoded)) ||
      !google::protobuf::Base64Unescape(encoded, &bytes) || !stored.ParseFromString(bytes) ||
      stored.version() != version)
    return;
  DesignRuns& runs = memory.add_stored(stored.design());
  for (const v1::StoredRun& one : stored.runs()) {
    const std::vector<ComponentStress> stress(one.stress().begin(), one.stress().end());
    if (one.key() == kAtRestKey) {
      runs.add_at_rest(stress);
    } else {
      runs.add(one.key(), {one.result().SerializeAsString(), stress, one.result().work()});
    }
  }
}

}  // namespace chokepoint::sim
