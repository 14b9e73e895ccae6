#include "analysis/story/bad_days.h"

#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <utility>

#include "analysis/design/remarks.h"
#include "analysis/judge/record/plain_words.h"
#include "base/sorted.h"
#include "scenarios/model/incident.h"
#include "scenarios/model/wording.h"

namespace chokepoint::stories {
namespace {

using google::protobuf::util::MessageDifferencer;

// Each costs a run for each switch, and a column.
constexpr std::size_t kMostBadDays = 10;

// The faults that have a start, in its order. Of those that start together, one with a title leads.
std::vector<std::string> timed_faults(const v1::Scenario& design) {
  std::vector<std::string> names = sorted_names(design.faults());
  std::erase_if(names, [&](const std::string& name) { return !design.faults().at(name).has_at(); });
  std::ranges::stable_sort(names, {}, [&](const std::string& name) {
    return std::pair(design.faults().at(name).at(), !has_title(design.faults(), name));
  });
  return names;
}

// Empty if none has a title.
std::string first_fault_title(const v1::Scenario& design) {
  for (const std::string& name : timed_faults(design)) {
    if (has_title(design.faults(), name)) return with_capital(title_in(design.faults(), name));
  }
  return "";
}

std::vector<BadDay> dates_of(const v1::Scenario& base) {
  constexpr double kDateLength = 24 * 3600;
  const std::vector<std::string> names = timed_faults(base);
  const auto date_of = [&](const std::string& name) {
    return std::floor(base.faults().at(name).at() / kDateLength);
  };
  std::vector<std::vector<std::string>> dates;
  for (const std::string& name : names) {
    if (dates.empty() ||
        (has_title(base.faults(), name) && date_of(name) > date_of(dates.back().back())))
      dates.emplace_back();
    dates.back().push_back(name);
  }
  if (dates.size() < 2 || dates.size() > kMostBadDays || is_incident(base))
    return {whole_run(base)};
  std::vector<BadDay> days;
  for (const std::vector<std::string>& faults : dates) {
    BadDay day{.title = subject_in(base.faults(), faults.front())};
    for (const std::string& name : names) {
      if (!std::ranges::contains(faults, name)) day.overrides.push_back("faults." + name + "=null");
    }
    days.push_back(std::move(day));
  }
  return days;
}

bool is_other_day(v1::Scenario variant, v1::Scenario base) {
  for (v1::Scenario* design : {&variant, &base}) {
    clear_wording(*design);
    clear_remarks(*design);
  }
  const auto is_known = [&](const auto& fault) {
    const auto known = base.faults().find(fault.first);
    return known != base.faults().end() && MessageDifferencer::Equals(fault.second, known->second);
  };
  if (std::ranges::all_of(variant.faults(), is_known)) return false;
  variant.clear_faults();
  base.clear_faults();
  return MessageDifferencer::Equals(variant, base);
}

}  // namespace

BadDay whole_run(const v1::Scenario& base) {
  const bool has_one_fault = base.faults_size() == 1;
  return {.title = title_or(has_one_fault ? first_fault_title(base) : "", "As written")};
}

std::vector<BadDay> bad_days_of(const v1::Scenario& base, const NamedDesigns& variants) {
  std::vector<BadDay> days = dates_of(base);
  for (const auto& [name, variant] : variants) {
    if (days.size() >= kMostBadDays || !is_other_day(variant, base)) continue;
    std::string title = first_fault_title(variant);
    if (title.empty() || title == first_fault_title(base)) {
      title = title_or(variant.variant_title(), "");
      title = title.empty() ? name : with_capital(title);
    }
    days.push_back({.title = std::move(title), .variant = name});
  }
  return days;
}

std::vector<DesignName> designs_on(const BadDay& day, const v1::Scenario& base) {
  std::vector<std::string> remedies;
  for (const v1::Switch& one : base.switches()) {
    if (!one.has_guess()) remedies.push_back(one.name());
  }
  std::vector<DesignName> designs = switches_alone_and_together(remedies);
  for (DesignName& design : designs) design.variant = day.variant;
  return designs;
}

}  // namespace chokepoint::stories
