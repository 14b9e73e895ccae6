#include <gmock/gmock.h>

#include <string>

#include "cli/gameday/render/learning.h"
#include "cli/gameday/render/measurement.h"

namespace chokepoint::cli {
namespace {

using ::testing::EndsWith;
using ::testing::HasSubstr;

TEST(LearningScreen, ListsNoObservationOfAHypothesisAsUnexplained) {
  v1::Learning learning;
  for (const char* title : {"first", "second", "third"})
    learning.add_observations()->set_title(title);
  v1::Hypothesis& hypothesis = *learning.add_hypotheses();
  hypothesis.set_component("db");
  v1::LearnedChange& change = *hypothesis.add_changes();
  change.set_text("a slow election");
  change.add_explains(0);
  change.add_explains(2);

  const std::string text = learning_text(learning, {"shop.yaml", ""}, Colour::never);

  EXPECT_THAT(text, HasSubstr("A slow election would explain first and third."));
  EXPECT_THAT(text, EndsWith("Not explained\n  second\n"));
}

TEST(LearningScreen, ClaimsNoVariantIfNoTrialWasPlayed) {
  v1::Measurement measurement;
  measurement.set_file("shop.yaml");
  measurement.set_variant("measured");

  EXPECT_THAT(measurement_text(measurement, Colour::never),
              EndsWith("No trial was played, so nothing is measured.\n"));
}

}  // namespace
}  // namespace chokepoint::cli
