// Laws of outcomes and findings, on drawn designs that may use any field.
#include <gmock/gmock.h>

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "analysis/design/protections.h"
#include "analysis/design/remedies/remedies.h"
#include "analysis/gate/baseline.h"
#include "analysis/judge/harm.h"
#include "analysis/play/experiment/experiment.h"
#include "analysis/play/own_faults.h"
#include "analysis/play/play.h"
#include "analysis/search/review/listing.h"
#include "analysis/search/trial_harms.h"
#include "scenarios/model/needs.h"
#include "sim/users/demand.h"
#include "tests/analysis/judge/drawn_design.h"
#include "tests/further.h"

namespace chokepoint::sim {
namespace {

SearchOptions few_runs(std::uint64_t seed = 1) {
  return {.max_failures = 1, .seed = seed, .spare_runs = 0};
}

bool is_reached(const v1::Scenario& design, const std::string& from, const std::string& to) {
  const auto spec = design.components().find(from);
  if (from == to || spec == design.components().end()) return from == to;
  return std::ranges::any_of(needed_to_run(spec->second),
                             [&](const std::string& next) { return is_reached(design, next, to); });
}

// Reads the design without the code that builds chains.
bool is_stated(const v1::Scenario& design, const v1::ChainLink& before, const v1::ChainLink& link) {
  const std::string& cause = before.subject();
  const auto component = design.components().find(owner_of(design, link.subject()));
  const v1::Component& spec = component == design.components().end()
                                  ? v1::Component::default_instance()
                                  : component->second;
  const auto& needs = link.scope() == "capability"
                          ? design.capabilities().at(link.subject()).needs()
                          : spec.needs();
  const auto need = std::ranges::find(needs, cause, &v1::Need::name);
  const auto overlaps = [&](const auto& places) {
    return std::ranges::any_of(places, [&](const auto& one) { return places_overlap(one, cause); });
  };
  const auto has_member = [&](const auto& matches) {
    return std::ranges::any_of(spec.members(), matches);
  };
  switch (link.relation()) {
    case v1::RELATION_PART_OF:
      return places_overlap(cause, link.subject());
    case v1::RELATION_RUNS_IN:
      return overlaps(spec.in()) || overlaps(spec.standby().in()) ||
             has_member([&](const v1::Party& one) { return overlaps(one.in()); });
    case v1::RELATION_RUNS_SOFTWARE:
      return spec.software() == cause ||
             has_member([&](const v1::Party& one) { return one.software() == cause; });
    case v1::RELATION_SHARES_NODE:
      return spec.scheduling().node() == design.components().at(cause).scheduling().node();
    case v1::RELATION_HAS_STANDBY:
      return spec.has_standby() && cause == link.subject() + "/standby";
    case v1::RELATION_NEEDS:
      return need != needs.end() ? !need->optional()
                                 : std::ranges::count(needed_by(spec), cause) > 0;
    case v1::RELATION_WAITS_FOR:
      return need != needs.end() && (need->optional() || !need->only_for().empty());
    case v1::RELATION_CHOOSES:
      return std::ranges::count(spec.one_of(), cause, &v1::Choice::name) > 0;
    case v1::RELATION_DELIVERS_TO:
      return need != needs.end() && spec.has_queue();
    case v1::RELATION_STARTS_WITH:
      return need != needs.end() && is_for(*need, "startup");
    case v1::RELATION_TAKES_LOAD_FROM:
      return design.users().contains(cause) || is_reached(design, cause, link.subject()) ||
             std::ranges::any_of(design.components(), [&](const auto& entry) {
               return entry.second.one_of_size() > 1 && is_reached(design, entry.first, cause) &&
                      is_reached(design, entry.first, link.subject());
             });
    case v1::RELATION_TRIGGERED_BY:
      return design.faults().at(link.subject()).has_when();
    case v1::RELATION_HIT_BY:
      return design.faults().contains(cause);
    default:
      return false;
  }
}

bool is_on_chains(const v1::Finding& finding, const v1::Cause& cause) {
  return std::ranges::any_of(finding.chains(), [&](const v1::Chain& chain) {
    return chain.links().rbegin()->subject() == cause.capability() &&
           std::ranges::count(chain.links(), cause.subject(), &v1::ChainLink::subject) > 0;
  });
}

void expect_stated_chains(const v1::Scenario& design, const v1::Finding& finding) {
  SCOPED_TRACE(finding.DebugString());
  ASSERT_FALSE(finding.chains().empty());
  EXPECT_EQ(finding.chains(0).links().rbegin()->subject(), finding.capability());
  if (!finding.harm().capabilities().empty()) {
    EXPECT_EQ(finding.harm().capabilities(0).capability(), finding.capability());
  }
  for (const v1::Chain& chain : finding.chains()) {
    for (int index = 1; index < chain.links_size(); ++index)
      EXPECT_TRUE(is_stated(design, chain.links(index - 1), chain.links(index))) << index;
  }
  for (const v1::Cause& cause : finding.causes()) {
    if (design.components().contains(cause.subject()) && !cause.capability().empty()) {
      EXPECT_TRUE(is_on_chains(finding, cause)) << cause.DebugString();
    }
  }
}

TEST(OutcomeLaws, ChainsAreStatedAndEndAtTheCapabilityOfTheirFinding) {
  std::set<v1::Relation> seen;
  for (const std::uint64_t seed : drawn_seeds(usual_or_further(4, 12))) {
    const DrawnDesign drawn(seed);
    SCOPED_TRACE(drawn.in_words());
    const v1::Scenario design = drawn.load_with().scenario;
    const Result<v1::SearchReport> report = search(design, few_runs());
    ASSERT_TRUE(report) << report.error().message;
    for (const auto* findings : {&report->findings(), &report->unconfirmed()}) {
      for (const v1::Finding& finding : *findings) {
        if (finding.capability().empty() || finding.kind() == "nothing") continue;
        expect_stated_chains(design, finding);
        for (const v1::Chain& chain : finding.chains()) {
          for (const v1::ChainLink& link : chain.links()) seen.insert(link.relation());
        }
      }
    }
  }
  EXPECT_THAT(seen, testing::IsSupersetOf({v1::RELATION_RUNS_IN, v1::RELATION_NEEDS}));
}

// A part that is in no place and has neither limits nor state survives what the failure does.
v1::Scenario with_perfect_parts(v1::Scenario design, const v1::Finding& finding) {
  const v1::Component perfect =
      load_scenario_text("scenario: s\ncomponents: {a: {replicas: 1}}\n", "perfect.yaml")
          .scenario.components()
          .at("a");
  for (const std::string& point : finding.weak_points())
    design.mutable_components()->at(owner_of(design, point)) = perfect;
  design.clear_teams();  // their steps and these faults may name what is gone
  design.clear_faults();
  return design;
}

double harm_to(const v1::Harm& harm, const std::string& capability) {
  const auto found =
      std::ranges::find(harm.capabilities(), capability, &v1::CapabilityHarm::capability);
  return found == harm.capabilities().end() ? 0 : weight_of_harm(*found);
}

// What the design suffers even if nothing fails.
v1::Harm harm_at_rest(const v1::SearchReport& report) {
  const auto found = std::ranges::find(report.findings(), kinds::kNothing, &v1::Finding::kind);
  return found == report.findings().end() ? v1::Harm() : found->harm();
}

// The weak points of a failure answer only for the harm that it adds.
TEST(OutcomeLaws, PerfectWeakPartsLessenTheHarmOfALostPlace) {
  int tried = 0;
  for (const std::uint64_t seed : drawn_seeds(usual_or_further(4, 12))) {
    const DrawnDesign drawn(seed);
    SCOPED_TRACE(drawn.in_words());
    v1::Scenario design = drawn.load_with().scenario;
    design.clear_teams();
    design.clear_faults();
    const Result<v1::SearchReport> report = search(design, few_runs());
    if (!report) continue;
    for (const v1::Finding& finding : report->findings()) {
      if (finding.kind() != "place" || finding.harm().capabilities().empty()) continue;
      const Failures failures(finding.failures().begin(), finding.failures().end());
      const auto after = try_failures(with_perfect_parts(design, finding), {failures}, few_runs());
      ASSERT_TRUE(after) << after.error().message;
      const double at_rest = harm_to(harm_at_rest(*report), finding.capability());
      EXPECT_LT(harm_to(after->front(), finding.capability()) - at_rest,
                (harm_to(finding.harm(), finding.capability()) - at_rest) / kClearFactor)
          << finding.DebugString() << after->front().text();
      ++tried;
    }
  }
  EXPECT_GE(tried, usual_or_further(2, 5));
}

// A search finds no harm, or says "chance decides", for a failure that lasts kFailureLasts. Other
// harm may need one for good.
v1::Answer answer_of_run(const v1::Scenario& design, const v1::FailureOutcome& outcome,
                         std::uint64_t seed) {
  const std::optional<double> lasts = !is_harmful(outcome.harm()) || outcome.harm().has_risk()
                                          ? std::optional(kFailureLasts)
                                          : std::nullopt;
  std::map<std::string, v1::Fault> faults = faults_of(design, {outcome.failures(0)}, lasts);
  for (auto& [name, fault] : faults) fault.set_at(std::max(kWarmUp, Demand(design).peak()));
  // The command always tries further seeds. Here they are costly.
  const Result<Played> played = play({with_faults(design, faults), {.seed = seed}}, own_faults(),
                                     {.tries_seeds = outcome.harm().has_risk()});
  return played ? played->worst().record.judgement().answer() : v1::ANSWER_UNSPECIFIED;
}

bool is_left_open(const v1::FailureOutcome& outcome) {
  return outcome.doubt().unknown() == v1::UNKNOWN_ENDS;
}

// The outcomes of the default search. An exhaustive search decides those that it has left open.
std::vector<v1::FailureOutcome> decided_outcomes(const v1::Scenario& design,
                                                 const v1::SearchReport& report) {
  std::vector<v1::FailureOutcome> outcomes(report.outcomes().begin(), report.outcomes().end());
  if (std::erase_if(outcomes, is_left_open) == 0) return outcomes;
  SearchOptions options = few_runs();
  options.is_exhaustive = true;
  const Result<v1::SearchReport> full = search(design, options);
  EXPECT_TRUE(full) << full.error().message;
  if (full) outcomes.insert(outcomes.end(), full->outcomes().begin(), full->outcomes().end());
  return outcomes;
}

// Times are drawn, so a difference counts only if no other seed removes it.
TEST(OutcomeLaws, SearchAndRunGiveTheSameOfTheThreeAnswers) {
  constexpr std::array kGuesses = {
      "assumptions.x={text: t, about: components-0/components-1, topic: calls, if_wrong: better}",
      "assumptions.x={text: t, about: components-0, topic: placement}",
      "components.components-1.standby={in: places-1}", "about=nothing is assumed"};
  std::set<v1::Answer> seen;
  for (const std::uint64_t seed : drawn_seeds(usual_or_further(5, 12))) {
    const DrawnDesign drawn(seed);
    SCOPED_TRACE(drawn.in_words() + kGuesses.at(seed % kGuesses.size()));
    const LoadResult loaded = drawn.load_with({kGuesses.at(seed % kGuesses.size())});
    const Result<v1::SearchReport> report =
        loaded.errors.empty() ? search(loaded.scenario, few_runs()) : loaded.errors.front();
    // Harm at rest fails a run of any fault, whereas a search lists it once.
    if (!report || is_harmful(harm_at_rest(*report))) continue;
    for (const v1::FailureOutcome& outcome : decided_outcomes(loaded.scenario, *report)) {
      const std::string& kind = outcome.failures(0).kind();
      if (!outcome.is_simulated() || outcome.failures_size() > 1 ||
          (kind != kinds::kPlace && kind != kinds::kComponent))
        continue;
      const auto agrees = [&](std::uint64_t run_seed) {
        return answer_of_run(loaded.scenario, outcome, run_seed) == outcome.answer();
      };
      EXPECT_TRUE(agrees(1) || agrees(2) || agrees(3) || agrees(4)) << outcome.DebugString();
      seen.insert(outcome.answer());
    }
  }
  EXPECT_THAT(seen, testing::ElementsAre(v1::ANSWER_HOLDS, v1::ANSWER_FAILS, v1::ANSWER_UNKNOWN));
}

// Gives each sentence of the message other words. Equal sentences stay equal.
void reword(google::protobuf::Message& message) {
  static const std::set<std::string> kSentences = {
      "title", "cause", "question", "text", "outcome", "reason",    "summary",     "headline",
      "what",  "why",   "then",     "cost", "caveats", "cost_text", "source_text", "assumptions"};
  const auto& reflection = *message.GetReflection();
  std::vector<const google::protobuf::FieldDescriptor*> fields;
  reflection.ListFields(message, &fields);
  const auto other = [](const std::string& text) {
    return std::to_string(std::hash<std::string>()(text));
  };
  for (const auto* field : fields) {
    const bool is_message = field->message_type() != nullptr;
    if (!is_message && (field->type() != field->TYPE_STRING || !kSentences.contains(field->name())))
      continue;
    if (!field->is_repeated()) {
      is_message
          ? reword(*reflection.MutableMessage(&message, field))
          : reflection.SetString(&message, field, other(reflection.GetString(message, field)));
      continue;
    }
    for (int i = 0; i < reflection.FieldSize(message, field); ++i) {
      is_message ? reword(*reflection.MutableRepeatedMessage(&message, field, i))
                 : reflection.SetRepeatedString(
                       &message, field, i, other(reflection.GetRepeatedString(message, field, i)));
    }
  }
}

// What the gate, the listing and the remedies make of two reviews.
std::vector<std::string> decisions(const v1::Scenario& design, const v1::SearchReport& before,
                                   v1::SearchReport report) {
  std::vector<std::string> made;
  for (const v1::Finding* finding : listed_findings(report)) {
    made.push_back(finding->id());
    for (const v1::Remedy& remedy : propose_remedies(design, *finding))
      made.push_back(remedy.move() + " " + remedy.component());
  }
  EXPECT_TRUE(compare_with_baseline(design, {"before", before}, few_runs(), report));
  for (const v1::Finding& finding : report.findings())
    made.push_back(finding.id() + " " + v1::BaselineState_Name(finding.baseline().state()));
  for (const v1::Finding& finding : report.baseline().resolved()) made.push_back(finding.id());
  return made;
}

TEST(OutcomeLaws, RewordingEverySentenceChangesNoDecision) {
  int regressions = 0;
  for (const std::uint64_t seed : drawn_seeds(usual_or_further(2, 4))) {
    const DrawnDesign drawn(seed);
    SCOPED_TRACE(drawn.in_words());
    const LoadResult old = drawn.load_with({"components.components-1.backup=1h"});
    const LoadResult now = drawn.load_with({"components.components-1.backup=null"});
    if (!old.errors.empty() || !now.errors.empty()) continue;
    Result<v1::SearchReport> before = search(old.scenario, few_runs());
    Result<v1::SearchReport> after = search(now.scenario, few_runs());
    if (!before || !after) continue;
    for (const v1::Protection& one : protections_of(old.scenario)) *before->add_protections() = one;
    const std::vector<std::string> made = decisions(now.scenario, *before, *after);
    reword(*before);
    reword(*after);
    EXPECT_EQ(decisions(now.scenario, *before, *after), made);
    regressions += static_cast<int>(std::ranges::count_if(
        made, [](const std::string& one) { return one.ends_with("STATE_WORSE"); }));
  }
  EXPECT_GT(regressions, 0) << "the gate must have had something to decide";
}

}  // namespace
}  // namespace chokepoint::sim
