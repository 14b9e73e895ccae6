#include "cli/studio/answers.h"

#include <fmt/format.h>
#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "analysis/briefing/details.h"
#include "analysis/briefing/run.h"
#include "analysis/design/failures/candidates.h"
#include "analysis/judge/course.h"
#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/thresholds.h"
#include "analysis/play/own_faults.h"
#include "analysis/play/play.h"
#include "analysis/play/run/run_bands.h"
#include "chokepoint/v1/page.pb.h"
#include "cli/files/example_faults.h"
#include "cli/files/scenario_source.h"
#include "cli/render/json.h"
#include "cli/render/mistakes.h"
#include "cli/render/page.h"
#include "cli/studio/registers.h"
#include "cli/studio/reviews.h"
#include "import/draft/draft.h"
#include "import/draft/earlier_names.h"
#include "import/import.h"
#include "scenarios/model/example_fault.h"

namespace chokepoint::cli {
namespace {

// As wide as the picture, and no more.
constexpr double kSamples = 400;

void keep_outages(v1::RunRecord& record) {
  record.clear_samples();
  record.clear_intervals();
  record.clear_events();
  record.clear_injections();
  record.clear_design();
}

// Failures of a search take the place of the faults.
sim::Event event_of_question(const v1::StudioRun& question) {
  return [&question](const sim::Design& written) {
    sim::Design design = written;
    std::vector<std::string> faults(question.faults().begin(), question.faults().end());
    if (question.failures_size() > 0) {
      design.options.demand_from = sim::demand_before_peak(written.scenario);
      design.scenario = sim::with_failures(written.scenario,
                                           {question.failures().begin(), question.failures().end()},
                                           sim::kFailureLasts);
      faults.clear();
    }
    if (design.scenario.has_horizon()) design.options.most_samples = kSamples;
    return sim::own_faults(faults)(design);
  };
}

std::string run_answer(const v1::StudioRun& question, const std::string& name) {
  Selection selection{.variant = question.variant(),
                      .overrides = {question.changes().begin(), question.changes().end()}};
  const ScenarioSource source(name, question.text());
  const std::vector<std::string> faults(question.faults().begin(), question.faults().end());
  const LoadResult loaded = source.load(selection);
  v1::StudioAnswer answer;
  *answer.mutable_mistakes() = std::move(*mistakes(loaded).mutable_mistakes());
  for (const std::string& variant : loaded.variants) answer.add_variants(variant);
  if (!loaded.errors.empty()) return message_json(answer);

  for (const std::string& fault : example_faults(source, selection, faults))
    selection.overrides.push_back(removal_of_fault(fault));
  const Finding<sim::Design> design =
      source.design(selection, {.seed = std::max<std::uint64_t>(1, question.seed())});
  const bool has_verdict = !question.is_brief() && !question.is_provisional();
  sim::Effort effort;
  if (!has_verdict) effort = question.is_brief() ? effort.for_figures() : effort.for_first_runs();
  Result<sim::Played> played =
      design ? sim::play(design.value, event_of_question(question), effort) : design.errors.front();
  if (!played && played.error().code == Code::unavailable)
    return error_json(fmt::format("{}: {}", played.error().message, played.error().hint));
  if (!played) {
    *answer.mutable_mistakes() = mistakes({.errors = {played.error()}}).mistakes();
    return message_json(answer);
  }
  v1::RunRecord& record = *answer.mutable_record();
  record = std::move(played->worst().record);
  record.set_version(CHOKEPOINT_VERSION);
  record.clear_overrides();
  if (!has_verdict) record.clear_judgement();
  // The run is worth showing even if one at an end of a range dies.
  if (has_verdict && !bands::add_run_bands(played->worst().job, {&record, 1}))
    record.clear_range_bands();
  *answer.mutable_findings() =
      question.is_brief() ? findings::assess(record) : findings::assess_with_course(record);
  if (!question.is_brief())
    *answer.mutable_briefing() = briefing::run_for_page(record, answer.findings());
  shorten(record);
  if (question.is_brief()) keep_outages(record);
  return message_json(answer);
}

std::string check_answer(const v1::StudioFile& file, const std::string& name) {
  return message_json(mistakes({.errors = ScenarioSource(name, file.text()).load({}).errors}));
}

std::string import_files(const v1::StudioImport& question, const std::string& name) {
  std::vector<std::istringstream> streams;
  streams.reserve(static_cast<std::size_t>(question.files_size()));
  std::vector<import::Input> inputs;
  for (const v1::StudioFile& file : question.files()) {
    inputs.push_back({file.name(), streams.emplace_back(file.text())});
  }
  Result<import::Facts> facts = import::read_facts(inputs);
  if (!facts) {
    const Error& error = facts.error();
    return error_json(fmt::format("{}: {}: {}", error.where ? error.where->file : name,
                                  error.message, error.hint));
  }
  import::settle(*facts);
  const bool is_update = import::is_draft(question.text());
  if (is_update) import::keep_earlier_names(*facts, question.text());
  const import::Draft draft = import::draft_of(*facts, std::filesystem::path(name).stem().string());
  v1::StudioFile file;
  file.set_name(name);
  import::Reread reread;
  for (const import::Input& input : inputs) reread.files.push_back(input.name);
  file.set_text(import::update(is_update ? question.text() : "", draft, reread).text);
  return message_json(file);
}

template <class Message, class Work>
std::string answer(std::string_view json, const std::string& name, const Work& work) {
  Message question;
  google::protobuf::util::JsonParseOptions options;
  options.ignore_unknown_fields = true;
  const std::string text(json);
  const auto read = google::protobuf::util::JsonStringToMessage(text, &question, options);
  return read.ok() ? work(question, name) : error_json("the request is not valid JSON");
}

}  // namespace

std::string request_of(Question question, std::string_view json) {
  return static_cast<char>(question) + std::string(json);
}

std::string answer_to(const std::string& request, const std::string& name,
                      const Workers::Send& send) {
  const std::string_view json = std::string_view(request).substr(1);
  switch (static_cast<Question>(request.front())) {
    case Question::run:
      return answer<v1::StudioRun>(json, name, run_answer);
    case Question::check:
      return answer<v1::StudioFile>(json, name, check_answer);
    case Question::review:
      return answer<v1::StudioSearch>(json, name, [&](const auto& question, const auto& file) {
        return review_updates(question, file, send);
      });
    case Question::risks:
      return answer<v1::StudioSearch>(json, name, [&](const auto& question, const auto& file) {
        return register_updates(question, file, send);
      });
    case Question::compare:
      return answer<v1::StudioSearch>(json, name, [&](const auto& question, const auto& file) {
        return comparison_answer(question, file, send);
      });
    case Question::import:
      return answer<v1::StudioImport>(json, name, import_files);
  }
  return error_json("unknown question");
}

}  // namespace chokepoint::cli
