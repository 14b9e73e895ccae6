#include "analysis/judge/record/no_fault.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>

#include "analysis/judge/record/missed_verdicts.h"
#include "base/sorted.h"

namespace chokepoint::findings {

bool has_no_fault(const v1::RunRecord& record) {
  return !record.has_game_day() && record.injections().empty() &&
         !std::ranges::contains(record.intervals(), "fault", &v1::Interval::scope) &&
         !std::ranges::contains(record.events(), v1::EVENT_KIND_FAULT, &v1::Event::kind);
}

bool is_untested(const v1::Verdict& verdict, const v1::RunRecord& record) {
  return verdict.met() && is_objective(verdict, record) && has_no_fault(record);
}

std::vector<std::string> untimed_faults(const v1::Scenario& design) {
  std::vector<std::string> names = sorted_names(design.faults());
  std::erase_if(names, [&](const std::string& name) {
    const v1::Fault& fault = design.faults().at(name);
    return fault.has_at() || fault.has_when();
  });
  return names;
}

std::vector<std::string> fault_choices(const v1::Scenario& design) {
  constexpr std::size_t kMostChoices = 8;
  std::vector<std::string> names = untimed_faults(design);
  if (names.empty()) {
    names = sorted_names(design.faults());
    std::erase_if(names, [&](const std::string& name) {
      const v1::Fault& fault = design.faults().at(name);
      return fault.has_at() && fault.chance() >= 1;
    });
  }
  if (names.size() > kMostChoices + 1) {
    const std::size_t more = names.size() - kMostChoices;
    names.resize(kMostChoices);
    names.push_back(fmt::format("{} others", more));
  }
  return names;
}

std::string no_fault_text(const v1::RunRecord& record, const std::string& designs) {
  if (designs.empty() && record.has_design() && record.design().faults().empty())
    return "No fault was simulated: the scenario has none.";
  const std::vector<std::string> choices = fault_choices(record.design());
  return fmt::format(
      "No fault was simulated{}.{}", designs.empty() ? "" : " in " + designs,
      choices.empty() ? "" : fmt::format(" Choose one: {}.", fmt::join(choices, ", ")));
}

}  // namespace chokepoint::findings
