#include "analysis/baseline/change_chains.h"

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/baseline/baseline.h"
#include "analysis/sources/stated_copies.h"
#include "base/sorted.h"
#include "scenarios/model/needs.h"

namespace chokepoint::sim {
namespace {

// A capability, and the fewest components that lead from it to one of these. Empty if none does.
// A way through a component that has changed wins.
std::vector<std::string> way_from_users(const v1::Scenario& design,
                                        const std::set<std::string>& targets,
                                        const v1::SourceChange& change) {
  const auto rank = [&](const std::vector<std::string>& way) {
    return std::pair(std::ranges::find_first_of(way, change.components()) == way.end(), way.size());
  };
  std::vector<std::string> best;
  for (const std::string& capability : sorted_names(design.capabilities())) {
    std::set<std::string> unseen = needed_for(capability, design);
    std::vector<std::vector<std::string>> ways;
    for (const v1::Need& need : design.capabilities().at(capability).needs())
      ways.push_back({capability, need.name()});
    for (std::size_t next = 0; next < ways.size(); ++next) {
      const std::vector<std::string> way = ways[next];
      if (unseen.erase(way.back()) == 0 || !design.components().contains(way.back())) continue;
      if (targets.contains(way.back()) && (best.empty() || rank(way) < rank(best))) best = way;
      for (const std::string& callee : needed_by(design.components().at(way.back())))
        ways.emplace_back(way).push_back(callee);
    }
  }
  return best;
}

// The line of the call, or else that of the called component.
v1::SourceLine line_of_need(const v1::Scenario& design, const std::string& caller,
                            const std::string& callee) {
  const std::vector<v1::SourceLine> lines = lines_of(design, caller, "needs." + callee);
  v1::SourceLine line = lines.empty() ? v1::SourceLine() : lines.front();
  if (const auto origin = design.origins().find(callee);
      line.file().empty() && origin != design.origins().end()) {
    line.set_file(origin->second.file());
    line.set_line(origin->second.line());
  }
  line.set_of(caller + ".needs." + callee);
  line.set_meaning(caller + " needs " + callee);
  return line;
}

// The settings of the components on a way from the users. A line that only shows a call is left
// out, because the way has its own.
std::vector<v1::SourceLine> settings_on(const v1::Scenario& design,
                                        const std::vector<std::string>& way) {
  std::vector<v1::SourceLine> settings;
  for (const std::string& name : way) {
    if (!design.origins().contains(name) || !design.components().contains(name)) continue;
    std::set<std::string> calls;
    for (const std::string& callee : needed_by(design.components().at(name)))
      calls.insert("needs." + callee);
    for (const v1::SourceLine& line : design.origins().at(name).lines()) {
      if (!line.setting().empty() &&
          (!line.value().empty() || line.is_default() || !calls.contains(line.of())))
        settings.push_back(line);
    }
  }
  return settings;
}

void add_chain(const v1::Scenario& design, const v1::SourceReview& review,
               v1::SourceChange& change) {
  std::vector<const v1::WeakPart*> parts;
  std::set<std::string> targets;
  for (const v1::WeakPart& part : review.parts()) {
    if (std::ranges::find_first_of(part.findings(), change.findings()) == part.findings().end())
      continue;
    parts.push_back(&part);
    targets.insert(part.component());
  }
  if (targets.empty()) targets.insert(change.components().begin(), change.components().end());
  const std::vector<std::string> way = way_from_users(design, targets, change);
  v1::Origin& place = *change.mutable_location();
  for (std::size_t next = 1; next < way.size(); ++next)
    *place.add_lines() = line_of_need(design, way[next - 1], way[next]);
  // A part may also defeat components that are not on the way.
  const std::vector<v1::SourceLine> settings = settings_on(design, way);
  for (const v1::WeakPart* part : parts) {
    if (way.empty() || part->component() != way.back()) continue;
    for (const v1::SourceLine& line : part->lines()) {
      const auto is_there = [&](const auto& one) {
        return one.file() == line.file() && one.line() == line.line();
      };
      const auto is_same = [&](const v1::SourceLine& one) {
        return is_there(one) && one.setting() == line.setting();
      };
      if (std::ranges::any_of(settings, is_same) && !is_there(place) &&
          std::ranges::none_of(place.lines(), is_there))
        *place.add_lines() = line;
    }
  }
}

}  // namespace

void add_change_chains(const v1::Scenario& design, v1::SearchReport& report) {
  for (v1::SourceChange& change : *report.mutable_baseline()->mutable_changes()) {
    if (makes_worse(change)) add_chain(design, report.source_review(), change);
  }
}

}  // namespace chokepoint::sim
