#include "cli/render/injections.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <set>
#include <tuple>
#include <vector>

#include "cli/render/reading.h"
#include "cli/render/table.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/readable.h"

namespace chokepoint::cli {
namespace {

constexpr std::size_t kMostLines = 16;
constexpr std::size_t kMostOwner = 24;

// Injections of one fault and state on the racks of one place, or the replicas of one component.
struct Group {
  std::string fault;
  v1::State state = v1::STATE_UNSPECIFIED;
  bool is_reverted = false;
  std::string owner;  // the place or component; the target itself when it is not numbered
  std::string towards;
  double amount = 0;  // the first one's
  double factor = 0;
  double packet_loss = 0;
  double first_s = 0;
  double last_s = 0;
  std::set<std::string> targets = {};
};

// "rack" or "replica" for eu/zone-a/rack-3 and web/2; empty for what is hit as a whole.
std::string_view part_name(const std::string& target) {
  const std::size_t digits = target.find_last_not_of("0123456789");
  if (digits == std::string::npos || digits + 1 == target.size()) return "";
  if (target[digits] == '/') return "replica";
  return target.substr(0, digits + 1).ends_with("/rack-") ? "rack" : "";
}

std::string owner_of(const std::string& target) {
  return part_name(target).empty() ? target : target.substr(0, target.rfind('/'));
}

// When, and what of which fault.
using Moment = std::tuple<double, v1::State, std::string, std::string>;

Moment moment_of(const v1::Injection& one) {
  return {one.at_s(), one.state(), one.target(), one.fault()};
}

// A fault that fades is reverted and injected again, a little weaker each time. That is one fault.
std::set<Moment> changes_of(const v1::RunRecord& record) {
  std::set<Moment> reverted;
  std::set<Moment> changes;
  for (const v1::Injection& one : record.injections()) {
    if (one.is_reverted()) {
      reverted.insert(moment_of(one));
    } else if (reverted.contains(moment_of(one))) {
      changes.insert(moment_of(one));
    }
  }
  return changes;
}

std::vector<Group> groups_of(const v1::RunRecord& record) {
  std::vector<Group> groups;
  const std::set<Moment> changes = changes_of(record);
  for (const v1::Injection& injection : record.injections()) {
    if (changes.contains(moment_of(injection))) continue;
    const std::string owner = owner_of(injection.target());
    const auto same = [&](const Group& group) {
      return std::tie(group.fault, group.owner, group.towards) ==
                 std::tie(injection.fault(), owner, injection.towards()) &&
             group.state == injection.state() && group.is_reverted == injection.is_reverted();
    };
    auto group = std::find_if(groups.begin(), groups.end(), same);
    if (group == groups.end()) {
      groups.push_back({.fault = injection.fault(),
                        .state = injection.state(),
                        .is_reverted = injection.is_reverted(),
                        .owner = owner,
                        .towards = injection.towards(),
                        .amount = injection.amount(),
                        .factor = injection.factor(),
                        .packet_loss = injection.packet_loss(),
                        .first_s = injection.at_s()});
      group = groups.end() - 1;
    }
    group->last_s = injection.at_s();
    group->targets.insert(injection.target());
  }
  return groups;
}

// "31 racks of hall-1", "web/2", "payment".
std::string subject_of(const Group& group) {
  const std::string& first = *group.targets.begin();
  if (group.targets.size() == 1) return first;
  return fmt::format("{} {}s of {}", group.targets.size(), part_name(first),
                     shortened(group.owner, kMostOwner));
}

// STATE_CUT_OFF: "cut off".
std::string words_of(v1::State state) {
  std::string name = v1::State_Name(state).substr(std::string_view("STATE_").size());
  std::ranges::replace(name, '_', ' ');
  return boost::to_lower_copy(name);
}

// How much of it, where that says more than the state alone.
std::string amount_of(const Group& group) {
  switch (group.state) {
    case v1::STATE_SLOW:
      if (group.packet_loss > 0)
        return fmt::format(", {} of the packets lost",
                           format_quantity(group.packet_loss, v1::UNIT_RATIO));
      return group.amount > 0 ? " by " + exact_duration(group.amount)
                              : fmt::format(", {:.4g} times as long", group.factor);
    case v1::STATE_BUSY:
      return fmt::format(", {:.4g} times as many requests", group.amount);
    case v1::STATE_ROBBED:
      return "";
    default:
      return group.amount == 1
                 ? ""
                 : fmt::format(", {} of it", format_quantity(group.amount, v1::UNIT_RATIO));
  }
}

std::string what(const Group& group) {
  const std::string towards = group.towards.empty() ? "" : " towards " + group.towards;
  const std::string state = words_of(group.state) + towards;
  if (group.is_reverted) return fmt::format("{} no longer {}", subject_of(group), state);
  return fmt::format("{} {}{}", subject_of(group), state, amount_of(group));
}

std::string when(const Group& group) {
  const std::string first = offset_of(group.first_s);
  const std::string last = offset_of(group.last_s);
  return first == last ? first : fmt::format("{} to {}", first, last);
}

}  // namespace

std::string injections(const v1::RunRecord& record, Colour colour) {
  const Clock clock(record);
  const std::vector<Group> groups = groups_of(record);
  Table table({Align::right, Align::left, Align::left, Align::left});
  const std::size_t shown = std::min(groups.size(), kMostLines);
  double last_s = kLongBefore;
  for (std::size_t i = 0; i < shown; ++i) {
    table.add({{clock.instant(groups[i].first_s, last_s)},
               {when(groups[i]), Tone::dim},
               {what(groups[i])},
               {groups[i].fault, Tone::dim}});
    last_s = groups[i].first_s;
  }
  std::string text = table.text(colour);
  if (shown < groups.size()) {
    text +=
        fmt::format("  … and {} more; --json and --out write all of them\n", groups.size() - shown);
  }
  return text;
}

}  // namespace chokepoint::cli
