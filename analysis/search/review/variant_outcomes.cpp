#include "analysis/search/review/variant_outcomes.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "analysis/judge/harm.h"
#include "analysis/judge/harm_words.h"

namespace chokepoint::sim {
namespace {

const v1::FailureOutcome* outcome_in_review(const v1::SearchReport& review,
                                            const v1::Finding& finding) {
  const auto is_same = [](const v1::Candidate& a, const v1::Candidate& b) {
    return a.kind() == b.kind() && a.name() == b.name();
  };
  const auto found = std::ranges::find_if(review.outcomes(), [&](const v1::FailureOutcome& one) {
    return std::ranges::is_permutation(one.failures(), finding.failures(), is_same);
  });
  return found == review.outcomes().end() ? nullptr : &*found;
}

// Only a run that was played to its end shows how small a harm is.
bool shows_less_harm(const v1::Harm& harm, const v1::Harm& before, const HarmMargin& margin) {
  if (harm.is_estimate() || harm.is_extrapolated() || harm.is_cut_off() ||
      harm.loses_unknown_amount())
    return false;
  return is_clearly_worse(before, harm, margin) && !is_clearly_worse(harm, before, margin);
}

void add_variant_outcome(const v1::SearchReport& review, v1::Finding& finding) {
  const v1::FailureOutcome* outcome = outcome_in_review(review, finding);
  if (outcome == nullptr) return;
  const bool holds = outcome->answer() == v1::ANSWER_HOLDS;
  const bool is_less =
      outcome->answer() == v1::ANSWER_FAILS &&
      shows_less_harm(outcome->harm(), finding.harm(), {.min_outage = review.min_outage_s()});
  if (!holds && !is_less) return;
  v1::VariantOutcome& added = *finding.add_variants();
  added.set_variant(review.variant());
  if (!holds) *added.mutable_harm() = outcome->harm();
  added.set_text(fmt::format("{}: {}{}", review.variant().empty() ? "base" : review.variant(),
                             answer_word(outcome->answer()),
                             holds ? "" : ", " + outcome->harm().text()));
}

}  // namespace

void add_variant_outcomes(google::protobuf::RepeatedPtrField<v1::SearchReport>& reviews) {
  std::set<std::string> scenarios;
  for (v1::SearchReport& first : reviews) {
    if (!scenarios.insert(first.scenario()).second) continue;
    std::set<std::string> designs = {first.variant()};
    std::vector<const v1::SearchReport*> others;
    for (const v1::SearchReport& other : reviews) {
      if (other.scenario() == first.scenario() && other.min_outage_s() == first.min_outage_s() &&
          designs.insert(other.variant()).second)
        others.push_back(&other);
    }
    for (v1::Finding& finding : *first.mutable_findings()) {
      finding.clear_variants();
      if (finding.has_game_day()) continue;  // no simulation refutes what staging has shown
      for (const v1::SearchReport* other : others) add_variant_outcome(*other, finding);
      std::stable_sort(finding.mutable_variants()->begin(), finding.mutable_variants()->end(),
                       [](const v1::VariantOutcome& a, const v1::VariantOutcome& b) {
                         return harm_total(a.harm()) < harm_total(b.harm());
                       });
    }
  }
}

}  // namespace chokepoint::sim
