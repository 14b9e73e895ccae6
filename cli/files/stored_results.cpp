#include "cli/files/stored_results.h"

#include "analysis/migration/judged_step.h"

namespace chokepoint::cli {

Result<std::vector<upgrade::StoredResult>> stored_results(
    const std::string& json, const std::string& name,
    const google::protobuf::Descriptor* expected) {
  return upgrade::read_results(json, name,
                               {.expected = expected, .complete = sim::complete_stored_result});
}

}  // namespace chokepoint::cli
