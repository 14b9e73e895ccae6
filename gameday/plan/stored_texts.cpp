#include "gameday/plan/stored_texts.h"

#include <array>
#include <cstddef>
#include <string_view>
#include <utility>

namespace chokepoint::controller {
namespace {

constexpr std::array<std::pair<std::string_view, v1::InjectionStep>, 7> kStoredSteps = {
    {{"ordered", v1::INJECTION_STEP_ORDERED},
     {"injected", v1::INJECTION_STEP_INJECTED},
     {"not injected", v1::INJECTION_STEP_REFUSED},
     {"to be reverted", v1::INJECTION_STEP_REVERT_ORDERED},
     {"reverted", v1::INJECTION_STEP_REVERTED},
     {"ended early", v1::INJECTION_STEP_ENDED},
     {"unknown", v1::INJECTION_STEP_UNKNOWN}}};

}  // namespace

// The text is "001 on AGENT: STEP", and may go on after a comma.
std::optional<v1::InjectionProgress> injection_progress_of(const v1::Event& event) {
  if (event.has_injection()) return event.injection();
  const std::string& text = event.text();
  const std::size_t colon = text.find(": ");
  if (event.kind() != v1::EVENT_KIND_FAULT || colon == std::string::npos) return std::nullopt;
  const std::string head = text.substr(0, colon);
  v1::InjectionProgress progress;
  progress.set_id(head.substr(0, head.find(' ')));
  progress.set_agent(head.substr(head.rfind(' ') + 1));
  for (const auto& [words, step] : kStoredSteps) {
    if (std::string_view(text).substr(colon + 2).starts_with(words)) progress.set_step(step);
  }
  return progress;
}

std::string rebuilt_by(const v1::PlannedWork& work) {
  constexpr std::string_view kRebuild = "{rebuild: ";
  if (work.has_rebuilds() || !work.action().starts_with(kRebuild)) return work.rebuilds();
  const std::string rest = work.action().substr(kRebuild.size());
  return rest.substr(0, rest.find_first_of(",}"));
}

}  // namespace chokepoint::controller
