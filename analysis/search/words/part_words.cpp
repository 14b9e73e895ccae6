#include "analysis/search/words/part_words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "analysis/design/failures/redundancy.h"
#include "analysis/design/remedies/move.h"
#include "analysis/design/remedies/source_words.h"
#include "analysis/design/sources/copy_flaws.h"
#include "analysis/design/sources/part_names.h"
#include "analysis/design/sources/weak_parts.h"
#include "analysis/design/stated_copies.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/record/reading.h"
#include "base/sorted.h"
#include "scenarios/model/health_checks.h"

namespace chokepoint::sim {
namespace {

using PartNames = std::vector<std::string>;

// A line of the screen has 100 columns. These leave room for a label.
constexpr std::size_t kHeadlineWidth = 99;
constexpr std::size_t kGapsWidth = 88;

// "8 replicas", "a standby" or "3 zones". Empty unless a line shows it.
std::string copies_of(const v1::Scenario& design, const std::string& name) {
  const v1::Component& spec = design.components().at(name);
  const unsigned least = spec.replicas().least();
  if (has_unknown_count(design, name) || spec.one_of_size() > 1) return "";
  if (spec.has_standby() && is_guessed_field(design, name, "standby")) return "";
  if (spec.has_standby()) return fails_over_by_itself(spec) ? "a standby" : "a replica";
  if (least > 1 && !has_node_per_zone(spec)) {
    if (is_guessed_field(design, name, "replicas")) return "";
    // A count for each zone, or of each shard, is not the number that the owner would recognize.
    const v1::SourceLine line = count_lines(design, name).front();
    if (!line.value().empty() && line.value() != std::to_string(least)) return "several replicas";
    return spec.replicas().most() > least
               ? fmt::format("{} to {} replicas", least, spec.replicas().most())
               : fmt::format("{} replicas", least);
  }
  const std::size_t zones = zone_count(design, spec);
  return zones > 1 && !is_guessed_field(design, name, "in") ? fmt::format("{} zones", zones) : "";
}

PartNames defeated_by(const v1::WeakPart& part) {
  return {part.defeats().begin(), part.defeats().end()};
}

std::string single_text(const v1::Scenario& design, const RankedPart& ranked) {
  const std::string& name = ranked.part.component();
  const auto found = design.components().find(name);
  if (found == design.components().end()) return name + " is in one zone.";
  const v1::Component& spec = found->second;
  const std::string fact =
      spec.external()
          ? name + (is_nat_gateway(spec) ? " is in one zone" : " is served from one zone")
      : spec.replicas().most() > 1 ? name + " may scale down to one copy"
      : ranked.namesake.empty()
          ? name + " has no second copy in these files"
          : fmt::format("{} is one instance, beside {}", name, ranked.namesake);
  PartNames linked = defeated_by(ranked.part);
  if (linked.empty()) linked = {ranked.part.path(0)};
  const std::string others = short_list(linked, 1);
  switch (ranked.link) {
    case PartLink::confirmed:
    case PartLink::called:
      return fmt::format("{}. Without it, calls from {} fail.", fact, others);
    case PartLink::gateway:
      return fmt::format("{}. While that zone is down, {} cannot reach {}.", fact, others,
                         spec.service().ends_with("/nat-gateway") ? "the internet" : "its service");
    case PartLink::addressed:
      return fmt::format("{}. {} {} its address.", fact, others,
                         findings::agreeing("[has|have]", linked.size()));
    case PartLink::routes:
      return fmt::format("{}. Requests to {} pass through it.", fact, others);
    default:
      return fact + ".";
  }
}

std::string flawed_text(const v1::Scenario& design, const RankedPart& ranked) {
  const std::string& name = ranked.part.component();
  const std::string all = short_list(defeated_by(ranked.part), 2);
  const v1::Component& spec = design.components().at(name);
  switch (ranked.flaw) {
    case v1::FLAW_ONE_NODE:
      if (spec.has_quorum() && spec.scheduling().node().empty()) {
        return fmt::format("One machine holds so many members of {} that the rest is no quorum.",
                           all);
      }
      return is_compose_service(design, name)
                 ? fmt::format("Compose starts all copies of {} on one machine.", all)
                 : fmt::format("All copies of {} share one machine.", all);
    case v1::FLAW_ONLY_PLACE:
      return fmt::format("All copies of {} are in one zone.", all);
    case v1::FLAW_QUORUM_IN_PLACE:
      return fmt::format("One zone holds so many members of {} that the rest is no quorum.", all);
    case v1::FLAW_SLOW_ELECTION:
      return fmt::format("{} has {} members, and loses its quorum without one of them.", name,
                         spec.replicas().least());
    case v1::FLAW_MANUAL_FAILOVER:
      return fmt::format("The replica of {} must be promoted by hand.", all);
    case v1::FLAW_NO_HEALTH_CHECK:
      return fmt::format("{} has no health check, so a dead target keeps getting requests.", name);
    default:
      return fmt::format("A release stops all copies of {} at once.", all);
  }
}

// The first of these moves that the owner's format has words for.
std::string words_for(const v1::Scenario& design, const std::string& name,
                      std::initializer_list<const char*> moves, unsigned replicas) {
  constexpr unsigned kUsualZones = 3;  // of a region
  const Placeholders values = {{"$replicas", std::to_string(replicas)},
                               {"$zones", std::to_string(std::min(replicas, kUsualZones))},
                               {"$unavailable", "0"},
                               {"$surge", "1"}};
  for (const char* move : moves) {
    std::string words = source_words(design.origins().at(name).type(), move, values);
    if (!words.empty()) return words;
  }
  return "";
}

// It follows from the flaw that the row names, and from nothing else.
std::string part_advice(const v1::Scenario& design, const RankedPart& ranked) {
  const std::string& name = ranked.part.component();
  if (!design.components().contains(name)) return words_for(design, name, {"spread"}, 2);
  const v1::Component& spec = design.components().at(name);
  const unsigned count = std::max(spec.replicas().least(), move_rules::fewest_copies(spec));
  switch (ranked.flaw) {
    case v1::FLAW_ONE_NODE:
      if (spec.scheduling().node().empty()) return "a rule that keeps its pods on different nodes";
      return words_for(design, name, {spec.scheduling().has_moves_after() ? "unshare" : "unbind"},
                       count);
    case v1::FLAW_ONLY_PLACE:
      return words_for(design, name, {spec.has_standby() ? "standby" : "spread"}, count);
    case v1::FLAW_QUORUM_IN_PLACE:
    case v1::FLAW_SLOW_ELECTION:
      return words_for(design, name, {"spread-cluster", "spread"}, count);
    case v1::FLAW_MANUAL_FAILOVER:
      return "automatic failover to a standby";
    case v1::FLAW_NO_HEALTH_CHECK:
      return "a health check for each target, or outlier detection if targets take no checks";
    case v1::FLAW_RELEASE_STOPS_REPLICAS:
      return words_for(design, name, {"rolling-update"}, count);
    default:
      break;
  }
  if (spec.external()) return words_for(design, name, {"spread", "standby"}, count);
  if (spec.has_queue() || spec.has_quorum())
    return words_for(design, name, {"spread-cluster", "standby"}, count);
  if (is_store(spec) || move_rules::holds_state(spec))
    return words_for(design, name, {"standby"}, count);
  if (move_rules::must_run_once(name, spec)) return words_for(design, name, {"singleton"}, count);
  return spec.scheduling().node().empty() || is_compose_service(design, name)
             ? words_for(design, name, {"spread"}, count)
             : "";
}

// The arrow that would link it to the redundancy. Requests pass a proxy before they reach a
// service.
std::pair<std::string, std::string> open_call(const v1::Scenario& design, const PartsReview& found,
                                              const RankedPart& ranked) {
  const std::string& name = ranked.part.component();
  const bool is_in_front =
      !found.is_complete && design.components().contains(name) && is_own_proxy(design, name);
  return is_in_front ? std::pair(name, ranked.likely_caller)
                     : std::pair(ranked.likely_caller, name);
}

bool is_asked_about(const RankedPart& ranked) {
  return ranked.is_fact && ranked.part.bearing() == v1::BEARING_QUESTION &&
         !ranked.likely_caller.empty();
}

v1::WeakPart worded_part(const v1::Scenario& design, const PartsReview& found,
                         const RankedPart& ranked) {
  v1::WeakPart part = ranked.part;
  const std::string& name = part.component();
  if (!ranked.is_fact) {
    const bool has_count = has_guessed_replication(design, name);
    part.set_text(has_count
                      ? fmt::format("Whether the replicas of {} copy their data is unknown.", name)
                      : fmt::format("The number of copies of {} is unknown.", name));
    part.set_question(has_count ? "Does another take over, with all data, when one is lost?"
                                : "How many copies run?");
    return part;
  }
  part.set_text(ranked.flaw == v1::FLAW_UNSPECIFIED ? single_text(design, ranked)
                                                    : flawed_text(design, ranked));
  if (is_asked_about(ranked)) {
    const auto [caller, callee] = open_call(design, found, ranked);
    part.set_question(fmt::format("Does {} need {}?", caller, callee));
  } else if (part.bearing() == v1::BEARING_QUESTION) {
    part.set_question("Do users need it?");
  }
  if (part.bearing() != v1::BEARING_SINGLE) part.set_advice(part_advice(design, ranked));
  return part;
}

// The calls of one caller share a line.
void add_proposed_calls(const v1::Scenario& design, const PartsReview& found,
                        v1::SourceReview& review) {
  std::vector<std::pair<std::string, PartNames>> lines;
  for (const RankedPart& ranked : found.parts) {
    if (!is_asked_about(ranked)) continue;
    const auto [caller, callee] = open_call(design, found, ranked);
    auto line = std::ranges::find(lines, caller, &std::pair<std::string, PartNames>::first);
    if (line == lines.end()) line = lines.insert(line, {caller, {}});
    line->second.push_back(callee);
  }
  for (const auto& [caller, callees] : lines)
    review.add_proposed_calls(fmt::format("{} -> {}", caller, fmt::join(callees, ", ")));
}

// Those that a weak part defeats come first.
PartNames stated_copies_of(const v1::Scenario& design, const PartsReview& found) {
  PartNames names;
  for (const RankedPart& ranked : found.parts)
    std::ranges::copy(ranked.part.defeats(), std::back_inserter(names));
  names.insert(names.end(), found.redundant.begin(), found.redundant.end());
  PartNames texts;
  for (const std::string& name : names) {
    if (only_forwards(design.components().at(name)) || may_stop_with_one_loss(design, name))
      continue;
    const std::string copies = copies_of(design, name);
    std::string text = fmt::format("{} ({})", name, copies);
    if (!copies.empty() && !std::ranges::contains(texts, text)) texts.push_back(std::move(text));
  }
  return texts;
}

std::string parts_headline(const v1::Scenario& design, const PartsReview& found) {
  const auto is_listed = [](const RankedPart& one) { return one.part.number() > 0; };
  const auto count = std::ranges::count_if(found.parts, is_listed);
  const bool are_certain = std::ranges::all_of(found.parts, [&](const RankedPart& one) {
    return !is_listed(one) || one.part.bearing() == v1::BEARING_DEFEATS;
  });
  std::string text = are_certain
                         ? fmt::format("At least {} single point{}.", count, count == 1 ? "" : "s")
                     : count == 1 ? "The part below lacks redundancy."
                                  : "The parts below lack redundancy.";
  if (count == 0) {
    text = found.is_clear ? "By your list of calls, the redundant parts need nothing single."
                          : "No verdict.";
  }
  const PartNames copies = stated_copies_of(design, found);
  if (copies.empty()) return text;
  text += " Redundant: ";
  // Without a list, the screen has room for a second line.
  const std::string list =
      fitting_list(copies, kHeadlineWidth * (count == 0 ? 2 : 1) - text.size());
  if (!list.empty()) return text + list + ".";
  return text + (copies.size() == 1 ? copies.front() : fmt::format("{} parts", copies.size())) +
         ".";
}

std::string gaps_line(const v1::Scenario& design, const PartsReview& found) {
  PartNames titles;
  std::size_t untitled = 0;
  for (const std::string& name : sorted_names(design.assumptions())) {
    const v1::Assumption& one = design.assumptions().at(name);
    if (one.topic() != v1::TOPIC_UNREAD) continue;
    if (one.title().empty()) {
      ++untitled;
    } else {
      titles.push_back(one.title());
    }
  }
  for (const RankedPart& one : found.parts) {
    if (one.is_fact) continue;
    const std::string& name = one.part.component();
    titles.push_back(
        (has_guessed_replication(design, name) ? "the replication of " : "the copies of ") + name);
  }
  for (const std::string& name : found.undefined) titles.push_back("the copies of " + name);
  // Until the calls are known, places that are not known cannot mislead.
  for (const std::string& name : found.is_complete ? found.unplaced : PartNames())
    titles.push_back("the spread of " + name);
  const std::size_t all = titles.size() + untitled;
  if (all == 0) return "";
  for (; !titles.empty(); titles.pop_back()) {
    PartNames items = titles;
    if (all > titles.size()) items.push_back(fmt::format("{} more", all - titles.size()));
    if (std::string text = findings::listed(items) + "."; text.size() <= kGapsWidth) return text;
  }
  return fmt::format("{} gap{} in the files.", all, all == 1 ? "" : "s");
}

}  // namespace

v1::SourceReview source_review_of(const v1::Scenario& design) {
  const PartsReview found = weak_parts(design);
  v1::SourceReview review;
  review.mutable_redundant()->Assign(found.redundant.begin(), found.redundant.end());
  review.mutable_covered()->Assign(found.covered.begin(), found.covered.end());
  review.mutable_outside()->Assign(found.outside.begin(), found.outside.end());
  review.set_is_complete(found.is_complete);
  for (const std::string& name : sorted_names(design.assumptions())) {
    const v1::Assumption& one = design.assumptions().at(name);
    if (one.topic() != v1::TOPIC_UNREAD) continue;
    review.add_unread(one.question().empty()
                          ? one.text()
                          : fmt::format("{}. Next: {}", one.text(), one.question()));
  }
  for (const RankedPart& ranked : found.parts)
    *review.add_parts() = worded_part(design, found, ranked);
  add_proposed_calls(design, found, review);
  review.set_headline(parts_headline(design, found));
  review.set_gaps(gaps_line(design, found));
  if (!found.stopped.empty())
    review.add_summary(
        fmt::format("Called, but set to no replica: {}.", short_list(found.stopped, 2)));
  return review;
}

std::string cure_text(const v1::Scenario& after, const std::string& component) {
  const auto found = after.components().find(component);
  const std::string copies = found == after.components().end() ? "" : copies_of(after, component);
  if (copies.empty()) return "the patched files show a second copy";
  const bool is_own_program = !found->second.external() && !is_store(found->second);
  return fmt::format("the patched files give {} {}{}", component, copies,
                     is_own_program ? ". Check that several may run at once" : "");
}

}  // namespace chokepoint::sim
