#include "cli/render/gameday_status.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <sstream>

#include "cli/render/gameday_verdicts.h"
#include "cli/render/judgement.h"
#include "cli/render/reading.h"
#include "cli/render/table.h"
#include "gameday/compare/verdicts.h"
#include "gameday/plan/service.h"
#include "gameday/plan/states.h"
#include "gameday/plan/watch.h"

namespace chokepoint::cli {
namespace {

Tone tone_of_state(v1::GameDayState state) {
  switch (state) {
    case v1::GAME_DAY_STATE_MET:
      return Tone::good;
    case v1::GAME_DAY_STATE_MISSED:
    case v1::GAME_DAY_STATE_ABORTED:
    case v1::GAME_DAY_STATE_NOT_REVERTED:
    case v1::GAME_DAY_STATE_NOT_EXERCISED:
    case v1::GAME_DAY_STATE_REFUSED:
      return Tone::bad;
    case v1::GAME_DAY_STATE_STEADYING:
    case v1::GAME_DAY_STATE_RUNNING:
    case v1::GAME_DAY_STATE_REVERTING:
    case v1::GAME_DAY_STATE_INCONCLUSIVE:
      return Tone::warning;
    case v1::GAME_DAY_STATE_UNSPECIFIED:
    case v1::GAME_DAY_STATE_PLANNED:
    case v1::GameDayState_INT_MIN_SENTINEL_DO_NOT_USE_:
    case v1::GameDayState_INT_MAX_SENTINEL_DO_NOT_USE_:
      return Tone::plain;
  }
  return Tone::plain;
}

bool is_expected(const v1::CapabilityStatus& one) {
  return one.is_up() ? one.predicted_down() < 1 : one.predicted_down() > 0;
}

std::string capability_text(const v1::CapabilityStatus& one, Colour colour) {
  std::string text = fmt::format("{} {}", one.capability(), one.is_up() ? "up" : "down");
  const bool is_slow = one.is_up() && one.has_predicted_response_s() &&
                       controller::is_slower(one.response_s(), one.predicted_response_s());
  if (is_slow) text += ", slower than predicted";
  if (!one.is_up() && is_expected(one)) text += ", as predicted";
  if (!is_expected(one)) text += one.is_up() ? ", predicted down" : ", not predicted";
  if (!is_expected(one) || is_slow) return paint(text, Tone::bad, colour);
  return paint(text, one.is_up() ? Tone::good : Tone::warning, colour);
}

const v1::PlannedInjection* find(const v1::GameDayPlan& plan, const std::string& id) {
  for (const v1::PlannedInjection& one : plan.injections()) {
    if (one.id() == id) return &one;
  }
  return nullptr;
}

// Counts grow all the time. So that they are no news, only the total of an ended fault is shown.
std::string touched_total(const v1::InjectionStatus& one) {
  if (!one.has_touched() || controller::is_out(one.step())) return "";
  if (one.touched().count() == 0) return "; it touched no real traffic";
  return fmt::format("; it touched {} {}", one.touched().count(), one.touched().unit());
}

std::string verdict_summary(const char* name, const v1::GameDayVerdict& verdict, Colour colour) {
  return fmt::format(
      "{}: {}", name,
      paint(controller::text_of(verdict.result()), verdict_tone(verdict.result()), colour));
}

std::string answer_summary(const v1::GameDayStatus& status, Colour colour) {
  const Cell answer = judged_cell(status.judgement().answer());
  return "system: " + paint(answer.text, answer.tone, colour);
}

// The lines below a game day in the list: date, faults, verdicts and changes.
std::string history_lines(const v1::GameDayStatus& status, Colour colour) {
  constexpr std::string_view kIndent = "      ";
  std::string text;
  const auto add = [&](const std::string& line) {
    if (line.empty()) return;
    for (const std::string& part : wrap(line, kLineWidth - kIndent.size())) {
      text += fmt::format("{}{}\n", kIndent, part);
    }
  };
  const std::string date = start_date(status.started_at());
  add(fmt::format("{}{}{}", date, date.empty() || status.faults().empty() ? "" : ": ",
                  fmt::join(status.faults(), ", ")));
  if (status.has_prediction()) {
    text += fmt::format("{}{}{}, {}\n", kIndent,
                        status.has_judgement() ? answer_summary(status, colour) + ", " : "",
                        verdict_summary("objectives", status.objectives(), colour),
                        verdict_summary("prediction", status.prediction(), colour));
  }
  if (controller::users_are_not_back(status.recovery()))
    add(controller::text_of(status.recovery()));
  if (!status.changes().empty()) {
    add(fmt::format("since last time: {}", fmt::join(status.changes(), "; ")));
  }
  return text;
}

// Each row of the table after its heading, with its history below it.
std::string with_history(const std::string& table, const v1::ListReply& reply, Colour colour) {
  std::string text;
  std::string pending;
  int next = 0;
  std::istringstream lines(table);
  for (std::string line; std::getline(lines, line);) {
    if (next < reply.game_days_size() && line.starts_with("  " + reply.game_days(next).id())) {
      text += pending;
      pending = history_lines(reply.game_days(next++), colour);
    }
    text += line + "\n";
  }
  return text + pending;
}

}  // namespace

std::string clock_of(double at_s) { return fmt::format("{:.1f} s", at_s); }

std::vector<NewsLine> news_of(const v1::GameDayStatus& status, Colour colour) {
  std::vector<NewsLine> lines;
  std::string state(controller::text_of(status.state()));
  if (!status.reason().empty()) state += ": " + status.reason();
  if (!controller::is_final(status.state())) {
    lines.push_back({"", paint(state, tone_of_state(status.state()), colour)});
  }
  for (const v1::InjectionStatus& one : status.injections()) {
    if (one.step() == v1::INJECTION_STEP_UNSPECIFIED || one.step() == v1::INJECTION_STEP_ORDERED ||
        one.step() == v1::INJECTION_STEP_REVERT_ORDERED) {
      continue;
    }
    lines.push_back(
        {"injection " + one.id(),
         fmt::format("{} on {}: {}{}{}{}", one.id(), one.agent(), controller::text_of(one.step()),
                     one.text().empty() ? "" : ", ", one.text(), touched_total(one))});
  }
  for (const v1::PlannedWork& one : status.due()) {
    lines.push_back({fmt::format("work {} {}", one.by(), one.action()),
                     fmt::format("manual step, due at {}: {}, {}", clock_of(one.to_s()), one.by(),
                                 one.action())});
  }
  if (status.state() != v1::GAME_DAY_STATE_STEADYING) {
    for (const v1::CapabilityStatus& one : status.capabilities()) {
      lines.push_back({"capability " + one.capability(), capability_text(one, colour)});
    }
  }
  if (status.has_recovery()) lines.push_back({"users", recovery_text(status.recovery(), colour)});
  if (controller::is_final(status.state())) {
    if (status.has_judgement()) lines.push_back({"system", answer_summary(status, colour)});
    if (status.has_prediction()) {
      lines.push_back({"objectives", verdict_summary("objectives", status.objectives(), colour)});
      lines.push_back({"prediction", verdict_summary("prediction", status.prediction(), colour)});
    }
    lines.push_back({"", paint(state, tone_of_state(status.state()), colour)});
  }
  return lines;
}

std::string status_line(const v1::GameDayStatus& status, Colour colour) {
  std::string line = fmt::format("{} of {}", clock_of(status.at_s()), clock_of(status.length_s()));
  for (const v1::CapabilityStatus& one : status.capabilities()) {
    line += "  " + capability_text(one, colour);
    if (!one.is_up() || !one.has_response_s()) continue;
    line += " (" + reading(one.response_s(), v1::UNIT_DURATION) + ")";
  }
  int out = 0;
  int idle = 0;
  for (const v1::InjectionStatus& one : status.injections()) {
    if (!controller::is_out(one.step())) continue;
    ++out;
    if (one.has_touched() && one.touched().count() == 0) ++idle;
  }
  line += fmt::format("  {} active {}", out, out == 1 ? "fault" : "faults");
  return idle == 0 ? line : line + fmt::format(", {} without traffic", idle);
}

Error controller_lost(const Error& error, const v1::GameDayStatus& last) {
  std::string active;
  for (const v1::InjectionStatus& one : last.injections()) {
    if (controller::is_out(one.step()))
      active += fmt::format("\n  {} on {}", one.id(), one.agent());
  }
  if (active.empty()) {
    return {.code = error.code,
            .message = fmt::format("the connection to the controller is lost: {}", error.message),
            .hint = fmt::format("no fault was active; when the controller is back: chokepoint "
                                "gameday show {}",
                                last.id())};
  }
  return {
      .code = error.code,
      .message = fmt::format("the connection to the controller is lost: {}\nactive faults at {}:{}",
                             error.message, clock_of(last.at_s()), active),
      .hint =
          "each agent reverts its faults when its lease ends; to check, run "
          "`chokepoint-agent status` on its host"};
}

std::string previews(const v1::GameDayPlan& plan, const v1::SubmitReply& reply, Colour colour) {
  Table table({Align::left, Align::left, Align::left});
  for (const v1::InjectionPreview& preview : reply.previews()) {
    const v1::PlannedInjection* planned = find(plan, preview.id());
    bool is_first = true;
    for (const std::string& line : preview.lines()) {
      table.add({{is_first ? preview.id() : ""},
                 {is_first && planned != nullptr ? planned->agent() : ""},
                 {line}});
      is_first = false;
    }
  }
  return paint("Commands that the agents would run", Tone::strong, colour) + "\n" +
         table.text(colour);
}

std::string game_days_table(const v1::ListReply& reply, Colour colour) {
  std::string text;
  if (reply.stop().is_stopped()) {
    text = paint(fmt::format("Stopped by {}: {}", reply.stop().by(), reply.stop().reason()),
                 Tone::bad, colour) +
           "\n";
  }
  if (reply.game_days().empty()) return text + "no game days\n";
  Table table({Align::left, Align::left, Align::left, Align::left, Align::left});
  table.add({{"game day", Tone::dim},
             {"variant", Tone::dim},
             {"deployment", Tone::dim},
             {"by", Tone::dim},
             {"state", Tone::dim}});
  for (const v1::GameDayStatus& one : reply.game_days()) {
    std::string state(controller::text_of(one.state()));
    if (!one.reason().empty()) state += ": " + one.reason();
    table.add({{one.id()},
               {one.variant().empty() ? "base" : one.variant()},
               {one.deployment()},
               {one.by()},
               {state, tone_of_state(one.state())}});
  }
  return text + with_history(table.text(colour), reply, colour);
}

std::string agents_table(const v1::AgentsReply& reply, Colour colour) {
  if (reply.agents().empty()) return "no agents\n";
  Table table({Align::left, Align::left, Align::left, Align::left, Align::left});
  table.add({{"agent", Tone::dim},
             {"", Tone::dim},
             {"places", Tone::dim},
             {"active faults", Tone::dim},
             {"allowed targets", Tone::dim}});
  for (const v1::AgentStatus& one : reply.agents()) {
    std::string places, targets, active;
    for (const std::string& place : one.hello().places())
      places += (places.empty() ? "" : ", ") + place;
    for (const std::string& target : one.hello().targets()) {
      targets += (targets.empty() ? "" : ", ") + target;
    }
    for (const auto& fault : one.hello().standing()) {
      active += (active.empty() ? "" : ", ") + fault.object();
    }
    table.add({{one.hello().agent()},
               {one.is_connected()
                    ? "connected"
                    : fmt::format("silent for {}", reading(one.silent_s(), v1::UNIT_DURATION)),
                one.is_connected() ? Tone::good : Tone::bad},
               {places},
               {active.empty() ? "none" : active, active.empty() ? Tone::plain : Tone::warning},
               {targets}});
  }
  return table.text(colour);
}

}  // namespace chokepoint::cli
