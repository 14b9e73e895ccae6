#include "analysis/judge/record/fault_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>

#include "analysis/judge/record/plain_words.h"
#include "analysis/judge/record/reading.h"
#include "scenarios/model/fault_methods.h"

namespace chokepoint::findings {
namespace {

// The last step of its path, unless another place ends alike.
std::string short_place(const v1::Scenario& design, const std::string& path) {
  const std::size_t slash = path.rfind('/');
  constexpr std::size_t kShortestName = 3;  // "a goes down" would read as an article
  if (slash == std::string::npos || path.size() - slash <= kShortestName) return path;
  const auto ends_alike = [&](const auto& entry) {
    return entry.first.ends_with(path.substr(slash));
  };
  return std::ranges::count_if(design.places(), ends_alike) > 1 ? path : path.substr(slash + 1);
}

// For `agreeing`.
const char* verb_of(const v1::Injection& injection, const v1::Scenario& design) {
  if (const auto fault = design.faults().find(injection.fault()); fault != design.faults().end()) {
    if (loses_answers(fault->second)) return "[loses|lose] answers";
    if (resets_connections(fault->second)) return "[resets|reset] connections";
  }
  static const std::map<v1::State, const char*> kVerbs = {
      {v1::STATE_DOWN, "[goes|go] down"},
      {v1::STATE_SLOW, "[slows|slow] down"},
      {v1::STATE_FAILING, "[begins|begin] to return errors"},
      {v1::STATE_CUT_OFF, "[is|are] cut off"},
      {v1::STATE_HOT, "[loses its|lose their] cooling"},
      {v1::STATE_EMPTY, "[is|are] emptied"},
      {v1::STATE_BAD_VERSION, "[gets|get] a bad version"},
      {v1::STATE_LYING, "[begins|begin] to lie"},
      {v1::STATE_DESTROYED, "[loses its|lose their] data"},
      {v1::STATE_NODE_DOWN, "[loses|lose] a node"},
      {v1::STATE_NODE_DRAIN, "[has its|have their] nodes drained"},
      {v1::STATE_NEW_VERSION, "[gets|get] a new version"},
      {v1::STATE_STARVED, "[runs|run] short of a resource"}};
  const auto verb = kVerbs.find(injection.state());
  return verb == kVerbs.end() ? "[is|are] hit by a fault" : verb->second;
}

// The faults behind each outage that no fault with a title explains.
std::set<std::string> faults_of_untitled_outages(const v1::RunRecord& record) {
  std::set<std::string> all;
  for (const v1::Outage& outage : record.outages()) {
    std::set<std::string> own;
    for (const v1::Link& link : outage.links()) {
      if (link.scope() == "fault") own.insert(link.subject());
    }
    const auto has_title = [&](const std::string& name) {
      return stories::has_title(record.design().faults(), name);
    };
    if (std::ranges::none_of(own, has_title)) all.merge(own);
  }
  return all;
}

}  // namespace

bool is_later_phase(std::string_view fault, std::string_view first) {
  const std::size_t dash = fault.find_last_not_of("0123456789");
  return dash == first.size() && dash + 1 < fault.size() && fault[dash] == '-' &&
         fault.starts_with(first);
}

std::string spoken(std::string name) {
  std::ranges::replace(name, '-', ' ');
  return name;
}

std::string title_of_part(const v1::Scenario& design, const std::string& name) {
  if (design.places().contains(name)) return short_place(design, name);
  return design.capabilities().contains(name) ? stories::title_in(design.capabilities(), name)
                                              : stories::title_in(design.components(), name);
}

std::string subject_of_part(const v1::Scenario& design, const std::string& name) {
  const std::string title = title_of_part(design, name);
  return title == name || design.places().contains(name) ? title : stories::with_capital(title);
}

std::string with_titles(const v1::Scenario& design, const std::string& text) {
  std::string result;
  for (std::size_t from = 0; from < text.size();) {
    const std::size_t end = std::min(text.size(), text.find_first_of(" ,;", from));
    result +=
        stories::title_in(design.components(), text.substr(from, end - from)) + text.substr(end, 1);
    from = end + 1;
  }
  return result;
}

std::vector<const v1::Interval*> told_faults(const v1::RunRecord& record) {
  std::vector<const v1::Interval*> faults;
  for (const v1::Interval& one : record.intervals()) {
    if (one.scope() == "fault") faults.push_back(&one);
  }
  const auto is_untitled = [&](const v1::Interval* one) {
    return !stories::has_title(record.design().faults(), one->subject());
  };
  if (!std::ranges::all_of(faults, is_untitled)) {
    const std::set<std::string> needed = faults_of_untitled_outages(record);
    std::erase_if(faults, [&](const v1::Interval* one) {
      return is_untitled(one) && !needed.contains(one->subject());
    });
  }
  std::ranges::stable_sort(faults, {}, &v1::Interval::from_s);
  return faults;
}

std::string fault_sentence(const v1::RunRecord& record, const v1::Interval& fault) {
  constexpr std::size_t kMostTargets = 3;
  const v1::Scenario& design = record.design();
  if (stories::has_title(design.faults(), fault.subject()))
    return stories::as_sentence(stories::title_in(design.faults(), fault.subject()));
  const v1::Injection* first = nullptr;
  std::set<std::string> targets;
  for (const v1::Injection& one : record.injections()) {
    if (one.fault() != fault.subject() || one.is_reverted() || one.at_s() < fault.from_s())
      continue;
    if (first == nullptr) first = &one;
    if (one.at_s() > fault.to_s() || one.state() != first->state()) continue;
    // The target of a game day begins with the name of its agent.
    const std::size_t comma = one.target().find(", ");
    if (record.has_game_day() || one.at_s() == first->at_s())
      targets.insert(one.target().substr(comma == std::string::npos ? 0 : comma + 2));
  }
  if (targets.empty()) return fmt::format("The fault {} begins.", fault.subject());
  const bool is_object = first->state() == v1::STATE_ROBBED || first->state() == v1::STATE_BUSY;
  std::vector<std::string> names;
  for (const std::string& target : targets)
    names.push_back(names.empty() && !is_object ? subject_of_part(design, target)
                                                : title_of_part(design, target));
  if (names.size() > kMostTargets) {
    names.resize(kMostTargets);
    names.back() = fmt::format("{} more", targets.size() - kMostTargets + 1);
  }
  if (first->state() == v1::STATE_ROBBED)
    return fmt::format("Attackers try to rob {}.", listed(names));
  if (first->state() == v1::STATE_BUSY)
    return fmt::format("The load from {} rises.", listed(names));
  const std::string side = first->towards().empty()
                               ? ""
                               : ", but only towards " + title_of_part(design, first->towards());
  return fmt::format("{} {}{}.", listed(names), agreeing(verb_of(*first, design), targets.size()),
                     side);
}

std::string fault_noun(const v1::RunRecord& record, const std::string& fault) {
  const v1::Scenario& design = record.design();
  const auto hit = std::ranges::find(record.injections(), fault, &v1::Injection::fault);
  if (hit != record.injections().end() && stories::has_title(design.faults(), fault)) {
    const std::string component = hit->target().substr(0, hit->target().find('/'));
    if (design.components().contains(component))
      return "fault in " + title_of_part(design, component);
  }
  return "fault " + fault;
}

std::string label_of_fault(const v1::Scenario& design, const std::string& fault) {
  const std::string first = fault.substr(0, fault.rfind('-'));
  if (!design.faults().contains(first) || !is_later_phase(fault, first)) return spoken(fault);
  return fmt::format("{}, phase {}", spoken(first), fault.substr(first.size() + 1));
}

std::string predicate_of(const std::string& state) {
  return (state.starts_with("no ") ? "has " : "is ") + state;
}

}  // namespace chokepoint::findings
