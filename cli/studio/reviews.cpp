#include "cli/studio/reviews.h"

#include <algorithm>
#include <utility>

#include "analysis/briefing/review.h"
#include "analysis/search/search.h"
#include "analysis/search/staged_progress.h"
#include "base/processors.h"
#include "cli/commands/search.h"
#include "cli/files/scenario_source.h"
#include "cli/files/user_cache.h"
#include "cli/render/json.h"
#include "cli/terminal/throttle.h"

namespace chokepoint::cli {
namespace {

// `options` has only what watches the search.
Result<v1::SearchReport> studio_review(const v1::StudioSearch& question, const std::string& name,
                                       sim::SearchOptions options) {
  const ScenarioSource source(name, question.text());
  const LoadResult loaded = source.load({.variant = question.variant()});
  if (!loaded.errors.empty()) return Error{.message = "correct the mistakes in the text first"};
  if (!question.capability().empty()) options.capabilities = {question.capability()};
  options.max_failures = std::clamp(question.max_failures(), 1U, 8U);
  if (question.seeks_all_limits()) options.limits = sim::LimitDepth::all;
  // One core is left for the runs of the picture.
  options.workers = std::max(2U, usable_processors()) - 1;
  options.memory = memory_with_cache();
  sim::StagedProgress stages(options.progress);
  options.progress = stages.callback();
  stages.begin(1 - kPartOfRemedies, 1);
  Result<v1::SearchReport> report = sim::search(loaded.scenario, options);
  if (!report || report->is_unfinished()) return report;
  report->set_variant(question.variant());
  report->clear_outcomes();  // large, and not shown
  locate_findings(source, *report);
  if (options.on_news) options.on_news([&] { return *report; });
  stages.begin(1, kRunsOfRemedies);
  const Status fixed = explain_report(source, {.variant = question.variant()}, options,
                                      sim::Explained::first_findings, *report);
  if (!fixed) return fixed.error();
  return report;
}

}  // namespace

std::string review_updates(const v1::StudioSearch& question, const std::string& name,
                           const Workers::Send& send) {
  v1::StudioReviewUpdate update;
  bool is_heard = true;
  const auto send_update = [&] {
    is_heard = is_heard && send(json_line(message_json(update)));
    update.clear_report();
    update.clear_briefing();
  };
  Throttle of_progress;
  Throttle of_reviews;
  const auto on_progress = [&](const sim::WorkProgress& work) {
    constexpr double kAlmostAll = .99;  // only the last line says 1
    update.set_progress(std::min(kAlmostAll, work.share.value_or(0)));
    of_progress.offer(send_update);
  };
  const auto on_news = [&](const auto& so_far) {
    of_reviews.offer([&] {
      *update.mutable_report() = so_far();
      update.mutable_report()->set_variant(question.variant());
      *update.mutable_briefing() = briefing::review_for_page(update.report());
      send_update();
    });
  };
  Result<v1::SearchReport> report = studio_review(
      question, name,
      {.progress = on_progress, .is_cancelled = [&] { return !is_heard; }, .on_news = on_news});
  if (!report) return json_line(error_json(report.error().message));
  *update.mutable_report() = *std::move(report);
  *update.mutable_briefing() = briefing::review_for_page(update.report());
  update.set_progress(1);
  return json_line(message_json(update));
}

}  // namespace chokepoint::cli
