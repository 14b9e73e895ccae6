#include "analysis/design/sources/weak_parts.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "analysis/design/failures/redundancy.h"
#include "analysis/design/sources/copy_flaws.h"
#include "analysis/design/sources/part_names.h"
#include "analysis/design/sources/quoted_calls.h"
#include "analysis/design/stakes.h"
#include "analysis/design/stated_copies.h"
#include "base/sorted.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/origins.h"

namespace chokepoint::sim {
namespace {

// The order of the list.
enum class Tier : std::uint8_t { needed, hinted, shared, in_front, called, alone, unknown };

bool is_nat_origin(const v1::Origin& origin) {
  return origin.type().ends_with("_nat_gateway") || origin.type().ends_with("::NatGateway");
}

class PartFinder {
 public:
  explicit PartFinder(const v1::Scenario& design) : design_(design), calls_(design) {
    result_.redundant = redundant_parts(design);
    result_.is_complete = has_complete_calls(design);
    for (const std::string& name : result_.redundant) {
      if (!only_forwards(spec(name))) working_.insert(name);
    }
    for (const auto& [name, one] : design.components()) {
      for (const std::string& callee : needed_by(one)) callers_[callee].insert(name);
    }
  }

  PartsReview review() && {
    for (const std::string& name : sorted_names(design_.components())) {
      if (!is_defined_by_files(design_, name)) {
        if (is_called(name)) result_.outside.push_back(name);
      } else if (result_.redundant.contains(name)) {
        add_redundant(name);
      } else if (is_single_copy(design_, name) && !is_alternative(name)) {
        if (!is_idle(name)) {
          add_single(name);
        } else if (is_called(name)) {
          result_.stopped.push_back(name);
        }
      }
    }
    add_left_out();
    if (result_.is_complete) judge_redundant();
    rank();
    return std::move(result_);
  }

 private:
  const v1::Component& spec(const std::string& name) const { return design_.components().at(name); }

  bool is_called(const std::string& name) const {
    return !std::ranges::all_of(calls_.to(name), &QuotedCall::is_hint);
  }

  // A line gives it no replica, although an autoscaler could start some.
  bool is_idle(const std::string& name) const {
    return is_single_copy(design_, name) && spec(name).replicas().least() == 0 &&
           !has_unknown_count(design_, name);
  }

  RankedPart& add(const std::string& name, v1::Bearing bearing, Tier tier) {
    tiers_[name] = tier;
    RankedPart& ranked = result_.parts.emplace_back();
    ranked.part.set_component(name);
    ranked.part.set_bearing(bearing);
    ranked.part.add_path(name);
    return ranked;
  }

  static void add_own_lines(const std::vector<v1::SourceLine>& lines, v1::WeakPart& part) {
    constexpr std::size_t kMostOwnLines = 2;
    for (std::size_t at = 0; at < std::min(lines.size(), kMostOwnLines); ++at) {
      *part.add_lines() = lines[at];
      part.set_own_lines(part.own_lines() + 1);
    }
  }

  // It is one of the copies between which all its callers choose.
  bool is_alternative(const std::string& name) const {
    const auto callers = callers_.find(name);
    return callers != callers_.end() &&
           std::ranges::all_of(callers->second, [&](const std::string& caller) {
             const auto& choices = spec(caller).one_of();
             return choices.size() > 1 && std::ranges::contains(choices, name, &v1::Choice::name);
           });
  }

  void add_redundant(const std::string& name) {
    const std::optional<CopyFlaw> flaw = copy_flaw_of(design_, name);
    if (!flaw) {
      const bool is_unknown = has_guessed_replication(design_, name) ||
                              (has_unknown_count(design_, name) && working_.contains(name));
      if (is_unknown) {
        RankedPart& ranked = add(name, v1::BEARING_QUESTION, Tier::unknown);
        ranked.is_fact = false;
        ranked.part.add_defeats(name);
        add_own_lines(count_lines(design_, name), ranked.part);
      } else if (may_have_fewer_copies(design_, name) || may_stop_with_one_loss(design_, name) ||
                 (spec(name).one_of_size() > 1 && spec(name).health_check().disabled())) {
        result_.unplaced.push_back(name);
      }
      return;
    }
    const v1::SourceLine& line = flaw->lines.front();
    const auto has_same_cause = [&](const RankedPart& other) {
      if (other.flaw != flaw->flaw || flaw->flaw == v1::FLAW_SLOW_ELECTION) return false;
      const v1::SourceLine& known =
          other.part.lines(other.part.lines_size() - static_cast<int>(other.part.own_lines()));
      return known.file() == line.file() &&
             (known.line() == line.line() ||
              (flaw->flaw == v1::FLAW_ONE_NODE && is_compose_service(design_, name)));
    };
    if (const auto same = std::ranges::find_if(result_.parts, has_same_cause);
        same != result_.parts.end())
      return same->part.add_defeats(name);
    const bool is_routine = flaw->flaw == v1::FLAW_RELEASE_STOPS_REPLICAS;
    RankedPart& ranked = add(name, v1::BEARING_DEFEATS, is_routine ? Tier::in_front : Tier::needed);
    ranked.flaw = flaw->flaw;
    ranked.part.add_defeats(name);
    add_own_lines(flaw->lines, ranked.part);
  }

  void add_single(const std::string& name) {
    RankedPart& ranked = add(name, v1::BEARING_QUESTION, Tier::alone);
    if (namesakes_.contains(name)) ranked.namesake = namesakes_.at(name);
    if (!link_to_callers(ranked) && !link_to_callees(ranked) && !link_by_arrow(ranked))
      leave_unlinked(ranked);
    add_own_lines(count_lines(design_, name), ranked.part);
    if (!has_unknown_count(design_, name)) return;
    ranked.is_fact = false;
    ranked.part.set_bearing(v1::BEARING_QUESTION);
    ranked.part.mutable_lines()->rbegin()->set_is_guess(true);
    tiers_[name] = Tier::unknown;
  }

  PartLink link_of(const QuotedChain& chain) const {
    const v1::Component& callee = spec(chain.back()->callee);
    if (std::ranges::all_of(chain, [](const QuotedCall* one) { return one->line.is_arrow(); }))
      return PartLink::confirmed;
    if (is_nat_gateway(callee) && chain.size() == 1) return PartLink::gateway;
    if (chain.front()->is_for_start) return PartLink::none;
    // A caller that also has the address of a possible copy may choose between the two.
    if (const auto namesake = namesakes_.find(chain.back()->callee);
        namesake != namesakes_.end() && !chain.back()->line.is_arrow() &&
        std::ranges::contains(calls_.from(chain.back()->caller), namesake->second,
                              &QuotedCall::callee))
      return PartLink::addressed;
    return callee.type() == "cache" && !chain.back()->line.is_arrow() ? PartLink::addressed
                                                                      : PartLink::called;
  }

  bool link_to_callers(RankedPart& ranked) {
    v1::WeakPart& part = ranked.part;
    std::vector<QuotedChain> chains = calls_.chains_to(part.component(), working_);
    std::erase_if(chains, [this](const auto& one) { return link_of(one) == PartLink::none; });
    if (chains.empty()) return false;
    std::ranges::stable_sort(chains, {}, [this](const auto& one) { return link_of(one); });
    const QuotedChain& best = chains.front();
    ranked.link = link_of(best);
    for (const QuotedChain& chain : chains) {
      if (link_of(chain) == ranked.link) part.add_defeats(chain.front()->caller);
    }
    part.clear_path();
    *part.add_lines() = count_lines(design_, best.front()->caller).front();
    for (const QuotedCall* call : best) {
      part.add_path(call->caller);
      *part.add_lines() = call->line;
    }
    part.add_path(part.component());
    const bool is_open = ranked.link == PartLink::addressed;
    if (is_open) ranked.likely_caller = best.front()->caller;
    part.set_bearing(is_open ? v1::BEARING_QUESTION : v1::BEARING_DEFEATS);
    tiers_[part.component()] = is_open ? Tier::hinted : Tier::needed;
    return true;
  }

  bool link_to_callees(RankedPart& ranked) {
    v1::WeakPart& part = ranked.part;
    const std::string& name = part.component();
    if (is_store(spec(name))) return false;
    const bool is_entrance = is_own_proxy(design_, name);
    QuotedChain calls = calls_.from(name);
    std::erase_if(calls, [&](const QuotedCall* one) {
      return one->is_hint || one->is_optional || one->is_for_start ||
             !(working_.contains(one->callee) || (one->line.is_arrow() && is_entrance));
    });
    if (calls.empty()) return false;
    const bool is_proxy = is_entrance && (routed_.contains(name) || calls.front()->line.is_arrow());
    const bool is_reached = std::ranges::any_of(calls_.to(name), [this](const QuotedCall* one) {
      return !one->is_hint && only_forwards(spec(one->caller));
    });
    const bool routes = is_proxy || std::ranges::any_of(calls, &QuotedCall::is_route);
    const bool is_confirmed = calls.front()->line.is_arrow() && routed_.contains(name);
    for (const QuotedCall* call : calls) {
      if (working_.contains(call->callee)) part.add_defeats(call->callee);
    }
    part.set_path(0, calls.front()->callee);
    part.add_path(name);
    // Any other call only raises its rank, because the callee does not need its caller.
    if (routes || is_confirmed) {
      ranked.link = PartLink::routes;
      if (working_.contains(calls.front()->callee))
        *part.add_lines() = count_lines(design_, calls.front()->callee).front();
      *part.add_lines() = calls.front()->line;
    }
    if (!part.defeats().empty() && (routes || is_reached || is_confirmed))
      part.set_bearing(v1::BEARING_DEFEATS);
    tiers_[name] = routes ? Tier::needed : is_reached ? Tier::shared : Tier::in_front;
    ranked.likely_caller = hinted_caller(name);
    if (!ranked.likely_caller.empty() && !routes) tiers_[name] = Tier::shared;
    return true;
  }

  // The owner has confirmed a call from a part that is single too, or whose copies are unknown.
  bool link_by_arrow(RankedPart& ranked) {
    v1::WeakPart& part = ranked.part;
    const QuotedChain& calls = calls_.to(part.component());
    const auto stated = std::ranges::find_if(
        calls, [](const QuotedCall* one) { return one->line.is_arrow() && !one->is_optional; });
    if (stated == calls.end()) return false;
    ranked.link = PartLink::confirmed;
    part.set_path(0, (*stated)->caller);
    part.add_path(part.component());
    *part.add_lines() = (*stated)->line;
    tiers_[part.component()] = Tier::needed;
    return true;
  }

  // A redundant component with a line that suggests the call.
  std::string hinted_caller(const std::string& name) const {
    const auto hint = std::ranges::find_if(calls_.to(name), [this](const QuotedCall* one) {
      return working_.contains(one->caller) && one->is_hint && !one->is_optional;
    });
    return hint == calls_.to(name).end() ? "" : (*hint)->caller;
  }

  void leave_unlinked(RankedPart& ranked) {
    const std::string& name = ranked.part.component();
    const bool is_proxy = is_own_proxy(design_, name);
    const bool is_shared = is_store(spec(name)) || is_nat_gateway(spec(name)) || is_proxy;
    // Its only known callers are single too.
    const bool is_private = !is_proxy && is_called(name);
    ranked.likely_caller = hinted_caller(name);
    Tier& tier = tiers_[name];
    if (suggests_side_role(name)) {
      ranked.likely_caller.clear();
    } else if (!ranked.likely_caller.empty()) {
      tier = is_shared ? Tier::hinted : Tier::shared;
    } else if (is_shared) {
      tier = is_private ? Tier::in_front : Tier::shared;
    } else if (design_.capabilities().contains("run-" + name)) {
      tier = Tier::in_front;
    } else if (is_private) {
      tier = Tier::called;
    }
    if (tier > Tier::in_front || working_.empty()) ranked.part.set_bearing(v1::BEARING_SINGLE);
  }

  // An import keeps only the origin of what is stopped, and of a gateway that no known call passes.
  void add_left_out() {
    for (const std::string& name : sorted_names(design_.origins())) {
      if (design_.components().contains(name)) continue;
      if (design_.origins().at(name).type() == kStoppedOrigin) {
        result_.stopped.push_back(name);
      } else if (is_nat_origin(design_.origins().at(name))) {
        const bool is_open = !working_.empty() && !result_.is_complete;
        RankedPart& ranked =
            add(name, is_open ? v1::BEARING_QUESTION : v1::BEARING_SINGLE, Tier::shared);
        add_own_lines({definition_of(design_, name)}, ranked.part);
      }
    }
  }

  // All that these may need, each with a caller. Only the owner's word makes a call optional.
  std::map<std::string, std::string> needs_of(const std::set<std::string>& names) const {
    std::map<std::string, std::string> callers;
    for (const std::string& name : names) callers[name];
    for (std::deque<std::string> open(names.begin(), names.end()); !open.empty();
         open.pop_front()) {
      const std::string caller = open.front();
      std::vector<std::string> callees = needed_by(spec(caller));
      for (const QuotedCall* call : calls_.from(caller)) {
        if (call->is_optional && call->line.is_arrow()) std::erase(callees, call->callee);
      }
      for (const std::string& callee : callees) {
        if (callers.try_emplace(callee, caller).second) open.push_back(callee);
      }
    }
    return callers;
  }

  // Given a complete list of calls, marks parts that no call links to the redundancy as single.
  // Returns the redundant components that users reach through a weak part.
  std::set<std::string> settle_parts(const std::map<std::string, std::string>& needed) {
    std::set<std::string> fronted;
    for (RankedPart& one : result_.parts) {
      const std::string& name = one.part.component();
      if (!design_.components().contains(name) || working_.contains(name)) continue;
      bool is_in_front = false;
      if (routed_.contains(name) || one.link == PartLink::routes) {
        for (const auto& [callee, caller] : needs_of({name})) {
          if (!working_.contains(callee)) continue;
          fronted.insert(callee);
          is_in_front = true;
        }
      }
      if (one.part.bearing() == v1::BEARING_DEFEATS || !one.is_fact) continue;
      one.likely_caller = needed.contains(name) ? needed.at(name) : "";
      one.part.set_bearing(is_in_front || needed.contains(name) ? v1::BEARING_QUESTION
                                                                : v1::BEARING_SINGLE);
    }
    return fronted;
  }

  void judge_redundant() {
    const std::map<std::string, std::string> needed = needs_of(working_);
    std::set<std::string> touched = settle_parts(needed);
    std::set<std::string> weak;
    for (const RankedPart& one : result_.parts) {
      weak.insert(one.part.component());
      if (one.flaw != v1::FLAW_UNSPECIFIED)
        weak.insert(one.part.defeats().begin(), one.part.defeats().end());
    }
    for (const auto& [name, caller] : needed) {
      if (is_defined_by_files(design_, name) && !is_idle(name)) continue;
      weak.insert(name);
      result_.undefined.push_back(name);
    }
    const auto is_gap = [](const auto& entry) { return entry.second.topic() == v1::TOPIC_UNREAD; };
    if (std::ranges::any_of(design_.assumptions(), is_gap) || !result_.stopped.empty()) return;
    for (const std::string& name : working_) {
      bool is_placed = true;
      for (const auto& [callee, caller] : needs_of({name})) {
        if (weak.contains(callee)) touched.insert(name);
        is_placed &= !std::ranges::binary_search(result_.unplaced, callee);
      }
      if (is_placed && !touched.contains(name)) result_.covered.push_back(name);
    }
    result_.is_clear = !working_.empty() && touched.empty();
  }

  // What most others usually need comes first.
  int breadth_of(const std::string& name) const {
    if (!design_.components().contains(name) || is_nat_gateway(spec(name))) return 2;
    return is_ingress(name) ? 0 : spec(name).type() == "database" ? 1 : 3;
  }

  void rank() {
    std::ranges::stable_sort(result_.parts, {}, [this](const RankedPart& one) {
      const std::string& name = one.part.component();
      return std::tuple(one.part.bearing(), suggests_side_role(name), tiers_.at(name),
                        !one.namesake.empty(), -one.part.defeats_size(), breadth_of(name),
                        -std::ssize(calls_.to(name)));
    });
    std::uint32_t number = 0;
    for (RankedPart& one : result_.parts) {
      const bool is_settled =
          result_.is_complete && !working_.empty() && one.part.bearing() == v1::BEARING_SINGLE;
      if (one.is_fact && !is_settled) one.part.set_number(++number);
    }
  }

  const v1::Scenario& design_;
  const QuotedCalls calls_;
  const std::map<std::string, std::string> namesakes_ = namesakes_in(design_);
  const std::set<std::string> routed_ = reached_by_users(design_);
  std::set<std::string> working_;  // the redundant components that do more than forward requests
  std::map<std::string, std::set<std::string>> callers_;  // also guessed ones
  std::map<std::string, Tier> tiers_;
  PartsReview result_;
};

}  // namespace

PartsReview weak_parts(const v1::Scenario& design) { return PartFinder(design).review(); }

}  // namespace chokepoint::sim
