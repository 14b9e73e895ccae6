#include "gameday/plan/states.h"

namespace chokepoint::controller {

bool is_final(v1::GameDayState state) {
  switch (state) {
    case v1::GAME_DAY_STATE_MET:
    case v1::GAME_DAY_STATE_MISSED:
    case v1::GAME_DAY_STATE_ABORTED:
    case v1::GAME_DAY_STATE_NOT_REVERTED:
    case v1::GAME_DAY_STATE_REFUSED:
    case v1::GAME_DAY_STATE_NOT_EXERCISED:
    case v1::GAME_DAY_STATE_INCONCLUSIVE:
      return true;
    case v1::GAME_DAY_STATE_UNSPECIFIED:
    case v1::GAME_DAY_STATE_PLANNED:
    case v1::GAME_DAY_STATE_STEADYING:
    case v1::GAME_DAY_STATE_RUNNING:
    case v1::GAME_DAY_STATE_REVERTING:
    case v1::GameDayState_INT_MIN_SENTINEL_DO_NOT_USE_:
    case v1::GameDayState_INT_MAX_SENTINEL_DO_NOT_USE_:
      return false;
  }
  return false;
}

bool is_out(v1::InjectionStep step) {
  switch (step) {
    case v1::INJECTION_STEP_ORDERED:
    case v1::INJECTION_STEP_INJECTED:
    case v1::INJECTION_STEP_REVERT_ORDERED:
    case v1::INJECTION_STEP_UNKNOWN:
      return true;
    case v1::INJECTION_STEP_UNSPECIFIED:
    case v1::INJECTION_STEP_REFUSED:
    case v1::INJECTION_STEP_REVERTED:
    case v1::INJECTION_STEP_ENDED:
    case v1::INJECTION_STEP_DONE:
    case v1::InjectionStep_INT_MIN_SENTINEL_DO_NOT_USE_:
    case v1::InjectionStep_INT_MAX_SENTINEL_DO_NOT_USE_:
      return false;
  }
  return true;
}

bool has_ended(v1::InjectionStep step) {
  return step == v1::INJECTION_STEP_REVERTED || step == v1::INJECTION_STEP_ENDED ||
         step == v1::INJECTION_STEP_DONE;
}

std::string_view text_of(v1::GameDayState state) {
  switch (state) {
    case v1::GAME_DAY_STATE_PLANNED:
      return "planned";
    case v1::GAME_DAY_STATE_STEADYING:
      return "checking steady state";
    case v1::GAME_DAY_STATE_RUNNING:
      return "running";
    case v1::GAME_DAY_STATE_REVERTING:
      return "reverting";
    case v1::GAME_DAY_STATE_MET:
      return "met";
    case v1::GAME_DAY_STATE_MISSED:
      return "missed";
    case v1::GAME_DAY_STATE_ABORTED:
      return "aborted";
    case v1::GAME_DAY_STATE_NOT_REVERTED:
      return "not reverted";
    case v1::GAME_DAY_STATE_REFUSED:
      return "refused";
    case v1::GAME_DAY_STATE_NOT_EXERCISED:
      return "not exercised";
    case v1::GAME_DAY_STATE_INCONCLUSIVE:
      return "inconclusive";
    case v1::GAME_DAY_STATE_UNSPECIFIED:
    case v1::GameDayState_INT_MIN_SENTINEL_DO_NOT_USE_:
    case v1::GameDayState_INT_MAX_SENTINEL_DO_NOT_USE_:
      break;
  }
  return "unknown";
}

std::string_view text_of(v1::InjectionStep step) {
  switch (step) {
    case v1::INJECTION_STEP_UNSPECIFIED:
      return "planned";
    case v1::INJECTION_STEP_ORDERED:
      return "ordered";
    case v1::INJECTION_STEP_INJECTED:
      return "injected (verified)";
    case v1::INJECTION_STEP_REFUSED:
      return "not injected";
    case v1::INJECTION_STEP_REVERT_ORDERED:
      return "to be reverted";
    case v1::INJECTION_STEP_REVERTED:
      return "reverted (verified)";
    case v1::INJECTION_STEP_ENDED:
      return "ended early";
    case v1::INJECTION_STEP_DONE:
      return "done, and cannot be undone";
    case v1::INJECTION_STEP_UNKNOWN:
      return "not reverted";
    case v1::InjectionStep_INT_MIN_SENTINEL_DO_NOT_USE_:
    case v1::InjectionStep_INT_MAX_SENTINEL_DO_NOT_USE_:
      break;
  }
  return "unknown";
}

bool is_command(const v1::Event& event) {
  const v1::InjectionStep step = event.injection().step();
  return step == v1::INJECTION_STEP_ORDERED || step == v1::INJECTION_STEP_REVERT_ORDERED;
}

}  // namespace chokepoint::controller
