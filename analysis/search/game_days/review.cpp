// A game day of a calibrated variant, or of one whose primary has moved, counts for the original
// design. A fault of the scenario may keep its own duration, even if that is under a minute.
#include "analysis/search/game_days/review.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "analysis/design/failures/events.h"
#include "analysis/judge/harm.h"
#include "analysis/search/game_days/failed.h"
#include "analysis/search/game_days/next.h"

namespace chokepoint::sim {
namespace {

// The fault lasted long enough, and users were back before it ended.
bool outlasted_recovery(const v1::RunRecord& record) {
  const double to_s = injected_span(record).to_s;
  return injected_s(record) >= kNearlyAllOfAFault * kTellingFaultSeconds &&
         std::ranges::none_of(record.intervals(), [&](const v1::Interval& one) {
           return one.scope() == "capability" && one.state() == "down" && one.from_s() < to_s &&
                  one.to_s() >= to_s;
         });
}

bool surprised_simulation(const v1::GameDayOrigin& day) {
  return day.prediction().result() == v1::GameDayVerdict::RESULT_MISSED ||
         day.prediction_as_written().result() == v1::GameDayVerdict::RESULT_MISSED;
}

bool is_contradicted(v1::Answer answer, v1::Answer observed) {
  return answer != v1::ANSWER_UNKNOWN && answer != observed;
}

// One game day, as evidence for one row.
struct RowEvidence {
  v1::EventVerdict* row;
  const v1::RunRecord* record;
};

class GameDayEvidence {
 public:
  GameDayEvidence(const ReviewedDesign& design, const v1::Scenario& today, v1::SearchReport& report)
      : design_(design), today_(today), report_(report) {}

  // Records must come in order of time, and outlive this object.
  void add(const v1::RunRecord& record) {
    // Trials and size searches test no objectives. A starved day does, without a prediction.
    const v1::GameDayOrigin& day = record.game_day();
    if (day.has_trial() ||
        (day.prediction().result() == v1::GameDayVerdict::RESULT_NOT_APPLICABLE &&
         !std::ranges::contains(day.extents(), v1::STATE_STARVED, &v1::FaultExtent::state))) {
      return;
    }
    const ChosenFaults chosen = chosen_faults(design_, today_, record);
    std::string objection = chosen.objection;
    if (!objection.empty() && record.judgement().answer() == v1::ANSWER_FAILS) {
      objection += "; staging FAILED there";
    }
    if (objection.empty()) objection = add_faults(record, chosen.faults);
    if (!objection.empty()) ignored_[objection].push_back(record.game_day().id());
  }

  void finish() {
    v1::GameDayReview& review = *report_.mutable_game_days();
    for (v1::EventVerdict& row : *report_.mutable_events()) set_check(row);
    for (const auto& [objection, ids] : ignored_) {
      review.add_ignored(
          fmt::format("Not counted: {}, because {}.", short_list(ids, 2), objection));
    }
    add_summary(review);
    choose_next_game_day(design_, today_, played_, report_);
    add_findings(review);
  }

 private:
  // Returns why the record does not count; empty if it does.
  std::string add_faults(const v1::RunRecord& record, const std::vector<v1::Fault>& faults) {
    if (record.game_day().prediction().result() == v1::GameDayVerdict::RESULT_NOT_EXERCISED)
      return "the fault was not exercised";
    const v1::Judgement& judgement = record.judgement();
    const bool fails = judgement.answer() == v1::ANSWER_FAILS;
    if (fails && !harms_searched(judgement.harm())) return "it harmed no capability of this search";
    const std::vector<Failures> sets = failure_sets_like(faults);
    if (fails) failed_.add_failed(record, faults, sets.empty() ? Failures() : sets.front());
    if (judgement.answer() == v1::ANSWER_HOLDS) failed_.add_held(record, faults);
    if (sets.empty() && !fails) return "the review does not try this fault";
    if (judgement.answer() != v1::ANSWER_HOLDS && judgement.answer() != v1::ANSWER_FAILS) {
      for (const Failures& failures : sets) played_.insert(failures_key(failures));
      return "the result is unknown" + (judgement.reason().empty() ? "" : ": " + plain(judgement));
    }
    std::string objection = fails ? "" : "no answer depends on this fault";
    for (const Failures& failures : sets) {
      if (judgement.answer() == v1::ANSWER_HOLDS && !outlasted_recovery(record) &&
          !is_as_written(failures, faults.front())) {
        if (!objection.empty()) objection = "the fault ended too soon to show a recovery";
        continue;
      }
      played_.insert(failures_key(failures));
      evidence_.erase(failures_key(failures));
      for (v1::EventVerdict& row : *report_.mutable_events()) {
        if (!bears_on(row, failures, record)) continue;
        evidence_[failures_key(failures)].push_back({&row, &record});
        objection.clear();
      }
    }
    return objection;
  }

  // Empty if the search does not try one of the faults.
  std::vector<Failures> failure_sets_like(const std::vector<v1::Fault>& faults) const {
    std::vector<Failures> sets;
    Failures together;
    for (const v1::Fault& fault : faults) {
      const Failures alike = failures_like(fault, today_, report_);
      if (alike.empty()) return {};
      together.push_back(alike.front());
      for (const v1::Candidate& one : alike) sets.push_back({one});
    }
    return faults.size() > 1 ? std::vector<Failures>{together} : sets;
  }

  static std::string plain(const v1::Judgement& judgement) {
    return judgement.reason().substr(0, judgement.reason().find_last_not_of('.') + 1);
  }

  // A fault of the scenario, with its own duration.
  bool is_as_written(const Failures& failures, const v1::Fault& played) const {
    if (failures.size() != 1 || failures.front().kind() != kinds::kFault) return false;
    return today_.faults().at(failures.front().name()).for_().SerializeAsString() ==
           played.for_().SerializeAsString();
  }

  // False if only capabilities were harmed that the search has left out.
  bool harms_searched(const v1::Harm& harm) const {
    return harm.capabilities().empty() ||
           std::ranges::any_of(harm.capabilities(), [&](const v1::CapabilityHarm& one) {
             return std::ranges::contains(report_.capabilities(), one.capability(),
                                          &v1::CapabilityCuts::capability);
           });
  }

  bool bears_on(const v1::EventVerdict& row, const Failures& failures,
                const v1::RunRecord& record) const {
    const v1::Finding* finding = simulated_finding(failures, report_);
    const bool gives_answer = finding != nullptr && finding->id() == row.finding();
    if (row.is_inherent() || row.event() != event_of(today_, failures) ||
        (failures.size() > 1 && !gives_answer)) {
      return false;
    }
    // A row leaves out the failures that no design contains.
    if (record.judgement().answer() == v1::ANSWER_FAILS) {
      // Harm that the simulation lacks does not confirm its failures of other faults.
      if (finding == nullptr)
        return row.answer() != v1::ANSWER_FAILS || !surprised_simulation(record.game_day());
      return !finding->is_inherent();
    }
    if (row.answer() != v1::ANSWER_FAILS) return true;
    // If the game day went as simulated, it was too short for the harm, or missed it by chance.
    return gives_answer && !finding->harm().has_risk() && surprised_simulation(record.game_day());
  }

  // A contradiction comes first, then a failure, then the latest game day.
  void set_check(v1::EventVerdict& row) const {
    std::vector<const v1::RunRecord*> records;
    for (const auto& [key, list] : evidence_) {
      for (const RowEvidence& one : list) {
        if (one.row == &row) records.push_back(one.record);
      }
    }
    if (records.empty()) return;
    const v1::RunRecord& record = **std::ranges::max_element(records, {}, [&](const auto* one) {
      const v1::Answer observed = one->judgement().answer();
      return std::tuple(is_contradicted(row.answer(), observed), observed == v1::ANSWER_FAILS,
                        one->game_day().started_at());
    });
    const v1::Answer observed = record.judgement().answer();
    const bool holds = observed == v1::ANSWER_HOLDS;
    const char* verb = row.answer() == v1::ANSWER_UNKNOWN ? (holds ? "held in" : "failed in")
                       : row.answer() == observed         ? "confirmed by"
                                                          : "contradicted by";
    const std::set<std::string> faults = injected_faults(record);
    std::string text =
        fmt::format("{} game day {} ({})", verb, record.game_day().id(), fmt::join(faults, ", "));
    if (!holds && row.answer() != observed) {
      text += ": " + plain(record.judgement());
    } else if (holds && row.answer() != v1::ANSWER_FAILS && records.size() < row.failures()) {
      text += fmt::format("; {} of {} failures played", records.size(), row.failures());
    }
    if (row.answer() == observed &&
        record.game_day().prediction().result() == v1::GameDayVerdict::RESULT_MISSED)
      text += "; the harm was not as predicted";
    v1::GameDayCheck& check = *row.mutable_game_day();
    check.set_id(record.game_day().id());
    check.set_observed(observed);
    check.set_text(std::move(text));
  }

  void add_summary(v1::GameDayReview& review) const {
    int all = 0;
    int confirmed = 0;
    int contradicted = 0;
    for (const v1::EventVerdict& row : report_.events()) {
      all += row.is_inherent() ? 0 : 1;
      if (!row.has_game_day()) continue;
      confirmed += row.answer() == row.game_day().observed() ? 1 : 0;
      contradicted += is_contradicted(row.answer(), row.game_day().observed()) ? 1 : 0;
    }
    review.set_summary(fmt::format(
        "Game days confirm {} of {} {}{}.", confirmed, all, all == 1 ? "answer" : "answers",
        contradicted > 0 ? fmt::format(", and contradict {}", contradicted) : ""));
  }

  void add_findings(v1::GameDayReview& review) {
    const int count = failed_.add_findings(today_, report_);
    if (count == 0) return;
    const std::string failed = fmt::format("{} game day{} failed", count, count == 1 ? "" : "s");
    review.set_summary(fmt::format("{}. {}", failed, review.summary()));
  }

  FailedGameDays failed_;
  const ReviewedDesign& design_;
  const v1::Scenario& today_;
  v1::SearchReport& report_;
  std::map<std::string, std::vector<RowEvidence>> evidence_;  // by failures_key
  std::set<std::string> played_;                              // the same keys
  std::map<std::string, std::vector<std::string>> ignored_;   // IDs, by the reason
};

}  // namespace

void add_game_days(const ReviewedDesign& design, std::vector<v1::RunRecord> records,
                   v1::SearchReport& report) {
  std::ranges::stable_sort(records, {},
                           [](const v1::RunRecord& one) { return one.game_day().started_at(); });
  const LoadResult today = design.load(design.selection);
  GameDayEvidence evidence(design, today.scenario, report);
  for (const v1::RunRecord& record : records) evidence.add(record);
  evidence.finish();
}

}  // namespace chokepoint::sim
