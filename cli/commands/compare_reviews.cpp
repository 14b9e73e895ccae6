#include "cli/commands/compare_reviews.h"

#include <algorithm>

#include "analysis/briefing/review.h"
#include "analysis/judge/record/no_fault.h"
#include "cli/commands/search.h"
#include "cli/render/briefing.h"

namespace chokepoint::cli {

std::string compared_reviews(const ScenarioSource& source, const CompareArguments& arguments,
                             const std::vector<v1::RunRecord>& runs, const Io& io) {
  if (arguments.output == Output::json || runs.size() < 2 ||
      !std::ranges::all_of(runs, findings::has_no_fault))
    return "";
  const Finding<std::vector<v1::SearchReport>> reviews =
      search_designs(source,
                     {.variants = source.variants_or_all(arguments.variants),
                      .overrides = arguments.overrides,
                      .max_failures = 1,
                      .seed = arguments.seed,
                      .depth = sim::SearchDepth::findings},
                     io);
  if (!reviews) return "";
  return briefing_text(briefing::designs_review(reviews.value),
                       {.flags = {"No fault in the file: these reviews leave the exit code alone",
                                  "One design: chokepoint search --variant NAME"}},
                       screen_for(io.out));
}

}  // namespace chokepoint::cli
