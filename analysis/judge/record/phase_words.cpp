#include "analysis/judge/record/phase_words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "analysis/judge/record/fault_words.h"
#include "analysis/judge/record/plain_words.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/record/waits.h"

namespace chokepoint::findings {
namespace {

using Sentences = std::vector<std::string>;

// A phase that has harm for this share of its time has it throughout.
constexpr double kThroughout = .9;

std::string paragraph_of(Sentences sentences, std::size_t most) {
  std::erase(sentences, "");
  sentences.resize(std::min(sentences.size(), most));
  return fmt::format("{}", fmt::join(sentences, " "));
}

// A time without a break, whatever the states and causes in it.
struct Spell {
  double from_s = 0;
  double to_s = 0;
};

// Joins the spans that `counts` accepts. Returns all of each spell that reaches into the phase.
template <class Predicate>
std::vector<Spell> spells_in(const v1::Phase& phase,
                             const google::protobuf::RepeatedPtrField<v1::RoleSpan>& spans,
                             Predicate counts) {
  std::vector<Spell> spells;
  for (const v1::RoleSpan& span : spans) {
    if (!counts(span)) continue;
    if (spells.empty() || spells.back().to_s < span.from_s()) spells.push_back({span.from_s()});
    spells.back().to_s = span.to_s();
  }
  std::erase_if(spells, [&](const Spell& one) {
    return one.to_s <= phase.from_s() || one.from_s >= phase.to_s();
  });
  return spells;
}

// Whether a delay is too long to pass as a part of the phase's start or end.
bool is_noticed(double delay_s, const v1::Phase& phase) {
  return delay_s > std::min(kSpreadsIn, (phase.to_s() - phase.from_s()) / 10);
}

class PhaseTeller {
 public:
  PhaseTeller(const RunParts& run, const v1::Storyline& line, int index)
      : run_(run),
        design_(run.record.design()),
        capability_(line.capability()),
        phase_(line.phases(index)),
        before_(index > 0 ? line.phases(index - 1) : v1::Phase::default_instance()),
        after_(index + 1 < line.phases_size() ? line.phases(index + 1)
                                              : v1::Phase::default_instance()),
        opens_until_s_(std::min(phase_.to_s(), phase_.from_s() + (2 * opening_of(line)))) {}

  std::string event() const {
    Sentences sentences = new_faults(true);
    for (const std::string& name : phase_.causes()) {
      const v1::RoleSpan* span = longest_span(name, v1::ROLE_CAUSE);
      // One that was out before has not changed: only what it had waited for is back.
      const bool is_new =
          span != nullptr && !std::ranges::contains(before_.causes(), name) &&
          run_.span_at(name, before_.to_s() - ((before_.to_s() - before_.from_s()) / 10)) ==
              nullptr;
      if (is_new && !std::ranges::contains(run_.thefts, name, &Theft::component) &&
          span->state() != "degraded" && !is_hit_as_told(name, *span))
        sentences.push_back(
            fmt::format("{} {}.", subject_of_part(design_, name), predicate_of(span->state())));
    }
    std::ranges::move(recoveries(), std::back_inserter(sentences));
    if (sentences.empty()) sentences.push_back(ended_fault());
    return paragraph_of({paragraph_of(std::move(sentences), 2), paragraph_of(new_faults(false), 1)},
                        2);
  }

  std::string effect() const {
    if (capability_.empty()) return paragraph_of({theft(), other_outages()}, 2);
    const std::string subject = subject_of_part(design_, capability_);
    if (phase_.down_s() + phase_.impaired_s() <= 0) {
      const std::vector<Spell> harm = harm_in(before_);
      const bool ends_now =
          !harm.empty() && !is_noticed(before_.to_s() - harm.back().to_s, before_);
      return paragraph_of({subject + (ends_now ? " works again." : " works."), other_outages()}, 2);
    }
    const bool is_outage = phase_.down_s() > phase_.impaired_s() / 10;
    return paragraph_of(
        {subject + (is_outage ? outage() : impairment()) + ".", loop(), early_recovery()}, 3);
  }

 private:
  double length_s() const { return phase_.to_s() - phase_.from_s(); }
  bool is_at_start(double time) const {
    return time >= phase_.from_s() && time <= opens_until_s_ && time < phase_.to_s();
  }

  std::vector<Spell> harm_in(const v1::Phase& phase) const {
    return spells_in(phase, run_.spans_of(capability_), [](const v1::RoleSpan&) { return true; });
  }
  std::vector<Spell> outages_of(const std::string& capability) const {
    return spells_in(phase_, run_.spans_of(capability),
                     [](const v1::RoleSpan& span) { return span.role() == v1::ROLE_DOWN; });
  }
  std::vector<Spell> waits_for(const std::string& cause) const {
    return spells_in(phase_, run_.spans_of(capability_), [&](const v1::RoleSpan& span) {
      return std::ranges::contains(span.waits_for(), cause);
    });
  }

  // " after 5 min", or nothing at the start of the phase.
  std::string delay_of(double time) const {
    const double delay_s = time - phase_.from_s();
    return is_noticed(delay_s, phase_) ? " after " + length_of(delay_s) : "";
  }

  // The span of the cause in which the capability waits for it longest.
  const v1::RoleSpan* awaited_span(const std::string& cause, std::span<const Spell> waits) const {
    const v1::RoleSpan* longest = nullptr;
    double most_s = 0;
    for (const v1::RoleSpan& span : run_.spans_of(cause)) {
      if (span.role() != v1::ROLE_CAUSE || seconds_in(phase_, span) <= most_s) continue;
      double waited_s = 0;
      for (const Spell& wait : waits)
        waited_s += std::max(0.0, std::min({wait.to_s, span.to_s(), phase_.to_s()}) -
                                      std::max({wait.from_s, span.from_s(), phase_.from_s()}));
      if (waited_s <= most_s) continue;
      most_s = waited_s;
      longest = &span;
    }
    return longest;
  }

  const v1::RoleSpan* longest_span(const std::string& name, v1::Role role) const {
    const v1::RoleSpan* longest = nullptr;
    for (const v1::RoleSpan& span : run_.spans_of(name)) {
      if (span.role() == role &&
          seconds_in(phase_, span) > (longest == nullptr ? 0 : seconds_in(phase_, *longest)))
        longest = &span;
    }
    return longest;
  }

  // "db goes down" needs no "db is down".
  bool is_hit_as_told(const std::string& name, const v1::RoleSpan& span) const {
    return (span.state() == "down" || span.state() == "slow" || span.state() == "lying") &&
           std::ranges::any_of(run_.record.injections(), [&](const v1::Injection& one) {
             return one.target() == name && !one.is_reverted() && is_at_start(one.at_s()) &&
                    !stories::has_title(design_.faults(), one.fault());
           });
  }

  // Those that begin with the phase, or those that begin later in it and say so.
  Sentences new_faults(bool at_start) const {
    Sentences sentences;
    std::set<std::string> told;
    for (const v1::Interval* fault : run_.faults) {
      if (fault->from_s() < phase_.from_s() || fault->from_s() >= phase_.to_s()) continue;
      std::string sentence = fault_sentence(run_.record, *fault);
      if (!told.insert(sentence).second || is_at_start(fault->from_s()) != at_start) continue;
      if (!at_start)
        sentence =
            fmt::format("{} later: {}", length_of(fault->from_s() - phase_.from_s()), sentence);
      sentences.push_back(std::move(sentence));
      if (sentences.size() == 2) break;
    }
    return sentences;
  }

  Sentences recoveries() const {
    Sentences sentences;
    for (const std::string& name : before_.causes()) {
      const auto& spans = run_.spans_of(name);
      const auto last = std::ranges::upper_bound(spans, opens_until_s_, {}, &v1::RoleSpan::to_s);
      if (last == spans.begin() || std::ranges::contains(phase_.causes(), name)) continue;
      if (const v1::RoleSpan* now = run_.span_at(name, opens_until_s_)) {
        if (now->state() == "paused" && now->from_s() >= phase_.from_s())
          sentences.push_back(subject_of_part(design_, name) + " is paused.");
      } else if (!capability_.empty() &&
                 std::prev(last)->to_s() >= (2 * phase_.from_s()) - opens_until_s_) {
        sentences.push_back(subject_of_part(design_, name) + " is back.");
      }
    }
    return sentences;
  }

  std::string ended_fault() const {
    for (const v1::Interval* fault : run_.faults) {
      if (!is_at_start(fault->to_s())) continue;
      for (const auto& [name, part] : run_.parts) {
        if (part->scope() == "place" && part->spans().rbegin()->to_s() == fault->to_s())
          return part->title() + " is back.";
      }
      if (run_.faults.size() == 1) return "The fault ends.";
      const std::string& first = run_.faults.front()->subject();
      return is_later_phase(fault->subject(), first)
                 ? fmt::format("A phase of {} ends.", first)
                 : fmt::format("The {} ends.", fault_noun(run_.record, fault->subject()));
    }
    return "";
  }

  // " (first 35 min)" for a cause that is back long before the phase ends.
  std::string early_end(const std::string& name) const {
    double end_s = phase_.from_s();
    for (const v1::RoleSpan& span : run_.spans_of(name)) {
      if (span.role() == v1::ROLE_CAUSE && seconds_in(phase_, span) > 0) end_s = span.to_s();
    }
    const double lasts_s = end_s - phase_.from_s();
    return lasts_s > 0 && 2 * lasts_s < length_s() ? " (first " + length_of(lasts_s) + ")" : "";
  }

  // "locks and Kafka", or for a single one also what ends its wait.
  std::string causes() const {
    constexpr int kMostNamed = 3;
    std::vector<std::string> names;
    for (const std::string& name : phase_.causes())
      names.push_back(title_of_part(design_, name) +
                      (phase_.causes_size() > 1 ? early_end(name) : ""));
    if (std::ssize(names) > kMostNamed) {
      names.resize(kMostNamed);
      names.back() = fmt::format("{} more", phase_.causes_size() - kMostNamed + 1);
    }
    if (names.size() != 1) return names.empty() ? "" : listed(names);
    const std::vector<Spell> waits = waits_for(phase_.causes(0));
    const v1::RoleSpan* span = awaited_span(phase_.causes(0), waits);
    if (span == nullptr) return names.front();
    // The end of the cause says nothing about a wait that ends well before it.
    const bool outlasts_wait =
        span->to_s() - waits.back().to_s > lag_of(span->from_s(), span->to_s());
    if (const std::string step =
            outlasts_wait ? step_that_frees(run_.record, capability_, waits.back().to_s) : "";
        !step.empty())
      return names.front() + " until " + step;
    const bool is_told = std::ranges::equal(phase_.causes(), before_.causes()) &&
                         span->from_s() < before_.to_s() - (length_s() / 10);
    if (is_told) return names.front();
    const bool is_vague = span->state() == "down" || span->state() == "degraded";
    if (outlasts_wait || span->until().empty() || span->to_s() >= run_.record.horizon_s())
      return is_vague ? names.front() : names.front() + ", which " + predicate_of(span->state());
    return fmt::format("{}, which {} {}", names.front(),
                       predicate_of(span->state() == "degraded" ? "failing" : span->state()),
                       span->until());
  }

  std::string outage() const {
    const std::string waited_for = causes();
    const std::string reason = waited_for.empty() ? "" : ", and waits for " + waited_for;
    const std::vector<Spell> outages = outages_of(capability_);
    const bool goes_on = outages.front().from_s < phase_.from_s();
    if (phase_.down_s() < kThroughout * length_s()) {
      const std::string time = length_of(phase_.down_s());
      if (outages.size() == 1)
        return (goes_on ? " is down for another " : " is down for ") + time + reason;
      return fmt::format(" is down {} times, for {} in all{}", outages.size(), time, reason);
    }
    if (!goes_on) return " stops" + delay_of(outages.front().from_s) + reason;
    if (waited_for.empty()) return " is still down";
    const bool is_same = std::ranges::all_of(phase_.causes(), [this](const std::string& name) {
      return std::ranges::contains(before_.causes(), name);
    });
    return (is_same ? " still waits for " : " waits for ") + waited_for;
  }

  // For harm that ends within the phase, unless that is only a pause.
  std::string early_recovery() const {
    const double end_s = harm_in(phase_).back().to_s;
    const double rest_s = phase_.to_s() - end_s;
    const bool returns = after_.down_s() + after_.impaired_s() > 0;
    if (!is_noticed(rest_s, phase_) || (returns && rest_s < length_s() / 2)) return "";
    std::vector<std::string> still_out;
    for (const std::string& name : phase_.causes()) {
      const v1::RoleSpan* span = run_.span_at(name, end_s);
      if (span != nullptr && span->state() != "degraded" && span->to_s() > end_s + kSpreadsIn)
        still_out.push_back(title_of_part(design_, name));
    }
    return fmt::format("It works again after {}{}.", length_of(end_s - phase_.from_s()),
                       still_out.empty() ? "" : ", without " + listed(still_out));
  }

  std::string impairment() const {
    const v1::RoleSpan* span = longest_span(capability_, v1::ROLE_IMPAIRED);
    std::string text = span != nullptr && span->state() == "slow" ? " is slow" : " fails in part";
    if (phase_.impaired_s() < kThroughout * length_s())
      text += " for " + length_of(phase_.impaired_s());
    if (phase_.down_s() > 0) text += " and is down for " + length_of(phase_.down_s());
    const std::string reason = causes();
    return reason.empty() ? text : fmt::format("{}, because of {}", text, reason);
  }

  // Once no fault is left to explain the harm.
  std::string loop() const {
    const double middle_s = phase_.from_s() + (length_s() / 2);
    const auto is_open = [&](const auto& one) {
      return one.from_s() <= middle_s && middle_s < one.to_s();
    };
    if (std::ranges::any_of(run_.faults, [&](const v1::Interval* one) { return is_open(*one); }))
      return "";
    for (const v1::Outage& outage : run_.record.outages()) {
      if (outage.capability() == capability_ && is_open(outage) && !outage.loops().empty())
        return fmt::format("A loop keeps it going: {}.",
                           with_titles(design_, outage.loops(0).text()));
    }
    return "";
  }

  std::string theft() const {
    std::vector<std::string> sums;
    for (const std::string& name : phase_.causes()) {
      double amount = 0;
      for (const Theft& one : run_.thefts) {
        if (one.component == name && one.at_s >= phase_.from_s() && one.at_s < phase_.to_s())
          amount += one.amount;
      }
      if (amount > 0)
        sums.push_back(fmt::format("{} from {}",
                                   reading(amount, v1::UNIT_MONEY, run_.record.currency()),
                                   title_of_part(design_, name)));
    }
    if (!sums.empty()) return fmt::format("Attackers take {}.", listed(sums));
    const bool is_tried =
        std::ranges::any_of(run_.record.injections(), [this](const v1::Injection& one) {
          return one.state() == v1::STATE_ROBBED && !one.is_reverted() &&
                 one.at_s() >= phase_.from_s() && one.at_s() < phase_.to_s();
        });
    if (!is_tried) return "";
    return run_.thefts.empty() || run_.thefts.back().at_s < phase_.from_s()
               ? "They get nothing."
               : "They get nothing yet.";
  }

  // The first ones that stop in this phase, for a tenth of it at least.
  std::string other_outages() const {
    std::multimap<double, std::string> stops;
    for (const auto& [name, part] : run_.parts) {
      const std::vector<Spell> outages = outages_of(name);
      const auto first = std::ranges::find_if(outages, [this](const Spell& one) {
        return one.from_s >= phase_.from_s() &&
               std::min(one.to_s, phase_.to_s()) - one.from_s >= length_s() / 10;
      });
      if (first != outages.end()) stops.emplace(first->from_s, name);
    }
    if (stops.empty()) return "";
    const double first_s = stops.begin()->first;
    const std::string delay = delay_of(first_s);
    std::vector<std::string> names;
    for (const auto& [at_s, name] : stops) {
      if (is_noticed(at_s - (delay.empty() ? phase_.from_s() : first_s), phase_)) break;
      names.push_back(names.empty() ? subject_of_part(design_, name)
                                    : title_of_part(design_, name));
    }
    if (names.size() > 2)
      return fmt::format("{} and {} more stop{}.", names.front(), names.size() - 1, delay);
    return listed(names) + agreeing(" [stops|stop]", names.size()) + delay + ".";
  }

  const RunParts& run_;
  const v1::Scenario& design_;
  const std::string& capability_;
  const v1::Phase& phase_;
  const v1::Phase& before_;  // empty before the first
  const v1::Phase& after_;   // empty after the last
  double opens_until_s_;
};

}  // namespace

void add_phase_words(const RunParts& run, v1::Storyline& storyline) {
  for (int index = 0; index < storyline.phases_size(); ++index) {
    const PhaseTeller teller(run, storyline, index);
    v1::Phase& phase = *storyline.mutable_phases(index);
    phase.set_event(teller.event());
    phase.set_effect(teller.effect());
  }
  if (storyline.phases().empty()) return;
  const v1::Phase& last = *storyline.phases().rbegin();
  if (last.down_s() + last.impaired_s() <= 0) return;
  const v1::RoleSpan& latest = *run.spans_of(storyline.capability()).rbegin();
  if (latest.to_s() < last.to_s()) return;
  const bool lasts = last.is_lasting();
  const char* ending = !lasts                           ? " is back."
                       : latest.role() == v1::ROLE_DOWN ? " is still down when the run ends."
                                                        : " has not recovered when the run ends.";
  storyline.set_ending(subject_of_part(run.record.design(), storyline.capability()) + ending);
}

}  // namespace chokepoint::findings
