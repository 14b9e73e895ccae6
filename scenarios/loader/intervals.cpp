#include "scenarios/loader/intervals.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "base/sorted.h"
#include "scenarios/model/numerals.h"
#include "scenarios/model/readable.h"

namespace chokepoint {
namespace {

// Zero if it is unknown. With `until`, `for` is only a limit.
double usual_length(const v1::Fault& fault) {
  const v1::DrawnDuration& length = fault.for_();
  if (fault.has_until()) return 0;
  if (length.has_mean()) return length.mean();
  return length.has_median() ? length.median() : (length.from() + length.to()) / 2;
}

// The 6 of `every: 6m`. Empty for any other unit.
std::string count_of_m(const Node& tree, const Path& path) {
  const Node* every = locate(tree, path / "every").value;
  if (every == nullptr) return {};
  std::string_view rest = every->text;
  const std::optional<Numeral> count = take_numeral(rest);
  return count && (rest == "m" || rest == " m") ? std::string(count->text) : "";
}

void refuse_interval(const Reading& read, const Path& path, std::string_view subject, double every,
                     double length) {
  const std::string count = count_of_m(*read.tree, path);
  read.refuse(path, {"every"},
              {fmt::format("'every' is {}, but this {} lasts {}", exact_duration(every), subject,
                           exact_duration(length)),
               count.empty() ? "write the time between two of them, such as 6mo for six months"
                             : fmt::format("'m' means minutes; for months, write {}mo", count)});
}

}  // namespace

void check_fault_intervals(const Validation& v) {
  for (const auto& [name, fault] : v.scenario.faults()) {
    const Path path = Path() / "faults" / name;
    if (fault.every() < usual_length(fault) && !count_of_m(*v.read.tree, path).empty())
      refuse_interval(v.read, path, "fault", fault.every(), usual_length(fault));
  }
}

Errors unclear_intervals(const Node& tree, const v1::Scenario& scenario) {
  Errors warnings;
  for (const std::string& name : sorted_names(scenario.faults())) {
    const Path path = Path() / "faults" / name;
    const std::string count = count_of_m(tree, path);
    if (count.empty()) continue;
    warnings.push_back(
        error_from({.at = locate(tree, path / "every").key,
                    .message = fmt::format("the fault '{}' comes every {} minutes", name, count),
                    .hint = fmt::format("write {0}mo for months, or {0}min for minutes", count)}));
  }
  return warnings;
}

void check_day_interval(const Reading& read, const v1::BadDay& day, const Path& path) {
  if (!day.has_every()) return;
  double length = 0;
  bool is_open = false;
  for (const v1::Fault& phase : day.phases()) {
    length = std::max(length, phase.at() + usual_length(phase));
    is_open = is_open || !phase.has_for_() || phase.has_until();
  }
  const std::string count = count_of_m(*read.tree, path);
  if (day.every() < length) {
    refuse_interval(read, path, "day", day.every(), length);
  } else if (is_open && !count.empty()) {
    read.refuse(
        path, {"every"},
        {fmt::format("'every' is {}, but this day has no fixed end", exact_duration(day.every())),
         fmt::format("write {0}mo for months, or {0}min for minutes", count)});
  }
}

}  // namespace chokepoint
