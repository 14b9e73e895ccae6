// Laws of the judge, on drawn designs that may use any field. Names and commands change the random
// draws of a run, so a difference counts only if no other seed removes it.
#include <gmock/gmock.h>

#include <array>
#include <functional>
#include <map>
#include <set>

#include "analysis/compare/outages/replay.h"
#include "analysis/design/failures/failure_sets.h"
#include "analysis/design/remedies/move.h"
#include "analysis/gate/baseline.h"
#include "analysis/judge/harm.h"
#include "analysis/play/experiment/draws.h"
#include "analysis/play/experiment/experiment.h"
#include "analysis/play/own_faults.h"
#include "analysis/play/play.h"
#include "analysis/search/fix/fix.h"
#include "analysis/search/review/known_weaknesses.h"
#include "analysis/search/trial_harms.h"
#include "analysis/year/fault_verdicts.h"
#include "analysis/year/year.h"
#include "base/sorted.h"
#include "scenarios/model/replicas.h"
#include "sim/users/demand.h"
#include "tests/analysis/judge/drawn_design.h"
#include "tests/further.h"

namespace chokepoint::sim {
namespace {

constexpr std::uint64_t kSeedsForChance = 4;

SearchOptions singles(std::uint64_t seed = 1) { return {.max_failures = 1, .seed = seed}; }

// Whether some seed gives `one` a result that some seed gives `other`.
template <class One, class Other>
bool agree_for_some_seed(const One& one, const Other& other) {
  std::set<decltype(one(1))> ours;
  std::set<decltype(one(1))> theirs;
  for (std::uint64_t seed = 1; seed <= kSeedsForChance; ++seed) {
    ours.insert(one(seed));
    theirs.insert(other(seed));
    if (std::ranges::find_first_of(ours, theirs) != ours.end()) return true;
  }
  return false;
}

// As `run --fault`, `compare` and the studio play and judge it.
v1::Judgement judged_by_run(const v1::Scenario& design, v1::Fault fault, const std::string& name,
                            std::uint64_t seed) {
  fault.set_at(std::max(kWarmUp, Demand(design).peak()));
  const Result<Played> played = play({with_faults(design, {{name, fault}}), {.seed = seed}},
                                     own_faults(), Effort().for_one_seed());
  EXPECT_TRUE(played) << played.error().message;
  return played ? played->worst().record.judgement() : v1::Judgement();
}

v1::Harm harm_by_search(const v1::Scenario& design, const std::string& fault, std::uint64_t seed) {
  const auto harms = try_failures(design, {{candidate(kinds::kFault, fault)}}, singles(seed));
  EXPECT_TRUE(harms) << harms.error().message;
  return harms ? harms->front() : v1::Harm();
}

bool fails_in_year(const v1::Scenario& design, const std::string& name, std::uint64_t seed) {
  v1::Scenario alone = with_faults(design, {});
  alone.mutable_faults()->at(name).set_every(kYear);
  alone.mutable_faults()->at(name).set_chance(1);
  const YearOptions options{.first_seed = seed, .seeds = 1};
  Result<v1::YearOfDesign> year = year_of(alone, options);
  EXPECT_TRUE(year) << year.error().message;
  EXPECT_TRUE(year && add_fault_verdicts(alone, options, *year));
  return year && year->judgements(0).answer() == v1::ANSWER_FAILS;
}

// An outage that takes places-0 for as long as the fault `event` does.
bool fails_in_replay(const v1::Scenario& design, std::uint64_t seed) {
  v1::RealOutage outage;
  outage.set_start("2026-01-01T00:00:00Z");
  outage.set_provider("aws");
  outage.set_region("us-east-1");
  v1::OutagePhase& phase = *outage.add_phases();
  phase.set_name("zone-lost");
  phase.set_zone_id("unknown");
  phase.set_share(1);
  phase.set_for_(design.faults().at("event").for_().to());
  const auto report = replay_outages(design, {.seed = seed, .outages = {outage}});
  EXPECT_TRUE(report) << report.error().message;
  return report && std::ranges::any_of(report->replays(0).cases(), [](const v1::OutageCase& one) {
           return one.where() == "places-0" && one.verdict() == v1::OUTAGE_VERDICT_HARMED;
         });
}

bool fails_gate(const v1::Scenario& before, const v1::Scenario& after, const SearchOptions& options,
                std::string* findings = nullptr) {
  const Result<v1::SearchReport> old = search(before, options);
  Result<v1::SearchReport> report = search(after, options);
  EXPECT_TRUE(old && report) << (old ? report.error() : old.error()).message;
  if (!old || !report) return false;
  EXPECT_TRUE(compare_with_baseline(after, {"before", *old, before}, options, *report));
  for (const v1::Finding& one : report->findings()) {
    if (findings != nullptr && is_regression(one)) {
      *findings += fmt::format("{}: {} Before: {}\n", one.title(), one.harm().text(),
                               one.baseline().harm().text());
    }
  }
  return report->baseline().regressions() > 0;
}

// The change adds the fault `event`, and the search tries nothing else.
bool event_fails_gate(const v1::Scenario& before, const v1::Scenario& after, std::uint64_t seed) {
  SearchOptions options = singles(seed);
  options.max_runs = 1;
  const Result<v1::SearchReport> listed = search(before, options);
  if (!listed) return false;
  for (const v1::Candidate& one : listed->candidates()) options.without.push_back(one.name());
  options.max_runs = 0;
  return fails_gate(before, after, options);
}

TEST(Laws, AllCommandsGiveTheSameVerdictForTheSameEvent) {
  constexpr std::uint64_t kMostFurtherDesigns = 20;
  std::map<bool, int> answers;
  const std::vector<std::uint64_t> usual = drawn_seeds(2);
  // Further designs serve only to find the answer that has not occurred.
  for (std::uint64_t number = usual.front();
       number <= usual.back() + (answers.size() < 2 ? kMostFurtherDesigns : 0); ++number) {
    const DrawnDesign drawn(number);
    if (!drawn.works_with_seeds(kSeedsForChance)) continue;
    // The empty place keeps the search from taking the fault for the loss of a zone.
    const std::string event =
        fmt::format("faults.event={{every: 1y, for: {}, down: [places-0, nowhere]}}",
                    std::array{"20s", "10min", "1h"}[number % 3]);
    const std::string nowhere = "places.nowhere={level: zone}";
    const v1::Scenario design = drawn.load_with({nowhere, event}).scenario;
    SCOPED_TRACE(fmt::format("design {}{}{}", number, drawn.in_words(), event));
    for (const std::string& name : sorted_names(design.faults())) {
      const v1::Fault& fault = design.faults().at(name);
      if (fault.has_when()) continue;
      std::map<std::uint64_t, v1::Judgement> runs;
      const auto by_run = [&](std::uint64_t seed) {
        if (!runs.contains(seed)) runs[seed] = judged_by_run(design, fault, name, seed);
        return runs[seed].answer() == v1::ANSWER_FAILS;
      };
      if (number > usual.back() && answers.contains(by_run(1))) continue;
      ++answers[by_run(1)];
      SCOPED_TRACE(fmt::format("{} in run: {}", name, runs[1].ShortDebugString()));
      const auto by_search = [&](auto seed) {
        return is_harmful(harm_by_search(design, name, seed));
      };
      // A trial gives the harm with the assumed values. A guess can then make the verdict unknown.
      const auto harms_in_run = [&](auto seed) {
        return by_run(seed) || is_harmful(runs[seed].harm());
      };
      EXPECT_TRUE(agree_for_some_seed(harms_in_run, by_search))
          << "search: " << harm_by_search(design, name, 1).ShortDebugString();
      // A year shows its worst run, which may be a rare one.
      if (by_run(1) || (draw_of_impact(design, name).empty() && !is_drawn(fault.for_()) &&
                        draw_of_reaction(design).empty())) {
        EXPECT_TRUE(agree_for_some_seed(by_run, [&](auto seed) {
          return fails_in_year(design, name, seed);
        })) << "year";
      }
      if (name != "event") continue;
      const v1::Scenario before = drawn.load_with({nowhere}).scenario;
      EXPECT_TRUE(agree_for_some_seed(by_run, [&](auto seed) {
        return event_fails_gate(before, design, seed);
      })) << "gate";
      // An outage comes at its own time of day.
      if (!Demand(design).is_constant()) continue;
      EXPECT_TRUE(agree_for_some_seed(by_run, [&](auto seed) {
        return fails_in_replay(design, seed);
      })) << "outage";
    }
  }
  EXPECT_EQ(answers.size(), 2U) << "both answers must occur";
  RecordProperty("events", answers[true] + answers[false]);
}

// Reverses the alphabetical order of the names of one kind, and of the kinds. Twice gives the
// original.
std::string renamed(std::string text) {
  const std::array<std::pair<const char*, const char*>, 4> kinds = {
      {{"capabilities", "zeta"}, {"components", "omega"}, {"places", "kappa"}, {"users", "beta"}}};
  for (const auto& [old_kind, new_kind] : kinds) {
    for (int number = 0; number < 4; ++number) {
      const std::string one = fmt::format("{}-{}", old_kind, number);
      const std::string other = fmt::format("{}-{}x", new_kind, static_cast<char>('t' - number));
      for (std::size_t at = 0; at < text.size(); ++at) {
        const bool is_one = text.compare(at, one.size(), one) == 0;
        if (is_one) text.replace(at, one.size(), other);
        if (!is_one && text.compare(at, other.size(), other) == 0)
          text.replace(at, other.size(), one);
      }
    }
  }
  return text;
}

// The order of `needs` is that of the calls, and the order of `in` is that of the replicas.
void reverse_lists_without_order(v1::Scenario& design) {
  const auto reverse = [](auto* list) { std::reverse(list->begin(), list->end()); };
  for (auto& [name, users] : *design.mutable_users()) reverse(users.mutable_uses());
  for (auto& [name, spec] : *design.mutable_components()) {
    for (v1::Need& need : *spec.mutable_needs()) reverse(need.mutable_only_for());
  }
}

// The answer for each event, and the failures of each ranked finding.
std::set<std::string> answers_of(const v1::Scenario& design, std::uint64_t seed,
                                 const std::function<std::string(std::string)>& name) {
  const Result<v1::SearchReport> report = search(design, singles(seed));
  if (!report) return {name(report.error().message)};
  std::set<std::string> answers;
  for (const v1::EventVerdict& row : report->events())
    answers.insert(row.event() + ": " + v1::Answer_Name(row.answer()));
  for (const v1::Finding& finding : report->findings()) {
    if (finding.is_inherent()) continue;
    std::set<std::string> failures;
    for (const v1::FailureSet& set : failure_sets(finding)) {
      for (const std::string& failure : failure_key(failures_in(set)))
        failures.insert(name(failure));
    }
    answers.insert(fmt::format("finding: {}", fmt::join(failures, ", ")));
  }
  return answers;
}

TEST(Laws, RenamingAndReorderingChangeNoAnswerOfASearch) {
  for (const std::uint64_t number : drawn_seeds(usual_or_further(1, 3))) {
    const DrawnDesign drawn(number);
    if (!drawn.works_with_seeds(kSeedsForChance)) continue;
    const v1::Scenario design = drawn.load_with().scenario;
    Selection selection;
    for (const std::string& change : drawn.changes())
      selection.overrides.push_back(renamed(change));
    LoadResult other = load_scenario_text(renamed(drawn.text(true)), "drawn.yaml", selection);
    ASSERT_THAT(format_errors(other.errors), ::testing::IsEmpty()) << drawn.in_words();
    reverse_lists_without_order(other.scenario);

    // By side: what all seeds give, and what any seed gives.
    std::array<std::set<std::string>, 2> always;
    std::array<std::set<std::string>, 2> ever;
    std::vector<std::string> differences;
    for (std::uint64_t seed = 1; seed == 1 || (seed <= kSeedsForChance && !differences.empty());
         ++seed) {
      const std::array found = {answers_of(design, seed, std::identity()),
                                answers_of(other.scenario, seed, renamed)};
      differences.clear();
      for (const std::size_t side : {0U, 1U}) {
        if (seed == 1) always[side] = found[side];
        std::erase_if(always[side],
                      [&](const std::string& one) { return !found[side].contains(one); });
        ever[side].insert(found[side].begin(), found[side].end());
      }
      for (const std::size_t side : {0U, 1U}) {
        for (const std::string& one : always[side]) {
          if (!ever[1 - side].contains(one))
            differences.push_back((side == 0 ? "only before: " : "only after: ") + one);
        }
      }
    }

    EXPECT_TRUE(differences.empty())
        << fmt::format("design {}{}{}", number, drawn.in_words(), fmt::join(differences, "\n"));
  }
}

TEST(Laws, OneMoreStatelessReplicaNeverFailsTheGate) {
  int tried = 0;
  for (const std::uint64_t number : drawn_seeds(3)) {
    const DrawnDesign drawn(number);
    if (!drawn.works_with_seeds(kSeedsForChance)) continue;
    const v1::Scenario design = drawn.load_with().scenario;
    std::vector<std::string> names = sorted_names(design.components());
    std::erase_if(names, [&](const std::string& name) {
      const v1::Component& spec = design.components().at(name);
      return move_rules::holds_state(spec) || spec.hits() > 0 || spec.has_quorum() ||
             spec.has_queue() || spec.has_leases() || spec.singleton() || spec.external() ||
             !has_replicas(spec);
    });
    if (names.empty()) continue;
    const std::string& name = names[number % names.size()];
    v1::Scenario larger = design;
    v1::Count& replicas = *larger.mutable_components()->at(name).mutable_replicas();
    replicas.set_least(replicas.least() + 1);
    replicas.set_most(replicas.most() + 1);
    ++tried;

    std::string findings;
    EXPECT_FALSE(fails_gate(design, larger, singles(), &findings))
        << "design " << number << drawn.in_words() << "one more " << name << "\n"
        << findings;
  }
  EXPECT_GT(tried, 0);
  RecordProperty("designs", tried);
}

// The stated objectives that a run breaks: "rto of buy" for outages and errors, "p95 of buy",
// "rpo".
std::set<std::string> broken_in(const v1::Scenario& design, const v1::Candidate& failure,
                                std::uint64_t seed) {
  const auto faults = faults_of(design, {failure}, kFailureLasts);
  if (faults.empty()) return {};
  const v1::Harm harm =
      judged_by_run(design, faults.begin()->second, faults.begin()->first, seed).harm();
  std::set<std::string> broken;
  for (const v1::CapabilityHarm& one : harm.capabilities()) {
    if (one.has_rto_s()) broken.insert("rto of " + one.capability());
    // Slow answers may take the place of an outage.
    if (one.is_too_slow() || one.lost_s() > 0) broken.insert("service of " + one.capability());
  }
  std::erase_if(broken, [&](const std::string& one) {
    return !design.capabilities().at(one.substr(one.rfind(' ') + 1)).slo().has_rto();
  });
  if (harm.lost_writes_s() > 0) broken.insert("rpo");
  if (harm.split_brain_s() > 0) broken.insert("split brain");
  if (harm.lost_money() > 0) broken.insert("funds");
  return broken;
}

TEST(Laws, NoFixBreaksAnObjectiveThatHeld) {
  int fixes = 0;
  for (const std::uint64_t number : drawn_seeds(usual_or_further(1, 2))) {
    const DrawnDesign drawn(number);
    if (!drawn.works_with_seeds(kSeedsForChance)) continue;
    SCOPED_TRACE(fmt::format("design {}{}", number, drawn.in_words()));
    const auto loader = [&](const std::vector<std::string>& changes) -> Result<v1::Scenario> {
      LoadResult loaded = drawn.load_with(changes);
      if (!loaded.errors.empty()) return loaded.errors.front();
      return std::move(loaded.scenario);
    };
    const SearchOptions options = {.max_failures = 1, .spare_runs = 0};
    const v1::Scenario design = drawn.load_with().scenario;
    const Result<v1::SearchReport> report = search(design, options);
    ASSERT_TRUE(report) << report.error().message;

    const Result<FixedDesign> fixed = fix_design(design, *report, loader, options);

    ASSERT_TRUE(fixed) << fixed.error().message;
    if (fixed->overrides.empty()) continue;
    ++fixes;
    const v1::Scenario after = *loader(fixed->overrides);
    for (const v1::Candidate& failure : report->candidates()) {
      if (!is_crash(failure)) continue;
      const v1::Candidate same = equivalent_failures(design, {failure}, after).front();
      std::set<std::string> broken = broken_in(after, same, 1);
      // What is missed without any failure has not held, although no failure is blamed for it.
      for (const v1::Finding& calm : report->findings()) {
        for (const v1::CapabilityHarm& one : calm.harm().capabilities()) {
          if (calm.event() == "nothing") broken.erase("service of " + one.capability());
        }
      }
      for (std::uint64_t seed = 1; seed <= kSeedsForChance && !broken.empty(); ++seed) {
        const std::set<std::string> before = broken_in(design, failure, seed);
        const std::set<std::string> again = broken_in(after, same, seed);
        std::erase_if(broken, [&](const std::string& one) {
          return before.contains(one) || !again.contains(one);
        });
      }
      EXPECT_THAT(broken, ::testing::IsEmpty())
          << failure.name() << fmt::format(" after\n{}", fmt::join(fixed->overrides, "\n"));
    }
  }
  EXPECT_GT(fixes, 0) << "a fix that changes nothing keeps every objective too";
  RecordProperty("fixes", fixes);
}

}  // namespace
}  // namespace chokepoint::sim
