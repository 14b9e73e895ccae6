#include "cli/render/outages.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "analysis/compare/outages/catalog.h"
#include "analysis/judge/record/reading.h"
#include "cli/render/table.h"

namespace chokepoint::cli {
namespace {

Tone outage_tone(v1::OutageVerdict verdict) {
  if (verdict == v1::OUTAGE_VERDICT_HARMED) return Tone::bad;
  return verdict == v1::OUTAGE_VERDICT_UNKNOWN ? Tone::warning : Tone::good;
}

std::string outage_length(const v1::RealOutage& outage) {
  double length = 0;
  for (const v1::OutagePhase& phase : outage.phases())
    length = std::max(length, phase.at() + phase.for_());
  return findings::length_of(length);
}

std::string outage_paragraph(std::string_view text, Tone tone, Colour colour) {
  std::string lines;
  for (const std::string& line : wrap(text, kLineWidth)) lines += paint(line, tone, colour) + "\n";
  return lines;
}

}  // namespace

std::string catalog_text(const v1::OutageCatalog& catalog, Colour colour) {
  Table table({Align::left, Align::left, Align::right, Align::left});
  for (const v1::RealOutage& outage : catalog.outages()) {
    table.add({{outage.name(), Tone::strong},
               {sim::date_of(outage)},
               {outage_length(outage)},
               {outage.title()}});
  }
  return table.text(colour) +
         "\nPlay one with `chokepoint run FILE --outage NAME`, or all with `--outage all`.\n";
}

std::string replay_text(const v1::OutageReplay& replay, bool has_verdict, Colour colour) {
  const v1::RealOutage& outage = replay.outage();
  std::string text = fmt::format("\n{}: {}, {}\n", paint(outage.title(), Tone::strong, colour),
                                 sim::date_of(outage), outage_length(outage));
  if (has_verdict)
    text += "\n" + outage_paragraph(replay.text(), outage_tone(replay.verdict()), colour);
  if (replay.cases_size() > 1) {
    Table cases({Align::left, Align::left});
    for (const v1::OutageCase& one : replay.cases())
      cases.add({{"if it hits " + (one.where().empty() ? one.targets(0) : one.where())},
                 {one.harm().text(), outage_tone(one.verdict())}});
    text += "\n" + cases.text(colour);
  }
  Table notes({Align::left, Align::left});
  for (const std::string& assumption : replay.assumptions())
    notes.add({{"design", Tone::dim}, {assumption}});
  if (!replay.cases().empty()) notes.add({{"outage", Tone::dim}, {outage.assumes()}});
  text += "\n" + (notes.is_empty() ? "" : notes.text(colour));
  // Links must not be wrapped.
  for (const std::string& source : outage.sources())
    text += fmt::format("  {}  {}\n", paint("source", Tone::dim, colour), source);
  return text;
}

std::string replays_text(const v1::OutageReport& report, Colour colour) {
  Table table({Align::left, Align::left});
  bool has_assumptions = false;
  for (const v1::OutageReplay& replay : report.replays()) {
    has_assumptions |= !replay.assumptions().empty();
    table.add({{replay.outage().name() + (replay.assumptions().empty() ? "" : " *")},
               {replay.text(), outage_tone(replay.verdict())}});
  }
  return "\n" + outage_paragraph(report.headline(), Tone::strong, colour) + "\n" +
         table.text(colour) +
         (has_assumptions ? "\n* Places or services are assumed. `--outage NAME` says which.\n"
                          : "");
}

}  // namespace chokepoint::cli
