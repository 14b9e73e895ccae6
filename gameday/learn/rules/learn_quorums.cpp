// learn_quorums of learn.h. Copies with a failover also become a quorum, and not a standby: a fault
// in the component then still hits all of them, and any of them may lead afterwards.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/sorted.h"
#include "gameday/learn/new_design.h"
#include "gameday/learn/rules/learn.h"
#include "gameday/learn/rules/losses.h"
#include "scenarios/model/readable.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::controller {
namespace {

using Trials = std::vector<const PlayedTrial*>;
using Values = std::vector<std::pair<std::string, std::string>>;

// In Raft, each election waits between one and two timeouts.
constexpr double kElectionSpread = 2;
// In seconds, as the rule of Quorum.election says.
constexpr double kShortestElection = 0.15;
constexpr double kLongestElection = 12;

// Late answers come from a leader, and a caller can wait for the silent one although another leads.
// Without failures, the waits are all that shows the election.
double surely_leaderless_s(const PlayedTrial& trial) {
  if (trial.seen.failed() == 0) return trial.seen.harm_lasts_s();
  double seconds = 0;
  for (const auto& [capability, seen] : trial.seen.capabilities)
    seconds = std::max(seconds, seen.failures_last_s - seen.cut_short_s);
  return seconds;
}

class QuorumLearner {
 public:
  QuorumLearner(const Lessons& lessons, std::string name, MeasuredModel& model)
      : lessons_(lessons),
        name_(std::move(name)),
        path_("components." + name_ + ".quorum"),
        model_(model),
        losses_(lessons, name_) {}

  void learn() {
    const v1::Component spec = model_.spec(name_);
    if (losses_.copies < 2 || !may_have_quorum(spec) || !spec.members().empty()) return;
    const bool is_stated = spec.has_quorum() && !is_measured(model_.scenario(), path_ + ".need");
    const bool is_shown = losses_.has_lost_quorum() || !losses_.failovers().empty();
    if (!is_shown) note_doubts(is_stated);
    if (is_stated && losses_.works_without_majority()) {
      model_.note(fmt::format("{} Its quorum stays, because other requests may need it.",
                              majority_text("users were served")));
    }
    if (spec.has_quorum() && (is_stated || !is_shown)) {
      if (const auto [span, evidence] = election(); !evidence.game_days.empty())
        model_.set(path_ + ".election", model_.span_text(path_ + ".election", span), evidence);
    } else if (is_shown && spec.replicas().least() == losses_.copies) {
      write_quorum();
    } else if (is_shown) {
      model_.note(fmt::format(
          "{} The scenario has another number of replicas than staging, so state its 'quorum'.",
          need_evidence().text));
    }
  }

 private:
  std::string majority_text(const std::string& result) const {
    return fmt::format("With {} of {} copies of {} down, {}.",
                       losses_.majority->trial().lost_copies_size(), losses_.copies, name_, result);
  }

  std::pair<std::string, std::string> assumption(const char* key, const std::string& text,
                                                 const std::string& question) const {
    return {fmt::format("assumptions.{}-{}", name_, key),
            fmt::format("{{text: {}, about: [{}], topic: replicas, question: {}}}",
                        yaml_scalar(text), yaml_scalar(name_), yaml_scalar(question))};
  }

  void note_doubts(bool is_stated) {
    if (is_stated) return;
    if (losses_.majority != nullptr && losses_.majority->seen.down_s() > 0) {
      model_.note(fmt::format(
          "{} It may have lost a quorum, or callers may have stayed with the lost copies. If it "
          "has a 'quorum', state it.",
          majority_text("requests failed to the end")));
    }
    const std::optional<std::size_t> busy = lessons_.staging.primary_of(name_);
    if (!busy || lessons_.staging.is_front(name_) || model_.spec(name_).has_quorum()) return;
    const std::string agent = lessons_.staging.copies_of(name_)[*busy].member.agent();
    model_.set({assumption("is-spread", fmt::format("each copy of {} can serve requests", name_),
                           fmt::format("Does one copy of {} lead? Then describe it with 'standby', "
                                       "'writes' or 'quorum'.",
                                       name_))},
               {.text = fmt::format("The probes reach {} only on {}, but no trial showed a "
                                    "failover. The loss of that copy may harm more requests than "
                                    "the scenario predicts.",
                                    name_, agent)});
  }

  Evidence need_evidence() const {
    if (losses_.has_lost_quorum()) {
      const auto& [capability, seen] =
          *std::ranges::max_element(losses_.majority->seen.capabilities, {},
                                    [](const auto& one) { return one.second.down_s; });
      return evidence_of({losses_.majority},
                         majority_text(fmt::format("{} failed for the last {} of the trial",
                                                   capability, readable_duration(seen.down_s))) +
                             " So it needs a majority.");
    }
    Evidence evidence = evidence_of(
        losses_.failovers(),
        fmt::format("The probes reached one copy of {}, and another took over when it was lost.",
                    name_));
    if (losses_.works_without_majority()) {
      evidence.game_days.push_back(losses_.majority->day.id());
      evidence.text += " " + majority_text("users were served");
    } else if (losses_.copies > 2) {
      evidence.text += " No trial showed that it works without a majority.";
    }
    return evidence;
  }

  // The default of `need` is a majority. A measured `need` also tells game days that the busy copy
  // leads, so it is left out where that is not known.
  void write_quorum() {
    const bool is_one_enough = losses_.copies < 3 || losses_.works_without_majority();
    Values values;
    if (is_one_enough || losses_.does_busy_copy_lead() ||
        is_measured(model_.scenario(), path_ + ".need")) {
      values.emplace_back(path_ + ".need",
                          std::to_string(is_one_enough ? 1 : losses_.copies / 2 + 1));
    }
    const auto [span, timed] = election();
    values.emplace_back(path_ + ".election", model_.span_text(path_ + ".election", span));
    // A quorum loses no write, but these copies may.
    const auto has_rpo = [](const auto& entry) { return entry.second.slo().has_rpo(); };
    if (std::ranges::any_of(model_.scenario().capabilities(), has_rpo)) {
      values.push_back(assumption(
          "keeps-writes", fmt::format("a failover of {} loses no write", name_),
          fmt::format("Do the copies of {} lag? Then describe it with 'standby'.", name_)));
    }
    Evidence evidence = need_evidence();
    evidence.text += " " + timed.text;
    for (const std::string& id : timed.game_days) {
      if (!std::ranges::contains(evidence.game_days, id)) evidence.game_days.push_back(id);
    }
    model_.set(values, evidence);
  }

  // Shorter series of harmed tests also come from callers that ask the lost copy now and then.
  bool has_stall(const PlayedTrial& trial) const {
    return std::ranges::any_of(trial.seen.capabilities, [&](const auto& entry) {
      const double every = lessons_.staging.deployment().probes().at(entry.first).every();
      return entry.second.stall_s >= kFewestTests * every;
    });
  }

  // The evidence lists no game days if no trial measured the election time.
  std::pair<Span, Evidence> election() const {
    const bool is_led = losses_.does_busy_copy_lead();
    Trials trials = is_led ? losses_.failovers() : losses_.singles;
    std::erase_if(trials, [&](const PlayedTrial* one) {
      return is_led ? !one->seen.has_harm() : !has_stall(*one);
    });
    if (trials.empty()) return unnoticed_election();
    std::vector<double> times;
    for (const PlayedTrial* one : trials)
      times.push_back(is_led ? one->seen.harm_lasts_s() : one->seen.stall_s());
    const auto [shortest, longest] = std::ranges::minmax(times);
    const double spread = is_led ? kCheckPhase : kElectionSpread;
    Span span{std::max(kShortestElection, shortest / spread), longest * spread};
    std::string text = fmt::format("A lost {} of {} {} for {}.", is_led ? "leader" : "copy", name_,
                                   is_led ? "harmed users" : "held up all requests",
                                   durations_text(shortest, longest));
    double sure = shortest;
    for (const PlayedTrial* one : trials)
      sure = std::min(sure, is_led ? surely_leaderless_s(*one) : sure);
    if (sure < shortest) {
      span.least = std::max(kShortestElection, sure / spread);
      text += " The election may be only a part of that.";
    }
    if (!is_led && !losses_.has_met_any_leader()) {
      span.most = std::max(longest * spread, kLongestElection);
      text += " That copy may not have been the leader.";
    }
    return {span, evidence_of(trials, text)};
  }

  std::pair<Span, Evidence> unnoticed_election() const {
    if (!losses_.has_met_any_leader()) {
      return {{kShortestElection, kLongestElection},
              {.text = "No trial timed an election, so it gets the range of known systems."}};
    }
    double hidden = 0;  // the longest that the probes could have missed
    for (const PlayedTrial* one : losses_.singles) {
      for (const auto& [capability, slow_s] : one->trial().slow_s())
        hidden = std::max(hidden, one->seen.stall_s() + slow_s);
    }
    return {{kShortestElection, kElectionSpread * hidden},
            evidence_of(losses_.singles,
                        fmt::format("No lost copy of {} held up all requests for more than {}.",
                                    name_, readable_duration(hidden)))};
  }

  const Lessons& lessons_;
  const std::string name_;
  const std::string path_;
  MeasuredModel& model_;
  const Losses losses_;
};

}  // namespace

void learn_quorums(const Lessons& lessons, MeasuredModel& model) {
  for (const std::string& name : sorted_names(model.scenario().components()))
    QuorumLearner(lessons, name, model).learn();
}

}  // namespace chokepoint::controller
