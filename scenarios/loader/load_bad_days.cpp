#include "scenarios/loader/load_bad_days.h"

#include <fmt/format.h>

#include <set>

#include "scenarios/loader/intervals.h"
#include "scenarios/loader/read_message.h"
#include "scenarios/loader/validation.h"
#include "scenarios/model/target_selector.h"

namespace chokepoint {
namespace {

// The loader of a design checks the rest, once the targets are known.
bool can_hit(const v1::Fault& phase, TargetKind kind) {
  const bool is_place = kind <= TargetKind::cloud;
  if (phase.has_busy()) return kind == TargetKind::users;
  if (phase.has_robbed())
    return kind == TargetKind::vault || kind == TargetKind::bridge || kind == TargetKind::multisig;
  if (phase.has_hot()) return is_place;
  if (kind == TargetKind::users) return phase.has_down();
  return !is_place || phase.has_down() || phase.has_slow() || phase.has_failing() ||
         phase.has_cut_off() || phase.has_lying();
}

void check_day_target(const Reading& read, const Path& path, const v1::Fault& phase,
                      std::string_view field, const std::string& target) {
  if (!is_selector(target)) return;
  const Result<TargetSelector> selector = parse_selector(target);
  if (!selector)
    return read.refuse(path, {field}, {selector.error().message, selector.error().hint});
  if (field == "towards" || field == "in") {
    const bool is_one = selector->scope != TargetSelector::Scope::all && selector->count == 1;
    if (selector->kind > TargetKind::cloud || !is_one)
      read.refuse(path, {field},
                  {fmt::format("'{}' can choose only one place by kind", field),
                   "write a name, 'any zone' or 'another zone'"});
  } else if (!can_hit(phase, selector->kind)) {
    read.refuse(path, {field},
                {fmt::format("'{}' does not apply to '{}'", field, target),
                 fmt::format("see: chokepoint explain faults.x.{}", field)});
  }
}

void check_day_phase(const Reading& read, const Path& path, const v1::Fault& phase) {
  for (const char* field : {"every", "when", "chance"}) {
    if (!read.is_written(path / field)) continue;
    read.refuse(path, {field},
                {fmt::format("a phase happens exactly once, so it has no '{}'", field),
                 std::string_view(field) == "every"
                     ? "leave it out, or write it beside the day's name"
                     : "leave it out; 'at' counts from the start of the day"});
  }
  const auto* state = v1::Fault::descriptor()->FindFieldByNumber(phase.state_case());
  if (state == nullptr) return;
  v1::Names targets;
  targets.CopyFrom(v1::Fault::GetReflection()->GetMessage(phase, state));
  for (const std::string& target : targets.of())
    check_day_target(read, path, phase, state->name(), target);
  for (const std::string& place : phase.in()) check_day_target(read, path, phase, "in", place);
  check_day_target(read, path, phase, "towards", phase.towards());
  check_fault_alone(read, phase, path);
}

bool is_day_name(const std::string& name) {
  return name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos &&
         !name.empty() && !name.starts_with('-') && !name.ends_with('-');
}

}  // namespace

Errors load_bad_days(std::string_view text, const std::string& name, v1::BadDays& days) {
  const Source source(name, text, 0);
  Problems problems;
  const auto read = read_source(source, days, "begin with 'bad_days: its-name'", problems);
  std::set<std::string> names;
  for (int number = 0; read && number < days.days_size(); ++number) {
    const v1::BadDay& day = days.days(number);
    const Path path = Path() / "days" / number;
    if (!is_day_name(day.name())) {
      read->refuse(path, {"name"},
                   {"a name has only lower-case letters, digits and hyphens",
                    "write other words in 'title'"});
    } else if (!names.insert(day.name()).second) {
      read->refuse(path, {"name"},
                   {fmt::format("two days are called '{}'", day.name()), "rename one"});
    }
    for (int phase = 0; phase < day.phases_size(); ++phase)
      check_day_phase(*read, path / "phases" / phase, day.phases(phase));
    check_day_interval(*read, day, path);
  }
  return problems.take();
}

}  // namespace chokepoint
