#include "cli/render/gameday_verdicts.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "base/instant.h"
#include "cli/render/judgement.h"
#include "cli/render/table.h"
#include "gameday/compare/compare.h"
#include "gameday/compare/fault_impacts.h"
#include "gameday/compare/verdicts.h"
#include "gameday/plan/watch.h"

namespace chokepoint::cli {
namespace {

constexpr double kYear10000 = 253402300800;  // seconds since 1970

std::string titled(const std::string& title, const Table& table, Colour colour) {
  if (table.is_empty()) return "";
  return "\n" + paint(title, Tone::strong, colour) + "\n" + table.text(colour);
}

Table impact_table(const v1::RunRecord& record) {
  using Status = controller::FaultImpact::Status;
  Table table({Align::left, Align::left});
  for (const controller::FaultImpact& one : controller::fault_impacts(record)) {
    const Tone idle = one.status == Status::not_exercised ? Tone::bad : Tone::warning;
    table.add({{one.fault}, {one.touched, one.status == Status::exercised ? Tone::plain : idle}});
  }
  return table;
}

Table writes_table(const v1::GameDayOrigin& origin) {
  Table table({Align::left, Align::left});
  const auto time = [](double s) { return controller::rounded_text(s, v1::UNIT_DURATION); };
  for (const v1::WriteCheck& one : origin.writes()) {
    Cell result{fmt::format("none of {} is lost", one.confirmed())};
    if (!one.failure().empty()) result = {"not read back: " + one.failure(), Tone::warning};
    if (one.lost() > 0) {
      result = {fmt::format("{} of {} are lost: the writes of {}, from {} on", one.lost(),
                            one.confirmed(), time(one.lost_s()),
                            time(std::max(0.0, one.first_lost_at_s()))),
                Tone::bad};
    }
    table.add({{one.capability()}, result});
  }
  return table;
}

void add_verdict_rows(const char* name, const v1::GameDayVerdict& verdict, Table& table) {
  table.add({{name},
             {std::string(controller::text_of(verdict.result())), verdict_tone(verdict.result())},
             {verdict.reasons().empty() ? "" : verdict.reasons(0)}});
  for (int i = 1; i < verdict.reasons_size(); ++i) table.add({{""}, {""}, {verdict.reasons(i)}});
}

Table bullet_table(const google::protobuf::RepeatedPtrField<std::string>& lines, Tone tone) {
  Table table({Align::left, Align::left});
  for (const std::string& line : lines) table.add({{"-"}, {line, tone}});
  return table;
}

}  // namespace

Tone verdict_tone(v1::GameDayVerdict::Result result) {
  if (result == v1::GameDayVerdict::RESULT_MET) return Tone::good;
  if (result == v1::GameDayVerdict::RESULT_NOT_APPLICABLE) return Tone::dim;
  const bool is_bad = result == v1::GameDayVerdict::RESULT_MISSED ||
                      result == v1::GameDayVerdict::RESULT_NOT_EXERCISED;
  return is_bad ? Tone::bad : Tone::warning;
}

std::string recovery_text(const v1::Recovery& recovery, Colour colour) {
  const Tone tone = controller::users_are_not_back(recovery) ? Tone::bad : Tone::plain;
  return paint(controller::text_of(recovery), tone, colour);
}

std::string start_date(double seconds_since_1970) {
  if (!(seconds_since_1970 > 0 && seconds_since_1970 < kYear10000)) return "";
  const std::string instant = format_instant(std::chrono::sys_seconds(
      std::chrono::seconds(static_cast<std::int64_t>(seconds_since_1970))));
  return fmt::format("{} {} UTC", instant.substr(0, 10), instant.substr(11, 5));
}

std::string game_day_verdicts(const v1::Comparison& comparison, const v1::RunRecord& record,
                              Colour colour) {
  Table verdicts({Align::left, Align::left, Align::left});
  if (comparison.has_judgement()) {
    const v1::Judgement& judgement = comparison.judgement();
    verdicts.add({{"system"}, judged_cell(judgement.answer()), {judgement.reason()}});
  }
  add_verdict_rows("objectives", comparison.objectives(), verdicts);
  add_verdict_rows("prediction", comparison.prediction(), verdicts);
  if (comparison.has_prediction_as_written()) {
    v1::GameDayVerdict written = comparison.prediction_as_written();
    if (written.result() == comparison.prediction().result()) written.clear_reasons();
    add_verdict_rows("as written", written, verdicts);
  }
  const v1::GameDayOrigin& origin = record.game_day();
  Table corrections({Align::left, Align::left});
  for (const v1::Correction& one : origin.corrections()) corrections.add({{"-"}, {one.text()}});
  Table changes = bullet_table(origin.changes(), Tone::plain);
  if (changes.is_empty() && !origin.previous_id().empty()) {
    changes.add({{"-"}, {"no change beyond probe resolution and chance"}});
  }
  return titled("Where the healthy system differed from the scenario", corrections, colour) +
         titled("Real traffic that the faults touched", impact_table(record), colour) +
         titled("Confirmed writes", writes_table(origin), colour) +
         titled(fmt::format("Since {}", origin.previous_id()), changes, colour) +
         titled("Warnings", bullet_table(comparison.warnings(), Tone::warning), colour) +
         titled("Verdicts", verdicts, colour);
}

}  // namespace chokepoint::cli
