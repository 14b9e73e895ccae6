#include "cli/commands/check_other.h"

#include <fmt/format.h>

#include "base/assert.h"
#include "chokepoint/v1/accepted.pb.h"
#include "cli/gameday/files/game_day_files.h"
#include "gameday/plan/deployment/complete_deployment.h"
#include "gameday/plan/make_plan.h"
#include "infra/discovery/bundle.h"
#include "scenarios/loader/config_rules.h"
#include "scenarios/loader/load_bad_days.h"
#include "scenarios/loader/load_message.h"
#include "scenarios/loader/load_sweep.h"

namespace chokepoint::cli {
namespace {

Errors check_plan_file(const std::string& file) {
  const Result<v1::GameDayPlan> plan = plan_to_start_in(file);
  if (!plan) return {plan.error()};
  if (controller::digest_of_plan(*plan) == plan->plan_sha256()) return {};
  return {Error{.message = "the plan was changed after it was made",
                .where = Span{.file = file},
                .hint = "make it again: chokepoint gameday plan"}};
}

}  // namespace

Errors check_other_file(const FileKind& kind, const std::string& file, const std::string& name,
                        std::string_view text) {
  using Id = FileKind::Id;
  if (file == "-" && (kind.id == Id::sweep || kind.id == Id::plan)) {
    return {Error{.message = fmt::format("a {} cannot come from standard input", kind.title),
                  .hint = "name its file"}};
  }
  switch (kind.id) {
    case Id::deployment:
      return controller::check_deployment({.name = name, .text = std::string(text)}, nullptr);
    case Id::agent:
      return check_agent_config_text(text, name);
    case Id::controller:
      return check_controller_config_text(text, name);
    case Id::sweep:
      return load_sweep(file).errors;
    case Id::bundle: {
      v1::Bundle bundle;
      return discovery::load_bundle(text, name, bundle);
    }
    case Id::primitive_fault: {
      v1::PrimitiveFault fault;
      return load_message_text(text, name, fault, "begin with 'duration: 1min'");
    }
    case Id::bad_days: {
      v1::BadDays days;
      return load_bad_days(text, name, days);
    }
    case Id::baseline: {
      v1::AcceptedBaseline baseline;
      return load_message_text(text, name, baseline, "begin with 'baseline: SCENARIO'");
    }
    case Id::plan:
      return check_plan_file(file);
    case Id::scenario:
      break;
  }
  assertion_failed("kind", "scenarios have their own checks");
}

}  // namespace chokepoint::cli
