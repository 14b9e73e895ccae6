#include "gameday/learn/rules/measured_variant.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "gameday/learn/learner.h"
#include "gameday/learn/new_design.h"

namespace chokepoint::controller {
namespace {

std::vector<v1::MeasuredValue> values_in(const v1::Learning& learning) {
  std::vector<v1::MeasuredValue> values;
  for (const v1::LearnedChange& change : learning.changes()) {
    for (const std::string& text : change.overrides()) {
      const std::size_t equals = text.find('=');
      std::erase_if(values, [&](const auto& one) { return one.path() == text.substr(0, equals); });
      v1::MeasuredValue& value = values.emplace_back();
      value.set_path(text.substr(0, equals));
      value.set_value(text.substr(equals + 1));
      value.set_text(change.text());
      *value.mutable_game_days() = change.trials();
      for (const std::uint32_t i : change.explains()) {
        const std::string& id = learning.observations(static_cast<int>(i)).id();
        if (!id.empty() && !std::ranges::contains(change.trials(), id)) value.add_game_days(id);
      }
    }
  }
  return values;
}

}  // namespace

Result<MeasuredVariant> measured_variant(const ModelFile& file, const Lessons& lessons,
                                         const StagingRecords& records,
                                         const LearningSimulator& simulator, bool searches) {
  Result<NewVariant> variant = variant_to_learn_into(file.text, file.of, file.variant);
  Result<MeasuredModel> draft = variant ? MeasuredModel::open(file) : variant.error();
  if (!draft) return draft.error();
  learn(lessons, *draft);
  TestSet tests(observations_in(records, variant->of, simulator).observations, {variant->of},
                simulator, 1);
  Learner learner(tests, {});
  learner.adopt(draft->proposals());
  searches ? learner.explain_misses() : learner.explain_healthy_system();
  const v1::Learning learning = learner.result();
  if (!draft->is_continued())
    variant->comment = {"Written by `chokepoint gameday measure`. Each value has its origin."};
  add_learned_values(learning, tests.observations(), *variant);
  Result<std::string> text = with_variant(file.text, *variant);
  if (!text) return text.error();
  return MeasuredVariant{*std::move(text), learning, values_in(learning), draft->notes()};
}

}  // namespace chokepoint::controller
