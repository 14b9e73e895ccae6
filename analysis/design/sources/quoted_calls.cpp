#include "analysis/design/sources/quoted_calls.h"

#include <algorithm>
#include <utility>

#include "analysis/design/stated_copies.h"
#include "base/sorted.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/origins.h"

namespace chokepoint::sim {
namespace {

const QuotedChain& calls_at(const std::map<std::string, QuotedChain>& calls,
                            const std::string& name) {
  static const QuotedChain kNone;
  const auto found = calls.find(name);
  return found == calls.end() ? kNone : found->second;
}

// A balancer with a gap or a doubt about its routes may lead its callers elsewhere.
bool is_known_forwarder(const v1::Scenario& design, const std::string& name) {
  const v1::Component& spec = design.components().at(name);
  return only_forwards(spec) && has_node_per_zone(spec) &&
         std::ranges::none_of(design.assumptions(), [&](const auto& entry) {
           const v1::Assumption& one = entry.second;
           return (one.topic() == v1::TOPIC_UNREAD || one.topic() == v1::TOPIC_CALLS) &&
                  std::ranges::contains(one.about(), name);
         });
}

}  // namespace

QuotedCalls::QuotedCalls(const v1::Scenario& design) : design_(design) {
  for (const std::string& name : sorted_names(design.components())) {
    const v1::Component& spec = design.components().at(name);
    std::map<std::string, QuotedCall> calls;
    if (spec.one_of_size() == 1) calls[spec.one_of(0).name()] = {};
    for (const v1::Need& need : spec.needs()) {
      const bool is_for_start = is_only_for_startup(need);
      calls[need.name()] = {.is_optional = need.optional(),
                            .is_for_start = is_for_start,
                            .is_route = !need.only_for().empty() && !is_for_start};
    }
    for (auto& [callee, call] : calls) {
      call.caller = name;
      call.callee = callee;
      add(std::move(call));
    }
  }
}

void QuotedCalls::add(QuotedCall call) {
  const std::vector<v1::SourceLine> lines =
      quotable_lines(design_, call.caller, "needs." + call.callee);
  if (lines.empty()) return;
  call.line = lines.front();
  call.is_hint = call.line.is_guess() ||
                 may_be_better(design_, call.caller + "/" + call.callee, v1::TOPIC_CALLS);
  const QuotedCall& kept = calls_.emplace_back(std::move(call));
  by_callee_[kept.callee].push_back(&kept);
  by_caller_[kept.caller].push_back(&kept);
}

const QuotedChain& QuotedCalls::to(const std::string& callee) const {
  return calls_at(by_callee_, callee);
}

const QuotedChain& QuotedCalls::from(const std::string& caller) const {
  return calls_at(by_caller_, caller);
}

std::vector<QuotedChain> QuotedCalls::chains_to(const std::string& component,
                                                const std::set<std::string>& callers) const {
  std::vector<QuotedChain> chains;
  std::set<std::string> seen = {component};
  for (std::deque<QuotedChain> open(1); !open.empty(); open.pop_front()) {
    const QuotedChain rest = open.front();
    for (const QuotedCall* call : to(rest.empty() ? component : rest.front()->caller)) {
      if (call->is_hint || call->is_optional || call->is_route || !seen.insert(call->caller).second)
        continue;
      QuotedChain chain = {call};
      chain.insert(chain.end(), rest.begin(), rest.end());
      if (callers.contains(call->caller) && !is_denied(call->caller, component))
        chains.push_back(chain);
      if (!call->is_for_start &&
          (call->line.is_arrow() || is_known_forwarder(design_, call->caller)))
        open.push_back(std::move(chain));
    }
  }
  return chains;
}

bool QuotedCalls::is_denied(const std::string& caller, const std::string& callee) const {
  return !lines_of(design_, caller, kDeniedCallLine + callee).empty();
}

bool has_complete_calls(const v1::Scenario& design) {
  return std::ranges::all_of(design.components(), [&](const auto& entry) {
    return !is_defined_by_files(design, entry.first) ||
           !lines_of(design, entry.first, kCompleteCallsLine).empty();
  });
}

}  // namespace chokepoint::sim
