#include "cli/studio/registers.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

#include "analysis/compare/days/play_table.h"
#include "analysis/compare/remedies/priced_remedy.h"
#include "analysis/year/year.h"
#include "cli/commands/bad_days.h"
#include "cli/commands/compare_days.h"
#include "cli/commands/playing.h"
#include "cli/commands/remedies.h"
#include "cli/commands/year.h"
#include "cli/files/scenario_source.h"
#include "cli/render/json.h"
#include "cli/terminal/throttle.h"
#include "scenarios/loader/library.h"

namespace chokepoint::cli {
namespace {

// Where the commands' progress and logs go.
class Silence {
 public:
  Io io() const { return {.out = file_.get(), .err = file_.get()}; }
  bool is_open() const { return file_ != nullptr; }

 private:
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_{std::fopen("/dev/null", "w"), std::fclose};
};

// As `compare --against design-review`. `tell` gets the share of the work that is done, and ends
// the work by returning false.
Finding<v1::DesignTable> table_of_review(const ScenarioSource& source,
                                         const std::vector<std::string>& variants,
                                         const std::function<bool(double)>& tell,
                                         decltype(sim::TableRequest::on_news) on_news,
                                         const Io& io) {
  const Finding<std::vector<sim::Day>> days = days_in(std::string(kDesignReview), io);
  if (!days) return days.errors;
  sim::TableRequest request{
      .columns = {}, .days = days.value, .label = [](const auto&, const auto*, auto&) {}};
  for (const std::string& variant : variants) {
    Finding<sim::Design> design =
        source.design({variant}, {.seed = 1, .samples_components = false});
    if (!design) return design.errors;
    request.columns.push_back({variant, source.name(), std::move(design.value)});
  }
  request.on_news = std::move(on_news);
  bool is_heard = true;
  Throttle of_progress;
  const Playing playing(io);
  sim::Effort effort = playing.effort();
  effort.workers =
      std::max(2U, effort.workers) - 1;  // one core is left for the runs of the picture
  effort.is_cancelled = [&] { return !is_heard; };
  effort.progress = [&](const sim::WorkProgress& work) {
    const double share =
        static_cast<double>(work.done) / static_cast<double>(std::max(work.done, work.total) + 1);
    of_progress.offer([&] { is_heard = is_heard && tell(share); });
  };
  Result<sim::Comparison> played = sim::play_table(request, std::move(effort));
  if (!played) return played.error();
  return std::move(played->table);
}

// On the command line, the user names the list. Here nobody has.
v1::RiskRegister naming_its_list(v1::RiskRegister risks) {
  risks.set_subject(fmt::format("{} from the list {}", risks.subject(), kDesignReview));
  return risks;
}

Finding<v1::RiskRegister> register_of_days(const ScenarioSource& source,
                                           const std::vector<std::string>& variants,
                                           const Workers::Send& send, const Io& io) {
  v1::StudioRegisterUpdate update;
  const auto tell = [&](double share) {
    update.set_progress(share);
    return send(json_line(message_json(std::exchange(update, {}))));
  };
  Throttle of_registers;
  const auto on_news = [&](const sim::TableSoFar& so_far) {
    of_registers.offer([&] {
      const v1::DesignTable table = so_far();
      if (table.has_risk_register())
        *update.mutable_risk_register() = naming_its_list(table.risk_register());
    });
  };
  const Finding<v1::DesignTable> table = table_of_review(source, variants, tell, on_news, io);
  if (!table) return table.errors;
  if (!table.value.has_risk_register())
    return Error{.message = "no bad day applies to this design"};
  return naming_its_list(table.value.risk_register());
}

// Sends the register again with each remedy that becomes known.
Finding<v1::RiskRegister> with_remedies(const ScenarioSource& source, const v1::RiskRegister& risks,
                                        const Workers::Send& send, const Io& io) {
  const auto register_with = [&](const v1::DaysFix& priced) {
    v1::RiskRegister result = risks;
    sim::add_best_remedies(priced.remedies(), result);
    return result;
  };
  const auto on_news = [&](const v1::DaysFix& so_far) {
    v1::StudioRegisterUpdate update;
    *update.mutable_risk_register() = register_with(so_far);
    return send(json_line(message_json(update)));
  };
  const Finding<sim::RemedyPlan> plan = plan_remedies(
      source, {.options = {.seed = 1, .samples_components = false}, .on_news = on_news}, io);
  if (!plan) return plan.errors;
  return register_with(plan.value.report);
}

Finding<v1::RiskRegister> register_of_year(const ScenarioSource& source,
                                           const std::vector<std::string>& variants, const Io& io) {
  const Finding<v1::YearReport> year = year_of_designs(source, {.variants = variants}, io);
  if (!year) return year.errors;
  return year.value.risk_register();
}

Finding<v1::RiskRegister> studio_register(const v1::StudioSearch& question, const std::string& name,
                                          const Workers::Send& send) {
  const ScenarioSource source(name, question.text());
  const LoadResult base = source.load({});
  if (!base.errors.empty()) return Error{.message = "correct the mistakes in the text first"};
  const Silence silence;
  if (!silence.is_open()) return Error{.message = "cannot open /dev/null"};
  const Io io = silence.io();
  std::vector<std::string> variants = {"base"};
  if (!question.variant().empty()) variants.push_back(question.variant());
  Finding<v1::RiskRegister> risks = sim::recurring_faults_in(base.scenario) == 0
                                        ? register_of_days(source, variants, send, io)
                                        : register_of_year(source, variants, io);
  if (!risks || !question.prices_remedies()) return risks;
  return with_remedies(source, risks.value, send, io);
}

}  // namespace

std::string register_updates(const v1::StudioSearch& question, const std::string& name,
                             const Workers::Send& send) {
  Finding<v1::RiskRegister> found = studio_register(question, name, send);
  if (!found) return json_line(error_json(found.errors.front().message));
  v1::StudioRegisterUpdate update;
  *update.mutable_risk_register() = std::move(found.value);
  update.set_progress(1);
  return json_line(message_json(update));
}

std::string comparison_answer(const v1::StudioSearch& question, const std::string& name,
                              const Workers::Send& send) {
  const ScenarioSource source(name, question.text());
  const Silence silence;
  if (!silence.is_open()) return error_json("cannot open /dev/null");
  const std::vector<std::string> variants = {"base", question.variant()};
  if (source.load({}).scenario.incident()) {
    const Finding<sim::Comparison> own =
        table_of_days({&source}, {.variants = variants}, silence.io());
    return own ? message_json(own.value.table) : error_json(own.errors.front().message);
  }
  const Finding<v1::DesignTable> table = table_of_review(
      source, variants, [&](double) { return send("\n"); }, {}, silence.io());
  return table ? message_json(table.value) : error_json(table.errors.front().message);
}

}  // namespace chokepoint::cli
