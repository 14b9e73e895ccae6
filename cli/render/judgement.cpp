#include "cli/render/judgement.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <utility>

#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/no_fault.h"
#include "analysis/judge/record/no_verdict.h"
#include "analysis/judge/record/reading.h"
#include "analysis/play/words/condition_words.h"
#include "analysis/story/told_changes.h"
#include "cli/render/comparison.h"

namespace chokepoint::cli {
namespace {

std::string judged_paragraph(const std::string& text, Tone tone, Colour colour) {
  std::string lines;
  for (const std::string& line : wrap(text, kLineWidth)) lines += paint(line, tone, colour) + "\n";
  return lines;
}

// "all designs", or their names. Where `shows_harm` and their harm differs, each name has its own.
std::string judged_designs(const stories::Runs& runs, std::size_t all, bool shows_harm) {
  const std::vector<std::string> harm = stories::differing_harm(runs);
  if (harm.empty() && runs.size() > 1 && runs.size() == all) return "all designs";
  std::vector<std::string> names;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    // The figures are those of the first seed, which may have met the objectives.
    const v1::Harm& missed = runs[i]->record->judgement().harm();
    const std::string remark =
        missed.has_risk()
            ? fmt::format("in {} of {} runs", missed.risk().bad_runs(), missed.risk().runs())
            : (harm.empty() ? "" : harm[i]);
    names.push_back(variant_name(*runs[i]->record) +
                    (shows_harm && !remark.empty() ? " (" + remark + ")" : ""));
  }
  return findings::listed(names);
}

const char* lead_of_conditions(const v1::Judgement& judgement) {
  return judgement.answer() == v1::ANSWER_HOLDS ? "assumes all of these:"
                                                : "would hold with all of these:";
}

std::string list_of_conditions(const v1::Judgement& judgement) {
  std::string lines;
  for (const v1::Precondition& one : judgement.conditions()) lines += "  " + one.text() + "\n";
  return lines;
}

}  // namespace

Cell judged_cell(v1::Answer answer) {
  if (answer == v1::ANSWER_HOLDS) return {"holds", Tone::good};
  if (answer == v1::ANSWER_FAILS) return {"FAILS", Tone::bad};
  return {"unknown", Tone::warning};
}

std::string judgement_lines(const v1::RunRecord& record, Colour colour, bool lists_conditions) {
  if (!record.has_judgement() || findings::has_no_verdict(record)) return "";
  const v1::Judgement& judgement = record.judgement();
  const Cell answer = judged_cell(judgement.answer());
  const std::string fault = judgement.faults_size() == 1 ? " for " + judgement.faults(0) : "";
  const bool holds = judgement.answer() == v1::ANSWER_HOLDS;
  const bool has_list = lists_conditions && judgement.conditions_size() > 1;
  const std::string clause =
      has_list ? "" : sim::conditions_clause(judgement.answer(), judgement.conditions());
  std::vector<std::string> sentences = {fmt::format("Verdict{}: {}.", fault, answer.text)};
  if (!holds || judgement.conditions().empty()) sentences.push_back(judgement.reason());
  if (!clause.empty()) sentences.push_back("It " + clause + ".");
  if (holds && !clause.empty() && judgement.are_conditions_partial() && !lists_conditions)
    sentences.emplace_back("--details tries the other assumed values too.");
  if (has_list) sentences.push_back(fmt::format("It {}", lead_of_conditions(judgement)));
  std::erase(sentences, "");
  const bool has_reason = !judgement.reason().empty();
  std::string lines = judged_paragraph(fmt::format("{}", fmt::join(sentences, " ")),
                                       holds && has_reason ? Tone::warning : answer.tone, colour);
  if (has_list) lines += list_of_conditions(judgement);
  if (holds && has_reason && !judgement.conditions().empty())
    lines += judged_paragraph(judgement.reason(), Tone::warning, colour);
  if (judgement.has_unrelated_harm())
    lines += judged_paragraph(judgement.unrelated_harm(), Tone::warning, colour);
  return lines;
}

std::string design_judgements(const std::vector<v1::RunRecord>& records, Colour colour) {
  if (std::ranges::all_of(records, findings::has_no_fault)) return "";
  std::vector<sim::AssessedRun> runs;
  for (const v1::RunRecord& record : records) runs.push_back({&record, findings::assess(record)});
  std::vector<std::string> clauses;
  const auto add_clause = [&](const std::string& verdict, bool shows_harm, const auto& applies) {
    stories::Runs group;
    for (const sim::AssessedRun& run : runs) {
      if (applies(run)) group.push_back(&run);
    }
    if (!group.empty())
      clauses.push_back(verdict + " for " + judged_designs(group, runs.size(), shows_harm));
  };
  add_clause("the stated objectives are met", false, [](const sim::AssessedRun& run) {
    return run.found.has_no_verdict() && findings::meets_stated_objectives(*run.record);
  });
  for (const v1::Answer answer : {v1::ANSWER_HOLDS, v1::ANSWER_UNKNOWN, v1::ANSWER_FAILS}) {
    add_clause(judged_cell(answer).text, answer != v1::ANSWER_HOLDS,
               [&](const sim::AssessedRun& run) {
                 return !run.found.has_no_verdict() && run.record->judgement().answer() == answer;
               });
  }
  if (clauses.empty()) return "";
  std::string text =
      judged_paragraph(fmt::format("Verdict: {}.", fmt::join(clauses, "; ")), Tone::strong, colour);
  for (const v1::RunRecord& record : records) {
    const v1::Judgement& judgement = record.judgement();
    if (judgement.conditions().empty() || findings::has_no_verdict(record)) continue;
    text += fmt::format("{} {}\n", variant_name(record), lead_of_conditions(judgement)) +
            list_of_conditions(judgement);
  }
  return text;
}

Cell judged_runs_cell(std::uint64_t holding, std::uint64_t failing, std::uint64_t unknown) {
  const std::uint64_t all = holding + failing + unknown;
  std::vector<std::string> parts;
  for (const auto& [answer, count] :
       {std::pair(v1::ANSWER_HOLDS, holding), std::pair(v1::ANSWER_FAILS, failing),
        std::pair(v1::ANSWER_UNKNOWN, unknown)}) {
    if (count == 0) continue;
    const std::string of_all = fmt::format(" of {} run{}", all, all == 1 ? "" : "s");
    parts.push_back(
        fmt::format("{} in {}{}", judged_cell(answer).text, count, parts.empty() ? of_all : ""));
  }
  return {fmt::format("{}", fmt::join(parts, ", ")), failing > 0   ? Tone::bad
                                                     : unknown > 0 ? Tone::warning
                                                                   : Tone::good};
}

}  // namespace chokepoint::cli
