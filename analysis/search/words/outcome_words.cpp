#include "analysis/search/words/outcome_words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/judge/harm.h"
#include "analysis/judge/record/census.h"
#include "analysis/judge/record/plain_words.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/record/thresholds.h"
#include "analysis/play/words/titles.h"
#include "scenarios/model/readable.h"
#include "scenarios/model/replicas.h"
#include "scenarios/model/user_share.h"
#include "sim/world/states.h"

namespace chokepoint::sim {
namespace {

using findings::length_of;

// A component or one of its parts.
std::string target_words(const v1::Scenario& design, const std::string& target) {
  const std::string owner = owner_of(design, target);
  std::string whole = stories::title_in(design.components(), owner);
  if (target == owner) return whole;
  const std::string part = target.substr(owner.size() + 1);
  if (part == "standby") return "the standby of " + whole;
  if (part == "control-plane") return "the control plane of " + whole;
  return fmt::format("the member {} of {}", part, whole);
}

bool hits_several_replicas(const v1::Scenario& design, const v1::Candidate& failure) {
  const auto spec = design.components().find(failure.name());
  return (failure.kind() == kinds::kComponent || failure.kind() == kinds::kRestart ||
          kind_of(failure).is_like_crash) &&
         spec != design.components().end() && has_replicas(spec->second) &&
         spec->second.replicas().least() > 1;
}

// What the played fault has beyond the name of its kind.
std::string played_details(const v1::Scenario& design, const v1::Candidate& failure) {
  if (failure.kind() != kinds::kHang && failure.kind() != kinds::kDestroyed) return "";
  v1::Fault fault;
  kind_of(failure).shape(design, failure, fault);
  if (fault.gray()) return " but passes its checks";
  const auto& mirrors = fault.destroyed().of();
  return mirrors.empty() ? ""
                         : ", with its copy in " + short_list({mirrors.begin(), mirrors.end()});
}

// Replaces the name where it is a word of its own. Returns whether it was one.
bool replace_name(std::string& text, const std::string& name, const std::string& words) {
  const std::size_t at = (" " + text + " ").find(" " + name + " ");
  if (at != std::string::npos) text.replace(at, name.size(), words);
  return at != std::string::npos;
}

// A title that is one sentence can follow "If".
std::string fault_words(const v1::Scenario& design, const v1::Candidate& failure) {
  std::string title = stories::title_in(design.faults(), failure.name());
  if (title.ends_with('.')) title.pop_back();
  if (title == failure.name() || title.size() < 2 || title.find(". ") != std::string::npos) {
    const v1::Fault& fault = design.faults().at(failure.name());
    const auto& targets = state_of(fault).of->of();
    return fmt::format("the fault {} ({}: {}) happens", failure.name(),
                       v1::Fault::descriptor()->FindFieldByNumber(fault.state_case())->name(),
                       short_list({targets.begin(), targets.end()}, 2));
  }
  // Any other first word may be a name.
  constexpr auto kCommonWords = std::to_array<std::string_view>(
      {"A", "An", "The", "One", "Two", "Three", "All", "Both", "Some", "Most", "More", "New",
       "Every", "Everybody", "Somebody", "Someone", "Our", "Attackers", "Users"});
  if (std::ranges::count(kCommonWords, title.substr(0, title.find(' '))) > 0)
    title[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(title[0])));
  return title;
}

bool is_stopped(const v1::CapabilityHarm& harm) {
  return harm.only_for_good() || (is_mostly_outage(harm) && !misses_rto_by_errors(harm));
}

const v1::CapabilityHarm* harm_to(const v1::Harm& harm, const std::string& name) {
  const auto found = std::ranges::find(harm.capabilities(), name, &v1::CapabilityHarm::capability);
  return found == harm.capabilities().end() ? nullptr : &*found;
}

// The run has ended too early, and no other capability was down for clearly longer.
bool is_unfinished(const v1::Harm& harm, const v1::CapabilityHarm& one) {
  const auto ends_later = [&](const v1::CapabilityHarm& other) {
    return !other.only_for_good() && one.lost_s() <= one.outage_s() + kDefaultRto &&
           other.onset_s() + other.outage_s() > one.onset_s() + one.outage_s() + 2 * kDefaultRto;
  };
  return harm.is_cut_off() &&
         (!is_stopped(one) || std::ranges::none_of(harm.capabilities(), ends_later));
}

// `open_end` stands for a time that no run has measured; empty if there is one.
std::string capability_effect(const v1::Scenario& design, const v1::Harm& harm,
                              const v1::CapabilityHarm& one, const std::string& open_end) {
  const std::string name = capability_title(design, one.capability());
  const auto lasting = [&](double seconds) {
    if (!open_end.empty()) return open_end;
    return (is_unfinished(harm, one) ? "for at least " : "for ") + length_of(seconds);
  };
  std::string stops = name + " stops" + for_users_hit(one);
  if (one.only_for_good()) return stops;
  if (is_only_waiting(one)) {
    const bool only_grows = one.until_repaired() && one.waits_s() < kFailureLasts / 2;
    return fmt::format("the work of {} waits in {} {}{}", name, one.queue(), lasting(one.waits_s()),
                       only_grows ? ", and the backlog keeps growing" : "");
  }
  if (is_stopped(one)) {
    // The measured time alone would be within the limit.
    if (open_end.empty() && one.until_repaired() && one.outage_s() <= one.rto_s())
      return stops + " for as long as the failure lasts";
    // The onset is that of the longest outage, so further losses may have come before it.
    return one.onset_s() > 2 * kDefaultRto && one.lost_s() <= one.outage_s() + kDefaultRto
               ? fmt::format("{} after {}, {}", stops, length_of(one.onset_s()),
                             lasting(one.outage_s()))
               : stops + " " + lasting(one.outage_s());
  }
  if (one.lost_s() <= 0) {
    return fmt::format("one in 20 requests for {} takes {} or longer", name,
                       findings::reading(one.p95_s(), v1::UNIT_DURATION));
  }
  // A share needs errors that last exactly as long as the failure.
  if (!one.until_repaired() || harm.outlasts_cause() || one.lost_s() > kFailureLasts) {
    return fmt::format("{} loses as many requests as in an outage of {}", name,
                       length_of(one.lost_s()));
  }
  const double percent = std::round(100 * one.lost_s() / kFailureLasts);
  return fmt::format("{}{}% of the requests for {} fail", percent < 1 ? "under " : "",
                     std::max(1.0, percent), name);
}

// "a and b stop too"; empty if no other capability is harmed.
std::string harm_to_others(const v1::Scenario& design, const v1::Harm& harm,
                           const std::string& leading) {
  constexpr std::size_t kMostNamed = 2;
  std::vector<std::string> names;
  bool do_all_stop = true;
  const std::optional<findings::Census> census = findings::Census::of(design);
  for (const v1::CapabilityHarm& one : harm.capabilities()) {
    if (census && one.capability() == census->whole) continue;  // it only sums up the others
    if (one.capability() == leading || one.is_assumed() || one.only_for_good()) continue;
    names.push_back(capability_title(design, one.capability()));
    do_all_stop &= is_stopped(one) && for_users_hit(one).empty();
  }
  if (names.empty()) return "";
  const v1::CapabilityHarm* lead = harm_to(harm, leading);
  const char* too = lead != nullptr && (!do_all_stop || is_stopped(*lead)) ? " too" : "";
  std::ranges::sort(names);
  return (names.size() > kMostNamed ? fmt::format("{} others", names.size())
                                    : findings::listed(names)) +
         findings::agreeing(do_all_stop ? " [stops|stop]" : " [is|are] harmed", names.size()) + too;
}

// " (b for 5 h)"; empty unless another capability stops for much longer than the leading one.
std::string longer_outage(const v1::Scenario& design, const v1::Harm& harm,
                          const std::string& leading) {
  const v1::CapabilityHarm* lead = harm_to(harm, leading);
  const v1::CapabilityHarm* longest = nullptr;
  double least = lead == nullptr ? 0 : 2 * std::max(lead->outage_s(), lead->lost_s());
  for (const v1::CapabilityHarm& one : harm.capabilities()) {
    if (one.is_assumed() || one.only_for_good() || !is_stopped(one) || one.outage_s() <= least)
      continue;
    longest = &one;
    least = one.outage_s();
  }
  if (longest == nullptr || harm.is_estimate() || harm.is_extrapolated()) return "";
  return fmt::format(" ({} for {}{})", capability_title(design, longest->capability()),
                     is_unfinished(harm, *longest) ? "at least " : "", length_of(least));
}

void add_lasting_losses(const v1::Scenario& design, const v1::Harm& harm,
                        std::vector<std::string>& parts) {
  if (harm.lost_money() > 0) {
    parts.push_back(findings::reading(harm.lost_money(), v1::UNIT_MONEY, design.currency()) +
                    " are lost");
  } else if (harm.loses_unknown_amount()) {
    parts.emplace_back("funds are lost");
  }
  if (harm.loses_all_data()) {
    parts.emplace_back("the data is lost for good");
  } else if (harm.lost_writes_s() > 0) {
    parts.push_back(fmt::format("the last {} of writes are lost", length_of(harm.lost_writes_s())));
  }
  if (harm.split_brain_s() > 0) parts.emplace_back("two copies accept writes at once");
  if (harm.blocks_drain()) parts.emplace_back("the drain never ends");
}

std::string open_end_for(const Failures& failures, const v1::Harm& harm,
                         const v1::CapabilityHarm& one) {
  if (destroys_data(failures) && (one.until_repaired() || harm.is_estimate()))
    return harm.loses_all_data() ? "for good" : "until somebody restores the data";
  return harm.is_estimate() || harm.is_extrapolated() ? "for a time that was not measured" : "";
}

// Empty for the usual length, and for an event that has none.
std::string failure_length(const v1::Scenario& design, const Failures& failures,
                           const v1::Harm& harm) {
  if (destroys_data(failures)) return "";
  if (!harm.capabilities().empty() && harm.capabilities(0).only_for_good())
    return " for more than " + length_of(std::max(kFailureLasts, harm.capabilities(0).onset_s()));
  if (harm.has_written_length_s()) return " for " + length_of(harm.written_length_s());
  const auto fault = design.faults().find(failures.front().name());
  if (failures.front().kind() != kinds::kFault || fault == design.faults().end()) return "";
  const v1::DrawnDuration& lasts = fault->second.for_();
  if (!fault->second.has_for_() || fault->second.has_title()) return "";
  return lasts.to() > 0 && lasts.from() == lasts.to() ? " for " + length_of(lasts.to())
                                                      : " for as long as the file says";
}

std::string calm_summary(const v1::Scenario& design, const v1::CapabilityHarm& one) {
  const std::string name = capability_title(design, one.capability());
  if (one.is_too_slow()) {
    return fmt::format(
        "Even if nothing fails, one in 20 requests for {} takes {} or longer; the limit is {}.",
        name, findings::reading(one.p95_s(), v1::UNIT_DURATION),
        findings::reading(design.capabilities().at(one.capability()).slo().p95(),
                          v1::UNIT_DURATION));
  }
  return fmt::format("Even if nothing fails, {} of the requests for {} fail at the peak.",
                     findings::reading(one.lost_s() / kFailureLasts, v1::UNIT_RATIO), name);
}

std::string theft_summary(const v1::Scenario& design, const v1::Finding& finding) {
  const v1::Theft& theft = finding.theft();
  const std::string vaults = short_list({theft.vaults().begin(), theft.vaults().end()}, 2);
  return fmt::format(
      "If {}, attackers {} {}{}.",
      plain_title(design, {finding.failures().begin(), finding.failures().end()}),
      finding.question().empty() ? "take" : "may take",
      theft.has_amount()
          ? findings::reading(theft.amount(), v1::UNIT_MONEY, design.currency()) + " from " + vaults
          : "the funds of " + vaults,
      theft.notice_s() > 0 ? ", after a warning of " + length_of(theft.notice_s()) : "");
}

// What a change has ended for the leading capability, which meets its objectives now.
std::string cured_effect(const v1::Scenario& design, const Failures& failures,
                         const v1::Harm& after, const std::string& leading) {
  const std::string name = capability_title(design, leading);
  const v1::CapabilityHarm& allowed = after.allowed_outage();
  if (allowed.capability() == leading)
    return fmt::format("{} stops for only {}", name, length_of(allowed.outage_s()));
  // The harm of a failure leaves out a p95 that is missed without it.
  const bool may_be_slow = failures.front().kind() != kinds::kNothing &&
                           design.capabilities().at(leading).slo().has_p95();
  return may_be_slow ? "the failure breaks no limit of " + name : name + " stays within its limits";
}

std::string missed_limit(const v1::CapabilityHarm& left) {
  if (!is_stopped(left) || left.only_for_good() || left.until_repaired()) return "";
  if (!left.has_rto_s()) return ", still over the default objective";
  const std::string limit = exact_duration(left.rto_s());
  return length_of(left.outage_s()) == limit ? ", which is just over its limit"
                                             : ", which is over its limit of " + limit;
}

}  // namespace

std::string plain_title(const v1::Scenario& design, const Failures& failures) {
  if (failures.size() == 1 && failures.front().kind() == kinds::kFault)
    return fault_words(design, failures.front());
  const std::string& target = failures.front().name();
  const std::string owner = owner_of(design, target);
  const auto is_lying_member = [&](const v1::Candidate& one) {
    return one.kind() == kinds::kLying && one.name() != owner &&
           owner_of(design, one.name()) == owner;
  };
  if (failures.size() > 1 && !owner.empty() && std::ranges::all_of(failures, is_lying_member))
    return fmt::format("{} members of {} are compromised", failures.size(),
                       target_words(design, owner));
  std::string title = title_of(design, {failures});
  if (failures.size() > 1) {
    for (const v1::Candidate& one : failures) {
      if (hits_several_replicas(design, one))
        replace_name(title, one.name(), "all of " + one.name());
    }
  }
  if (failures.size() > 1 || owner.empty()) return title;
  const std::string all = hits_several_replicas(design, failures.front()) ? "all of " : "";
  if (!replace_name(title, target, all + target_words(design, target)))
    replace_name(title, owner, target_words(design, owner));
  title += played_details(design, failures.front());
  return title;
}

std::string summary_of(const v1::Scenario& design, const Failures& failures, const v1::Harm& harm) {
  if (failures.front().kind() == kinds::kNothing && !harm.capabilities().empty())
    return calm_summary(design, harm.capabilities(0));
  std::vector<std::string> parts;
  if (!harm.capabilities().empty() && harm.lost_money() <= 0) {
    const v1::CapabilityHarm& lead = harm.capabilities(0);
    parts.push_back(capability_effect(design, harm, lead, open_end_for(failures, harm, lead)));
    if (lead.waits_s() > lead.outage_s() && !is_only_waiting(lead) && !lead.only_for_good())
      parts.push_back("its work waits in " + lead.queue() + " for longer");
    if (const std::string others = harm_to_others(design, harm, lead.capability()); !others.empty())
      parts.push_back(others + (destroys_data(failures) && lead.until_repaired()
                                    ? ""
                                    : longer_outage(design, harm, lead.capability())));
  }
  add_lasting_losses(design, harm, parts);
  if (parts.empty())
    parts.emplace_back(destroys_data(failures) ? "the writes since its last backup are lost"
                                               : "a run shows no harm");
  if (harm.has_risk()) {
    parts.back() += fmt::format(" (in {} of {} runs)", harm.risk().bad_runs(), harm.risk().runs());
  }
  return fmt::format("If {}{}, {}.", plain_title(design, failures),
                     failure_length(design, failures, harm), fmt::join(parts, "; "));
}

std::string summary_of(const v1::Scenario& design, const v1::Finding& finding) {
  return finding.has_theft()
             ? theft_summary(design, finding)
             : summary_of(design, {finding.failures().begin(), finding.failures().end()},
                          finding.harm());
}

std::string summary_of_run(const v1::Scenario& design, const v1::Finding& finding,
                           v1::Harm played) {
  auto& all = *played.mutable_capabilities();
  for (v1::CapabilityHarm& one : all) {
    const v1::CapabilityHarm* calculated = harm_to(finding.harm(), one.capability());
    one.set_is_assumed(calculated != nullptr && calculated->is_assumed());
  }
  std::stable_partition(all.begin(), all.end(), [&](const v1::CapabilityHarm& one) {
    return one.capability() == finding.capability();
  });
  return summary_of(design, {finding.failures().begin(), finding.failures().end()}, played);
}

void set_summary(const std::string& sentence, v1::Finding& finding) {
  finding.set_summary(sentence);
  finding.mutable_harm()->set_text(sentence);
  finding.mutable_decision()->set_what(sentence);
}

std::string harm_after_change(const v1::Scenario& design, const v1::Finding& finding,
                              const v1::Harm& before, const v1::Harm& after,
                              const std::string& leading, bool is_fix) {
  const Failures failures(finding.failures().begin(), finding.failures().end());
  std::vector<std::string> parts;
  if (const v1::CapabilityHarm* left = harm_to(after, leading)) {
    parts.push_back(capability_effect(design, after, *left, open_end_for(failures, after, *left)));
    if (left->only_for_good())
      parts.back() += " only if the failure lasts " + length_of(left->onset_s());
    if (is_fix) parts.back() += missed_limit(*left);
  } else if (harm_to(before, leading) != nullptr) {
    parts.push_back(cured_effect(design, failures, after, leading));
  }
  if (const std::string others = harm_to_others(design, after, leading); is_fix && !others.empty())
    parts.push_back(others +
                    (destroys_data(failures) ? "" : longer_outage(design, after, leading)));
  add_lasting_losses(design, after, parts);
  if ((before.lost_writes_s() > 0 || before.loses_all_data()) && after.lost_writes_s() <= 0 &&
      !after.loses_all_data())
    parts.emplace_back("no more writes are lost than is allowed");
  if (before.split_brain_s() > 0 && after.split_brain_s() <= 0)
    parts.emplace_back("only one copy accepts writes");
  return parts.empty() ? "the failure does no harm" : fmt::format("{}", fmt::join(parts, "; "));
}

}  // namespace chokepoint::sim
