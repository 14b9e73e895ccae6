#include "analysis/play/verdicts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <iomanip>
#include <sstream>
#include <tuple>
#include <utility>

#include "analysis/play/run_key.h"

namespace chokepoint::sim {

// The binding makes a new option a compile error.
std::string key_of_verdicts(const std::vector<EventCase>& cases, const Effort& effort) {
  const auto& [compares_with_rest, tries_seeds, tries_ends, limits, judges_each_case,
               stops_at_first_miss, warns_of_seeds, measures_harm, widens_harm, follows_demand,
               work_of_step, workers, progress, is_cancelled, on_first_run, cache, first_runs] =
      effort;
  std::string key =
      fmt::format("verdicts {}", std::tuple(compares_with_rest, tries_seeds, tries_ends,
                                            judges_each_case, warns_of_seeds, measures_harm,
                                            widens_harm, follows_demand, work_of_step));
  for (const EventCase& one : cases) key += key_of_run(one.job);
  return key;
}

// An error is "0 CODE MESSAGE HINT". Otherwise the message follows a "1".
std::string encode_verdicts(const Result<v1::EventVerdicts>& verdicts) {
  if (verdicts) return "1" + verdicts->SerializeAsString();
  const Error& error = verdicts.error();
  std::ostringstream stream;
  stream << "0 " << static_cast<int>(error.code) << std::quoted(error.message)
         << std::quoted(error.hint);
  return std::move(stream).str();
}

Result<v1::EventVerdicts> decode_verdicts(const std::string& bytes) {
  Error error{.code = Code::unavailable, .message = "the runs left no readable result"};
  if (bytes.starts_with("0 ")) {
    std::istringstream stream(bytes.substr(1));
    if (int code = 0; stream >> code >> std::quoted(error.message) >> std::quoted(error.hint))
      error.code = static_cast<Code>(code);
    return error;
  }
  v1::EventVerdicts verdicts;
  if (!bytes.starts_with('1') ||
      !verdicts.ParseFromArray(bytes.data() + 1, static_cast<int>(bytes.size() - 1)) ||
      verdicts.cases().empty())
    return error;
  return verdicts;
}

}  // namespace chokepoint::sim
